// Reads what people changed on a unit's branch and raises red flags on it, so that the unit
// continues from there, and finds what a later change would undo of it.
import { pathsOf } from "../../core/brief/brief.ts";
import { unitText } from "../../core/brief/text.ts";
import { switchesOf, unitLinesMax } from "../../core/config/settings.ts";
import { assert, type Sha } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { branchOf } from "../../core/pull-request/record.ts";
import { baseReadingOf } from "../../core/pull-request/state.ts";
import { flaggedField } from "../../core/red-flags/flag.ts";
import { flagChange } from "../../core/red-flags/raise.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { clipText } from "../../core/text/clip.ts";
import {
  isUndecodable,
  parseStoredPath,
  withChanges,
  type Path,
  type Tree,
} from "../../core/tree.ts";
import type { ActionContext, Performer, TreeContext } from "../../engine/actions/context.ts";
import { adoptMerge, detectBranchMove } from "../../engine/actions/outside-changes.ts";
import type { Agents } from "../../engine/agents/agents.ts";
import { issueWithMaterial } from "../../engine/agents/assignment.ts";
import { OutsideError } from "../../engine/ports.ts";
import { digestOf } from "../../engine/tree/digest.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { proversOf } from "../proofs/model/provers.ts";
import { proofRulesOf } from "../proofs/model/verdict.ts";
import { unitSpecText } from "../specification/run.ts";
import type { ManualChange } from "./model.ts";

/** Writes nothing and calls no model. Throws OutsideError when GitHub fails. */
export const readManualCommits: Performer<"takeOver"> = async (action, context) => {
  const { run, github, now } = context;
  const { unit, attempt } = action;
  const state = run.units[unit];
  if (!state) return [];
  const taken = async (head: Sha | null): Promise<EventOf<"manualCommitsRead">> => {
    const manual = head && (await manualChangeAt(head, action, context));
    return { kind: "manualCommitsRead", at: now(), unit, attempt, head, manual };
  };
  const pull = state.pull === null ? null : await github.pull(state.pull);
  if (pull?.state === "merged") {
    return [await taken(pull.head), ...(await adoptMerge(unit, pull, context))];
  }
  const head = await github.head(branchOf(run, unit));
  if (pull?.state === "open" && pull.head !== head) {
    throw new OutsideError("GitHub does not show the branch's new head yet", { outcome: "none" });
  }
  return [(await detectBranchMove(context)) ?? (await taken(head))];
};

/**
 * Compares trees, not authors, because `git commit --amend` keeps the author of Quorum's commit.
 */
async function manualChangeAt(
  head: Sha,
  { unit, onto }: ActionOf<"takeOver">,
  { run, github, trees, agents }: ActionContext,
): Promise<ManualChange | null> {
  const { base, commits, paths } = await github.compare(onto, head);
  const unreadable =
    paths.find((path) => parseStoredPath(path) === null || isUndecodable(path)) ?? null;
  const [before, after] = [await trees.at(run, base), await trees.at(run, head)];
  const state = run.units[unit];
  const won = state?.takeover?.won ?? null;
  const pushed = await trees.elected(run, unit, state?.pushedWon ?? won, before);
  // A push whose response was lost looks like somebody else's.
  const latest = await trees.elected(run, unit, won, before);
  const isOwn = [pushed, latest].some(
    (one) => one.ok && changesBetween(one.value.tree, after).length === 0,
  );
  if (isOwn && unreadable === null) return null;
  const tree = pushed.ok ? pushed.value.tree : before;
  const raised = agents.flag(unit, changesBetween(tree, after), { run, tree });
  const ids = (shown: boolean): string[] => [
    ...new Set(raised.filter((f) => (f.severity === "warn") === shown).map((f) => f.id)),
  ];
  const changed = new Set(changesBetween(before, after).map(({ path }) => path));
  const flags = ids(false);
  if (pushed.ok && changesBetween(before, tree).some(({ path }) => !changed.has(path))) {
    flags.push("part of the elected change is missing");
  }
  if (unreadable !== null) flags.push("a changed file cannot be read");
  const flagged = flaggedField(...raised.map(({ lines }) => lines));
  return { head, base, commits, flags, warned: ids(true), ...flagged, unreadable };
}

