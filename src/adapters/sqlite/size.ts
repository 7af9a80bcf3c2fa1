// How much the App's files hold.
import { statSync } from "node:fs";
import { join } from "node:path";
import type { SqliteJournal } from "./journal.ts";

const used =
  "select (page_count - freelist_count) * page_size as bytes " +
  "from pragma_page_count, pragma_freelist_count, pragma_page_size";

/** Without the journal's pages that forgotten runs have left, which new runs will use. */
export function storedBytes(journal: Pick<SqliteJournal, "maintain">, folder: string): number {
  const others = ["inbox", "days", "takeovers", "welcomes"].map(
    (name) => statSync(join(folder, `${name}.db`), { throwIfNoEntry: false })?.size ?? 0,
  );
  const own = Number(journal.maintain((db) => db.prepare(used).get())?.["bytes"]);
  return others.reduce((sum, bytes) => sum + bytes, own);
}
