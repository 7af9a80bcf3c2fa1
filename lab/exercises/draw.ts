// Draws a model's answers to the exercises, once: each is appended to a file as it arrives.
import { appendFileSync, existsSync, readFileSync, truncateSync } from "node:fs";
import pLimit from "p-limit";
import { z } from "zod";
import { Refusal } from "../../src/cli/verb.ts";
import { variantCount } from "../../src/core/prompts/question.ts";
import { temperatureOf } from "../../src/engine/agents/temperature-and-reasoning.ts";
import type { Model } from "../../src/engine/ports.ts";
import { shortOpening, shortWanted } from "../../src/features/short-prompts/prompts.ts";
import { sourceOf, type Exercise } from "./exercise.ts";

/** How many of each kind an exercise gets. */
export const wanted = { code: 10, tests: 2 } as const;
export const outputTokensMax = 200;
const triesMax = 5;

const schema = z.object({
  exercise: z.string(),
  role: z.enum(["code", "tests"]),
  n: z.int(),
  text: z.string(),
  finish: z.enum(["stop", "length", "filter"]),
});

export type Kept = z.output<typeof schema>;

export const noUsage = { inputTokens: 0, outputTokens: 0, microUsd: 0 } as const;

export const sampleOf = ({ text, finish }: Pick<Kept, "text" | "finish">) =>
  ({ kind: "answered", text, finish, usage: noUsage }) as const;

/** A last line without its end, as a kill leaves it, is left out. Throws Refusal. */
export function readKept(file: string): readonly Kept[] {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1) : [];
  return lines.map((line, i) => {
    try {
      return schema.parse(JSON.parse(line));
    } catch {
      throw new Refusal(`Line ${i + 1} of ${file} is not an answer to an exercise.`);
    }
  });
}

/** An exercise's answers of one kind, in the order of their numbers. */
export const keptFor = (all: readonly Kept[], { name }: Exercise, role: Kept["role"]) =>
  all.filter((one) => one.exercise === name && one.role === role).toSorted((a, b) => a.n - b.n);

/** Code is asked for as a run with `shortPrompts` does. */
export function promptOf(exercise: Exercise, role: Kept["role"], n: number) {
  const { task, example, signature } = exercise;
  const asked = shortWanted(task, [{ example: { ...example, setup: "", today: "" } }]);
  if (role === "code") {
    return shortOpening({ code: sourceOf(exercise), extension: "js", wanted: asked }, n);
  }
  return {
    system: "You write JavaScript unit tests. Reply with code only. Do not write the function.",
    user:
      `The function ${signature} is specified as: ${task}\nComplete this list of 5 ` +
      `assertions:\nassert.deepEqual(${example.call}, ${example.expected});`,
  };
}

/** Adds what the file lacks. An exercise's calls are serial, so that a server reuses the prompt. */
export async function draw(
  exercises: readonly Exercise[],
  file: string,
  { model, stop, say }: { model: Model; stop: AbortSignal; say: (line: string) => void },
): Promise<void> {
  const known = readKept(file);
  if (existsSync(file)) truncateSync(file, readFileSync(file).lastIndexOf("\n") + 1);
  await pLimit(8).map(exercises, async (exercise) => {
    for (const role of ["code", "tests"] as const) {
      for (let n = keptFor(known, exercise, role).length; n < wanted[role]; n += 1) {
        const kept = await ask(model, exercise, role, n, stop);
        appendFileSync(file, `${JSON.stringify(kept)}\n`);
      }
    }
    say(`${exercise.name} is answered`);
  });
}

async function ask(
  model: Model,
  exercise: Exercise,
  role: Kept["role"],
  n: number,
  stop: AbortSignal,
): Promise<Kept> {
  const task = { role: "code", round: 0, n, refused: [], scripts: [] } as const;
  const about = { task, unit: null, part: null, tree: new Map() };
  const prompt = { about, ...promptOf(exercise, role, n), outputTokensMax };
  const variant = n % variantCount;
  const temperature = temperatureOf(variant, Math.floor(n / variantCount));
  for (let tries = 1; ; tries += 1) {
    const sample = await model.sample(prompt, { model: 0, variant, temperature, seed: n }, stop);
    stop.throwIfAborted();
    if (sample.kind !== "failed") {
      const finish = sample.kind === "answered" ? sample.finish : "filter";
      return { exercise: exercise.name, role, n, text: sample.text, finish };
    }
    if (sample.lasting || tries === triesMax) {
      throw new Refusal(`The model call failed: ${sample.because}. The same command continues.`);
    }
  }
}
