// What a parent does for the issues of a backlog, beyond what it does for any child run.
import { awaitsTurn, isAhead, isRunParked } from "../../core/assembly-line/waiting.ts";
import { isTrivialEdit } from "../../core/brief/issue.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { hasClosedPulls } from "../../core/run/cleanup.ts";
import type { EventOf } from "../../core/run/event.ts";
import { evolve } from "../../core/run/evolve.ts";
import { isVote } from "../../core/run/names.ts";
import type { IssueSnapshot, Started } from "../../core/run/started.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { ActionContext, ActionOutcome, Performer } from "../../engine/actions/context.ts";
import { replaceMissingModels } from "../../engine/actions/election.ts";
import { detectBranchMove } from "../../engine/actions/outside-changes.ts";
import { pollPullRequest } from "../../engine/actions/poll-pull-request.ts";
import { askWithoutBlocking } from "../../engine/actions/reading.ts";
import { childView } from "../child-runs/report.ts";
import { hasEarlierShortfall, keptGrantOf } from "../child-runs/run/budget.ts";
import { carriedAnswers } from "../../core/decisions/run/listed.ts";
import { readMaterial } from "../linked-material/engine.ts";
import { materialLimits } from "../linked-material/model/material.ts";
import { knownIssueOf, standingDemandsOf } from "../../core/messages/run/state.ts";
import { partName, type BacklogIssue } from "./model.ts";
import type { Omission } from "./run/event.ts";
import { nextOnLine } from "./run/line.ts";
import { editsBaseTests, narrowDoubts, withoutOwnTests } from "./run/own-tests.ts";
import {
  haveEarlierVotesEnded,
  isHaltedView,
  issueOfPart,
  listedPart,
  nextPart,
} from "./run/parts.ts";
import { resultOfPart } from "./run/result.ts";

/** People rarely mark what the order of their list implies. Without an answer, the marks decide. */
export const findNeeds: Performer<"findNeeds"> = async (action, context) => {
  if (replaceMissingModels(context)) return [];
  const [{ unit }, { agents, now }] = [action, context];
  const read = await askWithoutBlocking(action, context, (place, call) =>
    agents.findNeeds?.(unit, place, call),
  );
  return [{ kind: "needsFound", at: now(), unit, needs: read.ok ? read.value : [] }];
};

/** It is the part's turn. Its issue exists, but may have been closed, edited or started since. */
export async function openPart(
  { unit, attempt }: ActionOf<"openChild">,
  part: BacklogIssue,
  context: ActionContext,
): ActionOutcome<"openChild"> {
  const { loaded, now } = context;
  const omit = (omission: Omission) =>
    [{ kind: "partOmitted", at: now(), unit, omission }] as const;
  const issue = part.issue.number;
  if (hasOwnRun(issue, context)) return omit({ because: "it has a run of its own" });
  const read = await readPart(part, context);
  if (read?.ok === false) return omit(read.error);
  const moved = await detectBranchMove(context);
  const isNew = read && (read.value.comments ?? !isTrivialEdit(read.value, part.issue));
  const terms = { issue, promised: loaded.promised, ...(isNew && { text: read.value }) };
  const named = { kind: "childNamed", at: now(), unit, attempt } as const;
  return [...(moved ? [moved] : []), { ...named, ...terms }];
}

/** Where the code of a closed part is matters only to those that need it. */
function readPart(part: BacklogIssue, { run: { started, branch }, github }: ActionContext) {
  const isNeeded = started.backlog?.issues.some(({ needs }) => needs.includes(part.issue.number));
  const head = isNeeded ? (branch.head ?? started.base.head) : undefined;
  return github.backlog?.readPart(part, started.at, head);
}

const hasOwnRun = (issue: number, { run, runs, ports }: ActionContext): boolean =>
  ports.journal.ofIssue(run.started.repository?.id ?? 0, issue).some(({ run: id, ended }) => {
    const other = ended || isVote(id) ? null : runs.read(id);
    return other !== null && !isOver(other) && other.phase.kind !== "stopped";
  });

