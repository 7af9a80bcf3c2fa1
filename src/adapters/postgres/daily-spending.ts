// Money and tokens spent on each UTC day, in PostgreSQL. A failure can only count too much.
import { openKeyedLock } from "../../engine/limits/queues.ts";
import type { DayStore } from "../../engine/stores.ts";
import type { Database } from "./database.ts";
import type { Member } from "./worker-lease.ts";

const insert = "insert into quorum.day as d select $1, $2::bigint";
const adding = "on conflict (day) do update set micro = d.micro + $2";
const sql = {
  reserve: `${insert} where $2 <= $3::bigint ${adding} where d.micro + $2 <= $3 returning micro`,
  add: `${insert} ${adding} returning micro`,
  raise: `${insert} on conflict (day) do update set micro = greatest(d.micro, $2) returning micro`,
  read: "select micro from quorum.day where day = $1",
};

interface Day {
  seen: number;
  pending: number;
}

/** While the database is unavailable, changes wait until the member's lease ends. */
export function postgresDays(db: Database, member: Member): DayStore {
  const days = new Map<string, Day>();
  const inTurn = openKeyedLock();

  /** @returns whether the statement found or changed the day's row. */
  async function run(text: string, key: string, ...values: number[]): Promise<boolean> {
    const [row] = await db.query<{ micro: number }>(text, [key, ...values]);
    if (row) dayOf(key).seen = row.micro;
    return row !== undefined;
  }

  function dayOf(key: string): Day {
    const day = days.get(key) ?? { seen: 0, pending: 0 };
    days.set(key, day);
    return day;
  }

  function inOrder<T>(key: string, amount: number, change: () => Promise<T>): Promise<T> {
    const day = dayOf(key);
    day.pending += amount;
    return inTurn(key, change).finally(() => (day.pending -= amount));
  }

  return {
    isRemote: true,
    read: (key) => (days.get(key)?.seen ?? 0) + (days.get(key)?.pending ?? 0),
    reserve(key, microUsd, limit) {
      const amount = Math.round(microUsd);
      return inOrder(key, amount, async () => {
        const fits = await member.persist(() => run(sql.reserve, key, amount, Math.floor(limit)));
        if (!fits) await member.persist(() => run(sql.read, key));
        // A model call follows at once. Its slot is gone if the worker was frozen meanwhile.
        member.check();
        return fits;
      });
    },
    add(key, microUsd) {
      const amount = Math.round(microUsd);
      return inOrder(key, amount, async () => {
        if (amount >= 0) {
          await member.persist(() => run(sql.add, key, amount));
          return;
        }
        // A repeated refund would count too little, so it is sent once, when the database answers.
        await member.persist(() => db.query("select"));
        await run(sql.add, key, amount);
      });
    },
    raise: (key, microUsd) =>
      inOrder(key, 0, async () => {
        await member.persist(() => run(sql.raise, key, Math.round(microUsd)));
      }),
  };
}
