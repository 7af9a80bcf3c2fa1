// What a parent does for the issues of a backlog, beyond what it does for any child run.
import { awaitsTurn, isAhead, isRunParked } from "../../core/assembly-line/waiting.ts";
import { isTrivialEdit } from "../../core/brief/issue.ts";
import { dependentsOf } from "../../core/brief/unit-graph.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { hasClosedPulls } from "../../core/run/cleanup.ts";
import { mayStateBeWrong } from "../../core/run/failed-action-retries.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import { evolve } from "../../core/run/evolve.ts";
import { isVote } from "../../core/run/names.ts";
import type { IssueSnapshot, Started } from "../../core/run/started.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { ActionContext, ActionOutcome, Performer } from "../../engine/actions/context.ts";
import { replaceMissingModels } from "../../engine/actions/election.ts";
import { detectBranchMove } from "../../engine/actions/outside-changes.ts";
import { pollPullRequest } from "../../engine/actions/poll-pull-request.ts";
import { askWithoutBlocking } from "../../engine/actions/reading.ts";
import { OutsideError } from "../../engine/ports.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { childView } from "../child-runs/report.ts";
import { hasEarlierShortfall, keptGrantOf } from "../child-runs/run/budget.ts";
import { carriedAnswers } from "../../core/decisions/run/listed.ts";
import { readMaterial } from "../linked-material/engine.ts";
import { materialLimits } from "../linked-material/model/material.ts";
import { standingDemandsOf } from "../../core/messages/run/state.ts";
import { compareBacklog, readTurn } from "./engine/turn.ts";
import type { BacklogIssue } from "./model.ts";
import { postponement, type Omission } from "./run/event.ts";
import { nextOnLine } from "./run/line.ts";
import { editsBaseTests, narrowDoubts, withoutOwnTests } from "./run/own-tests.ts";
import { isHaltedView, nextPart, vouchedAt } from "./run/parts.ts";
import { otherProjectOf } from "./run/projects.ts";
import { resultOfPart } from "./run/result.ts";
import { overfillsMilestone, sizeOfPart, sizeUnderWay } from "./run/size.ts";

/** People rarely mark what the order of their list implies. Without an answer, the marks decide. */
export const findNeeds: Performer<"findNeeds"> = async (action, context) => {
  if (replaceMissingModels(context)) return [];
  const [{ unit }, { agents, now }] = [action, context];
  const read = await askWithoutBlocking(action, context, (place, call) =>
    agents.findNeeds?.(unit, place, call),
  );
  return [{ kind: "needsFound", at: now(), unit, needs: read.ok ? read.value : [] }];
};

/** It is the part's turn. People may have changed it, or its place in the list, or started it. */
export async function openPart(
  { unit, attempt }: ActionOf<"openChild">,
  part: BacklogIssue,
  context: ActionContext,
): ActionOutcome<"openChild"> {
  const { run, loaded, github, trees, now } = context;
  const { events, list } = await readTurn(context);
  if (events.reduce(evolve, run).units[unit]?.phase.kind !== "child") return events;
  const omit = (omission: Omission) =>
    [...events, { kind: "partOmitted", at: now(), unit, omission }] as const;
  const issue = part.issue.number;
  if (hasOwnRun(issue, context)) return omit({ because: "it has a run of its own" });
  const head = run.branch.head ?? run.started.base.head;
  const read = await github.backlog?.readPart(part, vouchedAt(run), head);
  if (read?.ok === false) return omit(read.error);
  const { labels = [] } = list?.issues.find((one) => one.issue.number === issue) ?? part;
  const latest = { ...part, issue: read?.value ?? part.issue, labels };
  const tree = run.started.config.projects && (await trees.at(run, head));
  const project = tree && otherProjectOf(run.started, tree, latest);
  if (project?.ok === false) return omit({ because: project.error });
  const moved = await detectBranchMove(context);
  const isNew = read && (read.value.comments ?? !isTrivialEdit(read.value, part.issue));
  const terms = {
    ...(isNew && { text: read.value }),
    ...(project?.value && { project: project.value }),
  };
  const named = {
    kind: "childNamed",
    at: now(),
    unit,
    attempt,
    issue,
    promised: loaded.promised,
  } as const;
  return [...events, ...(moved ? [moved] : []), { ...named, ...terms }];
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
  { run, github }: ActionContext,
): Promise<Pick<Started, "material">> {
  const { started } = run;
  const trust = { author: outsider ?? null, until: vouchedAt(run) };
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
  } else if (!isClosing(child)) {
    await runs.tell(id, { kind: "stopped", at, by: started.by, because, closesPulls: true });
  } else if (hasClosedPulls(child) || mayStateBeWrong(child)) {
    // A run that a bug has halted closes nothing, and its gates stay held.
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
  child: Run,
  context: ActionContext,
): ActionOutcome<"pollChild"> {
  const { at, unit } = seen;
  if (context.run.units[unit]?.omission) return [{ ...seen, knowsOmission: true }];
  const { events } = await readTurnAtPoll(seen, child, context);
  const run = events.reduce(evolve, context.run);
  if (run.units[unit]?.omission) return [...events, seen];
  if (child.noChange) {
    const omission = {
      because: "it needs no change, as its thread explains",
      isDone: true,
    } as const;
    return [...events, { kind: "partOmitted", at, unit, omission }, seen];
  }
  return [...events, ...(await describePart(seen, child, events, context))];
}

/** A part that ends is read again. So is one that waits for a person and holds others up. */
async function readTurnAtPoll(
  { unit, view }: EventOf<"childSeen">,
  child: Run,
  context: ActionContext,
) {
  const { run } = context;
  if (isClosing(child) || view.standing === "failed" || view.standing === "done")
    return await readTurn(context);
  const holdsOthers = dependentsOf(run.plan)[unit]?.some((j) => !run.units[j]?.omission);
  if (!isHaltedView(view) || !holdsOthers) return { events: [] };
  // An outage of GitHub must not block a run that only waits.
  return await readTurn(context).catch((error: unknown) => {
    if (error instanceof OutsideError) return { events: [] };
    throw error;
  });
}

/** @param earlier the events that are recorded before these. */
async function describePart(
  seen: EventOf<"childSeen">,
  child: Run,
  earlier: readonly Event[],
  context: ActionContext,
): ActionOutcome<"pollChild"> {
  const [{ run, github }, { at, unit, view }] = [context, seen];
  if (view.standing !== "done" || !view.head || !run.branch.head) {
    const size = run.started.follows && sizeUnderWay(child);
    const measured = { ...seen, view: { ...view, ...(size && { size }) } };
    const told = { ...measured, ...(await takeBackBudget(unit, child, context)) };
    const begun = nextOnLine([...earlier, told].reduce(evolve, context.loaded.run), unit, child);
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
  const before = await context.trees.at(run, base);
  const changes = changesBetween(before, await context.trees.at(run, view.head));
  const result = {
    ...resultOfPart(child, base, baseBranch),
    size: sizeOfPart(child, changes, before, baseBranch),
    ...(answers.flat().length > 0 && ({ isAnswered: true } as const)),
  };
  if (overfillsMilestone(context.loaded.run, result.size))
    return [{ kind: "partOmitted", at, unit, omission: postponement }, seen];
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
