// What changes for callers: the assignments of writing scripts and judging their results, and the
// runs of those scripts on each version.
import { letterOf } from "../../core/brief/brief.ts";
import { requirementsText } from "../../core/brief/text.ts";
import { unreachedText } from "../../core/comparison/coverage.ts";
import { isDirectCall } from "../../core/comparison/pasteable-calls.ts";
import { compareTrees } from "../../core/comparison/undo-one-edit.ts";
import {
  todayKey,
  type Answer,
  type Observation,
  type Patch,
  type TaskOf,
} from "../../core/election/election.ts";
import { assert } from "../../core/kernel.ts";
import { diffOf, linesOf } from "../../core/patch/diff.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import {
  askResultBallot,
  markRepeats,
  numberFindings,
  readResultBallot,
} from "../../core/prompts/ballot.ts";
import type { Section } from "../../core/prompts/question.ts";
import { askScript, nextScript, rowsRule } from "../../core/prompts/script.ts";
import { fencedIn, spoilSample } from "../../core/prompts/tools.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { requirementsOf } from "../../core/run/unit/election-rules.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import { withContract } from "../../features/contracts/model/brief.ts";
import { comparableCells } from "../../features/modules/engine.ts";
import { isNewCode } from "../../features/modules/model/brief.ts";
import { provedSection } from "../../features/proofs/engine.ts";
import { checkedSection } from "../../features/whole-program/engine/checks.ts";
import type { Harness, ProbeJob } from "../../languages/scripts.ts";
import { changesBetween } from "../tree/trees.ts";
import { requireRan } from "../verification/sandbox.ts";
import type { Workplace } from "./agents.ts";
import {
  codeCharsFor,
  codeOf,
  goalsOf,
  refsToRead,
  refuseMalformed,
  unitSections,
  unitWithoutMeans,
  unitWithRequirements,
  type AgentAssignment,
  type AgentContext,
  type CheckedAnswer,
  type SandboxedContext,
  type UnitContext,
} from "./assignment.ts";
import { recordCalls, runProbe, variationsOf, varyCalls } from "./probes.ts";
import {
  cellsOf,
  changedSources,
  examplesScript,
  harnessOf,
  isSlip,
  unreachedBy,
} from "./scripts.ts";
import { failuresIn, leavesIn, treeAfterEdits, tryTests } from "./test-runs-in-tries.ts";

const prompts = openPrompts("src/engine/agents/behaviour.yaml");

/** @returns null where no script can call the unit's code. */
export async function scriptAssignment(
  task: TaskOf<"script">,
  context: UnitContext,
): Promise<AgentAssignment | null> {
  const { sandbox, tree, unit, read } = context;
  const harness = harnessOf(tree, unit);
  if (sandbox === null || harness === null) return null;
  if (task.versions.every(({ typesOnly }) => typesOnly)) return null;
  // Long diffs show enough of today's code themselves.
  const long = task.versions.reduce((sum, { diff }) => sum + diff.length, 0) > 20_000;
  const code = long
    ? ""
    : await read(tree, (sources) =>
        codeOf(
          refsToRead(unit),
          sources,
          unitWithRequirements(context),
          codeCharsFor(context, 5000),
        ),
      );
  const versions = task.versions.map(({ edits }) => treeAfterEdits(tree, edits));
  const latest: LatestScript = { usable: null, linesMax: null };
  return {
    task,
    memory: { latest },
    asked: askScript(
      [
        ...unitSections(context, goalsOf(context)),
        ["today's code", code],
        ...versionSections(task.versions, tree),
        await variedSection(versions, context),
      ],
      task,
      harness.instructions,
      isNewCode(unit),
    ),
    effort: 1 / 2,
    check({ body }) {
      // Only the first author is asked to cover every path through the change.
      const covered = task.n === 0 ? versions : [];
      const trying = { ...context, sandbox, harness, version: versions[0] ?? tree, covered };
      return checkScript(fencedIn(body), latest, trying);
    },
  };
}

/** A script that works, while its author is asked once for a better one. */
interface LatestScript {
  usable: Answer | null;
  /**
   * If its author was asked only for coverage: the most unreached lines that a new one may leave.
   */
  linesMax: number | null;
}

interface ScriptContext extends SandboxedContext {
  readonly harness: Harness;
  readonly version: Tree;
  /** The versions whose changed lines the script should run. */
  readonly covered: readonly Tree[];
}

