// Runs the script that is made of a brief's examples in the sandbox.
import { codePathsOf, type Requirement, type Unit } from "../../core/brief/brief.ts";
import { harnessOrShellFor, shellHarness } from "../../core/comparison/harness.ts";
import { todayKey, type Cell, type Observation } from "../../core/election/election.ts";
import { assert } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import type { Tree } from "../../core/tree.ts";
import type { Harness } from "../../languages/scripts.ts";
import { withoutPrepared } from "../tree/trees.ts";
import type { Workplace } from "./agents.ts";
import { observeSteadily, type Side } from "./examining/run-probes.ts";
import { runAuthorsTests } from "./solving/tests.ts";

/** The harness for the code that a unit changes; null where that is no code that can be called. */
export const harnessOf = (tree: Tree, unit: Unit): Harness | null =>
  harnessOrShellFor(tree, codePathsOf(unit));

/** A script with one row for each example, in order; empty where there is none. */
export function examplesScript(harness: Harness, requirements: readonly Requirement[]): string {
  // A brief's examples are expressions, which a shell cannot run.
  if (harness === shellHarness) return "";
  const examples = requirements.flatMap(({ example }) => example ?? []);
  const calls = examples.map(({ call }) => call);
  return examples[0] ? harness.scriptOf(examples[0].setup, calls) : "";
}

/** Runs a script twice on a version; what differs between the two does not count. */
export async function cellsOf(
  today: Side,
  harness: Harness,
  version: Tree,
  script: string,
): Promise<readonly Cell[]> {
  if (script === "") return [];
  const rows = await observeSteadily({ harness, script }, { ...today, tree: version }, today);
  return rows.map((row) => ({ script: 0, ...row }));
}

/** Runs the brief's examples and each author's tests on an answer that is to be counted. */
export async function runOnVersion(
  action: ActionOf<"observe">,
  place: Workplace,
): Promise<Observation> {
  const [{ run, tree, sandbox }, { version, suites }] = [place, action.observing];
  const unit = run.plan.units[action.unit];
  assert(unit !== undefined && sandbox !== null, "only a planned unit is observed, in a sandbox");
  const [code, harness] = [version?.edits ?? [], harnessOf(tree, unit)];
  const script = harness ? examplesScript(harness, requirementsOf(run, action.unit)) : "";
  const today = { tree: withoutPrepared(tree), sandbox };
  const observed = version ? treeAfterEdits(tree, code) : today.tree;
  const shown = harness && cellsOf(today, harness, observed, script);
  const runs = suites.map((suite) => runAuthorsTests({ ...place, sandbox }, unit, code, suite));
  const [cells, tried] = await Promise.all([shown, Promise.all(runs)]);
  return {
    of: version?.key ?? todayKey,
    cells: cells ?? [],
    suites: tried,
  };
}
