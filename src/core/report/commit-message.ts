// The message of a unit's commit: a subject, a short reason, and its trailers.
import type { ChangeDescription } from "../conventions/model/titles-and-scopes.ts";
import {
  breakFooterOf,
  conventionalTitleOf,
  creditsOf,
  describeChange,
} from "../conventions/run.ts";
import { isDocument } from "../context/documents.ts";
import type { PlannedCommit } from "../editor/model/series.ts";
import { withoutType } from "../editor/report.ts";
import { requestForAnswers } from "../final-pull-request/run/amendments.ts";
import type { Remark } from "../review-comments/prompts.ts";
import { openRounds } from "../review-comments/run/remarks.ts";
import { summaryOf } from "../summary/report.ts";
import type { Unit } from "../brief/brief.ts";
import type { Winner } from "../election/outcome.ts";
import { pathsChanged, smallFixLinesMax } from "../election/revision.ts";
import { assert } from "../kernel.ts";
import { amendedMergeOf, isAmendment } from "../pull-request/state.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import type { Run } from "../run/state.ts";
import { isFollowUp } from "../run/unit/revision.ts";
import { winnerOf } from "../run/unit/state.ts";
import { listFirst } from "../text/clip.ts";
import { splitSentences, wordsOf } from "../text/sentences.ts";
import type { Path } from "../tree.ts";
import { plainIn } from "./markdown.ts";
import { inspectionReasons } from "../../features/inspections/report.ts";

interface Step extends Pick<PlannedCommit, "subject" | "body"> {
  readonly paths: readonly Path[];
}

const subjectCharsMax = 72;
/** More would not fit with the decisions that they are about. */
const answersMax = 3;
/** Of the whole message, with its subject and trailers. */
const wordsMax = { usual: 100, smallFix: 50 };

/**
 * Holds no closing keyword, mention or reference: a commit must not close the issue before the
 * last merge.
 * @param i index of a unit of the plan.
 * @param step for one commit of a series.
 */
export function commitMessage(run: Run, i: number, step?: Step): string {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const id = plainIn(run, unit.id, 12);
  const { title, reasons } = step
    ? { title: withoutType(step.subject), reasons: [step.body] }
    : purposeOf(run, unit, i);
  const titleOf = (max: number) => plainIn(run, title, max) || `Unit ${id}`;
  const change = describeCommit(run, i, title, step);
  const subject =
    conventionalTitleOf(run, titleOf(120), i, "", change) ??
    withoutCutWord(titleOf(subjectCharsMax));
  const trailers = [`Quorum-Run: ${run.started.run}`, `Quorum-Unit: ${id}`, ...creditsOf(run)];
  const isSmall = (winnerOf(run.units[i]) ?? unit).lines <= smallFixLinesMax;
  const room = wordsMax[isSmall ? "smallFix" : "usual"] - countWords([subject, ...trailers]);
  const paragraphs = reasons
    .filter((text) => wordsOf(text) !== wordsOf(title))
    .map((text) => splitSentences(plainIn(run, text, 1000)));
  const body = fitSentences(paragraphs, room).map((text) => wrapParagraph(text));
  const footer = breakFooterOf(run, change).map((text) => wrapParagraph(text, true));
  return [subject, ...body, ...footer, trailers.join("\n")].join("\n\n");
}

/** A later commit has a type of its own. A step has the whole change's, unless its own differs. */
function describeCommit(run: Run, i: number, title: string, step?: Step): ChangeDescription {
  const [whole, state] = [describeChange(run, i), run.units[i]];
  const won = winnerOf(state);
  const isLater = won !== null && isCorrection(run, i);
  const paths = step?.paths ?? (isLater ? pathsChanged(state?.pushedWon ?? null, won) : []);
  const code = paths.filter((path) => !isTestPath(path));
  const refs = code[0] ? code : paths[0] ? paths : whole.refs;
  if (isLater && !step) {
    const breaks = state?.pushedWon?.breaks ? undefined : won.breaks?.says;
    return { titles: [title], refs, adds: false, breaks };
  }
  const own = step && withoutType(step.subject) !== step.subject ? [step.subject] : [];
  const shownIn = won?.breaks?.paths ?? [];
  // Where no file shows the break, it may be in any step that changes results.
  const hasBreak = shownIn[0]
    ? paths.some((path) => shownIn.includes(path))
    : !own[0] && code.some((path) => !isDocument(path));
  const breaks = !step || hasBreak ? whole.breaks : undefined;
  return { ...whole, titles: [...own, ...whole.titles], refs, breaks };
}

function isCorrection(run: Run, i: number): boolean {
  const [won, { pushedWon } = {}] = [winnerOf(run.units[i]), run.units[i]];
  const isRevised = won && pushedWon && !isSamePatch(won, pushedWon);
  return !!isRevised || isFollowUp(run, i) || !!run.started.followsUp;
}

