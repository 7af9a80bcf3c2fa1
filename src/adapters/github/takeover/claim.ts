// Marks a repository's journal as the App's by compare-and-swap, so that no job can save again.
import type { Instant } from "../../../core/kernel.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { journalRef, startOver, type JournalRef } from "../action/journal-ref.ts";
import { readStored, stateFile, type State, type Stored } from "../action/state.ts";

interface Claim {
  readonly repository: number;
  /** The App's bot account. */
  readonly login: string;
  readonly now: () => Instant;
  /** Whether to claim a repository in which no job has begun a journal. */
  readonly isWanted: () => Promise<boolean>;
  /** Called before each try to claim the journal of jobs. */
  readonly claiming: (state: State) => void;
}

const triesMax = 5;
const journalPath = /^(?:state\.json|runs\/\d{1,15}\/[\w.-]{1,40}\/(?:ended|\d{1,10}\.jsonl))$/;

/**
 * Throws OutsideError, lasting for a journal that cannot be read or written.
 * @returns what the ref holds afterwards, which may be another App's claim.
 */
export async function claim(open: () => JournalRef, wish: Claim): Promise<Stored> {
  for (let tries = 0; tries < triesMax; tries += 1) {
    const ref = open();
    const { snapshot, state } = await readStored(ref, wish.repository);
    if (state ? state.app : !(await wish.isWanted())) return { snapshot, state };
    if ([...(snapshot?.files.keys() ?? [])].some((path) => !journalPath.test(path))) {
      const because = `The journal in ${journalRef} holds files that Quorum did not write.`;
      throw new OutsideError(`${because} ${startOver}`, { outcome: "none", lasting: true });
    }
    if (state) wish.claiming(state);
    const claimed = { ...(state ?? empty(wish)), app: { login: wish.login, told: false } };
    const changed = new Map([stateFile(claimed)]);
    const written = await ref.write({ parent: snapshot, changed, at: wish.now() });
    if (written.ok) return { snapshot: written.value, state: claimed };
  }
  throw new OutsideError(`A job keeps saving ${journalRef}. Quorum retries automatically.`, {
    outcome: "none",
  });
}

const empty = ({ repository, now }: Claim): State => ({
  format: 1,
  repository,
  createdAt: now(),
  lease: { job: "", until: 0 },
  identities: [],
  since: now(),
  handled: {},
  unsent: [],
  days: {},
});
