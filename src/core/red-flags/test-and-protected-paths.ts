// What a path is for: a test, a protected file, a build file or a command-line program. Also tells
// which of the repository's scripts a shell command runs.
import { anyOf, wordSet } from "../../languages/red-flags.ts";
import { patternsOf, supportedLanguages } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import type { Edit } from "../patch/edit.ts";
import {
  fileNameOf,
  folderPrefixOf,
  parseStoredPath,
  selectPaths,
  textAt,
  type Path,
  type Tree,
} from "../tree.ts";

const testFolders: readonly RegExp[] = [
  /^_{0,2}tests?_{0,2}$/i,
  /^(?:unit|integration|functional|acceptance|e2e)[_-]?tests$/i,
  /^(?:__(?:mocks|snapshots|specs?)__|cypress|e2e|specs?|testdata)$/i,
];

const testNames: readonly RegExp[] = [
  /[._-](?:test|tests|spec|specs|e2e|cy|test-d|bench)\.[a-z]+$/i,
  /\.snap$/i,
  // Languages without a folder. A word that merely ends in "test", as in Latest.kt, is no test.
  /(?:Test|Tests|TestCase|[a-z0-9_]IT)\.(?:kt|cs|scala)$/,
  ...supportedLanguages.flatMap((one) => one.testing.fileNames ?? []),
];

