// A backlog on the assembly line: which issue begins on the patch of the one before it.
import { hasRoomOn, mayBeginOn } from "../../../core/assembly-line/begin.ts";
import type { Foundation, Stack } from "../../../core/assembly-line/events.ts";
import { foundationOn, hasWorkOf, stackAfter } from "../../../core/assembly-line/foundation.ts";
import { awaitsForwardMerge } from "../../../core/assembly-line/merge-forward.ts";
import { pathsOf } from "../../../core/brief/brief.ts";
import { isFinalMerged, isSingle } from "../../../core/pull-request/state.ts";
import { isBuildFile, isProtectedPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { TimedAction } from "../../../core/run/action.ts";
import { hasMergedWork, type Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { hasWorkingTests, isHaltedView, mayStartPart, partsAtWork } from "./parts.ts";

/** The code with the newest work of part `j`; null where the next issue could not run it. */
export function stackAfterPart(run: Run, j: number, child: Run | null): Stack | null {
  const isFinished = run.units[j]?.phase.kind === "elected";
  const planned = isFinished ? [run.plan.units[j]] : (child?.plan.units ?? []);
  // An issue installs what the run branch demands, so it must wait for new packages.
  if (planned.some((one) => one?.starter ?? one?.packages?.[0])) return null;
  const isSolved = child && isSingle(child) && run.units[j]?.phase.kind === "child";
  const stack = isFinished ? stackAfter(run, j) : isSolved ? stackAfter(child, 0) : null;
  // It also takes its toolchains and its test command from there.
  const edits = [...(stack?.patches.flat() ?? []), ...(winnerOf(child?.units[0])?.code ?? [])];
  const paths = [
    ...planned.flatMap((one) => (one ? pathsOf(one) : [])),
    ...edits.map((e) => e.path),
  ];
  return paths.some((path) => isProtectedPath(path) && !isBuildFile(path)) ? null : stack;
}

/** The first code or the first tests decide how later issues are tested. */
function awaitsFirstTests(run: Run): boolean {
  const { withoutCode, findings } = run.baseTests;
  if (withoutCode !== undefined && !hasMergedWork(run)) return true;
  const runsByExitCode = findings?.test.byExitCode && !findings.test.isBuildOnly;
  return (
    (usesSandbox(run) || withoutCode !== undefined) && !hasWorkingTests(run) && !runsByExitCode
  );
}

/**
 * The issue that begins now on the work of part `j`; null for none. Issues that are solved at once
 * would miss each other's design, so it must find all work that is merged or in progress.
 * @param child the run of that part, unless it is finished.
 */
export function nextOnLine(run: Run, j: number, child: Run | null) {
  if (!run.started.backlog || !mayStartPart(run) || isFinalMerged(run)) return null;
  if (awaitsFirstTests(run) || (child && awaitsForwardMerge(child, 0))) return null;
  const stack = stackAfterPart(run, j, child);
  const on = stack && foundationOn(run, j, stack);
  if (!on || !isEndOfLine(run, on) || !hasRoomOn(run, on)) return null;
  const unit = run.units.findIndex(({ omission }, i) => !omission && mayBeginOn(run, on, i));
  return unit < 0 ? null : { unit, on };
}

function isEndOfLine(run: Run, on: Foundation): boolean {
  const atWork = partsAtWork(run);
  const isWanted = (k: number): boolean =>
    run.units[k]?.phase.kind === "merged" ||
    atWork.includes(k) ||
    run.units[k]?.ahead?.units[0] === on.units[0];
  return (
    run.units.every((_, k) => !isWanted(k) || hasWorkOf(run, on, k)) &&
    !on.units.some((k) => run.units[k]?.phase.kind === "child" && needsPerson(run, k))
  );
}

function needsPerson({ units }: Run, k: number): boolean {
  const view = units[k]?.child?.view;
  return view?.shortfall !== undefined || isHaltedView(view);
}

/** A finished issue may still wait for CI or a review. Any other is read when it is polled. */
export const lineActions = (run: Run): readonly TimedAction[] =>
  (run.started.backlog ? run.active : []).flatMap((j): TimedAction[] => {
    const next = run.units[j]?.phase.kind === "elected" && nextOnLine(run, j, null);
    return next ? [[{ kind: "beginAhead", ...next }, 0]] : [];
  });
