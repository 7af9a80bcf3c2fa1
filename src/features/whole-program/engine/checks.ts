// What is run on the whole program: conformance tests, measurements and the README's examples; and
// what the solutions of a unit with a duty are shown and have to fulfil.
import type { Duty, MeasureReading } from "../../../core/brief/brief.ts";
import { harnessFor } from "../../../core/comparison/harness.ts";
import { isStated } from "../../../core/conventions/model/documentation.ts";
import type { Observation, ObservationTask, Patch } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { dutyOf } from "../../../core/run/unit/terms.ts";
import { withoutRepeatNumber } from "../../../core/test-output/reader.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import type { Tree } from "../../../core/tree.ts";
import type { Workplace } from "../../../engine/agents/agents.ts";
import type { AgentContext, UnitContext } from "../../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../../engine/agents/conversation.ts";
import { failTry } from "../../../engine/agents/patching.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import {
  failuresIn,
  failuresText,
  leavesIn,
  tryTests,
} from "../../../engine/agents/solving/test-runs-in-tries.ts";
import { noSandboxError } from "../../../engine/verification/sandbox.ts";
import { readText } from "../../../languages/manifests.ts";
import { timedOutText } from "../../../languages/scripts.ts";
import { isRearrangement } from "../../layout/run.ts";
import { reachesBar } from "../../measurements/model.ts";
import { starterOf } from "../../new-project/model.ts";
import { publicImport } from "../../new-project/prompts.ts";
import { specOf } from "../../specification/state.ts";
import {
  declarationOf,
  declarationsText,
  examplesIn,
  isRemovable,
  leftoversIn,
  leftoverText,
  publicSymbols,
  readmeIn,
  readmePath,
} from "../model/dead-code-and-exports.ts";
import {
  entryOf,
  measurementsOf,
  runsScripts,
  scriptedRequirements,
  suitesWith,
  withHelpers,
} from "../run/closing-units.ts";

const prompts = openPrompts("src/features/whole-program/engine/checks.yaml");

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
  if (sandbox === null) throw noSandboxError();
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
): Promise<Omit<MeasureReading, "requirement"> & { readonly isTimedOut?: boolean }> {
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
    because: `the script did not show one number: ${clipText(shown || noise, 600)}`,
    isTimedOut: rows.at(-1)?.result === timedOutText,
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
    const block = `The block that ends in \`${clipText(text.split("\n").at(-1) ?? "", 100)}\``;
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
        : [`${call} gives ${clipText(result, 600)}, not ${expected}`];
    });
  });
  return (await Promise.all(problems)).flat();
}

const leftoversAt = ({ run, tree, base = tree, read }: Workplace & Pick<AgentContext, "read">) =>
  read(tree, (sources) => leftoversIn(sources, base, entryOf(run)));

/** Runs conformance tests on the run branch or, without any, surveys it. */
export async function observeBranch(
  { version, suites, scripts }: ObservationTask,
  place: Workplace & Pick<AgentContext, "read">,
): Promise<Observation> {
  const { run } = place;
  const runs = suites.map(async (suite) => {
    const { passed, failed } = await runSuites(place, [suite]);
    return { suite: suite.key, passed, failed };
  });
  const observation = { of: version?.key ?? "", cells: [], suites: await Promise.all(runs) };
  if (suites.length > 0) return observation;
  const readings: MeasureReading[] = [];
  for (const [n, { id }] of scriptedRequirements(run).entries()) {
    const { value, because } = await measureWith(scripts[n] ?? "", place);
    readings.push({ requirement: id, value, because });
  }
  // In the first round, the README that Quorum adds is still being written.
  const hasReadme = run.plan.units.some(
    (unit, i) =>
      dutyOf(run, unit)?.kind === "readme" &&
      run.units[i]?.phase.kind === "merged" &&
      (!unit.duty || run.features.wholeProgram),
  );
  const readme = hasReadme ? await readmeProblems(place) : [];
  return { ...observation, survey: { readings, readme, leftovers: await leftoversAt(place) } };
}

