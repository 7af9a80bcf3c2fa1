// How PHP repositories are tested. Composer packages are not installed.
import type { Tree } from "../../core/tree.ts";
import { parseStrictJson, type ManifestFormat } from "../editable-manifests.ts";
import { hasFile } from "../manifests.ts";
import type { Tooling } from "../tooling.ts";

const settingsOf = (tree: Tree): string | undefined =>
  ["phpunit.xml", "phpunit.dist.xml", "phpunit.xml.dist"].find((name) => hasFile(tree, name));

export const editableManifests: readonly ManifestFormat[] = [
  {
    file: "composer.json",
    parse: parseStrictJson,
    editable: new Set(["autoload/psr-4", "bin", "archive", "description", "keywords"]),
  },
];

export const tooling: Tooling = {
  toolchains: (tree) => (settingsOf(tree) === undefined ? [] : [{ program: "php", version: null }]),
  testCandidates(tree) {
    const source = settingsOf(tree);
    if (source === undefined) return [];
    const shown = hasFile(tree, "vendor/bin/phpunit") ? "php vendor/bin/phpunit" : "phpunit";
    const command = `${shown} --log-junit /tmp/phpunit.xml; r=$?; cat /tmp/phpunit.xml; exit $r`;
    return [{ kind: "runner settings", source, shown, command, build: null }];
  },
};
