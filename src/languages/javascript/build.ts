// The build that tests need although their script does not run it.
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { entriesOf, field, hasFile, shellWord, stringsOf } from "../manifests.ts";
import { moduleName } from "../testing.ts";
import type { FoundCommand } from "../tooling.ts";
import {
  localHeaders,
  type PackageManager,
  type Workspace,
  type WorkspacePackage,
} from "./install.ts";
import { stepsOf } from "./package-scripts.ts";

const buildScripts =
  "build compile generate codegen prepare postinstall build:node build:lib build:cjs".split(" ");

/** The first of the usual scripts that does more than lint or set up git hooks. */
export function buildOf(workspace: Workspace, manager: PackageManager): FoundCommand | null {
  if (hasFile(workspace.tree, "binding.gyp")) {
    return {
      command: `${localHeaders} npx -c 'node-gyp rebuild'`,
      shown: "node-gyp rebuild",
      source: "binding.gyp",
    };
  }
  const script = buildScripts.find(
    (name) =>
      workspace.root.scripts.has(name) &&
      stepsOf(`npm run ${name}`, workspace).some(({ kind }) => kind === "other"),
  );
  if (script !== undefined) {
    const source = `the ${script} script of package.json`;
    return { command: `${manager.program} run ${script}`, source };
  }
  if (!workspace.members.some(({ scripts }) => scripts.has("build"))) return null;
  return { command: buildAll(manager), source: "the build scripts of the workspaces" };
}

function buildAll({ program, isBerry }: PackageManager): string {
  if (isBerry) return "yarn workspaces foreach --all --topological-dev run build";
  return program === "pnpm" ? "pnpm -r run build" : "npm run build --workspaces --if-present";
}

/**
 * The build of only the workspaces that tests can reach, and the build of each other one.
 * @returns null if that leaves out none, or if the repository's build does anything else.
 */
export function neededBuildOf(workspace: Workspace, manager: PackageManager) {
  const { root, members } = workspace;
  const buildable = members.filter(({ scripts }) => scripts.has("build"));
  const withDependencies = (some: readonly WorkspacePackage[]) =>
    inBuildOrder(some, members).filter((one) => buildable.includes(one));
  const needed = withDependencies(usedByTests(workspace));
  const own = buildScripts.find((name) => root.scripts.has(name));
  const isPlain = own === undefined || buildsEach.test(root.scripts.get(own) ?? "");
  if (!isPlain || root.scripts.has("prebuild") || root.scripts.has("postbuild")) return null;
  if (needed.length === 0 || needed.length === buildable.length) return null;
  const run = `${manager.program} run build`;
  const buildIn = (some: readonly WorkspacePackage[], source: string): FoundCommand => ({
    command: some.map(({ folder }) => `(cd ${shellWord(`./${folder}`)} && ${run})`).join(" && "),
    shown: `${run} in ${some.map(({ folder }) => folder.slice(0, -1)).join(", ")}`,
    source,
  });
  return {
    build: buildIn(needed, "the build scripts of the workspaces that tests use"),
    others: buildable
      .filter((one) => !needed.includes(one))
      .map((one) => ({
        ...buildIn(withDependencies([one]), "the build scripts of the workspaces"),
        folder: one.folder,
      })),
  };
}

