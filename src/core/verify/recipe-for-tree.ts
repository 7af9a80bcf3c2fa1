// A recipe is written for the base. Where a change outdates a part of it, that part gives way to
// what the changed manifests say.
import semver from "semver";
import { compilePattern } from "../checkout/git-patterns.ts";
import { pathsReplaced, type Tree } from "../tree.ts";
import { dependenciesOf } from "./dependencies.ts";
import type { SandboxProject } from "./sandbox-port.ts";
import type { Recipe, RecipeFields } from "../recipe/recipe.ts";

type Fields = Pick<Recipe, "toolchains" | "install">;

/**
 * @param base the tree that the recipe was found for.
 * @param project with the manifests of `tree`.
 * @param chosen the recipe of the settings, whose fields always stay.
 */
export function recipeForTree<Own extends Fields>(
  recipe: Own,
  base: Tree,
  project: SandboxProject,
  tree: Tree,
  chosen: RecipeFields | undefined,
): Own {
  const { install, ...rest } = recipe;
  const keepsInstall = install && (chosen?.install || !lacksFile(install, base, tree));
  const mayMove = recipe.toolchains && !chosen?.toolchains && project.manifests !== base;
  return {
    ...rest,
    ...(mayMove && { toolchains: followManifests(recipe.toolchains ?? {}, base, project) }),
    ...(keepsInstall && { install }),
  } as Own;
}

/** Whether the tree has lost a file that the install names. */
function lacksFile(install: NonNullable<Recipe["install"]>, base: Tree, tree: Tree): boolean {
  const deleted = pathsReplaced(base, tree).filter((path) => !tree.has(path));
  if (deleted.length === 0) return false;
  const words = `${install.download} ${install.build ?? ""}`
    .split(/[\s"'=;&|()<]+/u)
    .map((word) => word.replace(/^(?:\.|\/w)\//u, ""));
  // A pattern or a folder still serves while any of its files is left.
  const isGone = (name: string): boolean => {
    const patterns = [compilePattern(name), compilePattern(`${name}/**`)];
    const isNamed = (path: string) => patterns.some((matches) => matches(path));
    return deleted.some(isNamed) && !tree.keys().some(isNamed);
  };
  return deleted.some((path) => words.includes(path)) || install.files.some(isGone);
}

/** Only a version that the change states anew counts: the recipe may overrule the base's. */
function followManifests(
  toolchains: Readonly<Record<string, string>>,
  base: Tree,
  project: SandboxProject,
) {
  const needsIn = (manifests: Tree) =>
    dependenciesOf({ ...project, manifests }).flatMap((one) => one.toolchains);
  const [before, after] = [needsIn(base), needsIn(project.manifests)];
  const followed = Object.entries(toolchains).map(([program, pinned]) => {
    const [old, now] = [before, after].map((all) => all.find((one) => one.program === program));
    const wanted = (["version", "required"] as const).flatMap((key) =>
      now?.[key] && now[key].range !== old?.[key]?.range ? now[key].range : [],
    );
    return [program, wanted.reduce(moveInto, pinned)] as const;
  });
  return Object.fromEntries(followed);
}

/**
 * What both allow, or else the oldest line that is wanted, because the locked packages may not
 * build on the newest. With "*", the manifests choose.
 */
function moveInto(pinned: string, wanted: string): string {
  const [old, least] = [pinned, wanted].map(
    (range) => semver.validRange(range) && semver.minVersion(range),
  );
  if (pinned === "*" || !old || !least) return "*";
  const line = least.major === old.major ? `${least.major}.${least.minor}` : `${least.major}`;
  return intersect(pinned, wanted) || intersect(line, wanted) || "*";
}

/** In the form that recipes allow; empty if no version is in both. */
function intersect(one: string, other: string): string {
  const optionsOf = (range: string) =>
    new semver.Range(range).set.map((all) => all.map(({ value }) => value.replace(/-0$/u, "")));
  return optionsOf(one)
    .flatMap((own) =>
      optionsOf(other).map((its) => [...new Set([...own, ...its])].join(" ").trim()),
    )
    .filter((range) => semver.minVersion(range) !== null)
    .join(" || ");
}