const onlyAppendRule = (path: string): string =>
  `${path} is the specification. Leave its original text unchanged, and add yours at the end.`;

export async function dutySections(context: UnitContext): Promise<readonly Section[]> {
  const { run, unit, tree, read } = context;
  const duty = dutyOf(run, unit);
  if (duty?.kind === "readme") {
    const setup = entryHarness(context)?.setupExample;
    const { path } = readmeIn(tree);
    const starter = run.plan.units[0]?.starter;
    const manifest = starter && readText(tree, starterOf(starter).manifest);
    return [
      ["the package's manifest", clipText(manifest ?? "", 2000)],
      ["the README's path in this repository", path === readmePath ? "" : path],
      ["what must stay", specOf(run)?.paths.includes(path) ? onlyAppendRule(path) : ""],
      [
        "how examples are checked",
        setup ? prompts("readmeRules", { importPath: publicImport(run.plan, setup) }) : "",
      ],
      ["public interface", await read(tree, (sources) => declarationsText(entryOf(run), sources))],
      ["test command", shownTestCommand(run)],
    ];
  }
  if (duty?.kind === "threshold") {
    const measured = measurementsOf(run).find(({ id }) => id === duty.requirement);
    return [["the script that measures it", measured?.script ?? ""]];
  }
  if (duty?.kind !== "fix" || !run.features.wholeProgram) return [];
  const { upheld, suites } = run.features.wholeProgram.last;
  const cases = upheld
    .filter(({ name }) => duty.cases.includes(name))
    .map(
      ({ name, error, batch }) =>
        `${name}\n${rowOf(name, suites[batch]?.diff ?? "")}\n${clipText(error, 400)}`,
    );
  return [["tests that must pass", clipText(cases.join("\n\n"), 14_000)]];
}

/** What the ballots on a README need not work out. */
export const checkedSection = ({ run, unit }: UnitContext): Section => [
  "already checked",
  dutyOf(run, unit)?.kind === "readme" && runsScripts(run) ? prompts("readmeChecked") : "",
];

/** The line of a test file that shares most with a case's title, and the lines that it wraps to. */
function rowOf(name: string, diff: string): string {
  const words =
    name
      .split(" > ")
      .at(-1)
      ?.match(/[\w.]+/gu) ?? [];
  const lines = diff.split("\n").map((line) => line.slice(1).trim());
  const scores = lines.map((line) => words.filter((word) => line.includes(word)).join("").length);
  const at = scores.indexOf(Math.max(...scores));
  return clipText(
    lines.slice(at, at + (/[\])}][,;]?$/u.test(lines[at] ?? "") ? 1 : 5)).join(" "),
    500,
  );
}

/** Continues the usual try of a solution. One that does not fulfil the duty does not count. */
export async function tryDuty(usual: CheckedAnswer, context: UnitContext): Promise<CheckedAnswer> {
  const { answer } = usual;
  const duty = dutyOf(context.run, context.unit);
  if (!duty || answer.kind !== "code" || isRearrangement(context.run, context.index)) return usual;
  const problem =
    (await findUnmetDuty(duty, answer, context)) ||
    (await findConformanceFailures(duty, answer, context));
  if (problem) return failTry({ ...spoilSample("check", problem), draft: answer.diff }, problem);
  const isExcused = answer.flags.includes("api-broken") && (await isInternal(answer, context));
  const judged = isExcused ? withFlagAsWarning(answer, "api-broken", context) : answer;
  return { ...usual, answer: judged };
}

/** The patch with a flag that is shown and needs no approval, unless the settings name it. */
export const withFlagAsWarning = <P extends Patch>(
  patch: P,
  flag: string,
  { run }: UnitContext,
): P =>
  run.started.config.redFlags[flag]
    ? patch
    : {
        ...patch,
        flags: patch.flags.filter((one) => one !== flag),
        warned: [...patch.warned, ...patch.flags.filter((one) => one === flag)],
      };

