// What a red flag is: why a sample does not count, or why a winner needs a second look.
import type { Prover } from "../../features/proofs/model/prover.ts";
import type { Moves } from "../patch/move.ts";
import type { ParsedText, Syntax } from "../patch/syntax.ts";
import type { Change, Path, Tree } from "../tree.ts";

/** A change, with what its author was asked to do. */
export interface Proposed {
  readonly role: "code" | "tests";
  readonly before: Tree;
  readonly changes: readonly Change[];
  readonly moves?: Moves;
  readonly syntax: Syntax;
  /** The unit's description. */
  readonly task: string;
  /** Issue and brief: what code may well repeat. */
  readonly words: string;
  /** Names, or parts of names, of existing tests that test authors may rewrite or remove. */
  readonly outdated: readonly string[];
  /** The most changed lines that a unit is planned to have. */
  readonly patchLinesMax: number;
  /** Files that this run created and that the unit is planned to change. */
  readonly unreleased?: readonly string[];
  /** The folder of the run's project, if it has one. */
  readonly folder?: string | undefined;
  /** The files and folders that the brief names. */
  readonly planned?: readonly string[];
  /** Ballots are shown only a part of its diff. */
  readonly isCut?: boolean;
  readonly testCommand?: string | null;
  /** A generator made all of these changes, in a fresh sandbox. */
  readonly isRegenerated?: boolean;
  /** Files that a generator changes, and that are left as they are. */
  readonly stale?: readonly string[];
  readonly provers?: readonly Prover[];
  readonly switches: Switches;
}

/** One changed file as the rules see it. */
export interface Reading extends Proposed {
  readonly after: Tree;
  readonly path: Path;
  /** "" where the file is absent or no text. */
  readonly oldText: string;
  readonly newText: string;
  /** Null where the file is absent or no grammar fits. */
  readonly oldParsed: ParsedText | null;
  readonly newParsed: ParsedText | null;
  /** The parser gave up on a file that was long or unreadable before; both of them are null. */
  readonly unparsed: boolean;
}

export interface RedFlag {
  readonly id: string;
  readonly severity: Severity;
  /** The most lenient setting allowed. Without it, settings can only make the flag stricter. */
  readonly minimum?: Switch;
  /** When it is raised, for the documentation. */
  readonly rule: string;
  /** What a person is told when it was raised. */
  readonly explain: string;
  /** What the model is told to do when the flag spoils its answer. */
  readonly fix?: string;
  /**
   * How the rule is broken, else null; a bare sentence is about the file as a whole. Absent where
   * the answer itself shows it.
   */
  readonly raised?: (reading: Reading) => Raised | string | null;
}

/** A piece of the new code, an offset in the new or the old text, or no single file. */
type Place =
  | { readonly code: string }
  | { readonly offset: number }
  | { readonly oldOffset: number }
  | { readonly isWholeChange: true };

/** A sentence with its place. */
export type Raised = Place & {
  readonly said: string;
  /** The base does the same in several files, so by default the flag is only shown. */
  readonly isHabit?: boolean;
  /** The line's text must not be repeated anywhere. */
  readonly isSecret?: true;
};

export interface FlaggedLine {
  readonly id: string;
  readonly path: string;
  /** From 1; absent where the flag is about the file as a whole. */
  readonly line?: number;
  /** Empty where it may hold a secret. */
  readonly text: string;
  /** It is a line of the file before the change. */
  readonly isOld?: true;
}

export interface Flagged {
  readonly id: string;
  readonly severity: Severity;
  /** At most 300 characters; may quote the answer. */
  readonly detail: string;
  /** One for each file that raised the flag. */
  readonly lines: readonly FlaggedLine[];
}

/**
 * `spoil`: the sample does not count. `gate`: the winner cannot merge before it is dealt with.
 * `person`: a person must approve. `warn`: it counts and is shown. From strict to lenient; a gate
 * opens by an approving review too, so the two are equally strict.
 */
export const severities = ["spoil", "gate", "person", "warn"] as const;

type Severity = (typeof severities)[number];

export type Switch = Severity | "off";

/** What a repository sets, by the id of the flag. */
export type Switches = Readonly<Record<string, Switch | undefined>>;
