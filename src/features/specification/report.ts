// The specification as people follow it: section, requirement, unit, test and pull request.
import { measureLine, type Unit } from "../../core/brief/brief.ts";
import { droppedList } from "../../core/plan-edits/report.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import {
  code,
  fitLines,
  folded,
  neutral,
  plainIn,
  prose,
  sentence,
} from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { listFirst } from "../../core/text/clip.ts";
import { isNormative, requirementsIn } from "./model/section.ts";
import { coverageRows, type CoverageRow } from "./run.ts";
import { specOf } from "./state.ts";

/** Null unless sections are still to be read. */
export function readingActivity(run: Run): string | null {
  const spec = specOf(run);
  if (run.phase.kind !== "briefing" || !spec?.unread?.length) return null;
  const read = spec.sections.filter(({ reading }) => reading).length;
  return `reading the specification: ${read} of ${many(spec.sections.length, "section")}`;
}

/** For the approval of a brief: what was read, and what the brief leaves out. */
export function specSummary(run: Run): readonly string[] {
  const spec = specOf(run);
  if (!spec?.sections.length) return [];
  const { paths, sections, unassigned = [] } = spec;
  const head =
    `**Specification** ${neutral(paths.join(", "), 200)}: ${many(sections.length, "section")}, ` +
    `${many(sections.flatMap(requirementsIn).length, "requirement")}.`;
  const lines = unassigned.map(
    (one) => `- Left out: ${neutral(`${one.sections.join(", ")}: ${one.because}`, 400)}`,
  );
  return [[head, ...fitLines(lines, 1500)].join("\n")];
}

/** The list for the person who approves it; empty for any other plan. */
export function plannedIssues(run: Run): readonly string[] {
  const { units } = run.plan;
  if (!units.some(({ newIssue }) => newIssue)) return [];
  const titles = units.map(({ id, title, sections = [], needs }) => {
    const notes = [
      sections[0] && `§${sections.join(", ")}`,
      needs[0] && `after ${needs.join(", ")}`,
    ];
    const note = neutral(notes.filter(Boolean).join("; "), 160);
    return `- **${id}** ${prose(title, 120)}${note && ` (${note})`}`;
  });
  const texts = [...Map.groupBy(units, ({ does }) => does)].map(
    ([does, alike]) => `- **${alike.map(({ id }) => id).join(", ")}** ${sentence(does, 1000)}`,
  );
  return [
    `**Plan: ${many(units.length, "issue")}, one after another.** Once you approve, Quorum opens ` +
      "them as sub-issues. To change the list, use `drop`, `split`, `merge` or `reorder`, as in " +
      "`/quorum drop u2`.",
    fitLines(titles, 20_000).join("\n"),
    folded("What each issue is for", fitLines(texts, 25_000).join("\n")),
    ...specSummary(run),
    ...droppedList(run),
  ];
}

/** Agents otherwise build only what is written, and a standard leaves much to custom. */
const customText =
  "Users' input was written for the established implementations of this specification, if it has " +
  "any. Where these sections are silent or have two readings, do what those do, as far as you " +
  "know them, and accept what they accept.";

/**
 * An issue that is complete in itself, so that a later run can solve it too.
 * @param needs the numbers of the issues that it builds on.
 */
export function issueDraftOf(run: Run, unit: Unit, needs: readonly number[]) {
  const marker = `<!-- quorum:issue ${run.started.run} ${unit.id} -->`;
  const musts = run.requirements
    .filter(({ id }) => unit.requirements.includes(id))
    .map(
      ({ says, measure }) =>
        sentence(says, 500) + (measure ? ` ${code(measureLine(measure))}` : ""),
    );
  const paths = (specOf(run)?.paths ?? []).map((path) => code(path, 300));
  const body = [
    marker,
    sentence(unit.does, 6000),
    ...musts,
    ...(unit.sections?.[0]
      ? [`Specification: ${paths.join(", ")}\nSections: ${unit.sections.join(", ")}`, customText]
      : []),
    ...(needs[0] ? [`Depends on ${needs.map((number) => `#${number}`).join(", ")}.`] : []),
  ];
  const title = plainIn(run, unit.title, 120) || `${unit.id} of issue ${run.started.issue.number}`;
  return { title, body: body.join("\n\n"), marker };
}

/** The totals and the folded table, in about `charsMax` characters, if there are rows. */
export function coverageMarkdown(run: Run, charsMax: number): readonly string[] {
  const rows = specOf(run) ? coverageRows(run) : [];
  if (rows.length === 0) return [];
  const lines = fitLines(
    rows.map((row) => lineOf(row, false)),
    charsMax - 500,
    (left) => `| … | ${many(left, "more requirement")} | | | |`,
  );
  return [
    ...coverageTotals(run),
    folded("Coverage by section", [...tableHead, ...lines].join("\n")),
  ];
}

/** The line for the pull request that has the whole work; none without a specification. */
export function coverageTotals(run: Run, unit?: number): readonly string[] {
  const rows = specOf(run) && (unit === undefined || isSingle(run)) ? coverageRows(run) : [];
  return rows.length > 0 ? [`**Specification:** ${totalsText(rows)}`] : [];
}

/** The whole table with quotes, and the sections in which no requirement was found. */
export function coverageDocument(run: Run): string {
  const rows = coverageRows(run);
  const informative = (specOf(run)?.sections ?? []).filter((one) => !isNormative(one));
  return [
    `# Coverage of the specification\n\n${totalsText(rows)}\n`,
    ...tableHead,
    ...rows.map((row) => lineOf(row, true)),
    "\n## Sections without requirements\n",
    ...informative.map(
      ({ id, title, reading }) =>
        `- ${neutral(`§${id} ${title}: ${reading?.summary ?? "not read"}`)}`,
    ),
    "",
  ].join("\n");
}

/** Where a local run writes that document. */
export const coverageFile = (folder: string): string => `${folder}/coverage.md`;

/** For the end of a local run. */
export const coverageText = (run: Run, folder: string): readonly string[] =>
  specOf(run)
    ? [`Specification: ${totalsText(coverageRows(run))}\nTable: ${coverageFile(folder)}`]
    : [];

function totalsText(rows: readonly CoverageRow[]): string {
  const tested = rows.filter(({ tests }) => tests.length > 0).length;
  const left = rows.filter(({ work }) => work.length === 0).length;
  return (
    `${many(rows.length, "requirement")}: ${left} without a unit, ` +
    `${rows.length - tested - left} with a unit but no test, ${tested} cited by a test that passed.`
  );
}

const tableHead = [
  "| section | requirement | unit | test | pull request |",
  "|---|---|---|---|---|",
];

function lineOf({ section, requirement, work, tests, because }: CoverageRow, whole: boolean) {
  const { id, says, quote } = requirement;
  const place = whole ? ` (${section.path}:${section.line})` : "";
  const cells = [
    neutral(`§${section.id} ${section.title}${place}`, whole ? 600 : 40),
    neutral(`${id}: ${says}${whole && quote ? ` “${quote}”` : ""}`, whole ? 600 : 100),
    listFirst(
      work.map(({ unit }) => neutral(unit, 40)),
      whole ? Infinity : 4,
    ) || `**none** ${neutral(because, whole ? 300 : 100)}`.trim(),
    listFirst(
      tests.map((name) => neutral(name, whole ? 200 : 100)),
      whole ? 3 : 1,
    ) || "**none**",
    listFirst(
      work.flatMap(({ pull }) => (pull === null ? [] : `#${pull}`)),
      whole ? Infinity : 4,
    ),
  ];
  return `| ${cells.join(" | ")} |`;
}
