// People change a backlog while it is worked through. So it is read again before an issue begins,
// before one is merged, and for the final pull request.
import { issueRefusal, isTrivialEdit } from "../../../core/brief/issue.ts";
import type { Sha } from "../../../core/kernel.ts";
import { knownIssueOf } from "../../../core/messages/run/state.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import type { ActionContext, ActionOutcome } from "../../../engine/actions/context.ts";
import {
  neededText,
  partName,
  rivalText,
  type Backlog,
  type BacklogIssue,
  type LeftOut,
} from "../model.ts";
import type { Omission } from "../run/event.ts";
import { issueOfPart, isUnbegun, listedPart, vouchedAt } from "../run/parts.ts";
import { changeNeeds } from "../run/transitions.ts";

const partsOf = (run: Run) =>
  run.units.flatMap((state, unit) => {
    const part = listedPart(run, unit);
    return part ? { unit, state, part } : [];
  });

const unfinishedParts = (run: Run) =>
  partsOf(run).filter(({ state }) => state.phase.kind !== "merged" && !state.omission);

const numberOf = ({ part }: { readonly part: BacklogIssue }): number => part.issue.number;

const versionIn = (list: Backlog | null | undefined, { issue }: BacklogIssue) =>
  list?.issues.find((one) => one.issue.number === issue.number);

/** The issues of earlier milestones, which are open at least until their merge. */
const deliveredBefore = ({ started }: Run): readonly number[] =>
  started.milestone?.earlier.map(({ number }) => number) ?? [];

const reread = ({ run, github }: ActionContext, head?: Sha) =>
  github.backlog?.reread(run.started.issue.number, {
    planned: [...deliveredBefore(run), ...partsOf(run).map(numberOf)],
    unfinished: unfinishedParts(run).map(numberOf),
    since: vouchedAt(run),
    ...(head && { head }),
  });

/**
 * What people have changed. Only parts whose turn has come are left out, because until then a
 * blocker may be lifted again.
 * @returns the events, and the list if there is one to read.
 */
export async function readTurn(context: ActionContext) {
  const { run, now } = context;
  const head = run.branch.head ?? run.started.base.head;
  const list = await reread(context, head);
  const events: EventOf<"needsChanged" | "partOmitted">[] = [];
  if (!list) return { events };
  const parts = unfinishedParts(run).flatMap(({ unit, part }) => {
    const { needs = part.needs } = versionIn(list, part) ?? {};
    return needs.join() === part.needs.join() ? [] : { unit, needs };
  });
  const after = changeNeeds(run, parts);
  if (after !== run) events.push({ kind: "needsChanged", at: now(), parts });
  for (const { unit, state, part } of unfinishedParts(after)) {
    if (state.phase.kind !== "child") continue;
    const latest = versionIn(list, part);
    // Where the code of a closed part is matters only to those that need it.
    const isNeeded = partsOf(after).some((one) => one.part.needs.includes(part.issue.number));
    const omission = latest
      ? obstacleOf(after, latest, isUnbegun(state))
      : await explainAbsence(part, list, context, isNeeded ? head : undefined);
    if (omission) events.push({ kind: "partOmitted", at: now(), unit, omission });
  }
  return { events, list };
}

/** Anybody can open a pull request, so only a writer's ends work that has begun. */
function obstacleOf(run: Run, { needs, rival }: BacklogIssue, isNew: boolean): Omission | null {
  if (rival && (isNew || rival.isByWriter))
    return { because: rivalText(rival.pull), isBlocked: true };
  const lacked = partsOf(run).find(
    ({ state: { omission }, part }) =>
      omission && !omission.isDone && needs.includes(part.issue.number),
  );
  return lacked ? { because: neededText(numberOf(lacked)) } : null;
}

/** Why a part is not among the list's issues any more. */
async function explainAbsence(
  part: BacklogIssue,
  { leftOut }: Backlog,
  { run, github }: ActionContext,
  head?: Sha,
): Promise<Omission> {
  const read = await github.backlog?.readPart(part, vouchedAt(run), head);
  if (read?.ok === false) return read.error;
  const { because } = leftOut.find((one) => one.part === part.issue.number) ?? {};
  return because
    ? { because, isBlocked: true }
    : { because: "it was taken out of the parent issue", isClosed: true };
}

/** The open parts that came too late for this run: new ones, reopened ones and unblocked ones. */
function lateParts(run: Run, { issues, leftOut }: Backlog): readonly LeftOut["part"][] {
  const parts = partsOf(run);
  const isMerged = (need: number): boolean =>
    deliveredBefore(run).includes(need) ||
    parts.some(
      (one) => numberOf(one) === need && one.state.phase.kind === "merged" && !one.state.skipped,
    );
  const isFree = (part: LeftOut["part"]): boolean =>
    issues.some(
      ({ issue, needs, rival }) =>
        issue.number === part && !rival && needs.every(isMerged) && !issueRefusal(issue),
    );
  const known = [
    ...deliveredBefore(run),
    ...parts.flatMap((one) => {
      const { isClosed, isBlocked } = one.state.omission ?? {};
      return isClosed || (isBlocked && isFree(numberOf(one))) ? [] : numberOf(one);
    }),
    ...(run.started.backlog?.leftOut ?? []).flatMap(({ part, standing }) =>
      standing === "closed" || (!standing && isFree(part)) ? [] : part,
    ),
  ];
  return [
    ...issues.map(({ issue }) => issue.number),
    ...leftOut.flatMap(({ part, standing }) => (standing ? [] : part)),
  ].filter((part) => !known.includes(part));
}

/** What the final pull request says and closes follows the list as it is now. */
export async function compareBacklog(
  _action: ActionOf<"compareBacklog" | "pollFinal">,
  context: ActionContext,
): ActionOutcome<"compareBacklog"> {
  const { run, runs, now } = context;
  const list = await reread(context);
  const {
    isAfterReady: _when,
    calledOffAt: _at,
    ...before
  } = run.features.backlog?.lateChanges ?? {};
  if (!list && run.features.backlog) return [];
  const added = list ? lateParts(run, list).map(partName) : [];
  const edited = [];
  const calledOff = [];
  const rivals = [];
  for (const { unit, state, part } of partsOf(run)) {
    if (!list || state.skipped) continue;
    const [used, latest] = [issueOfPart(run, unit) ?? part.issue, versionIn(list, part)];
    if (latest && !isTrivialEdit(used, latest.issue)) {
      const worked = state.child?.run && runs.read(state.child.run);
      if (!worked || !isTrivialEdit(knownIssueOf(worked), latest.issue)) edited.push(used.number);
    }
    if (state.phase.kind !== "merged") continue;
    if (latest?.rival) rivals.push({ part: used.number, pull: latest.rival.pull });
    const omission = latest ? null : await explainAbsence(part, list, context);
    if (omission && !omission.isDone)
      calledOff.push({ part: used.number, because: omission.because });
  }
  const changes = {
    added,
    edited,
    ...(calledOff[0] && { calledOff }),
    ...(rivals[0] && { rivals }),
  };
  return JSON.stringify(changes) === JSON.stringify(before)
    ? []
    : [{ kind: "backlogCompared", at: now(), ...changes }];
}
