// The issues of a backlog are voted on at the same time, so a later one can outdate what an earlier
// one has listed without any agent seeing both. Before the work is described, Quorum runs the calls
// of all decisions and rare faults on the finished code, and one agent says what no longer holds.
import { codePathsOf } from "../../../core/brief/brief.ts";
import { latestDescriptionOf } from "../../../core/editor/run.ts";
import type { Outdated, Overruling } from "../../../core/election/examination.ts";
import { no, ok } from "../../../core/kernel.ts";
import { judgeTask } from "../../../core/prompts/prompt.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import type { Run } from "../../../core/run/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { limitationsIn, summariesOf } from "../../../core/summary/report.ts";
import { resolvePath, type Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import { askWithoutBlocking, ifGivenUp, type Asking } from "../../../engine/actions/reading.ts";
import { openProber } from "../../../engine/agents/examining/probe-tool.ts";
import type { ReaderTask } from "../../../engine/agents/reader.ts";
import { ifBugRecurs } from "../../../engine/loop/failures.ts";
import { issueNumberOf, type Point } from "../model.ts";
import { outdatedQuestion, type Statements } from "../prompts.ts";
import { earlierIssuesOf } from "../run.ts";
import { findChangedResults, readVerdicts, withoutFalseReversals } from "./changed-points.ts";

const scriptsMax = 40;

/** Absent where there is nothing to ask. After its first description, correctors keep it true. */
export async function findOutdated(
  action: ActionOf<"describe">,
  tree: Tree,
  context: ActionContext,
): Promise<Outdated | undefined> {
  const { run, agents } = context;
  if (!run.started.backlog || !agents.findOutdated || latestDescriptionOf(run, undefined))
    return undefined;
  // The pull request lists nothing of earlier milestones.
  const issues = earlierIssuesOf(run).slice(run.started.milestone?.earlier.length);
  const earlier = issues.slice(0, -1);
  const guesses = earlier.flatMap(({ points }) => points.filter(({ by }) => !by));
  const faults = earlier.flatMap((one) => one.faults ?? []);
  const unchanged = () => new Map<string, string>();
  const prober = proberFor(tree, context);
  const code = { tree, baseOf: (point: Point) => treeOfIssue(point, context) ?? tree };
  const results = await findChangedResults([...guesses, ...faults], code, prober, scriptsMax)
    .catch(ifGivenUp(run, action, unchanged))
    .catch(ifBugRecurs(run, action, unchanged));
  const statements: Statements = {
    issues,
    summaries: summariesOf(run, undefined, Infinity),
    guesses,
    faults: faults.filter(({ id }) => results.has(id)),
    limitations: limitationsBeforeLast(run),
    results,
  };
  if (guesses.length + results.size + statements.limitations.length === 0) return undefined;
  const ask: Asking<Outdated> = (place, call) => agents.findOutdated?.(statements, place, call);
  const read = await askWithoutBlocking(action, context, ask, null, "outdated").catch(
    ifBugRecurs(run, action, no),
  );
  if (!read.ok) return readOutdated("", statements);
  const claimed = () => read.value.points;
  const points = await withoutFalseReversals(claimed(), guesses, tree, prober)
    .catch(ifGivenUp(run, action, claimed))
    .catch(ifBugRecurs(run, action, claimed));
  return { ...read.value, points };
}

/** The limitations of a backlog, without those that its last issue has stated. */
function limitationsBeforeLast(run: Run): readonly string[] {
  const last = run.units.findLast(({ child, skipped }) => child && !skipped)?.child?.view;
  return limitationsIn(run).filter((text) => !last?.limitations?.includes(text));
}

const proberFor = (tree: Tree, { run, sandbox }: ActionContext) =>
  openProber({
    today: tree,
    paths: run.plan.units.flatMap(codePathsOf).flatMap((one) => resolvePath(tree, one) ?? []),
    isCallable: true,
    sandboxFor: usesSandbox(run) ? () => sandbox : null,
    onStep: undefined,
  });

/** The code as the point's issue left it. */
function treeOfIssue(point: Point, { run, trees }: ActionContext) {
  const { phase } = run.units.find(({ child }) => child?.issue === issueNumberOf(point)) ?? {};
  return phase?.kind === "merged" ? trees.at(run, phase.commit) : undefined;
}

export const outdatedTask = (statements: Statements): ReaderTask<Outdated> => ({
  key: "outdated",
  about: { task: judgeTask, unit: null },
  asked: outdatedQuestion(statements),
  parse: (body) => ok({ value: readOutdated(body, statements) }),
});

/** A guess ends only by the words of a later issue, and a fault only if its result has changed. */
function readOutdated(answer: string, statements: Statements): Outdated {
  const { issues, guesses, faults, limitations, results } = statements;
  const laterText = (point: Point) =>
    issues
      .slice(issues.findIndex(({ number }) => number === issueNumberOf(point)) + 1)
      .map(({ text }) => text)
      .join("\n");
  const { quotes, held, reversed } = readVerdicts(answer, guesses, laterText);
  const gone: readonly string[] =
    answer
      .match(/^\W{0,4}gone:.*/gimu)
      ?.join()
      .match(/\d+\.f\d+|L\d+/gu) ?? [];
  function overrulingOf({ id }: Point, stillHolds: boolean): readonly Overruling[] {
    const [quote = "", result] = [quotes[id], results.get(id)];
    const isReversed = reversed[id] === true;
    const verdict = { id, quote, ...(isReversed && { isReversed }) };
    if (!result) return quote ? [verdict] : [];
    return [{ ...verdict, result, ...(stillHolds && { stillHolds }) }];
  }
  return {
    points: [
      ...guesses.flatMap((one) => overrulingOf(one, held.includes(one.id))),
      ...faults.flatMap((one) => overrulingOf(one, !gone.includes(one.id))),
    ],
    limitations: limitations.filter((_, n) => gone.includes(`L${n + 1}`)),
  };
}
