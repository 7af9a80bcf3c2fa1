// How a language's repositories are installed, tested and formatted. All of it is derived from a
// tree, and every command runs in the sandbox, by `/bin/sh -c` at the top of that tree.
import type { Brand } from "../core/kernel.ts";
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
  readonly testCandidates?: (
    tree: Tree,
    hints: readonly FoundCommand[],
  ) => readonly TestCandidate[];
  /** Names the parts that tests do without unless their command has a build step. */
  readonly optionalBuild?: (tree: Tree) => string | null;
  /** The build, type check and linter, which verify a repository that has no tests. */
  readonly checks?: (tree: Tree) => readonly Check[];
}

export interface Check extends FoundCommand {
  readonly isLinter: boolean;
}

/** A command, and where it was found, such as "the test script of package.json". */
export interface FoundCommand {
  readonly command: string;
  readonly source: string;
  /** What people are shown in place of a long command. */
  readonly shown?: string;
}

export interface ToolchainNeed {
  /** The name of its main program. */
  readonly program: string;
  /** A semver range or a channel, and the file that names it; null if any version will do. */
  readonly version: NamedVersion | null;
  /** What the manifest requires, also where another file or a recipe chooses the version. */
  readonly required?: NamedVersion;
}

interface NamedVersion {
  readonly range: string;
  readonly source: string;
  /** An installed version in this wider range is used, rather than a download. */
  readonly ifInstalled?: string;
}

export interface InstallOptions {
  /** The install scripts of dependencies run with the registries, without them, or not at all. */
  readonly scripts: boolean | "offline";
  /** The projects of Bun and Deno are installed with npm. */
  readonly usesOnlyNode?: boolean;
  /** The whole repository is tested, so packages that its tests cannot reach may be left out. */
  readonly isForTop?: boolean;
  /** What Python's install gets besides what the tests need. */
  readonly python?: PythonAdditions | undefined;
}

export interface PythonAdditions {
  /** Requirements, such as `mypy==1.19`. */
  readonly packages?: readonly string[];
  /** Names of the project's extras, dependency groups or requirements files. */
  readonly groups?: readonly string[];
}

/**
 * Runs with access to package registries only. What it adds to the tree and to HOME is cached, and
 * later jobs get a private, writable view of it.
 */
export interface Install extends FoundCommand {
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

export interface TestCandidate extends FoundCommand {
  /** Candidates of all languages are tried in the order of these kinds. */
  readonly kind: "script" | "script part" | "build file" | "runner settings" | "hint";
  /** A step that the tests need before them: build, generate or compile. */
  readonly build: FoundCommand | null;
  readonly script?: TestScript;
}

/** A test script that checks more than its tests. Each command includes the build that it needs. */
export interface TestScript {
  /** Null if it is the test command, or cannot pass in a sandbox. */
  readonly whole: FoundCommand | null;
  /** Its commands other than test runners and their build. */
  readonly steps: readonly FoundCommand[];
  /** If tests need less than the whole build: that build, and one for each workspace left out. */
  readonly builds?: {
    readonly whole: FoundCommand;
    readonly steps: readonly (FoundCommand & { readonly folder: string })[];
  };
}

/** Passes each of a script's commands through a function. */
export function mapScript(
  script: TestScript,
  change: (found: FoundCommand) => FoundCommand,
): TestScript {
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

// Public registries, and the variables that keep package managers offline.

export const npmRegistryUrl = "https://registry.npmjs.org";
export const mavenCentral = "https://repo.maven.apache.org/maven2/";
const maven = [mavenCentral, "https://repo1.maven.org/maven2/"];

/** URL prefixes. */
export const registriesOf = {
  npm: [`${npmRegistryUrl}/`],
  deno: [`${npmRegistryUrl}/`, "https://jsr.io/", "https://npm.jsr.io/", "https://deno.land/"],
  python: ["https://pypi.org/simple/", "https://files.pythonhosted.org/"],
  go: [
    "https://proxy.golang.org/",
    "https://sum.golang.org/",
    // The proxy redirects to this bucket for large modules.
    "https://storage.googleapis.com/proxy-golang-org-prod/",
  ],
  cargo: ["https://index.crates.io/", "https://static.crates.io/"],
  maven,
  gradle: [...maven, "https://plugins.gradle.org/m2/", "https://plugins-artifacts.gradle.org/"],
  ruby: ["https://rubygems.org/", "https://index.rubygems.org/"],
} as const;

export const publicRegistries: readonly string[] = [...new Set(Object.values(registriesOf).flat())];

export const offlineVariables = {
  npm: {
    npm_config_offline: "true",
    npm_config_update_notifier: "false",
    pnpm_config_verify_deps_before_run: "false",
    YARN_ENABLE_NETWORK: "0",
  },
  python: { UV_NO_SYNC: "1", UV_OFFLINE: "1", PIP_NO_INDEX: "1" },
  go: { GOPROXY: "off" },
  cargo: { CARGO_NET_OFFLINE: "true" },
  maven: { MAVEN_ARGS: "--offline" },
} as const;

// Starters: the files, packages and test command with which Quorum sets up a new project.

/** Lowercase words joined by hyphens, which are safe in paths, manifests and source code. */
export type ProjectName = Brand<string, "ProjectName">;

export const parseProjectName = (text: string): ProjectName | null =>
  text.length <= 60 && /^[a-z][a-z\d]*(?:-[a-z\d]+)*$/u.test(text) ? (text as ProjectName) : null;

/** A new project names the version that runs its tests, so that its code may use all of it. */
interface StarterToolchain {
  readonly name: string;
  /** Prints the version. */
  readonly command: string;
  /** How a manifest names a release. */
  readonly lineOf: (major: number, minor: number) => string;
  /**
   * The oldest version with support, by its makers' calendar of releases.
   * @param year with its fraction, so 2027.5 is the start of July.
   */
  readonly oldestIn: (year: number) => string;
}

export interface Starter {
  /** What a brief chooses and a person approves. Journals store it, so it must not change. */
  readonly id: string;
  readonly language: string;
  readonly runner: string;
  /** Where code and tests belong, for people and agents. */
  readonly layout: (name: string) => string;
  /** How files import each other, where the language has several forms. */
  readonly imports?: string;
  readonly manifest: string;
  /** The file of the compiler's settings, which decide how code must be written. */
  readonly settings?: string;
  /** Development packages, each as `NAME [VERSION]`. */
  readonly packages: readonly string[];
  /** The one of them that describes the toolchain, and so gets its version. */
  readonly typesPackage?: string;
  readonly toolchain: StarterToolchain;
  readonly test: { readonly command: string; readonly shown?: string };
  /** Matches the test files that the command runs, and the `folders/` in which it finds them. */
  readonly testPaths: RegExp;
  /** The lines of each file. One test must pass, to show that the command's report works. */
  readonly files: (
    name: ProjectName,
    version: string,
  ) => Readonly<Record<string, readonly string[]>>;
  /** Lines for .gitignore. */
  readonly ignored: readonly string[];
  /** The lines of a GitHub Actions job's steps after the checkout. */
  readonly steps: readonly string[];
}
