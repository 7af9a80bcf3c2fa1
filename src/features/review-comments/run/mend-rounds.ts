// Starts the attempt that answers a round of remarks, and notes what came of it.
import type { Remark } from "../prompts.ts";
import { isChild } from "../../../core/brief/plan.ts";
import type { Won } from "../../../core/election/winner.ts";
import { logsOf } from "../../red-ci/model.ts";
import { amended, mayAmend, withdrawn } from "../../final-pull-request/run/amendments.ts";
import { isAmendment } from "../../final-pull-request/run/begin.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { revised, withUnit } from "../../../core/run/unit/plan.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import { hasManual } from "../../manual-commits/run.ts";
import { noSpend, restarted, retried } from "../../../core/run/unit/transitions.ts";
import { isOpen, type Outcome, type Round } from "./remarks.ts";

/** The run after everything that follows from its rounds. Applied after each event. */
export function withRounds(run: Run): Run {
  if (!run.remarks?.rounds.some(isOpen)) return run;
  const settled = run.units.reduce((after, _, unit) => settle(after, unit), run);
  return (settled.remarks?.rounds ?? []).reduce((after, _, i) => start(after, i), settled);
}

function changed(run: Run, isMeant: (round: Round, i: number) => boolean, to: (r: Round) => Round) {
  const { remarks } = run;
  if (!remarks) return run;
  const rounds = remarks.rounds.map((round, i) => (isMeant(round, i) ? to(round) : round));
  return revised({ ...run, remarks: { ...remarks, rounds } });
}

const ended =
  (outcome: Outcome) =>
  ({ before, ...round }: Round): Round => {
    const kept = outcome.kind === "blocked" && before && { before };
    return { ...round, ...kept, outcome, replied: 0 };
  };

const declined = (because: string): Outcome => ({ kind: "declined", because, notes: {} });

function start(run: Run, i: number): Run {
  const round = run.remarks?.rounds[i];
  if (!round || round.unit !== undefined || round.outcome) return run;
  const decline = (why: string) => changed(run, (_, j) => j === i, ended(declined(why)));
  if (isOver(run)) return decline("the run is over");
  if (round.pull === run.final?.pull) return startOnFinal(run, i, round);
  const unit = run.units.findIndex(({ pull }) => pull === round.pull);
  const [state, planned] = [run.units[unit], run.plan.units[unit]];
  if (!state || !planned) return decline("this pull request is no longer part of the run");
  const { phase } = state;
  const later = "Ask again on the final pull request";
  if (phase.kind === "merged") return decline(`it was merged first. ${later}`);
  if (hasManual(state)) return decline(`a new attempt would replace a person's commits. ${later}`);
  const isPushed = phase.kind === "elected" && phase.push !== null;
  if (isChild(planned) || (isPushed && phase.won === null)) {
    return decline(`this change was not written in one election. ${later}`);
  }
  const isBlocked = phase.kind === "blocked" && !phase.paused;
  if (run.phase.kind !== "units" || !(isPushed || isBlocked)) return run;
  const before = { won: state.pushedWon ?? null, phase: isPushed ? phase : null };
  // A new brief would lose what the reviewers have accepted.
  const after = withUnit(run, unit, ({ ciLog: _over, ...own }, context) =>
    (isPushed ? restarted : retried)({ ...own, rebriefed: true, spend: noSpend }, context),
  );
  return changed(after, joins(i, round), (one) => ({ ...one, unit, before }));
}

/** The round itself, and those of its pull request whose attempt is blocked. */
const joins =
  (i: number, { pull }: Round) =>
  (one: Round, j: number) =>
    j === i || (one.pull === pull && one.outcome?.kind === "blocked");

/** What a person asks for also ends a wait for a person. */
function unblocked(run: Run): Run {
  const { phase, problem, active, units } = run;
  if (phase.kind === "blocked" && problem && phase.cause.startsWith(problem.because)) {
    return { ...run, phase: phase.resume };
  }
  const isStuck = (i: number) => isAmendment(run, i) && units[i]?.phase.kind === "blocked";
  return phase.kind === "units" && active.every(isStuck) ? withdrawn(run, "replaced") : run;
}

