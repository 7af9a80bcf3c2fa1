// What holds for all inputs of one function. It is plain data, so a journal can store it.

/** Both ends are included. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

export type Literal = string | number | boolean | null;

/** The values that one input takes. */
export type Domain =
  /** Numbers are always finite. */
  | ({ readonly kind: "integer" | "number" } & Range)
  /** The range is its length in code points. The alphabet may have ranges such as `a-z`. */
  | ({ readonly kind: "string"; readonly alphabet: string } & Range)
  | { readonly kind: "boolean" }
  | { readonly kind: "choice"; readonly of: readonly Literal[] }
  | ({ readonly kind: "list"; readonly of: Domain } & Range)
  /** Also `undefined` or `None`; in a record, the field is left out. */
  | { readonly kind: "optional"; readonly of: Domain }
  /** An object or a dict. */
  | { readonly kind: "record"; readonly fields: readonly Input[] };

export interface Input {
  readonly name: string;
  readonly domain: Domain;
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
  readonly inputs: readonly Input[];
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
