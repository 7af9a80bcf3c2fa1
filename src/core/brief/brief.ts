// A brief is what agents propose for an issue: requirements and the units that fulfil them, or a
// reason why no work starts.
import type { Contract } from "../../features/contracts/model/contract.ts";
import type { Package } from "../../languages/packages.ts";
import type { ProjectName } from "../../languages/tooling.ts";
import type { Toolchain } from "../recipe/toolchains.ts";

export type Brief =
  | {
      readonly kind: "change";
      /** Empty where the requirements were given: in a child run, and for one unit's new brief. */
      readonly requirements: readonly Requirement[];
      readonly units: readonly Unit[];
      readonly unassigned?: readonly UnassignedSections[];
    }
  | NoChange
  | {
      readonly kind: "question";
      readonly question: Question;
      /** The text is no question, but says how the test command or the environment is wrong. */
      readonly blamesEnvironment?: true;
    };

/** `answer`: the issue asks for no change. `holds`: all that it asks for is true already. */
export interface NoChange {
  readonly kind: "answer" | "holds";
  /** Markdown by a model, for the issue's author. */
  readonly reply: string;
}

/** The one question to a person that decides how the work goes on. */
export interface Question {
  readonly text: string;
  /** Answers that are chosen by their letters, A first; a person may answer in other words. */
  readonly options: readonly string[];
  /** The statements of a script that the call in `text` relies on; absent where it needs none. */
  readonly setup?: readonly string[];
  /** The id of the requirement whose contract is in question. */
  readonly contract?: string;
}

export const setupHeading = "The call relies on:";

/** `A` for 0 … `Z` for 25, then `A1`, `B1`, …: how briefs, versions and options are called. */
export const letterOf = (i: number): string =>
  String.fromCharCode(65 + (i % 26)) + (i < 26 ? "" : Math.floor(i / 26));

/** What a person's answer means: an option, or their own words. Null: a letter of no option. */
export function answerTo({ options }: Question, said: string): string | null {
  const letter = /^\(?([a-z])[.)]?$/iu.exec(said.trim())?.[1]?.toUpperCase();
  if (letter === undefined) return said.trim() || null;
  return options.find((_, i) => letterOf(i) === letter) ?? null;
}

// Requirements: each is one sentence, with the words of the issue that it rests on and the way in
// which it is accepted.

export const comparisons = ["<=", "<", ">=", ">", "="] as const;

/**
 * A number that a command prints: `metric op value`, as in p99_ms <= 200. It is measured where the
 * repository's settings name a command for the metric; otherwise a person looks.
 */
export interface Measure {
  /** The name before the number in the command's output. */
  readonly metric: string;
  readonly op: (typeof comparisons)[number];
  readonly value: number;
}

/** A call that shows a requirement. In an elected brief, every example was run on the base. */
export interface Example {
  /** Imports and definitions that the call needs; the same for all examples of a brief. */
  readonly setup: string;
  readonly call: string;
  /** The result after the change; empty where it has to stay as it is. */
  readonly expected: string;
  /** The result on the base; empty before the call was run. */
  readonly today: string;
}

export interface Requirement {
  /** `R1`, `R2`, … */
  readonly id: string;
  /** `must`: true after the change and not before. `stays`: true before and after. */
  readonly kind: "must" | "stays";
  readonly says: string;
  /** Words of the issue, a guard against invented requirements; may be empty for `stays`. */
  readonly quote: string;
  readonly example: Example | null;
  /** No test can show it, as with documentation: a person reads it before it is merged. */
  readonly read: boolean;
  readonly measure: Measure | null;
  /** What holds for all inputs of one function. */
  readonly contract?: Contract;
  /** Unescaped sentences: what the contract gave today, who changed it, or why it was left out. */
  readonly contractNote?: string;
}

/** `p99_ms <= 200`. */
export const measureLine = ({ metric, op, value }: Measure): string => `${metric} ${op} ${value}`;

// Units: changes that are each elected, verified and reviewed alone.

/**
 * A `refactoring` only rearranges code. Only a migration sets `closing`, for a unit with which an
 * earlier release finished a whole program. Neither gets a new brief.
 */
interface Duty {
  readonly kind: "refactoring" | "closing";
}

