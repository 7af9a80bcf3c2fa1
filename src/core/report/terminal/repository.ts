// The output of `doctor --repo`.
import { languageOf } from "../../../languages/table.ts";
import { subtree } from "../../../languages/folder.ts";
import { isTestPath } from "../../red-flags/paths.ts";
import { harnessOrShellFor } from "../../comparison/harness.ts";
import type { ChosenProject } from "../../config/project.ts";
import type { Tree } from "../../tree.ts";
import { languagesIn, type TestCommand } from "../../verify/candidates.ts";
import { installsOf } from "../../verify/dependencies.ts";
import type { Project } from "../../verify/sandbox-port.ts";
import { resultText, type Findings, type Trial } from "../../verify/trial.ts";
import { listed } from "../../verify/verdict.ts";
import { weakerEvidence } from "../evidence.ts";
import { commandLines } from "../findings.ts";
import { flat } from "../markdown.ts";
import { many } from "../numbers.ts";

export interface Row {
  readonly name: string;
  readonly text: string;
}

const indent = 14;
const wrapped = /\S.{0,84}(?= |$)|\S+/gu;

/** A row in two columns, wrapped at 100 characters. */
export const rowText = ({ name, text }: Row): string =>
  `${flat(name, 30)} `.padEnd(indent) +
  (flat(text, 1200).match(wrapped) ?? []).join(`\n${" ".repeat(indent)}`);

/** A line of the form `subject: text`. */
export function rowOf(line: string): Row {
  const [, name = "sandbox", text = line] = /^([\w ]{1,13}): (.*)$/su.exec(line) ?? [];
  return { name, text };
}

/** Whether a row adds nothing to an earlier one but that a cache was used. */
export const repeats = (row: Row, earlier: Row): boolean =>
  row.name === earlier.name && [earlier.text, `${earlier.text} (cached)`].includes(row.text);

/** What is known without running anything. */
export function staticRows(project: Project): readonly Row[] {
  const { base, install, folder = "" } = project;
  const languages = mainLanguages(subtree(base.tree, folder)).map(
    ({ name, files }) => `${name} (${many(files, "file")})`,
  );
  const installs = installsOf(project);
  const managers = installs.map(({ manager, source }) => `${manager}, from ${source}`);
  if (managers.length === 0) managers.push("nothing to install");
  const texts = install.enabled === false ? ["turned off in the settings"] : managers;
  return [
    { name: "language", text: languages.join(", ") || "none that Quorum parses" },
    ...texts.map((text) => ({ name: "install", text })),
  ];
}

/** @param others the projects that could have been chosen, where none was. */
export function projectRows(chosen: ChosenProject | undefined, others: readonly string[]): Row[] {
  if (chosen) return [{ name: "project", text: `${chosen.name} in ${chosen.path}` }];
  const text = `${others.join(", ")}; --project NAME checks one, in place of the whole repository`;
  return others.length > 0 ? [{ name: "projects", text }] : [];
}

function mainLanguages(tree: Tree) {
  const all = languagesIn(tree);
  return all.filter(({ files }) => files * 10 >= (all[0]?.files ?? 0));
}

export const commandRows = (test: TestCommand): readonly Row[] => commandLines(test).map(rowOf);

export const trialRow = ({ problem, test, counts, outcome }: Trial): Row =>
  problem === null
    ? {
        name: "tests",
        text: test.isBuildOnly
          ? "none exist"
          : `${resultText({ test, counts })} in ${secondsOf(outcome)} s`,
      }
    : {
        name: outcome.kind === "finished" && outcome.code === 0 ? "no report" : "not usable",
        text: problem,
      };

export const redRows = (names: readonly string[]): readonly Row[] =>
  names.length === 0
    ? []
    : [{ name: "failing", text: `${listed(names)} (a change may leave these failing)` }];

/** What Quorum will not be able to do in this repository. */
export function limitRows(tree: Tree, { counts, test }: Findings): readonly Row[] {
  const sources = [...tree.keys()].filter((path) => !isTestPath(path, tree));
  const languages = mainLanguages(tree).map(({ name }) => name);
  const unscripted = languages.filter((name) => {
    const paths = sources.filter((path) => languageOf(path) === name).slice(0, 50);
    return paths.length > 0 && harnessOrShellFor(tree, paths) === null;
  });
  const weaker = weakerEvidence(test);
  const cannot = [
    languages.length === 0 && "check the syntax of changes, or run them outside the tests",
    unscripted.length > 0 &&
      `compare ${unscripted.join(" or ")} solutions by calling them; tests and ballots decide`,
    counts.passed === 0 && "find regressions with existing tests, because there are none",
  ].flatMap((text) => (text === false ? [] : { name: "cannot", text }));
  return [...cannot, ...(weaker ? [{ name: "evidence", text: weaker }] : [])];
}

/** The time that passed, without a build that came from a snapshot. */
function secondsOf({ ms, savedMs = 0 }: Trial["outcome"]): string {
  return ((ms - savedMs) / 1000).toFixed(1);
}
