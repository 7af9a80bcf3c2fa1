// The packages of a repository: the one at its top, and those that it lists as workspaces.
import { entriesOf, field, readJson, readYaml, stringsOf } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";

export interface Package {
  /** Empty for the root; otherwise it ends with a slash. */
  readonly folder: string;
  readonly name: string;
  readonly manifest: unknown;
  readonly scripts: ReadonlyMap<string, string>;
  /** The names of its dependencies of every kind. */
  readonly dependencies: readonly string[];
}

export interface Workspace {
  readonly root: Package;
  readonly members: readonly Package[];
}

/** Null without a readable package.json at the top. */
export function workspaceOf(tree: Tree): Workspace | null {
  const root = packageAt(tree, "");
  if (root.manifest === null) return null;
  const patterns = [
    field(root.manifest, "workspaces"),
    field(root.manifest, "workspaces", "packages"),
    field(readYaml(tree, "pnpm-workspace.yaml"), "packages"),
  ].flatMap(stringsOf);
  const members = [...tree.keys()]
    .filter((path) => path.endsWith("/package.json") && !path.includes("node_modules/"))
    .map((path) => path.slice(0, -"package.json".length))
    .filter((folder) => isSelected(patterns, [folder]))
    .sort();
  return { root, members: members.map((folder) => packageAt(tree, folder)) };
}

export const hasMember = (tree: Tree, folder: string): boolean =>
  workspaceOf(tree)?.members.some((one) => one.folder === `${folder}/`) === true;

const dependencyKinds = [
  "dependencies",
  "devDependencies",
  "optionalDependencies",
  "peerDependencies",
];

export const dependenciesOf = (manifest: unknown) =>
  dependencyKinds.flatMap((kind) => entriesOf(field(manifest, kind)));

function packageAt(tree: Tree, folder: string): Package {
  const manifest = readJson(tree, `${folder}package.json`);
  const scripts = entriesOf(field(manifest, "scripts")).flatMap(([name, text]) =>
    typeof text === "string" && !text.includes("no test specified") ? [[name, text] as const] : [],
  );
  return {
    folder,
    name: stringsOf(field(manifest, "name"))[0] ?? "",
    manifest,
    scripts: new Map(scripts),
    dependencies: dependenciesOf(manifest).map(([name]) => name),
  };
}

/** Whether a pattern matches one of these names or folders, and no `!pattern` does. */
export function isSelected(patterns: readonly string[], names: readonly string[]): boolean {
  const parts = (path: string) => path.split("/").filter((one) => one !== "" && one !== ".");
  const hits = patterns.filter((pattern) =>
    names.some((name) => matchesParts(parts(pattern.replace(/^!/u, "")), parts(name))),
  );
  return hits.length > 0 && !hits.some((pattern) => pattern.startsWith("!"));
}

/** Glob matching, where `*` stays within a part and `**` is any number of parts. */
export const matchesParts = (pattern: readonly string[], parts: readonly string[]): boolean =>
  matches(pattern, parts, "**", (glob, part) =>
    matches(glob.split(""), part.split(""), "*", (one, other) => one === other),
  );

/** No regular expression: one made of a repository's pattern could take exponential time. */
function matches(
  pattern: readonly string[],
  items: readonly string[],
  star: string,
  fits: (wanted: string, item: string) => boolean,
): boolean {
  let reached = [true, ...items.map(() => false)];
  for (const wanted of pattern) {
    const first = reached.indexOf(true);
    if (first < 0) return false;
    reached = reached.map((_, i, before) =>
      wanted === star ? i >= first : before[i - 1] === true && fits(wanted, items[i - 1] ?? ""),
    );
  }
  return reached.at(-1) === true;
}
