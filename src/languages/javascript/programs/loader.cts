// Module hooks that load a repository's sources as its bundler or test runner would, with no build.
// Requiring this file registers them for the repository in the current folder.
import type { LoadHookSync, ResolveHookSync } from "node:module";
import type { Transpile } from "./transpile.cts";
import type { CompilerOptions, TsConfig } from "./tsconfig.cts";

const { createRequire, registerHooks }: typeof import("node:module") = require("node:module");
const { createHash }: typeof import("node:crypto") = require("node:crypto");
const fs: typeof import("node:fs") = require("node:fs");
const path: typeof import("node:path") = require("node:path");
const { fileURLToPath, pathToFileURL }: typeof import("node:url") = require("node:url");
const { transpileFile }: Transpile = require("./transpile.cjs");
const tsconfig: TsConfig = require("./tsconfig.cjs");

type Resolving = Parameters<ResolveHookSync>;
type Loading = Parameters<LoadHookSync>;

const root = process.cwd();
function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
function memo<T>(call: (key: string) => T) {
  const known = new Map<string, T | undefined>();
  return (key = "") =>
    (known.has(key)
      ? known
      : known.set(
          key,
          attempt(() => call(key)),
        )
    ).get(key);
}
const isFile = (file: string) => attempt(() => fs.statSync(file).isFile());
const isOwn = (url = "") => url.startsWith("file:") && !url.includes("/node_modules/");
let isUnhooked = false;
/** Packages are found as Node finds them, since our own way needs the tools and the settings. */
function unhooked<T>(call: () => T): T {
  isUnhooked = true;
  try {
    return call();
  } finally {
    isUnhooked = false;
  }
}
// In a workspace, the compiler may be installed for one package only.
const tool = (name: string, file: string) =>
  attempt(() => unhooked(() => createRequire(file)(name)));
const projectsOf = (file: string) => unhooked(() => tsconfig.projectsOf(file));
const pnp = attempt(() => require("../../.pnp.cjs"));
if (pnp) {
  pnp.setup();
  // With hooks, Node passes an option that Yarn refuses.
  const Module = require("node:module"),
    patched = Module._resolveFilename;
  Module._resolveFilename = (
    name: string,
    parent: unknown,
    isMain: boolean,
    options?: { paths?: string[] },
  ) => patched(name, parent, isMain, options?.paths && { paths: options.paths });
}
const json = memo((file) => JSON.parse(fs.readFileSync(file, "utf8").trimStart()));
function nearest(file: string, name: string): string | undefined {
  const folder = path.dirname(file),
    found = path.join(folder, name);
  return isFile(found) ? found : folder === file ? undefined : nearest(folder, name);
}

const cache = process.env["HOME"] + "/.cache/quorum-loader/";
let fillsCache = false;
/** What `precompile` has made of the same input, or else a new result. */
function cached<T>(input: readonly unknown[], make: () => T): T {
  const file = cache + createHash("sha256").update(JSON.stringify(input)).digest("hex");
  const known = attempt(() => JSON.parse(fs.readFileSync(file, "utf8")));
  if (known !== undefined) return known;
  const made = make();
  if (fillsCache) fs.writeFileSync(file, JSON.stringify(made ?? null));
  return made;
}

const endings = [".js", ".ts", ".tsx", ".mts", ".cts", ".mjs", ".cjs", ".jsx", ".json"];
const sourceAt = (base: string) =>
  [
    base,
    base.replace(/\.([cm]?)js(x?)$/, ".$1ts$2"),
    base.replace(/\.js$/, ".tsx"),
    ...endings.map((one) => base + one),
    ...endings.map((one) => path.join(base, "index" + one)),
  ].find(isFile);
const entryOf = (folder: string) =>
  [json(path.join(folder, "package.json"))?.main ?? "index", "src/index", "source/index", "index"]
    .map((one) => sourceAt(path.join(folder, one)))
    .find(Boolean);

const aliased = (name: string, parent: string) =>
  projectsOf(parent)
    .flatMap((project) => tsconfig.placesOf(name, project))
    .map(sourceAt)
    .find(Boolean);

function resolve(...[name, context, next]: Resolving) {
  if (isUnhooked || !isOwn(context.parentURL)) {
    return next(name, context);
  }
  const parent = fileURLToPath(context.parentURL ?? "");
  const usual = attempt(() => next(name, context));
  // An installed copy of this very package is not the code under test.
  const self = name === json(root + "/package.json")?.name;
  if (usual && (!self || isOwn(usual.url))) return usual;
  const base = path.resolve(path.dirname(parent), name);
  const file = self
    ? entryOf(root)
    : /^[./]/.test(name)
      ? (sourceAt(base) ?? entryOf(base))
      : aliased(name, parent);
  if (file) return { url: pathToFileURL(file).href, shortCircuit: true };
  try {
    return next(self ? root : name, context);
  } catch (error) {
    // Settings that could not be read may have had the alias.
    const [problem] = /^[./]/.test(name) ? [] : projectsOf(parent).flatMap((one) => one.problems);
    if (problem && error instanceof Error) error.message = `${problem}. ${error.message}`;
    throw error;
  }
}

