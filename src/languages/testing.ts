// How a language's tests are found, run and read, and what its compilers keep between builds.
import type { FailureReader, ReportReader } from "../core/test-output/reader.ts";
import { fileNameOf, folderPrefixOf, type Tree } from "../core/tree.ts";

export interface Testing {
  readonly runners: readonly Runner[];
  readonly inWorkflows: InWorkflows;
  /** Names of test files, besides `*.test.*`, `*_spec.*` and the like. */
  readonly fileNames?: readonly RegExp[];
  /** Names of test files that source can have too, such as `ab-test.js`: the content decides. */
  readonly ambiguousNames?: RegExp;
  /**
   * For such a file that only speaks of tests, as in a test framework: what a file that imports it
   * contains. Null if it holds a test.
   */
  readonly importOfSource?: (name: string, text: string) => RegExp | null;
  /** Tests can be in any source file. */
  readonly hasInlineTests?: true;
  /** Paths of test files that share no helpers, so that a test run can leave them out. */
  readonly standalonePaths?: RegExp;
  /** Recognizes more such files by their content. */
  readonly isStandalone?: (path: string, text: string) => boolean;
  /** Recognizes a file of cases that the runner collects from any folder and that is not code. */
  readonly isCaseData?: (path: string, text: string) => boolean;
  /** Test files that may share helpers, and so are left out only with all that use them. */
  readonly compiledTests?: { readonly paths: RegExp; readonly sharesFolder: boolean };
  /** Leaves single cases out of a test file that has to stay. */
  readonly disableCases?: (text: string, names: readonly string[]) => string;
  /** The cases of a test file that an edit of that file cannot have changed. */
  readonly untouchedCases?: (before: string, after: string) => readonly string[];
  /** For files that stay only because others use their helpers. */
  readonly cases?: {
    /** Those of a file that nothing in the test files of its folder depends on. */
    readonly separableIn: (text: string, folder: readonly string[]) => readonly string[];
    /** The names that a file declares for the files beside it. */
    readonly helpersIn: (text: string) => readonly string[];
    /** Those that took longer than the limit, by a run's output. */
    readonly slowIn: (output: string, limitMs: number) => readonly string[];
  };
  /** The module names that a text imports. Absent where code is also loaded without an import. */
  readonly importsIn?: (text: string) => readonly string[];
  /** The text without the paths of built-in modules, which could be taken for files. */
  readonly withoutBuiltInPaths?: (text: string) => string;
  /** Whether a text that contains the file's name may mean the file, not only the word. */
  readonly namesAsFile?: (text: string, path: string) => boolean;
  /** Its runners put the file's path before the name of a test. */
  readonly namesStartWithFile?: true;
  /**
   * Adds a failing test to a file, to detect forged reports. Null if the file has no tests.
   * @param n differs for each file, for unique names.
   */
  readonly withFailingTest?: (text: string, n: number) => string | null;
  /** Packages without which the code still loads, and tests are skipped. */
  readonly optionalPackages?: {
    readonly namesIn: (tree: Tree) => readonly string[];
    /** A command that prints those which are not installed, one on each line. */
    readonly printMissing: (names: readonly string[]) => string;
  };
  /** For languages whose test runs do not check types. */
  readonly typeCheck?: TypeCheck;
  /** What one of several programs has printed, if the line is an event that says so. */
  readonly unwrap?: (line: string) => PrintedEvent | null;
  /** Turns a line of a machine-readable report into text, and leaves other lines as they are. */
  readonly readable?: (line: string) => string;
  /** A line of output that explains no failure: a passed test, or a runner's own stack frame. */
  readonly noise?: RegExp;
  /** The same for several lines, such as a report for machines. It has the flag `g`. */
  readonly noiseBlock?: RegExp;
}

export interface PrintedEvent {
  /** The name of the program. */
  readonly of: string;
  readonly output: string;
  /** It is the runner's own line, which may follow output without a line end. */
  readonly startsLine: boolean;
}

/** How GitHub's workflows set up and test the language. */
interface InWorkflows {
  /** Commands that run its tests. */
  readonly commands: readonly RegExp[];
  /** Also the only toolchains that a recipe can name. */
  readonly setups: readonly Setup[];
  /** Variables that steer its tools or installs. Quorum makes those choices itself. */
  readonly toolVariables: RegExp;
}