const withoutCutWord = (subject: string): string => subject.replace(/,? \S{0,20}…$/u, "…");

/** The first commit says what the unit does, and a later one what was asked or what failed. */
function purposeOf(run: Run, unit: Unit, i: number) {
  const { evidence, ciEvidence, conflicts = [] } = run.units[i] ?? {};
  const won = winnerOf(run.units[i]);
  const first = { title: unit.title, reasons: [summaryOf(unit, won)] };
  if (!isCorrection(run, i)) return first;

  const later = (title: string, reasons: readonly string[]) => ({
    title: won?.stated?.["commit"] ?? (isAmendment(run, i) ? unit.title : title),
    reasons,
  });
  const remarks = openRounds(run, i).flatMap((round) => round.remarks);
  if (remarks.length > 0) {
    const areAnswers = remarks.every(({ answers }) => answers);
    const title = areAnswers ? requestForAnswers(run).title : "Address review comments";
    return later(title, remarks.flatMap(requestsIn));
  }
  if (ciEvidence?.includes(evidence?.at(-1) ?? "")) {
    return later("Fix the failing checks", [ciFailureText(run, ciEvidence.at(-1) ?? "")]);
  }
  if (conflicts.length > 0) {
    return later(unit.title, [`Both branches changed ${listFirst(conflicts, 3)}.`]);
  }
  const state = run.units[i];
  if (state?.inspection) return later(unit.title, inspectionReasons(state));
  if (!isAmendment(run, i)) return first;
  return later(
    unit.title,
    amendedMergeOf(run) ? ["The two branches failed a check together."] : [],
  );
}

const isSamePatch = (a: Winner, b: Winner): boolean =>
  a.diff === b.diff && JSON.stringify(a.tests) === JSON.stringify(b.tests);

function requestsIn({ by, text, summary = text, thread, answers }: Remark): readonly string[] {
  if (answers) {
    const changes = answers.filter(({ isKept }) => !isKept);
    if (changes.length > answersMax) return [`${by} overruled ${changes.length} decisions.`];
    return changes.map(({ answer, decision }) =>
      [`${by} decided: ${withFullStop(answer)}`, decision && `Before: ${decision}`].join(" "),
    );
  }
  const words = summary.replace(/^>.*|```[^]*?(?:```|(?![^]))/gmu, "").trim();
  const place = thread ? ` in ${thread.path}` : "";
  return [words === "" ? `${by} suggested a change${place}.` : `${by} asked${place}: ${words}`];
}

/** The run keeps only the latest red checks, which may be those of another unit. */
function ciFailureText({ ci }: Run, evidence: string): string {
  const names = ci.failed.flatMap(({ name }) => (evidence.includes(name) ? `\`${name}\`` : []));
  return `${listFirst(names, 3) || "CI"} failed on the previous commit.`;
}

const countWords = (texts: readonly string[]): number => texts.join(" ").split(" ").length;

const withFullStop = (text: string): string =>
  /[.!?…]["'”)]?$/u.test(text) ? text : `${text.replace(/:$/u, "")}.`;

/**
 * Whole sentences within `room` words. Each paragraph gets its first sentence before any gets its
 * second. Only where not even one fits is the first one cut.
 */
function fitSentences(paragraphs: readonly (readonly string[])[], room: number): readonly string[] {
  const kept = paragraphs.map((): string[] => []);
  const ranked = paragraphs
    .flatMap((sentences, at) => sentences.map((text, rank) => ({ text, rank, at })))
    .toSorted((a, b) => a.rank - b.rank);
  for (const { text, rank, at } of ranked) {
    if (kept[at]?.length === rank && countWords([...kept.flat(), text]) <= room) {
      kept[at].push(withFullStop(text));
    }
  }
  const texts = kept.map((sentences) => sentences.join(" ")).filter((text) => text !== "");
  if (texts.length > 0 || !ranked[0] || room <= 0) return texts;
  return [`${ranked[0].text.split(" ", room).join(" ")}…`];
}

/** At the start of a line, git or a bot takes these for a trailer, comment, command or patch. */
const activeStart = /^(?:[\w-]+ ?:|breaking[ -]change|diff -|[-#/*|])/iu;

/** Lines of 72 columns, as commitlint wants them, which break only before a harmless word. */
function wrapParagraph(text: string, isFooter = false): string {
  const lines: string[] = [];
  for (let rest = text; rest !== "";) {
    const line = activeStart.test(rest) && !(isFooter && rest === text) ? `…${rest}` : rest;
    const gaps = [...line.slice(0, 73).matchAll(/ /gu)].map(({ index }) => index);
    const gap = gaps.findLast((at) => !activeStart.test(line.slice(at + 1)));
    const end = line.length <= 72 ? 72 : (gap ?? /^.{1,72}/u.exec(line)?.[0].length ?? 72);
    lines.push(line.slice(0, end));
    rest = line.slice(end).trimStart();
  }
  return lines.join("\n");
}
