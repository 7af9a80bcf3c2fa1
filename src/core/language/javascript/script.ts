// Scripts in JavaScript or TypeScript: the script is a function body whose imports bind late.
import { type Path, textAt, type Tree } from "../../tree.ts";
import { type Harness, mark } from "../harness.ts";
import { helperNode, supervised } from "../supervisor.ts";
import { loader } from "./script-loader.ts";

const exported =
  /^(?:export (?:async )?(?:function|class) |(?:module\.)?exports\.)(?!default\b)([\w$]+)/mu;

/** The harness for scripts about a JavaScript or TypeScript file. */
export function javascriptHarness(path: Path, tree: Tree): Harness {
  const text = textAt(tree, path) ?? "";
  const name = exported.exec(text)?.[1];
  const whole = /^(?:export default|module\.exports =)/mu.test(text) ? "lib" : "* as lib";
  const from = JSON.stringify(`./${path.replace(/[?#%]/gu, encodeURIComponent)}`);
  const setupExample = `import ${name === undefined ? whole : `{ ${name} }`} from ${from};`;
  return {
    language: /\.[cm]?tsx?$/u.test(path) ? "TypeScript" : "JavaScript",
    setupExample,
    instructions: [
      "The script is JavaScript, in the repository's root. Import source files by path:",
      setupExample,
      "show() is predefined and prints one row: the awaited value or the error.",
      'show(() => f("a", 1));',
      'show(() => { const x = f("b"); return x.size; });',
      "Use names that do not exist yet only inside show().",
    ].join("\n"),
    job: (on, script) =>
      supervised(
        on,
        { ".quorum-script": script, ".quorum-loader.cjs": loader, ".quorum-show.cjs": runtime },
        `${helperNode} --no-warnings --max-old-space-size=512 .quorum-show.cjs`,
      ),
    scriptOf: (setup, calls) =>
      [
        setup,
        ...calls
          .map((call) => JSON.stringify(call))
          .map((call) => `show(${call}, () => eval(show.compile(${call})));`),
      ].join("\n"),
  };
}

/** Defines `literal`; needs `inspect`. */
export const printer = String.raw`
const errorText = (error) =>
  (error.name === "Error" ? error.constructor.name : error.name) + ": " +
  String(error.message).replace(/\nRequire stack:.*/s, "");

function literal(value, above = []) {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return "[Function]";
  if (typeof value !== "object" || value === null) return inspect(value);
  if (above.includes(value)) return "[Circular]";
  if (above.length > 40) return "...";
  if (value instanceof Error) return errorText(value);
  if (value instanceof RegExp) return String(value);
  const inner = (one) => literal(one, [...above, value]);
  const proto = Object.getPrototypeOf(value);
  const name = (proto?.constructor?.name ?? "").replace(/^(?:Object|Array)$/, "");
  const field = (key) => {
    const start = (/^[\w$]+$/.test(key) ? key : JSON.stringify(key)) + ": ";
    try { return start + inner(value[key]); } catch { return start + "[throws]"; }
  };
  if (Array.isArray(value)) {
    const named = Object.keys(value).filter((key) => !/^\d+$/.test(key));
    const items = Array.from(value, (one, i) => (i in value ? inner(one) : "<empty>"));
    return "[" + [...items, ...named.map(field)].join(", ") + "]";
  }
  if (value instanceof ArrayBuffer) return inner(new Uint8Array(value));
  const kinds = [Map, Set, URLSearchParams, Object.getPrototypeOf(Uint8Array)];
  if (kinds.some((kind) => value instanceof kind)) return name + "(" + inner([...value]) + ")";
  if (value instanceof Iterator) return "Iterator(" + inner([...value.take(1000)]) + ")";
  let keys = Object.keys(value);
  if (name) {
    if (typeof value.toJSON === "function") return name + "(" + inner(value.toJSON()) + ")";
    // Private fields differ between equally good implementations; getters are what callers see.
    for (let p = proto; p && above.length < 3; p = Object.getPrototypeOf(p)) {
      const members = Object.entries(Object.getOwnPropertyDescriptors(p));
      keys.push(...members.filter(([, one]) => one.get).map(([key]) => key));
    }
    const visible = [...new Set(keys)].filter((key) => !key.startsWith("_"));
    if (!visible.length && value.toString !== Object.prototype.toString) {
      return name + "(" + inner(String(value)) + ")";
    }
    keys = (visible.length ? visible : Object.keys(value)).sort();
  }
  return (name && name + " ") + (keys.length ? "{ " + keys.map(field).join(", ") + " }" : "{}");
}
`;

