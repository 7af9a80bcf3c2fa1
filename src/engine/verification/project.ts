// The project of a sandbox job, which decides its toolchains and dependencies.
import { installSettings, type Config } from "../../core/config/config.ts";
import { assert } from "../../core/kernel.ts";
import type { Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import type { Tree } from "../../core/tree.ts";
import type { Project } from "../../core/verify/sandbox-port.ts";
import { manifestsFor } from "../tree/prepared.ts";
import type { Trees } from "../tree/trees.ts";

/** The project of every job that a run starts on a tree. */
export async function projectOf(run: Run, trees: Trees, of: Tree): Promise<Project> {
  const { repository, base, config, project: chosen } = run.started;
  assert(repository !== null, "a run with a sandbox has a repository");
  // A pull request that is kept up to date needs the dependencies of the base that it has.
  const { review, amendments } = run;
  const head = (review?.update ?? amendments?.merges)?.base ?? review?.base?.common ?? base.head;
  const tree = await trees.at(run, head);
  const recipe = run.findings?.recipe ?? run.started.inheritedRecipe;
  const project = {
    ...baseProject(repository, { head, tree }, config, chosen?.path),
    ...(recipe && { recipe }),
  };
  const manifests = manifestsFor(run, tree, of);
  if (manifests !== tree) return { ...project, manifests };
  // A run from before toolchain detection keeps the Node that its recorded results come from.
  if (run.baseTests === "passed" && !run.findings && !run.withoutCode)
    return { ...project, usesOwnNode: true };
  return run.findings?.withoutInstall ? withoutInstall(project) : project;
}

/** A project that installs from its base commit. */
export function baseProject(
  { owner, name }: NonNullable<Started["repository"]>,
  base: Project["base"],
  config: Config,
  folder?: string,
): Project {
  const [id, install] = [`${owner}/${name}`, installSettings(config)];
  return { id, base, manifests: base.tree, install, ...(folder !== undefined && { folder }) };
}

export const withoutInstall = (project: Project): Project => ({
  ...project,
  install: { ...project.install, enabled: false },
});
