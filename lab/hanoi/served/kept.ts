// The file of a measurement: a line of JSON with its terms, then one for each answer as it came.
import { appendFileSync, existsSync, readFileSync, truncateSync } from "node:fs";
import { z } from "zod";
import { Refusal } from "../../../src/cli/verb.ts";
import type { Step } from "./step.ts";

const count = z.number().int().min(0);

const terms = z.strictObject({
  model: z.string(),
  /** A digest of the prompt's fixed part. */
  prompt: z.string(),
  k: count.min(1),
  /** The most calls for one step. */
  calls: count.min(1),
  temperature: z.number(),
  seed: count,
});

/** What the answers of one file have in common. */
export type Terms = Readonly<z.output<typeof terms>>;

const finish = z.enum(["stop", "length", "filter"]);

export interface Kept {
  readonly disks: number;
  readonly step: number;
  /** From 0 in each step. */
  readonly n: number;
  /** Since the measurement began, without the time between its processes. */
  readonly seconds: number;
  readonly finish: z.output<typeof finish>;
  readonly text: string;
}

const row = z
  .tuple([count.min(1).max(24), count.min(1), count, count, finish, z.string()])
  .transform(([disks, step, n, seconds, finish, text]) => ({
    disks,
    step,
    n,
    seconds,
    finish,
    text,
  }));

export interface Measurement {
  readonly terms: Terms;
  readonly answers: readonly Kept[];
}

/** @returns null where nothing is kept yet. A last line that a crash cut off is left out. */
export function readKept(file: string): Measurement | null {
  const text = onFile(file, () => (existsSync(file) ? readFileSync(file, "utf8") : ""));
  if (text === "") return null;
  const [head = "", ...rows] = text.split("\n").slice(0, -1);
  function parseLine<T>(schema: z.ZodType<T>, line: string, number: number): T {
    try {
      return schema.parse(JSON.parse(line));
    } catch {
      throw new Refusal(`Line ${number} of ${file} is not one that \`hanoi --keep\` writes.`);
    }
  }
  const answers = () => rows.map((line, i) => parseLine(row, line, i + 2));
  return { terms: parseLine(terms, head, 1), answers: answers() };
}

/** Begins the file, or continues one with the same terms. Throws Refusal. */
export function openKept(file: string, wanted: Terms): Measurement {
  const found = readKept(file);
  if (found === null) {
    append(file, wanted);
    return { terms: wanted, answers: [] };
  }
  const other = terms.keyof().options.find((name) => found.terms[name] !== wanted[name]);
  if (other !== undefined) {
    throw new Refusal(
      `${file} was measured with ${other} ${found.terms[other]}, not ${wanted[other]}. ` +
        "Use the same, or another file.",
    );
  }
  onFile(file, () => truncateSync(file, readFileSync(file).lastIndexOf("\n") + 1));
  return found;
}

export function keep(file: string, { disks, step, n, seconds, finish, text }: Kept): void {
  append(file, [disks, step, n, seconds, finish, text]);
}

export const answersTo = ({ disks, number }: Step, all: readonly Kept[]): readonly Kept[] =>
  all.filter((one) => one.disks === disks && one.step === number);

export const secondsOf = (answers: readonly Kept[]): number => answers.at(-1)?.seconds ?? 0;

const append = (file: string, value: object): void =>
  onFile(file, () => appendFileSync(file, `${JSON.stringify(value)}\n`, { flush: true }));

function onFile<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    throw new Refusal(`The answers cannot be kept in ${file} (${because}).`);
  }
}
