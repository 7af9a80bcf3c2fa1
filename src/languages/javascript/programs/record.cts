// Records the calls of rewritten tests; as a program, prints a sample of them. It runs in the
// repository's own Node, so it uses nothing that Node 12 lacks.
import type { Call, Step, Term } from "./calls.cts";

const { appendFileSync, existsSync, readFileSync }: typeof import("node:fs") = require("fs");
const { isProxy }: typeof import("node:util/types") = require("util").types;

/** A call, or the error of one. */
export type Recorded = { call: Call } | { failure: string };

const log = "/tmp/quorum-record.log";
const limits = { callChars: 6000, processChars: 8e6, printedChars: 3e6, printed: 6000, steps: 16 };
const { stringify } = JSON;

/** How each object of the repository was obtained, and the methods called on it since. */
const origins = new WeakMap<object, Call>();
const written = new Set<string>();
let charsLeft = limits.processChars;

const isObject = (value: unknown): value is object => Object(value) === value;
const tagOf = (value: unknown) => Object.prototype.toString.call(value).slice(8, -1);
const extend = (call: Call, step: Step): Call => ({
  from: call.from,
  steps: [...call.steps, step],
});
const isPlain = (value: object) => !Object.getPrototypeOf(Object.getPrototypeOf(value) || value);
/** A getter could have effects, so it is not read. */
const fieldOf = (value: object, key: string): unknown =>
  Object(Object.getOwnPropertyDescriptor(value, key)).value;

function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}

function remember(value: unknown, call: Call, depth: number): void {
  if (!isObject(value) || origins.has(value) || call.steps.length > limits.steps) return;
  if (isProxy(value)) return void origins.set(value, call);
  if (ArrayBuffer.isView(value) || /^(?:Array|Date|Promise)$/.test(tagOf(value))) return;
  origins.set(value, call);
  const isModule = tagOf(value) === "Module" || fieldOf(value, "__esModule");
  for (const key of depth > 0 ? Object.keys(value).slice(0, 1000) : []) {
    const member = isModule ? attempt(() => Reflect.get(value, key)) : fieldOf(value, key);
    remember(member, extend(call, { key }), depth - 1);
  }
}

