// Amendments: units whose commit goes straight onto the branch of the final pull request.
import { codePathsOf, emptyLists, highestIdNumber, type Unit } from "../../brief/brief.ts";
import { ciLogsOf, failedCheckText, type Check } from "../../ci/ci-passed-or-failed.ts";
import { shortSha, type Sha } from "../../kernel.ts";
import {
  finalNumberOf,
  isAmendment,
  plannedUnitCount,
  withFinal,
  withReadyFinal,
  type BaseMerge,
  type FinalProblem,
} from "../../pull-request/state.ts";
import { blockRun } from "../../run/block.ts";
import { withCiHistory, type Run } from "../../run/state.ts";
import { unitAtStart } from "../../run/unit/attempts.ts";
import {
  markStatusStale,
  releaseDependents,
  startReadyUnits,
  withUnit,
  withUnitPlan,
} from "../../run/unit/plan.ts";
import { winnerOf, type UnitState } from "../../run/unit/state.ts";

/** Why the final pull request has to change. */
export interface AmendmentRequest {
  /** The subject of the commit. */
  readonly title: string;
  /** What is wanted. Every agent reads it. */
  readonly asks: string;
  /** Logs and diffs, for the authors of code and tests. */
  readonly evidence?: string;
  /** The logs of failed jobs, for the same authors. */
  readonly ciLog?: string;
  /** As in a unit; by default the code of the pull request. Its own tests may be named. */
  readonly files?: readonly string[];
  /** Present if the current head is at fault. The gate fails with it. */
  readonly problem?: Omit<FinalProblem, "head">;
  /** A person asked, so earlier attempts no longer count. */
  readonly byPerson?: true;
  /** Agents work on this merge, which is pushed with their change. */
  readonly merges?: BaseMerge;
  /** The files in which that merge lacks the pull request's change. */
  readonly conflicts?: readonly string[];
  /** Its attempts are its own, and do not count against those of failures. */
  readonly inspection?: NonNullable<UnitState["inspection"]>;
}

const inspectionAttempts = 2;

export const mayAmend = ({ started, phase, final }: Run): boolean =>
  started.follows === true && !!final.number && ["review", "closing"].includes(phase.kind);

/**
 * Starts an election on the pull request as it stands. Blocks the run when `limits.attemptsMax`
 * attempts were made since a person last acted. Changes nothing unless `mayAmend`.
 */
export function startAmendment(before: Run, feedback: AmendmentRequest): Run {
  if (!mayAmend(before)) return before;
  const { problem, merges, evidence, ciLog, conflicts, inspection } = feedback;
  const run = problem ? withProblem(before, problem) : before;
  const attempts = feedback.byPerson ? 0 : (run.final.amendments?.attempts ?? 0);
  const left = inspection ? inspectionAttempts : run.started.config.limits.attemptsMax - attempts;
  if (left <= 0) {
    const what = problem?.because ?? feedback.title;
    const cause = `${what}; no attempt is left to fix this (\`limits.attemptsMax\`)`;
    return problem ? blockForProblem(run, cause) : blockRun(run, cause);
  }
  const unit = amendmentUnitOf(run, feedback);
  const state = {
    ...unitAtStart(unit, left),
    evidence: evidence ? [evidence] : [],
    ...(evidence && problem?.kind === "ci" && { ciEvidence: [evidence] }),
    ...(ciLog && { ciLog }),
    ...(conflicts && { conflicts }),
    ...(inspection && { inspection }),
  };
  const from = plannedUnitCount(run);
  const amending = withFinal<Run>(
    { ...withReadyFinal(run, { update: null }), phase: { kind: "units" } },
    { amendments: { from, attempts, ...(merges && { merges }) } },
  );
  const plan = { ...run.plan, units: [...run.plan.units, unit] };
  // An amendment for a failure or a review gets no new brief, which could only restate them.
  const states = [
    ...run.units,
    { ...state, rebriefed: (problem ?? feedback.byPerson ?? inspection) !== undefined },
  ];
  const extended = withUnitPlan(amending, plan, states);
  return startReadyUnits(markStatusStale(extended));
}

/** An answer to a decision may outdate any test that the pull request has added. */
export function requestForAnswers({ units }: Run): AmendmentRequest {
  const tests = units.flatMap(
    (state) =>
      winnerOf(state)?.tests.map(({ path }) => path) ?? state.child?.view?.result?.unit.tests ?? [],
  );
  return {
    title: "Change the decisions that were overruled",
    asks: "The change for the issue is made. Carry out the maintainer's answers, and nothing else.",
    files: [...new Set(tests)],
  };
}

