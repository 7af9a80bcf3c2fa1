// What the converters of older journals may know of a run, and the check that they lose nothing.
import type { Foundation } from "../../core/assembly-line/events.ts";
import { commitAlone, foundationOn, stackAfter } from "../../core/assembly-line/foundation.ts";
import { awaitedBy, needsOf } from "../../core/assembly-line/waiting.ts";
import { codePathsOf } from "../../core/brief/brief.ts";
import { issueRefusal, issueText } from "../../core/brief/issue.ts";
import { assert, memoizeWeakly } from "../../core/kernel.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import { openRounds } from "../../core/review-comments/run/remarks.ts";
import type { Event } from "../../core/run/event.ts";
import type { IssueSnapshot } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { electionPhaseOf } from "../../core/run/unit/state.ts";
import { requirementsOf, unitContext, usesSandbox } from "../../core/run/unit/terms.ts";
import { isDecidedByProver, isProofUnit } from "../../features/proofs/run.ts";
import {
  isNormative,
  sectionsNamed,
  specLimits,
} from "../../features/specification/model/section.ts";
import { plansIssues, specOf } from "../../features/specification/state.ts";
import { languageOf, supportAt } from "../../languages/table.ts";
import type { Facts, ProgramFacts, UnitFacts, UnitTerms } from "../../migrations/facts.ts";

/** @param latest the run after the last event that was folded. */
export function factsOf(latest: () => Run | null): Facts {
  const now = (): Run => {
    const run = latest();
    assert(run !== null, "a converter asks only after the first event");
    return run;
  };
  return {
    run() {
      const { phase, briefing, status, started } = now();
      const { models, strata } = started;
      const briefAttempt = briefing.attempt;
      return {
        phase: phase.kind,
        briefAttempt,
        revision: status.revision,
        models,
        strata,
        ...read(started.issue),
      };
    },
    unit: (i) => unitFacts(now(), i),
    terms: (i) => unitTerms(now(), i),
    foundation: (i) => foundationOf(now(), i),
    program: () => (buildsProgram(now()) ? programFacts(now()) : null),
  };
}

const read = memoizeWeakly((issue: IssueSnapshot) => ({
  issueText: issueText(issue),
  issueRefusal: issueRefusal(issue),
}));

function unitFacts(run: Run, i: number): UnitFacts | null {
  const [state, unit] = [run.units[i], run.plan.units[i]];
  if (!state || !unit) return null;
  const { attempt, attemptsMax, phase } = state;
  const open = electionPhaseOf(state);
  return {
    id: unit.id,
    attempt,
    attemptsMax,
    phase: phase.kind,
    cause: phase.kind === "blocked" ? phase.cause : null,
    elects: open && (open.kind === "briefing" ? "brief" : "code"),
    isRebriefed: state.rebriefed,
    hasBranch: state.branch !== null,
    hasChildRun: state.child !== null,
  };
}

/** A unit began on the one of its unmerged needs that was built on the others. */
function foundationOf(run: Run, i: number): Foundation | null {
  if (run.units[i]?.phase.kind !== "waiting") return null;
  const unmerged = needsOf(run, i).filter((j) => run.units[j]?.phase.kind !== "merged");
  const j = unmerged.find((one) => !unmerged.some((other) => awaitedBy(run, other).includes(one)));
  if (j === undefined) return null;
  const pushed = run.units[j]?.branch;
  const stack = pushed ? commitAlone(pushed) : stackAfter(run, j);
  return stack && foundationOn(run, j, stack);
}

function unitTerms(run: Run, i: number): UnitTerms {
  const { unit } = unitContext(run, i);
  return {
    unit,
    requirements: requirementsOf(run, i),
    isOnlyUnit: isSingle(run),
    hasOpenRequests: openRounds(run, i).length > 0,
    usesSandbox: usesSandbox(run),
    isBuildOnly: run.baseTests.findings?.test.isBuildOnly === true,
    isProof: isProofUnit(run.started, unit),
    isDecidedByProver: isDecidedByProver(run.started, unit),
  };
}

/** A top run that starts a project, or has a specification and tests that run in the sandbox. */
const buildsProgram = (run: Run): boolean =>
  !run.started.parent &&
  !run.started.backlog &&
  (run.baseTests.withoutCode
    ? run.baseTests.kind !== "ciOnly"
    : plansIssues(run) && !!run.baseTests.findings);

function programFacts(run: Run): ProgramFacts {
  const { started, plan, requirements, active, phase } = run;
  const last = started.config.merge.into === "base" ? "done" : "closing";
  return {
    started,
    plan,
    requirements,
    active,
    isSingle: isSingle(run),
    hasMergedAll: phase.kind === last && run.merged > 0,
    isSource: (path) => languageOf(path) !== null,
    runsScripts: () => plan.units.flatMap(codePathsOf).some((path) => supportAt(path)?.harness),
    sections() {
      const { sections: all = [], unassigned = [] } = specOf(run) ?? {};
      const left = sectionsNamed(
        all,
        unassigned.flatMap((one) => one.sections),
      );
      const tested = all.filter((one) => isNormative(one) && !left.includes(one));
      return tested.map(({ id, path, text }) => ({ id, path, chars: text.length }));
    },
    batchChars: specLimits(started.config).batch * 0.6,
  };
}

/**
 * Whether a paid call, an answer, a push or a merge has found its place, since `evolve` ignores an
 * event that does not fit. It may have come too late, as it did for the release that wrote it.
 * @param run the run after the event.
 * @param begun the run after its first event.
 */
export function hasArrived(event: Event, run: Run, begun: Run): boolean {
  // A run that is refused at its start does no work, so one that has worked was not refused then.
  if (run.phase.kind === "failed" && run.phase !== begun.phase) return true;
  const unitAt = (i: number | null) =>
    run.phase.kind !== "failed" && (i === null || i in run.units);
  switch (event.kind) {
    case "called":
    case "answered":
    case "opened":
      return unitAt(event.unit);
    case "restored":
      return !event.change || !("unit" in event.change) || unitAt(event.change.unit);
    case "pushed": {
      const { attempt = 0, phase } = run.units[event.unit] ?? {};
      const isUnelected = phase?.kind === "voting" || phase?.kind === "waiting";
      return attempt > event.attempt || (attempt === event.attempt && !isUnelected);
    }
    case "merged": {
      const state = run.units[event.unit];
      // A merge may overtake what sent its unit back to work.
      const isOvertaking = state?.phase.kind !== "elected" && (state?.pushedWon ?? state?.child);
      return state?.phase.kind === "merged" || Boolean(isOvertaking);
    }
    default:
      return true;
  }
}
