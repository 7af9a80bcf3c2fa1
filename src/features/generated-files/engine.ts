// The generators of a unit, in an answer's try and in the verification of the winner.
import { pathsOf, type Unit } from "../../core/brief/brief.ts";
import { isVendored } from "../../core/context/vendored-files.ts";
import type { Patch, SpoiledAnswer, Task } from "../../core/election/election.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import { editsBetween } from "../../core/patch/between.ts";
import { diffOf } from "../../core/patch/diff.ts";
import { editCharsMax, type Edit } from "../../core/patch/edit.ts";
import { copiedIn, isMinified, type Generation } from "../../core/patch/generated-files.ts";
import { editStart } from "../../core/prompts/limitations.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { isRepositoryCommand, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { solvesWholeIssue } from "../../core/run/early-solutions.ts";
import type { Run } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { activeRevisionOf } from "../../core/run/unit/revision.ts";
import { clipText } from "../../core/text/clip.ts";
import { isSameEntry, type Change, type Path, type Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import type { Workplace } from "../../engine/agents/agents.ts";
import type { AgentAssignment, UnitContext } from "../../engine/agents/assignment.ts";
import { readNames } from "../../engine/agents/solving/outdated-tests.ts";
import { requireRan, type RunSandbox } from "../../engine/verification/sandbox.ts";
import { belongsToOthers } from "../child-runs/run/parallel-parts.ts";
import { specOf } from "../specification/state.ts";
import {
  findStaleGenerated,
  generatorsIn,
  probeGenerator,
  regenerate,
  regeneratedIn,
  regenerateTests,
  type Generator,
  type GeneratorContext,
} from "./model.ts";

const shownCharsMax = 12_000;

function generatorContextOf(
  run: Run,
  unit: Unit,
  base: Tree,
  sandbox: RunSandbox,
  named: readonly string[] = [],
): GeneratorContext {
  const { setup } = commandsOf(run);
  const generators: Generator[] = [];
  if (setup !== null)
    generators.push({ command: setup, setup: null, origin: "build", isImprovised: false });
  if (unit.generate) {
    const isImprovised = !isRepositoryCommand(unit.generate, base);
    generators.push({ command: unit.generate, setup, origin: "brief", isImprovised });
  }
  for (const command of named) {
    // No ballot has seen an author's command, so only one of the repository's own is run.
    if (generators.every((one) => one.command !== command) && isRepositoryCommand(command, base))
      generators.push({ command, setup, origin: "author", isImprovised: false });
  }
  const index = run.plan.units.findIndex(({ id }) => id === unit.id);
  return {
    base,
    generators,
    planned: pathsOf(unit),
    isProtected: (path, { isImprovised }) =>
      specOf(run)?.paths.includes(path) === true ||
      (isImprovised && belongsToOthers(run, path, index)),
    execute: async (job) => requireRan(await sandbox.generate(job)),
  };
}

interface Refusal {
  readonly answer: SpoiledAnswer;
  readonly problem: string;
}

const refuse = (cause: string, more: string) =>
  no({ answer: spoilSample("check", cause), problem: `${cause}${more}` });

/** The edits with what the unit's generators make of them; unchanged where it has none. */
export async function regenerateEdits(
  { run, unit, index, tree, sandbox, generators: named }: UnitContext,
  edits: readonly Edit[],
): Promise<Result<Pick<Patch, "edits" | "written" | "generation">, Refusal>> {
  const given = sandbox && generatorContextOf(run, unit, tree, sandbox, named?.commands);
  if (!given?.generators.length) return ok({ edits });
  // Tests among the edits of code are what a generator made of an earlier version.
  const own = unit.onlyTests ? edits : edits.filter(({ path }) => !isTestPath(path, tree));
  const written = treeAfterEdits(tree, own);
  const hasFailedBefore = Boolean(run.units[index]?.evidence.length);
  const first = await regenerate(given, written, hasFailedBefore);
  // The brief's command binds no independent solver if it fails just so on the base.
  const isUnusable =
    !first.ok &&
    first.error.origin === "brief" &&
    solvesWholeIssue(run, index) &&
    (await probeGenerator(given, first.error)).failure?.output === first.error.output;
  const generators = given.generators.filter(({ origin }) => origin !== "brief");
  const result = isUnusable
    ? await regenerate({ ...given, generators }, written, hasFailedBefore)
    : first;
  if (!result.ok) {
    const { command, origin, output } = result.error;
    // The try of the tests reports a build that fails.
    if (origin === "build") return ok({ edits: own, generation: nothingGenerated });
    return refuse(`the generator \`${command}\` fails`, ` with your edits:\n${output}`);
  }
  const { tree: after, undone, ...generation } = result.value;
  // Beside other output, such an edit is left from an earlier run of the generator.
  if (undone.length > 0 && regeneratedIn(generation).length === 0) {
    const advice = ". Change what it is generated from, or take that edit back.";
    return refuse(`the generator undoes the edit of ${shortList(undone)}`, advice);
  }
  // An author's edit of a file that stays as it is would only conflict when the base moves.
  const needed = own.filter(({ path }) => !isSameEntry(tree.get(path), after.get(path)));
  const kept = applyEdits(tree, needed).ok ? needed : own;
  const added = editsBetween(treeAfterEdits(tree, kept), after);
  if (JSON.stringify(added).length <= editCharsMax) {
    const count = added.length > 0 && { written: kept.length };
    return ok({ edits: [...kept, ...added], generation, ...count });
  }
  const paths = shortList(regeneratedIn(generation));
  return refuse(`the generated changes have more than ${editCharsMax} characters`, `: ${paths}`);
}

/** The edits of tests with their generated copies, which count as the author's own. */
export async function withGeneratedTests(
  { run, unit, tree, sandbox, generators: named }: UnitContext,
  code: readonly Edit[],
  tests: readonly Edit[],
  generated: readonly Path[] = [],
): Promise<readonly Edit[]> {
  const given = sandbox && generatorContextOf(run, unit, tree, sandbox, named?.commands);
  if (!given?.generators.length || code.length === 0) return tests;
  const written = treeAfterEdits(tree, [...code, ...tests]);
  const added = editsBetween(written, await regenerateTests(given, written, generated)).filter(
    ({ path }) => isTestPath(path, tree) && !code.some((one) => one.path === path),
  );
  return JSON.stringify(added).length <= editCharsMax ? [...tests, ...added] : tests;
}

export const nothingGenerated: Generation = { regenerated: [], stale: [], drifting: [] };

/**
 * Follows the diff of what an author wrote. Snapshots come first, because ballots judge them. A
 * bundle only repeats its source, so it is named and not shown.
 * @param made what generators wrote in a fresh sandbox.
 * @param built generated or vendored files that came from the author, which nothing reproduced.
 */
export function showGenerated(
  tree: Tree,
  made: readonly Change[],
  built: readonly Change[],
  generation?: Generation,
): string {
  const heads = (generation?.regenerated ?? []).flatMap(({ command, paths }) =>
    paths[0] ? `# Written by \`${command}\`: ${shortList(paths)}` : [],
  );
  if (generation?.copied)
    heads.push(`# Exact copies from installed packages: ${shortList(copiedIn(generation))}`);
  if (generation?.locked)
    heads.push(`# Written by the package manager: ${shortList(generation.locked)}`);
  if (built.length > 0) {
    const paths = shortList(built.map(({ path }) => path));
    heads.push(`# Generated or vendored, and changed by the author: ${paths}`);
  }
  if (made.length + heads.length === 0) return "";
  const { tests = [], others = [] } = Object.groupBy(made, ({ path }) =>
    isTestPath(path, tree) ? "tests" : "others",
  );
  const shown = [...tests, ...built, ...others.filter(({ path }) => !isVendored(path))].filter(
    ({ entry }) => typeof entry?.content !== "string" || !isMinified(entry.content),
  );
  return `\n${heads.join("\n")}\n${clipText(diffOf(tree, shown), shownCharsMax)}`;
}

/** For the author of a brief: the generators that do not run on today's code. */
export async function doubtGenerators(units: readonly Unit[], { run, tree, sandbox }: Workplace) {
  const doubts: string[] = [];
  for (const unit of units.filter(({ generate }) => generate !== undefined)) {
    const given = sandbox && generatorContextOf(run, unit, tree, sandbox);
    const planned = given?.generators.find(({ origin }) => origin === "brief");
    const failure = given && planned && (await probeGenerator(given, planned)).failure;
    if (!failure) continue;
    doubts.push(
      `\`${failure.command}\` fails on today's code. Keep it only if the work makes it run:\n` +
        failure.output,
    );
  }
  return doubts;
}

/**
 * The base may have moved since the answer's try, and a try skips a build that seems to write no
 * committed file. @returns why the tree is out of date; null if it is not.
 */
export async function explainStale(
  { run, tree: base, sandbox }: Workplace & { readonly sandbox: RunSandbox },
  unit: Unit,
  tree: Tree,
  generation?: Generation,
): Promise<string | null> {
  const given = generatorContextOf(run, unit, base, sandbox, generatorsIn(generation));
  const stale = await findStaleGenerated(given, tree);
  if (stale.length === 0) return null;
  const commands = given.generators.map(({ command }) => `\`${command}\``).join(" and ");
  return `generated files are out of date: running ${commands} changes ${shortList(stale)}`;
}

// An author finds the generators that its change needs, and names them in lines `generate:` of its
// answer. Its tries run them, and so do those of whoever corrects the patch later.

const commandsMax = 3;
const generateLine = /^[-* ]{0,4}generate:(.*)\n?/gimu;

/** An agent that writes code starts with the generators of the patches that it continues. */
export function inheritGenerators(
  task: Task,
  run: Run,
  index: number | null,
): Pick<Workplace, "generators"> {
  if (!["code", "examine", "vote"].includes(task.role)) return {};
  const elected = index === null ? null : activeRevisionOf(run, index)?.won;
  const given = task.role === "vote" ? [task.patch] : task.role === "examine" ? task.versions : [];
  const patches = [...given, elected];
  const commands = new Set(patches.flatMap((one) => generatorsIn(one?.generation)));
  return { generators: { commands: [...commands] } };
}

/** The lines of an answer replace all earlier ones, so that a wrong command can be withdrawn. */
export function withNamedGenerators(
  assignment: AgentAssignment,
  { generators }: Workplace,
): AgentAssignment {
  if (!generators) return assignment;
  const answered = { toolUses: 0 };
  return {
    ...assignment,
    memory: { ...assignment.memory, generators, answered },
    check(reply) {
      const { names, rest } = readNames(reply.body, generateLine);
      const commands = rest === reply.body ? generators.commands : names.slice(0, commandsMax);
      const areNew = commands.join("\n") !== generators.commands.join("\n");
      const toolUses = assignment.draft?.toolUses() ?? 0;
      const hasNewEdits = toolUses > answered.toolUses || editStart.test(rest);
      [generators.commands, answered.toolUses] = [commands, toolUses];
      // Other generators need another try, even of the same edits.
      const mode = areNew && !hasNewEdits ? "again" : reply.mode;
      return assignment.check({ ...reply, body: rest, mode });
    },
  };
}