/** What the part and its parent refer to; no field where the parent's material is all. */
export async function readPartMaterial(
  { material, outsider }: BacklogIssue,
  issue: IssueSnapshot,
  { run: { started }, github }: ActionContext,
): Promise<Pick<Started, "material">> {
  const trust = { author: outsider ?? null, until: started.at };
  const read = github.backlog && readMaterial(issue, github.sources, trust, [started.issue.number]);
  const [own, shared] = [material ?? (await read)?.material, started.material];
  if (!own) return {};
  const texts = [...own.texts, ...(shared?.texts ?? [])].slice(0, materialLimits.references);
  // One issue's images may be all that a model call can carry.
  return {
    material: { ...own, texts, images: own.images[0] ? own.images : (shared?.images ?? []) },
  };
}

/** Ends the child run of an omitted part, and keeps any other on the head of the run branch. */
export async function steerPart(unit: number, child: Run, context: ActionContext): Promise<void> {
  const { loaded, runs, now } = context;
  const [{ units, branch, started }, id, at] = [loaded.run, child.started.run, now()];
  const because = units[unit]?.omission?.because;
  if (because === undefined) {
    const { head } = branch;
    const isBehind = head && child.branch.head && !child.branch.heads.includes(head);
    if (isSingle(child) && isBehind) await runs.tell(id, { kind: "branchMoved", at, head });
    const hasTurn = awaitsTurn(child) && !isAhead(loaded.run, unit);
    if (head && hasTurn) await runs.tell(id, { kind: "turnCame", at, head });
    else if (child.ahead && !child.ahead.knowsWinners && haveEarlierVotesEnded(loaded.run, unit))
      await runs.tell(id, { kind: "earlierVotesEnded", at });
  } else if (!isClosing(child)) {
    await runs.tell(id, { kind: "stopped", at, by: started.by, because, closesPulls: true });
  } else if (hasClosedPulls(child)) {
    // A failed run would not close a pull request that it is opening right now.
    const steps = [...(runs.loaded(id)?.steps.keys() ?? [])];
    if (steps.some(({ kind }) => kind === "open" || kind === "openFinal")) return;
    await runs.tell(id, { kind: "failed", at, because });
  }
}

const isClosing = ({ phase }: Run): boolean => phase.kind === "stopped" && !!phase.closing;

/** Adds to a poll of the child run what follows from it for the backlog. */
export async function completePartPoll(
  seen: EventOf<"childSeen">,
  part: BacklogIssue,
  child: Run,
  context: ActionContext,
): ActionOutcome<"pollChild"> {
  const { run, github } = context;
  const { at, unit, view } = seen;
  if (run.units[unit]?.omission) return [{ ...seen, knowsOmission: true }];
  if (child.noChange) {
    const omission = {
      because: "it needs no change, as its thread explains",
      isDone: true,
    } as const;
    return [{ kind: "partOmitted", at, unit, omission }, seen];
  }
  if (isClosing(child) || view.standing === "failed") {
    const read = await readPart(part, context);
    if (read?.ok === false) return [{ kind: "partOmitted", at, unit, omission: read.error }, seen];
  }
  if (view.standing !== "done" || !view.head || !run.branch.head) {
    const told = { ...seen, ...(await takeBackBudget(unit, child, context)) };
    const begun = nextOnLine(evolve(context.loaded.run, told), unit, child);
    return begun ? [told, { kind: "begunAhead", at, ...begun }] : [told];
  }
  const { base } = await github.compare(run.branch.head, view.head);
  const answers = [
    view.settled ?? [],
    carriedAnswers(child),
    run.answeredQuestions,
    standingDemandsOf(run),
  ];
  const baseBranch = await context.trees.at(run, run.started.base.head);
  const result = {
    ...resultOfPart(child, base, baseBranch),
    ...(answers.flat().length > 0 && ({ isAnswered: true } as const)),
  };
  const doubts =
    view.doubts &&
    !editsBaseTests(result.unit, baseBranch) &&
    narrowDoubts(view.doubts, child, (names) => withoutOwnTests(run, unit, names, result.ownTests));
  return [{ ...seen, view: { ...view, result, ...(doubts && { doubts }) } }];
}

