// The first event of the next milestone's run. The approval of the backlog covers it.
import { assert, digest, type Instant } from "../../../core/kernel.ts";
import { finalNumberOf } from "../../../core/pull-request/state.ts";
import { freeOf } from "../../../core/run/child-runs.ts";
import { runId, type RunId } from "../../../core/run/names.ts";
import { totalSpendOf, type SpendSum } from "../../../core/run/spend.ts";
import type { Started } from "../../../core/run/started.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import {
  allLeftOut,
  leavesSolvedOpen,
  listedPart,
  postponedUnits,
  vouchedAt,
} from "../../backlog/run/parts.ts";
import { usualSizeIn } from "../../backlog/run/size.ts";
import { childBudget } from "../../child-runs/run/budget.ts";
import type { Grant } from "../../child-runs/run/event.ts";
import { topOf } from "../../child-runs/run/parent.ts";
import { earlierIssuesOf } from "../../memory/run.ts";
import { coverageOf } from "../../specification/run.ts";
import { specOf } from "../../specification/state.ts";
import type { Milestone, MilestoneMemory } from "../events.ts";

/** The id is derived, so starting the next run twice starts the same one. */
export function nextRunId({ started: { repository, issue, run } }: Run): RunId {
  assert(repository !== null, "a backlog has a repository");
  return runId(repository, issue.number, digest(`${run}/milestone`).slice(0, 8));
}

export const grantBy = (run: Run, amount: (measure: keyof SpendSum) => number): Grant => ({
  microUsd: amount("microUsd"),
  tokens: budgetOf(run).runTokens === null ? null : amount("tokens"),
});

/** A milestone keeps a fifth of what it cost, for the changes that its reviewers ask for. */
const budgetForRest = (run: Run, promised: SpendSum): Grant =>
  grantBy(run, (measure) => {
    const free = freeOf(run, measure, promised[measure]);
    return Math.floor(free - Math.min(free / 2, totalSpendOf(run.spend)[measure] / 5));
  });

/** Only the calls of what people decided are run again, and scripts are long. */
export const memoryOf = (run: Run): MilestoneMemory => ({
  earlier: earlierIssuesOf(run).map(({ number, text, points }) => ({
    number,
    text,
    points: points.map((point) => (point.by ? point : { ...point, call: null })),
  })),
  decided: topOf(run).decided,
  ...(leavesSolvedOpen(run) && { leftOpen: true }),
});

function milestoneAfter(run: Run): Milestone {
  const rest = postponedUnits(run).flatMap((i) => run.plan.units[i] ?? []);
  const ids = rest.map(({ id }) => id);
  const units = rest.map((one) => ({ ...one, needs: one.needs.filter((id) => ids.includes(id)) }));
  const begun = postponedUnits(run).flatMap((i) => {
    const child = run.units[i]?.child;
    return child?.run ? [[child.issue, child.run] as const] : [];
  });
  const [spec, { work, unassigned }] = [specOf(run), coverageOf(run)];
  return {
    number: (run.started.milestone?.number ?? 1) + 1,
    follows: finalNumberOf(run) ?? 0,
    previous: run.started.run,
    since: vouchedAt(run),
    brief: { kind: "change", units, requirements: run.requirements },
    usualSize: usualSizeIn(run),
    begunIn: { ...run.started.milestone?.begunIn, ...Object.fromEntries(begun) },
    ...memoryOf(run),
    ...(spec && { spec, coverage: { work: work.filter(({ pull }) => pull), unassigned } }),
  };
}

/** @param promised what the run's own calls in flight may take. */
export function nextStart(run: Run, promised: SpendSum, at: Instant): Started {
  const { confirmation: _ofFirstRun, ...started } = run.started;
  const parts = postponedUnits(run).flatMap((i) => listedPart(run, i) ?? []);
  const isLeft = (number: number) => parts.some(({ issue }) => issue.number === number);
  const issues = parts.map((part) => ({ ...part, needs: part.needs.filter(isLeft) }));
  const { findings, withoutCode } = run.baseTests;
  return {
    ...started,
    at,
    run: nextRunId(run),
    mode: "auto",
    base: { ...started.base, head: run.branch.head ?? started.base.head },
    config: {
      ...started.config,
      approval: "label",
      budget: childBudget(run, budgetForRest(run, promised)),
    },
    seed: digest(`${started.seed}/milestone`),
    backlog: { issues, leftOut: allLeftOut(run) },
    milestone: milestoneAfter(run),
    ahead: { stack: null },
    // The first milestone may have brought the first code.
    sandboxed: usesSandbox(run) || withoutCode !== undefined,
    ...(run.features.risk && { risk: run.features.risk }),
    ...(findings?.recipe && { inheritedRecipe: findings.recipe }),
    ...(run.features.setupAgent && { inheritedSetup: run.features.setupAgent.setup }),
  };
}