/** Throws for a value that cannot be written down. */
function termOf(value: unknown, budget: { left: number }): Term {
  const inner = (one: unknown) => termOf(one, budget);
  const builtin = (args: unknown[], ...keys: string[]): Call => ({
    from: "",
    steps: [...keys.map((key) => ({ key })), { args: args.map(inner), isNew: keys.length === 1 }],
  });
  if (--budget.left < 0) throw new RangeError("too large");
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number") return Number.isFinite(value) ? value : { code: String(value) };
  if (typeof value === "bigint") return { code: value + "n" };
  if (value === undefined) return { code: "undefined" };
  if (!isObject(value)) throw new TypeError("a symbol");
  const origin = origins.get(value);
  if (origin) return origin;
  if (isProxy(value)) throw new TypeError("a proxy, which would notice being read");
  if (Array.isArray(value))
    return Array.from(value.keys(), (at) => inner(fieldOf(value, String(at))));
  const tag = tagOf(value);
  if (tag === "Date") return builtin([(value as Date).toJSON()], tag);
  if (tag === "URL") return builtin([(value as URL).href], tag);
  if (tag === "RegExp") return { code: RegExp.prototype.toString.call(value) };
  if (Buffer.isBuffer(value))
    return builtin([value.toString("latin1"), "latin1"], "Buffer", "from");
  if (/^(?:Map|Set|URLSearchParams|\w+Array)$/.test(tag))
    return builtin([Array.from(value as Iterable<unknown>)], tag);
  if (typeof value === "function") {
    if (fieldOf(global, value.name) === value) return { code: value.name };
    const code = Function.prototype.toString.call(value).replace(/\n\s*/g, " ");
    if (code.length < 200 && !/\$quorum|\[native|\/\//.test(code)) return { code };
  }
  if (!isPlain(value)) throw new TypeError("a foreign object");
  return { fields: Object.keys(value).map((key) => [key, inner(fieldOf(value, key))]) };
}

function write(group: string, recorded: Recorded) {
  const text = stringify(recorded);
  // Repeated calls count too, so that a test with a long loop soon runs at its usual speed.
  charsLeft -= Math.min(text.length, limits.callChars);
  if (text.length > limits.callChars || written.has(text)) return;
  written.add(text);
  appendFileSync(log, group + "\t" + text + "\n");
}

function recordCall(
  group: string,
  subject: object,
  step: Step,
  args: unknown[],
  run: () => unknown,
) {
  const origin = origins.get(subject) as Call;
  charsLeft -= 50;
  const call = attempt(() => {
    step.args = termOf(args, { left: 400 }) as Term[];
    const made = extend(origin, step);
    write(group + stringify(made.steps.slice(-2).map((one) => one.key)), { call: made });
    return stringify(made).length > limits.callChars ? undefined : made;
  });
  let result: unknown;
  try {
    result = run();
  } catch (error) {
    attempt(() => write(group, { failure: String(Object(error).message || error) }));
    throw error;
  }
  if (!call) return result;
  const isInstance = step.key !== undefined && origin.steps.some((one) => one.args);
  if (isInstance && call.steps.length < limits.steps) {
    origins.set(subject, result === subject ? call : extend(origin, { ...step, isAside: true }));
  }
  attempt(() => remember(result, call, 1));
  return result;
}

/**
 * With an origin, names an import. Without, returns a stand-in for the one call that follows, so
 * neither the tests nor the repository ever hold anything but the real value.
 */
function watch(value: unknown, origin: string[] | undefined, test: string, isChanged: boolean) {
  if (origin) {
    const [from = "", ...keys] = origin;
    remember(value, { from, steps: keys.map((key) => ({ key })) }, 3);
  }
  if (origin || !isObject(value) || !origins.has(value) || charsLeft < 0) return value;
  const group = (isChanged ? "+" : "-") + test;
  const standIn = (callee: unknown, receiver: unknown, step: Step): unknown =>
    // A plain function has fixed properties such as `arguments`, which a proxy may not replace.
    new Proxy(Object.bind(null), {
      apply: (_, __, args) =>
        recordCall(group, value, step, args, () =>
          Reflect.apply(callee as Function, receiver, args),
        ),
      construct: (_, args) =>
        recordCall(group, value, { ...step, isNew: true }, args, () =>
          Reflect.construct(callee as Function, args),
        ) as object,
      get(plain, key) {
        // Compilers turn `a.b(...c)` into `a.b.apply(a, c)`.
        if (step.key !== undefined) return Reflect.get(plain, key);
        const member = Reflect.get(value, key);
        if (typeof member !== "function") return member;
        return typeof key === "string" ? standIn(member, value, { key }) : member.bind(value);
      },
    });
  return standIn(value, undefined, {});
}

/** Takes from each test file and function in turn, and far more from the files that changed. */
function printSample() {
  const { createHash }: typeof import("node:crypto") = require("crypto");
  const counts = new Map<string, number>();
  // The order of hashes spreads the sample, whichever test ran first.
  const ranked = [...new Set(readFileSync(log, "utf8").trim().split("\n"))]
    .map((line) => createHash("sha1").update(line).digest("hex") + "\t" + line)
    .sort()
    .map((line) => {
      const [, group = "", text = ""] = line.split("\t");
      const rank = counts.get(group) || 0;
      counts.set(group, rank + (group.startsWith("+") ? 1 : 20));
      return { rank, text };
    })
    .sort((a, b) => a.rank - b.rank);
  let chars = 0;
  const kept = [...new Set(ranked.map(({ text }) => text))]
    .slice(0, limits.printed)
    .filter(
      (text) => (chars += text.length) < limits.printedChars && attempt(() => JSON.parse(text)),
    );
  // Packed, no text of a test can be mistaken for the runner's report.
  const packed = require("zlib").gzipSync(`[${kept.join()}]`).toString("base64");
  console.log("\n@@quorum-javascript-calls " + packed);
}

if (require.main === module && existsSync(log)) printSample();
Object.defineProperty(process, "$quorum", { value: watch, configurable: true });
module.exports = watch;