async function checkScript(
  text: string | null,
  latest: LatestScript,
  trying: ScriptContext,
): Promise<CheckedAnswer<Answer>> {
  const { usable, linesMax } = latest;
  if (text === null) {
    return usable
      ? { answer: usable }
      : refuseMalformed("The reply holds no complete fenced block.");
  }
  const { harness, sandbox, version, tree } = trying;
  const runOn = (one: Tree) => runProbe({ harness, script: text }, { tree: one, sandbox });
  const works = ({ rows, ended }: Awaited<ReturnType<typeof runOn>>): boolean =>
    ended && rows.filter(({ result }) => !isSlip(result)).length * 2 > rows.length;
  const after = await runOn(version);
  // A script that works today and fails on a version has found something.
  if (!works(after) && !works(await runOn(tree))) {
    if (usable) return { answer: usable };
    const slip = after.rows.find(({ result }) => isSlip(result));
    const problem = `The script fails on version A:\n${slip?.result ?? ""}\n${after.noise}`;
    return {
      answer: spoilSample("check", problem),
      feedback: { problem, next: nextScript.corrected },
    };
  }

  const answer = { kind: "script", text } as const;
  const unreached = await findUnreachedIn(text, trying);
  const lines = unreached.flatMap((one) => one.lines).length;
  if (usable) return { answer: lines <= (linesMax ?? lines) ? answer : usable };
  const hidden = after.rows.map(({ input }) => input).filter((one) => !isDirectCall(one, text));
  // A few such rows are shown with their set-up, which costs less than another reply.
  const isReadable = 3 * hidden.length <= after.rows.length;
  if (isReadable && lines === 0) return { answer };
  latest.usable = answer;
  latest.linesMax = isReadable ? lines - 1 : null;
  const problems = [
    ...(isReadable ? [] : [`${rowsRule} These are not:`, ...hidden.slice(0, 3)]),
    ...(lines === 0 ? [] : ["No row runs these changed lines:", quoteUnreached(unreached)]),
  ];
  const next = isReadable ? nextScript.wider : nextScript.corrected;
  return { answer, feedback: { problem: problems.join("\n"), next } };
}

/** The changed lines that neither a script nor the brief's examples run, with their text. */
async function findUnreachedIn(script: string, trying: ScriptContext) {
  const { harness, covered, run, index } = trying;
  const scripts = [script, examplesScript(harness, requirementsOf(run, index))];
  const all = covered.map(async (version, i) =>
    (await unreachedBy(trying, harness, version, scripts)).map(({ path, lines }) => {
      const texts = linesOf(textAt(version, path) ?? "");
      const place = `version ${letterOf(i)}, ${path}`;
      return { place, lines: lines.map((line) => `${line}: ${texts[line - 1]?.trim()}`) };
    }),
  );
  return (await Promise.all(all)).flat();
}

const quoteUnreached = (all: Awaited<ReturnType<typeof findUnreachedIn>>): string =>
  clipText(all.flatMap(({ place, lines }) => [place, ...lines]).join("\n"), 4000);

/**
 * Every version under its letter. Solutions of one unit are often nearly equal, so one is shown as
 * what it changes in an earlier one wherever that is shorter than its own diff.
 */
function versionSections(versions: readonly Patch[], base: Tree): readonly Section[] {
  const whole: { readonly letter: string; readonly tree: Tree }[] = [];
  return versions.map(({ edits, diff }, i): Section => {
    const [letter, tree] = [letterOf(i), treeAfterEdits(base, edits)];
    const [nearest] = whole
      .map((one) => ({ ...one, diff: diffOf(one.tree, changesBetween(one.tree, tree)) }))
      .toSorted((a, b) => a.diff.length - b.diff.length);
    if (nearest && nearest.diff !== "" && nearest.diff.length < diff.length) {
      return [`version ${letter}, as a diff from version ${nearest.letter}`, nearest.diff];
    }
    whole.push({ letter, tree });
    return [`version ${letter}`, diff];
  });
}

/** Recording costs a run of the suite, which pays only if that is quick and makes many calls. */
const [testsMin, suiteMsMax] = [100, 30_000];
const [versionsMax, callsMax, limitMs] = [2, 8, 5000];

/**
 * What varying the calls of today's tests shows about a unit's versions. A script's author chooses
 * among these calls, so that no input which only a machine would send divides an election.
 */