export interface Unit {
  /** `u1`, `u2`, …; never used twice in a run, because branches are named by it. */
  readonly id: string;
  readonly title: string;
  /** A brief can give one only to its first unit, which then rearranges the code. */
  readonly duty?: Duty;
  /** Its part of the work. Older briefs and answer books also say how to build it. */
  readonly does: string;
  /** What it fixes beyond the issue, so that units fit together or a person can approve it. */
  readonly choices?: readonly string[];
  /** What the issue leaves open and the brief does not decide; solvers never see it. */
  readonly open?: readonly string[];
  /** For a person who approves: what may hold at a point of `open`, the likely reading first. */
  readonly readings?: readonly { readonly topic: string; readonly options: readonly string[] }[];
  /** Ids of the requirements that hold after it. */
  readonly requirements: readonly string[];
  /** Ids and ranges of the sections of the specification that it implements. */
  readonly sections?: readonly string[];
  /** Ids of the units that must be merged before it starts. */
  readonly needs: readonly string[];
  /** Those of `needs` that it does not build on: they share a file, or a person set the order. */
  readonly follows?: readonly string[];
  /** Quorum added it to a finished local run, for the answers to its decisions. */
  readonly carriesAnswers?: true;
  /** Where it is expected to change code: `path`, `path#symbol` or `path 10-80`. Limits nothing. */
  readonly files: readonly string[];
  /** What else its authors are shown, in the same form. */
  readonly context: readonly string[];
  /** What the brief's author found out that its authors need: places, and commands that work. */
  readonly facts?: string;
  /** Test files that its tests belong in; none where nothing can be tested. */
  readonly tests: readonly string[];
  /** Names of existing tests that assert what the issue calls wrong, or parts of such names. */
  readonly outdated: readonly string[];
  /** Its work is tests of existing code. They are its `files`, and it has no `tests`. */
  readonly onlyTests?: true;
  /** With `onlyTests`: the code is corrected where a right test fails. */
  readonly mayFixCode?: true;
  /** Users will see it in a browser, so its agents get the application. */
  readonly changesPage?: true;
  /** It replaces the server. This command starts the application afterwards, on `$PORT`. */
  readonly start?: string;
  /** Its agents get these beside the recipe's. */
  readonly toolchains?: readonly Toolchain[];
  /** Why each of the others that the brief asked for cannot be had. */
  readonly missingToolchains?: readonly string[];
  /** A command that writes committed files. It runs only in the sandbox, after each answer. */
  readonly generate?: string;
  /** The command that runs the tests once its protected files have changed. */
  readonly test?: string;
  /** About how many files get one and the same small change, such as a rename. */
  readonly mechanical?: number;
  /** A new brief, which no person approved, added to `outdated`. */
  readonly revised?: true;
  /** Packages to add, which a person must approve; absent if there are none. */
  readonly packages?: readonly Package[];
  /** Quorum sets up a new project from this starter; no agent works on the unit. */
  readonly starter?: { readonly id: string; readonly name: ProjectName };
  /** The brief's estimate of its changed lines. */
  readonly lines: number;
  /** Too large for one unit: a child run splits it and makes one pull request. */
  readonly child?: true;
  /** In a backlog: the existing issue that its child run works on. */
  readonly issue?: number;
  /** Quorum writes that issue once the plan is approved. The author of `tests` sees no code. */
  readonly newIssue?: "capability" | "tests" | "finish";
}

export interface Plan {
  readonly units: readonly Unit[];
}

/** Whether a child run works on the unit. */
export const isChild = (unit: Unit): boolean => unit.child === true;

/** The paths of the files that a unit is expected to write, tests last. */
export const pathsOf = ({ files, tests }: Unit): readonly string[] => [
  ...new Set([...files, ...tests].map((ref) => ref.replace(/#.*$| \d+-\d+$/u, ""))),
];

/** The paths that a unit is expected to write, without its tests. */
export const codePathsOf = (unit: Unit): readonly string[] => pathsOf({ ...unit, tests: [] });

/** How many files a unit may change. The number for a mechanical change is only an estimate. */
export const filesMaxOf = ({ mechanical = 0 }: Unit, usualMax: number): number =>
  Math.max(usualMax, 2 * mechanical);

const docFilesMax = 3;

/** How many of a change's files do not count against that limit: a few documents beside code. */
export const exemptFiles = (files: number, documents: number): number =>
  documents === files ? 0 : Math.min(docFilesMax, documents);

/** Whether a path is one of these files, or is in one of these folders. */
export const ownsPath = (owned: readonly string[], path: string): boolean =>
  owned.some((one) => path === one || path.startsWith(`${one}/`));

/** The highest number among ids such as `u3` or `R7`; 0 where there is none. */
export const highestIdNumber = (list: readonly { readonly id: string }[]): number =>
  list.reduce((last, { id }) => Math.max(last, Number(id.slice(1))), 0);

/** The empty lists of a unit that Quorum plans itself. */
export const emptyLists = {
  requirements: [],
  needs: [],
  files: [],
  context: [],
  tests: [],
  outdated: [],
} as const;

/** What one run of a measure came to. */
export interface MeasureReading {
  /** `R2`. */
  readonly requirement: string;
  /** Null where no number was read; `because` says why. */
  readonly value: number | null;
  readonly because: string;
}

/** Sections that a brief gives to no unit. */
export interface UnassignedSections {
  readonly sections: readonly string[];
  readonly because: string;
}

export interface OpenQuestion {
  /** `Q12-u3` or `Q12-brief`: unique in a tree of runs. */
  readonly id: string;
  readonly issue: number;
  /** Null for a question about the run's brief. */
  readonly unit: number | null;
  readonly question: Question;
}
