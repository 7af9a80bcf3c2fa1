// The conversations of a run's unfinished samples: saved as they grow, so that a retry or the next
// process buys no reply again, and removed when nobody can continue them. They lie in the journal's
// store, so that a reply is never durable before its cost. They are no events, because they are
// large and no state depends on them.
import { vendoredCharsMax } from "../../core/patch/edit.ts";
import { sampleKey, unitOfKey } from "../../core/run/action.ts";
import { isEarlySolutionConversation } from "../../core/run/early-solutions.ts";
import type { Event } from "../../core/run/event.ts";
import type { RunId } from "../../core/run/names.ts";
import { allDueActions } from "../../core/run/next.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import { todaysConversations } from "../journal/edge.ts";
import { causeOf, type Log } from "../log.ts";
import { OutsideError, type ConversationStore } from "../ports.ts";
import { holdsOwnSecret } from "../secrets.ts";

/** Where one sample keeps its conversation and its edits so far, as JSON, until it has answered. */
export interface SavedConversation {
  load(): Promise<string | null>;
  /** Replaces what was saved before. Never rejects. */
  save(json: string): Promise<void>;
}

export type Conversations = ReturnType<typeof openConversations>;

/**
 * A longer conversation is continued by this process only. Vendored files stand in it twice: in the
 * draft and in the last try.
 */
const storedCharsMax = 4_000_000 + 2 * vendoredCharsMax;

export function openConversations(stored: ConversationStore, id: RunId, log: Log) {
  const store = todaysConversations(stored);
  /** The newest text of each, in case the store fails; null where only the store has it. */
  const known = new Map<string, string | null>();
  let [isOpen, hasWarned] = [true, false];

  function warn(error: unknown): void {
    const message = "the store of conversations failed; after a crash their calls are bought again";
    if (!hasWarned) log.warn({ run: id, because: causeOf(error) }, message);
    hasWarned = true;
  }

  function useStore(work: () => void): void {
    try {
      if (isOpen) work();
    } catch (error) {
      warn(error);
    }
  }

  async function load(key: string): Promise<string | null> {
    if (!known.has(key)) return null;
    try {
      return known.get(key) ?? (await store.load(id, key));
    } catch (error) {
      // Waiting for the store costs less than starting again.
      if (error instanceof OutsideError && !error.lasting) throw error;
      warn(error);
      return null;
    }
  }

  function remove(key: string): void {
    if (known.delete(key)) useStore(() => store.save(id, key, null));
  }

  useStore(() => store.keys(id).forEach((key) => known.set(key, null)));
  return {
    /** @param key of the sample's action. */
    of: (key: string): SavedConversation => ({
      load: () => load(key),
      async save(json) {
        known.set(key, json);
        // Redacting would change the agent's edits, which become commits.
        if (json.length > storedCharsMax || holdsOwnSecret(json)) return;
        useStore(() => store.save(id, key, json));
      },
    }),
    /**
     * Removes what the event has finished: one sample, or the whole run. Call it once the event is
     * appended, so that both are saved together.
     */
    removeFinished(event: Event, after: Run): void {
      if (event.kind === "answered" && known.size > 0) remove(sampleKey(event, event.sample));
      if (!isOver(after)) return;
      for (const key of known.keys()) remove(key);
      // A sample that is still in progress must not save its conversation again.
      isOpen = false;
    },
    /** Removes those of samples that are neither in progress nor due, nor waiting for a person. */
    removeObsolete(run: Run, inFlight: ReadonlySet<string>): void {
      // The conversations of a check all belong to one action, and go when the run ends.
      if (run.started.check) return;
      const idle = [...known.keys()].filter((key) => !inFlight.has(key) && !isPaused(run, key));
      if (idle.length === 0) return;
      const due = new Set(allDueActions(run).map(({ key }) => key));
      for (const key of idle) if (!due.has(key)) remove(key);
    },
    /** The run was unloaded. The cost of later replies is not recorded, so they are not saved. */
    close: () => void (isOpen = false),
  };
}

/** After a retry, a higher budget or the election of the brief, the sample is due again. */
function isPaused(run: Run, key: string): boolean {
  const { phase, units } = run;
  if (phase.kind === "stopped" || phase.kind === "blocked") return true;
  if (isEarlySolutionConversation(run, key)) return true;
  // A request interrupts the editor, whose text is still wanted if that request changes nothing.
  if (phase.kind === "units" && key.startsWith("describe/")) return true;
  return units[Number(unitOfKey(key))]?.phase.kind === "blocked";
}
