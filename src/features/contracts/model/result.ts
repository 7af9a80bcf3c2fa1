// What running a contract, and running it on mutants, comes to.

/** What repeats a run: the same three give the same inputs on the same code. */
interface Repeatable {
  /** As in `fast-check 4.10.2`. */
  readonly library: string;
  readonly seed: number;
  /** Inputs that met the conditions, up to the first that failed; at least 1. */
  readonly tried: number;
}

export interface Holds extends Repeatable {
  readonly kind: "holds";
}

/** The smallest failing input that was found. Its texts come from the code under test. */
export interface CounterExample extends Repeatable {
  readonly kind: "counter-example";
  /** As in `clamp(1, 0, 0)`, or `new Cart(items).total() with items = []`. */
  readonly call: string;
  /** The value, `throws …`, `did not end in time`, or `ended the process`. */
  readonly gave: string;
  /** The line of the contract, as in `ensures: result <= hi`; else a sentence. */
  readonly failed: string;
}

export const causes = [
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

export interface NotRun {
  readonly kind: "not run";
  readonly cause: (typeof causes)[number];
  /** Sentences for people and agents. They may quote the code under test. */
  readonly because: string;
}

export type ContractResult = Holds | CounterExample | NotRun;

/** A change of the function under which the contract still holds. It may change no behaviour. */
export interface Survivor {
  readonly path: string;
  /** From 1. */
  readonly line: number;
  /** The line, or the part of it around the change, before and after. */
  readonly before: string;
  readonly after: string;
}

export type Strength =
  | {
      readonly kind: "measured";
      readonly killed: number;
      /** The mutants that were run; at least 1. */
      readonly total: number;
      readonly survivors: readonly Survivor[];
    }
  | { readonly kind: "not measured"; readonly because: string };
