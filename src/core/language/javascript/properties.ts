// Contracts in JavaScript or TypeScript, as properties of fast-check.
import type { PropertyRunner } from "../properties.ts";
import { helperNode } from "../supervisor.ts";
import { loader } from "./script-loader.ts";
import { imports, printer } from "./script.ts";

const generators = String.raw`
// Half are short: what goes wrong with few items is seldom hit by many.
const sized = (item, { min, max }) => fc.oneof(
  fc.array(item, { minLength: min, maxLength: Math.min(max, min + 3) }),
  fc.array(item, { minLength: min, maxLength: max, size: "max" }));

// Half come from the edges, all of them before one repeats. They shrink as any other number does.
function withEdges(any, edges) {
  const left = [];
  const generate = (random, bias) => {
    if (random.nextInt(0, 1) === 0) return any.generate(random, bias);
    if (left.length === 0) left.push(...edges);
    return new fc.Value(left.splice(random.nextInt(0, left.length - 1), 1)[0], undefined);
  };
  return Object.assign(Object.create(any), { generate });
}

function numbers({ min, max, edges }) {
  const steps = (scale) => {
    const range = { min: Math.ceil(min * scale) + 0, max: Math.floor(max * scale) + 0 };
    if (range.min > range.max || ![range.min, range.max].every(Number.isSafeInteger)) return [];
    return fc.integer(range).map((n) => Math.min(max, Math.max(min, n / scale)));
  };
  // Doubles alone are nearly all close to zero, or huge.
  const doubles = withEdges(fc.double({ min, max, noNaN: true }), edges);
  return fc.oneof(...[1, 100, 1e6].flatMap(steps), { arbitrary: doubles, weight: 3 });
}

function generator(domain) {
  if (domain.kind === "integer") return withEdges(fc.integer(domain), domain.edges);
  if (domain.kind === "number") return numbers(domain);
  if (domain.kind === "boolean") return fc.boolean();
  if (domain.kind === "choice") return fc.constantFrom(...domain.of);
  if (domain.kind === "list") return sized(generator(domain.of), domain);
  if (domain.kind === "optional") return fc.option(generator(domain.of), { nil: undefined });
  if (domain.kind === "record") {
    const entry = (value, at) => (value === undefined ? [] : [[domain.fields[at].name, value]]);
    return fc.tuple(...domain.fields.map((one) => generator(one.domain)))
      .map((values) => Object.fromEntries(values.flatMap(entry)));
  }
  // Each part of the alphabet is as likely as another, so the "/" of "a-z/" is frequent.
  const character = fc.oneof(...domain.alphabet.map((range) => fc.integer(range)))
    .filter((code) => code < 0xd800 || code > 0xdfff);
  return sized(character, domain).map((codes) => String.fromCodePoint(...codes));
}
`;

const loading = String.raw`
function library() {
  // Before the loader, with which Yarn's Plug'n'Play would refuse it.
  const supplied = require("./.quorum-library/node_modules/fast-check/lib/cjs/fast-check.js");
  require("./.quorum-loader.cjs");
  try {
    const own = createRequire(__dirname + "/" + run.path)("fast-check");
    if (parseInt(own.__version) >= 3) return own;
  } catch {}
  return supplied;
}

async function load() {
  const define = (name, value) => Object.defineProperty(scope, name, { value, configurable: true });
  const refuseFailures = (what) => {
    for (const error of failures.values()) refuse("load", what + " " + thrown(error));
  };
  const found = await scope.$load$(__dirname + "/" + run.path), [first] = run.name.split(".");
  refuseFailures("Loading " + run.path);
  define("equal", isDeepStrictEqual);
  for (const name of Object.keys(found)) define(name, found[name]);
  const anonymous = ["", "default", "exports", "default_1"];
  const isDefault = typeof found.default === "function" &&
    [...anonymous, first].includes(found.default.name);
  if (!(first in scope) && (isDefault || found.default?.[first])) {
    define(first, found.default[first] ?? found.default);
  }
  try {
    const start = '(scope) => { with (scope) return async () => { "use strict"; ';
    const body = (await withImports(run.setup)) + "\n; return ($text) => eval($text); } }";
    refuseFailures("The setup");
    return await vm.runInThisContext(start + body, {
      filename: __dirname + "/contract",
      importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
    })(scope)();
  } catch (error) { refuse("load", "The setup " + thrown(error)); }
}
`;

