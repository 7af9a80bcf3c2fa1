// Runs the variants of rewritten tests, and logs what they see. `varied-tests.ts` in the folder
// `languages` describes the protocol. This runs in the repository's own Node, so it uses nothing
// that Node 12 lacks, and it keeps what it needs before tests can replace it.
import type { Term, VariedPlan } from "../../varied-tests.ts";

const fs: typeof import("node:fs") = require("fs");
const children: typeof import("node:child_process") = require("child_process");
const timers: typeof import("node:timers") = require("timers");
const vm: typeof import("node:vm") = require("vm");
const { Buffer }: typeof import("node:buffer") = require("buffer");
const { createHash }: typeof import("node:crypto") = require("crypto");
const { isProxy }: typeof import("node:util/types") = require("util").types;

const { closeSync, openSync, readFileSync, readdirSync, renameSync, writeSync } = fs;
const { setTimeout: startTimer, clearTimeout: clearTimer } = timers;
const { cpuUsage, hrtime, exit } = process;
const { stringify } = JSON;
const now = () => Number(hrtime.bigint()) / 1e6;
const limits = {
  results: 300,
  resultsOfVariant: 12,
  inputs: 300,
  inputChars: 6000,
  values: 2000,
  printedChars: 5000,
};

type Variant = NonNullable<VariedPlan["variants"]>[string][number];
type Result = [place: number, text: string, markers: number[], origin: string, printed: string];
type Body = (done?: (error?: unknown) => void) => unknown;

/** One run of one test. */
interface Repetition {
  readonly test: number;
  readonly variant: Variant;
  readonly results: Result[];
  readonly inputs: unknown[];
  readonly counts: Map<string, number>;
  /** The results that are being computed, outermost first. */
  readonly open: number[];
  readonly pending: Promise<unknown>[];
  assertion: string;
  depth: number;
  isRecording: boolean;
}

// A test script may run linters first, which would refuse the rewritten files.
const program = /node_modules\/(?:.*\/)?([\w-]+)(?:\.[cm]?js)?$/.exec(process.argv[1] || "");
if (program && (process.env["QUORUM_LINTERS"] || "").split(",").includes(program[1] || "-"))
  exit(0);

let plan: VariedPlan;
let log: number;
let current: Repetition | null = null;
/** Thrown to leave a loop once the varied turn is over. */
const stop = new Error("The variant is complete.");

const say = (line: unknown[]) => writeSync(log, stringify(line) + "\n");

function count(counts: Map<string, number>, key: string): string {
  const n = counts.get(key) || 0;
  counts.set(key, n + 1);
  return key + "#" + n;
}

// Values as text.

const tagOf = (value: unknown) => Object.prototype.toString.call(value).slice(8, -1);
const isPlain = (value: object) => !Object.getPrototypeOf(Object.getPrototypeOf(value) || value);
const isThenable = (value: unknown): value is Promise<unknown> => tagOf(value) === "Promise";
const opaque = new Error("(an object)");

function printCommand(value: object): string | undefined {
  const { stdout, stderr, status, exitCode = status, pid, command } = Object(value);
  const isText = (one: unknown) => typeof one === "string" || Buffer.isBuffer(one);
  const hasEnded = typeof exitCode === "number" && (pid || command);
  if (!hasEnded || !isText(stdout) || !isText(stderr)) return undefined;
  const errors = String(stderr);
  const uncaught = exitCode !== 0 && /^(\w*Error\b.*)\n\s+at /m.exec(errors);
  if (uncaught) return "throws " + uncaught[1];
  return "exits with code " + exitCode + ": " + stdout + (errors && " (stderr) " + errors);
}

/** Responses, commands, mocks and elements show what a test would read from them. */
function printKnown(value: object, inner: (one: unknown) => string): string | undefined {
  const { status, statusCode, headers, text, body, mock, outerHTML } = Object(value);
  const code = status || statusCode;
  if (typeof code === "number" && headers && !isPlain(value)) {
    const content = [text, body].find((one) => typeof one === "string");
    return "HTTP " + code + (content ? " " + content : "");
  }
  if (mock && Array.isArray(mock.calls)) {
    return "calls " + inner(mock.calls.map((one: object) => Object(one).arguments || one));
  }
  return typeof outerHTML === "string" ? outerHTML : printCommand(value);
}

