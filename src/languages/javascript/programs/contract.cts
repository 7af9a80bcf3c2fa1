// Runs one contract as a property of fast-check, by the protocol of `PropertyRunner`.
import type { Generators, Input } from "./generators.cts";
import type { Loader } from "./loader.cts";
import type { Printer } from "./printer.cts";
import type { Scope } from "./scope.cts";

type Lists = "requires" | "throws" | "mayThrow" | "ensures";
type Run = Record<Lists, string[]> &
  Record<"key" | "path" | "name" | "call" | "setup", string> & {
    inputs: Input[];
    isPlainCall: boolean;
    seed: number;
    inputsMax: number;
  };
type Ask = (...given: unknown[]) => Promise<unknown>;
type Condition = { line: string; ask: Ask };
type Contract = Record<Lists, Condition[]> & { call: Condition };
declare const Iterator: new () => AsyncIterable<unknown>;

const { readFileSync, writeSync }: typeof import("node:fs") = require("node:fs");
const { inspect, isDeepStrictEqual, types }: typeof import("node:util") = require("node:util");

// These are taken before any of the repository's code can replace them.
const { key, ...run }: Run = JSON.parse(readFileSync(0, "utf8"));
const { stringify } = JSON;
const exit = process.exit.bind(process);

const { fc, findFailure, generator }: Generators = require("./generators.cjs");
const { literal }: Printer = require("./printer.cjs");
const { failures, root, runBody, scope, withImports, withoutTypes }: Scope = require("./scope.cjs");
const { attempt }: Loader = require("./loader.cjs");

const say = (...words: unknown[]) => writeSync(3, "\n" + key + stringify(words) + "\n");
const refuse = (cause: string, because: string) => {
  say("not run", cause, because);
  exit(0);
};
const shown = (value: unknown) => attempt(() => literal(value)) ?? inspect(value);
const thrown = (error: unknown) => "throws " + shown(error);
let abort: ((error: unknown) => void) | null = null;

// `default` is a reserved word, so a call needs another name for that export.
const callable = (text: string) => text.replace(/^default(?=[.(]|$)/, () => "$default$");

async function load() {
  const define = (name: string, value: unknown) =>
    Object.defineProperty(scope, name, { value, configurable: true });
  const refuseFailures = (what: string) => {
    for (const error of failures.values()) refuse("load", what + " " + thrown(error));
  };
  const found = await scope.$load$(root + "/" + run.path),
    [first = ""] = run.name.split(".");
  refuseFailures("Loading " + run.path);
  define("equal", isDeepStrictEqual);
  for (const name of Object.keys(found)) define(name, found[name]);
  define(callable("default"), found.default);
  const anonymous = ["", "default", "exports", "default_1"];
  const isDefault =
    typeof found.default === "function" && [...anonymous, first].includes(found.default.name);
  if (!(first in scope) && (isDefault || found.default?.[first])) {
    define(first, found.default[first] ?? found.default);
  }
  try {
    const body = (await withImports(run.setup)) + "\n; return ($text) => eval($text);";
    refuseFailures("The setup");
    return await runBody(body, "contract");
  } catch (error) {
    refuse("load", "The setup " + thrown(error));
  }
}

const names = run.inputs.map((one) => one.name);
const refuseMissing = () => refuse("missing", run.path + " does not export " + run.name + ".");

function compiled(evaluate: (text: string) => Ask, key: string, text: string): Condition {
  const line = key + ": " + text,
    more = names.includes("after") ? "" : ", after";
  const source =
    "(async (" +
    names.join() +
    ", result, error" +
    more +
    ") => (" +
    text.replace(/;$/, "") +
    "\n))";
  let test: Ask;
  try {
    test = evaluate(withoutTypes(source));
  } catch (error) {
    refuse("contract", '"' + line + '" does not compile: ' + (error as Error).message);
  }
  const ask: Ask = (...given) =>
    test(...given).catch((error) => {
      const name = error instanceof ReferenceError && /^(\S+) is not def/.exec(error.message)?.[1];
      if (!name || !error.stack?.split("\n")[1]?.includes(root + "/contract")) throw error;
      if (name === run.name.split(".")[0]) refuseMissing();
      refuse("contract", '"' + line + '" ' + thrown(error));
    });
  return { line, ask };
}

// A generator can be read only once, so conditions get its values.
async function settled(value: unknown) {
  const isLazy = value instanceof Iterator || types.isGeneratorObject(value);
  if (!isLazy) return value;
  const items = [];
  for await (const item of value) if (items.push(item) === 10000) break;
  return items;
}

// @returns the line that is broken; "" for none; null where nothing was demanded.
async function judge({ call, throws, mayThrow, ensures }: Contract, values: unknown[]) {
  const after = structuredClone(values);
  let result: unknown,
    error: unknown,
    hasThrown = false;
  try {
    result = await new Promise((resolve, reject) => {
      call
        .ask(...after)
        .then(settled)
        .then(resolve, (abort = reject));
    });
  } catch (caught) {
    [error, hasThrown] = [caught, true];
  }
  abort = null;
  say("gave", hasThrown ? thrown(error) : shown(result));
  const changed = Object.fromEntries(names.map((name, index) => [name, after[index]]));
  let current = call;
  const first = async (conditions: Condition[], wanted: boolean) => {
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
  } catch (caught) {
    return current.line + ", which " + thrown(caught);
  }
}

async function passes(contract: Contract, values: unknown[]) {
  const texts = values.map((value) => literal(value));
  const text = run.isPlainCall
    ? run.name + "(" + texts.join(", ") + ")"
    : run.call + " with " + names.map((name, index) => name + " = " + texts[index]).join(", ");
  say("input", text);
  for (const { line, ask } of contract.requires) {
    const isMet = await ask(...structuredClone(values)).catch((error) =>
      refuse("contract", "For " + text + ', "' + line + '" ' + thrown(error)),
    );
    if (!isMet) {
      say("skipped");
      throw new fc.PreconditionFailure();
    }
  }
  say("call");
  const broken = await judge(contract, values);
  say(broken ? "failed" : broken === null ? "skipped" : "checked", broken);
  return !broken;
}

async function main() {
  const evaluate = await load();
  if (run.isPlainCall) {
    let type;
    try {
      type = evaluate("typeof " + callable(run.name));
    } catch {}
    if (type !== "function") refuseMissing();
  }
  const all = (word: string, texts: string[]) =>
    texts.map((text) => compiled(evaluate, word, text));
  const contract = {
    call: compiled(evaluate, "call", callable(run.call)),
    requires: all("requires", run.requires),
    throws: all("throws", run.throws),
    mayThrow: all("may throw", run.mayThrow),
    ensures: all("ensures", run.ensures),
  };
  say("library", "fast-check " + fc.__version);
  const inputs = fc.tuple(...run.inputs.map((one) => generator(one.domain)));
  await findFailure(inputs, (values) => passes(contract, values), run);
  say("done");
}

process.on("uncaughtException", (error) => (abort ?? console.error)(error));
setInterval(() => {}, 1000);
main().then(
  () => exit(0),
  (error) => refuse("stopped", "fast-check " + thrown(error)),
);