/**
 * Applies the red flags for agents to manual commits. Unlike an agent, a person may change both
 * tests and code, so the two are judged apart.
 */
export function flagManual(syntax: Syntax): Agents["flag"] {
  return (index, changes, { run, tree }) => {
    const unit = run.plan.units[index];
    assert(unit !== undefined, `unit ${index} is not in the plan`);
    const terms = {
      syntax,
      task: unitText(unit),
      words: `${issueWithMaterial(run)}\n${unitSpecText(run, unit)}`,
      outdated: unit.outdated,
      planned: pathsOf(unit),
      patchLinesMax: unitLinesMax(run.started.config),
      folder: run.started.project?.path,
      provers: proversOf(run.started.config).map(proofRulesOf),
      switches: switchesOf(run.started.config),
    };
    const tests = changes.filter(({ path }) => isTestPath(path, tree));
    const code = changes.filter(({ path }) => !isTestPath(path, tree));
    return [
      ...flagChange({ ...terms, role: "code", before: tree, changes: code }),
      ...flagChange({ ...terms, role: "tests", before: withChanges(tree, code), changes: tests }),
    ];
  };
}

/**
 * Why agents may not turn `head` of the final pull request into `tree`: that would remove a line
 * which a person has added, or bring back one that they have removed. Null if it does neither.
 */
export async function explainUndoneChange(head: Sha, tree: Tree, context: TreeContext) {
  const { run, trees } = context;
  const start = await trees.start(run, head);
  for await (const [before, after] of manualSteps(context)) {
    const oldBase = await trees.at(run, run.started.base.head);
    const base = await trees.at(run, baseReadingOf(run)?.common ?? run.started.base.head);
    for (const { path } of changesBetween(before, after)) {
      const between = (a: Tree, b: Tree) => differingLines(linesIn(a, path), linesIn(b, path));
      // A push may also merge the base branch, and a later push may take a change back.
      const others = new Set([...between(oldBase, base), ...between(after, start)]);
      const manual = new Set(between(before, after).filter((line) => !others.has(line)));
      const undone = between(start, tree).find((line) => manual.has(line));
      if (undone === undefined) continue;
      const line = clipText(undone, 120);
      return `it undoes what a person changed in ${path} (\`${line}\`), which only a person may do`;
    }
  }
  return null;
}

/** The trees before and after people's commits, on the units' branches and on the run's. */
async function* manualSteps({ run, trees }: TreeContext): AsyncGenerator<readonly [Tree, Tree]> {
  for (const [unit, { manual, pushedWon = null }] of run.units.entries()) {
    if (!manual) continue;
    const base = await trees.at(run, manual.base);
    const pushed = await trees.elected(run, unit, pushedWon, base);
    yield [pushed.ok ? pushed.value.tree : base, await trees.at(run, manual.head)];
  }
  const { heads, foreign } = run.branch;
  for (const [n, head] of heads.entries()) {
    const [previous, ...older] = heads.slice(n + 1);
    if (!previous || !foreign.includes(head)) continue;
    // A reset or a revert writes nothing, and the next correction may need some of the same lines.
    const after = await trees.at(run, head);
    const isRevert = older[0] && changesBetween(await trees.at(run, older[0]), after).length === 0;
    if (!isRevert && !older.includes(head)) yield [await trees.at(run, previous), after];
  }
}

/** Without order and indentation, so that lines may be moved. A binary file counts as one line. */
function linesIn(tree: Tree, path: Path): ReadonlySet<string> {
  const entry = tree.get(path);
  if (!entry) return new Set();
  if (typeof entry.content !== "string") return new Set([digestOf(entry)]);
  return new Set(entry.content.split("\n").flatMap((line) => line.trim() || []));
}

const differingLines = (a: ReadonlySet<string>, b: ReadonlySet<string>): readonly string[] =>
  [...a, ...b].filter((line) => a.has(line) !== b.has(line));
