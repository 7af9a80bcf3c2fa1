// What changes for callers: the assignments of writing scripts and judging their results, and the
// runs of those scripts on each version.
import { isSlip } from "../../core/comparison/script-output.ts";
import { letterOf } from "../../core/brief/brief.ts";
import { requirementsText } from "../../core/brief/text.ts";
import { unreachedText } from "../../core/comparison/coverage.ts";
import { isDirectCall } from "../../core/comparison/pasteable-calls.ts";
import {
  todayKey,
  type Answer,
  type Observation,
  type Patch,
  type TaskOf,
} from "../../core/election/election.ts";
import { assert } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { linesOf } from "../../core/patch/diff.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { askScript, buildSection, nextScript, rowsRule } from "../../core/prompts/script.ts";
import { fencedIn, spoilSample } from "../../core/prompts/tools.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { isGated } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import { withContract } from "../../features/contracts/model/brief.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import { comparableCells } from "../../features/modules/engine.ts";
import { isNewCode } from "../../features/modules/model/brief.ts";
import { provedSection } from "../../features/proofs/engine.ts";
import { isRevision } from "../../features/review-comments/engine.ts";
import { checkedSection } from "../../features/whole-program/engine/checks.ts";
import type { Harness } from "../../languages/scripts.ts";
import type { Workplace } from "./agents.ts";
import {
  codeCharsFor,
  codeOf,
  goalsOf,
  issueWithMaterial,
  refsToRead,
  unitSections,
  unitWithoutMeans,
  unitWithRequirements,
  type AgentAssignment,
  type SandboxedContext,
  type UnitContext,
} from "./assignment.ts";
import { refuseMalformed, type CheckedAnswer } from "./conversation.ts";
import { outdatedWith } from "./outdated-tests.ts";
import { runProbe } from "./probes.ts";
import { openResultBallot, versionSections } from "./result-ballot.ts";
import { cellsOf, examplesScript, harnessOf, unreachedBy } from "./scripts.ts";
import { failuresIn, leavesIn, tryTests } from "./test-runs-in-tries.ts";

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
  const diffs = versionSections(task.versions, tree);
  const long = diffs.reduce((sum, [, diff]) => sum + diff.length, 0) > 20_000;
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
  const latest: LatestScript = { usable: null, linesMax: null };
  return {
    task,
    memory: { latest },
    asked: askScript(
      [
        ...unitSections(context, goalsOf(context)),
        buildSection(commandsOf(context.run).setup),
        ["today's code", code],
        ...diffs,
      ],
      task,
      harness.instructions,
      isNewCode(unit) ? "new" : "usual",
    ),
    effort: 1 / 2,
    check({ body }) {
      // Only the first author is asked to cover every path through the change.
      const covered = task.n === 0 ? task.versions : [];
      const trying = { ...context, sandbox, harness, versions: task.versions, covered };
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
  readonly versions: readonly Patch[];
  /** The versions whose changed lines the script should run. */
  readonly covered: readonly Patch[];
}

const works = ({ rows, ended }: Awaited<ReturnType<typeof runProbe>>): boolean =>
  ended && rows.filter(({ result }) => !isSlip(result)).length * 2 > rows.length;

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
  const { harness, sandbox, versions, tree } = trying;
  const runOn = (one: Tree) => runProbe({ harness, script: text }, { tree: one, sandbox });
  // The observations of the versions reuse these runs.
  const runs = await Promise.all(versions.map(({ edits }) => runOn(treeAfterEdits(tree, edits))));
  const failed = runs.find((one) => !works(one));
  const answer = { kind: "script", text } as const;
  // A script that works today and fails on a version has found something.
  if (failed && !works(await runOn(tree))) {
    if (usable) return { answer: usable };
    const slip = failed.rows.find(({ result }) => isSlip(result))?.result ?? "";
    const letter = letterOf(runs.indexOf(failed));
    const problem = `The script fails on version ${letter}:\n${slip}\n${failed.noise}`;
    if (!runs.some(works)) {
      return {
        answer: spoilSample("check", problem),
        feedback: { problem, next: nextScript.corrected },
      };
    }
    latest.usable = answer;
    return { answer, feedback: { problem, next: nextScript.shared } };
  }

  const unreached = await findUnreachedIn(text, trying);
  const lines = unreached.flatMap((one) => one.lines).length;
  if (usable) return { answer: lines <= (linesMax ?? lines) ? answer : usable };
  const rows = (runs.find(works) ?? failed)?.rows ?? [];
  const hidden = rows.map(({ input }) => input).filter((one) => !isDirectCall(one, text));
  // A few such rows are shown with their set-up, which costs less than another reply.
  const isReadable = 3 * hidden.length <= rows.length;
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
  const { harness, covered, run, index, tree } = trying;
  const scripts = [script, examplesScript(harness, requirementsOf(run, index))];
  const all = covered.map(async (version, i) =>
    (await unreachedBy(trying, harness, version, scripts)).map(({ path, lines }) => {
      const texts = linesOf(textAt(treeAfterEdits(tree, version.edits), path) ?? "");
      const place = `version ${letterOf(i)}, ${path}`;
      return { place, lines: lines.map((line) => `${line}: ${texts[line - 1]?.trim()}`) };
    }),
  );
  return (await Promise.all(all)).flat();
}

