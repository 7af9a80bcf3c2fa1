// Replays the recorded calls on both sides of a change, varies them, and prints what differs.
import type { ChildProcess } from "node:child_process";
import type { Random } from "fast-check";
import type { Call, Calls, Step } from "./calls.cts";
import type { Generators } from "./generators.cts";
import type { Mutation } from "./mutation.cts";
import type { Recorded } from "./record.cts";
import type { Answers, Outcome } from "./side.cts";

const { fork }: typeof import("node:child_process") = require("node:child_process");
const fs: typeof import("node:fs") = require("node:fs");
const { gunzipSync }: typeof import("node:zlib") = require("node:zlib");
const { hasFields, isCall, placesOf, targetOf, write }: Calls = require("./calls.cjs");
const { arbitraryOf, findFailure }: Generators = require("./generators.cjs");
const { mutationsOf, pick }: Mutation = require("./mutation.cjs");

interface Plan {
  /** The sample of the change's tests, and perhaps one of the base's. */
  recorded: (string | null)[];
  limitMs: number;
  /** The changed files, with blocks that report when they run. */
  marked: [path: string, text: string][];
  packages: { folder: string; name: string; entries: string[]; hasWildcard: boolean }[];
  /** The added and removed lines of the sources. */
  diff: string;
  newTests: string;
  /** Words of the change that the base's sources lack. */
  newNames: string[];
  /** Words that the sources have in quotes. */
  keywords: string[];
  unions: string[][];
}

interface Trial {
  call: Call;
  text: string;
  before: Outcome;
  after: Outcome;
}
type Mutations = ReturnType<Mutation["mutationsOf"]>;

const plan: Plan = JSON.parse(fs.readFileSync(".quorum-vary.json", "utf8"));
const limits = {
  loadMs: 20_000,
  callMs: 400,
  slowMs: 200,
  batch: 50,
  batches: 1000,
  idleBatches: 10,
  shown: 20,
  lost: 500,
};
const say = (value: object) => console.log("@@quorum-varied " + JSON.stringify(value));
let [calls, startedAt] = [0, 0];
const hasUsed = (share: number) => performance.now() - startedAt > share * plan.limitMs;

/** Import statements, by the name that they bind. */
const imports = new Map<string, string>();

/** A side's process starts again after a crash, or a hang that it could not end itself. */
function openSide(cwd: string) {
  let child: ChildProcess | undefined;
  let answer: ((value?: unknown) => void) | undefined;
  let [isLoaded, isLate] = [false, false];
  function stop() {
    child?.removeAllListeners("exit").removeAllListeners("message").kill("SIGKILL");
    [child, isLoaded] = [undefined, false];
    answer?.();
  }
  async function ask<K extends keyof Answers>(
    limitMs: number,
    name: K,
    ...args: Parameters<Answers[K]>
  ) {
    child ??= fork(__dirname + "/side.cjs", { cwd, stdio: "ignore" })
      .on("message", (message: unknown[]) => answer?.(message[0]))
      .on("exit", stop)
      .on("error", () => {});
    isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      stop();
    }, limitMs);
    child.send([name, ...args]);
    const value = await new Promise((resolve) => (answer = resolve));
    clearTimeout(timer);
    return value as Awaited<ReturnType<Answers[K]>> | undefined;
  }
  /** The outcomes of the first calls, at least one. */
  async function run(texts: string[], limitMs: number): Promise<Outcome[]> {
    if (!isLoaded) await ask(limits.loadMs, "load", [...imports.values()].join("\n"));
    isLoaded = true;
    const all = await ask(2 * limitMs + 500, "run", texts, limitMs);
    if (all?.length) return all;
    if (texts.length === 1)
      return [{ kind: isLate ? "hangs" : "crashes", text: "", sort: "", ms: 0, reached: [] }];
    // One by one, to find the call that ended the process.
    const outcomes: Outcome[] = [];
    for (const text of texts) {
      outcomes.push(...(await run([text], limitMs)));
      if (!isLoaded || hasUsed(1)) break;
    }
    return outcomes;
  }
  return { ask, run, stop };
}
const [base, head] = [openSide(".quorum-base"), openSide(".")];

const packageOf = (file: string) => plan.packages.find(({ folder }) => file.startsWith(folder));

