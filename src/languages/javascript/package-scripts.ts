// Follows a package script through the scripts that it calls, says what each of its commands is
// for, and makes the test runners among them report every test.
import { junitPath } from "../../core/test-output/junit.ts";
import { fileNameOf } from "../../core/tree.ts";
import { field, stringsOf } from "../manifests.ts";
import { isSelected, matchesParts, type Workspace, type WorkspacePackage } from "./install.ts";

export interface ScriptStep {
  /** A check is a linter, formatter, type check or audit: no test depends on it. */
  readonly kind: "runner" | "check" | "other";
  readonly folder: string;
  /** For a runner, with the options for its report. */
  readonly text: string;
  /** As the script has it. */
  readonly written: string;
  /** What runs, without the options that only shape a runner's report. */
  readonly shown: string;
  /** Its script was written to go on until somebody ends it. */
  readonly wasEndless?: true;
}

export const checkPrograms: ReadonlySet<string> = new Set(
  `eslint oxlint tslint jshint xo standard semistandard ts-standard biome prettier oxfmt dprint
  stylelint markdownlint remark evalmd eclint cspell tsd tstyche dtslint attw publint knip flow
  size-limit codecov coveralls audit husky simple-git-hooks lefthook`.split(/\s+/u),
);
const checkScripts = /lint|format|prettier|spell|audit|type-?check|^check\b|^test\Wtypes?$/u;

/** Limits the scripts that one command may lead to, since they can call each other without end. */
const callsMax = 1000;

interface Scope {
  readonly owner: WorkspacePackage;
  /** Shell text that applies to every command: variables, `export` and `cd`. */
  readonly context: string;
  /** The calls that led here. */
  readonly above: readonly Call[];
}

/** The steps of a command at the top of the repository, in order. */
export function stepsOf(command: string, workspace: Workspace): readonly ScriptStep[] {
  let callsLeft = callsMax;

  function ofScript(script: string, scope: Scope): readonly ScriptStep[] {
    let { context } = scope;
    const finite = withoutWatching(script);
    const steps = commandsOf(finite).flatMap((one) => {
      if (!changesShell(one)) return ofCommand(one, { ...scope, context });
      context += `${commandText(one)} && `;
      return [];
    });
    return finite === script ? steps : steps.map((one) => ({ ...one, wasEndless: true }));
  }

  function ofCall(call: Call, { context, above }: Scope): readonly ScriptStep[] {
    const { owner, script, args } = call;
    const isLoop = above.some((one) => one.owner.folder === owner.folder && one.script === script);
    if (isLoop || above.length > 20 || --callsLeft < 0) return [];
    const text = (name: string): string => owner.scripts.get(name) ?? "";
    return [text(`pre${script}`), [text(script), ...args].join(" "), text(`post${script}`)]
      .flatMap((one) => ofScript(one, { owner, context, above: [...above, call] }))
      .map((one) =>
        one.kind === "other" && checkScripts.test(script) ? { ...one, kind: "check" } : one,
      );
  }

  function ofCommand(one: Command, scope: Scope): readonly ScriptStep[] {
    const { owner, context } = scope;
    const step = (kind: ScriptStep["kind"], run: Command): readonly ScriptStep[] => [
      {
        kind,
        folder: owner.folder,
        text: context + commandText(run),
        written: one.words.join(" "),
        shown: run.words.filter((word) => word[0] !== "-" || one.words.includes(word)).join(" "),
      },
    ];
    const words = withoutLauncher(one.words, owner);
    const calls = callsOf(words, workspace.find(owner, foldersEntered(context)), workspace);
    if (calls.length > 0) {
      const variables = one.prefix.filter((word) => word.includes("=")).join(" ");
      const kept = context.replace(entering, "");
      const inner = { ...scope, context: kept + (variables && `export ${variables} && `) };
      const steps = calls.flatMap((call) => ofCall(call, inner));
      const has = (kind: ScriptStep["kind"]): boolean => steps.some((found) => found.kind === kind);
      // A build stays with its manager, which knows the order of packages and sets variables.
      const isSplit = has("check") && calls.every((call) => call.owner === owner);
      const mustSplit = has("runner") || steps.some(({ wasEndless }) => wasEndless);
      return mustSplit || !has("other") || isSplit ? steps : step("other", one);
    }
    const reporting = withReport(words, [owner, workspace.root]);
    if (reporting !== null) return step("runner", { ...one, words: reporting, rest: [] });
    return step(isCheck(words) ? "check" : "other", one);
  }

  return ofScript(command, { owner: workspace.root, context: "", above: [] });
}