export function amendmentUnitOf(
  { plan, units }: Run,
  { title, asks, files = [] }: AmendmentRequest,
): Unit {
  const winners = units.flatMap(({ phase }) => (phase.kind === "merged" ? (phase.won ?? []) : []));
  const ownTests = [
    ...plan.units.flatMap(({ tests }) => tests),
    ...winners.flatMap(({ tests }) => tests.map(({ path }) => path)),
  ];
  const named = codePathsOf({ ...emptyLists, id: "", title, does: asks, lines: 0, files });
  const tests = named.filter((path) => ownTests.includes(path));
  const own = [...new Set(plan.units.flatMap(codePathsOf))].slice(0, 20);
  const code = files.filter((ref) => !tests.some((path) => ref.startsWith(path)));
  const rewritten = winners.filter((won) => won.tests.some(({ path }) => tests.includes(path)));
  return {
    ...emptyLists,
    id: `u${highestIdNumber(plan.units) + 1}`,
    title,
    does: asks,
    files: code.length > 0 ? code : own,
    context: code.length > 0 ? own : [],
    tests,
    outdated: rewritten.flatMap(({ cases }) => cases),
    lines: 30,
  };
}

/** CI failed on the head of the final pull request. What a person pushed is theirs to fix. */
export function handleRedFinalCi(run: Run, because: string, failed: readonly Check[]): Run {
  const { head, foreign } = run.branch;
  const place = `#${finalNumberOf(run) ?? ""} at ${shortSha(head ?? "")}`;
  // `readableCause` matches these words.
  const problem = { kind: "ci", because: `CI is red on ${place}: ${because}` } as const;
  const red = withCiHistory(run, { failed });
  if (foreign[0] === head) return haltForProblem(red, problem);
  return startAmendment(red, {
    title: "Fix the failing checks",
    asks: "The change for the issue is made, but CI fails on it. Fix the cause, and nothing else.",
    evidence: [problem.because, ...failed.map(failedCheckText)].join("\n"),
    ciLog: ciLogsOf(failed),
    problem,
  });
}

function withProblem(run: Run, problem: Omit<FinalProblem, "head">): Run {
  const { head } = run.branch;
  return head === null ? run : withFinal(run, { problem: { ...problem, head } });
}

/** Blocks the run with a problem that agents cannot fix. */
export const haltForProblem = (run: Run, problem: Omit<FinalProblem, "head">): Run =>
  blockForProblem(withProblem(run, problem), problem.because);

function blockForProblem(before: Run, cause: string): Run {
  const run = blockRun(before, cause);
  return run.phase.kind === "blocked"
    ? { ...run, phase: { ...run.phase, isForProblem: true } }
    : run;
}

/** Also lifts the block and withdraws the amendment that the problem caused. */
export function clearProblem(run: Run, because: string): Run {
  if (!run.final.problem) return run;
  const { phase } = run;
  const isHeld = phase.kind === "blocked" && phase.isForProblem;
  return withdrawAmendments(
    markStatusStale({
      ...withFinal(run, { problem: undefined }),
      phase: isHeld ? phase.resume : phase,
    }),
    because,
  );
}

/** Ends the amendments in progress without a change. */
export function withdrawAmendments(run: Run, because: string): Run {
  const { head } = run.branch;
  if (head === null) return run;
  const phase = { kind: "merged", won: null, proof: null, measured: null } as const;
  return run.units.reduce((after, state, i) => {
    if (!isAmendment(run, i) || state.phase.kind === "merged") return after;
    const ended = { ...state, skipped: because, phase: { ...phase, head, commit: head } };
    const skipped = withUnit(after, i, () => ended);
    return settleAmendment(skipped, i, head);
  }, run);
}

/** Counts the attempts of an amendment that has ended, and releases its unit. */
export function settleAmendment(run: Run, i: number, head: Sha): Run {
  const { from = i, attempts = 0 } = run.final.amendments ?? {};
  const { attempt = 1, attemptsMax = 0, inspection } = run.units[i] ?? {};
  // A retry raises the unit's own limit.
  const used = Math.max(1, run.started.config.limits.attemptsMax - (attemptsMax - attempt));
  const amendments = { from, attempts: inspection ? attempts : Math.min(attempts + attempt, used) };
  return releaseDependents(withFinal(run, { amendments }), i, head);
}
