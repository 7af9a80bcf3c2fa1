// The output of `doctor`: what was found on this machine, and what can be done with it.
import { subtree } from "../../../languages/manifests.ts";
import { languageOf } from "../../../languages/table.ts";
import { harnessOrShellFor } from "../../comparison/harness.ts";
import type { ChosenProject } from "../../config/monorepo-projects.ts";
import { isTestPath } from "../../red-flags/test-and-protected-paths.ts";
import type { Tree } from "../../tree.ts";
import { shortList } from "../../verify/compare-reports.ts";
import { installsOf } from "../../verify/dependencies.ts";
import { cachedMark, type SandboxProject } from "../../verify/sandbox-port.ts";
import { languagesIn, type TestCommand } from "../../verify/test-command-order.ts";
import { resultText, type BaseTestFindings, type Trial } from "../../verify/usable-test-command.ts";
import { commandLines, skippedText, weakerEvidence } from "../evidence.ts";
import { flat } from "../markdown.ts";
import { many } from "../numbers.ts";

/** `unset`: not there, and not needed by everything. */
export interface DoctorFinding {
  readonly name: (typeof doctorSubjects)[number];
  readonly state: "good" | "bad" | "unset";
  /** What was seen, then what to do about it. */
  readonly lines: readonly string[];
}

export const doctorSubjects = [
  "node",
  "npm",
  "git",
  "bubblewrap",
  "sandbox",
  "conda-forge",
  "state folder",
  "model",
  "GitHub App",
  "process",
] as const;

/** What a person may want to do, how it is called, and what must be good for it. */
const purposes = {
  demo: { call: "npm run demo", needs: ["node", "npm", "git"] },
  run: { call: "npm run quorum -- run", needs: ["node", "npm", "git", "bubblewrap", "sandbox"] },
  start: { call: "npm start", needs: ["node", "GitHub App", "model", "process"] },
} as const satisfies Record<
  string,
  { readonly call: string; readonly needs: readonly DoctorFinding["name"][] }
>;

export type DoctorPurpose = keyof typeof purposes;
export const isPurpose = (text: string): text is DoctorPurpose => Object.hasOwn(purposes, text);

/** One verdict for each purpose; a finding that is absent counts as not good. */
export function readinessOf(findings: readonly DoctorFinding[]) {
  const isGood = (name: DoctorFinding["name"]): boolean =>
    findings.some((one) => one.name === name && one.state === "good");
  return Object.entries(purposes).flatMap(([purpose, { call, needs }]) => {
    if (!isPurpose(purpose)) return [];
    const lacking = needs.filter((name) => !isGood(name));
    const ready = lacking.length === 0;
    const limits = ready ? limitsOf(purpose, isGood("model"), isGood("sandbox")) : "";
    const said = ready ? `ready${limits}` : `not ready: see ${lacking.join(", ")} above`;
    return [{ purpose, ready, words: `${call}: ${said}` }];
  });
}

function limitsOf(purpose: DoctorPurpose, model: boolean, sandbox: boolean): string {
  switch (purpose) {
    case "demo":
      if (!sandbox) return " without isolation, and only with the sample's own answers";
      return model ? "" : ", with the sample's answer book; no working model is configured";
    case "run":
      return model ? "" : " with an answer book; no working model is configured";
    case "start":
      return sandbox ? "" : "; without a sandbox CI alone verifies";
  }
}

const marks = { good: "ok  ", bad: "BAD ", unset: "--  " } as const;

/** The findings in their order, then the verdicts: lines for a terminal. */
export function readinessLines(findings: readonly DoctorFinding[]): readonly string[] {
  return [
    ...findings.flatMap(({ name, state, lines }) => [
      `${marks[state]} ${name}`,
      ...lines.map((line) => `       ${flat(line, 600)}`),
    ]),
    "",
    ...readinessOf(findings).map(({ words }) => words),
  ];
}

