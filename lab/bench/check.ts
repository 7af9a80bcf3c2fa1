// `node lab/bench/check.ts CHECKOUT FILE`: checks the last commit, and prints the result and times.
// Without a model server, it saves the sandbox's outcomes in FILE. With one, it reuses them.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { namesServer } from "../../src/cli/model.ts";
import { checkCheckout } from "../../src/cli/verbs/check.ts";
import { assert, ok } from "../../src/core/kernel.ts";
import type { Sandbox, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { jobKey } from "../../src/engine/verification/sandbox.ts";

type Outcomes = Record<string, SandboxOutcome[]>;

const [repo, file] = process.argv.slice(2);
assert(repo !== undefined && file !== undefined, "a checkout and a file are named");
const model = namesServer(process.env) ? "openai" : "none";
const saved: Outcomes =
  model === "openai" && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
const outcomes: Outcomes = {};
const spent = { microUsd: 0, tokens: 0, calls: 0 };
const times = { installMs: 0, jobsMs: [] as number[] };

const measure = (sandbox: Sandbox): Sandbox => ({
  ...sandbox,
  async prepare(project, signal) {
    const start = performance.now();
    const prepared = await sandbox.prepare?.(project, signal);
    times.installMs += Math.round(performance.now() - start);
    return prepared ?? ok({ lines: [], warnings: [] });
  },
  async run(job) {
    const known = saved[jobKey(job)]?.shift();
    if (known) return known;
    const outcome = await sandbox.run(job);
    (outcomes[jobKey(job)] ??= []).push(outcome);
    if ("ms" in outcome) times.jobsMs.push(Math.round(outcome.ms - (outcome.savedMs ?? 0)));
    return outcome;
  },
});

const { signal } = new AbortController();
const result = await checkCheckout({ repo, base: "HEAD^", model }, spent, signal, measure);
console.log(
  JSON.stringify({ model, ms: Math.round(performance.now()), ...times, spent, ...result }),
);
if (model === "none") writeFileSync(file, JSON.stringify(outcomes));