async function variedSection(versions: readonly Tree[], context: AgentContext): Promise<Section> {
  const name = "calls whose result a version changes, found by machine; include those of real use";
  const { run, tree: base, sandbox, syntax } = context;
  const [{ findings }, { test: command }] = [run, commandsOf(run)];
  const isQuick = !findings?.test.part && (findings?.test.time?.baseMs ?? Infinity) <= suiteMsMax;
  const isWorthIt = isQuick && (findings?.counts.passed ?? 0) >= testsMin;
  if (!sandbox || !command || !isWorthIt) return [name, ""];

  const outputOf = async (job: ProbeJob) => requireRan(await sandbox.command(job, 1)).output;
  const lines = new Set<string>();
  let recorded: readonly string[] | null = null;
  for (const [i, tree] of versions.slice(0, versionsMax).entries()) {
    // No test of today calls a new file.
    const edited = changedSources(base, tree).filter((path) => base.has(path));
    const change = compareTrees(base, tree, edited);
    if (variationsOf(change).length === 0) continue;
    recorded ??= [await outputOf(recordCalls({ tree, command }, change, syntax))];
    const { probes } = await varyCalls(change, { tree, recorded, syntax, limitMs }, outputOf);
    const calls = probes.flatMap(({ setup, suspects }) =>
      suspects.map(({ call }) => ({ setup, call })),
    );
    for (const { setup, call } of calls.slice(0, callsMax)) {
      lines.add(setup).add(`${letterOf(i)}: ${clipText(call, 300)}`);
    }
  }
  return [name, [...lines].join("\n")];
}

/** A ballot on results. Every other one sees the versions in reverse, so no place is favoured. */
export function resultBallotAssignment(
  given: TaskOf<"review">,
  context: UnitContext,
): AgentAssignment {
  const versions = given.n % 2 === 0 ? given.versions : given.versions.toReversed();
  const task = { ...given, versions, findings: numberFindings(given.findings) };
  // Without the results that the brief expects: where one is wrong, ballots must not inherit it.
  const requirements = requirementsOf(context.run, context.index);
  const sentences = requirementsText(
    requirements.map((one) => withContract({ ...one, example: null }, null, "")),
  );
  const setup = requirements.find(({ example }) => example)?.example?.setup ?? "";
  const sections = [
    ...unitSections(context, `${unitWithoutMeans(context)}\n${sentences}`),
    checkedSection(context),
    provedSection(context),
    [
      "documentation",
      versions.some(({ docs }) => docs?.brought.length) ? prompts("documentation") : "",
    ] as const,
    ...versionSections(versions, context.tree),
  ];
  const shown = { ...task, scripts: [setup, ...task.scripts] };
  return {
    task,
    asked: askResultBallot(sections, shown, isNewCode(context.unit)),
    effort: 1 / 2,
    check({ body }) {
      const marks = readResultBallot(body, task.findings);
      if (!marks.ok) return refuseMalformed(marks.error);
      return { answer: { kind: "review", marks: markRepeats(marks.value, given.findings) } };
    },
  };
}

/** Runs the brief's examples, all scripts and each author's tests on one version. */
export async function runOnVersion(
  action: ActionOf<"observe">,
  place: Workplace & { readonly syntax: Syntax },
): Promise<Observation> {
  const { run, tree, sandbox } = place;
  const { version, scripts, suites, isKnown } = action.observing;
  const unit = run.plan.units[action.unit];
  assert(unit !== undefined && sandbox !== null, "only a planned unit is observed, in a sandbox");
  const code = version?.edits ?? [];
  const harness = isKnown ? null : harnessOf(tree, unit);
  const examples = harness ? examplesScript(harness, requirementsOf(run, action.unit)) : "";
  const [base, after] = [{ ...place, sandbox }, treeAfterEdits(tree, code)];
  const shown = harness && cellsOf(base, harness, after, [examples, ...scripts]);
  const runs = suites.map(async ({ key, edits }) => {
    const tried = await tryTests({ ...place, sandbox }, unit, code, edits);
    const passed = tried.fresh.filter((name) => !tried.failed.some((one) => one.name === name));
    const failed = failuresIn({ ...tried, failed: leavesIn(tried.failed) });
    return { suite: key, passed, failed };
  });
  const [cells, tried] = await Promise.all([shown, Promise.all(runs)]);
  const unreached = harness ? await unreachedBy(base, harness, after, [...scripts, examples]) : [];
  return {
    of: version?.key ?? todayKey,
    cells: cells ? comparableCells(cells, run, unit) : [],
    suites: tried,
    ...(unreached.length > 0 && { unreached: unreached.map(unreachedText) }),
  };
}
