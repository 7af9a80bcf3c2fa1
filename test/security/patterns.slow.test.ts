// Checks Quorum's own regular expressions for catastrophic backtracking, with recheck.
// All of them take minutes, so only those are analysed whose verdict is not on record.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { z } from "zod";
import manifest from "../../package.json" with { type: "json" };
import { top } from "../tidy/source.ts";

const recheck: { check(source: string, flags: string, limits: object): Promise<unknown> } =
  createRequire(import.meta.url)("recheck");

/** Any other verdict, such as `unknown`, fails the test. */
const verdicts = z.discriminatedUnion("status", [
  z.object({ status: z.literal("safe") }),
  z.object({
    status: z.literal("vulnerable"),
    complexity: z.object({ degree: z.number().default(Infinity) }),
    attack: z.object({ pattern: z.string() }),
  }),
]);

/** Limits in steps, not in time, so that the verdicts are the same on any machine. */
const limits = {
  maxAttackStringSize: 1500,
  attackLimit: 20_000_000,
  maxNFASize: 10_000,
  maxPatternSize: 300,
  maxIteration: 1,
  maxInitialGenerationSize: 10,
  maxGenerationSize: 10,
  mutationSize: 10,
  crossoverSize: 5,
  timeout: null,
  seedingTimeout: null,
  incubationTimeout: null,
  attackTimeout: null,
};

const degreeMax = 2;

/** Worse than quadratic time takes two unbounded repetitions, or a repeated group. */
function isSuspect(source: string): boolean {
  const operators = source.replace(/\\[^]|\[(?:\\[^]|[^\]\\])*\]/g, "x");
  return /\)[*+{]/.test(operators) || operators.split(/[*+]|,\}/).length > 2;
}

/** @returns an input that takes worse than quadratic time, or null if none is found. */
async function attackOn(source: string, flags: string): Promise<string | null> {
  if (!isSuspect(source)) return null;
  const verdict = verdicts.parse(await recheck.check(source, flags, limits));
  return verdict.status === "safe" || verdict.complexity.degree <= degreeMax
    ? null
    : verdict.attack.pattern;
}

it.each(["^(a+)+$", "^(a|a)*$", "a*b?a*$", String.raw`^(?=a)(\w+\s?)*$`, "(?<!b)a*b?a*$"])(
  "finds the slow input for %s",
  async (source) => expect(await attackOn(source, "")).not.toBeNull(),
);

const printed = execFileSync(process.execPath, ["test/security/patterns.ts"], { cwd: top });
const patterns = z
  .array(z.object({ source: z.string(), flags: z.string(), at: z.string() }))
  .min(1000)
  .parse(JSON.parse(printed.toString()));

/** A verdict depends on nothing else, so it is recorded under this key. */
const keyOf = (source: string, flags: string): string =>
  hash(
    "sha256",
    JSON.stringify([manifest.devDependencies.recheck, limits, degreeMax, source, flags]),
  ).slice(0, 16);

const recordFile = join(import.meta.dirname, "safe-patterns.txt");
const safe = new Set(readFileSync(recordFile, "utf8").split("\n"));
const suspects = patterns.filter(({ source }) => isSuspect(source));

afterAll(() => {
  const keys = suspects.map(({ source, flags }) => keyOf(source, flags));
  const lines = keys.filter((key) => safe.has(key)).map((key) => `${key}\n`);
  if (process.env["TEST_RECORD"]) writeFileSync(recordFile, lines.toSorted().join(""));
});

const byFile = [...Map.groupBy(suspects, ({ at }) => at.replace(/:.*/u, ""))];

it.each(byFile)("finds no pattern that takes cubic or exponential time in %s", async (_, own) => {
  const slow: string[] = [];
  for (const { source, flags, at } of own) {
    const key = keyOf(source, flags);
    const attack = safe.has(key) ? null : await attackOn(source, flags);
    if (attack === null) safe.add(key);
    else slow.push(`${at} is slow for ${attack}`);
  }
  expect(slow).toEqual([]);
});

/** These read long texts that anybody can write, so even quadratic time is too much for them. */
const linearFiles = ["command/parse.ts", "test-output/tap.ts", "test-output/junit.ts"];

async function isLinear(source: string, flags: string): Promise<boolean> {
  const verdict = await recheck.check(source, flags, { ...limits, maxAttackStringSize: 300_000 });
  return verdicts.parse(verdict).status === "safe";
}

it.each([" +$", "^(?=a).* b.*:$"])("finds that %s is not linear", async (source) => {
  expect(await isLinear(source, "")).toBe(false);
});

it.each(linearFiles)("finds only patterns that take linear time in %s", async (file) => {
  const own = patterns.filter(({ at }) => at.startsWith(`src/core/${file}:`));
  expect(own).not.toEqual([]);
  for (const { source, flags, at } of own) expect(await isLinear(source, flags), at).toBe(true);
});
