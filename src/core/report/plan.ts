// The comment that waits for approval: what will be built, at what cost, and what is still open.
import { budgetNotes, budgetOffer, estimateSentence } from "../../features/cost-estimate/report.ts";
import {
  exampleReply,
  plainApproval,
  pointMarkdown,
  unansweredPoints,
} from "../open-points/report.ts";
import { editHint, planningNotes } from "../plan-edits/report.ts";
import { planParts } from "../../features/tables/plan.ts";
import { plannedPackages } from "../../features/new-packages/report.ts";
import { codePathsOf, isChild, type Unit } from "../brief/brief.ts";
import { smallFixLinesMax } from "../election/revision.ts";
import { followsPlan } from "../run/early-solutions.ts";
import { projectNames, type Run } from "../run/state.ts";
import { briefMarkdown, decisionList, missingToolchainLines } from "./brief.ts";
import { asksOf } from "./headline.ts";
import { code, fitLines, folded, neutral, sentence } from "./markdown.ts";
import { countUnfoldedWords } from "./medium.ts";
import { many } from "./numbers.ts";
import { paragraphsOf } from "./parts.ts";
import { plannedFilesText } from "./planned-files.ts";
import { targetMarkdown } from "./run-conditions.ts";

const featureWordsMax = 250;

/** No text of a brief is longer, so nothing is cut. */
const whole = (text: string): string => sentence(text, 6000);

interface Frame {
  readonly head: string;
  /** Paragraphs about the run that are shown if there is room. */
  readonly notes: readonly string[];
  readonly details: readonly string[];
}

export function planComment(run: Run, { head, notes, details }: Frame): string {
  const list = paragraphsOf(planParts.work, run);
  if (list.length > 0) {
    const remarks = { noun: "note", items: [...planningNotes(run), ...notes], rank: 0 };
    const conditions = [estimateSentence(run), ...budgetNotes(run), ...targetMarkdown(run)];
    const rest = [howToAnswer(run), remarks, folded("Details", details.join("\n\n"))];
    return withinWords([head, ...list, ...conditions, ...rest], featureWordsMax);
  }
  const { units } = run.plan;
  const [only] = units.length === 1 ? units : [];
  const wordsMax = only && only.lines <= smallFixLinesMax ? featureWordsMax / 2 : featureWordsMax;
  // A description that would crowd out the open points is left to the details.
  const isDescribed = countUnfoldedWords(units.map(({ does }) => does).join(" ")) <= wordsMax / 4;
  const work = only
    ? `**Plan: ${whole(only.title)}** ${isDescribed ? whole(only.does) : ""}`.trimEnd()
    : {
        heading: `**Plan: ${many(units.length, "unit")}**`,
        noun: "unit",
        items: units.map((unit) => unitItem(unit, isDescribed)),
        rank: units.length <= 8 ? 0 : 3,
      };
  const points = unansweredPoints(run).map(pointMarkdown);
  const remarks = [
    ...planningNotes(run),
    ...paragraphsOf(planParts.notes, run),
    ...decisionList(run),
    ...notes,
  ];
  const rest = [
    briefMarkdown(run, 22_000),
    ...editHint(run),
    ...paragraphsOf(planParts.hints, run),
    ...details,
  ];
  return withinWords(
    [
      head,
      work,
      `${sizeSentence(units)} ${estimateSentence(run)}`,
      ...new Set(units.flatMap(missingToolchainLines)),
      ...budgetNotes(run),
      ...targetMarkdown(run),
      ...plannedFilesText(run),
      ...plannedPackages(run),
      { heading: "**Open points**", noun: "open point", items: points, rank: 2 },
      { heading: "**You also approve**", noun: "permission", items: permissions(run), rank: 1 },
      { heading: "**Agents must keep to**", noun: "binding term", items: terms(run), rank: 3 },
      howToAnswer(run),
      { noun: "note", items: remarks, rank: run.briefing.unreadEdit ? 0 : 4 },
      folded(followsPlan(run) ? "Details, which agents will follow" : "Details", rest.join("\n\n")),
    ],
    wordsMax,
  );
}

