// The Archive on an open journal file.
import type { DatabaseSync } from "node:sqlite";
import { parseRunId } from "../core/run/names.ts";
import { parseRecord, type Archive } from "../engine/journal/archive.ts";
import { causeOf } from "../engine/log.ts";
import { OutsideError } from "../engine/ports.ts";

const heads =
  "select id, over, (select max(version) from event where run = number) as version " +
  "from run where run.version > 0 order by number desc";
const records =
  "select body from event where run = (select number from run where id = ?) and version > ? " +
  "order by version";

export function archiveOf(db: DatabaseSync): Archive {
  const reading = async <T>(work: () => T): Promise<T> => {
    try {
      return work();
    } catch (cause) {
      const message = `the journal cannot be read: ${causeOf(cause)}`;
      throw new OutsideError(message, { outcome: "none", cause });
    }
  };
  const rows = (sql: string, ...values: (string | number)[]) => db.prepare(sql).all(...values);
  return {
    heads: () =>
      reading(() =>
        rows(heads).flatMap((row) => {
          const run = parseRunId(String(row["id"]));
          return run ? [{ run, version: Number(row["version"]), ended: row["over"] === 1 }] : [];
        }),
      ),
    events: (run, after) =>
      reading(() => rows(records, run, after).flatMap((row) => parseRecord(String(row["body"])))),
  };
}
