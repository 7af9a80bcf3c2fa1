// The issues of a backlog as the units of its plan, and whose turn it is.
import { emptyLists, type Brief, type Unit } from "../../../core/brief/brief.ts";
import { conclusionOn } from "../../../core/pull-request/posted-gate.ts";
import type { IssueSnapshot } from "../../../core/run/started.ts";
import { hasMergedWork, type Run } from "../../../core/run/state.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import type { ChildView } from "../../child-runs/run/event.ts";
import type { BacklogIssue } from "../model.ts";

/** Nobody has planned an issue yet, so the estimate guesses its size from its text. */
const guessedSize = { charsPerLine: 15, linesMin: 30, linesMax: 600 };

function unitOf({ issue: { number, title, body }, needs }: BacklogIssue): Unit {
  const { charsPerLine, linesMin, linesMax } = guessedSize;
  const lines = Math.min(linesMax, Math.max(linesMin, Math.round(body.length / charsPerLine)));
  const ids = { id: `u${number}`, needs: needs.map((one) => `u${one}`) };
  return { ...emptyLists, ...ids, title, does: "", lines, child: true, issue: number };
}

/** The list is the plan, so no model is asked. Null for any other run. */
export function briefOfBacklog({ started: { backlog } }: Run): Brief | null {
  return backlog ? { kind: "change", units: backlog.issues.map(unitOf), requirements: [] } : null;
}

/** Unit `i` as it was approved; undefined unless it is an issue of a backlog. */
export const listedPart = ({ started, plan }: Run, i: number): BacklogIssue | undefined =>
  started.backlog?.issues.find(({ issue }) => issue.number === plan.units[i]?.issue);

/** The text that the part's child run began with or, before that, the approved one. */
export const issueOfPart = (run: Run, i: number): IssueSnapshot | undefined =>
  run.units[i]?.child?.text ?? listedPart(run, i)?.issue;

/** Whether a child run waits for a person, for a cause that the next issue would not share. */
export const isHaltedView = (view: ChildView | null | undefined): boolean =>
  view?.standing === "waiting" && !view.shortfall && !view.isStoppedWithParent;

function isHalted({ phase, child, gatePosted, deferred, omission }: UnitState): boolean {
  if (phase.kind === "child") return !omission && isHaltedView(child?.view);
  if (phase.kind !== "elected") return true;
  const asks = conclusionOn(gatePosted, phase.push?.head) === "action_required";
  return asks || (!!deferred && !deferred.queued);
}

/** The parts that have begun, and neither have ended nor wait for a person. */
export const partsAtWork = ({ active, units }: Run): readonly number[] =>
  active.filter((i) => units[i] && !isHalted(units[i]));

/** So many halts probably have a common cause, which further issues would only pay for. */
const haltedMax = 10;

/** The part that starts when no other is at work; -1 for none. */
export function nextPart(run: Run): number {
  // Two issues must not each set up a new project.
  const activeMax = run.baseTests.withoutCode !== undefined && !hasMergedWork(run) ? 1 : haltedMax;
  if (run.active.length >= activeMax) return -1;
  return run.units.findIndex(({ phase }) => phase.kind === "waiting" && phase.missing === 0);
}

/** The unfinished parts that stand before part `i`, if that is an issue of a backlog. */
export function overtakenParts({ plan, units }: Run, i: number): readonly number[] {
  if (plan.units[i]?.issue === undefined) return [];
  return units
    .slice(0, i)
    .flatMap(({ phase, omission }, j) => (phase.kind === "merged" || omission ? [] : j));
}

/** Whether the run knows a command with named tests. If not, each issue looks for one itself. */
export const hasWorkingTests = ({ baseTests: { findings } }: Run): boolean =>
  findings !== undefined && findings.counts.passed > 0 && !findings.test.byExitCode;
