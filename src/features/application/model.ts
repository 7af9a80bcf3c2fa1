// Applications: what is known of how one starts, and the pictures of a change.
import { z } from "zod";
import { recipeForTree } from "../../core/verify/recipe-for-tree.ts";
import { portOf, type Recipe } from "../../core/recipe/recipe.ts";
import type { Tree } from "../../core/tree.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import { applicationShape, type Application } from "./settings.ts";

/** Ubuntu's package only starts a snap, and GitHub's ARM runners have no other Chromium. */
export const chromiumAdvice =
  "In GitHub Actions, use an x64 runner such as `ubuntu-24.04`. On Debian, run " +
  "`apt-get install chromium`. Ubuntu's package is a snap, which jobs cannot start, so use " +
  "Quorum's image there.";

export const searchShape = z.object({
  /** The digest of the files and settings that it depends on. */
  inputs: z.string(),
  /** It has passed the fixed check. */
  application: applicationShape.exactOptional(),
  /** Why agents see no page. It may quote the setup agent. */
  because: z.string().exactOptional(),
  /** The cause lies in the machine or the budget, so a later run tries again. */
  isPassing: z.literal(true).exactOptional(),
});

/** What a run has found out about its application. Journals store it. */
export type Search = z.output<typeof searchShape>;

/** The project of the jobs in which the application can run. */
export function withApplication(project: SandboxProject, application: Application): SandboxProject {
  const { toolchains, packages = [], services = [], install } = application;
  const tested = project.recipe;
  const others = tested?.services?.filter((one) => !services.map(portOf).includes(portOf(one)));
  const recipe: Recipe = {
    source: "the application's recipe",
    ...tested,
    ...(toolchains && { toolchains: { ...tested?.toolchains, ...toolchains } }),
    ...(packages[0] && { packages: [...new Set([...(tested?.packages ?? []), ...packages])] }),
    ...(services[0] && { services: [...(others ?? []), ...services] }),
    ...(install && { install }),
    hasScenes: true,
  };
  return { ...project, recipe };
}

/** The same for a tree that may have outdated the application's versions or its install. */
export const withApplicationOf = (
  tree: Tree,
  project: SandboxProject,
  application: Application,
  { application: chosen }: { readonly application?: Application | undefined },
): SandboxProject =>
  withApplication(project, recipeForTree(application, project.base.tree, project, tree, chosen));
