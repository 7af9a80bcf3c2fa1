// The part of the inbox that needs no lease: storing a delivery, and questions about all of them.
import { z } from "zod";
import type { Inbox, Incoming } from "../../engine/inbox.ts";
import { OutsideError } from "../../engine/ports.ts";
import type { Database } from "./database.ts";

type Intake = Pick<Inbox, "put" | "holds" | "seen" | "prune" | "figures">;

export const inboxChannel = "quorum_inbox";

/** GitHub waits 10 s for the response to a webhook. */
const patienceMs = 7000;
const pauseMs = 250;

const put = `
  with revived as (
    update quorum.inbox set state = 'new', tries = 0, due = $5, payload = $4
    where semantic = $2 and state = 'dead' returning repository
  ), added as (
    insert into quorum.inbox (delivery, semantic, event, payload, at, due, repository)
    values ($1, $2, $3, $4, $5, $5, $6) on conflict do nothing returning repository
  )
  select pg_notify('${inboxChannel}', repository::text)
  from (table revived union table added) as new`;
const seen =
  "select from quorum.inbox where semantic >= $1 and semantic < $1 || chr(1114111) " +
  "and at >= $2 and state <> 'dead' limit 1";
/** So that one statement stays within its time limit. */
const prunedAtOnce = 10_000;
const prune = `
  delete from quorum.inbox where state <> 'new' and delivery = any(array(
    select delivery from quorum.inbox where state <> 'new' and at < $1 limit ${prunedAtOnce}
  )) returning 1`;
const figures =
  "select count(*) filter (where state = 'new') as waiting, " +
  "count(*) filter (where state = 'dead') as dead from quorum.inbox where state <> 'done'";

/** PostgreSQL's text cannot hold NUL. */
export const storable = (text: string): string => text.replaceAll("\0", "\uFFFD");

const about = z.object({ repository: z.object({ id: z.int().nonnegative() }) });
export const repositoryIn = (payload: string): number =>
  about.safeParse(JSON.parse(payload)).data?.repository.id ?? 0;

export function openIntake(db: Database): Intake {
  const finds = async (sql: string, ...values: unknown[]): Promise<boolean> =>
    (await db.query(sql, values)).length > 0;

  async function keep({ delivery, semanticKey, event, payload, at }: Incoming) {
    const values = [delivery, storable(semanticKey), event, payload, at, repositoryIn(payload)];
    const until = performance.now() + patienceMs;
    for (;;) {
      try {
        return (await finds(put, ...values)) ? "new" : "duplicate";
      } catch (error) {
        const mayPass = error instanceof OutsideError && !error.lasting;
        if (!mayPass || performance.now() > until) throw error;
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
      }
    }
  }

  return {
    put: keep,
    holds: (delivery) => finds("select from quorum.inbox where delivery = $1", delivery),
    seen: (prefix, since) => finds(seen, storable(prefix), since),
    async prune(before) {
      for (let count = prunedAtOnce; count === prunedAtOnce;) {
        count = (await db.query(prune, [before])).length;
      }
    },
    async figures() {
      const [row] = await db.query<{ waiting: number; dead: number }>(figures);
      return row ?? { waiting: 0, dead: 0 };
    },
  };
}
