// The votes of Hanoi in a journal, in segments of 4096 moves. The records are a subset of those
// that the first release wrote, so that its journals can be continued.
import { z } from "zod";
import { assert } from "../../src/core/kernel.ts";
import { parseRunId, type RunId } from "../../src/core/run/names.ts";
import type { Journal } from "../../src/engine/ports.ts";
import { readSituation, type Situation, type Vote } from "./puzzle.ts";

export const stepsPerSegment = 4096;
const stepsPerUnit = 64;

/** A journal that takes records of any kind. */
export interface Store extends Pick<Journal, "flush" | "all" | "live" | "end"> {
  append(run: RunId, seen: number, records: readonly object[]): ReturnType<Journal["append"]>;
  read(run: RunId): Iterable<readonly { readonly kind: string }[]>;
}

/** What a segment is frozen with. */
interface Terms {
  readonly situation: Situation;
  readonly seed: string;
  readonly k: number;
}

export interface Segment extends Terms {
  /** Votes of earlier processes, by the move within the segment. */
  readonly stored: ReadonlyMap<number, readonly Vote[]>;
  append(step: number, votes: readonly Vote[]): void;
}

const started = z.object({
  issue: z.object({ body: z.string() }),
  seed: z.string(),
  config: z.object({ vote: z.object({ lead: z.number() }) }),
});

const sampled = z.object({
  poll: z.object({ unit: z.number(), step: z.number() }),
  votes: z.array(z.object({ n: z.number(), class: z.string(), text: z.string().optional() })),
});

/** The name of a segment, counted from 0. */
export function segmentId(disks: number, index: number): RunId {
  const id = parseRunId(`0/${disks}-${1000 + index}`);
  assert(id !== null, "the name of a segment is a name");
  return id;
}

/** Where a move stands in its segment. */
export const pollOf = (step: number) => ({
  unit: Math.floor(step / stepsPerUnit),
  step: step % stepsPerUnit,
});

/** Reads a segment, or begins it with these terms. Throws OutsideError where the journal does. */
export function openSegment(store: Store, id: RunId, terms: Terms): Segment {
  const records = [...store.read(id)].flat();
  let version = records.length;
  const write = (record: object): void => {
    const appended = store.append(id, version, [record]);
    assert(appended.ok, "one process writes the journal");
    version = appended.value;
  };
  const issue = { body: JSON.stringify(terms.situation) };
  const fresh = { kind: "started", issue, seed: terms.seed, config: { vote: { lead: terms.k } } };
  if (version === 0) write(fresh);
  const head = started.parse(records[0] ?? fresh);
  const stored = new Map<number, readonly Vote[]>();
  for (const record of records.filter(({ kind }) => kind === "sampled")) {
    const { poll, votes } = sampled.parse(record);
    const step = poll.unit * stepsPerUnit + poll.step;
    stored.set(step, [...(stored.get(step) ?? []), ...votes]);
  }
  return {
    situation: readSituation(head.issue.body),
    seed: head.seed,
    k: head.config.vote.lead,
    stored,
    append: (step, votes) => write({ kind: "sampled", poll: pollOf(step), votes }),
  };
}
