// The assignments of the conformance unit. Authors of tests and measurements never see the
// implementation: not in their prompt, their look-ups or their feedback.
import { codePathsOf, type Unit } from "../../../core/brief/brief.ts";
import { readBrief } from "../../../core/brief/read.ts";
import { signaturesText } from "../../../core/context/excerpts-for-solutions.ts";
import { stemOf } from "../../../core/context/file.ts";
import type { Patch, Task, TaskOf } from "../../../core/election/election.ts";
import { assert } from "../../../core/kernel.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { editForm, readEdits } from "../../../core/patch/format.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { fencedIn, spoilSample } from "../../../core/prompts/tools.ts";
import {
  isOffLimits,
  isTestPath,
  namedLikeTests,
} from "../../../core/red-flags/test-and-protected-paths.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { clipText } from "../../../core/text/clip.ts";
import { findPath, textAt, type Tree } from "../../../core/tree.ts";
import { caseFilesIn } from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import {
  issueSections,
  type AgentAssignment,
  type UnitContext,
} from "../../../engine/agents/assignment.ts";
import {
  refuseMalformed,
  refuseReply,
  type CheckedAnswer,
} from "../../../engine/agents/conversation.ts";
import { failTry, openPatching } from "../../../engine/agents/patching.ts";
import { failuresText } from "../../../engine/agents/solving/test-runs-in-tries.ts";
import { supportAt } from "../../../languages/table.ts";
import { designSection } from "../../modules/run.ts";
import { outlineText } from "../../specification/model/outline.ts";
import { requirementsIn, sectionsText } from "../../specification/model/section.ts";
import { specOf } from "../../specification/state.ts";
import { isRefused, readCaseBallot } from "../model/case-ballot.ts";
import { interfaceText, sourcePaths, withoutSource } from "../model/dead-code-and-exports.ts";
import {
  ballotForm,
  ballotTask,
  correctionTask,
  leadTask,
  measureTask,
  refactoringLimits,
  structureForm,
  structureTask,
  writeTask,
} from "../prompts.ts";
import {
  batchName,
  entryOf,
  hasLeadAuthor,
  leadTests,
  scriptedRequirements,
  testBatches,
  withHelpers,
} from "../run/closing-units.ts";
import { entryHarness, measureWith, runSuites, withFlagAsWarning } from "./checks.ts";

/** Null for a measurement in a language without scripts. */
export async function conformanceAssignment(
  task: Task,
  context: UnitContext,
): Promise<AgentAssignment | null> {
  if (task.role === "brief") return structureAssignment(task, context);
  const { run, tree, read } = context;
  const offered = await read(tree, (sources) => interfaceText(entryOf(run), sources));
  const general: Section[] = [
    ...issueSections(run),
    ["public interface", clipText(offered, 10_000)],
  ];
  if (task.role === "script") return measureAssignment(task, general, context);
  const batch = testBatches(run)[task.round] ?? [];
  const sections: Section[] = [
    ...general,
    ["all sections, to look up as in READ §2.1", outlineText(specOf(run)?.sections ?? [], 6000)],
    ["specification", sectionsText(batch)],
  ];
  if (task.role === "review") return ballotAssignment(task, sections, context);
  assert(task.role === "tests" || task.role === "amend", `${task.role} in a conformance unit`);
  const ids = batch.flatMap(requirementsIn).map(({ id, says }) => `${id} ${says}`);
  return authorAssignment(task, [...sections, ["requirements", ids.join("\n")]], context);
}

/** The documents of the specification and the author's own file. */
const visibleFiles = (tree: Tree, { run }: UnitContext, own?: string): Tree =>
  new Map([...tree].filter(([path]) => path === own || specOf(run)?.paths.includes(path)));