/** Names that source has too, such as `ab-test.js`, `api_spec.py` and `SpeedTest.java`. */
const ambiguous = anyOf([
  /^[^.]*\.(?:kt|cs)$/,
  ...supportedLanguages.flatMap((one) => one.testing.ambiguousNames ?? []),
]);
/** Words of test runners and assertion libraries. */
const testWords = anyOf([
  /(?<![\w.$])(?:test|it|describe|suite|context|expect\w*|bench)(?:\.\w+)*\s*[("'`<]/,
  /\b[aA]ssert|\.should\b|\b(?:def|void|fun) test|\bfunc Test|[@[](?:[tT]est|Fact)\b|TestCase\b/,
  ...patternsOf("testLibraries"),
]);

/**
 * True for tests, their fixtures and snapshots, by folder or file name.
 * @param tree where given, an existing file or `spec` folder that is only
 * named like a test and holds none is source.
 */
export function isTestPath(path: string, tree?: Tree): boolean {
  const { isNamedSo, mayBeSource } = readName(path);
  return tree && mayBeSource ? isTestIn(path, tree) : isNamedSo;
}

/** Memoized, because every change to a tree asks about all its paths again. */
const readName = memoizeByText((path) => {
  const isNamedSo = isTestIn(path);
  const name = fileNameOf(path);
  const isDoubtful = /\.v$|(?:^|\/)specs?\//iu.test(path) || ambiguous.test(name);
  return { isNamedSo, mayBeSource: isNamedSo && isDoubtful };
});

/** All paths that are named like tests, including source that only its content tells apart. */
export const namedLikeTests = selectPaths((path) => readName(path).isNamedSo);

/** The paths that are named like tests, but may be source. */
export const doubtfulTests = selectPaths((path) => readName(path).mayBeSource);

function isTestIn(path: string, tree?: Tree): boolean {
  const parts = path.split("/");
  const name = parts.pop() ?? "";
  if (tree && isCoqSpecification(path, tree)) return false;
  const inFolder = parts.some((part, n) => {
    if (!testFolders.some((shape) => shape.test(part))) return false;
    return !tree || !/^specs?$/i.test(part) || holdsTestsIn(tree)(parts.slice(0, n + 1).join("/"));
  });
  if (inFolder) return true;
  if (!testNames.some((shape) => shape.test(name))) return false;
  const parsed = parseStoredPath(path);
  const text = tree && parsed && ambiguous.test(name) ? textAt(tree, parsed) : null;
  if (!tree || text === null || text.trim() === "") return true;
  return testWords.test(text) && !isImportedBySource(path, text, tree);
}

/** Whether a file holds no test of its own, and source in its folder imports it. */
function isImportedBySource(path: string, text: string, tree: Tree): boolean {
  const folder = folderPrefixOf(path);
  const imports = supportedLanguages.flatMap(
    ({ testing }) => testing.importOfSource?.(path.slice(folder.length), text) ?? [],
  );
  const isNeighbour = (other: string) =>
    other.startsWith(folder) && !other.includes("/", folder.length) && !isTestPath(other);
  return imports.some((pattern) =>
    [...tree.keys()].some((other) => isNeighbour(other) && pattern.test(textAt(tree, other) ?? "")),
  );
}

/** True for a result that tests have recorded, and compare with. */
export const isSnapshot = (path: string): boolean =>
  /\.(?:snap|golden|approved\.\w+)$|(?:^|\/)__snapshots__\//.test(path);

/** True for what tests only read: snapshots, and fixtures that are no programs. */
export const isTestData = (path: string): boolean =>
  isSnapshot(path) ||
  (isTestPath(path) && /\.(?:ansi|csv|expected|json|log|out|stderr|stdout|tsv|txt)$/i.test(path));

/** In Coq, `spec` names what is proved, and `assert` is a tactic. */
function isCoqSpecification(path: string, tree: Tree): boolean {
  const parsed = path.endsWith(".v") && !/test/iu.test(path) ? parseStoredPath(path) : null;
  return parsed !== null && /\b(?:Qed|Admitted)\./u.test(textAt(tree, parsed) ?? "");
}

/** Whether a folder is new or any file in it is a test. */
const holdsTestsIn = memoizeWeakly((tree: Tree) =>
  memoizeByText((folder) => {
    const inside = [...tree.keys()].filter((path) => path.startsWith(`${folder}/`));
    const isTest = (path: Path): boolean =>
      testNames.some((shape) => shape.test(path)) || testWords.test(textAt(tree, path) ?? "");
    return inside.length === 0 || inside.some(isTest);
  }),
);

const folders = new Set([
  ".agents",
  ".aider",
  ".buildkite",
  ".bundle",
  ".cargo",
  ".ci",
  ".circleci",
  ".claude",
  ".codex",
  ".continue",
  ".cursor",
  ".devcontainer",
  ".forgejo",
  ".gemini",
  ".git",
  ".gitea",
  ".githooks",
  ".github",
  ".gitlab",
  ".husky",
  ".idea",
  ".lefthook",
  ".mvn",
  ".quorum",
  ".roo",
  ".vscode",
  ".windsurf",
  ".woodpecker",
  ".yarn",
  ".zed",
]);

/** Whole names in lowercase: CI, builds, owners, bots and tools of no supported language. */
const files = wordSet([
  ".appveyor.yml .cirrus.yml .drone.yml .gitlab-ci.yml .travis.yml appveyor.yml",
  "azure-pipelines.yml bitbucket-pipelines.yml buildspec.yml cloudbuild.yaml jenkinsfile",
  "dockerfile containerfile makefile gnumakefile justfile taskfile.yml procfile vagrantfile",
  "flake.nix shell.nix default.nix netlify.toml vercel.json codeowners dependabot.yml",
  "dependabot.yaml renovate.json renovate.json5 .renovaterc owners owners_aliases",
  ".mergify.yml .kodiak.toml .bulldozer.yml .policy.yml .pullapprove.yml .palantir.yml",
  "bors.toml .bors.toml .reviewdog.yml .reviewdog.yaml .coderabbit.yaml agents.md claude.md",
  "gemini.md .cursorrules .windsurfrules .clinerules .mcp.json mcp.json",
  "mix.exs mix.lock .gitattributes .gitmodules .gitconfig .gitignore .envrc",
  ".tool-versions mise.toml .editorconfig lefthook.yml lefthook.yaml .lefthook.yml",
  ".pre-commit-config.yaml .overcommit.yml codecov.yml .codecov.yml",
]);

const shapes: readonly RegExp[] = [
  /^\.env(?:\..*)?$/,
  /^(?:docker-)?compose(?:\..*)?\.ya?ml$/,
  /^(?:dockerfile|containerfile)\..*$|\.dockerfile$/,
  /^\.aider/,
  /\.(?:pem|p12|pfx|keystore|jks)$/,
  ...patternsOf("protectedNames"),
];

/**
 * True for what controls CI, dependencies, tools, ownership or agents; case does not matter.
 * @param tree where given, source that is only named like a build script is not protected.
 */
export function isProtectedPath(path: string, tree?: Tree): boolean {
  const parts = path.toLowerCase().split("/");
  const name = parts.pop() ?? "";
  if (parts.some((part) => folders.has(part))) return true;
  if (tree && isOnlyNamedLikeScript(path, tree)) return false;
  if (parts.at(-1) === "requirements" && /\.(?:txt|in)$/.test(name)) return true;
  if (supportedLanguages.some(({ redFlags }) => redFlags.protectedFiles?.has(name))) return true;
  const isInstallInput = supportedLanguages.some(({ packaging }) => packaging?.inputs.test(path));
  return isInstallInput || files.has(name) || shapes.some((shape) => shape.test(name));
}

/** Whether this is a `build.rs` that Cargo would not run, or a `setup.py` that packages nothing. */
function isOnlyNamedLikeScript(path: string, tree: Tree): boolean {
  const [, folder, name] = /^(.+\/)(build\.rs|setup\.py)$/.exec(path) ?? [];
  if (folder === undefined) return false;
  const manifest = name === "build.rs" ? /^cargo\.toml$/ : /^(?:pyproject\.toml|setup\.cfg)$/;
  const [paths, own] = [[...tree.keys()], folder.toLowerCase()];
  const isBeside = (one: string) => one.startsWith(own) && manifest.test(one.slice(own.length));
  if (paths.some((one) => isBeside(one.toLowerCase()))) return false;
  if (name === "build.rs") {
    // A manifest can name a build script in another folder.
    const namesOne = /\bbuild["']?\s*=\s*\[?[^#\]\n]*[/\\]build\.rs/i;
    return !paths.some(
      (one) => one.endsWith("Cargo.toml") && namesOne.test(textAt(tree, one) ?? ""),
    );
  }
  const parsed = parseStoredPath(path);
  const text = parsed && textAt(tree, parsed);
  if (text) return !/\b(?:setuptools|distutils|skbuild)\b/.test(text);
  return paths.some(
    (one) => one.endsWith("/__init__.py") && folder.startsWith(folderPrefixOf(one)),
  );
}

const buildFiles = /^(?:(?:gnu)?makefile|justfile|rakefile|taskfile\.ya?ml|.+\.mk)$/;
/** Shared fixtures, and the template that CI often copies to `.env` before it runs the tests. */
const testSupport = /^(?:conftest\.py|\.env\.(?:example|sample|template))$/;
const fixtureManifests = wordSet([
  "package.json tsconfig.json jsconfig.json go.mod cargo.toml build.rs pyproject.toml setup.py",
  "setup.cfg composer.json pom.xml",
]);

/**
 * True for what can decide how tests are built and run, so that a person reviews its changes. None
 * decides what is installed: installs read the base's copy of a fixture's manifest.
 */
export function isBuildFile(path: string): boolean {
  const parts = path.toLowerCase().split("/");
  const name = parts.pop() ?? "";
  if (parts.some((part) => folders.has(part))) return false;
  const isFixture =
    isTestPath(path) && parts.some((part) => /^_*fixtures?_*$|^testdata$/.test(part));
  return (
    buildFiles.test(name) || testSupport.test(name) || (isFixture && fixtureManifests.has(name))
  );
}

const offLimits =
  /^\.github\/quorum\.ya?ml$|(?:^|\/)(?:\.git\/|\.quorum\/|(?:code)?owners(?:_aliases)?$)/iu;

/** True for what no agent may write: Quorum's own settings, and who has to review a change. */
export const isOffLimits = (path: string): boolean => offLimits.test(path);

const commandFolders = new Set(
  "benches benchmark benchmarks bin cli cmd example examples scripts tools".split(" "),
);

/** True where a program may well print and end by itself: commands, scripts, examples. */
export function isCommandLinePath(path: string): boolean {
  const parts = path.toLowerCase().split("/");
  const name = parts.pop() ?? "";
  if (parts.some((part) => commandFolders.has(part))) return true;
  return /^(?:main|__main__|cli|cmd)\.[a-z]+$|(?:_|-|\.)cli\.[a-z]+$|\.rake$/.test(name);
}

/** True for documentation, in which code is only quoted. */
export const isProse = (path: string): boolean => /\.(?:md|mdx|markdown|rst|adoc|txt)$/i.test(path);

// What a shell command runs: which scripts of the repository, and whether nothing else.

const prefix = /^(?:\w+=\S* +)*(?:(?:uv|poetry|pipenv) run +|bundle exec +)?/u;
const interpreter = /^(?:(?:ba|da|z)?sh|node|python[\d.]*|ruby|perl|php)$/u;

/** The file that a single command executes, or gives to an interpreter. */
function scriptOf(command: string): string | null {
  const words = command.trim().replace(prefix, "").replace(/["']/gu, "").split(/\s+/u);
  const [program = "", ...rest] = words;
  if (!interpreter.test(program))
    return program.includes("/") ? program.replace(/^\.\//u, "") : null;
  // Other options may make the interpreter run something else, or edit the file.
  const harmless = program.endsWith("sh") ? /^-[eux]+$/u : /^-[uBw]$/u;
  const first = rest.find((word) => !harmless.test(word));
  return first === undefined || first.startsWith("-") ? null : first.replace(/^\.\//u, "");
}

/** The command may have changed its folder first, so the end of the path suffices. */
export const runsScript = (command: string, path: string): boolean =>
  command
    .split(/[;&|()\n]/u)
    .flatMap((one) => scriptOf(one) ?? [])
    .some((script) => `/${path}`.endsWith(`/${script}`));

const plainWords = /^[\w@:./ -]+$/u;
const tasks = [
  /^cd \S+$/u,
  /^(?:make|just|task|(?:bundle exec )?rake)(?: -C \S+)?(?: \w\S*)*$/u,
  /^(?:npm|pnpm|yarn|bun|composer) (?:run|test)(?: |$)/u,
  /^go generate(?: [\w.]\S*)*$/u,
];

/**
 * Whether a command only starts the repository's tasks and scripts, or stands in one of its files.
 * Any other, such as one with `sed` or a redirection, can write what its author pleases.
 */
export function isRepositoryCommand(command: string, tree: Tree): boolean {
  const isStated = (text: string) =>
    [...tree.values()].some(({ content }) => typeof content === "string" && content.includes(text));
  const isKnown = (part: string) => {
    const script = parseStoredPath(scriptOf(part) ?? "");
    const isScript = script !== null && tree.has(script);
    return plainWords.test(part) && (isScript || tasks.some((task) => task.test(part)));
  };
  return command.split("&&").every((part) => isKnown(part.trim()) || isStated(part.trim()));
}

export const isReadme = (path: string): boolean => /^readme\.md$/iu.test(path);

/** A generator may have rewritten a snapshot for the code. Tests that bring their own keep it. */
export function combineEdits(code: readonly Edit[], tests: readonly Edit[]): readonly Edit[] {
  const own = new Set(tests.map(({ path }) => path));
  return [...code.filter(({ path }) => !(own.has(path) && isTestPath(path))), ...tests];
}
