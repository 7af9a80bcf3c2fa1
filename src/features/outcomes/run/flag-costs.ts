// What each red flag cost and caught. A flag is costly only on the evidence of units it stopped.
import { tooLenient } from "../../../core/config/red-flags.ts";
import type { Instant } from "../../../core/kernel.ts";
import type { Switch } from "../../../core/red-flags/flag.ts";
import { redFlags } from "../../../core/red-flags/table.ts";
import { intervalOf, isJudged, isWrong, judgedMin, type Outcome } from "./outcome-counts.ts";
import { windowMs } from "./fate.ts";
import type { RunRecord } from "./record.ts";

export interface FlagCost {
  readonly flag: string;
  /** Samples that it spoiled, and an estimate of their cost. */
  readonly spoiled: number;
  readonly microUsd: number;
  readonly tokens: number;
  /** Units that waited for a person because of it. */
  readonly stopped: number;
  /** Of those: merged unchanged and never fixed; changed, reverted or left unmerged. */
  readonly needless: number;
  readonly caught: number;
  /** `unknown`: it only spoiled samples, and nothing shows whether those were wrong. */
  readonly verdict: "costly" | "useful" | "undecided" | "too few" | "unknown";
  /** The severity in `redFlags` that stops less; null where the flag cannot be lowered. */
  readonly lowerTo: Switch | null;
}

/** A flag pays if at least one in this many of its stops is right. */
export const stopsPerCatch = 5;

/** Costly flags first, then by what they stopped and spoiled. */
export function flagCostsOf(
  runs: readonly RunRecord[],
  outcomes: readonly Outcome[],
  now: Instant,
): readonly FlagCost[] {
  const spoils = Map.groupBy(
    runs.flatMap(({ spoiled }) => spoiled),
    ({ flag }) => flag,
  );
  const ids = new Set([...spoils.keys(), ...outcomes.flatMap(({ unit }) => unit.stoppedBy)]);
  // A failed try is no red flag.
  ids.delete("check");
  const costs = [...ids].map((flag) => {
    const sum = (key: "samples" | "microUsd" | "tokens"): number =>
      Math.round((spoils.get(flag) ?? []).reduce((total, one) => total + one[key], 0));
    const stopped = outcomes.filter(({ unit }) => unit.stoppedBy.includes(flag));
    const judged = stopped.filter((one) => isJudged(one, now));
    const left = stopped.filter(
      (one) => one.mergedAt === null && one.isSeen && one.root.lastAt + windowMs <= now,
    );
    const needless = judged.filter((one) => !isWrong(one)).length;
    const caught = judged.length - needless + left.length;
    return {
      flag,
      spoiled: sum("samples"),
      microUsd: sum("microUsd"),
      tokens: sum("tokens"),
      stopped: stopped.length,
      needless,
      caught,
      verdict: stopped.length === 0 ? "unknown" : verdictOf(caught, caught + needless),
      lowerTo: lowered(flag, sum("samples") > 0),
    } as const;
  });
  const rank = ({ verdict }: FlagCost): number => Number(verdict === "costly");
  return costs.toSorted(
    (a, b) => rank(b) - rank(a) || b.stopped - a.stopped || b.spoiled - a.spoiled,
  );
}

function verdictOf(caught: number, of: number): FlagCost["verdict"] {
  if (of < judgedMin) return "too few";
  const { low, high } = intervalOf(caught, of);
  return high < 1 / stopsPerCatch ? "costly" : low > 1 / stopsPerCatch ? "useful" : "undecided";
}

function lowered(flag: string, spoils: boolean): Switch | null {
  if (!redFlags.some(({ id }) => id === flag)) return null;
  const milder: readonly Switch[] = spoils ? ["warn", "person"] : ["warn"];
  return milder.find((to) => tooLenient({ [flag]: to }).length === 0) ?? null;
}
