// Runs a script, and prints a row for each call of `show`.
import type { Printer } from "./printer.cts";
import type { Scope } from "./scope.cts";

const { literal }: Printer = require("./printer.cjs");
const {
  failures,
  root,
  runBody,
  state,
  test,
  withImports,
  withoutTypes,
}: Scope = require("./scope.cjs");

for (const stream of [process.stdout, process.stderr]) Object(stream)._handle?.setBlocking?.(true);
const write = process.stdout.write.bind(process.stdout),
  exit = test ? () => process.kill(process.pid, "SIGKILL") : process.exit.bind(process);
// A test has globals of its own, and its timers may be fake.
const globals = test?.globals ?? globalThis;
const { setTimeout }: typeof import("node:timers") = require("node:timers");
const say = (kind: string, text: string) =>
  write("@@quorum-row " + kind + " " + JSON.stringify(text) + "\n");
const source = require("node:fs").readFileSync(root + "/.quorum-script", "utf8");
const skip = process.env["QUORUM_SKIP"] ?? "";
let code = "",
  count = 0;
let pending: Promise<void> | null = null;
let abort: ((error: unknown) => void) | null = null;

const thrown = (error: unknown) => "throws " + literal(error);
const returned = (value: unknown) =>
  failures.has(value) ? thrown(failures.get(value)) : literal(value);

const rowHook = process.env["QUORUM_AT_ROW"];
const hookVariables = { PATH: process.env["PATH"] };
const { spawnSync }: typeof import("node:child_process") = require("node:child_process");

/** Collects the markers of coverage that ran, and lets each run again. */
function collectMarkers(number: number) {
  if (!rowHook) return;
  spawnSync("/bin/sh", ["-c", rowHook, "sh", String(number)], { cwd: "/", env: hookVariables });
  const { trim } = globals.String.prototype;
  for (const key of Object.keys(trim)) {
    if (/^quorum\d/.test(key)) Reflect.deleteProperty(trim, key);
  }
}

function row(label: string, call: unknown) {
  if (skip.includes("," + ++count + ",")) return;
  const finish = (text: string) => {
    state.isInRow = false;
    abort = null;
    collectMarkers(count);
    say("result", text);
  };
  collectMarkers(0);
  say("input", label);
  state.isInRow = true;
  try {
    const value = typeof call === "function" ? call() : call;
    if (typeof value?.then !== "function") return finish(returned(value));
    return new Promise((resolve, reject) => value.then(resolve, (abort = reject)))
      .then(returned)
      .catch(thrown)
      .then(finish);
  } catch (error) {
    finish(thrown(error));
  }
}

// Removing types and imports keeps every position, so the author's text is at the same place.
function labelOf(call: unknown) {
  if (typeof call !== "function" || failures.has(call)) return "value";
  const text = String(call),
    at = code.indexOf(text);
  const written = at < 0 || code.length !== source.length ? text : source.substr(at, text.length);
  return written.replace(/^(?:async\s*)?\(\)\s*=>\s*/, "");
}

const show = (...given: unknown[]) => {
  const call = given.at(-1),
    first = given.length > 1 ? given[0] : labelOf(call);
  const label = typeof first === "string" ? first : literal(first);
  if (state.isInRow) pending ??= Promise.resolve();
  const started = pending ? pending.then(() => row(label, call)) : row(label, call);
  if (!started) return;
  const last = started.then(() => {
    if (pending === last) pending = null;
  });
  return (pending = last);
};

show.compile = (text: string) => {
  try {
    return withoutTypes("(async () => (" + text.replace(/;\s*$/, "") + "\n))()");
  } catch {
    return withoutTypes(text);
  }
};

async function main() {
  Object.assign(globals, { show });
  code = await withImports(source);
  await runBody(code, "script");
}

process.on("uncaughtException", (error) => (abort ?? console.error)(error));
setInterval(() => {}, 1000);
void main()
  .then(
    () => null,
    (error) => error?.stack ?? thrown(error),
  )
  .then(async (failure) => {
    for (;;) {
      await pending;
      await new Promise((done) => setTimeout(done, 5));
      if (!pending) break;
    }
    if (failure === null) say("end", "");
    else write(failure + "\n");
    exit(0);
  });
