// Turns differences into findings: which are regressions where no model judges them, and which
// changed line causes each.
import { reportOf } from "../../../core/comparison/coverage.ts";
import { openNewOptions } from "../../../core/comparison/pasteable-calls.ts";
import { isWorkingResult, readRows } from "../../../core/comparison/script-output.ts";
import { addedLines, type Hunk } from "../../../core/comparison/undo-one-edit.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { findCauses } from "../../../engine/agents/examining/run-probes.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import { needsAttention, type CheckFinding } from "../model.ts";
import type { CheckContext } from "./context.ts";
import { runWatched, type CheckRuling, type SeenDifference } from "./observe.ts";

const findingOrder: readonly CheckFinding["kind"][] = [
  "regression",
  "difference",
  "asked",
  "harmless",
];
const [findingsMax, resultCharsMax] = [20, 2000];

export const judgeByRule = (seen: readonly SeenDifference[]): readonly CheckRuling[] =>
  seen.map(({ byRule }, index) => ({
    about: [index],
    ...(byRule ?? { kind: "difference", reason: "" }),
  }));

/** Tells whether a call passes an option that the change introduces. */
export function usesNewOption({ base, changes, description, issue = "" }: CheckContext) {
  const diff = diffOf(base.tree, changes.source);
  const optionOf = openNewOptions(base.tree, `${description}\n${issue}`, diff);
  return ({ setup, call }: SeenDifference): boolean => optionOf(`${setup}\n${call}`) !== undefined;
}

/**
 * No caller passes an option today that the change introduces. A wrong result for one is still
 * shown to people, but it is no regression.
 */
export function exemptNewOptions(
  rulings: readonly CheckRuling[],
  seen: readonly SeenDifference[],
  context: CheckContext,
): readonly CheckRuling[] {
  const isNew = seen.map(usesNewOption(context));
  return rulings.flatMap((ruling): readonly CheckRuling[] => {
    if (ruling.kind !== "regression") return [ruling];
    return [
      { ...ruling, about: ruling.about.filter((index) => !isNew[index]) },
      { ...ruling, kind: "difference", about: ruling.about.filter((index) => isNew[index]) },
    ];
  });
}

export async function buildFindings(
  seen: readonly SeenDifference[],
  rulings: readonly CheckRuling[],
  context: CheckContext,
): Promise<readonly CheckFinding[]> {
  const groups = rulings
    .flatMap((ruling) => {
      const shown = seen[ruling.about[0] ?? -1];
      return shown ? { ...ruling, shown } : [];
    })
    .toSorted((a, b) => findingOrder.indexOf(a.kind) - findingOrder.indexOf(b.kind));
  const open = groups.filter(needsAttention);
  const causes = await locateCauses(open, context);

  const findings = groups.map(({ kind, about, reason, shown }): CheckFinding => ({
    kind,
    language: shown.probe.harness.language,
    setup: clipText(redactShapes(shown.setup), 4000),
    call: redactShapes(shown.call),
    before: redactShapes(clipAround(shown.before, [shown.after], resultCharsMax)),
    after: redactShapes(clipAround(shown.after, [shown.before], resultCharsMax)),
    cause: causes.get(shown) ?? null,
    reason: clipText(reason, 600),
    others: about.length - 1,
  }));
  // Without a proved cause, failures count as having one cause only if their error is the same.
  const keyOf = ({ kind, cause, reason, after }: CheckFinding): string =>
    JSON.stringify([
      kind,
      cause,
      reason,
      cause?.isProved || isWorkingResult(after) || after.split(":")[0],
    ]);
  return [...Map.groupBy(findings, keyOf).values()].slice(0, findingsMax).flatMap((same) => {
    const others = same.reduce((sum, one) => sum + one.others + 1, -1);
    const similar = same.slice(1, findingsMax).map(({ call, before, after }) => ({
      call: clipText(call, 200),
      before: clipAround(before, [after], 80),
      after: clipAround(after, [before], 80),
    }));
    return same
      .slice(0, 1)
      .map((first) => ({ ...first, others, ...(first.kind === "difference" && { similar }) }));
  });
}

// Each finding is traced to the changed line that causes it.

/** In a change with more hunks, the first findings are traced one by one. */
const [hunksMax, tracedMax] = [10, 4];
const tracingMsMax = 30_000;

