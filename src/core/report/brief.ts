// The brief as people read it: what must change, what must stay, and the units that do it.
import { isQuoted, issueText } from "../brief/issue.ts";
import { isChild, pathsOf, type Unit } from "../brief/plan.ts";
import { measureLine, type Requirement } from "../brief/requirement.ts";
import { around } from "../text/clip.ts";
import { packageText } from "../../languages/packages.ts";
import { reasonsOf } from "../../features/plan-edits/run/planning-wishes.ts";
import type { Run } from "../run/state.ts";
import { callsNewCode } from "../comparison/pasteable-calls.ts";
import { fit, neutral } from "./markdown.ts";
import { many, winnerOf } from "./numbers.ts";
import { code, prose, sentence } from "./prose.ts";
import { specSummary } from "../../features/specification/report.ts";
import { droppedList } from "../../features/plan-edits/report.ts";
import { contractItems } from "../../features/contracts/report.ts";

/** The whole brief, in about `charsMax` characters at most. */
export function briefMarkdown(run: Run, charsMax: number): string {
  const units = run.plan.units.map((unit) => {
    const needs = unit.needs.length > 0 ? `; after ${unit.needs.join(", ")}` : "";
    const serves = neutral(unit.requirements.join(", ") + needs, 160);
    const title = prose(unit.title, 120);
    const head = `- **${neutral(unit.id, 12)}** ${title}${serves && ` (${serves})`}`;
    return [head, ...unitLines(unit)].join("\n  ");
  });
  const rest = (left: number): string => `- … and ${many(left, "more unit")}`;
  const notes = (run.plan.design ?? []).map(
    ({ topic, says }) => `- ${prose(topic, 80)}: ${sentence(says, 400)}`,
  );
  const more = (left: number): string => `- … and ${many(left, "more note")}`;
  const design =
    notes.length === 0 ? "" : ["**Design**", ...fit(notes, charsMax / 5, more)].join("\n");
  return [
    ...specSummary(run),
    ...requirementLists(run, run.requirements, charsMax / 2 - design.length),
    ...(design === "" ? [] : [design]),
    ["**Units**", ...fit(units, charsMax / 2, rest)].join("\n"),
  ].join("\n\n");
}

/** Bullets on what a unit builds, where, and which existing tests change with it. */
export function unitLines(unit: Unit): readonly string[] {
  const list = (name: string, all: readonly string[]): readonly string[] => {
    const shown = fit(
      all.map((one) => code(one, 160)),
      1000,
      (left) => `and ${left} more`,
    );
    return all.length === 0 ? [] : [`- ${name}: ${shown.join(", ")}`];
  };
  return [
    ...(unit.does === "" ? [] : [`- ${sentence(unit.does, 1000)}`]),
    ...(isChild(unit) ? ["- A child run splits it further."] : list("Files", pathsOf(unit))),
    ...(unit.mechanical && unit.duty?.kind !== "refactoring"
      ? [`- The same change in about ${many(unit.mechanical, "file")}.`]
      : []),
    ...(unit.generate ? [`- Generator, run in the sandbox: ${code(unit.generate, 1000)}`] : []),
    ...list("Sections", unit.sections ?? []),
    ...list("**New packages**", (unit.packages ?? []).map(packageText)),
    ...list("**Outdated tests** that are rewritten", unit.outdated),
  ];
}

/** A list of what must change and one of what must stay, in about `charsMax` characters at most. */
export function requirementLists(
  run: Run,
  all: readonly Requirement[],
  charsMax: number,
): readonly string[] {
  const list = (title: string, kind: Requirement["kind"], room: number): string => {
    const lines = all.filter((r) => r.kind === kind).map((r) => requirementItem(run, r));
    const rest = (left: number): string => `- … and ${many(left, "more requirement")}`;
    return lines.length === 0 ? "" : [`**${title}**`, ...fit(lines, room, rest)].join("\n");
  };
  const must = list("Required behavior", "must", charsMax * 0.8);
  return [must, list("Must not change", "stays", charsMax - must.length)].filter(
    (one) => one !== "",
  );
}

function requirementItem(run: Run, r: Requirement): string {
  const isFromReason =
    reasonsOf(run).some((reason) => isQuoted(r.quote, reason)) &&
    !isQuoted(r.quote, issueText(run.started.issue));
  const source = isFromReason ? "a rejection" : "the issue";
  return [
    `- **${neutral(r.id, 12)}** ${sentence(r.says, 500)}${r.read ? " (Read, not run.)" : ""}`,
    ...exampleLine(run, r),
    ...(r.measure ? [`Measured: ${code(measureLine(r.measure))}`] : []),
    ...(r.quote === "" ? [] : [`From ${source}: “${prose(r.quote, 200)}”`]),
    ...contractItems(r),
  ].join("\n  - ");
}

/** Once there is a winner, its result counts, and no longer what the brief expected. */
function exampleLine(run: Run, { kind, example }: Requirement): readonly string[] {
  if (example === null) return [];
  const { call, today, expected } = example;
  const winners = run.units.flatMap((state) => winnerOf(state) ?? []);
  const actual = winners.flatMap((won) => won.departures ?? []).findLast((d) => d.call === call);
  const now = code(around(today, [expected], 120));
  if (kind === "stays" && !actual)
    return [today === "" ? code(call) : `${code(call)}: stays ${now}`];
  const isNew = winners.some(({ diff }) => callsNewCode(call, today, diff));
  const after = actual?.result ?? expected;
  const results = [
    ...(today === "" || isNew ? [] : [`today ${now}`]),
    ...(after === "" ? [] : [`afterwards ${code(around(after, [today], 120))}`]),
  ].join(" → ");
  const guess = actual
    ? ` (the brief expected ${code(around(expected || today, [after], 120))})`
    : "";
  return [`${code(call)}${results && `: ${results}`}${guess}`];
}

/** What people dropped and decided in this run, as blocks. */
export function decisionList(run: Run): readonly string[] {
  const lines = run.decisions.map(
    ({ by, question, answer }) =>
      `- ${prose(question, 200)} ${neutral(by, 40)} chose: ${sentence(answer, 400)}`,
  );
  const shown = fit(lines, 2000, (left) => `- … and ${left} more`);
  const decided = lines.length === 0 ? [] : [["**Decisions**", ...shown].join("\n")];
  return [...droppedList(run), ...decided];
}
