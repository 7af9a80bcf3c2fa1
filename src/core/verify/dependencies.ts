// The installs and toolchains of a job: the repository's, or those of one project's folder.
import { packagingOf } from "../../features/new-packages/model.ts";
import { supportAt, supported } from "../../languages/table.ts";
import { inFolder, isInFolder, pathIn, subtree, upFrom } from "../../languages/folder.ts";
import type { Install, ToolchainNeed, Tooling } from "../../languages/tooling.ts";
import { parseStoredPath, type Path, type Tree } from "../tree.ts";
import { recipeInstall } from "./recipe-install.ts";
import type { Project } from "./sandbox-port.ts";

interface Dependencies {
  readonly tooling: Tooling;
  /** Where they are installed from; "" is the top. */
  readonly folder: string;
  /** With commands and paths for the top of the tree. */
  readonly installs: readonly Install[];
  readonly toolchains: readonly ToolchainNeed[];
}

type Scope = Pick<Project, "manifests" | "install" | "folder" | "recipe">;

const known = new WeakMap<Tree, { options: string; installs: readonly Install[] }>();

/** The recipe's install, or else the detected ones. Asked for every job, so a tree is read once. */
export function installsOf(project: Scope): readonly Install[] {
  const { manifests, install, folder, recipe } = project;
  const options = JSON.stringify([install.scripts, folder, recipe?.source, recipe?.install]);
  const earlier = known.get(manifests);
  if (earlier?.options === options) return earlier.installs;
  const detected = dependenciesOf(project).flatMap((one) => one.installs);
  const installs = recipe?.install
    ? [recipeInstall({ ...recipe, install: recipe.install }, manifests, install.scripts, detected)]
    : detected;
  known.set(manifests, { options, installs });
  return installs;
}

/** What is detected, by language. A project gets nothing of a language that it does not use. */
export function dependenciesOf(project: Scope): readonly Dependencies[] {
  const { manifests, folder: own = "" } = project;
  const { scripts } = project.install;
  const install = project.recipe ? { scripts } : { scripts: scripts === true, usesOnlyNode: true };
  const trees = new Map(upFrom(own).map((folder) => [folder, subtree(manifests, folder)]));
  return supported.flatMap((support) => {
    const { tooling } = support;
    if (!tooling) return [];
    const places = [...trees].map(([folder, tree]) => ({
      tooling,
      tree,
      folder,
      installs: tooling.installs?.(tree, install) ?? [],
      toolchains: tooling.toolchains?.(tree, install) ?? [],
    }));
    const nearest =
      places.find(({ installs }) => installs.length > 0) ??
      places.find(({ toolchains }) => toolchains.length > 0) ??
      places[0];
    const isUsed = () =>
      [...manifests.keys()].some((path) => isInFolder(own, path) && supportAt(path) === support);
    if (!nearest || (nearest.folder !== own && !isUsed())) return [];
    const workspace = places.find(
      ({ folder, tree }) =>
        folder.length < nearest.folder.length &&
        tooling.hasMember?.(tree, pathIn(folder, nearest.folder)),
    );
    const { folder, installs, toolchains } = workspace ?? nearest;
    // A version file often stands only at the top.
    const versioned = (need: ToolchainNeed): ToolchainNeed =>
      [need, ...places.flatMap((place) => place.toolchains)].find(
        ({ program, version }) => program === need.program && version !== null,
      ) ?? need;
    return {
      tooling,
      folder,
      installs: installs.map((one) => placed(one, folder)),
      toolchains: toolchains.map(versioned),
    };
  });
}

/** The folder whose install a package in this manifest belongs to. */
export function homeOf(project: Scope, manifest: Path): string {
  const { tooling } = supported.find((one) => one.packaging === packagingOf(manifest)) ?? {};
  return dependenciesOf(project).find((one) => one.tooling === tooling)?.folder ?? "";
}

/** Where the sandbox has the tree. */
const top = /^\/w(?=\/)/u;

function placed(install: Install, folder: string): Install {
  if (folder === "") return install;
  const { command, build, precompile, refresh, source, inputs, programs, env } = install;
  return {
    ...install,
    command: inFolder(folder, command),
    ...(build !== undefined && { build: inFolder(folder, build) }),
    ...(precompile !== undefined && { precompile: inFolder(folder, precompile) }),
    ...(refresh !== undefined && { refresh: inFolder(folder, refresh) }),
    source: `${folder}/${source}`,
    inputs: inputs.flatMap((path) => parseStoredPath(`${folder}/${path}`) ?? []),
    programs: programs.map((path) => (path.startsWith("~/") ? path : `${folder}/${path}`)),
    env: Object.fromEntries(
      Object.entries(env).map(([name, value]) => [name, value.replace(top, () => `/w/${folder}`)]),
    ),
  };
}
