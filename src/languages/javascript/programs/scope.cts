// Runs a text as a function body in the repository's root. Its imports bind late, so one that is
// missing fails only where it is used.
import type { HostTest } from "./as-test.cts";
import type { Printer } from "./printer.cts";
import type { Transpile } from "./transpile.cts";

const { createRequire }: typeof import("node:module") = require("node:module");
const { types }: typeof import("node:util") = require("node:util");
const vm: typeof import("node:vm") = require("node:vm");
const { errorText }: Printer = require("./printer.cjs");
const { transpileScript }: Transpile = require("./transpile.cjs");
const test: HostTest | undefined = Object(process).$quorumTest;
if (!test) require("./loader.cjs");

const root: string = test ? require("node:path").join(__dirname, "../..") : process.cwd();
const filename = root + "/.quorum-show.cjs";
const fromTest = (name: string) => name.replace(/^\.(?:\/|$)/, test?.toRoot ?? "");
const requireAtRoot = test?.names.require
  ? (name: string) => test.names.require?.(fromTest(name))
  : createRequire(filename);
const evaluate = (code: string, name: string) =>
  test?.globals.Function("return " + code)() ??
  vm.runInThisContext(code, {
    filename: root + "/" + name,
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  });
const importAtRoot = evaluate("(name) => import(name)", "script");

/** The errors of the modules that did not load, by their stand-ins. */
const failures = new Map<unknown, unknown>();
const state = { isInRow: false };
const scope = Object.assign(Object.create(null), test?.names);
// Stands in for a module that did not load: each use throws what the import threw.
function missing(error: unknown) {
  console.error(errorText(error as Error));
  const fail = () => {
    throw error;
  };
  const get = (_: unknown, key: unknown): unknown => (key === "then" ? undefined : proxy);
  const proxy = new Proxy(function () {}, { get, apply: fail, construct: fail });
  failures.set(proxy, error);
  return proxy;
}
scope.require = new Proxy(requireAtRoot, {
  apply(_, __, [name]) {
    try {
      return requireAtRoot(name);
    } catch (error) {
      if (state.isInRow) throw error;
      return missing(error);
    }
  },
});
scope.$load$ = async (name: string) => {
  try {
    if (test && !test.names.require) return await test.load(name.replace(/^\./, root));
    const found = requireAtRoot(name);
    if (found?.__esModule || types.isModuleNamespaceObject(found)) return found;
    const get = (own: Record<string, unknown>, key: string) =>
      key === "default" ? found : own[key];
    return new Proxy(Object(found), { get });
  } catch (error) {
    // Runners name their test file here, and comparisons know new code by Node's words.
    const [, absent] =
      /(?:find module '|load url )[./]*([^' ]+)/.exec(String(error).replace(root, "")) ?? [];
    if (test && name === "./" + absent) return missing(new Error(`Cannot find module '${name}'`));
    return /ASYNC_MODULE|NOT_EXPORTED/.test(Object(error).code)
      ? importAtRoot(name).catch(missing)
      : missing(error);
  }
};
async function bind(clause: string, name: string) {
  if (/^type\s+[\w{*]/.test(clause)) return;
  const found = await scope.$load$(name);
  const define = (local: string, get: () => unknown) =>
    Object.defineProperty(scope, local, { get, configurable: true });
  const [outer = "", inner = ""] = clause.replace(/\/\/.*/g, "").split(/[{}]/);
  for (const part of outer.split(",")) {
    define(part.trim().split(/\s+/).pop() ?? "", () =>
      part.includes("*") ? found : found.default,
    );
  }
  for (const part of inner.split(",")) {
    const [key = "", local = key] = part.trim().split(/\s+as\s+/);
    define(local, () => found[key]);
  }
}
// Strings and comments match too, so that an import inside of one is left alone.
const importOrText = new RegExp(
  [
    /\bimport\b\s*(?:((?:[\w$\s,*{}]|\/\/.*\n)+?)\s*from\s*)?["'](.+?)["'](?:\s*with\s*\{.*?\})?/,
    /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\x60(?:\\[^]|[^\x60\\])*\x60|\/\/.*|\/\*[^]*?\*\//,
  ]
    .map((one) => one.source)
    .join("|"),
  "g",
);

const importCall = new RegExp(importOrText.source + "|\\bimport\\(", "g");

function withoutTypes(text: string) {
  if (test) text = text.replace(importCall, (all) => (all === "import(" ? "$load$(" : all));
  try {
    vm.compileFunction("async () => {" + text + "\n}");
    return text;
  } catch {}
  return transpileScript(text);
}

// Binds the imports of a text in the scope, and gives the rest as a function's body.
async function withImports(source: string) {
  const wanted: [clause: string, name: string][] = [];
  const plain = withoutTypes(
    source
      .replace(importOrText, (all, clause = "", name) => {
        if (name === undefined) return all;
        wanted.push([clause, name]);
        return all.replace(/./g, " ");
      })
      .replace(/^((?:const|let|var) [^=]+= \(?await )import\(/gm, "$1$$load$$("),
  );
  for (const [clause, name] of wanted) await bind(clause, name);
  scope.__dirname = root;
  scope.$importMeta = { url: "file://" + filename, dirname: root };
  return plain.replace(/(?<=[(,=] ?)import\.meta\b/g, "$importMeta");
}

/** @param name the file that stack traces name. */
function runBody(body: string, name: string) {
  const start = '(scope) => { with (scope) return async () => { "use strict"; ';
  return evaluate(start + body + "\n} }", name)(scope)();
}

const api = { failures, root, runBody, scope, state, test, withImports, withoutTypes };
export type Scope = typeof api;
module.exports = api;