function startOnFinal(run: Run, i: number, round: Round): Run {
  const free = unblocked(run);
  // An update that is being pushed would move the branch under the attempt.
  if (!mayAmend(free) || free.review?.update?.isVerified) return run;
  const places = round.remarks.flatMap(({ thread }) => (thread ? placeOf(thread) : []));
  const tests = run.plan.units.flatMap((one) => one.tests);
  const isCommand = round.remarks.every(({ commandOn }) => commandOn !== undefined);
  const after = amended(free, {
    title: isCommand ? "Make the requested change" : "Address review comments",
    asks: "The change for the issue is made. Do what its reviewers ask, and nothing else.",
    files: [...new Set([...places, ...tests.slice(0, 6)])],
    ...(run.problem?.kind === "ci" && { ciLog: logsOf(run.redChecks) }),
    byPerson: true,
  });
  const [unit, before] = [free.units.length, { won: null, phase: null }];
  return changed(after, joins(i, round), (one) => ({ ...one, unit, before }));
}

const placeOf = ({ path, line }: NonNullable<Remark["thread"]>): string =>
  line === null ? path : `${path} ${Math.max(1, line - 40)}-${line + 40}`;

function settle(run: Run, unit: number): Run {
  const isMeant = (round: Round): boolean => round.unit === unit && isOpen(round);
  const [state, rounds] = [run.units[unit], run.remarks?.rounds.filter(isMeant) ?? []];
  const before = rounds[0]?.before;
  if (!state || !before) return run;
  const outcome = outcomeOf(state, before.won);
  if (outcome === null) return run;
  if (outcome.kind === "blocked") {
    const isNews = (round: Round): boolean => isMeant(round) && !round.outcome;
    return rounds.some(isNews) ? changed(run, isNews, ended(outcome)) : run;
  }
  if (outcome.kind !== "unchanged") return changed(run, isMeant, ended(outcome));
  const after = changed(run, isMeant, ended(outcome));
  if (isAmendment(run, unit)) return withdrawn(after, "no change was needed");
  // The commit stands, with all that was known about it.
  const { phase } = before;
  return withUnit(after, unit, (own) =>
    phase ? { ...own, phase, describedAttempt: own.attempt } : own,
  );
}

/** Null while the attempt is in progress. */
function outcomeOf({ phase, skipped }: UnitState, before: Won | null): Outcome | null {
  if (skipped) return declined(skipped);
  if (phase.kind === "blocked") return { kind: "blocked", because: phase.cause, notes: {} };
  if (phase.kind !== "elected" && phase.kind !== "merged") return null;
  if (phase.won === null) return declined("a person's commit took its place");
  const paths = pathsChanged(before, phase.won);
  const { code, tests } = phase.won.notes ?? {};
  const isOfTests = paths.length > 0 && !phase.won.code.some(({ path }) => paths.includes(path));
  const notes = isOfTests ? { ...code, ...tests } : { ...tests, ...code };
  if (paths.length === 0) return { kind: "unchanged", notes };
  const head = phase.kind === "merged" ? phase.head : phase.push?.head;
  return head === undefined ? null : { kind: "pushed", head, paths, notes };
}

/** An attempt starts from the edits before it, so a file that it leaves has the same ones. */
function pathsChanged(before: Won | null, after: Won): readonly string[] {
  const [old, fresh] = [before, after].map((won) => (won ? [...won.code, ...won.tests] : []));
  const at = (edits: typeof old, path: string): string =>
    JSON.stringify(edits?.filter((edit) => edit.path === path));
  const paths = new Set([old, fresh].flatMap((edits = []) => edits.map(({ path }) => path)));
  return [...paths].filter((path) => at(old, path) !== at(fresh, path));
}
