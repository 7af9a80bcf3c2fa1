// The brief as people read it: what must change, what must stay, the units that do it, and the
// result for each requirement.
import { droppedList } from "../plan-edits/report.ts";
import { rejectionReasonsOf } from "../plan-edits/run/what-approval-covers.ts";
import {
  planParts,
  requirementItems,
  untestedResults,
  type RequirementResult,
} from "../../features/tables/plan.ts";
import { formatPackage } from "../../languages/packages.ts";
import { isChild, measureLine, pathsOf, type Requirement, type Unit } from "../brief/brief.ts";
import { isQuoted, issueText } from "../brief/issue.ts";
import { callsNewCode } from "../comparison/pasteable-calls.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type TestEvidence, type UnitState } from "../run/unit/state.ts";
import { ciHasReported } from "../run/unit/terms.ts";
import { clipAround, listFirst } from "../text/clip.ts";
import { winnersIn } from "./evidence.ts";
import { code, fitLines, folded, neutral, prose, sentence, titledList } from "./markdown.ts";
import { many } from "./numbers.ts";
import { firstAnswer, paragraphsOf } from "./parts.ts";

const andMore = (noun: string) => (left: number) => `- … and ${many(left, `more ${noun}`)}`;

/** The whole brief, in about `charsMax` characters at most. */
export function briefMarkdown(run: Run, charsMax: number): string {
  const units = run.plan.units.map((unit) => {
    const needs = unit.needs.length > 0 ? `; after ${unit.needs.join(", ")}` : "";
    const serves = neutral(unit.requirements.join(", ") + needs, 160);
    const title = prose(unit.title, 120);
    const head = `- **${neutral(unit.id, 12)}** ${title}${serves && ` (${serves})`}`;
    return [head, ...unitLines(unit)].join("\n  ");
  });
  return [
    ...paragraphsOf(planParts.notes, run),
    ...requirementLists(run, run.requirements, charsMax / 2),
    ["**Units**", ...fitLines(units, charsMax / 2, andMore("unit"))].join("\n"),
  ].join("\n\n");
}

/** Bullets on what a unit builds, where, and which existing tests change with it. */
export function unitLines(unit: Unit): readonly string[] {
  const list = (name: string, all: readonly string[]): readonly string[] => {
    const codes = all.map((one) => code(one, 160));
    const shown = fitLines(codes, 1000, (left) => `and ${left} more`);
    return all.length === 0 ? [] : [`- ${name}: ${shown.join(", ")}`];
  };
  return [
    ...(unit.does === "" ? [] : [`- ${sentence(unit.does, 1000)}`]),
    ...(unit.choices ?? []).map((one) => `- **Chosen** beyond the issue: ${sentence(one, 500)}`),
    ...(isChild(unit) ? ["- A child run splits it further."] : list("Files", pathsOf(unit))),
    ...(unit.mechanical && unit.duty?.kind !== "refactoring"
      ? [`- The same change in about ${many(unit.mechanical, "file")}.`]
      : []),
    ...(unit.generate ? [`- Generator, run in the sandbox: ${code(unit.generate, 1000)}`] : []),
    ...(unit.test ? [`- **Test command** after the change: ${code(unit.test, 1000)}`] : []),
    ...(unit.start ? [`- The application then starts with: ${code(unit.start, 1000)}`] : []),
    ...list("Further toolchains", unit.toolchains ?? []),
    ...missingToolchainLines(unit).map((line) => `- ${line}`),
    ...list("Sections", unit.sections ?? []),
    ...list("**New packages**", (unit.packages ?? []).map(formatPackage)),
    ...list("**Outdated tests** that are rewritten", unit.outdated),
  ];
}

export const missingToolchainLines = ({ missingToolchains = [] }: Unit): readonly string[] =>
  missingToolchains.map((cause) => `**A toolchain is missing.** ${sentence(cause, 500)}`);

/** A list of what must change and one of what must stay, in about `charsMax` characters at most. */
export function requirementLists(
  run: Run,
  all: readonly Requirement[],
  charsMax: number,
): readonly string[] {
  const list = (title: string, kind: Requirement["kind"], room: number) => {
    const lines = all.filter((r) => r.kind === kind).map((r) => requirementItem(run, r));
    return titledList(`**${title}**`, lines, room, andMore("requirement"));
  };
  const must = list("Required behavior", "must", charsMax * 0.8);
  return [...must, ...list("Must not change", "stays", charsMax - must.join().length)];
}

function requirementItem(run: Run, r: Requirement): string {
  const isFromReason =
    rejectionReasonsOf(run).some((reason) => isQuoted(r.quote, reason)) &&
    !isQuoted(r.quote, issueText(run.started.issue));
  const source = isFromReason ? "a rejection" : "the issue";
  return [
    `- **${neutral(r.id, 12)}** ${sentence(r.says, 500)}${r.read ? " (Read, not run.)" : ""}`,
    ...exampleLine(run, r),
    ...(r.measure ? [`Measured: ${code(measureLine(r.measure))}`] : []),
    ...(r.quote === "" ? [] : [`From ${source}: “${prose(r.quote, 200)}”`]),
    ...requirementItems.flatMap((row) => row(r)),
  ].join("\n  - ");
}

