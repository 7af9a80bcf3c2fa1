// A contract states what holds for all inputs of one function. It and its results are plain data,
// so a journal can store them.
import { z } from "zod";
import { clipText } from "../../../core/text/clip.ts";
import { escapeInvisible } from "../../../core/text/sanitize.ts";

/** Both ends are included. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

export type Literal = string | number | boolean | null;

/** The values that one input takes. */
export type InputDomain =
  /** Numbers are always finite. */
  | ({ readonly kind: "integer" | "number" } & Range)
  /** The range is its length in code points. The alphabet may have ranges such as `a-z`. */
  | ({ readonly kind: "string"; readonly alphabet: string } & Range)
  | { readonly kind: "boolean" }
  | { readonly kind: "choice"; readonly of: readonly Literal[] }
  | ({ readonly kind: "list"; readonly of: InputDomain } & Range)
  /** Also `undefined` or `None`; in a record, the field is left out. */
  | { readonly kind: "optional"; readonly of: InputDomain }
  /** An object or a dict. */
  | { readonly kind: "record"; readonly fields: readonly ContractInput[] };

export interface ContractInput {
  readonly name: string;
  readonly domain: InputDomain;
}

/**
 * Conditions are expressions in the language of the file. They see the inputs as they were before
 * the call, what the file exports, and the names of `setup`. A call that throws breaks the
 * contract, unless `throws` or `mayThrow` covers it.
 */
export interface Contract {
  /** The file that defines the function, from the repository's top. It need not exist yet. */
  readonly path: string;
  /** `f` or `Class.method`. */
  readonly name: string;
  /** Imports and definitions; may be empty. */
  readonly setup: string;
  readonly inputs: readonly ContractInput[];
  /** The expression that gives `result`; empty for the function with the inputs in order. */
  readonly call: string;
  /** Inputs that fail one of these are not tried. */
  readonly requires: readonly string[];
  /** All must hold where the call returns. They also see `result`, and `after.x` for input x. */
  readonly ensures: readonly string[];
  /** Where one holds, the call must throw. */
  readonly throws: readonly string[];
  /** Where one holds, the call may throw. They also see `error`. */
  readonly mayThrow: readonly string[];
}

/** The expression that gives `result`. */
export const callOf = ({ call, name, inputs }: Contract): string =>
  call || `${name}(${inputs.map((input) => input.name).join(", ")})`;

const codeOf = (char: string): number => char.codePointAt(0) ?? 0;

/** The ranges of code points in an alphabet. A `-` that makes no range stands for itself. */
export const rangesOf = (alphabet: string): readonly Range[] =>
  [...alphabet.matchAll(/(.)(?:-(.))?/gsu)].flatMap(([, first = "", last = first]) =>
    codeOf(first) <= codeOf(last)
      ? [{ min: codeOf(first), max: codeOf(last) }]
      : [first, "-", last].map((char) => ({ min: codeOf(char), max: codeOf(char) })),
  );

// The results of running a contract on the code.

const displayText = z
  .string()
  .transform((text) =>
    escapeInvisible(clipText(text.toWellFormed(), 1200)).replaceAll("\n", "\\n"),
  );

/** What it takes to repeat a run: the same values give the same inputs on the same code. */
const repeatable = {
  /** As in `fast-check 4.10.2`. */
  library: displayText,
  seed: z.number(),
  /** Inputs that met the conditions, up to the first that failed. */
  tried: z.int().min(1),
};

const held = z.object({ kind: z.literal("holds"), ...repeatable });

/** The smallest failing input that was found. Its texts come from the code under test. */
const counterExample = z.object({
  kind: z.literal("counter-example"),
  ...repeatable,
  /** As in `clamp(1, 0, 0)`, or `new Cart(items).total() with items = []`. */
  call: displayText,
  /** The value, `throws …`, `did not end in time`, or `ended the process`. */
  gave: displayText,
  /** The line of the contract, as in `ensures: result <= hi`; else a sentence. */
  failed: displayText,
});

const notRunCauses = [
  /** The language has no runner. */
  "unsupported",
  /** The property-testing library could not be installed or loaded. */
  "library",
  /** Its install failed for a cause that may pass, such as an outage. */
  "registry",
  /** The file or the function does not exist, as before the change that adds it. */
  "missing",
  /** Loading the file or the setup failed. */
  "load",
  /** An expression does not compile or names what does not exist, or `requires` throws. */
  "contract",
  /** No input met the conditions, so nothing was shown. */
  "vacuous",
  /** The job was stopped or ended without a result. */
  "stopped",
] as const;

const notRun = z.object({
  kind: z.literal("not run"),
  cause: z.enum(notRunCauses),
  /** Sentences for people and agents. They may quote the code under test. */
  because: displayText,
});

export const resultSchema = z.discriminatedUnion("kind", [held, counterExample, notRun]);

export type ContractHeld = Readonly<z.output<typeof held>>;
export type CounterExample = Readonly<z.output<typeof counterExample>>;
export type ContractNotRun = Readonly<z.output<typeof notRun>>;
export type ContractResult = ContractHeld | CounterExample | ContractNotRun;
