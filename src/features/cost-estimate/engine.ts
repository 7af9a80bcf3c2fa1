// Statistics of the newest finished runs; each journal is read once.
import type { RunId } from "../../core/run/names.ts";
import { JournalFold } from "../../engine/journal/edge.ts";
import { OutsideError, type Journal } from "../../engine/ports.ts";
import { pastOf, type PastRuns } from "./run/past-runs.ts";

/** Older runs say little about today's models, and reading them costs time. */
const runsMax = 200;
/** Not every run that has ended has statistics. */
const endedMax = 10 * runsMax;

/** @returns a function that reads what was added since it was called last. Throws OutsideError. */
export function openHistory(journal: Pick<Journal, "all" | "live" | "read">): () => PastRuns {
  let known = new Map<RunId, PastRuns>();
  return () => {
    const live = new Set(journal.live());
    const newest = new Map<RunId, PastRuns>();
    let past: PastRuns = [];
    for (const id of journal.all({ countMax: live.size + endedMax })) {
      if (past.length >= runsMax) break;
      if (live.has(id)) continue;
      const one = known.get(id) ?? readPast(journal, id);
      known.set(id, one);
      newest.set(id, one);
      past = [...past, ...one];
    }
    known = newest;
    return past;
  };
}

/**
 * The statistics of one run. An imported one has none: a repository could forge it to change the
 * votes of all others. One that cannot be read must not keep all later ones from starting.
 */
export function readPast(journal: Pick<Journal, "read">, id: RunId): PastRuns {
  try {
    const fold = new JournalFold();
    for (const chunk of journal.read(id)) {
      for (const stored of chunk) {
        fold.add(stored);
        if (fold.run?.started.imported ?? fold.run?.started.check) return [];
      }
    }
    return fold.run ? pastOf(fold.run) : [];
  } catch (error) {
    if (error instanceof OutsideError && !error.lasting) throw error;
    return [];
  }
}