/**
 * A child's money must not lie idle while it waits, or while an earlier issue lacks it. One that
 * waits keeps a share, because a reader or the editor who finds no money is left out.
 */
async function takeBackBudget(unit: number, child: Run, { run, runs, now }: ActionContext) {
  const id = child.started.run;
  const isWanted = nextPart(run) >= 0 || run.active.length > 1;
  const current = runs.read(id) ?? child;
  const keepsShare = !hasEarlierShortfall(run, unit);
  const isWaiting = isRunParked(current) || isHaltedView(childView(current));
  if (!isWanted || (keepsShare && !isWaiting)) return {};
  const grant = keptGrantOf(run, unit, current, { ...runs.loaded(id)?.promised, keepsShare });
  if (grant) await runs.tell(id, { kind: "budgetReturned", at: now(), ...grant });
  return grant && { grant };
}

/** Each poll of an open final pull request also reads its backlog. */
export const pollFinalWithBacklog: Performer<"pollFinal"> = async (action, context) => {
  const events = await pollPullRequest(action, context);
  const isOpen = events.some((one) => one.kind === "finalPolled" && one.state === "open");
  const isListed = isOpen && context.run.started.backlog;
  return [...events, ...(isListed ? await compareBacklog(action, context) : [])];
};

/** What the final pull request says and closes follows the list as it is now. */
export async function compareBacklog(
  _action: ActionOf<"compareBacklog" | "pollFinal">,
  { run, github, runs, now }: ActionContext,
): ActionOutcome<"compareBacklog"> {
  const known = [
    ...run.plan.units.flatMap(({ issue }, i) => (run.units[i]?.omission?.isClosed ? [] : issue)),
    ...(run.started.backlog?.leftOut ?? []).flatMap((one) =>
      one.standing === "closed" ? [] : one.part,
    ),
  ];
  const found = await github.backlog?.list({ number: run.started.issue.number });
  const open = [
    ...(found?.issues ?? []).map(({ issue }) => issue.number),
    ...(found?.leftOut ?? []).flatMap(({ part, standing }) => (standing ? [] : part)),
  ];
  const edited = run.units.flatMap(({ child, skipped }, i) => {
    const used = issueOfPart(run, i);
    const latest = found?.issues.find(({ issue }) => issue.number === used?.number)?.issue;
    if (skipped || !used || !latest || isTrivialEdit(used, latest)) return [];
    const worked = child?.run && runs.read(child.run);
    return worked && isTrivialEdit(knownIssueOf(worked), latest) ? [] : used.number;
  });
  const added = open.filter((part) => !known.includes(part)).map(partName);
  const calledOff = [];
  for (const [i, { phase, skipped }] of run.units.entries()) {
    const part = listedPart(run, i);
    const isFinished = phase.kind === "merged" && !skipped;
    if (!found || !part || !isFinished || open.includes(part.issue.number)) continue;
    const read = await github.backlog?.readPart(part, run.started.at);
    const because = read?.ok ? "it was taken out of the parent issue" : read?.error.because;
    if (because && (read?.ok || !read?.error.isDone))
      calledOff.push({ part: part.issue.number, because });
  }
  const changes = { added, edited, ...(calledOff[0] && { calledOff }) };
  const {
    isAfterReady: _when,
    calledOffAt: _at,
    ...before
  } = run.features.backlog?.lateChanges ?? {};
  return JSON.stringify(changes) === JSON.stringify(before)
    ? []
    : [{ kind: "backlogCompared", at: now(), ...changes }];
}
