// What people read about a backlog: its list in the plan and in the status, and what the final pull
// request closes. Each stays short with a hundred issues.
import { isMilestoneFull } from "./run/size.ts";
import { plainTitles } from "./run/own-tests.ts";
import { parkedBehind } from "../../core/assembly-line/waiting.ts";
import { offersFinishedParts } from "../../core/pull-request/offer.ts";
import {
  finalNumberOf,
  hasBecomeReady,
  isFinalClosed,
  isFinalMerged,
  isFinalOffered,
} from "../../core/pull-request/state.ts";
import { code, fitLines, folded, neutral, prose } from "../../core/report/markdown.ts";
import { dollars, many, utcTimeText } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { shortCommandText } from "../../core/verify/usable-test-command.ts";
import { partName, rivalText } from "./model.ts";
import { calledOffReasons } from "./run/offer.ts";
import { allLeftOut, leavesSolvedOpen, isHalted, listedPart, postponedUnits } from "./run/parts.ts";
import { withTestsOfOtherProjects } from "./run/projects.ts";

/** Escapes a clause of ours, in which the numbers of issues stay links. */
export const withIssueLinks = (clause: string): string =>
  clause
    .slice(0, 2000)
    .split(" ")
    .map((word) => (/^\(?#\d+[,.:;)]*$/u.test(word) ? word : neutral(word)))
    .join(" ");

const partsOf = ({ plan, units }: Run) =>
  plan.units.flatMap(({ issue, title }, i) => {
    const state = units[i];
    return issue && state ? { i, issue, state, name: `#${issue} ${prose(title, 60)}` } : [];
  });

const isMerged = ({ phase, skipped }: UnitState): boolean => phase.kind === "merged" && !skipped;

const rowsUnfoldedMax = 8;

function listBlock(heading: string, rows: readonly string[], charsMax = 14_000): readonly string[] {
  if (rows.length === 0) return [];
  const list = fitLines(rows, charsMax).join("\n");
  const isLong = rows.length > rowsUnfoldedMax;
  return [isLong ? folded(`${heading} (${rows.length})`, list) : `**${heading}**\n${list}`];
}

function leftOutBlocks(run: Run): readonly string[] {
  const rows = allLeftOut(run).map(({ part, because }) => {
    // The words of a task must not close an issue from the final pull request.
    const name = /^#\d+$/u.test(partName(part)) ? partName(part) : neutral(partName(part), 100);
    return `- ${name}: ${withIssueLinks(because)}.`;
  });
  const edited = (run.features.backlog?.lateChanges.edited ?? []).map(partName).join(", ");
  const note = `**Note:** The work does not include the later edits of ${edited}.`;
  const rivals = (run.features.backlog?.lateChanges.rivals ?? []).map(
    ({ part, pull }) =>
      `**Note:** #${part} is solved here, but ${withIssueLinks(rivalText(pull))}.`,
  );
  const unwanted = calledOffReasons(run).map(
    (reason) =>
      `**Check this first:** ${withIssueLinks(reason)}. ` +
      "Have its work taken out with `/quorum fix`, or keep it. Then approve the pull request.",
  );
  return [
    ...fitLines(unwanted, 4000),
    ...listBlock("Left out", rows, 8000),
    ...(edited ? [note] : []),
    ...fitLines(rivals, 2000),
  ];
}

/** The whole list, for the person who approves it. */
export function backlogPlan(run: Run): readonly string[] {
  if (!run.started.backlog) return [];
  const parts = partsOf(run);
  const rows = parts.map(({ i, name }) => {
    const needs = listedPart(run, i)?.needs ?? [];
    const after = needs.length > 5 ? many(needs.length, "issue") : needs.map(partName).join(", ");
    return `- ${name}${after && ` (after ${after})`}`;
  });
  const foreign = parts.flatMap(({ i, issue }) =>
    listedPart(run, i)?.outsider ? `#${issue}` : [],
  );
  const caution = `**Read first:** ${foreign.join(", ")}, written by people without write access.`;
  return [
    `**Plan: ${many(parts.length, "issue")}, one after another.** Each builds on the last, ` +
      "and one final pull request brings them all to you. To take one out, now or later: " +
      `\`/quorum drop #${parts.at(-1)?.issue}\`.`,
    ...listBlock("Issues", rows, 30_000),
    ...(foreign.length > 0 ? [caution] : []),
    ...leftOutBlocks(run),
  ];
}

/** `3 of 5 issues merged`; null for any other run. */
export function backlogProgress(run: Run): string | null {
  if (!run.started.backlog) return null;
  const wanted = partsOf(run).filter(({ state }) => !state.omission);
  if (hasBecomeReady(run) && !isFinalMerged(run))
    return `${many(wanted.length, "issue")} in #${finalNumberOf(run)}`;
  const merged = wanted.filter(({ state }) => isMerged(state));
  return `${merged.length} of ${many(wanted.length, "issue")} merged`;
}

function progressText(run: Run, i: number): string {
  const [behind, state] = [parkedBehind(run, i), run.units[i]];
  if (behind !== null) return `goes on when ${behind} is merged`;
  const view = state?.phase.kind === "child" ? state.child?.view : null;
  if (view?.hold) return `held up until ${utcTimeText(view.hold.until)}`;
  return view?.because ? `in progress (${neutral(view.because, 100)})` : "in progress";
}

/** The list in the status comment. */
export function backlogStatus(run: Run): readonly string[] {
  const parts = partsOf(run).filter(({ state }) => !state.omission);
  const halted = parts.filter(({ i, state }) => run.active.includes(i) && isHalted(state));
  const unmerged = new Set(parts.flatMap(({ issue, state }) => (isMerged(state) ? [] : issue)));
  const rows = parts.map((part) => {
    const { i, name, state } = part;
    const begun = halted.includes(part) ? "needs you" : progressText(run, i);
    const awaited = listedPart(run, i)?.needs.findLast((number) => unmerged.has(number));
    const waiting = awaited ? `waits for #${awaited}` : "not started";
    const open = run.active.includes(i) ? begun : waiting;
    const { microUsd = 0, interrupted } = state.child?.view ?? {};
    const cost = microUsd > 0 ? `, ${dollars(microUsd - (interrupted?.microUsd ?? 0))}` : "";
    return `- ${name}: ${isMerged(state) ? `merged in #${state.pull}` : open}${cost}`;
  });
  const first = halted.find(({ state }) => state.phase.kind !== "elected")?.issue;
  const hint = `To finish without #${first} and what needs it, comment \`/quorum drop #${first}\`.`;
  const isHeld = parts.some(({ state }) => state.phase.kind === "waiting") && isMilestoneFull(run);
  const full = "This milestone is full, so further issues begin when those under way have ended.";
  const pull = finalNumberOf(run);
  const offer = `To take the finished issues and end the run, review and merge #${pull}.`;
  return [
    ...(offersFinishedParts(run) && isFinalOffered(run) && !isFinalClosed(run) ? [offer] : []),
    ...(first && run.phase.kind === "units" ? [isHeld ? `${full} ${hint}` : hint] : []),
    ...listBlock("Issues", rows),
    ...leftOutBlocks(run),
  ];
}

/** Whether a part stays open, so that the parent has to as well. */
export const leavesPartsOpen = (run: Run): boolean =>
  leavesSolvedOpen(run) ||
  unfinishedParts(run).length + postponedUnits(run).length > 0 ||
  allLeftOut(run).some(({ standing }) => standing !== "closed");

const unfinishedParts = (run: Run) =>
  partsOf(run).filter(({ state }) => state.phase.kind !== "merged" && !state.omission);

/** What each issue has added. Of many issues, only the list of titles can be read. */
export function issueSummaries(run: Run, countMax = rowsUnfoldedMax): readonly string[] {
  const merged = partsOf(run).filter(({ state }) => isMerged(state));
  const summaries = merged.flatMap(({ state }) => state.child?.view?.result?.summary ?? []);
  const fits = summaries.length === merged.length && merged.length <= countMax;
  return fits || countMax === Infinity ? summaries : [];
}

/** Each row closes an issue, so titles give way before any row does. */
export function deliveredBlocks(run: Run, unit?: number): readonly string[] {
  if (unit !== undefined) return [];
  const merged = partsOf(run).filter(({ state }) => isMerged(state));
  const hasRoom = merged.map(({ name }) => name).join().length < 8000;
  const { edited = [], calledOff = [] } = run.features.backlog?.lateChanges ?? {};
  const closed = merged.filter(
    ({ issue, state }) =>
      !state.isMissing &&
      !state.child?.view?.withheld &&
      !edited.includes(issue) &&
      !calledOff.some(({ part }) => part === issue),
  );
  const rows = merged.map((one) => {
    const {
      issue,
      name,
      state: { pull, child, isMissing },
    } = one;
    const inner = ((!isMissing && child?.view?.issues) || [])
      .map((one) => `, fixes #${one}`)
      .join("");
    const verb = closed.includes(one) ? "Fixes" : isMissing ? "No longer here:" : "Work for";
    return `- ${verb} ${hasRoom ? name : `#${issue}`} (#${pull})${inner}`;
  });
  const list = issueSummaries(run)[0]
    ? [folded(`Closes ${many(closed.length, "issue")}`, rows.join("\n"))]
    : listBlock("Issues", rows, Infinity);
  const rest = unfinishedParts(run).map(({ name }) => `- ${name}`);
  const unfinished = listBlock("Not finished, and left for a new run if you merge now", rest, 8000);
  return [...list, ...otherTests(run), ...innerChanges(run), ...unfinished, ...leftOutBlocks(run)];
}

/** The rest of the description knows only the parent's own test command. */
function otherTests(run: Run): readonly string[] {
  const commands = withTestsOfOtherProjects(run).flatMap(({ baseTests: { findings } }) =>
    findings ? code(shortCommandText(findings.test), 120) : [],
  );
  const list = fitLines(commands, 1000, (left) => `${left} more`).join(", ");
  return list ? [`The issues of other projects were tested with ${list}.`] : [];
}

/** No caller of the base branch meets these, but one may undo what an earlier issue demanded. */
function innerChanges(run: Run): readonly string[] {
  const rows = partsOf(run).flatMap(({ issue, state }) => {
    const { surprises = [], result } = (isMerged(state) && state.child?.view) || {};
    const tests = plainTitles(result?.unit.outdated ?? []);
    return [
      ...surprises.flatMap(({ says, isWithinBacklog }) =>
        isWithinBacklog ? prose(says, 300) : [],
      ),
      ...(tests[0] ? [`It rewrote ${tests.map((name) => code(name, 120)).join(", ")}.`] : []),
    ].map((text) => `- (#${issue}) ${text}`);
  });
  const list = fitLines(rows, 4000).join("\n");
  return rows[0] ? [folded("What issues changed of earlier work", list)] : [];
}
