// The sandbox job that runs contracts, and its results.
import { z } from "zod";
import { escaped } from "../../../core/comparison/script-output.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { clipped } from "../../../core/text/clip.ts";
import { findPath, textAt, type Path, type Tree } from "../../../core/tree.ts";
import type { Mutant } from "../../../languages/mutants.ts";
import { timedOut, type ProbeJob, type PropertyRunner } from "../../../languages/scripts.ts";
import { helperNode, processWatch, withFiles } from "../../../languages/supervisor.ts";
import { supportAt } from "../../../languages/table.ts";
import {
  callOf,
  causes,
  rangesOf,
  type Contract,
  type ContractResult,
  type Domain,
  type Input,
  type NotRun,
  type Range,
} from "./contract.ts";

/** Every result records the seed that it was run with. */
export const defaultSeed = 1;

/** Inputs that meet `requires`, unless the library runs out of them. */
const inputsMax = 500;

/** Time spent waiting for a processor counts only towards `mutantsMs`. */
const limits = { loadMs: 20_000, callMs: 3000, mutantMs: 1000, runMs: 30_000, mutantsMs: 90_000 };

/** One run of a contract, on the tree or on a mutant of its file. */
interface Trial {
  readonly contract: Contract;
  readonly path: Path;
  readonly mutant?: Mutant;
}

/** Why no contract about this file can run, as a sentence; null where one can. */
export const whyUnsupported = (path: string): string | null =>
  supportAt(path)?.properties && !/\.d\.\w+$|\.pyi$/u.test(path)
    ? null
    : `Contracts are not supported for ${path}: ` +
      "they run on JavaScript, TypeScript and Python source files.";

/** The runner and the file of a contract in a tree. */
export function placeOf(
  tree: Tree,
  contract: Contract,
): Result<{ readonly runner: PropertyRunner; readonly path: Path }, NotRun> {
  const [because, runner] = [whyUnsupported(contract.path), supportAt(contract.path)?.properties];
  if (because !== null || !runner) {
    return no({ kind: "not run", cause: "unsupported", because: because ?? "" });
  }
  const path = findPath(tree, contract.path);
  if (path !== null && textAt(tree, path) !== null) return ok({ runner, path });
  return no({ kind: "not run", cause: "missing", because: `There is no file ${contract.path}.` });
}

/** The contracts are only ever a file: the command is a constant. */
export function contractJob(
  tree: Tree,
  runner: PropertyRunner,
  trials: readonly Trial[],
  seed: number,
): ProbeJob {
  const runs = trials.map(({ contract, path, mutant }) => ({
    ...contract,
    path,
    inputs: withEdges(contract.inputs, [conditionsOf(contract), textAt(tree, path) ?? ""]),
    call: callOf(contract),
    isPlainCall: contract.call === "",
    module: runner.module(path, tree),
    shrinks: mutant === undefined,
    mutant,
    seed,
    inputsMax,
  }));
  // A mutant's offsets are those of the stored text, whose line endings a checkout may change.
  const mutated = trials.find(({ mutant }) => mutant !== undefined);
  const original = mutated && textAt(tree, mutated.path);
  const files = {
    ...runner.files,
    ".quorum-contracts.cjs": supervisor,
    ".quorum-contracts.json": JSON.stringify({ runs, limits, original }),
  };
  const command = `${helperNode} .quorum-contracts.cjs ${runner.program}`;
  const { library, programs = [] } = runner;
  return { tree: withFiles(tree, files), command, library, programs };
}

const conditionsOf = ({ requires, throws, mayThrow, ensures }: Contract): string =>
  [...requires, ...throws, ...mayThrow, ...ensures].join("\n");

const shown = z
  .string()
  .transform((text) => escaped(clipped(text.toWellFormed(), 1200)).replaceAll("\n", "\\n"));
const repeatable = { library: shown, seed: z.number(), tried: z.int().min(1) };
const resultSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("holds"), ...repeatable }),
  z.object({
    kind: z.literal("counter-example"),
    ...repeatable,
    call: shown,
    gave: shown,
    failed: shown,
  }),
  z.object({ kind: z.literal("not run"), cause: z.enum(causes), because: shown }),
]);

/** The result of one trial in a job's output; null unless there is exactly one. */
export function readResult(output: string, index: number): ContractResult | null {
  const start = `${mark}${index} `;
  const [line, other] = output.split("\n").filter((one) => one.startsWith(start));
  if (line === undefined || other !== undefined) return null;
  try {
    return resultSchema.parse(JSON.parse(line.slice(start.length)));
  } catch {
    return null;
  }
}

