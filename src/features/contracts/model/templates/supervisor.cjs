// Runs the contract of `.quorum-contracts.json` in a process of its own, and alone prints its
// result. The code under test shares neither this output nor the key that marks a runner's lines.
const { spawn } = require("node:child_process");
const { randomUUID } = require("node:crypto");
const { readFileSync } = require("node:fs");
const { run, limits } = JSON.parse(readFileSync(".quorum-contracts.json", "utf8"));
// {{processWatch}}
const short = (text, max = 600) => (text.length > max ? text.slice(0, max - 1) + "…" : text);
const notRun = (cause, because) => ({ kind: "not run", cause, because: short(because, 1200) });

function hear(state, kind, text, more) {
  if (kind === "library") state.library = text;
  if (kind === "input") state.open = { call: short(text), gave: null, isMet: false };
  if (kind === "call") state.open.isMet = true;
  if (kind === "gave") state.open.gave = short(text);
  if (kind === "checked" && !state.failure) state.tried.add(state.open.call);
  if (kind === "failed") {
    if (!state.failure) state.tried.add(state.open.call);
    state.failure = { call: state.open.call, gave: state.open.gave, failed: short(text) };
  }
  if (["checked", "skipped", "failed"].includes(kind)) state.open = null;
  if (kind === "done") state.isDone = true;
  if (kind === "not run") state.refusal = notRun(text, more);
}

function resultOf({ library, tried, open, failure, refusal, isDone, late, noise }) {
  const found = { library, seed: run.seed, tried: tried.size };
  if (failure) return { kind: "counter-example", ...found, ...failure };
  if (refusal) return refusal;
  if (isDone && tried.size > 0) return { kind: "holds", ...found };
  if (isDone) {
    return notRun("vacuous", "No generated input met the conditions, so nothing was checked. " +
      'Narrow the ranges of the inputs, or loosen "requires" and "may throw".');
  }
  if (late === "run") {
    return notRun("stopped", "Only " + tried.size + " inputs were checked in " +
      limits.runMs / 1000 + " seconds. Narrow the ranges of the inputs.");
  }
  const what = late === "memory" ? "ran out of memory" : late ? "{{timedOut}}" : "ended the process";
  const printed = noise.trim() ? " It printed: " + noise.trim() : "";
  if (!library) return notRun("load", "Loading " + run.path + " " + what + "." + printed);
  if (!open) return notRun("stopped", "Code outside the call " + what + "." + printed);
  if (!open.isMet) return notRun("contract", 'For ' + open.call + ', "requires" ' + what + ".");
  const failed = open.gave === null ? "the call must return" : "a condition " + what;
  tried.add(open.call);
  const ending = { call: open.call, gave: open.gave ?? what, failed };
  return { kind: "counter-example", ...found, tried: tried.size, ...ending };
}

const perform = () => new Promise((resolve) => {
  const [program, ...words] = process.argv.slice(2), key = randomUUID();
  const stdio = ["pipe", "pipe", "pipe", "pipe"];
  const env = { ...process.env, NODE_COMPILE_CACHE: "/tmp/quorum-compiled" };
  const child = spawn(program, words, { stdio, env, detached: true });
  const state = { tried: new Set(), open: null, noise: "" }, start = clock(child.pid);
  const kill = () => { try { process.kill(-child.pid, "SIGKILL"); } catch {} };
  let since = start, rest = "";
  const timer = setInterval(() => {
    const now = clock(child.pid);
    // The first call may have more to import.
    const callMs = limits.callMs * (state.tried.size ? 1 : 3);
    const stepMs = state.open ? callMs : limits.loadMs;
    const late = isTooLarge(child.pid) ? "memory" : now - since > stepMs ? "step"
      : now - start > limits.runMs ? "run" : null;
    if (late) { state.late ??= late; kill(); }
  }, 50);
  const hearNoise = (text) => { state.noise = (state.noise + text).slice(-600); };
  for (const stream of child.stdio.slice(1, 3)) stream.setEncoding("utf8").on("data", hearNoise);
  child.stdio[3].setEncoding("utf8").on("error", () => {}).on("data", (chunk) => {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop().slice(-1e6);
    const own = lines.filter((line) => line.startsWith(key));
    for (const line of own) hear(state, ...JSON.parse(line.slice(key.length)));
    if (own.length > 0) since = clock(child.pid);
  });
  child.on("error", (error) => { state.refusal = notRun("stopped", error.message + "."); });
  child.stdin.on("error", () => {}).end(JSON.stringify({ ...run, key }));
  // A process that the code left behind may hold the pipes open.
  child.on("exit", () => {
    clearInterval(timer);
    kill();
    setTimeout(() => child.stdio.forEach((stream) => stream.destroy()), 2000).unref();
  });
  child.on("close", () => { clearInterval(timer); resolve(resultOf(state)); });
});

void perform().then((result) => console.log("\n{{mark}}" + JSON.stringify(result)));
