// Reads from the inbox's file what waits in it, beside the connection that writes it.
import { DatabaseSync } from "node:sqlite";
import type { Health } from "../../engine/dashboard-ports.ts";

const byRepository = `
  select iif(json_valid(payload), payload ->> '$.repository.id', null) as repository,
    sum(state = 'new') as waiting, sum(state = 'dead') as dead,
    min(at) filter (where state = 'new') as since, max(because) as because
  from inbox where state <> 'done' group by 1`;

export function readBacklog(file: string): Pick<Health, "backlog" | "deliveredAt"> {
  const db = new DatabaseSync(file, { readOnly: true });
  try {
    const last = db.prepare("select at from inbox order by rowid desc limit 1").get();
    const rows = db.prepare(byRepository).all();
    const backlog = rows.map(({ repository, waiting, dead, since, because }) => ({
      repository: Number(repository),
      waiting: Number(waiting),
      dead: Number(dead),
      since: since === null ? null : Number(since),
      because: String(because),
    }));
    return { backlog, deliveredAt: last ? Number(last["at"]) : null };
  } finally {
    db.close();
  }
}