const buildsEach = new RegExp(
  "^(?:pnpm (?:-r|--recursive) (?:run )?build|npm run build (?:-ws|--workspaces)" +
    String.raw`(?: --if-present)?|yarn workspaces (?:foreach(?: -\S+)* )?run build)$`,
  "u",
);
const outputFolders = ["dist/", "build/", "out/", "cjs/", "esm/"];
const ownOutput = /["'/](?:dist|build|out|cjs|esm|bin)["'/]|\.\.\/lib\b|["']\.\.[./]*["']/u;

/** The workspaces whose output a test may read. */
function usedByTests({ tree, root, members }: Workspace): readonly WorkspacePackage[] {
  const paths = [...tree.keys()];
  const tests = paths.filter(isTestCode);
  const textsIn = (folder: string): string =>
    tests.flatMap((path) => (path.startsWith(folder) ? textAt(tree, path) : [])).join("\n");
  const all = textsIn("");
  const names = new Set([...all.matchAll(importedName)].map(([, name = ""]) => name));
  const isRead = ({ name, folder }: WorkspacePackage): boolean =>
    [...names].some((one) => `${one}/`.startsWith(`${name}/`)) ||
    outputFolders.some((one) => all.includes(`${folder.split("/").at(-2)}/${one}`)) ||
    ownOutput.test(textsIn(folder)) ||
    // Without its build, tests would pass on the committed output whatever a change does.
    [...outputFolders, "lib/"].some((one) => paths.some((path) => path.startsWith(folder + one)));
  const tested = members.filter(
    ({ scripts, folder }) => scripts.has("test") || tests.some((path) => path.startsWith(folder)),
  );
  return [...[root, ...tested].flatMap((one) => usedBy(one, members)), ...members.filter(isRead)];
}

const usedBy = ({ dependencies }: WorkspacePackage, members: readonly WorkspacePackage[]) =>
  members.filter(({ name }) => dependencies.includes(name));

/** These workspaces and all that they depend on, each after its dependencies. */
function inBuildOrder(
  wanted: readonly WorkspacePackage[],
  members: readonly WorkspacePackage[],
): readonly WorkspacePackage[] {
  const seen = new Set<WorkspacePackage>();
  const ordered: WorkspacePackage[] = [];
  function add(member: WorkspacePackage): void {
    if (seen.has(member)) return;
    seen.add(member);
    usedBy(member, members).forEach(add);
    ordered.push(member);
  }
  wanted.forEach(add);
  return ordered;
}

const testFile = /(?:^|[/._-])(?:tests?|specs?)(?=[/._-])/u;
const isTestCode = (path: string): boolean => /\.[cm]?[jt]sx?$/u.test(path) && testFile.test(path);
const runnerSettings = /^(?:vite|vitest|jest)\.config\.\w+$/u;
/** These usually map package names to sources. If not, the build is the next candidate. */
const aliases = /\b(?:alias|moduleNameMapper|tsconfigPaths)\b/u;
const importedName = /\b(?:from |require\(|import\()["']([^"'\n]{1,200})["']/gu;

/**
 * Whether tests import build output: by its path, by their package's entry point, or through
 * another workspace. Without the build, they would fail or test a committed, older one.
 * @param test where given, only the tests that this command runs count.
 */
export function needsBuild(workspace: Workspace, test?: FoundCommand): boolean {
  const { tree, root, members } = workspace;
  const paths = [...tree.keys()];
  const folders = new Set(paths.flatMap((path) => path.split("/").slice(0, -1)));
  const isOutput = (path: string): boolean => {
    const name = /^(?:\.\.?\/)*(dist|distribution|build|lib|out|cjs|esm)(?:\/|$)/u.exec(path)?.[1];
    return name !== undefined && (name === "dist" || !folders.has(name));
  };
  // A test that is overlooked fails where output is missing, but passes on committed output.
  const hasOutput = paths.some((path) => /(?:^|\/)dist\/[^.]/u.test(path) && !testFile.test(path));
  const built = [root, ...members].filter((one) => entryPoints(one).some(isOutput));
  const hasAliases = paths.some(
    (path) => runnerSettings.test(path) && aliases.test(textAt(tree, path) ?? ""),
  );
  const names = new Set(hasAliases ? [] : built.map(({ name }) => name));
  const isBuilt = (name: string): boolean => {
    if (/^\.\.[./]*$/u.test(name)) return built.length > 0;
    return name.startsWith(".") ? isOutput(name) : names.has(name);
  };
  const tests = paths
    .filter(isTestCode)
    .filter((path) => !/perf|bench|fixture|example|test-d/u.test(path));
  return (
    hasFile(tree, "binding.gyp") ||
    members.some((one) => one.scripts.has("test") && one.dependencies.some(isBuilt)) ||
    (hasOutput || !test ? tests : loadedBy(test, tests, workspace)).some((path) =>
      importsOf(tree, path).some(isBuilt),
    )
  );
}

const importsOf = (tree: Tree, path: Path): readonly string[] =>
  Array.from((textAt(tree, path) ?? "").matchAll(importedName), ([, name = ""]) => name);

/** The test files that a command names, with their helpers; all, unless each runner names some. */
function loadedBy(
  { command, shown = command }: FoundCommand,
  tests: readonly Path[],
  workspace: Workspace,
): readonly Path[] {
  if (workspace.members.length > 0 || /\bcd /u.test(command)) return tests;
  const filesAt = (word: string): readonly Path[] => {
    const start = word.replace(/^--[\w-]+=|["']/gu, "").replace(/^\.\/|[*?{[(].*$/gu, "");
    return tests.filter((path) => path.startsWith(start));
  };
  const loaded = new Set<Path>();
  for (const { kind, written } of stepsOf(shown, workspace)) {
    if (kind === "check") continue;
    const words = written.split(" ");
    // A path after an option may be its value, such as a folder to exclude.
    const targets = words.filter(
      (word, i) => word.includes("/") && /^[^-]/u.test(words[i - 1] ?? ""),
    );
    const namesTests = targets.some((word) => word[0] !== "-" && filesAt(word).length > 0);
    if (kind !== "runner" || !namesTests) return tests;
    for (const path of words.flatMap(filesAt)) loaded.add(path);
  }
  const helpers = Map.groupBy(
    tests.filter((path) => !/\.(?:test|spec)\.\w+$/u.test(path)),
    (path) => moduleName(path),
  );
  // A set's iterator also visits what is added meanwhile.
  for (const path of loaded) {
    for (const name of importsOf(workspace.tree, path))
      for (const helper of helpers.get(moduleName(name)) ?? []) loaded.add(helper);
  }
  return [...loaded];
}

function entryPoints({ manifest }: WorkspacePackage): readonly string[] {
  const targets = (value: unknown, depth: number): readonly string[] =>
    depth === 0 || typeof value === "string"
      ? stringsOf(value)
      : entriesOf(value).flatMap(([key, one]) => (key === "types" ? [] : targets(one, depth - 1)));
  return targets(field(manifest, "exports") ?? field(manifest, "main"), 4);
}
