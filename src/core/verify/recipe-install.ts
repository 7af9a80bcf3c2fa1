// The install that a recipe spells out. Its commands may call any package manager.
import { proxyOptions } from "../language/java/tooling/jvm.ts";
import { denoProxy } from "../language/javascript/tooling/deno.ts";
import { berryProxy, localHeaders, yarnPatience } from "../language/javascript/tooling/install.ts";
import { matchesParts } from "../language/javascript/tooling/workspace.ts";
import { offlineVariables, publicRegistries } from "../language/registries.ts";
import type { Install, InstallOptions } from "../project/tooling.ts";
import type { Recipe } from "../recipe/recipe.ts";
import type { Tree } from "../tree.ts";

/** Lets the package managers that do not read the usual variables find the registry proxy. */
export const throughProxy = (command: string): string =>
  [
    `export ${berryProxy} ${denoProxy} npm_config_audit=false npm_config_fund=false`,
    yarnPatience,
    "if command -v keytool >/dev/null; then",
    ...proxyOptions,
    'export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS $jvm -Daether.connector.http.useSystemProperties=true"',
    "fi",
    command,
  ].join("\n");

const noScripts =
  "export npm_config_ignore_scripts=true pnpm_config_ignore_scripts=true " +
  "YARN_ENABLE_SCRIPTS=0";
const noSourcePackages = "export PIP_ONLY_BINARY=:all: UV_NO_BUILD=1";

/** @param detected the installs that it replaces, whose manifests still decide the result. */
export function recipeInstall(
  { source, install }: Required<Pick<Recipe, "source" | "install">>,
  tree: Tree,
  scripts: InstallOptions["scripts"],
  detected: readonly Install[],
): Install {
  const off = scripts === false ? [noScripts, noSourcePackages] : [];
  const script = (lines: readonly string[], command: string) =>
    [`export ${localHeaders}`, ...lines, "set -e", command].join("\n");
  // `scripts: true` gives scripts the registries, wherever the recipe runs them.
  const { download, build } =
    scripts === true
      ? { download: `(${install.download}\n)\n${install.build ?? ""}`, build: undefined }
      : install;
  // A name may be a pattern or a folder.
  const patterns = install.files.map((name) => [
    ...name.split("/").filter((part) => part !== "" && part !== "."),
    "**",
  ]);
  const named = [...tree.keys()].filter((path) =>
    patterns.some((pattern) => matchesParts(pattern, path.split("/"))),
  );
  const refresh = detected.find((one) => one.refresh !== undefined)?.refresh;
  return {
    manager: "the recipe",
    source,
    shown: install.download,
    command: throughProxy(script(scripts === "offline" ? [noScripts] : off, download)),
    ...(build !== undefined && { build: script(off, build) }),
    ...(refresh !== undefined && { refresh }),
    inputs: [...new Set([...named, ...detected.flatMap(({ inputs }) => inputs)])],
    registries: publicRegistries,
    programs: install.path ?? [],
    env: Object.fromEntries(Object.values(offlineVariables).flatMap((one) => Object.entries(one))),
  };
}
