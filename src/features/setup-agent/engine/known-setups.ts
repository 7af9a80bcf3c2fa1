// The results of setup agents are kept in the journal by default. Each run records the result that
// it used, so the newest runs of a repository carry it on.
import type { RunId } from "../../../core/run/names.ts";
import { isPartOfPlan } from "../../../core/run/started.ts";
import { todaysEvents } from "../../../engine/journal/edge.ts";
import { NotLoaded, retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import type { Journal, KnownSetups } from "../../../engine/ports.ts";
import { parseSetup, type Setup } from "../model.ts";

/** The runs of a repository that are read. Older ones cost time, and seldom know more. */
const runsMax = 40;
const rememberedMax = 20_000;

export type Setups = ReturnType<typeof openSetups>;

/** @param own replaces the journal, for a command whose journal holds only one run. */
export function openSetups(journal: Pick<Journal, "all" | "read">, own?: KnownSetups) {
  /** By run, once its base is tested. A result is here before its event is in the journal. */
  const recorded = new Map<RunId, Setup | null>();
  const newest = new Map<number, Setup>();
  const turns = openKeyedLock();

  function setupOf(run: RunId): Setup | null {
    const setup = recorded.has(run) ? recorded.get(run) : readSetup(journal, run);
    if (recorded.size >= rememberedMax) recorded.clear();
    if (setup !== undefined) recorded.set(run, setup);
    return setup ?? null;
  }

  const inJournal = (repositoryId: number): KnownSetups => ({
    async read() {
      const runs = journal.all({ repositoryId }).filter((id) => id.startsWith(`${repositoryId}/`));
      const setups = await Promise.all(
        runs.slice(0, runsMax).map((run) => retryUntilLoaded(() => setupOf(run))),
      );
      return [newest.get(repositoryId), ...setups].filter((one) => !!one);
    },
    keep: (setup) => void newest.set(repositoryId, setup),
  });
  return {
    of: (repositoryId: number) => own ?? inJournal(repositoryId),
    /** Runs of one repository that start together wait for one agent. */
    inTurn: <T>(repositoryId: number, work: () => Promise<T>) => turns(String(repositoryId), work),
  };
}

/** Null for a run that used none; undefined while its base is not tested. */
function readSetup(journal: Pick<Journal, "read">, run: RunId): Setup | null | undefined {
  try {
    for (const event of todaysEvents(journal.read(run))) {
      // Anybody with write access can have written it. Its child runs inherit the mark.
      if (event.kind === "started" && event.imported) return null;
      if (event.kind === "started" && (isPartOfPlan(event) || event.inheritedTest))
        return parseSetup(event.inheritedSetup);
      if (event.kind === "baseTested") return parseSetup(event.setup);
      if (event.kind === "checked") return null;
    }
    return undefined;
  } catch (error) {
    // A damaged journal must not keep other runs from starting.
    if (error instanceof NotLoaded) throw error;
    return undefined;
  }
}
