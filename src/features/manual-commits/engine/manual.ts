// Red flags on manual changes: the rules for agents, with tests and code judged apart.
import { proversOf } from "../../proofs/model/provers.ts";
import { pathsOf } from "../../../core/brief/plan.ts";
import { unitText } from "../../../core/brief/text.ts";
import { switchesOf, unitLinesMax } from "../../../core/config/config.ts";
import { assert } from "../../../core/kernel.ts";
import type { Syntax } from "../../../core/patch/syntax.ts";
import { flagChange } from "../../../core/red-flags/judge.ts";
import { isTestPath } from "../../../core/red-flags/paths.ts";
import { withChanges } from "../../../core/tree.ts";
import type { Agents } from "../../../engine/agents/agents.ts";
import { issueWithMaterial } from "../../../engine/agents/assignment.ts";
import { unitSpecText } from "../../specification/run/shown.ts";

/** Unlike an agent, a person may change both tests and code. A flag may be raised for each. */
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
      provers: proversOf(run.started.config),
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
