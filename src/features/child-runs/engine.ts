// A parent's actions on its child runs. A child's id is derived from its unit and attempt, so
// repeating an action is harmless.
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import type { Event } from "../../core/run/event.ts";
import { budgetLimits } from "../../core/run/spend.ts";
import type { Started } from "../../core/run/started.ts";
import { budgetOf, type Run } from "../../core/run/state.ts";
import { testOf } from "../../core/run/test-commands.ts";
import type { ActionContext, Performer } from "../../engine/actions/context.ts";
import { writeGate } from "../../engine/actions/gate.ts";
import { retryUntilLoaded } from "../../engine/journal/fold.ts";
import { projectOf } from "../../engine/verification/run-sandbox.ts";
import { completePartPoll, openPart, readPartMaterial, steerPart } from "../backlog/engine.ts";
import { issueOfPart, listedPart } from "../backlog/run/parts.ts";
import { withMissingWork } from "../../engine/actions/final-pull-request.ts";
import { repairOf } from "../backlog/run/repair.ts";
import { childClosing, childIssue, childView, droppedGate } from "./report.ts";
import { childBudget } from "./run/budget.ts";
import type { ChildRun, ChildView } from "./run/event.ts";
import { issuesBefore } from "./run/parallel-parts.ts";
import { childRunId, childStart } from "./run/parent.ts";

export const openChild: Performer<"openChild"> = async (action, context) => {
  const [{ unit, attempt }, { run, loaded, github, now }] = [action, context];
  if (run.units[unit]?.attempt !== attempt) return [];
  const part = listedPart(run, unit);
  if (part) return await openPart(action, part, context);
  const { title, body, marker } = childIssue(run, unit);
  const { at: since, issue: parent } = run.started;
  const links = { parent: parent.number, blockedBy: issuesBefore(run, unit) };
  const issue = await github.openIssue({ title, body, marker, since, ...links });
  const { promised } = loaded;
  return [{ kind: "childNamed", at: now(), unit, attempt, issue, promised }];
};

export const startChild: Performer<"startChild"> = async ({ unit, attempt }, context) => {
  const { run, runs, now } = context;
  const state = run.units[unit];
  if (state?.attempt !== attempt || state.child === null) return [];
  const part = listedPart(run, unit);
  const issue = issueOfPart(run, unit) ?? plannedIssueOf(run, unit, state.child.issue);
  const material = part && (await readPartMaterial(part, issue, context));
  const postponed = attempt === 1 ? run.started.milestone?.begunIn?.[issue.number] : undefined;
  const { run: earlier = postponed, cause } = state.repairs ?? {};
  const finished = earlier && (await retryUntilLoaded(() => runs.read(earlier)));
  const repairs = finished && repairOf(finished, cause);
  const started = {
    ...(await withOwnRecipe(childStart(run, unit, issue, now()), context)),
    ...material,
    ...(repairs && { repairs }),
  };
  // A child that has started unrecorded may have finished, and will not call its parent again.
  if ((await runs.start(started)) === "exists")
    context.loaded.pollAt.set(keyOf({ kind: "pollChild", unit, attempt }), 0);
  // It may have started before, on an earlier head of the run branch.
  const { base } = runs.read(started.run)?.started ?? started;
  return [{ kind: "childStarted", at: now(), unit, attempt, run: started.run, base: base.head }];
};

/** Earlier work may have changed the test runner or a toolchain, and the child's base has that. */
async function withOwnRecipe(child: Started, { run, trees }: ActionContext): Promise<Started> {
  if (!child.inheritedTest || child.base.head === run.started.base.head) return child;
  const project = await projectOf(run, trees, await trees.at(run, child.base.head));
  const first = await trees.at(run, run.started.base.head);
  const merged = run.plan.units.filter((_, i) => run.units[i]?.phase.kind === "merged");
  return {
    ...child,
    inheritedTest:
      testOf({ ...run, plan: { units: merged } }, project, first) ?? child.inheritedTest,
    ...(project.recipe && { inheritedRecipe: project.recipe }),
  };
}

