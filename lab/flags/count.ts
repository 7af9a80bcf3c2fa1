// How often each red flag spoiled or marked a sample.
import type { Winner } from "../../src/core/election/outcome.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";

/** The red flags of one sample. */
interface Flagged {
  /** The name of the model that answered. */
  readonly model: string;
  /** Flags that kept it from counting. */
  readonly spoiled: readonly string[];
  /** Flags that it counts with: they ask for a review, or are only shown. */
  readonly marked: readonly string[];
}

export interface Flagging {
  readonly samples: number;
  readonly valid: number;
  readonly flags: ReadonlyMap<string, { readonly spoiled: number; readonly marked: number }>;
}

export const noFlagging: Flagging = { samples: 0, valid: 0, flags: new Map() };

/** The samples that an event of the run records. */
export function samplesIn(event: Event, { started }: Run): readonly Flagged[] {
  const nameOf = (model: number): string => started.models[model]?.name ?? "";
  if (event.kind === "restored" && event.change?.of === "samples")
    return event.change.samples.map((one) => ({ ...one, model: nameOf(one.model) }));
  if (event.kind !== "answered") return [];
  const { answer, model } = event.sample;
  const spoiled = answer.kind === "spoiled" ? [answer.flag] : [];
  const marked = "flags" in answer ? [...answer.flags, ...answer.warned] : [];
  return [{ model: nameOf(model), spoiled, marked }];
}

/** The counts with one more sample. */
export function withSample(known: Flagging, sample: Flagged): Flagging {
  const flags = new Map(known.flags);
  for (const effect of ["spoiled", "marked"] as const) {
    for (const id of new Set(sample[effect])) {
      const count = flags.get(id) ?? { spoiled: 0, marked: 0 };
      flags.set(id, { ...count, [effect]: count[effect] + 1 });
    }
  }
  const valid = known.valid + (sample.spoiled.length === 0 ? 1 : 0);
  return { samples: known.samples + 1, valid, flags };
}

/** The winner that the event's unit has now, under a name for its election. */
export function winnerAfter(event: Event, run: Run): readonly [string, Winner] | null {
  const index = "unit" in event && typeof event.unit === "number" ? event.unit : -1;
  const unit = run.units[index];
  const won = unit?.phase.kind === "elected" ? unit.phase.won : null;
  return unit && won ? [`${run.started.run}/${index}/${unit.attempt}`, won] : null;
}
