// Runs the rewritten tests of one side of a change on both.
import { readLog } from "../../../core/comparison/varied/results.ts";
import { rewriteTests, variedJob } from "../../../core/comparison/varied/suite.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { partWith, suiteFilesIn, withoutSetAside } from "../../../core/verify/affected-tests.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { Variation, VariedPlan } from "../../../languages/varied-tests.ts";
import type { CheckContext, CheckJob } from "./context.ts";

type SideName = "base" | "head";

/** The tests of one side, as they run on either. */
export type VariedSides = ReturnType<typeof openSides>;

export interface SideChoices {
  /** The side whose tests run on both. */
  readonly owner: SideName;
  readonly files: readonly Path[];
  readonly variation: Variation;
  readonly timeZone: string | undefined;
  readonly isUnbuilt?: boolean;
}

export function openSides(choices: SideChoices, context: CheckContext) {
  const { owner, files, variation, timeZone, isUnbuilt = false } = choices;
  const { changes, moves, project, syntax } = context;
  const own = context[owner];
  const cases = new Set(suiteFilesIn(own.tree));
  const helpers = [...own.tree.keys()].filter(
    (path) => !cases.has(path) && isTestPath(path, own.tree),
  );
  const paths = [...new Set([...files, ...helpers.slice(0, 200)])];
  const tests = { ...rewriteTests(own.tree, paths, variation, syntax), timeZone };
  const suite = changes.tests.map(({ path }) => ({ path, entry: own.tree.get(path) ?? null }));
  // On the other side, a moved file is also found under the name by which these tests import it.
  const links = [...moves].map(([to, from]) =>
    owner === "head" ? linkTo(from, to) : linkTo(to, from),
  );

  /** @param code the side's tree, perhaps with markers or with an edit undone. */
  function jobOn(
    name: SideName,
    code: Tree,
    wanted: readonly Path[],
    plan: VariedPlan,
    limitMs: number,
  ): CheckJob {
    const side = context[name].tests ?? own.tests;
    const whole = withChanges(code, [...links.filter(({ path }) => !code.has(path)), ...suite]);
    const command = side?.command ?? "";
    const { deletions } = partWith(wanted, suiteFilesIn(whole, project.folder), whole, command);
    const tree = withoutSetAside(withChanges(whole, deletions), side ?? undefined);
    const { childMarkers } = context.coverage;
    const planned = name === "head" ? { ...plan, childMarkers } : plan;
    return { ...variedJob(tests, { tree, command }, planned, limitMs), isUnbuilt };
  }
  async function run(name: SideName, ...job: [Tree, readonly Path[], VariedPlan, limitMs: number]) {
    const watched = context.coverage.watch(jobOn(name, ...job));
    const outcome = requireRan(await context[name].sandbox.command(watched, 1, true));
    const { output, ms, savedMs = 0 } = outcome;
    if (name === "head") context.coverage.read(output.slice(output.lastIndexOf("\n@@quorum-ran")));
    const log = readLog(output);
    for (const trace of log.crashes) context.keepCrash(trace);
    return { ...log, ms: ms - savedMs };
  }
  async function runBoth(wanted: readonly Path[], plan: VariedPlan, limitMs: number) {
    const [before, after] = await Promise.all([
      run("base", context.base.tree, wanted, plan, limitMs),
      run("head", context.coverage.tree(), wanted, plan, limitMs),
    ]);
    return { before, after };
  }
  return { owner, files, tests, isUnbuilt, jobOn, run, runBoth };
}

function linkTo(target: Path, path: Path): Change {
  const up = "../".repeat(path.split("/").length - 1);
  return { path, entry: { mode: "120000", content: up + target } };
}

export const planOf = (variants: VariedPlan["variants"], shareMs: number): VariedPlan => ({
  variants,
  shareMs,
  othersMs: variants ? 1000 : shareMs,
  hangMs: variants ? 1000 : 5000,
  charsMax: 300,
});

/** Starting a runner and loading the tests has this much time, besides the tests themselves. */
export const startMs = 60_000;
