// How a language's repositories are installed, tested and formatted. All of it is derived from a
// tree, and every command runs in the sandbox, by `/bin/sh -c` at the top of that tree.
import type { Path, Tree } from "../core/tree.ts";

/** Each function returns nothing for a tree that does not use the language. */
export interface Tooling {
  readonly toolchains?: (tree: Tree, options?: InstallOptions) => readonly ToolchainNeed[];
  readonly installs?: (tree: Tree, options: InstallOptions) => readonly Install[];
  /** Shell lines before the commands of a recipe, which may call any package manager. */
  readonly recipePrelude?: {
    /** For the managers that do not find the registry proxy by the usual variables. */
    readonly proxy?: string;
    /** For every step. */
    readonly always?: string;
    /** Keeps the code of dependencies from running in a download, if it can run later instead. */
    readonly scriptsLater?: string;
    /** Keeps it from running at all. */
    readonly scriptsOff?: string;
  };
  /** Whether the install at the top is also that of a folder with a manifest of its own. */
  readonly hasMember?: (tree: Tree, folder: string) => boolean;
  /** @param hints commands that the repository's workflows and guides run. */
  readonly testCandidates?: (tree: Tree, hints: readonly Found[]) => readonly TestCandidate[];
  /** The commands that do in turn what a build does; none if it cannot be split. */
  readonly splitBuild?: (tree: Tree, command: string) => readonly string[];
  /** The build, type check and linter, which verify a repository that has no tests. */
  readonly checks?: (tree: Tree) => readonly Check[];
}

export interface Check extends Found {
  readonly isLinter: boolean;
}

/** A command, and where it was found, such as "the test script of package.json". */
export interface Found {
  readonly command: string;
  readonly source: string;
  /** What people are shown in place of a long command. */
  readonly shown?: string;
}

export interface ToolchainNeed {
  /** The name of its main program. */
  readonly program: string;
  /** A semver range or a channel, and the file that names it; null if any version will do. */
  readonly version: { readonly range: string; readonly source: string } | null;
}

export interface InstallOptions {
  /** The install scripts of dependencies run with the registries, without them, or not at all. */
  readonly scripts: boolean | "offline";
  /** As in the runs of earlier releases, which installed the projects of Bun and Deno with npm. */
  readonly usesOnlyNode?: boolean;
}

/**
 * Runs with access to package registries only. What it adds to the tree and to HOME is cached, and
 * later jobs get a private, writable view of it.
 */
export interface Install extends Found {
  /** The package manager, as people call it. */
  readonly manager: string;
  /** Installs only the package manager, for a checkout that already has its packages. */
  readonly managerOnly?: string;
  /**
   * Runs after the command, with `env` and no registries, and must succeed. For a package that it
   * goes on without, it prints `Build failed: NAME` and that build's output. It has
   * QUORUM_BUILD_SECONDS for all of them.
   */
  readonly build?: string;
  /** Fills build caches after the command, with `env` and no registries. It is allowed to fail. */
  readonly precompile?: string;
  /** Runs in every later job: updates what the install copied from the base's own sources. */
  readonly refresh?: string;
  /** The files that decide the result; with the command, they are the cache key. */
  readonly inputs: readonly Path[];
  /** What it runs on, if not the repository as it is. */
  readonly tree?: Tree;
  /** URL prefixes of the public registries that it uses by default. */
  readonly registries: readonly string[];
  /** Folders that it adds to PATH: relative to the tree, or starting with `~/`. */
  readonly programs: readonly string[];
  /** Variables for later jobs, such as those that keep the package manager offline. */
  readonly env: Readonly<Record<string, string>>;
  /** The packages whose scripts were needed but not run, read from the command's output. */
  readonly skippedScripts?: (output: string) => readonly string[];
}

export interface TestCandidate extends Found {
  /** Candidates of all languages are tried in the order of these kinds. */
  readonly kind: "script" | "script part" | "build file" | "runner settings" | "hint";
  /** A step that the tests need before them: build, generate or compile. */
  readonly build: Found | null;
  readonly script?: TestScript;
}

/** A test script that checks more than its tests. Each command includes the build that it needs. */
export interface TestScript {
  /** Null if it is the test command, or cannot pass in a sandbox. */
  readonly whole: Found | null;
  /** Its commands other than test runners and their build. */
  readonly steps: readonly Found[];
  /** Where the tests' build leaves workspaces out: the build of all, and that of each of those. */
  readonly builds?: {
    readonly whole: Found;
    readonly steps: readonly (Found & { readonly folder: string })[];
  };
}

/** Passes each of a script's commands through a function. */
export function mapScript(script: TestScript, change: (found: Found) => Found): TestScript {
  const { whole, steps, builds } = script;
  return {
    whole: whole && change(whole),
    steps: steps.map(change),
    ...(builds && {
      builds: {
        whole: change(builds.whole),
        steps: builds.steps.map((step) => ({ ...change(step), folder: step.folder })),
      },
    }),
  };
}
