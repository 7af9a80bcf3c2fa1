// In a monorepo, each issue of a backlog has the project that it would have alone. The parent has
// one too, or the whole repository, and runs the tests of the others when it verifies again.
import {
  chooseProject,
  settingsFor,
  type ChosenProject,
} from "../../../core/config/monorepo-projects.ts";
import type { Config } from "../../../core/config/settings.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Started } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Tree } from "../../../core/tree.ts";
import type { Backlog, BacklogIssue } from "../model.ts";

/** Null for none. An issue may be about to create its folder. `error` is an unescaped clause. */
function projectOf(
  config: Config,
  tree: Tree,
  { issue, labels = [] }: BacklogIssue,
): Result<ChosenProject | null, string> {
  const chosen = chooseProject(config, tree, { ...issue, labels });
  if (chosen.ok) return chosen;
  if (chosen.error.kind === "no folder") return ok(null);
  return no(
    chosen.error.kind === "unknown"
      ? `the settings do not have its project, ${chosen.error.choice.value.slice(0, 100)}`
      : "it names more than one project",
  );
}

/** The first issue's project, if all have one. Nobody then needs tests for the whole repository. */
export function leadingProject(config: Config, tree: Tree, { issues }: Backlog) {
  const [first, ...rest] = issues.map((one) => projectOf(config, tree, one));
  const isChosen = first?.ok && first.value && rest.every((one) => !one.ok || one.value);
  return isChosen && first.value ? ({ ...first.value, by: "parts" } as const) : null;
}

/** Null where the part has the project of its parent. `error` is an unescaped clause. */
export function otherProjectOf(started: Started, tree: Tree, part: BacklogIssue) {
  // On a command line, one choice or test command is meant for the whole series.
  if (started.testSource || (started.project && !started.topSettings)) return ok(null);
  const chosen = projectOf(started.config, tree, part);
  return chosen.ok && chosen.value?.name === started.project?.name ? ok(null) : chosen;
}

/** The terms of a run in another project. Its budget stays. */
export function inProject(started: Started, project: ChosenProject): Started {
  const { detectsTests: _ofOther, config: own, topSettings, ...rest } = started;
  const { recipe: _ofOtherToo, ...withoutRecipe } = own;
  const top = topSettings ? { ...withoutRecipe, ...topSettings } : own;
  const config = { ...settingsFor(top, project), budget: own.budget };
  const detects = started.sandboxed && config.test === null;
  return { ...rest, project, config, ...(detects && { detectsTests: true }) };
}

/** The run with the tests of a finished part; null if these are its own. */
export function withTestsOfPart(run: Run, i: number): Run | null {
  const { project, view } = run.units[i]?.child ?? {};
  const findings = view?.result?.findings;
  if (!project || !findings) return null;
  return {
    ...run,
    started: inProject(run.started, project),
    baseTests: { kind: "usable", findings },
  };
}

/** The same, once for each other project that has merged work. */
export function withTestsOfOtherProjects(run: Run): readonly Run[] {
  const all = run.units.flatMap(({ phase, skipped }, i) =>
    phase.kind === "merged" && !skipped ? (withTestsOfPart(run, i) ?? []) : [],
  );
  return [...new Map(all.map((one) => [one.started.project?.name, one])).values()];
}