export interface Setup {
  /** The toolchain's main program. */
  readonly program: string;
  /** What else a plan may call it. */
  readonly otherNames?: readonly string[];
  /** The actions that set it up. */
  readonly actions: RegExp;
  /** Their input for the version. */
  readonly input: string;
  /** Names of container images whose tag is its version. */
  readonly images?: RegExp;
  /** Finds the part of a version that matters; by default its first two numbers. */
  readonly release?: RegExp;
  /** When a newer release than the workflow's will do. By default never. */
  readonly allowsNewer?: "always" | "if several are tested";
}

interface TypeCheck {
  /** Null if these changes need no check. */
  readonly command: (tree: Tree, changed: readonly string[]) => string | null;
  /** The error in a line of output, without its position; null for other lines. */
  readonly errorIn: (line: string) => string | null;
}

export interface Runner {
  /** Unique among all languages; `read` puts it in its reports. */
  readonly id: string;
  /** What people call it. */
  readonly name: string;
  /** A command whose output names every test. */
  readonly command: string;
  readonly read: ReportReader;
  /** Reads why tests failed. */
  readonly why: FailureReader;
  /** Reads how long each test took, in any unit. */
  readonly timesIn?: (lines: readonly string[]) => readonly TestTime[];
  /** Matches each line that `read` needs, outside XML and JSON. A loud suite keeps those. */
  readonly reportLine?: RegExp;
  /** The line by which it says that there are no tests, where it prints no summary then. */
  readonly none?: RegExp;
  /** Ids of runners whose readers would count the same tests again. */
  readonly replaces?: readonly string[];
  /** Its command is suggested when no runner is recognized. */
  readonly isExample?: true;
}

export interface TestTime {
  readonly name: string;
  readonly time: number;
}

/** A text followed by an empty line and more lines. */
export const appendLines = (text: string, ...lines: readonly string[]): string =>
  [text.trimEnd(), "", ...lines, ""].join("\n");

/** Entries of `importsIn` for a file that imports a computed name, or that starts programs. */
export const [anyFile, anyProgram] = ["*", "**"];

/** The last part of a path or an import, without its endings. */
export const moduleName = (path: string): string => fileNameOf(path).split(/(?<=.)\./u, 1)[0] ?? "";

/**
 * What a compiler keeps from one build for the next. Jobs on a changed tree get the base's caches,
 * and nothing else of its build. So a cache may hold only what its tool checks before each use.
 */
export interface BuildCache {
  /** Its files and folders: relative to the tree, or starting with `~/`. */
  readonly paths: readonly string[];
  /** Fills it after the build, and runs no test. It is allowed to fail. */
  readonly fill?: string;
  /** Adds to it what all probes and tests of a changed tree share. Only without `sources`. */
  readonly fillForVersion?: string;
  /**
   * The files whose edits the tool notices. A tree that differs from the base in any other way does
   * not get the cache. Absent if the tool looks entries up by the content of all their inputs.
   */
  readonly sources?: RegExp;
  /** The files that may also be added or deleted, because no other output depends on that. */
  readonly standalone?: RegExp;
  /** Files that always count as edited, because what is built from them has unknown effects. */
  readonly volatile?: readonly string[];
  /** Tests can run its files without the tool, so they see an edit only after a build. */
  readonly holdsOutput?: true;
  /**
   * Whether a command is nothing but a plain call of the tool. Any other may skip a build whose
   * output exists, as `test -d build || …` and Make do, and would then test the base's code.
   * Absent if nothing but the tool can use the files.
   */
  readonly isRenewedBy?: (command: string) => boolean;
  /** It saves less than the kept builds of changed trees do, which a cache replaces. */
  readonly isOnlyWithoutBuild?: true;
  /** Variables without which the tool does not use it. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A cache that only some jobs want. Its tool must find entries by the content of their inputs. */
export interface ToolCache extends Required<Pick<BuildCache, "paths" | "fill">> {
  /** Many jobs run on one version, so it is filled again for each. */
  readonly isForEachVersion?: true;
}

/** The folders of the files with such a name, each empty or with its final slash. */
export const foldersWith = (tree: Tree, name: RegExp): readonly string[] => [
  ...new Set(
    [...tree.keys()].flatMap((path) => {
      const folder = folderPrefixOf(path);
      return name.test(path.slice(folder.length)) ? folder : [];
    }),
  ),
];
