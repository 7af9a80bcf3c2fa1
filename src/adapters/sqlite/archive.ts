// The Archive on an open journal file.
import type { DatabaseSync } from "node:sqlite";
import { setImmediate } from "node:timers/promises";
import { parseRunId } from "../../core/run/names.ts";
import { parseRecord, type Archive, type Head } from "../../engine/journal/archive.ts";
import { causeOf } from "../../engine/log.ts";
import { OutsideError } from "../../engine/ports.ts";

/** Other work gets a turn after this many runs. */
const pageRows = 1000;
const heads =
  "select id, number, over, (select max(version) from event where run = number) as version " +
  `from run where run.version > 0 and number < ? order by number desc limit ${pageRows}`;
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
    async heads() {
      const all: Head[] = [];
      for (let before = Number.MAX_SAFE_INTEGER; ; await setImmediate()) {
        const page = await reading(() => rows(heads, before));
        for (const row of page) {
          const run = parseRunId(String(row["id"]));
          if (run) all.push({ run, version: Number(row["version"]), ended: row["over"] === 1 });
          before = Number(row["number"]);
        }
        if (page.length < pageRows) return all;
      }
    },
    events: (run, after) =>
      reading(() => rows(records, run, after).flatMap((row) => parseRecord(String(row["body"])))),
  };
}