function plannedIssueOf(run: Run, unit: number, number: number) {
  const { title, text: body } = childIssue(run, unit);
  return { number, title, body };
}

export const pollChild: Performer<"pollChild"> = async ({ unit, attempt }, context) => {
  const state = context.run.units[unit];
  if (state?.attempt !== attempt || !state.child?.run) return [];
  await passBudget(state.child, context);
  const { outbox = [] } = state.child;
  for (const command of outbox) await context.runs.tell(state.child.run, command);
  const part = listedPart(context.run, unit);
  const before = part && context.runs.read(state.child.run);
  if (before) await steerPart(unit, before, context);
  const child = context.runs.read(state.child.run);
  const view = child ? await readChildView(child, context) : missingChildView;
  const more = {
    ...(view.shortfall && { promised: context.loaded.promised }),
    ...(outbox.length > 0 && { delivered: outbox.map(({ key }) => key) }),
  };
  const seen = { kind: "childSeen", at: context.now(), unit, attempt, view, ...more } as const;
  return part && child ? await completePartPoll(seen, child, context) : [seen];
};

/** Only the child knows its units, so the parent cannot see for itself that one is lost. */
async function readChildView(child: Run, context: ActionContext): Promise<ChildView> {
  const view = childView(child);
  if (view.standing !== "done") return view;
  return childView(await withMissingWork(view.head, { ...context, run: child }));
}

export const tellChild: Performer<"tellChild"> = async (
  { unit, attempt, order },
  { run, runs, now },
) => {
  if (run.units[unit]?.attempt !== attempt) return [];
  await runs.tell(childRunId(run, unit, attempt), orderOf(run, order, now()));
  return [{ kind: "childTold", at: now(), unit, attempt, order }];
};

/** The pull request may belong to an earlier attempt of the unit. */
export const closeChild: Performer<"closeChild"> = async ({ unit, attempt, pull }, context) => {
  const { run, github, now } = context;
  const dropped = run.units[unit]?.dropped.find((one) => one.pull === pull);
  if (dropped === undefined) return [];
  const { state, head } = await github.pull(pull);
  // If a person merged or closed it, the comment would be wrong.
  if (state === "open") {
    // It can be reopened, so it must not keep a pass.
    const address = { owner: run.started.run, name: run.plan.units[unit]?.id ?? "", head };
    await writeGate(context, address, droppedGate);
    const { marker, body } = childClosing(run, unit, dropped);
    await github.comment(pull, marker, body);
    await github.close(pull);
  }
  return [{ kind: "childClosed", at: now(), unit, attempt, pull }];
};

/** Raises each limit of a child that is below what its parent grants it now. */
async function passBudget({ run: id, grant }: ChildRun, { run, runs, now }: ActionContext) {
  const child = id && runs.read(id);
  if (!child) return;
  for (const limit of budgetLimits) {
    const [before, amount] = [budgetOf(child)[limit], childBudget(run, grant)[limit]];
    if (before === null || amount === null || amount <= before) continue;
    const from = { at: now(), by: run.started.by };
    await runs.tell(child.started.run, { kind: "budgetRaised", ...from, limit, amount });
  }
}

const missingChildView: ChildView = {
  standing: "failed",
  because: "it is not in the journal",
  merged: 0,
  units: 0,
  pull: null,
  head: null,
  touched: false,
  microUsd: 0,
  tokens: 0,
  issues: [],
  progress: { merged: 0, units: 0, unsplit: 0, microUsd: 0, tokens: 0 },
};

function orderOf(
  { started, phase }: Run,
  order: ActionOf<"tellChild">["order"],
  at: number,
): Event {
  const { by, issue } = started;
  const parent = `the run of #${issue.number}, which it is a part of,`;
  if (order === "retried") return { kind: order, at, by };
  if (order === "failed") return { kind: order, at, because: `${parent} is over` };
  const who = phase.kind === "stopped" ? `, by ${phase.by}` : "";
  return { kind: order, at, by, because: `${parent} was stopped${who}`, isWithParent: true };
}