/** @param isAsserted otherwise only plain data is read, since a getter could have effects. */
function print(whole: unknown, isAsserted: boolean): string {
  let left = limits.values;
  function inner(value: unknown, above: unknown[] = []): string {
    if (typeof value === "string") return stringify(value);
    if (Object(value) !== value) return Object.is(value, -0) ? "-0" : String(value);
    if (--left < 0 || above.length > 12 || above.includes(value)) return "…";
    const [object, tag] = [value as object, tagOf(value)];
    if (!isAsserted && isProxy(object)) throw opaque;
    const below = (one: unknown) => inner(one, [...above, value]);
    const known = above.length === 0 ? printKnown(object, below) : undefined;
    if (known !== undefined) return known;
    if (typeof value === "function") return "[Function]";
    if (tag === "Error") return errorText(value);
    if (/^(?:RegExp|URL)$/.test(tag)) return String(Object(value));
    if (Array.isArray(value)) return "[" + Array.from(value, below).join(", ") + "]";
    if (/^(?:Map|Set|URLSearchParams|Headers|\w+Array)$/.test(tag)) {
      return tag + "(" + below(Array.from(value as Iterable<unknown>)) + ")";
    }
    if (tag !== "Date" && !isAsserted && !isPlain(object)) throw opaque;
    if (typeof Object(value).toJSON === "function") return below(Object(value).toJSON());
    const keys = Object.keys(object).filter((key) => isPlain(object) || !key.startsWith("_"));
    const field = (key: string) =>
      (/^[\w$]+$/.test(key) ? key : stringify(key)) + ": " + below(Reflect.get(object, key));
    if (keys.length > 0) return "{ " + keys.sort().map(field).join(", ") + " }";
    return isPlain(object) ? "{}" : stringify(String(Object(value)));
  }
  try {
    return inner(whole);
  } catch {
    return opaque.message;
  }
}

function errorText(error: unknown): string {
  if (Object(error) !== error) return String(error);
  const { name, message, constructor } = Object(error);
  const kind = name && name !== "Error" ? name : Object(constructor).name;
  return kind + ": " + String(message).replace(/\nRequire stack:[^]*/, "");
}

/** Without what differs between two runs, or between two ways to round. */
function steady(text: string): string {
  const whole = text
    .replace(/\/tmp\/[\w.-]+/g, "/tmp/…")
    .replace(/\b\d{1,20}\.\d{13,}/g, (digits) => String(Number(Number(digits).toPrecision(12))));
  if (whole.length <= plan.charsMax) return whole;
  return whole.slice(0, plan.charsMax) + "… " + createHash("sha1").update(whole).digest("hex");
}

// Markers of coverage ask whether `"".trim` has their name. Its prototype notices the question.

let markers: [holder: object, name: string][] = [];

/** Only while a test has children, because all processes of a runner share the files. */
let hasChildren = false;

/** Tests may take these functions from their module before any of them reaches the runtime. */
function watchChildren(owner: object, name: string): void {
  const apply = (start: () => unknown, self: unknown, given: unknown[]): unknown => {
    if (!hasChildren) {
      hasChildren = true;
      takeMarkerFiles();
    }
    return Reflect.apply(start, self, given);
  };
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), { apply }));
}
watchChildren(children.ChildProcess.prototype, "spawn");
for (const name of ["spawnSync", "execSync", "execFileSync"]) watchChildren(children, name);

/** A renamed file still shows that its marker ran, and the next child can make it again. */
function takeMarkerFiles(): number[] {
  const wanted = (hasChildren && plan && plan.childMarkers) || [];
  const present = new Set(wanted.length > 0 ? readdirSync("/tmp") : []);
  return wanted.filter((id) => {
    const name = ".quorum-ran-" + id;
    try {
      return present.has(name) && (renameSync("/tmp/" + name, "/tmp/" + name + "x"), true);
    } catch {
      // Another process of the runner has taken it.
      return false;
    }
  });
}

