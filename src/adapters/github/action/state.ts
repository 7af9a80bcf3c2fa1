// `state.json` in the journal's ref: who may act, what was handled, and what was spent.
import { z } from "zod";
import { OutsideError } from "../../../engine/ports.ts";
import type { Snapshot } from "./objects.ts";
import { journalRef, startOver, type JournalRef } from "./journal-ref.ts";

const statePath = "state.json";

/**
 * Fields are stored, so they are never renamed. Times are milliseconds since 1970. The field
 * `replies` of earlier versions is dropped.
 */
const schema = z.object({
  format: z.literal(1),
  /** A copy of the repository may carry the ref, but not its runs. */
  repository: z.number(),
  createdAt: z.number(),
  /** Nobody but this job acts before `until`. */
  lease: z.object({ job: z.string(), until: z.number() }),
  /** The App has taken over for good. `told`: a job has said so. */
  app: z.object({ login: z.string(), told: z.boolean() }).optional(),
  /** The accounts that jobs have written as. */
  identities: z.array(z.object({ appId: z.number(), login: z.string() })),
  /** Comments and issue events before this were handled. */
  since: z.number(),
  /** When each handled command and label happened, by its key. */
  handled: z.record(z.string(), z.number()),
  /** Replies that may not be written yet, by the id of the command's comment. */
  unsent: z.array(z.tuple([z.number(), z.string()])),
  /** The end of approved CI has started a job in this repository, so none needs to wait for it. */
  hearsApprovedCi: z.literal(true).optional(),
  /** The daily spending ledger. */
  days: z.record(z.string(), z.number()),
});

export type State = z.output<typeof schema>;

export interface Stored {
  /** Null when the ref does not exist. */
  readonly snapshot: Snapshot | null;
  /** Null when it holds no journal of this repository. */
  readonly state: State | null;
}

/** Throws OutsideError, lasting when the state is damaged or from a newer version. */
export async function readStored(ref: JournalRef, repository: number): Promise<Stored> {
  const head = await ref.head();
  if (head === null) return { snapshot: null, state: null };
  const snapshot = await ref.list(head);
  const id = snapshot.files.get(statePath);
  const state = parseState(id === undefined ? "" : ((await ref.read([id])).get(id) ?? ""));
  return { snapshot, state: state.repository === repository ? state : null };
}

function parseState(text: string): State {
  try {
    return schema.parse(JSON.parse(text));
  } catch (cause) {
    throw new OutsideError(
      `The journal in ${journalRef} is damaged, or a newer version of Quorum wrote it. Quorum ` +
        `changed nothing. Use that version, or move the ref to an earlier commit. ${startOver}`,
      { outcome: "none", lasting: true, cause },
    );
  }
}

export const stateFile = (state: State) => [statePath, `${JSON.stringify(state)}\n`] as const;
