// A process that answers questions about one side of a change, the one in its current folder.
import type { Printer } from "./printer.cts";
import type { Scope } from "./scope.cts";

const { hash }: typeof import("node:crypto") = require("node:crypto");
const vm: typeof import("node:vm") = require("node:vm");
const { literal }: Printer = require("./printer.cjs");
const { failures, root, scope, withImports }: Scope = require("./scope.cjs");

export interface Outcome {
  kind: "returned" | "throws" | "hangs" | "crashes";
  text: string;
  /** The type of the value, or the place that threw. */
  sort: string;
  /** The place in the repository that called the one that threw. */
  caller?: string | undefined;
  /** Processor time. */
  ms: number;
  /** The marked blocks that ran. */
  reached: string[];
}

const reached = new Set<string>();
Object.assign(globalThis, { $reached: reached });
const send = process.send?.bind(process);
// The repository's code must not take this process for a worker of its own.
delete process.send;
const [exit, exiting] = [process.exit.bind(process), new Error("process.exit")];
process.exit = () => {
  throw exiting;
};
const evaluate = vm.runInThisContext(
  '(scope) => { with (scope) return ($text) => { "use strict"; return eval($text); } }',
)(scope);
// A script with a timeout ends an endless loop without the cost of a new process.
const [timed, context] = [new vm.Script("task()"), vm.createContext()];
let abort: ((error: unknown) => void) | undefined;

const exported = new Map<string, Map<unknown, string[]>>();

/** The shortest path to each object and function that a file exports. */
async function exportsOf(file: string) {
  const known = exported.get(file);
  if (known) return known;
  const found = await scope.$load$(`${root}/${file}`);
  const paths = new Map<unknown, string[]>();
  if (!failures.has(found)) paths.set(found.default, ["default"]).set(found, []);
  paths.delete(undefined);
  for (const [holder, path] of paths) {
    for (const key of path.length < 4 && paths.size < 5000 ? Object.keys(Object(holder)) : []) {
      const value = memberOf(holder, key);
      if (Object(value) === value && !paths.has(value)) paths.set(value, [...path, key]);
    }
  }
  exported.set(file, paths);
  return paths;
}

function memberOf(holder: unknown, key: string): unknown {
  try {
    return Object(holder)[key];
  } catch {
    return undefined;
  }
}

let usage = process.threadCpuUsage();

function endCall(kind: Outcome["kind"], value?: unknown, sort = ""): Outcome {
  const { user, system } = process.threadCpuUsage(usage);
  const blocks = [...reached];
  const whole = literal(value).replaceAll("/.quorum-base", "");
  const text = whole.length > 500 ? whole.slice(0, 500) + hash("sha1", whole) : whole;
  return { kind, text, sort, ms: (user + system) / 1000, reached: blocks };
}

const returned = (value: unknown) =>
  endCall("returned", value, !value || value === true ? literal(value) : typeof value);

function thrown(error: unknown): Outcome {
  if (error === exiting) return endCall("crashes");
  const [place, caller] = String(Object(error).stack)
    .split("\n")
    .filter((one) => /^\s+at (?!.*(?:node_modules|\.quorum-programs))/.test(one))
    .flatMap((one) => one.split(root)[1] ?? []);
  return { ...endCall("throws", error, place), caller };
}

function startCall(call: string, limitMs: number): Outcome | Promise<Outcome> {
  reached.clear();
  usage = process.threadCpuUsage();
  try {
    const value = evaluate(`(${call})`);
    if (typeof value?.then !== "function") return returned(value);
    let timer: NodeJS.Timeout;
    return new Promise<Outcome>((resolve, reject) => {
      timer = setTimeout(() => resolve(endCall("hangs")), limitMs);
      Promise.resolve(value)
        .then(returned)
        .then(resolve, (abort = reject));
    })
      .catch(thrown)
      .finally(() => clearTimeout(timer));
  } catch (error) {
    return thrown(error);
  }
}

const answers = {
  /** The file and path by which users reach what a test imported; null for an internal. */
  async locate(file: string, keys: string[], entries: string[]): Promise<string[] | null> {
    const found = await scope.$load$(`${root}/${file}`);
    if (failures.has(found)) return null;
    // `require` gives what an import calls the default export.
    const isDirect =
      keys[0] === "default" ||
      (keys[0] && Object.hasOwn(found, keys[0]) && found.default?.[keys[0]] === undefined);
    const path = isDirect ? keys : ["default", ...keys];
    let isLibrary = false;
    for (const entry of entries) {
      if (entry === file) return [file, ...path];
      const paths = await exportsOf(entry);
      isLibrary ||= [...paths.keys()].some((one) => typeof one === "function");
      let value = found;
      for (const [at, key] of path.entries()) {
        const start = paths.get((value = memberOf(value, key)));
        if (start) return [entry, ...start, ...path.slice(at + 1)];
      }
    }
    return isLibrary ? null : [file, ...path];
  },

  load: withImports,

  /** The outcomes of the first calls: at least one, and no more once `limitMs` have passed. */
  async run(calls: string[], limitMs: number): Promise<Outcome[]> {
    const outcomes: Outcome[] = [];
    const until = performance.now() + limitMs;
    while (outcomes.length < calls.length && performance.now() < until) {
      // A timeout costs a thread, so quick calls share one.
      context["task"] = () => {
        const shareUntil = performance.now() + limitMs / 20;
        for (const call of calls.slice(outcomes.length)) {
          const outcome = startCall(call, limitMs);
          if (outcome instanceof Promise) return outcome;
          outcomes.push(outcome);
          if (performance.now() > shareUntil) break;
        }
      };
      try {
        const awaited = await timed.runInContext(context, { timeout: limitMs });
        if (awaited) outcomes.push(awaited);
      } catch {
        outcomes.push(endCall("hangs"));
      }
    }
    return outcomes;
  },
};
export type Answers = typeof answers;

process.on("uncaughtException", (error) => abort?.(error));
process.on("disconnect", () => exit());
process.on("message", ([name, ...args]: [keyof Answers, ...unknown[]]) => {
  Reflect.apply(answers[name], null, args).then(
    (answer: unknown) => send?.([answer]),
    () => send?.([]),
  );
});
