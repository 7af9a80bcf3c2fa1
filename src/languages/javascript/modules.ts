// Finds and resolves the imports of JavaScript and TypeScript.
import { textOf } from "../declared.ts";
import {
  anyPath,
  folderOf,
  has,
  imported,
  isRelative,
  joined,
  literal,
  onlyString,
  textsOf,
  type Found,
  type ImportPlace,
  type Modules,
  type Named,
} from "../modules.ts";
import { childAt } from "../syntax.ts";
import { wordSet } from "../red-flags.ts";

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "call_expression") {
      if (!/^(?:require|import)$/.test(textOf(childAt(node, "function"), text))) return [];
      const name = onlyString(node, text);
      return imported(name, isRelative(name));
    }
    if (node.type !== "import_statement" && node.type !== "export_statement") return [];
    const name = literal(childAt(node, "source"), text);
    return imported(name, isRelative(name));
  },
  optionalIn: (node) => (node.type === "try_statement" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : packageOf(name)),
  resolve,
};

const endings = "js mjs cjs ts mts cts tsx jsx d.ts json vue svelte node".split(" ");
/** What a compiler writes beside what it reads. */
const made = /(?:^|\/)(?:dist|build|out|lib|gen|generated|coverage|\$types|_generated)(?:\/|$)/;
/** Names that a bundler or a settings file makes up. */
const alias = /^[#~$/]|^@\/|[:?!*]/;
const dependencies = /"((?:@[\w.-]+\/)?[\w.-]+)"\s*:/g;

function resolve({ name, relative }: Named, place: ImportPlace): Found {
  if (relative) return beside(name, place);
  if (name.startsWith("node:")) return standardLibrary.has(name.slice(5).split("/")[0] ?? "");
  if (alias.test(name)) return null;
  const root = packageOf(name);
  if (standardLibrary.has(root)) return true;
  const manifests = textsOf(place, /^package\.json$/);
  if (manifests.length === 0) return null;
  const declared = (text: string): boolean =>
    text.includes(`"@types/${root}"`) ||
    [...text.matchAll(dependencies)].some(([, d]) => d === root);
  if (manifests.some((text) => declared(text) || text.includes(`"name": "${root}"`))) return true;
  const locks = textsOf(place, /^(?:package-lock\.json|yarn\.lock|pnpm-lock\.yaml|bun\.lock)$/);
  if (locks.some((text) => locked(text, root))) return true;
  return mapped(root, place) ? null : false;
}

const packageOf = (name: string): string => /^(?:@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? name;

const locked = (text: string, root: string): boolean =>
  [
    `node_modules/${root}"`,
    `\n${root}@`,
    `\n"${root}@`,
    `/${root}@`,
    ` ${root}@`,
    `'${root}@`,
  ].some((shape) => text.includes(shape));

/** Settings may map names to folders; then one that a folder or file bears may be meant. */
function mapped(root: string, place: ImportPlace): boolean {
  const maps = textsOf(
    place,
    /^(?:[jt]sconfig.*\.json|(?:vite|webpack|rollup|jest|next)\..*|babel.*)$/,
  );
  const [first = root] = root.split("/");
  if (
    maps.some((text) =>
      new RegExp(`["'\`]${first.replace(/[.*+?^$|()[\]\\{}]/g, "\\$&")}\\b`).test(text),
    )
  )
    return true;
  if (
    !maps.some((text) => /"(?:baseUrl|paths)"|\balias\b|moduleDirectories|modulePaths/.test(text))
  )
    return false;
  return anyPath(place, (path) => path.split("/").some((part) => part.split(".")[0] === first));
}

function beside(name: string, place: ImportPlace): Found {
  const target = joined(folderOf(place.path), name.replace(/[?#].*$/, ""));
  if (target === null) return false;
  if (made.test(target)) return null;
  const bare = target.replace(/\.(?:[cm]?js|jsx)$/, "");
  const tried = [
    target,
    ...endings.map((e) => `${target}.${e}`),
    ...endings.map((e) => `${bare}.${e}`),
  ];
  const folder = target === "" ? "" : `${target}/`;
  const indexes = [`${folder}package.json`, ...endings.map((ending) => `${folder}index.${ending}`)];
  return [...tried, ...indexes].some((path) => has(place, path));
}

/** Without `node:`; what follows a slash is left out. */
const standardLibrary = wordSet([
  "assert async_hooks buffer child_process cluster console constants crypto dgram",
  "diagnostics_channel dns domain events fs http http2 https inspector module net os path",
  "perf_hooks process punycode querystring readline repl sea sqlite stream string_decoder sys",
  "test timers tls trace_events tty url util v8 vm wasi worker_threads zlib",
]);
