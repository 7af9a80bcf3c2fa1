// The install that a recipe spells out. Its commands may call any package manager.
import { compilePattern } from "../checkout/pattern.ts";
import { offlineVariables, publicRegistries } from "../../languages/registries.ts";
import { languageOf, supported } from "../../languages/table.ts";
import type { Install, InstallOptions, Tooling } from "../../languages/tooling.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { protectedPath } from "../red-flags/paths.ts";
import type { Tree } from "../tree.ts";

const prelude = (part: keyof NonNullable<Tooling["recipePrelude"]>): readonly string[] =>
  supported.flatMap(({ tooling }) => tooling?.recipePrelude?.[part] ?? []);

/** Lets every package manager in a command find the registry proxy. */
export const throughProxy = (command: string): string => [...prelude("proxy"), command].join("\n");

/** A syntax error in every language. */
const hiddenCodeMark = ") Quorum hides this code from the install (";

/** Not every runner shows the line of a syntax error. */
export const mayShowHiddenCode = (output: string): boolean =>
  output.includes(hiddenCodeMark) || /SyntaxError|cannot import name/u.test(output);

export const hiddenCodeAdvice =
  "The recipe's install does not get the repository's code, so that tests never run an old copy " +
  "of it. Build that code before the tests, install it as editable, and name each script that " +
  "the install runs in `install.files`.";

const versionFile = /(?:^|\/)_*(?:version|about)_*\.\w+$/u;
const emptyModule = `"${hiddenCodeMark}"\ndef __getattr__(_): raise AttributeError(__doc__)\n`;
const versionLine = /^__version__\b[^=\n]*= *(["'])[^"'\n]+\1/mu;

/**
 * An install is kept for jobs on changed trees, so it must not be able to copy or compile code that
 * agents change. An editable install reads only the package's version, and perhaps its docstring.
 */
function withoutCode(tree: Tree, shown: ReadonlySet<string>): Tree {
  const hidden = new Map(tree);
  for (const [path, entry] of tree) {
    if (languageOf(path) === null || !entry.mode.startsWith("100")) continue;
    if (shown.has(path) || protectedPath(path) || versionFile.test(path)) continue;
    const version = typeof entry.content === "string" && versionLine.exec(entry.content)?.[0];
    const content = version ? `${emptyModule}${version}\n` : `${hiddenCodeMark}\n`;
    hidden.set(path, { ...entry, content });
  }
  return hidden;
}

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
  const manifests = detected.flatMap(({ inputs }) => inputs);
  const refresh = detected.find((one) => one.refresh !== undefined)?.refresh;
  return {
    manager: "the recipe",
    source,
    shown: install.download,
    command: throughProxy(script(scripts === "offline" ? prelude("scriptsLater") : off, download)),
    ...(build !== undefined && { build: script(off, build) }),
    ...(refresh !== undefined && { refresh }),
    inputs: [...new Set([...named, ...manifests])],
    tree: withoutCode(tree, new Set([...install.files, ...manifests])),
    registries: publicRegistries,
    programs: install.path ?? [],
    env: Object.fromEntries(Object.values(offlineVariables).flatMap((one) => Object.entries(one))),
  };
}