// Exported types become undefined exports, so that re-exports without "type" link.
function typeExports(text: string, code: string) {
  const found = text.matchAll(/^export (?:declare )?(?:interface|type) (\w+)/gm);
  const value = "(?:\\b(?:const|let|var|class|function)\\s+|export\\s*\\{[^}]*\\b)";
  return [...new Set([...found].map((one) => one[1]))]
    .filter((name) => !new RegExp(value + name + "\\b").test(code))
    .map((name) => "\nvar $type" + name + "; export { $type" + name + " as " + name + " };")
    .join("");
}

function compiled(file: string) {
  const text = fs.readFileSync(file, "utf8");
  const type = json(nearest(file, "package.json"))?.type;
  const options = projectsOf(file)[0]?.options ?? {};
  return cached([file, text, type, options], () => {
    const [isModule, code] = compile(file, text, type, options);
    const source = isModule ? code + typeExports(text, code) : code;
    return { format: isModule ? "module" : "commonjs", source };
  });
}

/** ES2020 to ES2022, as the numbers that every version of the compiler takes. */
const targetOf = (name: string) =>
  /^es(?:\d|201\d|2020)$/i.test(name) ? 7 : /^es2021$/i.test(name) ? 8 : 9;

function compile(
  file: string,
  text: string,
  type: string | undefined,
  options: CompilerOptions,
): [isModule: boolean, code: string] {
  const isModule =
    !file.endsWith(".cts") &&
    (file.endsWith(".mts") || type === "module" || /\bimport\.meta\b/.test(text));
  const ts = tool("typescript", file);
  const { experimentalDecorators, useDefineForClassFields, jsxFactory, jsxImportSource } = options;
  const kept = { experimentalDecorators, useDefineForClassFields, jsxFactory, jsxImportSource };
  if (ts?.transpileModule) {
    const compilerOptions = {
      ...kept,
      esModuleInterop: true,
      module: isModule ? "esnext" : "commonjs",
      target: targetOf(String(options.target)),
      jsx: /^react$/i.test(String(options.jsx)) ? ts.JsxEmit.React : ts.JsxEmit.ReactJSX,
    };
    return [isModule, ts.transpileModule(text, { fileName: file, compilerOptions }).outputText];
  }
  if (tool("esbuild", file)) {
    return [
      isModule,
      tool("esbuild", file).transformSync(text, {
        loader: file.endsWith("x") ? "tsx" : "ts",
        format: isModule ? "esm" : "cjs",
        target: "es2022",
        sourcefile: file,
        tsconfigRaw: { compilerOptions: kept },
      }).code,
    ];
  }
  return [isModule || /^(?:import|export)\b/m.test(text), transpileFile(text, file)];
}

// Yarn's Plug'n'Play keeps packages in zip files, and patches only require() and fs for them.
function resolveZipped(...[name, context, next]: Resolving) {
  const parent = attempt(() => fileURLToPath(context.parentURL ?? ""));
  const options = { conditions: new Set(context.conditions) };
  const file = attempt(() => pnp.resolveRequest(name, parent, options));
  return file ? { url: pathToFileURL(file).href, shortCircuit: true } : next(name, context);
}
function loadZipped(...[url, context, next]: Loading) {
  if (!/\.zip\/.*\.[cm]?js$/.test(url)) return next(url, context);
  const file = fileURLToPath(url),
    isModule =
      file.endsWith(".mjs") ||
      (file.endsWith(".js") && json(nearest(file, "package.json"))?.type === "module");
  const source = fs.readFileSync(file, "utf8");
  return { format: isModule ? "module" : "commonjs", source, shortCircuit: true };
}

function load(...[url, context, next]: Loading) {
  if (!isOwn(url)) return next(url, context);
  const file = fileURLToPath(url);
  if (file.endsWith(".json") && [...(context.conditions ?? [])].includes("import")) {
    return next(url, { ...context, importAttributes: { type: "json" } });
  }
  if (!/\.(?:[cm]?ts|[jt]sx)$/.test(file)) return next(url, context);
  return { ...compiled(file), shortCircuit: true };
}

/** Compiles the sources in a folder, and runs none of them. */
function precompile(folder: string) {
  fillsCache = true;
  fs.mkdirSync(cache, { recursive: true });
  const cwd = path.resolve(folder);
  const exclude = (name: string) => /(?:^|\/)node_modules$|\.(?:d|test|spec)\.\w+$/.test(name);
  for (const name of fs.globSync("**/*.{ts,tsx,mts,cts}", { cwd, exclude }))
    attempt(() => compiled(path.join(cwd, name)));
}

if (pnp) registerHooks({ resolve: resolveZipped, load: loadZipped });
registerHooks({ resolve, load });

const api = { attempt, entryOf, json, nearest, precompile, sourceAt };
export type Loader = typeof api;
module.exports = api;
