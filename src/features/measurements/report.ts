// What people read about requirements that are measured, or that a person has to accept.
import type { Requirement } from "../../core/brief/brief.ts";
import { ok, shortSha } from "../../core/kernel.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import type { RunOrder } from "../../core/run/approve-stop-retry.ts";
import type { Run } from "../../core/run/state.ts";
import { gathersDoubts } from "../../core/run/unit/terms.ts";
import { reachesBar, readingText } from "./model.ts";
import {
  asksPeople,
  awaitsWaiver,
  isBranchUnmeasured,
  missedOnBranch,
  plannedMeasurementOf,
  readingsOf,
} from "./run.ts";

export function measuringActivity(run: Run): string | null {
  const { head } = run.branch;
  if (run.phase.kind !== "closing" || head === null || !isBranchUnmeasured(run, head)) return null;
  return `measuring the requirements on the run branch at ${shortSha(head)}`;
}

/** What a person can do about a target that the run branch misses. */
export function waiverAsk(run: Run) {
  const ask =
    `Comment \`/quorum approve\` to accept the result, or push a fix to ` +
    `\`${run.branch.name}\` and comment \`/quorum retry\` to measure again.`;
  return awaitsWaiver(run) ? { ask } : null;
}

export const waiverRuling = (run: Run, order: RunOrder) =>
  order === "approved" && awaitsWaiver(run) ? ok(null) : null;

const acceptedText = "accepted by a person when its unit was merged";

/** The result of a requirement that a command of the settings or a person checks. */
export function measuredResult(run: Run, r: Requirement, isMerged: boolean) {
  const { measure } = r;
  if (measure === null || plannedMeasurementOf(run, r) === null) {
    if (isSingle(run) || !asksPeople(run) || gathersDoubts(run)) return null;
    return { result: isMerged ? acceptedText : "awaiting review", shown: isMerged };
  }
  const bar = `${measure.metric} ${measure.op} ${measure.value}`;
  const states = run.units.filter(
    ({ skipped }, i) => !skipped && run.plan.units[i]?.requirements.includes(r.id),
  );
  const onBranch = run.features.measurements?.found.find((one) => one.requirement === r.id);
  const reading =
    onBranch ?? states.flatMap(readingsOf).findLast((one) => one.requirement === r.id);
  if (!reading) return { result: `${bar}: not measured yet`, shown: false };
  const words = `${bar}: ${readingText(reading)}${onBranch ? " on the run branch" : ""}`;
  if (reachesBar(reading.value, measure)) return { result: words, shown: true };
  const passedBy = run.features.measurements?.passedBy ?? null;
  if (passedBy !== null) return { result: `${words}, ${passedBy} accepted it`, shown: true };
  const missed = !isMerged || missedOnBranch(run).some((line) => line.startsWith(`${r.id} `));
  return { result: `${words}, ${missed ? "missed" : acceptedText}`, shown: !missed };
}