function watchMarkers(trim: object): void {
  if (isProxy(Object.getPrototypeOf(trim))) return;
  const has = (target: object, name: string | symbol) => {
    if (typeof name !== "string" || !name.startsWith("quorum")) return name in target;
    markers.push([trim, name]);
    return Reflect.defineProperty(trim, name, { value: 1, configurable: true });
  };
  // Code that ran while the test file loaded has set its names already.
  for (const name of Object.keys(trim)) Reflect.deleteProperty(trim, name);
  Object.setPrototypeOf(trim, new Proxy(Object.getPrototypeOf(trim), { has }));
}

function takeMarkers(): number[] {
  const taken = markers;
  markers = [];
  for (const [holder, name] of taken) Reflect.deleteProperty(holder, name);
  return taken.map(([, name]) => Number(name.slice("quorum".length))).concat(takeMarkerFiles());
}

const testFile = /(?:^|\/)_*(?:tests?|specs?)_*[/.-]|[._-](?:test|spec)s?\./;

/** The innermost line of the repository in an error's stack, or "". */
function originOf(error: unknown): string {
  const frames = String(Object(error).stack).match(/^\s+at .*/gm) || [];
  const frame = frames.find((one) => /\/w\//.test(one) && !/node_modules|\.yarn/.test(one)) || "";
  return frame.replace(/.*?\/w\/|:\d+\)?$/g, "");
}

// Printed text. Runners and tests print too, so the stack tells whose it is.

let printed = "";
let isPrinting = false;
const printers = new WeakSet<object>();

/** A proxy has the members of a mock that stands in for the function. */
function watchPrinter(owner: object, name: string, isLine: boolean): void {
  const own = Reflect.get(owner, name);
  if (typeof own !== "function" || printers.has(own)) return;
  const apply = (write: () => unknown, self: unknown, given: unknown[]): unknown => {
    const isWatched = current && !isPrinting && printed.length < limits.printedChars;
    const origin = isWatched ? originOf(new Error()) : "";
    if (!origin || testFile.test(origin)) return Reflect.apply(write, self, given);
    const textOf = (one: unknown) => (typeof one === "string" ? one : print(one, false));
    printed += isLine ? given.map(textOf).join(" ") + "\n" : String(given[0]);
    isPrinting = true;
    try {
      return Reflect.apply(write, self, given);
    } finally {
      isPrinting = false;
    }
  };
  const watched = new Proxy(own, { apply });
  printers.add(watched);
  Reflect.set(owner, name, watched);
}

function takePrinted(): string {
  // The lines of a stack trace move with every edit.
  const text = printed.replace(/\n +at .*/g, "");
  printed = "";
  return steady(text);
}

// Results.

function record(run: Repetition, place: number, text: () => string, origin = ""): Result {
  const most = run.variant.length > 1 ? limits.resultsOfVariant : limits.results;
  const isLast = place === run.test || origin.startsWith("!");
  const output = takePrinted();
  if (!isLast && (!run.isRecording || run.results.length >= most)) return [place, "", [], "", ""];
  const result: Result = [place, steady(text()), takeMarkers(), origin, output];
  run.results.push(result);
  return result;
}

/** An error of the test's own code is no failure of a call, unless a name that it uses is gone. */
function describeFailure(error: unknown): [text: string, origin: string] {
  const [text, origin] = [errorText(error), originOf(error)];
  const isOwn = testFile.test(origin) && !/is not a (?:function|constructor)/.test(text);
  return [(isOwn ? "fails the test with " : "throws ") + text, origin];
}

function close(run: Repetition, place: number): void {
  const at = run.open.lastIndexOf(place);
  if (at >= 0) run.open.length = at;
}

function observe(place: number, value: unknown, isAsserted: boolean): unknown {
  const run = current;
  if (!run) return value;
  close(run, place);
  const result = record(run, place, () => print(value, isAsserted));
  if (!isAsserted || !isThenable(value)) return value;
  const settle = (text: string, origin = "") =>
    result.splice(1, 3, steady(text), [...result[2], ...takeMarkers()], origin);
  const settled = value.then(
    (one) => (settle(print(one, true)), one),
    (error) => (settle(...describeFailure(error)), error),
  );
  run.pending.push(settled);
  return settled;
}

