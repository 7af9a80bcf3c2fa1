// The entry points of JavaScript and TypeScript packages, and the file behind each on either side.
import { textAt, type Tree } from "../../core/tree.ts";
import { entriesOf, field, hasFile, readJson, readText, stringsOf } from "../manifests.ts";
import { joinInRepository } from "../modules.ts";
import type { ChangedFiles, PublicModuleFinder, PublicName } from "../public-names.ts";
import { withFiles } from "../supervisor.ts";
import { isCode, packagesOf, sourceAt } from "./modules.ts";
import { javascriptHarness, javascriptProgram } from "./scripts.ts";

type Package = ReturnType<typeof packagesOf>[number];

const entriesMax = 60;

export const findPublicModules: PublicModuleFinder = (change) => {
  const { base, head } = change;
  const paths = change.paths.filter((path) => isCode(path) || path.endsWith("package.json"));
  const packages = packagesOf(base);
  const byOwner = Map.groupBy(paths, (path) => packages.find((one) => path.startsWith(one.folder)));
  const entries = [...byOwner]
    .flatMap(([one, own]) =>
      one && isLibrary(base, one) ? findEntries(one, { base, head, paths: own }) : [],
    )
    .slice(0, entriesMax);
  const [first] = paths;
  if (!first || entries.length === 0) return null;

  const plain = javascriptHarness(paths.find(isCode) ?? first, base);
  // Without a file, Node's own error says why the import fails.
  const importIn = (tree: Tree, module: string): string =>
    entries.find((one) => one.module === module)?.fileIn(tree) ?? module;
  const hidden = privateMembersIn(paths.map((path) => textAt(base, path)).join("\n"));
  return {
    job(tree) {
      const plan = entries.map(({ module }) => [module, importIn(tree, module)]);
      return {
        tree: withFiles(tree, { ".quorum-names.json": JSON.stringify(plan) }),
        command: javascriptProgram("names"),
        programs: ["javascript"],
      };
    },
    harness: {
      ...plain,
      job: (tree, script) =>
        plain.job(
          tree,
          script.replace(/(?<=^import .* from ")[^"]*/gmu, (module) => importIn(tree, module)),
        ),
    },
    callFor,
    standingOf: ({ keys }) =>
      keys.slice(1).some((key) => hidden.has(key)) ? "private" : "declared",
  };
};

const manifestOf = (tree: Tree, { folder }: Package) => readJson(tree, `${folder}package.json`);

/** `npm init` gives applications a `main` too, so what is started needs another sign of users. */
function isLibrary(tree: Tree, one: Package): boolean {
  const manifest = manifestOf(tree, one);
  const has = (...keys: string[]): boolean => field(manifest, ...keys) !== undefined;
  if (field(manifest, "private") === true || /(?:^|\/)(?:examples?|fixtures)\//u.test(one.folder)) {
    return false;
  }
  const isStarted = has("scripts", "start") || (has("bin") && !has("main"));
  return !isStarted || ["exports", "module", "types", "files"].some((key) => has(key));
}

function findEntries(own: Package, { base, head, paths }: ChangedFiles) {
  const later = packagesOf(head);
  const successor =
    later.find(({ name, folder }) => name === own.name && folder === own.folder) ??
    later.find(({ name }) => name === own.name) ??
    later.find(({ folder }) => folder === own.folder);
  // A tree with one edit undone may have the package in either place.
  const locate = (tree: Tree, subpath: string) =>
    locateEntry(tree, tree !== base && successor ? successor : own, subpath);
  return subpathsOf(base, own, paths).flatMap((subpath) => {
    const [before, after] = [locate(base, subpath), locate(head, subpath)];
    if (!before?.source) return [];
    // The source is only a guess at what a build makes, and must not hide that a file has moved.
    const isCommitted = before.target === before.source && before.target === after?.target;
    const usesTarget = isCommitted || (after !== null && !after.source);
    const fileIn = (tree: Tree): string | null => {
      const found = locate(tree, subpath);
      return found && `./${usesTarget ? found.target : (found.source ?? found.target)}`;
    };
    return { module: (own.name || ".") + subpath.slice(1), fileIn };
  });
}

/** By subpath, such as `./utils`; null for a package without `exports`. */
export function exportsOf(manifest: unknown): ReadonlyMap<string, unknown> | null {
  const exports = field(manifest, "exports") ?? null;
  const subpaths = entriesOf(exports).filter(([key]) => key.startsWith("."));
  return exports === null ? null : new Map(subpaths.length > 0 ? subpaths : [[".", exports]]);
}