const quoteUnreached = (all: Awaited<ReturnType<typeof findUnreachedIn>>): string =>
  clipText(all.flatMap(({ place, lines }) => [place, ...lines]).join("\n"), 4000);

export function resultBallotAssignment(
  task: TaskOf<"review">,
  context: UnitContext,
): AgentAssignment {
  const requirements = requirementsOf(context.run, context.index);
  const setup = requirements.find(({ example }) => example)?.example?.setup ?? "";
  const hasDocs = task.versions.some(({ docs }) => docs?.brought.length);
  const sections = [
    ...unitSections(context, unitToJudge(context)),
    checkedSection(context),
    provedSection(context),
    ["documentation", hasDocs ? prompts("documentation") : ""] as const,
  ];
  const [issue, isNew] = [issueWithMaterial(context.run), isNewCode(context.unit)];
  const terms = { base: context.tree, issue, setup, isNew };
  return { ...openResultBallot(task, sections, terms), effort: 1 / 2 };
}

/**
 * The unit as a ballot reads it. Unless a person stands behind it, each requirement is shown beside
 * the issue's words. Expected results are left out, so that ballots inherit no wrong one.
 */
function unitToJudge(context: UnitContext): string {
  const { run, index, unit } = context;
  const isAskedByPerson = isGated(run) || isAmendment(run, index) || isRevision(context);
  const isReading = !isAskedByPerson && !unit.duty && !run.started.parent;
  const lines = requirementsOf(run, index).flatMap((one) => [
    requirementsText([withContract({ ...one, example: null }, null, "")]),
    ...(isReading && one.quote ? [`  from the words: ${one.quote}`] : []),
  ]);
  return [...(isReading ? [prompts("oneReading")] : []), unitWithoutMeans(context), ...lines].join(
    "\n",
  );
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
  const runs = suites.map(async (suite) => {
    const { key, edits } = suite;
    const tried = await tryTests({ ...place, sandbox }, outdatedWith(unit, suite), code, edits);
    const passed = tried.fresh.filter((name) => !tried.failed.some((one) => one.name === name));
    const failed = failuresIn({ ...tried, failed: leavesIn(tried.failed) });
    return { suite: key, passed, failed };
  });
  const missed =
    harness && version ? unreachedBy(base, harness, version, [...scripts, examples]) : [];
  const [cells, tried, unreached] = await Promise.all([shown, Promise.all(runs), missed]);
  return {
    of: version?.key ?? todayKey,
    cells: cells ? comparableCells(cells, run, unit) : [],
    suites: tried,
    ...(unreached.length > 0 && { unreached: unreached.map(unreachedText) }),
  };
}
