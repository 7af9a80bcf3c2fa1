// What a shell command of a workflow is for, judged by its words.
import type { LanguageSupport } from "../../languages/language.ts";
import { supported } from "../../languages/table.ts";
import { hasFile, pathFrom, readText } from "../../languages/manifests.ts";
import type { Tree } from "../tree.ts";

export type Purpose =
  /** Quorum installs packages itself, and has its own step for linters. */
  | "irrelevant"
  /** Starts a container, or otherwise needs root or the network. */
  | "outside"
  | "test"
  /** Makes files or tables that tests expect, whichever command runs them. */
  | "preparation"
  | "build"
  | "other";

const makeTest = /^make (?:\S+ )*[\w-]*(?:tests?|check)\b/u;
const interpreter = /^(?:python[\d.]*|bash|sh|node|ruby|php|perl)$/u;

const checkers =
  "lint|eslint|fmt|format|prettier|ruff|flake8|black|mypy|pyright|types?|type-?check|clippy|vet|" +
  "rubocop|audit|codecov|coveralls";
/** One of them among the first words, also as a script such as `test:lint`. */
const checker = new RegExp(
  String.raw`^(?:[^\s-]\S* ){0,4}(?:-m )?(?:\w[\w-]*[:-])?(?:${checkers})(?![\w./])`,
  "u",
);

/** The first that matches decides. `test` is looked for between the two lists. */
const beforeTests: readonly (readonly [Purpose, RegExp])[] = [
  ["preparation", /^(?:echo|printf) [^|>]*>>? *[\w.][\w./-]*$/u],
  [
    "irrelevant",
    /^(?:echo|printf|set|ls|cat|pwd|env|which|source|\.|git|sleep|corepack|exit)(?: |$)/u,
  ],
  ["irrelevant", / --?version$|^(?:sudo )?(?:\S+=\S+ )?(?:apt|apt-get|brew|rustup|gem)\b/u],
  ["outside", /^(?:sudo|docker|docker-compose|podman|curl|wget|kubectl|ssh)\b/u],
  ["preparation", /^(?:mkdir|cp|touch|chmod|ln|createdb|createuser|psql|mysql|mysqladmin) /u],
  ["irrelevant", /^(?!.*\b(?:mvn|gradle)w?\b)(?:\S+ ){1,6}(?:install|ensurepip)\b/u],
  ["irrelevant", /^(?:(?:p?npm|bun|yarn) (?:ci|i|add)|uv (?:sync|venv|add)|go (?:get|mod))\b/u],
  ["irrelevant", /^yarn(?: --\S+)*$| -m venv\b/u],
  ["outside", /\bhttps?:\/\/(?!localhost|127\.)/u],
  ["irrelevant", checker],
];
const afterTests: readonly (readonly [Purpose, RegExp])[] = [
  ["preparation", /\b(?:migrate|migrations?:\w+|alembic upgrade|db upgrade|db:\w+|db push)\b/u],
  ["preparation", /\b(?:collectstatic|compilemessages|key:generate)\b/u],
  [
    "build",
    /^(?:cmake|make|ninja|meson|\.\/configure)\b|\b(?:build|build_ext|compile|generate)\b/u,
  ],
];

/** The command without the variables and the launchers, such as `uv run`, in front of it. */
export function splitCommand(command: string) {
  const [, variables = "", rest = ""] =
    /^((?:\w+=(?:"[^"]*"|'[^']*'|[^\s"']*) +)*)(.*)$/su.exec(command) ?? [];
  // What a launcher would find is on a job's PATH, and most launchers are not.
  const program = rest
    .replace(/^(?:(?:uv|poetry|pipenv|pdm) run(?: --(?:frozen|locked|no-sync))*) (?!-)/u, "")
    .replace(/^coverage run(?: -[^m]\S*)* /u, "python3 ")
    .replace(/^(?=[\w-]+\.py(?: |$))/u, "python3 ");
  return { variables, program };
}

/** The file of the repository that a command runs, by its path from the top. */
function scriptOf(program: string, folder: string, tree: Tree): string | null {
  const [first = "", ...rest] = program.split(" ");
  const name = interpreter.test(first) ? rest.find((word) => !word.startsWith("-")) : first;
  const path = pathFrom(`${folder}/`, name ?? "").replace(/^\//u, "");
  return hasFile(tree, path) && (name !== first || first.includes("/")) ? path : null;
}

const runnersIn = (text: string): readonly LanguageSupport[] =>
  supported.filter(({ testing }) => testing.inWorkflows.commands.some((one) => one.test(text)));

/** Whether a command calls a runner or a package's script, which detection knows how to call. */
export const callsRunner = (program: string): boolean => runnersIn(program).length > 0;

/** The languages that a command tests. A script or a Makefile is read. */
export function testedBy(program: string, folder: string, tree: Tree): readonly LanguageSupport[] {
  if (callsRunner(program)) return runnersIn(program);
  const makefile = folder === "" ? "Makefile" : `${folder}/Makefile`;
  const script = makeTest.test(program) ? makefile : scriptOf(program, folder, tree);
  const lines = (readText(tree, script ?? "") ?? "").slice(0, 50_000).split("\n");
  return [...new Set(lines.filter(({ length }) => length <= 500).flatMap(runnersIn))];
}

export function purposeOf(program: string, folder: string, tree: Tree): Purpose {
  const matching = (rules: typeof beforeTests) => rules.find(([, one]) => one.test(program))?.[0];
  const script = scriptOf(program, folder, tree)?.split("/").at(-1) ?? "";
  const isTest =
    callsRunner(program) ||
    makeTest.test(program) ||
    /(?:^|run|[_.-])tests?(?:uite)?(?:$|[_.-])/u.test(script) ||
    /^(?:dotnet|mix|swift|dart|flutter|zig build|just|task) test\b/u.test(program);
  return matching(beforeTests) ?? (isTest ? "test" : (matching(afterTests) ?? "other"));
}
