// What a command of the command line is, how it reads its options, and how it refuses.
import type { Terminal } from "./terminal.ts";

/** The words that belong to no option stand under `operands`. */
export type OptionValues = Readonly<
  Record<string, string | boolean | readonly string[] | undefined>
>;

interface Option {
  readonly type: "string" | "boolean";
  /** It may be repeated, and the words that follow it are further values. */
  readonly takesSeveral?: true;
  /** What stands for its value in the help, such as `PATH`. */
  readonly value?: string;
  /** What it does, for the help and the manual. */
  readonly help: string;
}

export const option = (value: string, help: string) => ({ type: "string", value, help }) as const;
export const flag = (help: string) => ({ type: "boolean", help }) as const;

export interface Verb {
  readonly options: Readonly<Record<string, Option>>;
  /** Options that are refused with their upgrade step. */
  readonly retiredOptions?: readonly string[];
  readonly takesOperands?: true;
  /** How it is called, one or two examples. */
  readonly usage: string;
  /** @returns the exit code. Throws Refusal with a sentence for the person. */
  run(values: OptionValues, terminal: Terminal): Promise<number>;
}

/** A sentence for the person at the terminal: what happened, and what to do. No stack is shown. */
export class Refusal extends Error {}

/** A refusal of how the command was called: an option, a number, a name. */
export class Misuse extends Refusal {}

interface Range {
  readonly min: number;
  readonly max: number;
  readonly whole?: boolean;
}

/** @returns the number of an option, or the standard when it is absent. Throws Misuse. */
export function numberOf(
  values: OptionValues,
  name: string,
  range: Range,
  standard: number,
): number {
  const text = values[name];
  if (text === undefined) return standard;
  const value = typeof text === "string" && text.trim() !== "" ? Number(text) : Number.NaN;
  const fits = Number.isFinite(value) && value >= range.min && value <= range.max;
  if (!fits || (range.whole && !Number.isInteger(value))) {
    const kind = range.whole ? "a whole number" : "a number";
    throw new Misuse(
      `--${name} must be ${kind} from ${range.min} to ${range.max}; it is "${String(text)}".`,
    );
  }
  return value;
}

/** @returns the text of an option, or null when it is absent. */
export function textOf(values: OptionValues, name: string): string | null {
  const text = values[name];
  return typeof text === "string" ? text : null;
}

/** The values of an option that takes several. */
export const textsOf = (values: OptionValues, name: string): readonly string[] =>
  [values[name]].flat().filter((one) => typeof one === "string");

export const operandsOf = (values: OptionValues): readonly string[] => textsOf(values, "operands");

/** A command's arguments again. Values are joined to their options, so none is read as another. */
export function commandArguments(verb: string, values: OptionValues): readonly string[] {
  const { operands: _, ...options } = values;
  const operands = operandsOf(values);
  return [
    verb,
    ...Object.entries(options).flatMap(([name, value]) =>
      value === true ? `--${name}` : [value].flat().map((one) => `--${name}=${String(one)}`),
    ),
    ...(operands.length > 0 ? ["--", ...operands] : []),
  ];
}
