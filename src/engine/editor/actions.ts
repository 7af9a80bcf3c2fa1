// Orders an elected patch into commits, and makes their drafts. Whatever fails, the patch is
// still delivered, as one commit.
import { stackOf } from "../../core/assembly-line/stack.ts";
import { assert, no, ok, type Result, type Sha } from "../../core/kernel.ts";
import { isMarkedGenerated } from "../../core/patch/generated-files.ts";
import { commitMessage } from "../../core/report/commit-message.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import type { ActionContext, Performer, TreeContext } from "../actions/context.ts";
import { replaceMissingModels } from "../actions/election.ts";
import { findUnrecordedPush } from "../actions/outside-changes.ts";
import { askWithoutBlocking } from "../actions/reading.ts";
import type { CommitDraft } from "../ports.ts";
import { redact } from "../secrets.ts";
import { treeDigest } from "../tree/digest.ts";
import { accountedFor } from "../../features/generated-files/model.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import {
  changesWith,
  countLines,
  digestOfLines,
  numberLines,
  pathsWith,
  swapsFileAndFolder,
  type NumberedPatch,
} from "../../core/editor/model/numbered-patch.ts";
import {
  commitLinesMax,
  linesOfCommit,
  linesUpToCommit,
  type PlannedCommit,
  type Series,
  type TestStep,
} from "../../core/editor/model/series.ts";
import { commitsToPush } from "../../core/editor/run/series.ts";
import { explainFailedStep, testSeries } from "./test-steps.ts";

function baseOf(unit: number, onto: Sha | null, { run, trees }: TreeContext): Promise<Tree> {
  if (onto !== null) return trees.start(run, onto);
  const stack = stackOf(run, unit);
  assert(stack !== null, `unit ${unit} is ahead`);
  return trees.stacked(run, stack);
}

async function numberPatch(unit: number, onto: Sha | null, context: TreeContext) {
  const { run, trees } = context;
  const base = await baseOf(unit, onto, context);
  const built = await (onto === null
    ? trees.elected(run, unit, winnerOf(run.units[unit]), base)
    : trees.built(run, unit, onto));
  const changes = built.ok ? built.value.changes : [];
  const generated = [
    ...changes.map(({ path }) => path).filter((path) => isMarkedGenerated(base, path)),
    ...accountedFor(winnerOf(run.units[unit])?.generation),
    ...preparedFiles(run, unit).map(({ path }) => path),
  ];
  return numberLines(base, changes, generated);
}

function seriesOf({ units }: Run, unit: number): Series | undefined {
  const phase = units[unit]?.phase;
  return phase?.kind === "elected" ? phase.series : undefined;
}

export const editUnit: Performer<"edit"> = async (action, context) => {
  if (replaceMissingModels(context)) return [];
  const { unit, attempt, onto } = action;
  // An earlier series may be on the branch already, and only its own subjects describe that.
  const pushed = seriesOf(context.run, unit) && (await findUnrecordedPush(unit, context));
  if (pushed) return [pushed];
  const patch = await numberPatch(unit, onto, context);
  const isLarge = countLines(patch) > commitLinesMax;
  const planned = isLarge ? await planSeries(action, patch, context) : ok([]);
  const commits = planned.ok && planned.value.length > 1 ? planned.value : [];
  const because = planned.ok ? "no part of it passed the tests by itself" : planned.error;
  const why = isLarge && commits.length === 0 && { because: clipText(redact(because), 300) };
  const series = { onto, digest: digestOfLines(patch), commits, ...why };
  return [{ kind: "commitsOrdered", at: context.now(), unit, attempt, series }];
};

const timeLimitMs = ({ baseTests: { findings } }: Run): number =>
  15 * 60_000 + 2 * (findings?.test.time?.baseMs ?? 0);

async function planSeries(
  action: ActionOf<"edit">,
  patch: NumberedPatch,
  context: ActionContext,
): Promise<Result<readonly PlannedCommit[], string>> {
  if (swapsFileAndFolder(patch)) return no("a file and a folder of the same name change places");
  const { run, agents, ports, now } = context;
  const { unit, onto } = action;
  const late = new AbortController();
  const cancel = ports.clock.at(now() + timeLimitMs(run), () => late.abort());
  try {
    const test = await openStepTests(action, late.signal, context);
    const earlier = seriesOf(run, unit);
    // Only the base has moved, so the editor's work holds, and its commits are tested again.
    if (earlier?.digest === digestOfLines(patch)) {
      const { commits, because } = earlier;
      return because ? no(because) : ok((await testSeries(patch, commits, test)).commits);
    }
    const editing = { unit, patch, test, isLate: () => late.signal.aborted };
    const tree = await baseOf(unit, onto, context);
    return await askWithoutBlocking(
      action,
      context,
      (place, call) => agents.edit?.(editing, { ...place, tree }, call),
      onto,
    );
  } finally {
    cancel();
  }
}

/** A step that could not be tested counts as failed. One that hangs leaves time for the others. */
async function openStepTests(
  { unit, onto }: ActionOf<"edit">,
  late: AbortSignal,
  context: ActionContext,
): Promise<TestStep> {
  const { run, agents, signal, sandboxUntil, ports, now } = context;
  const bench = {
    run,
    tree: await baseOf(unit, onto, context),
    affected: agents.affected?.bind(agents),
    outdated: [run.plan.units[unit], winnerOf(run.units[unit])].flatMap(
      (one) => one?.outdated ?? [],
    ),
  };
  // The editor's second plan may have the same step again.
  const stops = new Map<string, AbortController>();
  return (step) => {
    const key = treeDigest(withChanges(bench.tree, step.changes));
    const slow = stops.get(key) ?? new AbortController();
    stops.set(key, slow);
    const cancel = ports.clock.at(now() + timeLimitMs(run) / 2, () => slow.abort());
    const sandbox = sandboxUntil(AbortSignal.any([signal, late, slow.signal]));
    return explainFailedStep(step, { ...bench, sandbox })
      .catch((error: unknown) => {
        if (signal.aborted) throw error;
        return "the tests could not be run.";
      })
      .finally(cancel);
  };
}

/** The message of a unit's push, and the commits before it if it is a series. */
export async function commitsOfPush(
  { unit, onto }: ActionOf<"push">,
  context: TreeContext,
): Promise<Pick<CommitDraft, "message" | "earlier">> {
  const { run } = context;
  const state = run.units[unit];
  const commits = state ? commitsToPush(state, onto) : [];
  const patch = commits.length > 0 ? await numberPatch(unit, onto, context) : [];
  // The series names lines by number, so it fits only the patch that it was made for.
  const isKnown = seriesOf(run, unit)?.digest === digestOfLines(patch);
  const drafts = (isKnown ? commits : []).map((commit, at) => {
    const paths = pathsWith(patch, linesOfCommit(commits, at));
    const changes = changesWith(patch, linesUpToCommit(commits, at));
    return { changes, message: commitMessage(run, unit, { ...commit, paths }) };
  });
  const last = drafts.pop();
  return last ? { message: last.message, earlier: drafts } : { message: commitMessage(run, unit) };
}
