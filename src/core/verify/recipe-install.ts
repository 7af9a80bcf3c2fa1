// The install that a recipe spells out. Its commands may call any package manager.
import { compilePattern } from "../checkout/pattern.ts";
import { offlineVariables, publicRegistries } from "../language/registries.ts";
import { supported } from "../language/table.ts";
import type { Install, InstallOptions, Tooling } from "../project/tooling.ts";
import type { Recipe } from "../recipe/recipe.ts";
import type { Tree } from "../tree.ts";

const prelude = (part: keyof NonNullable<Tooling["recipePrelude"]>): readonly string[] =>
  supported.flatMap(({ tooling }) => tooling?.recipePrelude?.[part] ?? []);

/** Lets every package manager in a command find the registry proxy. */
export const throughProxy = (command: string): string => [...prelude("proxy"), command].join("\n");

/** @param detected the installs that it replaces, whose manifests still decide the result. */
export function recipeInstall(
  { source, install }: Required<Pick<Recipe, "source" | "install">>,
  tree: Tree,
  scripts: InstallOptions["scripts"],
  detected: readonly Install[],
): Install {
  const off = scripts === false ? prelude("scriptsOff") : [];
  const script = (lines: readonly string[], command: string) =>
    [...prelude("always"), ...lines, "set -e", command].join("\n");
  // `scripts: true` gives scripts the registries, wherever the recipe runs them.
  const { download, build } =
    scripts === true
      ? { download: `(${install.download}\n)\n${install.build ?? ""}`, build: undefined }
      : install;
  // A name may be a pattern or a folder.
  const patterns = install.files
    .map((name) => name.replace(/^\.?\/|\/$/gu, ""))
    .flatMap((name) => [compilePattern(name), compilePattern(`${name}/**`)]);
  const named = [...tree.keys()].filter(
    (path) => install.files.includes(path) || patterns.some((matches) => matches(path)),
  );
  const refresh = detected.find((one) => one.refresh !== undefined)?.refresh;
  return {
    manager: "the recipe",
    source,
    shown: install.download,
    command: throughProxy(script(scripts === "offline" ? prelude("scriptsLater") : off, download)),
    ...(build !== undefined && { build: script(off, build) }),
    ...(refresh !== undefined && { refresh }),
    inputs: [...new Set([...named, ...detected.flatMap(({ inputs }) => inputs)])],
    registries: publicRegistries,
    programs: install.path ?? [],
    env: Object.fromEntries(Object.values(offlineVariables).flatMap((one) => Object.entries(one))),
  };
}
