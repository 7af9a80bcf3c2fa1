// Titles and descriptions of pull requests: what a maintainer must know and decide before a merge.
import { documentationFaults, templateAbove } from "../conventions/report.ts";
import { conventionalTitleOf } from "../conventions/run.ts";
import { describedCommitNote } from "../editor/report.ts";
import { descriptionOf, latestDescriptionOf } from "../editor/run.ts";
import { missingWorkNote } from "../final-pull-request/report.ts";
import { droppedList } from "../plan-edits/report.ts";
import { omitsPartOfIssue } from "../plan-edits/run/rejections-and-edits.ts";
import {
  keepsIssueOpen,
  partsAboveReviewNotes,
  partsInSummary,
  waitsForCi,
} from "../../features/tables/description.ts";
import { isIncomplete } from "../../features/withheld-patches/run.ts";
import { openingOf } from "../summary/report.ts";
import type { Unit } from "../brief/brief.ts";
import { assert } from "../kernel.ts";
import { awaitedChildDoubts, defersDoubts, gatheredDoubts } from "../pull-request/doubts.ts";
import { completesRun } from "../pull-request/merge-order-and-drafts.ts";
import { flagMeanings } from "../pull-request/report.ts";
import { finalNumberOf, isFinalProposed, isSingle } from "../pull-request/state.ts";
import { childIssues } from "../run/child-runs.ts";
import { isOwnBranch } from "../run/names.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { requirementsOf } from "../run/unit/terms.ts";
import { decisionList, traceTable, unitWithPull } from "./brief.ts";
import { protectedBlocks } from "./diffs.ts";
import { doubtsMarkdown } from "./doubts.ts";
import { code, fenced, fitBlocks, fitLines, folded, neutral, plainIn } from "./markdown.ts";
import { onGitHub } from "./medium.ts";
import { many } from "./numbers.ts";
import { paragraphsOf } from "./parts.ts";
import { evidenceName, reviewNotes } from "./review-notes.ts";
import { staysOpenText } from "./run-conditions.ts";
import { inputsDigest } from "./status-comment.ts";

/**
 * The pull request of one unit. It refers to the issue as `Part of`; only the one that completes
 * the work on the base branch closes it.
 * @param i index of a unit of the plan.
 */
export function unitPull(run: Run, i: number) {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const { issue } = run.started;
  const purpose =
    isSingle(run) || completesRun(run, i) ? purposeText(run) : `Part of #${issue.number}.`;
  const id = plainIn(run, unit.id, 12);
  const prefix = isSingle(run) ? "" : `${id}: `;
  const corrected = latestDescriptionOf(run, isSingle(run) ? undefined : i)?.title;
  const subject = plainIn(run, corrected ?? unit.title, 100);
  const extent = extentOf(run, i);
  const title =
    conventionalTitleOf(run, subject || unit.id, i, extent + (isSingle(run) ? "" : ` (${id})`)) ??
    (`${prefix}${subject}` || `Issue ${issue.number}`) + extent;
  return { title, body: describe(run, purpose + positionText(run, unit), i) };
}

/** Keeps a title from claiming what is left to a person. */
const extentOf = (run: Run, i?: number): string => (isIncomplete(run, i) ? " (in part)" : "");

/** GitHub takes 65,536 characters, and people may add their own. */
const bodyBytesMax = 59_000;

