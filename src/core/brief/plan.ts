// The units of a run: changes that are each elected, verified and reviewed alone.
import type { Package } from "../../languages/packages.ts";
import type { ProjectName } from "../../languages/starter.ts";
import type { DesignNote } from "../../features/modules/model/design.ts";

/** What a unit has to achieve that Quorum adds to verify and finish the whole program. */
export type Duty =
  | { readonly kind: "conformance" | "readme" | "refactoring" }
  /** Names of the conformance tests that must pass. */
  | { readonly kind: "fix"; readonly cases: readonly string[] }
  | { readonly kind: "threshold"; readonly requirement: string }
  /** The repeated or unused declarations, as `path#symbol`. */
  | { readonly kind: "cleanup"; readonly refs: readonly string[] };

export interface Unit {
  /** `u1`, `u2`, …; never used twice in a run, because branches are named by it. */
  readonly id: string;
  readonly title: string;
  /** Absent in the units of a brief. */
  readonly duty?: Duty;
  /** What to build: the names, signatures and errors that its code and its tests both rely on. */
  readonly does: string;
  /** What it exports to other units: each path on a line, then its declarations in a fence. */
  readonly interface?: string;
  /** Paths of the modules whose earlier interface it replaces. */
  readonly revises?: readonly string[];
  /** In a plan of modules: those of its files and folders that did not exist before the run. */
  readonly creates?: readonly string[];
  /** Ids of the requirements that hold after it. */
  readonly requirements: readonly string[];
  /** Ids and ranges of the sections of the specification that it implements. */
  readonly sections?: readonly string[];
  /** Ids of the units that must be merged before it starts. */
  readonly needs: readonly string[];
  /** Those of `needs` that it does not build on: they share a file, or a person set the order. */
  readonly follows?: readonly string[];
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
  /** Its work is tests of code that stays as it is. They are its `files`, and it has no `tests`. */
  readonly onlyTests?: true;
  /** A command that writes committed files. It runs only in the sandbox, after each answer. */
  readonly generate?: string;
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
}

export interface Plan {
  readonly units: readonly Unit[];
  /** Paths of the files that the program's users import. */
  readonly entry?: readonly string[];
  /** In a child run, only those that it added or replaced. */
  readonly design?: readonly DesignNote[];
}

/** Whether a child run works on the unit. */
export const isChild = (unit: Unit): boolean => unit.child === true;

/** The paths of the files that a unit is expected to write, tests last. */
export const pathsOf = ({ files, tests }: Unit): readonly string[] => [
  ...new Set([...files, ...tests].map((ref) => ref.replace(/#.*$| \d+-\d+$/u, ""))),
];

/** The same without its tests. */
export const codePathsOf = (unit: Unit): readonly string[] => pathsOf({ ...unit, tests: [] });

/** How many files a unit may change. The number for a mechanical change is only an estimate. */
export const filesMaxOf = ({ mechanical = 0 }: Unit, usualMax: number): number =>
  Math.max(usualMax, 2 * mechanical);

const docFilesMax = 3;

/** How many of a change's files are beyond that limit: documentation that comes with code. */
export const exemptFiles = (files: number, documents: number): number =>
  documents === files ? 0 : Math.min(docFilesMax, documents);

/** Whether a path is one of these files, or is in one of these folders. */
export const owns = (owned: readonly string[], path: string): boolean =>
  owned.some((one) => path === one || path.startsWith(`${one}/`));

/** The highest number among ids such as `u3` or `R7`; 0 where there is none. */
export const lastNumber = (list: readonly { readonly id: string }[]): number =>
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