/** Defines `scope` and `withImports`; needs `printer` and the first names of `runtime`. */
export const imports = String.raw`
const scope = Object.create(null);
// Stands in for a module that did not load: each use throws what the import threw.
function missing(error) {
  console.error(errorText(error));
  const fail = () => { throw error; };
  const get = (_, key) => (key === "then" ? undefined : proxy);
  const proxy = new Proxy(function () {}, { get, apply: fail, construct: fail });
  failures.set(proxy, error);
  return proxy;
}
scope.require = new Proxy(require, {
  apply(_, __, [name]) {
    try { return require(name); } catch (error) { if (inRow) throw error; return missing(error); }
  },
});
scope.$load$ = async (name) => {
  try {
    const found = require(name);
    if (found?.__esModule || types.isModuleNamespaceObject(found)) return found;
    const get = (own, key) => (key === "default" ? found : own[key]);
    return new Proxy(Object(found), { get });
  } catch (error) {
    return /ASYNC_MODULE|NOT_EXPORTED/.test(error.code) ? import(name).catch(missing)
      : missing(error);
  }
};
async function bind(clause, name) {
  if (/^type\s+[\w{*]/.test(clause)) return;
  const found = await scope.$load$(name);
  const define = (local, get) => Object.defineProperty(scope, local, { get, configurable: true });
  const [outer, inner = ""] = clause.replace(/\/\/.*/g, "").split(/[{}]/);
  for (const part of outer.split(",")) {
    define(part.trim().split(/\s+/).pop(), () => (part.includes("*") ? found : found.default));
  }
  for (const part of inner.split(",")) {
    const [key, local = key] = part.trim().split(/\s+as\s+/);
    define(local, () => found[key]);
  }
}
// Strings and comments match too, so that an import inside of one is left alone.
const importOrText = new RegExp([
  /\bimport\b\s*(?:((?:[\w$\s,*{}]|\/\/.*\n)+?)\s*from\s*)?["'](.+?)["'](?:\s*with\s*\{.*?\})?/,
  /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\x60(?:\\[^]|[^\x60\\])*\x60|\/\/.*|\/\*[^]*?\*\//,
].map((one) => one.source).join("|"), "g");

function withoutTypes(text) {
  try { new vm.Script("async () => {" + text + "\n}"); return text; } catch {}
  try { return stripTypeScriptTypes(text); } catch {}
  return stripTypeScriptTypes(text, { mode: "transform" });
}

// Binds the imports of a text in the scope, and gives the rest as a function's body.
async function withImports(source) {
  const wanted = [];
  const plain = withoutTypes(source.replace(importOrText, (all, clause = "", name) => {
    if (name === undefined) return all;
    wanted.push([clause, name]);
    return all.replace(/./g, " ");
  }).replace(/^((?:const|let|var) [^=]+= \(?await )import\(/gm, "$1$$load$$("));
  for (const [clause, name] of wanted) await bind(clause, name);
  scope.__dirname = __dirname;
  scope.$importMeta = { url: "file://" + __filename, dirname: __dirname };
  return plain.replace(/(?<=[(,=] ?)import\.meta\b/g, "$importMeta");
}
`;

const runtime = String.raw`
const { inspect, types } = require("node:util");
const { stripTypeScriptTypes } = require("node:module");
const vm = require("node:vm");
require("./.quorum-loader.cjs");
for (const stream of [process.stdout, process.stderr]) stream._handle?.setBlocking?.(true);
const write = process.stdout.write.bind(process.stdout), exit = process.exit.bind(process);
const say = (kind, text) => write("${mark}" + kind + " " + JSON.stringify(text) + "\n");
const source = require("node:fs").readFileSync(".quorum-script", "utf8");
const skip = process.env.QUORUM_SKIP, failures = new Map();
let code = "", count = 0, pending = null, inRow = false, abort = null;
${printer}
${imports}
const thrown = (error) => "throws " + literal(error);
const returned = (value) => (failures.has(value) ? thrown(failures.get(value)) : literal(value));

function row(label, call) {
  if (skip.includes("," + ++count + ",")) return;
  const finish = (text) => { inRow = false; abort = null; say("result", text); };
  say("input", label);
  inRow = true;
  try {
    const value = typeof call === "function" ? call() : call;
    if (typeof value?.then !== "function") return finish(returned(value));
    return new Promise((resolve, reject) => value.then(resolve, (abort = reject)))
      .then(returned).catch(thrown).then(finish);
  } catch (error) { finish(thrown(error)); }
}

// Removing types and imports keeps every position, so the author's text is at the same place.
function labelOf(call) {
  if (typeof call !== "function" || failures.has(call)) return "value";
  const text = String(call), at = code.indexOf(text);
  const written = at < 0 || code.length !== source.length ? text : source.substr(at, text.length);
  return written.replace(/^(?:async\s*)?\(\)\s*=>\s*/, "");
}

globalThis.show = (...given) => {
  const call = given.at(-1), first = given.length > 1 ? given[0] : labelOf(call);
  const label = typeof first === "string" ? first : literal(first);
  if (inRow) pending ??= Promise.resolve();
  const started = pending ? pending.then(() => row(label, call)) : row(label, call);
  if (!started) return;
  const last = started.then(() => { if (pending === last) pending = null; });
  return (pending = last);
};

show.compile = (text) => {
  try { return withoutTypes("(async () => (" + text.replace(/;\s*$/, "") + "\n))()"); }
  catch { return withoutTypes(text); }
};

async function main() {
  code = await withImports(source);
  const start = '(scope) => { with (scope) return async () => { "use strict"; ';
  await vm.runInThisContext(start + code + "\n} }", {
    filename: __dirname + "/script",
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  })(scope)();
}

process.on("uncaughtException", (error) => (abort ?? console.error)(error));
setInterval(() => {}, 1000);
main().then(() => null, (error) => error?.stack ?? thrown(error)).then(async (failure) => {
  do { await pending; await new Promise((done) => setTimeout(done, 5)); } while (pending);
  if (failure === null) say("end", "");
  else write(failure + "\n");
  exit(0);
});
`;