// § Prepares a contract's inputs for a generator. Chance alone seldom hits the one number at which
// code goes wrong, so numbers are also drawn from around those where that is likely.

const perTextMax = 30;

const round = Array.from({ length: 15 }, (_, i) => [10 ** (i + 1), 2 ** (i + 2), 1024 ** i]).flat();

const numbersIn = (text: string): readonly number[] =>
  [
    ...new Set(
      (text.match(/(?<![\w.])\d[\d_]*(?:\.\d+)?/gu) ?? []).map((one) =>
        Number(one.replaceAll("_", "")),
      ),
    ),
  ].slice(0, perTextMax);

/** The numbers, their negatives and their neighbours that are in range, the smallest first. */
function around(numbers: readonly number[], { min, max }: Range, isWhole: boolean): number[] {
  const all = numbers.flatMap((n) => [n, -n]).flatMap((n) => [n - 1, n, n + 1]);
  return [...new Set(all)]
    .filter((n) => min <= n && n <= max && (!isWhole || Number.isInteger(n)))
    .toSorted((a, b) => Math.abs(a) - Math.abs(b));
}

/**
 * @param texts code whose numbers matter: the conditions, and the function's file.
 * @returns the inputs with each alphabet as ranges, and each number with its `edges`.
 */
function withEdges(inputs: readonly Input[], texts: readonly string[]): readonly object[] {
  const named = texts.flatMap(numbersIn);
  const all = (fields: readonly Input[]) =>
    fields.map(({ name, domain }) => ({ name, domain: prepared(domain) }));
  function prepared(domain: Domain): object {
    if (domain.kind === "string") return { ...domain, alphabet: rangesOf(domain.alphabet) };
    if (domain.kind === "record") return { ...domain, fields: all(domain.fields) };
    if (domain.kind === "boolean" || domain.kind === "choice") return domain;
    if ("of" in domain) return { ...domain, of: prepared(domain.of) };
    const numbers = [0, domain.min, domain.max, ...named, ...round];
    return { ...domain, edges: around(numbers, domain, domain.kind === "integer") };
  }
  return all(inputs);
}

// § Runs contracts inside the sandbox, one process each, and alone prints their results. The code
// under test shares neither its output nor the key of the lines that it believes.

/** Starts each result: the index of the run, then JSON. */
export const mark = "@@quorum-contract ";

/**
 * Reads `{ runs, limits, original }` from `.quorum-contracts.json`. For a run with a `mutant`, its
 * file is `original` with that change. Mutants are left out once the first run has not held, or
 * time is up.
 */
const supervisor = String.raw`
const { spawn } = require("node:child_process");
const { randomUUID } = require("node:crypto");
const { readFileSync, utimesSync, writeFileSync } = require("node:fs");
const { runs, limits, original } = JSON.parse(readFileSync(".quorum-contracts.json", "utf8"));
${processWatch}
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

function resultOf({ library, tried, open, failure, refusal, isDone, late, noise }, run) {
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
  const what = late === "memory" ? "ran out of memory" : late ? "${timedOut}" : "ended the process";
  const printed = noise.trim() ? " It printed: " + noise.trim() : "";
  if (!library) return notRun("load", "Loading " + run.path + " " + what + "." + printed);
  if (!open) return notRun("stopped", "Code outside the call " + what + "." + printed);
  if (!open.isMet) return notRun("contract", 'For ' + open.call + ', "requires" ' + what + ".");
  const failed = open.gave === null ? "the call must return" : "a condition " + what;
  tried.add(open.call);
  const ending = { call: open.call, gave: open.gave ?? what, failed };
  return { kind: "counter-example", ...found, tried: tried.size, ...ending };
}

const perform = (run) => new Promise((resolve) => {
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
    const callMs = (run.mutant ? limits.mutantMs : limits.callMs) * (state.tried.size ? 1 : 3);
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
  child.on("close", () => { clearInterval(timer); resolve(resultOf(state, run)); });
});

async function main() {
  for (const [index, run] of runs.entries()) {
    if (run.mutant) {
      if (performance.now() > limits.mutantsMs) break;
      const { start, end, text } = run.mutant;
      writeFileSync(run.path, original.slice(0, start) + text + original.slice(end));
      // Python would reuse the bytecode of a file with the same size and second.
      utimesSync(run.path, index, index);
    }
    const result = await perform(run);
    console.log("\n${mark}" + index + " " + JSON.stringify(result));
    if (index === 0 && original && result.kind !== "holds") break;
  }
}
main();
`;