function attempt(place: number, subject: unknown): unknown {
  const run = current;
  try {
    return observe(place, typeof subject === "function" ? subject() : subject, true);
  } catch (error) {
    if (!run || error === stop) throw error;
    // A statement inside the function is the more exact place.
    const [text, origin] = describeFailure(error);
    record(run, run.open[run.open.length - 1] || place, () => text, origin);
    close(run, place);
    return error;
  }
}

function wants(place: number): boolean {
  const run = current;
  if (!run) return false;
  if (run.depth === 0) {
    const [name, wanted] = [count(run.counts, String(place)), run.variant[1]];
    if (wanted && name !== wanted) {
      if (run.isRecording && wanted.startsWith(place + "#")) throw stop;
      return false;
    }
    run.assertion = name;
  }
  run.depth += 1;
  return true;
}

function leave(first: unknown): unknown {
  if (current && current.depth > 0 && --current.depth === 0) current.assertion = "";
  return first;
}

// Inputs.

function termOf(value: unknown, kept: unknown[], depth = 0): Term {
  const inner = (one: unknown) => termOf(one, kept, depth + 1);
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number" && Number.isFinite(value)) return value;
  if (typeof value === "object" && depth < 8 && !isProxy(value) && kept.length < 100) {
    if (Buffer.isBuffer(value)) return { bytes: value.toString("latin1") };
    if (Array.isArray(value) && value.length < 500) return Array.from(value, inner);
    const members = Object.entries(Object.getOwnPropertyDescriptors(value));
    const isData = members.length < 100 && members.every(([, one]) => "value" in one);
    if (isData && isPlain(value) && tagOf(value) === "Object" && !("$$typeof" in value)) {
      return { fields: members.map(([key, one]) => [key, inner(one.value)]) };
    }
  }
  return { kept: kept.push(value) - 1 };
}

/** @param list a list of the test's own realm, whose kind of lists and objects the code expects. */
function valueOf(term: Term, kept: unknown[], list: unknown[]): unknown {
  if (term === null || typeof term !== "object") return term;
  const inner = (one: Term) => valueOf(one, kept, list);
  if (Array.isArray(term)) return list.slice(0, 0).concat(term.map(inner));
  if ("bytes" in term) return Buffer.from(term.bytes, "latin1");
  if (!("fields" in term)) return kept[Object(term).kept];
  const object = Object.create(Object.getPrototypeOf(Object.getPrototypeOf(list)));
  for (const [key, one] of term.fields) object[key] = inner(one);
  return object;
}

function vary(place: number, given: unknown[]): unknown[] {
  const run = current;
  if (!run) return given;
  const [, , wanted, terms] = run.variant;
  const key = run.assertion + "/" + place;
  const address = count(run.counts, key);
  const kept: unknown[] = [];
  if (plan.variants === null && run.inputs.length < limits.inputs) {
    const input = [place, run.assertion, address, termOf(given, kept)];
    if (stringify(input).length < limits.inputChars) run.inputs.push(input);
  }
  if (!wanted || !terms || !wanted.startsWith(key + "#")) return given;
  // A mock may be asked again, but a loop over cases has nothing more to show.
  if (run.isRecording && run.open.length <= 1 && run.results.length > 0) throw stop;
  if (address !== wanted) return given;
  run.isRecording = true;
  const before = termOf(given, kept) as Term[];
  // A test may look at an argument afterwards, so those that stay are not copied.
  return terms.map((term, i) =>
    stringify(term) === stringify(before[i]) ? given[i] : valueOf(term, kept, given),
  );
}

// Repetitions.

// A script with a timeout ends an endless loop.
let timed: (task: () => unknown) => unknown;
let hangs = 0;
/** What the tests without variants have taken. */
let othersMs = 0;

