// The version of Node.js that a repository names.
import { field, hasFile, readJson, readText, readToml, stringsOf } from "../manifests.ts";
import type { ToolchainNeed } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";

/** The initials of the long-term releases: Argon is 4, Boron is 6, and so on. */
const initials = "abcdefghijklmnopqrstuvwxyz";

/** Files that pin a version come before the ranges that the package supports. */
export function toolchains(tree: Tree): readonly ToolchainNeed[] {
  if (!hasFile(tree, "package.json")) return [];
  const manifest = readJson(tree, "package.json");
  const matched = (file: string, pattern = /^[ \t]*([^#\s]+)/mu) =>
    [file, pattern.exec(readText(tree, file) ?? "")?.[1]] as const;
  const named = [
    matched(".nvmrc"),
    matched(".node-version"),
    matched(".tool-versions", /^node(?:js)?[ \t]+(\S+)/mu),
    ["mise.toml", field(readToml(tree, "mise.toml"), "tools", "node")],
    ["volta in package.json", field(manifest, "volta", "node")],
    ["engines in package.json", field(manifest, "engines", "node")],
    ["a workflow", oldestInWorkflows(tree)],
  ] as const;
  const [version = null] = named.flatMap(([source, value]) => {
    const range = rangeOf(stringsOf(value)[0] ?? "");
    return range === null ? [] : [{ range, source }];
  });
  return [{ program: "node", version }];
}

/** Workflows may test on several versions; anything from the oldest on will do. */
function oldestInWorkflows(tree: Tree): string | undefined {
  const majors = [...tree.keys()]
    .filter((path) => /^\.github\/workflows\/[^/]+\.ya?ml$/u.test(path))
    .flatMap((path) => readText(tree, path)?.match(/^[ -]*node(?:-version)?:[^#$\n]*/gmu) ?? [])
    .flatMap((line) => line.match(/(?<=[ "'[,v])\d+/gu) ?? [])
    .map(Number);
  return majors.length === 0 ? undefined : `>=${majors.reduce((a, b) => Math.min(a, b))}`;
}

/** Null for aliases that move, such as `lts/*` and `stable`. */
function rangeOf(text: string): string | null {
  const initial = /^lts\/([a-z])/u.exec(text.toLowerCase())?.[1];
  if (initial !== undefined) return String(4 + 2 * initials.indexOf(initial));
  return /^[v^~<>= ]*\d/u.test(text) ? text.replace(/^v/u, "") : null;
}