const isCheck = (words: readonly string[]): boolean =>
  checkPrograms.has(programOf(words[0] ?? "")) ||
  /^(?:c8|nyc|tap) report\b/u.test(words.join(" ")) ||
  words.some((word) => /^(?:--noEmit|aud|audit|audit-ci|check-coverage)$/u.test(word));

const entering = /(?<=^|&& )cd ([^&]+) && /gu;
const foldersEntered = (context: string): readonly string[] =>
  Array.from(context.matchAll(entering), ([, folder = ""]) => withoutQuotes(folder));

const watchers = /\b(?:nodemon|chokidar|onchange) [^&;]*?(?:--exec|-x|--command|-c|--)|^watch/u;

/** Each way to wait for changes or for a debugger, and what does the same work once. */
const endlessForms: readonly (readonly [RegExp, string])[] = [
  [/(?<=\bnodemon\b[^&;]*) (?:--(?:watch|ext|ignore|delay)|-[wei]) [^\s-]\S*/gu, ""],
  [new RegExp(`(?:${watchers.source})[ =](?:(["'])(.*?)\\1[^&;]*)?`, "gu"), "$2"],
  [/(?<= (?:--watch|-w)) &(?!&)/gu, " &&"],
  [/ --watch-(?:path|files|extensions|ignore)[ =]\S+/gu, ""],
  [
    / --(?:watch(?:All|-preserve-output)?(?:[ =]true)?|inspect-(?:brk|wait)\S*)(?![\w=-]| false)/gu,
    "",
  ],
  [/(\b(?:tsc|babel|rollup|webpack|vitest|mocha|ava|tap|borp|qunit)(?: [^&;]*?)?) -w\b/gu, "$1"],
  [/\b(vitest|cypress) (?:watch|dev|open)\b/gu, "$1 run"],
  [/\b(?:(node)mon|(tsx) watch) /gu, "$1$2 "],
  [/\bng test\b(?![^&;]*-watch)[^&;]*/gu, "$& --watch=false "],
  [/\bkarma start\b(?![^&;]*--single-?run)[^&;]*/giu, "$& --single-run "],
];

const withoutWatching = (script: string): string =>
  script.length > lengthMax
    ? script
    : endlessForms.reduce((text, [form, once]) => text.replace(form, once), script);

/** `npx jest` and `yarn jest` as `jest`; `c8 npm run unit` as `npm run unit`. */
function withoutLauncher(words: readonly string[], owner: WorkspacePackage): readonly string[] {
  const [first = "", second = ""] = words;
  const from = (start: number): readonly string[] =>
    words.slice(words.findIndex((word, i) => i >= start && !word.startsWith("-")));
  const manager = words.findIndex((word) => /^(?:npm|pnpm|yarn)$/u.test(word));
  if (/^(?:c8|nyc)$/u.test(first) && manager > 0) return words.slice(manager);
  if (first === "npx" || (first === "bunx" && second !== "--bun")) return from(1);
  if (manager !== 0) return words;
  if (second === "exec") return from(2);
  const isOwnVerb = first === "npm" || /^(?:-|run$|workspaces?$)/u.test(second);
  return isOwnVerb || owner.scripts.has(second) ? words : from(1);
}

// Splits a package script into simple commands. Words keep their quotes, so they can run again.

interface Command {
  /** Variables and wrappers before the program, such as `cross-env A=1`. */
  readonly prefix: readonly string[];
  /** The program and its arguments. */
  readonly words: readonly string[];
  /** Pipes, redirections and `||` alternatives after them. */
  readonly rest: readonly string[];
}