/** @returns a promise unless the repetition has ended. */
function repeat(place: number, test: string, body: Body, variant: Variant) {
  const run: Repetition = {
    test: place,
    variant,
    results: [],
    inputs: [],
    counts: new Map(),
    open: [],
    pending: [],
    assertion: "",
    depth: 0,
    isRecording: variant.length === 1 && variant[0] >= 0,
  };
  const [usage, startedAt] = [cpuUsage(), now()];
  function end(failure?: [text: string, origin: string]) {
    if (current !== run) return;
    const at = failure && run.open.length > 0 ? (run.open.pop() as number) : place;
    record(run, at, () => (failure ? failure[0] : "ends"), failure && "!" + failure[1]);
    const { user, system } = cpuUsage(usage);
    if (!plan.variants || variant[0] < 0) othersMs += now() - startedAt;
    const results = run.isRecording ? run.results : [];
    say(["end", test, variant[0], results, run.inputs, (user + system) / 1000]);
    [current, process.exit] = [null, exit];
  }
  const hang = () => ((hangs += 1), end(["did not end in time", ""]));
  function fail(error: unknown) {
    if (Object(error).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return hang();
    end(error === stop ? undefined : describeFailure(error));
  }
  say(["begin", test, variant[0]]);
  [current, hasChildren] = [run, false];
  process.exit = (code) => {
    throw new Error("process.exit(" + (code || 0) + ")");
  };
  try {
    const value = timed(() => (body.length > 0 ? withCallback(body) : body()));
    if (!value && run.pending.length === 0) return end();
    return new Promise<void>((resolve) => {
      const timer = startTimer(() => resolve(hang()), plan.hangMs);
      void Promise.resolve(value)
        .then(() => Promise.all(run.pending))
        .then(() => end(), fail)
        .then(() => resolve(clearTimer(timer)));
    });
  } catch (error) {
    return fail(error);
  }
}

const withCallback = (body: Body) =>
  new Promise((resolve, reject) => body((error) => (error ? reject(error) : resolve(null))));

const tests = new Map<string, number>();
/** Some runners start all tests at once. They take turns, so that each result finds its test. */
let busy: Promise<void> | undefined;

function test(place: number, body: Body, end: (() => void) | null) {
  const name = count(tests, String(place));
  const own = plan.variants ? plan.variants[name] : undefined;
  const isLeftOut = plan.only && !plan.only.includes(place);
  const queue: Variant[] = own ? Array.from(own) : isLeftOut ? [] : [[plan.variants ? -1 : 0]];
  let until = 0;
  function goOn(): Promise<void> | undefined {
    if (until === 0) [until, hangs] = [now() + (own ? plan.shareMs : plan.othersMs - othersMs), 0];
    while (queue.length > 0 && now() < until && hangs < 3) {
      const waiting = repeat(place, name, body, queue.shift() as Variant);
      if (waiting) return waiting.then(goOn);
    }
    if (own) closeSync(openSync(__dirname + "/done/" + name, "a"));
    return undefined;
  }
  const crash = (error: unknown) => void say(["crash", String(Object(error).stack)]);
  let waiting: Promise<void> | undefined;
  try {
    waiting = busy ? busy.then(goOn) : goOn();
  } catch (error) {
    crash(error);
  }
  if (!waiting) return end ? end() : undefined;
  const done: Promise<void> = waiting.catch(crash).then(() => {
    if (busy === done) busy = undefined;
    if (end) end();
  });
  busy = done;
  // Runners refuse a test that both takes a callback and returns a promise.
  return body.length > 0 ? undefined : done;
}

/** @param trim and `terminal` are those of the test file, to which a runner may give its own. */
function open(trim: object, terminal: object) {
  if (!plan) {
    plan = JSON.parse(readFileSync(__dirname + "/plan.json", "utf8"));
    // A test may start a linter for a reason of its own.
    delete process.env["QUORUM_LINTERS"];
    for (const stream of [process.stdout, process.stderr]) watchPrinter(stream, "write", false);
    log = openSync(__dirname + "/log", "a");
    const [script, context] = [new vm.Script("task()"), vm.createContext()];
    timed = (task) =>
      script.runInContext(Object.assign(context, { task }), { timeout: plan.hangMs });
  }
  watchMarkers(trim);
  for (const name of ["log", "info", "warn", "error"]) watchPrinter(terminal, name, true);
  return {
    test,
    wants,
    leave,
    vary,
    attempt,
    at: (place: number) => (current && current.open.push(place), place),
    see: (place: number, value: unknown) => observe(place, value, true),
    keep: (place: number, value: unknown) => observe(place, value, false),
  };
}

Object.defineProperty(process, "$quorum", { value: open, configurable: true });
module.exports = open;
