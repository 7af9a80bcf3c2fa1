// What is run on the whole program: conformance tests, measurements and the README's examples.
import type { Reading } from "../../measurements/model.ts";
import { clipped } from "../../../core/text/clip.ts";
import type { Observation, Patch } from "../../../core/election/election.ts";
import type { Observing } from "../../../core/election/task.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { withHelpers } from "../run/election.ts";
import { dutyOf, entryOf, runsScripts, scripted } from "../run/scope.ts";
import { harnessFor } from "../../../core/comparison/harness.ts";
import type { Tree } from "../../../core/tree.ts";
import { leftoversIn } from "../model/leftovers.ts";
import { examplesIn, isStated, readmeIn } from "../model/readme.ts";
import { noSandbox } from "../../../engine/verification/sandbox.ts";
import type { Workplace } from "../../../engine/agents/agents.ts";
import type { Context } from "../../../engine/agents/assignment.ts";
import { runProbe } from "../../../engine/agents/probes.ts";
import { failuresIn, leavesIn, tryTests } from "../../../engine/agents/suites.ts";

/**
 * Runs test files together, with their shared helpers. The first edit of a suite is to its test
 * file. `failed` holds every failing case, without their groups.
 */
export async function runSuites(
  place: Workplace,
  suites: readonly Patch[],
  code: readonly Edit[] = [],
) {
  const { sandbox } = place;
  if (sandbox === null) throw noSandbox();
  const wanted = suites.flatMap(({ edits }) => edits[0]?.path ?? []);
  const tests = withHelpers(place.run, suites);
  const tried = await tryTests({ ...place, sandbox }, { outdated: [] }, code, tests, wanted);
  if (tried.broken !== null) return { ...tried, passed: [], failed: failuresIn(tried) };
  const names = tried.failed.map(({ name }) => name);
  return {
    ...tried,
    passed: tried.fresh.filter((name) => !names.includes(name)),
    failed: leavesIn(tried.failed),
  };
}

export const entryHarness = ({ run, tree }: Workplace) => harnessFor(tree, entryOf(run));

/** The number that a script shows in its only row. */
export async function measureWith(
  script: string,
  place: Workplace,
): Promise<Omit<Reading, "requirement">> {
  const harness = entryHarness(place);
  if (!harness || !place.sandbox || script === "")
    return { value: null, because: "no script could measure it" };
  const { rows, noise } = await runProbe(
    { harness, script },
    { tree: place.tree, sandbox: place.sandbox },
  );
  const shown = rows.map(({ result }) => result).join("; ");
  if (shown !== "" && Number.isFinite(Number(shown))) return { value: Number(shown), because: "" };
  return {
    value: null,
    because: `the script did not show one number: ${clipped(shown || noise, 600)}`,
  };
}

const readmeBlocks = (tree: Tree = new Map()) => examplesIn(readmeIn(tree).text);

/** Runs the examples that the run added to the README. @returns what is wrong with them. */
export async function readmeProblems(place: Workplace): Promise<readonly string[]> {
  const { run, tree, base, sandbox } = place;
  if (!runsScripts(run)) return [];
  const harness = entryHarness(place);
  if (!harness || !sandbox) return ["Its examples cannot be run."];
  const old = readmeBlocks(base).map(({ text }) => text);
  const blocks = readmeBlocks(tree).filter(({ text }) => !old.includes(text));
  if (blocks.every(({ calls }) => calls.length === 0)) return ["No new example states a result."];
  const problems = blocks.map(async ({ text, setup, calls }) => {
    const block = `The block that ends in \`${clipped(text.split("\n").at(-1) ?? "", 100)}\``;
    if (/(?:\/\/|#) =>/u.test(setup)) return [`${block} has a result without an unindented call.`];
    const script = harness.scriptOf(
      setup,
      calls.map(({ call }) => call),
    );
    const { rows, ended, noise } = await runProbe({ harness, script }, { tree, sandbox });
    if (!ended || rows.length !== calls.length) return [`${block} does not run: ${noise}`];
    return calls.flatMap(({ call, expected }, i) => {
      const result = rows[i]?.result ?? "";
      return isStated(result, expected)
        ? []
        : [`${call} gives ${clipped(result, 600)}, not ${expected}`];
    });
  });
  return (await Promise.all(problems)).flat();
}

export const leftoversAt = ({ run, tree, base = tree, read }: Workplace & Pick<Context, "read">) =>
  read(tree, (sources) => leftoversIn(sources, base, entryOf(run)));

/** Runs conformance tests on the run branch or, without any, surveys it. */
export async function observeBranch(
  { version, suites, scripts }: Observing,
  place: Workplace & Pick<Context, "read">,
): Promise<Observation> {
  const { run } = place;
  const runs = suites.map(async (suite) => {
    const { passed, failed } = await runSuites(place, [suite]);
    return { suite: suite.key, passed, failed };
  });
  const observation = { of: version?.key ?? "", cells: [], suites: await Promise.all(runs) };
  if (suites.length > 0) return observation;
  const readings: Reading[] = [];
  for (const [n, { id }] of scripted(run).entries()) {
    readings.push({ requirement: id, ...(await measureWith(scripts[n] ?? "", place)) });
  }
  // In the first round, the README that Quorum adds is still being written.
  const hasReadme = run.plan.units.some(
    (unit, i) =>
      dutyOf(run, unit)?.kind === "readme" &&
      run.units[i]?.phase.kind === "merged" &&
      (!unit.duty || run.whole),
  );
  const readme = hasReadme ? await readmeProblems(place) : [];
  return { ...observation, survey: { readings, readme, leftovers: await leftoversAt(place) } };
}