/** @param i the unit; absent for the final pull request. */
function describe(run: Run, opening: string, i?: number): string {
  const scope = isSingle(run) ? undefined : i;
  const flags = flagBlocks(run, i);
  const above = [
    opening,
    ...missingWorkNote(run),
    // They come early, because a description that is too long loses its later parts.
    ...doubtsMarkdown(i === undefined ? gatheredDoubts(run) : awaitedChildDoubts(run, i)),
    ...paragraphsOf(partsAboveReviewNotes, run, i),
    flags.needed,
    documentationFaults(run, i).join("\n"),
  ];
  const below = [
    ...measuredBlocks(run, i),
    flags.noted,
    // A description tells what follows from the answers.
    ...(descriptionOf(run, scope) ? droppedList(run) : decisionList(run, true)),
    `${evidenceName(run, scope)}: the check \`quorum/gate\`. ` +
      "Questions or changes: write `/quorum` and your words.",
    forPrograms(i === undefined ? finalRecord(run) : unitRecord(run, i)),
  ];
  const summary = summaryOf(run, scope);
  const partsBelow = (top: string) => {
    const notes = reviewNotes(run, scope, onGitHub, [summary, ...above, ...below], top);
    return [...above, ...notes, ...below].filter((part) => part !== "");
  };
  const whole = partsBelow("");
  const isReviewed = scope === undefined || !isOwnBranch(run.branch.name);
  const template = isReviewed
    ? templateAbove(run, [...whole, summary], i, summary || undefined)
    : "";
  const parts = template ? partsBelow(template) : whole;
  // A filled-in template may hold the summary already.
  const head = template.includes(summary) ? template : `${template}${summary}\n\n`;
  const note = describedCommitNote(run, scope);
  const isOpened = template.split("\n").some((line) => `${line}.` === opening);
  const top = [...protectedBlocks(run), note, head].filter(Boolean).join("\n\n");
  return top + fitBlocks(parts.slice(isOpened ? 1 : 0), bodyBytesMax - top.length).join("\n\n");
}

function summaryOf(run: Run, scope: number | undefined): string {
  const text = openingOf(run, scope, onGitHub);
  const at = /\n\n### /u.exec(text)?.index ?? text.length;
  const blocks = [text.slice(0, at), ...paragraphsOf(partsInSummary, run, scope)];
  return blocks.filter(Boolean).join("\n\n") + text.slice(at);
}

/** A person may have accepted a missed target, which whoever merges must see. */
function measuredBlocks(run: Run, i?: number): readonly string[] {
  const requirements = i === undefined ? run.requirements : requirementsOf(run, i);
  const measured = requirements.filter(({ measure }) => measure);
  return measured[0] ? [onGitHub.section("Measurements", traceTable(run, measured, false))] : [];
}

/** Programs find the record by this title. People do not see it. */
const forPrograms = (record: string): string =>
  `<!--\n${folded("Machine-readable summary", record)}\n-->`;

/** Sentences on the unit's place in the plan, with a space before them. */
function positionText(run: Run, unit: Unit): string {
  if (isSingle(run) || run.plan.units.length === 1) return "";
  const place = ` This is unit ${neutral(unit.id, 12)} of ${run.plan.units.length}`;
  const before = unit.needs.slice(0, 12).map((id) => unitWithPull(run, id));
  const after = run.plan.units.filter((u) => u.needs.includes(unit.id)).slice(0, 12);
  const needs = before.length > 0 ? ` It depends on ${before.join(", ")}.` : "";
  const serves = after.map((u) => unitWithPull(run, u.id)).join(", ");
  return `${place}.${needs}${serves ? ` Needed by ${serves}.` : ""}`;
}

function flagBlocks(run: Run, i?: number) {
  const state = i === undefined ? undefined : run.units[i];
  const raised = (kind: "flags" | "warned"): readonly string[] => [
    ...new Set([winnerOf(state), state?.manual].flatMap((one) => one?.[kind] ?? [])),
  ];
  const list = (ids: readonly string[]): string =>
    fitLines(
      ids.map((id) => flagMeanings([id], state)[0] ?? `- ${code(id, 40)}`),
      3000,
    ).join("\n");
  // Nobody has to read a series at once.
  const noted = raised("warned").filter((id) => id !== "large" || !state?.subjects);
  const [flags, warned] = [list(raised("flags")), list(noted)];
  const isLeft = i !== undefined && defersDoubts(run, i);
  const purpose = isLeft ? "for the review of the whole change" : "that need your approval";
  return {
    needed: flags && `**Red flags ${purpose}**\n${flags}`,
    noted: warned && folded("Red flags for your information", warned),
  };
}

