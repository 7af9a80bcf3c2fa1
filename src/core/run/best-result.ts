// The best result of a unit so far, with the evidence that it has. Evidence decides what may merge.
// It never decides whether a person gets the result.
import type { Election, FailedTry, Solution } from "../election/election.ts";
import { claimLine } from "../election/examination.ts";
import { emptyCount, hasLostVote, type Count } from "../election/outcome.ts";
import { withStatus } from "../election/findings.ts";
import { latestPatch } from "../election/when-the-vote-ends.ts";
import { digest, type Sha } from "../kernel.ts";
import { flaggedField } from "../red-flags/flag.ts";
import type { EarlySolution } from "./event.ts";
import { evidences, type BestResult } from "./result-evidence.ts";
import type { Run } from "./state.ts";
import { unpausedPhaseOf, type TransitionContext, type UnitState } from "./unit/state.ts";

/** Of results with equal evidence, the first. */
const strongestOf = (results: readonly (BestResult | null | undefined)[]): BestResult | null =>
  results
    .flatMap((one) => one ?? [])
    .toSorted((a, b) => evidences.indexOf(a.evidence) - evidences.indexOf(b.evidence))[0] ?? null;

/**
 * Null before the unit's first answer that can be delivered, and after its merge.
 * @param count of its open election. Without one, solutions are ranked by their tries alone.
 */
export function bestResultOf(
  state: UnitState,
  context: TransitionContext,
  count: Count = emptyCount,
): BestResult | null {
  const { best } = state;
  const phase = unpausedPhaseOf(state);
  if (phase.kind === "elected" && phase.won) {
    const onto = phase.verifiedOnto ?? best?.onto ?? context.target;
    const { key, code, tests, summary, flags, flagged } = phase.won;
    const evidence = phase.verifiedOnto === null ? "elected" : "verified";
    const open = withOpenFaults(hasLostVote(phase.won) ? phase.won.objections : []);
    const more = { ...open, ...flaggedField(flagged), ...(summary && { summary }) };
    return onto && { evidence, onto, key, code, tests, flags, ...more };
  }
  if (phase.kind !== "voting") return best ?? null;
  const latest = bestInElection(phase.election, phase.onto, count);
  // Writing the same code again does not undo what was found against it.
  const isRepeated = latest?.key === best?.key && best?.evidence !== "untried";
  return strongestOf([isRepeated ? null : latest, best]);
}

/** The newest of what solvers wrote beside the run's brief; a refused one only if all are. */
export function bestEarlyAnswer({ briefing }: Run): EarlySolution | undefined {
  const all = Object.values(briefing.earlySolutions ?? {}).toSorted(
    (a, b) => b.attempt - a.attempt,
  );
  return all.find(({ solution }) => solution) ?? all.find(({ diff }) => diff !== "");
}

export function bestEarlySolution(run: Run): BestResult | null {
  const best = bestEarlyAnswer(run)?.solution;
  return best ? { ...triedResult(best, run.started.base.head), evidence: "untried" } : null;
}

function bestInElection(election: Election, onto: Sha, count: Count): BestResult | null {
  const found = latestPatch(election);
  // A postponed try is made up for after an agent who fails.
  const [tried] = election.samples.flatMap(({ answer }) =>
    answer.kind === "spoiled" ? (answer.tried ?? []) : [],
  );
  const latest = found?.patch.suite?.isPostponed ? (tried ?? found.patch) : (found?.patch ?? tried);
  const open = withOpenFaults(
    withStatus(found?.findings ?? [], "blocking", "excused").map(claimLine),
  );
  if (latest) return { ...triedResult(latest, onto), ...open };
  const answers = ["code", "repair"]
    .flatMap((role) =>
      election.samples.filter((one) => one.role === role).sort((a, b) => a.n - b.n),
    )
    .map(({ answer }) => answer);
  const solutions = answers.filter((answer) => answer.kind === "code");
  const failedExaminations = election.samples.flatMap(({ role, answer }) =>
    role === "examine" && answer.kind === "spoiled" && answer.lastTry && solutions[0] ? answer : [],
  );
  const unjudged = solutions
    // The try that an examiner has failed may have been theirs.
    .filter(({ suite }) => !suite?.isPostponed || failedExaminations.length === 0)
    .filter(({ key }) => !count.versions.some((one) => one.key === key))
    .toSorted((a, b) => a.flags.length - b.flags.length || Number(!a.suite) - Number(!b.suite));
  const leader = count.versions.find(({ key }) => key === count.leader);
  const patch = solutions.find(({ key }) => key === leader?.key);
  return strongestOf([
    patch && {
      ...triedResult(patch, onto),
      ...(leader?.class === null && { evidence: "refuted" }),
      ...(leader?.fault !== undefined && { fault: leader.fault }),
    },
    ...unjudged.map((one) => triedResult(one, onto)),
    ...[...failedExaminations, ...answers].map((one) =>
      one.kind === "spoiled" && one.lastTry ? refusedResult(one.lastTry, onto) : null,
    ),
  ]);
}

const withOpenFaults = (faults: readonly string[]): Pick<BestResult, "fault"> =>
  faults.length > 0 ? { fault: faults.join("; ") } : {};

const triedResult = (
  { key, edits, suite, summary, flags, flagged }: Solution,
  onto: Sha,
): BestResult => ({
  evidence: suite?.isPostponed ? "untried" : "tried",
  onto,
  key,
  code: edits,
  tests: suite?.edits ?? [],
  flags: [...new Set([...flags, ...(suite?.flags ?? [])])],
  ...flaggedField(flagged, suite?.flagged),
  ...(summary && { summary }),
});

const refusedResult = (failed: FailedTry, onto: Sha): BestResult => ({
  ...failed,
  evidence: "refused",
  onto,
  key: digest(JSON.stringify([failed.code, failed.tests])),
});

/**
 * A unit drops its election or its winner when it moves on, so the best result is kept beside them.
 * @param before the unit with all that the ended phase has brought.
 */
export function keepBestResult(
  before: UnitState,
  after: UnitState,
  context: TransitionContext,
  count: Count,
): UnitState {
  const stays =
    unpausedPhaseOf(before).kind === unpausedPhaseOf(after).kind &&
    before.attempt === after.attempt;
  if (stays) return after;
  const { best: _merged, ...rest } = after;
  if (after.phase.kind === "merged") return rest;
  const best = bestResultOf(before, context, count);
  if (best === null) return after;
  if (before.phase.kind === "voting" && after.phase.kind === "elected") {
    return { ...after, best: { ...best, onto: before.phase.onto } };
  }
  const hasFailed = before.phase.kind === "elected" && after.evidence !== before.evidence;
  const fault = hasFailed ? after.evidence.at(-1) : undefined;
  return { ...after, best: fault === undefined ? best : { ...best, evidence: "refuted", fault } };
}