/**
 * Whether a patch changes only files that the run created, and keeps the public interface. A
 * refactoring may spell its declarations anew, since the conformance tests call them.
 */
async function isInternal({ edits }: Patch, context: UnitContext) {
  const { run, unit, tree, base = tree, read } = context;
  if (edits.some(({ path }) => base.has(path))) return false;
  const identify: typeof declarationOf =
    unit.duty?.kind === "refactoring" ? ({ symbol }) => symbol.name : declarationOf;
  const declared = (of: Tree) =>
    read(of, (sources) => publicSymbols(entryOf(run), sources).map(identify));
  const after = await declared(treeAfterEdits(tree, edits));
  return (await declared(tree)).every((one) => after.includes(one));
}

/** Why a patch does not fulfil its unit's duty; empty if it does. */
async function findUnmetDuty(duty: Duty, patch: Patch, context: UnitContext): Promise<string> {
  if (duty.kind === "refactoring") {
    const rule = "Keep every public export, and change no file that existed before this run.";
    return (await isInternal(patch, context)) ? "" : rule;
  }
  const { edits } = patch;
  const after = { ...context, tree: treeAfterEdits(context.tree, edits) };
  if (duty.kind === "readme") {
    const { run, tree, base = tree } = context;
    const { path } = readmeIn(tree);
    if (edits.some((edit) => edit.path !== path)) return `Change only ${path}.`;
    const kept = specOf(run)?.paths.includes(path) ? readmeIn(base).text.trimEnd() : "";
    if (!readmeIn(after.tree).text.startsWith(kept)) return onlyAppendRule(path);
    return (await readmeProblems(after)).join("\n");
  }
  if (duty.kind === "cleanup") {
    const left = (await leftoversAt(after)).filter(
      (one) => isRemovable(one) && one.refs.some((ref) => duty.refs.includes(ref)),
    );
    return left.map((one) => `Still there. ${leftoverText(one)}`).join("\n");
  }
  const wanted =
    duty.kind === "threshold" &&
    measurementsOf(context.run).find(({ id }) => id === duty.requirement);
  if (!wanted) return "";
  const { value, because } = await measureWith(wanted.script, after);
  if (value === null) return because;
  return reachesBar(value, wanted.measure)
    ? ""
    : `The threshold is still missed: measured ${value}`;
}

/** The conformance tests that the patch has to fix and does not, or that it breaks. */
async function findConformanceFailures(
  duty: Duty,
  { edits }: Patch,
  context: UnitContext,
): Promise<string> {
  const { run, unit } = context;
  if (duty.kind === "readme" || !run.features.wholeProgram) return "";
  // What the units before this one have fixed must stay fixed, although the round saw it fail.
  const fixers = run.plan.units.filter(({ id }) => unit.needs.includes(id));
  const own = [duty, ...fixers.map((one) => one.duty)].flatMap((one) =>
    one?.kind === "fix" ? one.cases : [],
  );
  // A file in which nothing passes may hang, so only the unit that fixes it runs it.
  const working = run.features.wholeProgram.last.suites.flatMap((one) =>
    one?.cases.length ? [one] : [],
  );
  const suites = [...new Set([...working, ...suitesWith(run, own)])];
  const after = await runSuites(context, suites, edits);
  const due = new Set([...own, ...suites.flatMap(({ cases }) => cases)].map(withoutRepeatNumber));
  for (const { name } of run.features.wholeProgram.last.upheld)
    if (!own.includes(name)) due.delete(withoutRepeatNumber(name));
  const failures = after.failed.filter(
    ({ name }) => after.broken !== null || due.has(withoutRepeatNumber(name)),
  );
  if (failures.length === 0) return "";
  return `Conformance tests fail with your edits:\n${failuresText(failures.slice(0, 20))}`;
}