function importAs(file: string, isDefault: boolean): string {
  const owner = packageOf(file);
  const title =
    (owner?.entries[0] === file && owner.name) || file.replace(/(?:\/index)?\.\w+$/, "");
  const word = title.replace(/.*\//, "").replace(/\W+(.?)/g, (_, next) => next.toUpperCase());
  let stem = word in globalThis || /^(?:it|show)$/.test(word) ? "lib" : word;
  try {
    require("node:vm").compileFunction(`"use strict"; let ${stem};`);
  } catch {
    stem = "lib";
  }
  for (let count = 1; ; count += 1) {
    const name = count > 1 ? stem + count : stem;
    const line = `import ${isDefault ? "" : "* as "}${name} from ${JSON.stringify("./" + file)};`;
    if ((imports.get(name) ?? line) !== line) continue;
    imports.set(name, line);
    return name;
  }
}

const located = new Map<string, string[] | null | undefined>();

/** Rewrites a recorded call in place as a user would make it. @returns whether one can. */
async function makePublic(whole: Call): Promise<boolean> {
  for (const call of placesOf(whole)
    .map(({ term }) => term)
    .filter(isCall)) {
    if (call.from === "") continue;
    const first = call.steps.findIndex(({ args }) => args);
    const path = first < 0 ? call.steps : call.steps.slice(0, first + 1);
    const keys = path.flatMap(({ key }) => key ?? []);
    const id = [call.from, ...keys].join();
    if (!located.has(id) && performance.now() < limits.loadMs) {
      const { entries = [], hasWildcard } = packageOf(call.from) ?? {};
      const own = hasWildcard || entries.includes(call.from) ? [call.from] : [];
      const files = [...entries.slice(0, 1), ...own, ...entries.slice(1, 30)];
      located.set(id, await head.ask(limits.loadMs, "locate", call.from, keys, files));
    }
    const [file, ...found] = located.get(id) ?? [];
    if (file === undefined) return false;
    const isDefault = found[0] === "default";
    const { key: _, ...invocation }: Step = path.at(-1) ?? {};
    call.from = importAs(file, isDefault);
    call.steps = [
      ...found.slice(isDefault ? 1 : 0).map((key) => ({ key })),
      invocation,
      ...call.steps.slice(path.length),
    ];
    if (call.steps.some(({ key }) => key?.startsWith("_"))) return false;
  }
  return true;
}

/** No caller of the base passes an option that the change introduces. */
function withoutNewOptions(call: Call): Call {
  for (const { term, put } of placesOf(call)) {
    if (!hasFields(term)) continue;
    const fields = term.fields.filter(([key]) => !plan.newNames.includes(key));
    if (fields.length < term.fields.length) return withoutNewOptions(put({ fields }));
  }
  return call;
}

/** The trials of the first calls, at least one. */
async function compareFirst(batch: Call[], limitMs = limits.callMs): Promise<Trial[]> {
  const texts = batch.map(write);
  const [olds, news] = await Promise.all([base.run(texts, limitMs), head.run(texts, limitMs)]);
  return batch.flatMap((call, at) => {
    const [text, before, after] = [texts[at], olds[at], news[at]];
    return text && before && after ? [{ call, text, before, after }] : [];
  });
}
const compare = async (call: Call, limitMs?: number) =>
  (await compareFirst([call], limitMs))[0] as Trial;

/** How the sides differ, which shrinking preserves; null if that is no finding. */
function differenceOf({ text, before, after }: Trial): string | null {
  if (before.kind !== "returned") return null;
  // A test's callback lacks the variables that were around it.
  const unbound = /^ReferenceError: (\S+) is not defined/.exec(after.text)?.[1];
  if (unbound && /=>|function/.test(text) && text.includes(unbound)) return null;
  if (after.kind === "hangs") return before.ms * 10 < limits.callMs ? "slow" : null;
  if (after.kind !== "returned") return `${after.kind} ${after.sort}`;
  if (after.ms > Math.max(limits.slowMs, 10 * before.ms)) return "slow";
  return before.text === after.text ? null : `value ${before.sort} ${after.sort}`;
}

const tried = new Set<string>();
const paths = new Set<string>();
/** Calls worth varying, by what they reach. Each key is as likely, so rare blocks get their turn. */
const parents = {
  changed: new Map<string, Call[]>(),
  near: new Map<string, Call[]>(),
  any: new Map<string, Call[]>(),
};
/** The shortest trial for each function, difference and path through the change. */
const differences = new Map<string, Trial>();
/** The time that each function's slow calls took, so that one cannot use up the search. */
const lostMs = new Map<string, number>();

function groupOf(trial: Trial): string {
  const changed = trial.after.reached.filter((one) => one.startsWith("+"));
  return [targetOf(trial.call), differenceOf(trial), ...changed.toSorted()].join();
}

/** Tries the calls that are new, until this share of the time is used. */
async function* compareAll(all: Call[], share: number) {
  let left = all.filter((call) => tried.size < tried.add(write(call)).size);
  while (!hasUsed(share)) {
    if (lostMs.size > 0)
      left = left.filter((call) => (lostMs.get(targetOf(call)) ?? 0) < plan.limitMs / 5);
    if (left.length === 0) return;
    const trials = await compareFirst(left.slice(0, limits.batch));
    left = left.slice(trials.length);
    calls += trials.length;
    yield* trials;
  }
}

async function learnFrom(trial: Trial, isSeed: boolean) {
  const { call, text, before, after } = trial;
  const [target, difference] = [targetOf(call), differenceOf(trial)];
  const isCheap = [before, after].every(({ kind, ms }) => kind !== "hangs" && ms < limits.slowMs);
  if (!isCheap) lostMs.set(target, (lostMs.get(target) ?? 0) + limits.callMs);
  const group = groupOf(trial);
  if (difference && text.length < (differences.get(group)?.text.length ?? Infinity)) {
    // Noise must not take the place of a real difference.
    if (isCheap && !(await isSteady(trial))) return;
    differences.set(group, trial);
  }
  const path = [target, difference, before.sort, ...after.reached.toSorted()].join();
  if (before.kind === "returned" && isCheap && (isSeed || !paths.has(path))) {
    paths.add(path);
    const add = (pool: Map<string, Call[]>, key: string) =>
      pool.get(key)?.push(call) ?? pool.set(key, [call]);
    add(parents.any, target);
    for (const block of after.reached)
      add(block.startsWith("+") ? parents.changed : parents.near, block);
  }
}

/** A message without the input that it quotes. */
const wordingOf = (message: string) =>
  message.replace(/^\w*(?:Error|Exception): /, "").replace(/(["'`]).*\1|: .*|-?\d+/gs, "");

/** A helper such as `assert` throws at one place for many reasons. */
function failsAlike(a: Outcome, b: Outcome): boolean {
  const hasSameCaller = a.sort !== "" && a.caller === b.caller;
  const isSamePlace = a.kind === b.kind && a.sort === b.sort;
  // The rest of a message may be its input.
  const [ours = [], theirs = []] = [a, b].map(({ text }) => wordingOf(text).split(" "));
  const share = (from: number, to?: number) =>
    ours.slice(from, to).join() === theirs.slice(from, to).join();
  return isSamePlace && (hasSameCaller || share(0, 2) || share(-2));
}

/** Runs the tests' own calls, which tell what callers pass and which new failures are meant. */
async function replay(seeds: Call[], earlierSeeds: Call[], messages: string[]) {
  const accepted: Call[] = [];
  const newFailures: Outcome[] = [];
  const oldWordings = new Set<string>();
  const ofTests = new Set(seeds.map(write));
  const lost = earlierSeeds.filter((one) => !ofTests.has(write(one))).slice(0, limits.lost);
  const withOld = seeds.flatMap((seed) => [withoutNewOptions(seed), seed]);
  for await (const trial of compareAll([...lost, ...withOld], 0.3)) {
    if (withoutNewOptions(trial.call) === trial.call) {
      await learnFrom(trial, true);
      if (trial.before.kind === "returned" && trial.after.kind === "returned")
        accepted.push(trial.call);
    }
    if (trial.after.kind === "returned" || !ofTests.has(trial.text)) continue;
    if (trial.before.kind === trial.after.kind && trial.before.text === trial.after.text)
      oldWordings.add(wordingOf(trial.after.text));
    else newFailures.push(trial.after);
  }
  // An error that the tests already got from the base does not excuse refusing more inputs.
  const wordings = new Set(messages.map(wordingOf).filter((one) => !oldWordings.has(one)));
  function isExpected({ after }: Trial): boolean {
    const wording = wordingOf(after.text);
    const isNamed =
      wordings.has(wording) || (wording.length > 10 && plan.newTests.includes(wording));
    const isTested = newFailures.some((one) => failsAlike(one, after));
    return isTested || (after.kind === "throws" && isNamed);
  }
  return { accepted, isExpected };
}

async function search({ vary }: Mutations) {
  if (parents.any.size === 0) return;
  function draw(random: Random) {
    const { changed, near, any } = parents;
    const pool = pick(
      random,
      [changed, changed, changed, near, any].filter(({ size }) => size > 0),
    );
    return vary(random, pick(random, pick(random, [...pool.values()])));
  }
  let idle = 0;
  async function goesOn(batch: Call[]) {
    const share = differences.size > 0 ? 0.75 : 1;
    idle += 1;
    for await (const trial of compareAll(batch, share)) {
      await learnFrom(trial, false);
      idle = 0;
    }
    return idle < limits.idleBatches && !hasUsed(share);
  }
  const batches = arbitraryOf((random) => Array.from({ length: limits.batch }, () => draw(random)));
  await findFailure(batches, goesOn, { seed: 1, inputsMax: limits.batches, shrinks: false });
}

/** Unexpected failures come first, and every kind of difference before a second of one kind. */
function rankDifferences(isExpected: (trial: Trial) => boolean): Trial[] {
  const counts = new Map<string, number>();
  const count = (key: string) => counts.set(key, (counts.get(key) ?? -1) + 1).get(key) ?? 0;
  return [...differences.values()]
    .toSorted((a, b) => a.text.length - b.text.length)
    .map((trial) => {
      const difference = differenceOf(trial) ?? "";
      const isUrgent = !difference.startsWith("value") && !isExpected(trial);
      const repeats = count(difference + targetOf(trial.call));
      return { trial, rank: count(difference) + 3 * repeats - (isUrgent ? 3 : 0) };
    })
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ trial }) => trial);
}

/** Clocks, chance and counters give another result each time. */
async function isSteady(trial: Trial): Promise<boolean> {
  const isCostly = /^(?:slow|crashes)/.test(differenceOf(trial) ?? "");
  for (let round = 0; round < (isCostly ? 1 : 5); round += 1) {
    const again = await compare(trial.call, 2 * limits.callMs);
    if (differenceOf(again) !== differenceOf(trial)) return false;
    const isSame = again.before.text === trial.before.text && again.after.text === trial.after.text;
    if (!isSame && !isCostly && trial.after.kind === "returned") return false;
  }
  return true;
}

/** @param shown groups to stay out of, or every difference would shrink to the same one. */
async function shrink(trial: Trial, { smaller }: Mutations, shown: Set<string>): Promise<Trial> {
  const until = performance.now() + plan.limitMs / 15;
  const seen = new Set<string>();
  let smallest = trial;
  async function passes(call: Call) {
    if (call === trial.call) return false;
    if (performance.now() > until || hasUsed(1) || seen.has(write(call))) return true;
    const next = await compare(call);
    seen.add(next.text);
    if (differenceOf(next) !== differenceOf(trial) || next.after.kind !== trial.after.kind)
      return true;
    if (shown.has(groupOf(next))) return true;
    smallest = next;
    return false;
  }
  await findFailure(
    arbitraryOf(() => trial.call, smaller),
    passes,
    { seed: 1, inputsMax: 1, shrinks: true },
  );
  return smallest !== trial && (await isSteady(smallest)) ? smallest : trial;
}

function prepareFiles() {
  for (const [path, text] of plan.marked) fs.writeFileSync(path, text);
  for (const { folder } of plan.packages) {
    const [installed, link] = [folder + "node_modules", `.quorum-base/${folder}node_modules`];
    if (
      fs.existsSync(installed) &&
      fs.existsSync(".quorum-base/" + folder) &&
      !fs.existsSync(link)
    ) {
      fs.symlinkSync(fs.realpathSync(installed), link);
    }
  }
}

async function readSeeds(recorded: Recorded[]): Promise<Call[]> {
  const seeds: Call[] = [];
  for (const one of recorded)
    if ("call" in one && (await makePublic(one.call))) seeds.push(one.call);
  return seeds;
}

async function main() {
  prepareFiles();
  const [recorded = [], earlier = []] = plan.recorded.map((one): Recorded[] =>
    one ? JSON.parse(gunzipSync(Buffer.from(one, "base64")).toString()) : [],
  );
  const [seeds, earlierSeeds] = [await readSeeds(recorded), await readSeeds(earlier)];
  await Promise.all([base, head].map((side) => side.run(["0"], limits.callMs)));
  startedAt = performance.now();
  const { accepted, isExpected } = await replay(
    seeds,
    earlierSeeds,
    recorded.flatMap((one) => ("failure" in one ? [one.failure] : [])),
  );
  const mutations = mutationsOf(accepted, plan.diff, { ...plan, keywords: new Set(plan.keywords) });
  await search(mutations);
  const shown = new Set<string>();
  for (const found of rankDifferences(isExpected).slice(0, 5 * limits.shown)) {
    if (shown.size === limits.shown || hasUsed(shown.size > 0 ? 1.1 : 1.5)) break;
    if (shown.has(groupOf(found)) || !(await isSteady(found))) continue;
    const trial = await shrink(found, mutations, shown);
    shown.add(groupOf(trial));
    const lines = placesOf(trial.call).flatMap(
      ({ term }) => (isCall(term) && imports.get(term.from)) || [],
    );
    say({
      setup: [...new Set(lines)].toSorted().join("\n"),
      call: trial.text,
      isExpected: isExpected(trial),
    });
  }
  say({ calls });
}

void main().finally(() => [base, head].forEach((side) => side.stop()));