/** A new path beside an existing test file, and the lines by which that one loads its framework. */
function placeOf(batch: number, context: UnitContext) {
  const { run, tree } = context;
  const [entry = ""] = entryOf(run);
  const named = /(?<=^|\/)(?:(test_)[^/]+(\.\w+)|[^/]+?((?:[._-](?:test|spec)|Tests?)\.\w+))$/u;
  const tests = [...tree.keys()]
    .filter((path) => isTestPath(path, tree) && supportAt(path) === supportAt(entry))
    .toSorted((a, b) => a.split("/").length - b.split("/").length);
  const model = tests.find((path) => named.test(path)) ?? tests[0];
  const isTaken = tests.some((path) => path.includes("conformance_"));
  const issue = isTaken ? `${run.started.issue.number}_` : "";
  const group = `conformance_${issue}${batchName(run, batch)}`;
  const like = model ?? `tests/${entry.split("/").at(-1)}`;
  const path = named.test(like)
    ? like.replace(named, `$1${group}$2$3`)
    : like.replace(/[^/]+(?=\.\w+$)/u, group);
  const head = ((model && textAt(tree, model)) ?? "").match(
    /^(?:import|from|use|package|require|#include)\b.*[^{(\n]$/gmu,
  );
  const lines = (head ?? []).filter((line) => !importsInternals(path, line, context));
  return { path, group, head: lines.slice(0, 8).join("\n") };
}

/** Whether the text names any source file but the public entry in an import. */
function importsInternals(path: string, text: string, { run, tree }: UnitContext): boolean {
  const entry = entryOf(run);
  const inner = new Set(
    sourcePaths(tree).flatMap((one) => (entry.includes(one) ? [] : stemOf(one))),
  );
  return (
    supportAt(path)
      ?.testing.importsIn?.(text)
      .some((name) => inner.has(name)) === true
  );
}

/** The files that tests share, as far as they are known to use only the public interface. */
function helpersOf(context: UnitContext): string {
  const { run, tree } = context;
  const [support, cases] = [supportAt(entryOf(run)[0] ?? ""), new Set(caseFilesIn(tree))];
  const helpers = (support?.testing.importsIn ? namedLikeTests(tree) : [])
    .filter((path) => !cases.has(path) && supportAt(path) === support)
    .map((path) => ({ path, text: textAt(tree, path) ?? "" }))
    .filter(({ path, text }) => !importsInternals(path, text, context));
  const merged = clipText(helpers.map(({ path, text }) => `${path}\n${text}`).join("\n"), 8000);
  const { helpers: edits } = leadTests(run);
  return `${merged}\n${clipText(fileOf({ edits }, tree), 12_000)}`.trim();
}

const fileOf = ({ edits }: Pick<Patch, "edits">, tree: Tree): string =>
  edits[0] ? `${edits[0].path}\n${textAt(treeAfterEdits(tree, edits), edits[0].path)}` : "";

const helpersSection = (context: UnitContext): Section => [
  "helpers of the tests; import them instead of writing your own",
  helpersOf(context),
];

function askTests(batch: number, leads: boolean, context: UnitContext): AgentAssignment["asked"] {
  const { run, tree } = context;
  const { group, head, path } = placeOf(batch, context);
  const files = leads ? leadTask(testBatches(run).length) : "Create only the file named below.";
  const first = hasLeadAuthor(run) ? fileOf({ edits: leadTests(run).own }, tree) : "";
  return {
    task: `${writeTask(group, specOf(run) !== undefined)} ${files}`,
    form: editForm,
    sections: [
      ["test command", shownTestCommand(run)],
      first
        ? ["the start of the first file of these tests; keep to its form", clipText(first, 2000)]
        : ["imports of a neighbouring test, for framework and style", head],
      helpersSection(context),
      ["your new file", path],
    ],
  };
}

function askCorrection(
  { suite, wrong }: TaskOf<"amend">,
  context: UnitContext,
): AgentAssignment["asked"] {
  const rejected = wrong.map((one) => `- ${one.name}\n  ${withoutSource(one.why, context.tree)}`);
  return {
    task: correctionTask,
    form: editForm,
    sections: [
      helpersSection(context),
      ["test file", fileOf(suite, context.tree)],
      ["rejected", rejected.join("\n")],
    ],
  };
}

function authorAssignment(
  task: TaskOf<"tests" | "amend">,
  shown: readonly Section[],
  context: UnitContext,
): AgentAssignment {
  const { run, tree } = context;
  const start = task.role === "amend" ? task.suite.edits : [];
  const path = start[0]?.path ?? placeOf(task.round, context).path;
  const { helpers } = leadTests(run);
  // Imports of the helpers must resolve. The first batch has them among its own edits.
  const helped = task.round === 0 ? context : { ...context, tree: treeAfterEdits(tree, helpers) };
  const patches = openPatching(helped, "tests", start, (patch) => {
    const edits = patch.edits.toSorted((a, b) => Number(b.path === path) - Number(a.path === path));
    return edits[0]?.path === path
      ? tryFile({ ...patch, edits }, task, context)
      : Promise.resolve(refuseMalformed(`Write ${path}.`));
  });
  const leads = task.role === "tests" && task.round === 0 && hasLeadAuthor(run);
  const { sections, ...question } =
    task.role === "amend" ? askCorrection(task, context) : askTests(task.round, leads, context);
  return {
    task,
    asked: { ...question, sections: [...shown, ...sections] },
    effort: 2 / 3,
    readsOnly: true,
    memory: patches.memory,
    tree: () => visibleFiles(patches.tree(), context, path),
    check(reply) {
      const edits = readEdits(reply.body, tree);
      const paths = new Set(edits.ok ? edits.value.map((edit) => edit.path) : []);
      const [other, ...more] = [...paths].filter((one) => one !== path);
      if (!other || (leads && more.length === 0 && !tree.has(other))) return patches.check(reply);
      return refuseMalformed(`Write only ${path}${leads ? " and one new file of helpers" : ""}.`);
    },
  };
}

/** Authors are not told which cases fail, or they would adapt them to the code. */
async function tryFile(
  patch: Patch,
  task: TaskOf<"tests" | "amend">,
  context: UnitContext,
): Promise<CheckedAnswer> {
  const result = await runSuites(context, [patch]);
  const red = result.failed.length > 0;
  const answer = {
    kind: "tests",
    ...withFlagAsWarning(patch, "large", context),
    red,
    cases: result.passed,
  } as const;
  const refuse = (problem: string) => failTry(spoilSample("check", problem), problem);
  const errors = (some: typeof result.failed) =>
    withoutSource(failuresText(some.slice(0, 4)), context.tree);
  if (task.role === "amend") {
    if (result.broken !== null) return refuse(errors(result.failed));
    const wrong = task.wrong.map(({ name }) => name);
    const before = await runSuites(context, [task.suite]);
    const upheld = before.failed.map(({ name }) => name).filter((name) => !wrong.includes(name));
    const now = result.failed.map(({ name }) => name);
    const lost = upheld.filter((name) => !now.includes(name));
    if (lost.length > 0) return refuse(`These cases must stay as they were: ${shortList(lost)}`);
    if (result.passed.length < before.passed.length)
      return refuse("Cases that were right are gone.");
    const left = now.filter((name) => !upheld.includes(name));
    return left.length > 0 ? refuse(`Remove these cases: ${shortList(left)}`) : { answer };
  }
  // A run that hits a limit may have found an endless loop: ballots decide.
  if (result.broken !== null) return result.hitLimit ? { answer } : refuse(errors(result.failed));
  if (result.fresh.length === 0) return refuse("The test command runs no case of the file.");
  if (result.passed.length === 0) {
    return failTry(answer, `Every case fails:\n${errors(result.failed)}`, "If the tests are right");
  }
  if (answer.flags.length === 0) return { answer };
  const problem = `A person would have to approve these red flags: ${answer.flags.join(", ")}`;
  return failTry(answer, problem, "If they cannot be avoided");
}

async function ballotAssignment(
  task: TaskOf<"review">,
  shown: readonly Section[],
  context: UnitContext,
): Promise<AgentAssignment> {
  const { run, tree, read } = context;
  const paths = sourcePaths(tree);
  const chars = Math.min(700, Math.floor(16_000 / task.findings.length));
  const cases = task.findings.map(
    (one, i) => `[${i + 1}] ${one.name}\n${clipText(one.error, chars)}`,
  );
  const sections: Section[] = [
    ...shown,
    [
      "source files",
      await read(tree, (sources) => signaturesText(paths.slice(0, 60), sources, 6000)),
    ],
    ["helpers of the tests", helpersOf(context)],
    ["test file", fileOf(task.suite, tree)],
    ["findings", cases.join("\n")],
  ];
  return {
    task,
    asked: { task: ballotTask, form: ballotForm, sections },
    effort: 1 / 2,
    tree: () => treeAfterEdits(tree, withHelpers(run, [task.suite])),
    check({ body }) {
      const marks = readCaseBallot(body, task.findings);
      if (!marks.ok) return refuseMalformed(marks.error);
      const answer = { kind: "review", marks: marks.value } as const;
      const isPlaced = marks.value
        .filter(isRefused)
        .every(({ why }) => paths.some((path) => why.includes(path)));
      const problem = "A `code:` line names no source file by its full path.";
      return isPlaced
        ? { answer }
        : { answer, feedback: { problem, next: "Send all lines again." } };
    },
  };
}

function measureAssignment(
  task: TaskOf<"script">,
  shown: readonly Section[],
  context: UnitContext,
): AgentAssignment | null {
  const [harness, wanted] = [entryHarness(context), scriptedRequirements(context.run)[task.round]];
  if (!harness || !wanted) return null;
  return {
    task,
    asked: {
      task: measureTask(wanted.measure),
      form: `the script in one fenced block. ${harness.instructions}`,
      sections: [...shown, ["requirement", `${wanted.says}\nIt rests on: ${wanted.quote}`]],
    },
    effort: 1 / 2,
    readsOnly: true,
    tree: () => visibleFiles(context.tree, context),
    async check({ body }) {
      const text = fencedIn(body);
      if (text === null) return refuseMalformed("The reply holds no complete fenced block.");
      const { value, because, isTimedOut } = await measureWith(text, context);
      // Too slow a program is a result, and no reason for a smaller workload.
      if (value !== null || isTimedOut) return { answer: { kind: "script", text } };
      const problem = withoutSource(because, context.tree) || "The script did not show one number.";
      return refuseReply("check", problem, "Send the corrected script, whole.");
    },
  };
}

/**
 * An agent reads the finished program as its future maintainer, and plans the refactorings that its
 * authors could not make because they worked apart.
 */
function structureAssignment(task: TaskOf<"brief">, context: UnitContext): AgentAssignment {
  const { run, tree, base = tree } = context;
  const written = sourcePaths(tree)
    .filter((path) => !base.has(path))
    .map((path) => `${path} (${textAt(tree, path)?.split("\n").length} lines)`);
  return {
    task,
    asked: {
      task: structureTask,
      form: structureForm,
      sections: [
        ...issueSections(run),
        designSection(run),
        ["the source files that they wrote", clipText(written.join("\n"), 12_000)],
      ],
    },
    effort: 1,
    check({ body }) {
      const brief = readBrief(body, []);
      if (!brief.ok) return refuseMalformed(brief.error);
      const units = brief.value.kind === "change" ? brief.value.units : [];
      const problem = mistakesIn(units, context).join("\n");
      if (problem === "") return { answer: { kind: "brief", brief: brief.value } };
      return refuseReply("format", problem, "Send the corrected plan, whole.");
    },
  };
}

function mistakesIn(units: readonly Unit[], { tree, base = tree }: UnitContext): readonly string[] {
  const { unitsMax, filesMax } = refactoringLimits;
  const own = units.flatMap((unit, i) => {
    const paths = codePathsOf(unit).filter((path) => !isTestPath(path));
    const isOld = (path: string): boolean => [findPath(base, path)].some((p) => p && base.has(p));
    const foreign = paths.filter((path) => isOld(path) || isOffLimits(path));
    const earlier = units.slice(0, i).map(({ id }) => id);
    return [
      paths.length === 0 && "it needs source files in `files:`",
      paths.length > filesMax && `divide it into units of at most ${filesMax} source files`,
      foreign.length > 0 && `leave ${foreign.join(", ")} alone, which these authors did not write`,
      !unit.needs.every((id) => earlier.includes(id)) && "`after:` names only earlier units",
    ].flatMap((mistake) => (mistake ? [`Unit ${i + 1}: ${mistake}.`] : []));
  });
  return units.length > unitsMax ? [`Plan at most ${unitsMax} units.`, ...own] : own;
}
