// Deletes runs, webhooks and texts from PostgreSQL, also while workers are running.
import type { RunId } from "../../core/run/names.ts";
import { jsonIn } from "../../core/text/json.ts";
import type { Eraser, EraseScope, ForgottenRun } from "../../engine/journal/forgetting.ts";
import type { Database } from "./database.ts";

/** Names a repository of which its worker has deleted data in memory. */
export const forgottenChannel = "quorum_forgotten";

const selectOuterRecord = (order: string): string =>
  `coalesce((select body from quorum.event where run = $1 order by version ${order} limit 1), '')`;

/** The row's lock orders this with a worker's write, which is refused from then on. */
const markForgotten = `
  with old as (
    select id, ended from quorum.run where id = any($1) and forgotten_at is null for update
  )
  update quorum.run set forgotten_at = $2, ended = true from old where run.id = old.id
  returning run.id as run, hash, repository, old.ended`;

export const eraserOf = (db: Database): Eraser => ({
  kept: () =>
    db.query<{ run: RunId; ended: boolean }>(
      "select id as run, ended from quorum.run where forgotten_at is null order by number",
    ),
  async outerRecords(run) {
    const sql = `select ${selectOuterRecord("asc")} as first, ${selectOuterRecord("desc")} as last`;
    const [row] = await db.query<{ first: string; last: string }>(sql, [run]);
    return [row?.first ?? "", row?.last ?? ""];
  },
  erase: (runs, at) =>
    db.transaction(async (query) => {
      const rows = await query<ForgottenRun & { repository: number; ended: boolean }>(
        markForgotten,
        [runs, at],
      );
      for (const run of runs) await query("delete from quorum.event where run = $1", [run]);
      const open = rows.flatMap(({ repository, ended }) => (ended ? [] : repository));
      await query(notify, [forgottenChannel, open]);
      return rows.map(({ run, hash }) => ({ run, hash }));
    }),
  async eraseDeliveries(scope, before, isDry) {
    const ids = await deliveriesOf(db, scope, before);
    const blank =
      "update quorum.inbox set state = 'done', payload = '', because = '' where delivery = any($1)";
    if (!isDry) await db.query(blank, [ids]);
    return ids.length;
  },
  eraseTexts: (scope, repositories) =>
    db.transaction(async (query) => {
      const names = repositories.map(({ name }) => name).filter(Boolean);
      await query("delete from quorum.blob where repository = any($1)", [names]);
      // The owner of shard 0 holds all welcomes.
      const changed = (await query(dropWelcomes, valuesOf(scope))).length > 0 ? [0] : [];
      const ids = repositories.map(({ id }) => id);
      for (const row of await query<{ repository: number; body: string }>(lockTakeovers, [ids])) {
        if (withoutTexts(row.body) === row.body) continue;
        await query(setTakeover, [row.repository, withoutTexts(row.body)]);
        changed.push(row.repository);
      }
      await query(notify, [forgottenChannel, changed]);
    }),
});

const notify = "select pg_notify($1, id::text) from unnest($2::bigint[]) as id";
const lockTakeovers = "select * from quorum.takeover where repository = any($1) for update";
const setTakeover = "update quorum.takeover set body = $2 where repository = $1";
const dropWelcomes = `
  delete from quorum.welcome where body is not null
  and ($1::text is null or body::json #>> '{ref,installation}' = $1)
  and ($2::bigint is null or repository = $2) returning repository`;

const valuesOf = (scope: EraseScope) => [scope.installation ?? null, scope.repository ?? null];

/** The record stays, so that the repository's runs are not imported again. */
const withoutTexts = (body: string): string =>
  JSON.stringify({ ...JSON.parse(body), unsent: [], owed: {}, step: "done" });

const selectDeliveries = `
  select delivery, payload from quorum.inbox where state <> 'done' and delivery > $1
  and ($2::bigint is null or repository = $2) and ($3::bigint is null or state = 'dead' and at < $3)
  order by delivery limit 200`;

/** Payloads are parsed here, because PostgreSQL's JSON functions refuse an escaped NUL. */
async function deliveriesOf(db: Database, scope: EraseScope, before: number | null) {
  const ids: string[] = [];
  for (let after: string | undefined = ""; after !== undefined;) {
    const values: unknown[] = [after, scope.repository ?? null, before];
    const rows = await db.query<{ delivery: string; payload: string }>(selectDeliveries, values);
    for (const { delivery, payload } of rows) {
      const { installation } = scope;
      if (installation === undefined || parseInstallation(payload) === installation) {
        ids.push(delivery);
      }
    }
    after = rows.at(-1)?.delivery;
  }
  return ids;
}

const parseInstallation = (payload: string): unknown =>
  (jsonIn(payload) as { installation?: { id?: unknown } } | undefined)?.installation?.id;
