// The words for what a run is doing right now, between its events.
import { today } from "../../election/election.ts";
import type { Action, ActionKind } from "../../run/action.ts";
import { actions } from "../../run/action-table.ts";
import { actualSpend } from "../../run/spend.ts";
import type { Run } from "../../run/state.ts";
import { flat } from "../markdown.ts";
import { dollars, many } from "../numbers.ts";
import { sampleNames } from "../progress.ts";

const stepCharsMax = 100;
/** So many activities fit into one line of a log. */
const listedMax = 6;

const doings: Readonly<Partial<Record<ActionKind, string>>> = {
  testBase: "installing any dependencies and testing the base",
  loadSpec: "reading the specification",
  learnRisk: "reading the history",
  prepareFiles: "installing packages",
  verify: "verifying",
  verifyFinal: "verifying with the newest base",
  measure: "measuring",
  measureBranch: "measuring the run branch",
  push: "committing",
  pushFinal: "committing",
  merge: "merging",
};

/**
 * `u1 solution 2: runs npm test`.
 * @param step may quote a model. The line has no control characters and no line break.
 */
export function activityLine(run: Run, action: Action, step: string | null): string {
  if (action.kind === "testBase" && step !== null)
    return `setup agent: ${flat(step, stepCharsMax)}`;
  const unit = "unit" in action ? action.unit : undefined;
  const id = typeof unit === "number" ? (run.plan.units[unit]?.id ?? `unit ${unit}`) : null;
  const subject = unit === null && action.kind === "sample" ? "brief" : id;
  const what = subject === null ? nameOf(action) : `${subject} ${nameOf(action)}`;
  return step === null ? what : `${what}: ${flat(step, stepCharsMax)}`;
}

function nameOf(action: Action): string {
  if (action.kind === "sample") return `${sampleNames[action.task.role]} ${action.task.n + 1}`;
  if (action.kind === "observe") {
    const key = action.observing.version?.key ?? today;
    return key === today ? "running today's code" : `comparing version ${key.slice(-7)}`;
  }
  const other = actions[action.kind].access === "compute" ? "checking" : "updating the repository";
  return doings[action.kind] ?? other;
}

/** `$0.12 spent`, with child runs; tokens where calls have no price. */
export function spentText({ spend }: Run): string {
  const { spent, tokens, children } = actualSpend(spend);
  const [microUsd, allTokens] = [spent + children.microUsd, tokens + children.tokens];
  if (microUsd > 0 || allTokens === 0) return `${dollars(microUsd)} spent`;
  return `${allTokens.toLocaleString("en-US")} tokens used`;
}

/** What a setup agent took. */
export const setupCostText = ({
  microUsd,
  tokens,
  calls,
}: NonNullable<Run["setupSpend"]>): string =>
  `${dollars(microUsd)} for ${tokens} tokens in ${many(calls, "call")}`;

/** The first of the lines, and how many others there are. */
export function firstActivities(lines: readonly string[], max = listedMax): readonly string[] {
  if (lines.length <= max) return lines;
  return [...lines.slice(0, max - 1), `and ${many(lines.length - max + 1, "other step")}`];
}