const operator = /&&|\|\||\d?>[>&]?|[;|&<\n()]/u;
const wordPart = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|`[^`]*`|\$\([^()]*\)|[^\s;|&<>()]/u;
const token = new RegExp(`${operator.source}|(?:${wordPart.source})+`, "gu");
const compound = /^(?:[({&]|if|for|while|case)$/u;
const lengthMax = 4000;

/** The commands that `&&` and `;` separate. A script with control flow stays one opaque word. */
function commandsOf(script: string): readonly Command[] {
  const tokens = script.length > lengthMax ? null : script.match(token);
  if (tokens === null || tokens.some((one) => compound.test(one))) {
    return script.trim() === "" ? [] : [{ prefix: [], words: [`( ${script} )`], rest: [] }];
  }
  const groups: string[][] = [[]];
  for (const one of tokens) {
    if (/^(?:&&|;|\n)$/u.test(one)) groups.push([]);
    else groups.at(-1)?.push(one);
  }
  return groups
    .filter(({ length }) => length > 0)
    .map((all) => {
      const start = [...all, ""].findIndex((one) => !/^(?:\w+=|(?:cross-)?env$)/u.test(one));
      const end = [...all, "|"].findIndex((one) => /^(?:[|<]|\d?>)/u.test(one));
      return { prefix: all.slice(0, start), words: all.slice(start, end), rest: all.slice(end) };
    });
}

function commandText({ prefix, words, rest }: Command): string {
  const text = [...prefix, ...words, ...rest].join(" ");
  return rest.includes("||") ? `{ ${text}; }` : text;
}

/** Whether a command changes the folder, variables or options of the commands after it. */
const changesShell = ({ words }: Command): boolean =>
  /^(?:cd|export|set|unset|\.|)$/u.test(words[0] ?? "");

const withoutQuotes = (word: string): string => word.replace(/["']/gu, "");

/**
 * Separates options from the other words.
 * @param valued options with a value, in the same word after `=` or in the next.
 */
function takeOptions(words: readonly string[], valued: RegExp) {
  const values: string[] = [];
  const others: string[] = [];
  for (let i = 0; i < words.length; i += 1) {
    const [name = "", ...value] = (words[i] ?? "").split("=");
    if (!valued.test(name)) others.push(words[i] ?? "");
    else values.push(withoutQuotes(value.length > 0 ? value.join("=") : (words[++i] ?? "")));
  }
  return { values, others };
}

// Recognizes commands that run package scripts: package managers, task runners, npm-run-all.

interface Call {
  readonly owner: WorkspacePackage;
  readonly script: string;
  /** Appended to the script. */
  readonly args: readonly string[];
}

const filters = /^(?:--filter|-F|--workspace|--scope|--include|workspace)$/u;
const folderOptions = /^(?:--prefix|--cwd|--dir|-C)$/u;
const recursive = /^(?:-r|--recursive|-ws|--ws|--workspaces|workspaces|run-many)$/u;
const verbs = /^(?:-.*|\d+|run|run-script|run-many|workspaces|foreach)$/u;

/** The scripts that a command of `owner` runs, in order; none for any other command. */
function callsOf(
  words: readonly string[],
  owner: WorkspacePackage,
  { members, find }: Workspace,
): readonly Call[] {
  const [program = "", ...args] = words;
  if (/^(?:run-[sp]|npm-run-all2?|concurrently)$/u.test(program)) return listedCallsOf(args, owner);
  const isTaskRunner = /^(?:turbo|lerna|nx)$/u.test(program);
  // These are Bun's own test runner and bundler, whatever scripts there are.
  const isBun = program === "bun" && !/^(?:test|build)$/u.test(args[0] ?? "");
  const isManager = isBun || /^(?:npm|pnpm|yarn)$/u.test(program);
  if (!isTaskRunner && !isManager && !(program === "node" && args[0] === "--run")) return [];
  const end = [...args, "--"].indexOf("--");
  const own = args.slice(0, end).map((one) => (program === "npm" && one === "-w" ? "-F" : one));
  const folders = takeOptions(own, folderOptions);
  const { values, others } = takeOptions(folders.others, filters);
  const names = others.filter((one) => !verbs.test(one));
  // npm keeps the options before `--` for itself.
  const after = others
    .slice(others.indexOf(names[0] ?? "") + 1)
    .filter((one) => !isTaskRunner && !(program === "npm" && one.startsWith("-")));
  const patterns = values.every((one) => one.startsWith("!")) ? ["**", ...values] : values;
  const owners =
    isTaskRunner || values.length > 0 || others.some((one) => recursive.test(one))
      ? members.filter(({ name, folder }) => isSelected(patterns, [name, folder]))
      : [find(owner, folders.values)];
  return (isTaskRunner ? names : names.slice(0, 1))
    .map((name) => (/^t(?:st)?$/u.test(name) && args[0] === name ? "test" : withoutQuotes(name)))
    .flatMap((script) =>
      owners
        .filter(({ scripts }) => scripts.has(script))
        .map((one) => ({ owner: one, script, args: [...after, ...args.slice(end + 1)] })),
    );
}

function listedCallsOf(args: readonly string[], owner: WorkspacePackage): readonly Call[] {
  return args.flatMap((word) => {
    const pattern = withoutQuotes(word).replace(/^(?:npm|pnpm|yarn|bun)(?::| run | )/u, "");
    return [...owner.scripts.keys()]
      .filter((script) => matchesParts(pattern.split(":"), script.split(":")))
      .map((script) => ({ owner, script, args: [] }));
  });
}

// Rewrites the call of a test runner so that it runs every test once and reports each by name.
// Coverage is turned off: its thresholds would fail every run of only a few test files.

/**
 * Where jest and vitest write their report, to be printed after them. On standard output, a busy
 * machine lets the lines of standard error tear it apart.
 */
export const reportFile = "/tmp/test-report.json";

type Rewrite = (
  args: readonly string[],
  packages: readonly WorkspacePackage[],
) => readonly string[];

const withoutOptions = (
  args: readonly string[],
  flags: RegExp,
  valued: RegExp,
): readonly string[] => takeOptions(args, valued).others.filter((one) => !flags.test(one));

const jest: Rewrite = (args) => [
  ...withoutOptions(
    args,
    /^--(?:(?:no-)?coverage|watch|watchAll|bail|verbose)(?:=|$)/u,
    /^--outputFile$/u,
  ),
  `--verbose --json --outputFile=${reportFile} --coverage=false`,
];

const node: Rewrite = (args) => [
  "--test-reporter=tap",
  ...withoutOptions(
    args,
    /^--(?:watch|experimental-test-coverage)$/u,
    /^--test-(?:reporter|coverage)/u,
  ),
];

/** Before version 18, files that run in parallel are reported in a nonstandard form. */
const tap: Rewrite = (args, packages) => {
  const [range = ""] = packages.flatMap(({ manifest }) =>
    stringsOf(field(manifest, "devDependencies", "tap")),
  );
  const version = Number(/\d+/u.exec(range)?.[0] ?? 18);
  return [
    "--reporter=tap",
    version < 18
      ? `--no-coverage ${version < 13 ? "" : "--no-check-coverage "}--jobs=1`
      : "--disable-coverage --allow-empty-coverage",
    ...withoutOptions(
      args,
      /^(?:--(?:100|cov.*|check-coverage|bail)|-b|-R\w+)$/u,
      /^(?:-R|--reporter)$/u,
    ),
  ];
};

const vitest: Rewrite = (args) => [
  "run",
  ...withoutOptions(
    args,
    /^(?:run|watch|dev|--(?:run|watch|ui|(?:no-)?coverage)(?:[=.].*)?)$/u,
    /^--(?:reporters?|outputFile.*|bail)$/u,
  ),
  // Before version 1, a value in `--coverage.enabled=false` is a text, and so counts as true.
  `--no-coverage --reporter=verbose --reporter=json --outputFile.json=${reportFile}`,
];

const mocha: Rewrite = (args) => [
  ...withoutOptions(args, /^(?:--bail|-b|--watch|-w)$/u, /^(?:-R|-O|--reporter(?:-options?)?)$/u),
  "--reporter=json",
];

const ava: Rewrite = (args) => [
  ...args.filter((one) => !/^(?:--(?:tap|verbose|watch|fail-fast)|-[tvw])$/u.test(one)),
  "--tap",
];

const borp: Rewrite = (args) =>
  withoutOptions(args, /^(?:-C|--(?:check-)?coverage)$/u, /^(?:-r|--reporter)$/u);

/** Each call has a report of its own, because workspaces run one after the other. */
const bun: Rewrite = (args) => [
  ...withoutOptions(args, /^--(?:watch|bail|coverage)(?:=|$)/u, /^--reporter(?:-outfile)?$/u),
  `--reporter=junit --reporter-outfile=$(mktemp ${junitPath}-XXXXXX.xml)`,
];

const tape: Rewrite = (args) => args;

const rewrites = new Map(Object.entries({ vitest, jest, mocha, ava, tap, tape, borp }));

/** The packages that are test runners, each with a program of the same name. */
export const runnerPackages: readonly string[] = [...rewrites.keys()];

const wrappers = /^(?:nyc|c8|node|tsx|ts-node|babel-node|dotenvx?|env-cmd)$/u;

/** The name of a program that may be given by its path in node_modules. */
const programOf = (word: string): string =>
  word.includes("node_modules/") ? fileNameOf(word).replace(/\.[cm]?js$/u, "") : word;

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
function withReport(
  words: readonly string[],
  packages: readonly WorkspacePackage[],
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