/** Escaped so that nothing inside can be read as a mention, a reference or HTML. */
function unitRecord(run: Run, i: number): string {
  const unit = run.plan.units[i];
  const state = run.units[i];
  const won = winnerOf(state);
  const value = {
    run: run.started.run,
    unit: unit?.id,
    attempt: state?.attempt,
    requirements: unit?.requirements.slice(0, 50),
    needs: unit?.needs.slice(0, 50),
    margins: { unanimous: run.rule.unanimous, lead: run.rule.lead },
    winner: won && {
      key: won.key.slice(0, 80),
      votes: won.votes,
      runnerUp: won.runnerUp,
      samples: won.samples,
      changed: won.changed.length,
      unchanged: won.unchanged,
      flags: won.flags.slice(0, 10),
    },
    inputs: inputsDigest(run),
  };
  const json = JSON.stringify(value, null, 1).replace(
    /[<>&@#]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return fenced(json, 20_000, "json");
}

/**
 * A workflow token opens its draft when every unit is merged, so whoever lets CI start can read the
 * whole description.
 */
export const isFullyDescribed = (run: Run, isDraft: boolean): boolean =>
  !isDraft || (run.started.workflowToken !== undefined && !waitsForCi.some((waits) => waits(run)));

/**
 * The pull request that merges the run branch into the base branch: `Fixes` is here, and not in
 * an incomplete draft that only runs CI for the run branch.
 */
export function finalPull(
  run: Run,
  draft = finalNumberOf(run) !== undefined && !isFinalProposed(run),
) {
  const { issue, parent } = run.started;
  const early = run.started.workflowToken
    ? "Every unit is merged. Quorum asks for your review when CI has passed on the whole change."
    : "A draft that lets CI run on this branch while units are merged; " +
      "Quorum marks it ready for review when every unit is merged.";
  const corrected = latestDescriptionOf(run, undefined)?.title;
  const subject = plainIn(run, corrected ?? issue.title, 120) || `Issue ${issue.number}`;
  const title =
    conventionalTitleOf(run, subject, undefined, extentOf(run)) ?? subject + extentOf(run);
  if (!isFullyDescribed(run, draft)) {
    // Whoever lets CI start on the draft must know what it will run.
    const doubts = doubtsMarkdown(gatheredDoubts(run));
    const parts = [`Part of #${issue.number}. ${early}`, ...doubts, forPrograms(finalRecord(run))];
    const body = templateAbove(run, parts) + parts.join("\n\n");
    return { title, body: [...protectedBlocks(run), body].join("\n\n") };
  }
  const merger = parent ? ` The gate of #${parent.issue} merges it.` : "";
  return { title, body: describe(run, `${purposeText(run)}${stepsText(run)}${merger}`) };
}

/** Names the pull requests in which the change can be read step by step. */
function stepsText(run: Run): string {
  const own = finalNumberOf(run);
  const pulls = run.units.flatMap(({ pull }) => (pull && pull !== own ? `#${pull}` : []));
  if (pulls.length < 2 || run.started.backlog) return "";
  const named = pulls.length > 12 ? "" : `: ${pulls.join(", ")}`;
  return ` It was built in ${many(pulls.length, "step")}${named}.`;
}

/** Closes the run's issue and those of its child runs; a child's is closed with its parent's. */
function purposeText(run: Run): string {
  const { issue, parent, followsUp } = run.started;
  if (followsUp) return `Follows up #${followsUp.pull}, for #${issue.number}.`;
  if (parent) return `Part of #${parent.issue}, all of #${issue.number}.`;
  if (keepsIssueOpen.some((keeps) => keeps(run)))
    return `Part of #${issue.number}, which stays open for the rest.`;
  const staysOpen = run.units.some(({ isMissing }) => isMissing) || omitsPartOfIssue(run);
  // A backlog lists its issues apart.
  const parts = run.started.backlog ? [] : childIssues(run);
  const closed = [...(staysOpen ? [] : [issue.number]), ...parts];
  const fixes = `Fixes ${closed.map((number) => `#${number}`).join(", fixes ")}.`;
  if (!staysOpen) return fixes + staysOpenText(run);
  const part = `Part of #${issue.number}, which stays open for what was dropped.`;
  return closed.length > 0 ? `${part} ${fixes}` : part;
}

function finalRecord(run: Run): string {
  const { merged, spend, started } = run;
  const { samples, elections, noAgreement } = spend;
  const value = {
    run: started.run,
    merged,
    units: run.plan.units.length,
    samples,
    elections,
    noAgreement,
  };
  return fenced(JSON.stringify({ ...value, inputs: inputsDigest(run) }, null, 1), 2000, "json");
}