const checking = String.raw`
const names = run.inputs.map((one) => one.name);
const refuseMissing = () => refuse("missing", run.path + " does not export " + run.name + ".");

function compiled(evaluate, key, text) {
  const line = key + ": " + text, more = names.includes("after") ? "" : ", after";
  const source = "(async (" + names + ", result, error" + more + ") => (" +
    text.replace(/;$/, "") + "\n))";
  let test;
  try { test = evaluate(withoutTypes(source)); }
  catch (error) { refuse("contract", '"' + line + '" does not compile: ' + error.message); }
  const ask = (...given) => test(...given).catch((error) => {
    const name = error instanceof ReferenceError && /^(\S+) is not def/.exec(error.message)?.[1];
    if (!name || !error.stack.split("\n")[1]?.includes(__dirname + "/contract")) throw error;
    if (name === run.name.split(".")[0]) refuseMissing();
    refuse("contract", '"' + line + '" ' + thrown(error));
  });
  return { line, ask };
}

// A generator can be read only once, so conditions get its values.
async function settled(value) {
  const isLazy = value instanceof Iterator || types.isGeneratorObject(value);
  if (!isLazy) return value;
  const items = [];
  for await (const item of value) if (items.push(item) === 10000) break;
  return items;
}

// @returns the line that is broken; "" for none; null where nothing was demanded.
async function judge({ call, throws, mayThrow, ensures }, values) {
  const after = structuredClone(values);
  let result, error, hasThrown = false;
  try {
    result = await new Promise((resolve, reject) => {
      call.ask(...after).then(settled).then(resolve, (abort = reject));
    });
  } catch (caught) { [error, hasThrown] = [caught, true]; }
  abort = null;
  say("gave", hasThrown ? thrown(error) : shown(result));
  const changed = Object.fromEntries(names.map((name, index) => [name, after[index]]));
  let current;
  const first = async (conditions, wanted) => {
    for (current of conditions) {
      const value = await current.ask(...structuredClone(values), result, error, changed);
      if (Boolean(value) === wanted) return current.line;
    }
  };
  try {
    const demand = await first(throws, true);
    if (demand) return hasThrown ? "" : demand;
    if (!hasThrown) return (await first(ensures, false)) ?? "";
    return (await first(mayThrow, true)) ? null : "the call must not throw";
  } catch (caught) { return current.line + ", which " + thrown(caught); }
}

async function passes(contract, values) {
  const texts = values.map((value) => literal(value));
  const text = run.isPlainCall ? run.name + "(" + texts.join(", ") + ")"
    : run.call + " with " + names.map((name, index) => name + " = " + texts[index]).join(", ");
  say("input", text);
  for (const { line, ask } of contract.requires) {
    const isMet = await ask(...structuredClone(values)).catch((error) =>
      refuse("contract", "For " + text + ', "' + line + '" ' + thrown(error)));
    if (!isMet) { say("skipped"); fc.pre(false); }
  }
  say("call");
  const broken = await judge(contract, values);
  say(broken ? "failed" : broken === null ? "skipped" : "checked", broken);
  return !broken;
}
`;

const runtime = String.raw`
const { inspect, isDeepStrictEqual, types } = require("node:util");
const { createRequire, stripTypeScriptTypes } = require("node:module");
const { readFileSync, writeSync } = require("node:fs");
const vm = require("node:vm");
const { key, ...run } = JSON.parse(readFileSync(0, "utf8"));
const { stringify } = JSON, exit = process.exit.bind(process);
const say = (...words) => writeSync(3, "\n" + key + stringify(words) + "\n");
const refuse = (cause, because) => { say("not run", cause, because); exit(0); };
const failures = new Map(), inRow = false, fc = library();
let abort = null;
${printer}
${imports}
const shown = (value) => { try { return literal(value); } catch { return inspect(value); } };
const thrown = (error) => "throws " + shown(error);
${generators}
${loading}
${checking}
async function main() {
  const evaluate = await load();
  if (run.isPlainCall) {
    let type;
    try { type = evaluate("typeof " + run.name); } catch {}
    if (type !== "function") refuseMissing();
  }
  const all = (word, texts) => texts.map((text) => compiled(evaluate, word, text));
  const contract = {
    call: compiled(evaluate, "call", run.call), requires: all("requires", run.requires),
    throws: all("throws", run.throws), mayThrow: all("may throw", run.mayThrow),
    ensures: all("ensures", run.ensures),
  };
  say("library", "fast-check " + fc.__version);
  const inputs = fc.tuple(...run.inputs.map((one) => generator(one.domain)));
  const details = await fc.check(fc.asyncProperty(inputs, (values) => passes(contract, values)), {
    seed: run.seed, numRuns: run.inputsMax, maxSkipsPerRun: 30, endOnFailure: !run.shrinks,
  });
  if (details.counterexample) throw details.errorInstance;
  say("done");
}

process.on("uncaughtException", (error) => (abort ?? console.error)(error));
setInterval(() => {}, 1000);
main().then(() => exit(0), (error) => refuse("stopped", "fast-check " + thrown(error)));
`;

export const properties: PropertyRunner = {
  library: "fast-check",
  files: { ".quorum-loader.cjs": loader, ".quorum-property.cjs": runtime },
  program: `${helperNode} --no-warnings --max-old-space-size=512 .quorum-property.cjs`,
  module: () => ({}),
};
