// The commands that may run a Python repository's tests.
import { firstOfEach } from "../../core/kernel.ts";
import type { Tree } from "../../core/tree.ts";
import { commandsIn, hasFile, readText, shellWord } from "../manifests.ts";
import { fileWith } from "../style.ts";
import type { FoundCommand, TestCandidate } from "../tooling.ts";
import {
  extensionBuild,
  hasOptionalRust,
  requirementsOf,
  sessionsOf,
  sourceRoots,
  testFilesOf,
  wordsOf,
} from "./manifests.ts";

const settingsFiles = [
  "pytest.toml",
  "pytest.ini",
  ".pytest.ini",
  "pyproject.toml",
  "tox.ini",
  "tox.toml",
  "setup.cfg",
  "setup.py",
  "noxfile.py",
];

const fileSaying = (tree: Tree, pattern: RegExp): string | undefined =>
  fileWith(tree, [...settingsFiles, ...requirementsOf(tree).files], pattern);

/** The file that shows that the tests need pytest. */
export const pytestSource = (tree: Tree): string | undefined =>
  fileSaying(tree, /\bpy\.?test\b/) ??
  fileWith(
    tree,
    testFilesOf(tree),
    /^(?:(?:import|from) pytest|(?:async )?def test_(?!suite\b|main\b)|class Test\w*:)/m,
  );

