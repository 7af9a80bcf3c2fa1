// How PHP repositories are tested. Composer packages are not installed.
import semver from "semver";
import type { Tree } from "../../core/tree.ts";
import { field, hasFile, readJson } from "../manifests.ts";
import type { ToolchainNeed, Tooling } from "../tooling.ts";

const settingsOf = (tree: Tree): string | undefined =>
  ["phpunit.xml", "phpunit.dist.xml", "phpunit.xml.dist"].find((name) => hasFile(tree, name));

/** A `composer.json` that does not require PHP often only publishes a library for browsers. */
function toolchains(tree: Tree): readonly ToolchainNeed[] {
  const required = field(readJson(tree, "composer.json"), "require", "php");
  if (typeof required !== "string" && settingsOf(tree) === undefined) return [];
  // Composer also writes "or" as one bar, and "and" as a comma. Its ~8.1 allows 8.2.
  const range = String(required)
    .replace(/ *\|+ */gu, " || ")
    .replace(/ *, */gu, " ")
    .replace(/~(?=\d+\.\d+(?![.\d]))/gu, "^");
  const version = semver.validRange(range) === null ? null : { range, source: "composer.json" };
  return [{ program: "php", version }];
}

export const tooling: Tooling = {
  toolchains,
  testCandidates(tree) {
    const source = settingsOf(tree);
    if (source === undefined) return [];
    const shown = hasFile(tree, "vendor/bin/phpunit") ? "php vendor/bin/phpunit" : "phpunit";
    const command = `${shown} --log-junit /tmp/phpunit.xml; r=$?; cat /tmp/phpunit.xml; exit $r`;
    return [{ kind: "runner settings", source, shown, command, build: null }];
  },
};
