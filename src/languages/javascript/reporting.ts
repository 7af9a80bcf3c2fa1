// Rewrites the call of a test runner so that it runs every test once and reports each by name.
// Coverage is turned off: its thresholds would fail every run of only a few test files.
import { field, stringsOf } from "../manifests.ts";
import { junitPath } from "../../core/test-output/junit-file.ts";
import { takeOptions } from "./commands.ts";
import type { Package } from "./workspace.ts";

/** Where vitest writes its report, to be printed after it. */
export const reportFile = "/tmp/vitest.json";

type Rewrite = (args: readonly string[], packages: readonly Package[]) => readonly string[];

const without = (args: readonly string[], flags: RegExp, valued: RegExp): readonly string[] =>
  takeOptions(args, valued).others.filter((one) => !flags.test(one));

const jest: Rewrite = (args) => [
  ...without(
    args,
    /^--(?:(?:no-)?coverage|watch|watchAll|bail|verbose)(?:=|$)/u,
    /^--outputFile$/u,
  ),
  "--verbose --json --coverage=false",
];

const node: Rewrite = (args) => [
  "--test-reporter=tap",
  ...without(args, /^--(?:watch|experimental-test-coverage)$/u, /^--test-(?:reporter|coverage)/u),
];

/** Before version 18, files that run in parallel are reported in a nonstandard form. */
const tap: Rewrite = (args, packages) => {
  const [range = ""] = packages.flatMap(({ manifest }) =>
    stringsOf(field(manifest, "devDependencies", "tap")),
  );
  return [
    "--reporter=tap",
    Number(/\d+/u.exec(range)?.[0] ?? 18) < 18
      ? "--no-coverage --no-check-coverage --jobs=1"
      : "--disable-coverage --allow-empty-coverage",
    ...without(args, /^(?:--(?:100|cov.*|check-coverage|bail)|-b|-R\w+)$/u, /^(?:-R|--reporter)$/u),
  ];
};

const vitest: Rewrite = (args) => [
  "run",
  ...without(
    args,
    /^(?:run|watch|dev|--(?:run|watch|ui|(?:no-)?coverage)(?:[=.].*)?)$/u,
    /^--(?:reporters?|outputFile.*|bail)$/u,
  ),
  // Before version 1, a value in `--coverage.enabled=false` is a text, and so counts as true.
  `--no-coverage --reporter=verbose --reporter=json --outputFile.json=${reportFile}`,
];

const mocha: Rewrite = (args) => [
  ...without(args, /^(?:--bail|-b|--watch|-w)$/u, /^(?:-R|-O|--reporter(?:-options?)?)$/u),
  "--reporter=json",
];

const ava: Rewrite = (args) => [
  ...args.filter((one) => !/^(?:--(?:tap|verbose|watch|fail-fast)|-[tvw])$/u.test(one)),
  "--tap",
];

const borp: Rewrite = (args) =>
  without(args, /^(?:-C|--(?:check-)?coverage)$/u, /^(?:-r|--reporter)$/u);

/** Each call has a report of its own, because workspaces run one after the other. */
const bun: Rewrite = (args) => [
  ...without(args, /^--(?:watch|bail|coverage)(?:=|$)/u, /^--reporter(?:-outfile)?$/u),
  `--reporter=junit --reporter-outfile=$(mktemp ${junitPath}-XXXXXX.xml)`,
];

const tape: Rewrite = (args) => args;

const rewrites = new Map(Object.entries({ vitest, jest, mocha, ava, tap, tape, borp }));

/** The packages that are test runners, each with a program of the same name. */
export const runnerPackages: readonly string[] = [...rewrites.keys()];

const wrappers = /^(?:nyc|c8|node|tsx|ts-node|babel-node|dotenvx?|env-cmd)$/u;

/** The name of a program that may be given by its path in node_modules. */
export const programOf = (word: string): string =>
  word.includes("node_modules/")
    ? word.slice(word.lastIndexOf("/") + 1).replace(/\.[cm]?js$/u, "")
    : word;

function rewriteFor([word = "", ...args]: readonly string[]): Rewrite | undefined {
  const program = programOf(word).replace(/^(?:_|ts-)(?=mocha$)/u, "");
  if (/^(?:node|tsx)$/u.test(program)) return args.includes("--test") ? node : undefined;
  if (program === "bun") return args[0] === "test" ? bun : undefined;
  if (/^(?:react-scripts|craco|tsdx|dts)$/u.test(program) && args[0] === "test") return jest;
  return /^(?:bench|typecheck|build|report)$/u.test(args[0] ?? "") &&
    /^(?:vitest|tap)$/u.test(program)
    ? undefined
    : rewrites.get(program);
}

/**
 * @param packages where the runner's version is declared, nearest first.
 * @returns null if the words call no known runner.
 */
export function withReport(
  words: readonly string[],
  packages: readonly Package[],
): readonly string[] | null {
  const first = programOf(words[0] ?? "");
  for (const [at, word] of words.slice(0, wrappers.test(first) ? undefined : 1).entries()) {
    const rewrite = rewriteFor(words.slice(at));
    if (rewrite === undefined) continue;
    // nyc stays, because its settings often load the compiler.
    const quiet = first === "nyc" ? ["--check-coverage=false --silent=true"] : [];
    const wrapper = first === "c8" ? [] : words.slice(0, at);
    const kept = wrapper.filter((one) => first !== "nyc" || !/^--(?:check-coverage|$)/u.test(one));
    return [...kept, ...quiet, word, ...rewrite(words.slice(at + 1), packages)];
  }
  return null;
}