// The output of `doctor --repo`.

export interface DoctorRow {
  readonly name: string;
  readonly text: string;
}

const indent = 14;
const wrapPattern = /\S.{0,84}(?= |$)|\S+/gu;

/** A row in two columns, wrapped at 100 characters. */
export const doctorRowText = ({ name, text }: DoctorRow): string =>
  `${flat(name, 30)} `.padEnd(indent) +
  (flat(text, 1200).match(wrapPattern) ?? []).join(`\n${" ".repeat(indent)}`);

/** A line of the form `subject: text`. */
export function doctorRowOf(line: string): DoctorRow {
  const [, name = "sandbox", text = line] = /^([\w ]{1,13}): (.*)$/su.exec(line) ?? [];
  return { name, text };
}

/** Whether a row adds nothing to an earlier one but that a cache was used. */
export const isRepeatedRow = (row: DoctorRow, earlier: DoctorRow): boolean =>
  row.name === earlier.name && [earlier.text, earlier.text + cachedMark].includes(row.text);

/** What is known without running anything. */
export function staticRows(project: SandboxProject): readonly DoctorRow[] {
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
export function projectRows(
  chosen: ChosenProject | undefined,
  others: readonly string[],
): DoctorRow[] {
  if (chosen) return [{ name: "project", text: `${chosen.name} in ${chosen.path}` }];
  const text = `${others.join(", ")}; --project NAME checks one, in place of the whole repository`;
  return others.length > 0 ? [{ name: "projects", text }] : [];
}

function mainLanguages(tree: Tree) {
  const all = languagesIn(tree);
  return all.filter(({ files }) => files * 10 >= (all[0]?.files ?? 0));
}

export const commandRows = (test: TestCommand): readonly DoctorRow[] =>
  commandLines(test).map(doctorRowOf);

export function trialRow({ problem, test, counts, outcome }: Trial): DoctorRow {
  const isQuiet = outcome.kind === "finished" && outcome.code === 0;
  if (problem !== null) return { name: isQuiet ? "no report" : "not usable", text: problem };
  if (test.isBuildOnly) return { name: "tests", text: "none exist" };
  return { name: "tests", text: `${resultText({ test, counts })} in ${secondsOf(outcome)} s` };
}

export function redRows(names: readonly string[]): readonly DoctorRow[] {
  if (names.length === 0) return [];
  return [{ name: "failing", text: `${shortList(names)} (a change may leave these failing)` }];
}

/** The checks that run, and each other step of CI. */
export function ciRows({ checks = [], skippedSteps = [] }: TestCommand): readonly DoctorRow[] {
  const settled = skippedSteps.flatMap(({ text, isSettled }) => (isSettled ? text : []));
  return [
    ...checks.map(({ command, shown = command, source, ms }) => ({
      name: "check",
      text: `${shown} (from ${source}) passes in ${(ms / 1000).toFixed(1)} s`,
    })),
    ...settled.map((text) => ({ name: "covered", text: `${text} (says the setup agent)` })),
    ...skippedSteps.flatMap((step) =>
      step.isSettled ? [] : { name: "skipped", text: skippedText(step) },
    ),
  ];
}

/** What Quorum will not be able to do in this repository. */
export function limitRows(tree: Tree, { counts, test }: BaseTestFindings): readonly DoctorRow[] {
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
      `compare ${unscripted.join(" or ")} solutions by calling them; tests and votes decide`,
    counts.passed === 0 && "find regressions with existing tests, because there are none",
  ].flatMap((text) => (text === false ? [] : { name: "cannot", text }));
  return [...cannot, ...(weaker ? [{ name: "evidence", text: weaker }] : [])];
}

/** The time that passed, without a build that came from a snapshot. */
function secondsOf({ ms, savedMs = 0 }: Trial["outcome"]): string {
  return ((ms - savedMs) / 1000).toFixed(1);
}