const targetsIn = (value: unknown): readonly string[] =>
  typeof value === "string"
    ? [value]
    : entriesOf(value).flatMap(([key, one]) =>
        /^(?:types|browser)$/u.test(key) ? [] : targetsIn(one),
      );

/** Without `exports`, any file can be imported, but only those in the README are offered. */
function subpathsOf(tree: Tree, own: Package, paths: readonly string[]): readonly string[] {
  const exports = exportsOf(manifestOf(tree, own));
  if (exports === null) {
    const readme =
      readText(tree, `${own.folder}README.md`) ?? readText(tree, `${own.folder}readme.md`);
    const named = (readme ?? "").split(/["']/u).filter((one) => one.startsWith(`${own.name}/`));
    return [...new Set([".", ...named.map((one) => `.${one.slice(own.name.length)}`)])];
  }
  const matching = (pattern: string, path: string): readonly string[] =>
    [path.replace(/\.\w+$/u, ""), path]
      .flatMap((name) => name.split("/").map((_, i, parts) => parts.slice(-i - 1).join("/")))
      .map((rest) => pattern.replace("*", () => rest))
      .filter((subpath) => locateEntry(tree, own, subpath)?.source === path)
      .slice(0, 1);
  // A pattern for the whole package gives access to internals, but does not offer them.
  const offered = [...exports].filter(([key, value]) => key !== "./*" || value !== "./*");
  return offered.flatMap(([key]) =>
    key.includes("*") ? paths.flatMap((path) => matching(key, path)) : [key],
  );
}

function declaredTargets(manifest: unknown, subpath: string): readonly string[] {
  const exports = exportsOf(manifest);
  if (exports === null) {
    const mains = ["main", "module"].flatMap((key) => stringsOf(field(manifest, key)));
    return subpath === "." ? [...mains, "index.js"].slice(0, mains.length || 1) : [subpath];
  }
  if (exports.has(subpath)) return targetsIn(exports.get(subpath));
  const [best] = [...exports.keys()]
    .map((key) => ({ key, start: key.split("*")[0] ?? "", end: key.split("*")[1] }))
    .filter(
      ({ start, end }) => end !== undefined && subpath.startsWith(start) && subpath.endsWith(end),
    )
    .toSorted((a, b) => b.start.length - a.start.length);
  if (!best) return [];
  const rest = subpath.slice(best.start.length, subpath.length - (best.end ?? "").length);
  return targetsIn(exports.get(best.key)).map((one) => one.replaceAll("*", () => rest));
}

/** The file that the manifest names, and its source. Null if the subpath is not exported. */
function locateEntry(tree: Tree, own: Package, subpath: string) {
  const targets = declaredTargets(manifestOf(tree, own), subpath).flatMap(
    (one) => joinInRepository(own.folder.slice(0, -1), one) ?? [],
  );
  const target = targets.find((one) => sourceAt(tree, one)) ?? targets[0];
  if (target === undefined || !hasFile(tree, `${own.folder}package.json`)) return null;
  const main = subpath === "." ? packagesOf(tree).find((one) => one.folder === own.folder) : null;
  return { target, source: sourceAt(tree, target) ?? main?.entries[0] };
}

const modifiers = /(?:(?:static|async|readonly|override|abstract|get|set)\s+|\*\s*)*/u.source;
const markedPrivate = new RegExp(
  "(?:\\b(?:private|protected)\\s+|" +
    `@(?:api )?(?:private|internal|ignore)\\b(?:[^*]|\\*(?!/))*\\*/\\s*)` +
    `${modifiers}(?:[\\w$]+\\.)*([\\w$]+)`,
  "gu",
);

/** These exist at run time like any other member. */
const privateMembersIn = (source: string): ReadonlySet<string | undefined> =>
  new Set([...source.matchAll(markedPrivate)].map(([, name]) => name));

function callFor({ module, keys }: PublicName) {
  const word = module
    .replace(/^@[^/]*\//u, "")
    .replace(/\W+(.?)/gu, (_, c: string) => c.toUpperCase());
  // The ending keeps the name apart from keywords and globals.
  const local = /^[a-z]/iu.test(word) ? `${word}Module` : "library";
  const access = (some: readonly string[]): string =>
    local +
    some
      .map((key) => (/^[a-z_$][\w$]*$/iu.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`))
      .join("");
  const setup = `import * as ${local} from ${JSON.stringify(module)};`;
  if (keys.length < 2) return { setup, call: keys.length === 0 ? local : `typeof ${access(keys)}` };
  // Reading a getter from a prototype would run it.
  return { setup, call: `${JSON.stringify(keys.at(-1))} in ${access(keys.slice(0, -1))}` };
}