/** Each job has a tree of its own, and may need a build. Once the time is spent, none starts. */
function withTracingLimit(context: CheckContext): CheckContext {
  let spentMs = 0;
  const command: CheckContext["head"]["sandbox"]["command"] = async (...job) => {
    if (spentMs > tracingMsMax) return { kind: "limit", which: "wall", output: "", ms: spentMs };
    const outcome = requireRan(await context.head.sandbox.command(...job));
    // `savedMs` counts too: the snapshot of such a tree is built for this job alone.
    spentMs += outcome.ms;
    return outcome;
  };
  return { ...context, head: { ...context.head, sandbox: { command } } };
}

async function locateCauses(
  open: readonly (CheckRuling & { readonly shown: SeenDifference })[],
  unlimited: CheckContext,
): Promise<ReadonlyMap<SeenDifference, CheckFinding["cause"]>> {
  const context = withTracingLimit(unlimited);
  const hunks = rankHunks(context);
  const traces = new Map<SeenDifference, Awaited<ReturnType<typeof traceCall>>>();
  for (const { shown } of hunks.length > hunksMax ? open.slice(0, tracedMax) : []) {
    traces.set(shown, await traceCall(shown, hunks, context));
  }
  const rest = open.flatMap(({ shown }) => (traces.get(shown)?.proved ? [] : shown));
  const causes = await findCauses(rest, hunks, context.head, 10_000);
  return new Map(
    open.map(({ shown }) => {
      const proved = traces.get(shown)?.proved ?? causes.get(shown);
      const likely = hunks.length > hunksMax ? traces.get(shown)?.likely : hunks[0];
      const hunk = proved ?? likely;
      return [shown, hunk ? { ...placeIn(hunk, context), isProved: hunk === proved } : null];
    }),
  );
}

/** Runs the call alone, and searches among the hunks that it reaches beyond its set-up. */
async function traceCall(shown: SeenDifference, hunks: readonly Hunk[], context: CheckContext) {
  const { coverage, head } = context;
  const { harness } = shown.probe;
  if (!("scriptOf" in harness)) return traceVariant(shown, hunks, context);
  const run = (script: string) => runWatched(harness.job(coverage.tree(), script), context);
  const probe = { harness, script: harness.scriptOf(shown.setup, [shown.call]) };
  const output = await run(probe.script);
  const byCall = coverage.linesIn(output);
  const bySetup = coverage.linesIn(await run(harness.scriptOf(shown.setup, [])));
  const reached = hunks.filter((hunk) =>
    addedLines(hunk).some(
      (line) => byCall.get(hunk.path)?.includes(line) && !bySetup.get(hunk.path)?.includes(line),
    ),
  );
  const [row] = readRows(output).rows;
  // A call that needs the rows before it shows nothing alone.
  if (row?.result !== shown.after) return { likely: undefined, proved: undefined };
  const alone = { ...shown, probe, label: row.input };
  return {
    likely: reached[0],
    proved: (await findCauses([alone], reached, head, 5000)).get(alone),
  };
}

/** The search has seen which lines a varied test runs. */
async function traceVariant(shown: SeenDifference, hunks: readonly Hunk[], context: CheckContext) {
  const lines = context.coverage.linesIn(reportOf(shown.markers ?? []));
  const reached = hunks.filter((hunk) =>
    addedLines(hunk).some((line) => lines.get(hunk.path)?.includes(line)),
  );
  const causes = await findCauses([shown], reached, context.head, 5000);
  return { likely: reached[0], proved: causes.get(shown) };
}

/** The likeliest causes first. */
function rankHunks({ hunks, compared, coverage }: CheckContext) {
  const weigh = (hunk: Hunk): number =>
    4 * Number(compared.lines.has(hunk.path)) +
    2 * Number(addedLines(hunk).some((line) => coverage.hasRun(hunk.path, line))) +
    Number(hunk.removed.length > 0);
  return hunks.toSorted((a, b) => weigh(b) - weigh(a));
}

/** The first line of a hunk that ran. */
function placeIn(hunk: Hunk, { coverage }: CheckContext) {
  const { path } = hunk;
  return { path, line: addedLines(hunk).find((line) => coverage.hasRun(path, line)) ?? hunk.line };
}

export const failsNow = ({ before, after }: SeenDifference): boolean =>
  isWorkingResult(before) && !isWorkingResult(after);
