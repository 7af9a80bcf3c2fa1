// Finds the test files that a setup agent's command does not run, and decides whether it may.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { supportAt } from "../../../languages/table.ts";
import { textAt, withChanges, type Path, type Tree } from "../../../core/tree.ts";
import { plantedFault } from "../../../core/verify/exit-code.ts";
import { suiteFilesIn, withNeeded } from "../../../core/verify/part.ts";
import type { Trial } from "../../../core/verify/trial.ts";
import { listed } from "../../../core/verify/verdict.ts";

/** Tests that often need what no sandbox has, however many they are. */
const special = new RegExp(
  "(?<![a-z])(?:e2e|end.to.end|integration|acceptance|functional|system|network|online|live|" +
    "browser|cypress|playwright|selenium|gpu|bench|example|fixture)",
  "iu",
);

/**
 * @param retry runs the same command on another tree.
 * @returns a note that names the files which do not run, or why the command is refused.
 */
export async function checkLeftOut(
  { tree, folder, trial }: { tree: Tree; folder: string | undefined; trial: Trial },
  retry: (tree: Tree) => Promise<Trial>,
): Promise<Result<readonly string[], string>> {
  const files = suiteFilesIn(tree, folder);
  if (files.length === 0) return ok([]);
  const seen = new Set(filesSeenIn(trial, files, tree));
  const needed = new Set(withNeeded([...seen], files, tree));
  const unseen = seen.size === 0 ? [] : files.filter((path) => !needed.has(path));
  // An exit code does not show that tests are gone, but it shows that they are broken.
  const entry = trial.test.byExitCode ? ({ mode: "100644", content: plantedFault } as const) : null;
  const changes = unseen.map((path) => ({ path, entry }));
  const after = unseen.length === 0 ? null : await retry(withChanges(tree, changes));
  const isSame = after?.problem === null && after.report.tests.size >= trial.report.tests.size;
  const [running, leftOut] = isSame ? [[...seen], unseen] : [files, []];

  if (running.every((path) => trial.test.command.includes(path))) {
    return no("its test command names its test files one by one, so new ones would never run");
  }
  // Another language has a suite of its own, which one command need not run.
  const languages = new Set(running.map(supportAt));
  const due = leftOut.filter((path) => languages.has(supportAt(path)) && !special.test(path));
  if (due.length > running.length) {
    const share = `${due.length} of ${due.length + running.length}`;
    return no(`its test command leaves out ${share} test files that should run: ${listed(due)}`);
  }
  const note = `${leftOut.length} of ${files.length} test files do not run: ${listed(leftOut)}.`;
  return ok(leftOut.length > 0 ? [note] : []);
}

/** A guess: by the paths in the tests' names, else by their titles, else by the command's paths. */
function filesSeenIn({ report, test }: Trial, files: readonly Path[], tree: Tree): readonly Path[] {
  const names = [...report.tests.keys()].join("\n");
  const titles = new Set([...names.split(/\n|::| > /u), ...functionsIn(names)]);
  const words = test.command.split(/[^\w./-]+/u).map((word) => word.replace(/^\.\/|\/$/gu, ""));
  const signs = [
    (path: Path) => names.includes(path),
    (path: Path) => titlesIn(textAt(tree, path) ?? "").some((title) => titles.has(title)),
    (path: Path) => words.some((word) => `${path}/`.startsWith(`${word}/`)),
    // Python's modules
    (path: Path) =>
      words.some((word) => word.includes(".") && path.startsWith(`${word.replaceAll(".", "/")}.`)),
  ];
  return files.filter(signs.find((sign) => files.some(sign)) ?? (() => false));
}

const functionsIn = (text: string): readonly string[] =>
  text.match(/\w+/gu)?.filter((word) => /^[Tt]est(?!s?$|ing$|Case$)|.Tests?$/u.test(word)) ?? [];

const titlesIn = (text: string): readonly string[] => [
  ...functionsIn(text),
  ...Array.from(text.matchAll(/\b(?:it|test)[\s(]+(["'`])(.{1,300}?)\1/gu), (one) => one[2] ?? ""),
];
