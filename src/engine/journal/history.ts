// Statistics of the newest finished runs; each journal is read once.
import { noPast, pastOf, together, type Past } from "../../core/run/history/past.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Journal } from "../ports.ts";

/** Older runs say little about today's models, and reading them costs time. */
const runsMax = 200;

/**
 * Imported runs do not count: one repository could forge them to change the votes of all.
 * @returns a function that reads what was added since it was called last. Throws OutsideError.
 */
export function openHistory(journal: Pick<Journal, "all" | "live" | "read">): () => Past {
  const known = new Map<RunId, Past>();
  const imported = new Map<RunId, boolean>();
  const isImported = (id: RunId): boolean => {
    if (!imported.has(id)) {
      const [[first] = []] = journal.read(id);
      imported.set(id, first?.kind === "started" && first.imported === true);
    }
    return imported.get(id) === true;
  };
  return () => {
    const live = new Set(journal.live());
    const newest: RunId[] = [];
    for (const id of journal.all()) {
      if ((live.has(id) || !isImported(id)) && newest.push(id) === runsMax) break;
    }
    let past = noPast;
    for (const id of newest) {
      if (live.has(id)) continue;
      const one = known.get(id) ?? pastOf(journal.read(id));
      known.set(id, one);
      past = together(past, one);
    }
    for (const id of known.keys()) if (!newest.includes(id)) known.delete(id);
    return past;
  };
}