export function testCandidates(
  tree: Tree,
  hints: readonly FoundCommand[],
): readonly TestCandidate[] {
  const sessions = sessionsOf(tree);
  const roots = sourceRoots(tree).map((root) => `$PWD/${shellWord(root)}`);
  const variables = [
    ...(roots.length > 0 ? [`PYTHONPATH=${roots.join(":")}`] : []),
    ...(sessions[0]?.variables ?? [])
      .filter((one) => /^(?!COVERAGE_|PIP_|PYTHONPATH=)[A-Z]\w*=[^{]*$/.test(one))
      .map((one) => one.replace(/(?<==).*/s, shellWord)),
  ];
  const options = pytestOptions(tree);
  const build = extensionBuild(tree);
  const candidate = (
    kind: TestCandidate["kind"],
    source: string,
    words: readonly string[],
    first: readonly string[] = [],
  ) => {
    const call = callOf(words, [...first, ...options]);
    if (call === null) return [];
    const shown = call.replace(/ --continue-on-collection-errors.*/s, "");
    return [{ kind, source, build, shown, command: [...variables, call].join(" ") }];
  };
  const workers = workerOptions(tree, hints);
  // The call in one process follows, in case the workers do not start here.
  const withWorkers = (source: string, words: readonly string[]) =>
    [workers, []].flatMap((first) => candidate("runner settings", source, words, first));
  const pytest = pytestSource(tree);
  const all = [
    ...sessions.flatMap(({ source, commands }) => {
      const calls = commands.filter((words) => callOf(words, options) !== null);
      // One of several calls would run only a part of the tests.
      return calls.length === 1 ? calls.flatMap((words) => withWorkers(source, words)) : [];
    }),
    ...(pytest === undefined ? [] : withWorkers(pytest, ["pytest"])),
    ...(hasFile(tree, "manage.py")
      ? candidate("runner settings", "manage.py", ["manage.py", "test"])
      : []),
    ...(pytest === undefined ? discoveryArguments(tree) : []).flatMap((words) =>
      candidate("runner settings", "the test files", ["unittest", ...words]),
    ),
    // Guides also show how to run a single test.
    ...hints
      .filter(({ command }) => !/test \S+\.py::/.test(command))
      .flatMap(({ command, source }) => candidate("hint", source, wordsOf(command))),
  ];
  const distinct = firstOfEach(all, ({ command }) => command);
  if (build === null) return distinct;
  // Many packages fall back on Python where their extensions cannot be built.
  const builds = hasOptionalRust(tree) ? [null, build] : [build, null];
  return distinct.flatMap((one) => builds.map((step) => ({ ...one, build: step })));
}

/** unittest does not look into folders that are not packages. */
function discoveryArguments(tree: Tree): readonly (readonly string[])[] {
  const files = testFilesOf(tree);
  if (files.length === 0) return [];
  const pattern = files.every((path) => /(?:^|\/)test[^/]*$/.test(path)) ? [] : ["-p", "*test*.py"];
  const folder = ["tests", "test", ...sourceRoots(tree)].find((name) =>
    files.some((path) => path.startsWith(`${name}/`)),
  );
  const fromTop = ["discover", ...pattern];
  if (folder === undefined) return [fromTop];
  const fromFolder = [...fromTop, "-s", folder];
  return hasFile(tree, `${folder}/__init__.py`) ? [fromTop, fromFolder] : [fromFolder, fromTop];
}

/** Every test runs once, whatever fails, and a coverage threshold does not fail a partial run. */
function pytestOptions(tree: Tree): readonly string[] {
  const addopts = (option: string) =>
    new RegExp(`^[\\w.]*addopts(?:[^\\n#]|#[^\\n]*(?=\\n)|\\n(?=[\\s#-]))*?(?:${option})\\b`, "m");
  const { lines } = requirementsOf(tree);
  return [
    "--continue-on-collection-errors",
    ...(fileSaying(tree, addopts("\\W-[a-z]*x[a-z]*|-exitfirst|-maxfail")) ? ["--maxfail=0"] : []),
    ...(fileSaying(tree, addopts("-cov")) ? ["--no-cov"] : []),
    ...(lines.some((line) => /^pytest-benchmark[^;]*$/.test(line)) ? ["--benchmark-disable"] : []),
  ];
}

/** Each worker needs memory and may make a database, which a small part of a suite cannot repay. */
const workersMax = 8;

/** The options of pytest-xdist, if the repository declares it and calls pytest with workers. */
function workerOptions(tree: Tree, hints: readonly FoundCommand[]): readonly string[] {
  if (!fileSaying(tree, /\bpytest[-_]xdist\b/)) return [];
  const calls = [
    ...sessionsOf(tree).flatMap(({ commands }) => commands.map((words) => words.join(" "))),
    ...hints.map(({ command }) => command),
    ...commandsIn(readText(tree, "Makefile") ?? ""),
  ].flatMap((command) => /\bpy\.?test [^|]*/.exec(command)?.[0] ?? []);
  for (const call of calls) {
    const count = / (?:-n ?|--numprocesses[ =])(auto|logical|[2-9]|[1-9]\d)\b/.exec(call)?.[1];
    if (count === undefined) continue;
    // Some suites work only if the tests of one file or group share a worker.
    const sharing = / --dist[ =](\w+)/.exec(call)?.[1];
    // A fixed number suits its author's machine. Here, more workers than cores only delay a try.
    const [cores, most] = /\d/.test(count) ? ["auto", Number(count)] : [count, workersMax];
    const limit = `--maxprocesses=${Math.min(most, workersMax)}`;
    return ["-n", cores, limit, ...(sharing ? [`--dist=${sharing}`] : [])];
  }
  return [];
}

/** The call of a runner in a command, changed so that it names its tests; null if there is none. */
function callOf(words: readonly string[], options: readonly string[]): string | null {
  const at = words.findLastIndex((word) => /(?:^|\/)(?:py\.?test|unittest|manage\.py)$/.test(word));
  const runner = words[at];
  if (runner === undefined || words.includes("install") || words.includes("add")) return null;
  const rest = argumentsOf(words.slice(at + 1)).map(shellWord);
  if (runner.endsWith("manage.py")) {
    return rest[0] === "test" ? `python3 ${shellWord(runner)} test -v 2 --noinput` : null;
  }
  if (runner.endsWith("unittest")) return ["python3 -m unittest", ...rest, "-v"].join(" ");
  const report = "--junitxml=/tmp/pytest.xml; r=$?; cat /tmp/pytest.xml; exit $r";
  return ["python3 -m pytest", ...rest, ...options, report].join(" ");
}

const unwantedOption =
  /^(?:-[vqx]+$|--(?:verbose|quiet|exitfirst|failfast|no-cov|cov-branch|cov-append))/;
const unwantedWithValue = /^(?:-n|--(?:cov|junit|maxfail|numprocesses|dist|durations))/;

/** Leaves out options for reports and parallel runs, and those whose value is not known. */
function argumentsOf(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word) => /^(?:[|&;<#]|\d?>|\$\{\{)/.test(word));
  const known = words
    .slice(0, end < 0 ? undefined : end)
    .filter((word) => !unwantedOption.test(word));
  const isUnknown = (word = "") => /[{}$]/.test(word);
  const hasValue = (i: number) =>
    /^(?:-\w|--[\w-]+)$/.test(known[i] ?? "") && /^[^-]/.test(known[i + 1] ?? "");
  const isDropped = (i: number) =>
    isUnknown(known[i]) ||
    unwantedWithValue.test(known[i] ?? "") ||
    (hasValue(i) && isUnknown(known[i + 1]));
  return known.filter((_, i) => !isDropped(i) && !(hasValue(i - 1) && isDropped(i - 1)));
}
