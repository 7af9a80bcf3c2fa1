// Reads the versions of toolchains from the files in which a repository names them.
import type { Tree } from "../core/tree.ts";
import { field, readText, readToml, stringsOf } from "./manifests.ts";
import type { ToolchainNeed } from "./tooling.ts";

/** A file, and the version that it names, if any. */
type StatedVersion = readonly [source: string, version: string | undefined];

/** @param pattern finds the version, as its first group. */
export const matchIn = (tree: Tree, source: string, pattern: RegExp): StatedVersion => [
  source,
  pattern.exec(readText(tree, source) ?? "")?.[1],
];

export function firstVersionOf(places: readonly StatedVersion[]): ToolchainNeed["version"] {
  const [source = "", range] = places.find(([, version]) => version !== undefined) ?? [];
  return range === undefined ? null : { range, source };
}

/** In the order in which mise prefers them. */
const miseFiles = [
  "mise.toml",
  ".mise.toml",
  "mise/config.toml",
  ".mise/config.toml",
  ".config/mise.toml",
  ".config/mise/config.toml",
];

/**
 * The file in which mise or asdf pins a tool, and the part of its first version that matters.
 * @param names the tool's names in those files.
 * @param release finds that part, as its first group.
 */
export function pinnedVersionOf(
  tree: Tree,
  names: readonly string[],
  release: RegExp,
): StatedVersion {
  const inMise = miseFiles.flatMap((source) => {
    const tools = field(readToml(tree, source), "tools");
    const [pin] = names.flatMap((name) => field(tools, name) ?? field(tools, `core:${name}`) ?? []);
    return stringsOf(field(pin, "version") ?? pin).map((version) => [source, version] as const);
  });
  const inAsdf = (readText(tree, ".tool-versions") ?? "").split("\n").flatMap((line) => {
    const [name = "", version = ""] = line.trim().split(/\s+/u);
    return names.includes(name) ? [[".tool-versions", version] as const] : [];
  });
  const [source, version] = inMise[0] ?? inAsdf[0] ?? ["", ""];
  return [source, release.exec(version)?.[1]];
}