/** Once there is a winner, its result counts, and no longer what the brief expected. */
function exampleLine(run: Run, { kind, example }: Requirement): readonly string[] {
  if (example === null) return [];
  const { call, today, expected } = example;
  const winners = winnersIn(run);
  const actual = winners.flatMap((won) => won.departures ?? []).findLast((d) => d.call === call);
  const now = code(clipAround(today, [expected], 120));
  if (kind === "stays" && !actual)
    return [today === "" ? code(call) : `${code(call)}: stays ${now}`];
  const isNew = winners.some(({ diff }) => callsNewCode(call, today, diff));
  const after = actual?.result ?? expected;
  const results = [
    ...(today === "" || isNew ? [] : [`today ${now}`]),
    ...(after === "" ? [] : [`afterwards ${code(clipAround(after, [today], 120))}`]),
  ].join(" → ");
  const guess = actual
    ? ` (the plan expected ${code(clipAround(expected || today, [after], 120))})`
    : "";
  return [`${code(call)}${results && `: ${results}`}${guess}`];
}

/** What people dropped and decided in this run, as blocks. */
export function decisionList(run: Run, isFolded = false): readonly string[] {
  const given = run.answeredQuestions.filter(({ isApproved }) => !isApproved);
  const lines = given.map(
    ({ by, question, answer }) =>
      `- ${prose(question, 200)} ${neutral(by, 40)} chose: ${sentence(answer, 400)}`,
  );
  const [title, list] = ["Answered questions", fitLines(lines, 2000).join("\n")];
  const block = isFolded ? folded(title, list) : `**${title}**\n${list}`;
  return [...droppedList(run), ...(lines.length > 0 ? [block] : [])];
}

// Results by requirement: which units answer for each requirement and what they showed.

interface TraceRow extends RequirementResult {
  readonly id: string;
  readonly must: boolean;
  readonly units: readonly number[];
}

const traceCharsMax = 3600;

/**
 * A line for each requirement: its units with their pull requests, and what came of it; below,
 * whether a must is without a result.
 */
export function traceTable(run: Run, wanted: readonly Requirement[], withTotals = true) {
  const rows = wanted.map((r) => rowOf(run, r));
  if (rows.length === 0) return "There are no requirements.";
  const lines = rows.map(({ id, must, units, result }) => {
    const kind = must ? "must" : "stays";
    const names = units.map((i) => unitWithPull(run, run.plan.units[i]?.id ?? "")).join(", ");
    return `| ${neutral(id, 20)} (${kind}) | ${names} | ${neutral(result, 200)} |`;
  });
  const head = ["| requirement | units | result |", "|---|---|---|"];
  const rest = (left: number): string => `| … | ${many(left, "more line")} | |`;
  const table = [...head, ...fitLines(lines, traceCharsMax, rest)].join("\n");
  return withTotals ? `${table}\n\n${newTestsText(run, rows)}${coverageSentence(rows)}` : table;
}

/** Tests belong to units, not to requirements, so they are counted once. */
function newTestsText({ units }: Run, rows: readonly TraceRow[]): string {
  const states = units.filter((_, i) => rows.some((row) => row.units.includes(i)));
  const proofs = states.flatMap((state) => testEvidenceOf(state) ?? []);
  const own = proofs.flatMap((proof) => proof.own).length;
  return proofs.length === 0 ? "" : `New tests: ${own || "none"}. `;
}

function coverageSentence(rows: readonly TraceRow[]): string {
  const open = rows.filter((row) => row.must && !row.shown).map((row) => row.id);
  if (open.length === 0) return "Every required behavior has a result.";
  const names = open.map((id) => neutral(id, 20));
  return `No result yet for: ${listFirst(names, 20)}.`;
}

/** `u1 (#12)`, or the id alone while it has no pull request. */
export function unitWithPull(run: Run, id: string): string {
  const pull = run.units[run.plan.units.findIndex((u) => u.id === id)]?.pull ?? null;
  return pull === null ? neutral(id, 12) : `${neutral(id, 12)} (#${pull})`;
}

const leftToReview = { result: "check during review", shown: true };

function rowOf(run: Run, r: Requirement): TraceRow {
  const units = run.plan.units.flatMap((u, i) => (u.requirements.includes(r.id) ? [i] : []));
  const states = units.flatMap((i) => run.units[i] ?? []).filter(({ skipped }) => !skipped);
  const read = r.read || (r.kind === "must" && states.some((state) => winnerOf(state)?.read));
  const isUntested = read || r.measure || run.baseTests.findings?.test.isBuildOnly;
  const isDone = states.length > 0 && states.every(isMerged);
  const result = isUntested
    ? (firstAnswer(untestedResults, (row) => row(run, r, isDone)) ?? leftToReview)
    : testedResult(run, states, isDone);
  return { id: r.id, must: r.kind === "must", units, ...result };
}

function testedResult(run: Run, states: readonly UnitState[], isDone: boolean): RequirementResult {
  const proofs = states.flatMap((state) => testEvidenceOf(state) ?? []);
  if (proofs.length > 0 && proofs.length === states.length) {
    const onlyProofs = proofs.every(({ tests, own, provers }) =>
      provers?.some(({ proved }) => tests === 0 || (proved.length > 0 && own.length === 0)),
    );
    return { result: onlyProofs ? "see what was proved" : "tests passed", shown: true };
  }
  if (!isDone) return { result: "not yet", shown: false };
  return { result: ciHasReported(run) ? "CI was green" : "merged", shown: true };
}

const testEvidenceOf = ({ phase }: UnitState): TestEvidence | null =>
  phase.kind === "elected" || phase.kind === "merged" ? phase.proof : null;

const isMerged = ({ phase }: UnitState): boolean => phase.kind === "merged";
