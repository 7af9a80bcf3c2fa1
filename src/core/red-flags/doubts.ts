// Doubts are what only a person can accept of a change. They guard the base branch, so on the way
// into a run branch most are gathered for the final gate. This file says which red flags are not.
import type { FlaggedLine, Switches } from "./flag.ts";

/** The doubts about one unit. */
export interface Doubts {
  readonly issue: number;
  /** `u3`, or `u3.u2` for a unit of the child run of u3. */
  readonly unit: string;
  /** Null for an amendment. */
  readonly pull: number | null;
  readonly flags: readonly string[];
  /** They are numbered as in the unit's own commit. */
  readonly lines: readonly FlaggedLine[];
  /** Weak evidence, and what no test can confirm; unescaped. */
  readonly notes: readonly string[];
}

export const reasonsOf = (all: readonly Doubts[]): readonly string[] => [
  ...new Set(all.flatMap(({ flags, notes }) => [...flags, ...notes])),
];

/** After such a change, a test may pass for later units although they break what it tests. */
const falsifying: ReadonlySet<string> = new Set([
  "build-file",
  "call-counter",
  "forgiving",
  "loosened",
  "mocked-subject",
  "oracle",
  "protected",
  "special-case",
  "test-detected",
  "test-exit",
  "test-unreachable",
  "test-weakened",
  "world-replaced",
]);

/** These doubt that a change is right or wanted. Running it is as safe as running any other. */
const safeToRun: ReadonlySet<string> = new Set([
  "api-broken",
  "early-exit",
  "expectation",
  "large",
  "licence",
  "placeholder",
  "regression",
  "shrink",
  "stub",
  "suppression",
  "unmet",
  "unreachable",
  "unread",
  "unsettled",
]);

export const isRiskyToRun = (id: string): boolean => !safeToRun.has(id);

interface MergeTerms {
  readonly switches: Switches;
  /** Verification knows tests by name, and so notices when the process ends before they ran. */
  readonly namesTests: boolean;
  /** Once merged, the code may run where it could not before: in more CI, or in an install. */
  readonly runsOutside: boolean;
}

/** Whether a red flag needs its review before the unit is merged into a run branch. */
export const holdsRunBranch = (id: string, terms: MergeTerms): boolean =>
  terms.switches[id] !== undefined ||
  falsifying.has(id) ||
  (id === "early-exit" && !terms.namesTests) ||
  (terms.runsOutside && isRiskyToRun(id));