function unitItem(unit: Unit, isDescribed: boolean): string {
  const after = unit.needs.length > 0 ? ` (after ${neutral(unit.needs.join(", "), 400)})` : "";
  return [
    `- **${neutral(unit.id, 12)}**${after} ${whole(unit.title)}`,
    ...(isDescribed || unit.starter ? [whole(unit.does)] : []),
    ...(isChild(unit) ? ["It is split further later."] : []),
  ].join(" ");
}

function sizeSentence(units: readonly Unit[]): string {
  const lines = units.reduce((sum, unit) => sum + unit.lines, 0);
  const paths = [...new Set(units.flatMap(codePathsOf))];
  const files = Math.max(paths.length, ...units.map(({ mechanical = 0 }) => mechanical));
  const place = files === 1 && paths[0] ? code(paths[0]) : many(files, "file");
  return `About ${many(lines, "line")}${files === 0 || units.some(isChild) ? "" : ` in ${place}`}.`;
}

function permissions({ plan: { units } }: Run): readonly string[] {
  const outdated = units.flatMap((unit) => unit.outdated);
  const listed = (lead: string, all: readonly string[]) =>
    all.length === 0 ? [] : [`- ${lead}: ${all.map((one) => code(one, 1000)).join(", ")}.`];
  return [
    ...listed("Rewriting these tests", outdated),
    ...listed(
      "Running in the sandbox",
      units.flatMap(({ generate }) => generate ?? []),
    ),
    ...listed(
      "Testing the change with",
      units.flatMap(({ test }) => test ?? []),
    ),
    ...listed(
      "Starting the changed application with",
      units.flatMap(({ start }) => start ?? []),
    ),
    ...listed("Further toolchains", [...new Set(units.flatMap((unit) => unit.toolchains ?? []))]),
  ];
}

/** What the plan fixes beyond the issue. */
function terms(run: Run): readonly string[] {
  const chosen = run.plan.units.flatMap(({ choices = [] }) => choices.map(whole));
  return [...chosen, ...paragraphsOf(planParts.terms, run)].map((item) => `- ${item}`);
}

function howToAnswer(run: Run): string {
  const [usual, reply] = [asksOf(run)[0]?.ask ?? "", exampleReply(unansweredPoints(run))];
  if (reply === "") return usual;
  const { command = ["/quorum approve", ...projectNames(run)].join(" ") } = budgetOffer(run);
  return `${usual} To answer as well: \`${command} ${reply}\`. ${plainApproval}`;
}

// The comment stays within a number of words by folding whole items, so that no sentence is cut.

/** Items of one kind. As many of the first as fit are shown, and the rest are folded in place. */
interface Foldable {
  /** What the fold calls one item. */
  readonly noun: string;
  readonly heading?: string;
  readonly items: readonly string[];
  /** Lower ranks get their room first. */
  readonly rank: number;
}

const foldCharsMax = 4000;
/** Few words can still be too long for a comment. */
const charsMax = 60_000;

function blocksOf({ noun, heading, items }: Foldable, count: number): readonly string[] {
  const gap = items.every((one) => one.startsWith("- ")) ? "\n" : "\n\n";
  const [shown, rest] = [items.slice(0, count), items.slice(count)];
  const summary = many(rest.length, count > 0 ? `more ${noun}` : noun);
  return [
    ...(count > 0 ? [[...(heading ? [heading] : []), ...shown].join(gap)] : []),
    ...(rest.length > 0 ? [folded(summary, fitLines(rest, foldCharsMax).join(gap))] : []),
  ];
}

/** @param parts in reading order. Strings are always shown. */
function withinWords(parts: readonly (string | Foldable)[], wordsMax: number): string {
  const counts = new Map<Foldable, number>();
  const render = (): string =>
    parts
      .flatMap((part) => (typeof part === "string" ? part : blocksOf(part, counts.get(part) ?? 0)))
      .join("\n\n");
  const foldables = parts.filter((part) => typeof part !== "string");
  for (const part of foldables.toSorted((a, b) => a.rank - b.rank)) {
    for (let count = 1; count <= part.items.length; count += 1) {
      counts.set(part, count);
      const comment = render();
      if (countUnfoldedWords(comment) <= wordsMax && comment.length <= charsMax) continue;
      counts.set(part, count - 1);
      break;
    }
  }
  return render();
}
