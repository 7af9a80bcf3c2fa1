// The project of a monorepo that an issue chooses, by name or by its paths, and the settings that
// apply to it.
import { inFolder, isInFolder } from "../../languages/manifests.ts";
import { isDocument } from "../context/documents.ts";
import { no, ok, type Result } from "../kernel.ts";
import { sanitize } from "../text/sanitize.ts";
import type { Tree } from "../tree.ts";
import { choiceIn, type ChoosingIssue, type IssueChoice } from "./base-line-and-label.ts";
import type { Config } from "./settings.ts";

type ProjectSettings = NonNullable<Config["projects"]>[string];

export interface ChosenProject extends ProjectSettings {
  readonly name: string;
  /** `parts`: it is that of the first issue of a backlog. */
  readonly by: IssueChoice["by"] | "paths" | "parts";
}

/** The settings of the repository that a project may replace. */
export type TopSettings = Pick<Config, "setup" | "test" | "recipe">;

export const topSettingsOf = ({ setup, test, recipe }: Config): TopSettings => ({
  setup,
  test,
  ...(recipe && { recipe }),
});

type Issue = ChoosingIssue & { readonly title: string };

export type ProjectRefusal =
  | { readonly kind: "contradiction"; readonly choices: readonly [IssueChoice, IssueChoice] }
  | { readonly kind: "unknown"; readonly choice: IssueChoice; readonly known: readonly string[] }
  | { readonly kind: "no folder"; readonly project: ChosenProject };

/** Null for the whole repository. Without `projects`, lines and labels mean something else. */
export function chooseProject(
  config: Config,
  tree: Tree,
  issue: Issue,
): Result<ChosenProject | null, ProjectRefusal> {
  if (Object.keys(config.projects ?? {}).length === 0) return ok(null);
  const choice = choiceIn("project", issue);
  if (!choice.ok) return no({ kind: "contradiction", choices: choice.error });
  return choice.value
    ? projectNamed(config, tree, choice.value)
    : ok(projectByPaths(config, tree, issue));
}

export function projectNamed(
  { projects = {} }: Config,
  tree: Tree,
  choice: IssueChoice,
): Result<ChosenProject, ProjectRefusal> {
  const wanted = choice.value.toLowerCase();
  const found = Object.entries(projects).find(([name]) => name.toLowerCase() === wanted);
  if (!found) return no({ kind: "unknown", choice, known: Object.keys(projects) });
  const project = { ...found[1], name: found[0], by: choice.by };
  const exists = [...tree.keys()].some((path) => isInFolder(project.path, path));
  return exists ? ok(project) : no({ kind: "no folder", project });
}

/** The one project that holds existing paths which the issue names. */
function projectByPaths({ projects = {} }: Config, tree: Tree, issue: Issue): ChosenProject | null {
  const existing = new Set(
    [...tree.keys()].flatMap((path) => [path, ...[...path.matchAll(/\//gu)].map(upTo(path))]),
  );
  const deepestFirst = Object.entries(projects).sort(
    ([, a], [, b]) => b.path.length - a.path.length,
  );
  const text = `${issue.title}\n${sanitize(issue.body).text}`.replaceAll("\\", "/");
  const found = (text.match(/[\p{L}\p{N}_.@+/-]{3,300}/gu) ?? []).flatMap((word) => {
    // Links and stack traces have more before the path. One word alone is no path.
    const parts = word.replace(/[./]+$/u, "").split("/");
    const tails = parts.slice(0, -1).map((_, i) => parts.slice(i).join("/"));
    const path = tails.find((one) => existing.has(one));
    return deepestFirst.filter(([, one]) => path && isInFolder(one.path, `${path}/`)).slice(0, 1);
  });
  const [first, second] = new Set(found);
  return first && !second ? { ...first[1], name: first[0], by: "paths" } : null;
}

/** The innermost project that holds all of a change but its documents; null for none. */
export function projectHolding(
  config: Config,
  tree: Tree,
  changed: readonly string[],
): ChosenProject | null {
  const paths = changed.filter((path) => !isDocument(path));
  const [name] = Object.entries(config.projects ?? {})
    .filter(([, one]) => paths.length > 0 && paths.every((path) => isInFolder(one.path, path)))
    .toSorted(([, a], [, b]) => b.path.length - a.path.length)
    .map(([key]) => key);
  const found = name && projectNamed(config, tree, { value: name, by: "option" });
  return found && found.ok ? { ...found.value, by: "paths" } : null;
}

const upTo = (path: string) => (slash: RegExpExecArray) => path.slice(0, slash.index);

/** A run's settings: those of the repository, except where the project has its own. */
export function settingsFor(config: Config, project: ChosenProject | null): Config {
  if (project === null) return config;
  const { path, setup, test, budget, recipe } = project;
  return {
    ...config,
    ...(recipe && { recipe: { ...config.recipe, ...recipe } }),
    setup: setup === undefined ? config.setup : inFolder(path, setup),
    test: test === undefined ? config.test : inFolder(path, test),
    budget: {
      ...config.budget,
      runUsd: budget?.runUsd ?? config.budget.runUsd,
      unitUsd: budget?.unitUsd ?? config.budget.unitUsd,
      runTokens: budget?.runTokens ?? config.budget.runTokens,
      unitTokens: budget?.unitTokens ?? config.budget.unitTokens,
    },
  };
}
