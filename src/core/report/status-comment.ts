// The one comment that follows a run, and the short answer to `/quorum status`.
import { planningNotes } from "../plan-edits/report.ts";
import { heldPushBlocks } from "../held-pushes/report.ts";
import { statusParts } from "../../features/tables/status.ts";
import { isChild } from "../brief/brief.ts";
import { majorityOf } from "../election/samples.ts";
import { leadAfterFault } from "../election/when-the-vote-ends.ts";
import { digest } from "../kernel.ts";
import { flagLine } from "../pull-request/report.ts";
import { statusMarker } from "../run/names.ts";
import { actualSpend } from "../run/spend.ts";
import type { Run } from "../run/state.ts";
import { draftFolds, questionMarkdown } from "./blocked.ts";
import { briefMarkdown, traceTable } from "./brief.ts";
import { interruptedCost, usageText } from "./budget.ts";
import { draftMarkdown } from "./delivery.ts";
import { findingsMarkdown } from "./evidence.ts";
import {
  asksOf,
  fileNotes,
  headlineOf,
  headlineSentence,
  extendsNote,
  statusLine,
} from "./headline.ts";
import { fitBlocks, folded, neutral, paragraphs, sentence } from "./markdown.ts";
import { dollars, setupCostText } from "./numbers.ts";
import { paragraphsOf } from "./parts.ts";
import { planComment } from "./plan.ts";
import { plannedFilesText } from "./planned-files.ts";
import {
  callWaitNotes,
  modelNotes,
  rulesMarkdown,
  targetMarkdown,
  timeLimitNotes,
} from "./run-conditions.ts";
import { unitGraph, unitTable } from "./unit-table.ts";
import { approvalFold, tokenNotes } from "./workflow-token-notes.ts";

const asksMax = 3;

/** The held pushes and the drafts of a comment share this room for their diffs. */
export const unpushedBytesMax = 36_000;

const unpushedShareOf = ({ shown }: Run): number => unpushedBytesMax / (shown?.unpushed?.size ?? 1);

/**
 * The whole comment in markdown, at most 60,000 characters whatever the run holds.
 * @param wait what is taking long right now; not escaped.
 */
export function statusComment(run: Run, wait: string | null = null): string {
  if (run.phase.kind === "approval") return approvalComment(run);
  if (run.started.wait) return [statusMarker(run.started.run), ...openingBlocks(run)].join("\n\n");
  const blocks = [
    statusMarker(run.started.run),
    ...openingBlocks(run, wait),
    ...draftFolds(run, run.shown ? unpushedShareOf(run) : 6000),
    ...targetMarkdown(run),
    ...rulesMarkdown(run),
    ...tokenNotes(run),
    ...fileNotes(run),
    ...findingsMarkdown(run),
    ...workBlocks(run),
    ...paragraphsOf(statusParts.notes, run),
    ...extendsNote(run),
    ...modelNotes(run),
    usageFold(run),
  ];
  return (run.shown ? fitBlocks(blocks, 60_000) : blocks).join("\n\n");
}

/** Takes the comment's place where writing that meets a bug, so it uses little of the run. */
export function plainStatusComment({ started, phase }: Run, bug: string): string {
  const isHalted = phase.kind === "blocked" || phase.kind === "stopped";
  return [
    statusMarker(started.run),
    `**Quorum:** the status cannot be shown. ${sentence(bug, 600)} Please report it.`,
    phase.kind === "approval"
      ? "The plan waits for `/quorum approve`, and `/quorum status` lists its units."
      : isHalted
        ? `The run has halted: ${sentence(phase.cause, 600)} \`/quorum retry\` resumes it.`
        : "That does not affect the run. `/quorum why` says where it stands.",
  ].join("\n\n");
}

/** The same comment from a job of the Action that is cancelled. */
export const pausedComment = (run: Run): string =>
  statusComment(run).replace(
    /^\*\*Quorum:\*\* working( · .*)\n\n.*$/m,
    "**Quorum:** paused$1\n\nIts job was cancelled. The next job continues; to start one now, " +
      "comment `/quorum status`. To stop the run, comment `/quorum stop`.",
  );

const openingBlocks = (run: Run, wait: string | null = null): readonly string[] => [
  firstLine(run),
  headlineSentence(run, 1200),
  ...(headlineOf(run).details ?? []),
  ...(wait ? [sentence(wait, 300)] : []),
  ...(run.noChange ? [paragraphs(run.noChange.reply, 30_000), "---", changeAfterAllHint] : []),
  ...draftMarkdown(run),
  ...questionMarkdown(run),
  ...askBlocks(run),
  ...heldPushBlocks(run, unpushedShareOf(run)),
  ...callWaitNotes(run),
  ...timeLimitNotes(run),
  ...planningNotes(run),
  ...paragraphsOf(statusParts.opening, run),
];

const changeAfterAllHint =
  "If something should change after all, say what in the issue and comment `/quorum run`.";

function approvalComment(run: Run): string {
  const titled = (title: string, body: string): string => `**${title}**\n\n${body}`;
  return planComment(run, {
    head: `${statusMarker(run.started.run)}\n\n${firstLine(run)}`,
    notes: [
      ...paragraphsOf(statusParts.besidePlan, run),
      ...findingsMarkdown(run, () => "").filter((block) => block !== ""),
      ...tokenNotes(run),
      ...rulesMarkdown(run),
      ...fileNotes(run),
      ...draftMarkdown(run),
      ...extendsNote(run),
      ...modelNotes(run),
    ],
    details: [...graphFold(run, titled), ...findingsMarkdown(run, titled), usageFold(run, titled)],
  });
}

const graphFold = (run: Run, fold = folded): readonly string[] =>
  run.plan.units.some(({ needs }) => needs.length > 0) ? [fold("Graph", unitGraph(run))] : [];

const usageFold = (run: Run, fold = folded): string =>
  fold(
    "Usage and run details",
    [...paragraphsOf(statusParts.usage, run), detailsMarkdown(run)].join("\n\n"),
  );

const rowsUnfoldedMax = 8;

function workBlocks(run: Run): readonly string[] {
  const { length } = run.plan.units;
  const above = paragraphsOf(statusParts.aboveUnits, run);
  if (length === 0) return run.forecast ? [] : above;
  if (run.started.backlog) return above;
  const hasParts = run.plan.units.some(isChild);
  const table = unitTable(run, 8000);
  // Until a lone unit has a pull request, its row would only repeat the sentence above.
  const hasTable = length > 1 || Boolean(run.units[0]?.pull) || hasParts;
  return [
    ...above,
    ...(hasTable ? [length > rowsUnfoldedMax ? folded(`${length} units`, table) : table] : []),
    ...(run.phase.kind === "units" ? plannedFilesText(run) : []),
    ...graphFold(run),
    folded("Plan", briefMarkdown(run, hasParts ? 6000 : 14_000)),
    ...(run.requirements[0]
      ? [folded("Results by requirement", traceTable(run, run.requirements))]
      : []),
    ...paragraphsOf(statusParts.belowUnits, run),
  ];
}

/** The answer to `/quorum status`: the line, what is asked of people, and the table. */
export function statusReply(run: Run, wait: string | null = null): string {
  const isListed = run.started.backlog && run.phase.kind !== "approval";
  const table = run.plan.units.length > 0 && !isListed ? [unitTable(run, 16_000)] : [];
  return [...openingBlocks(run, wait), ...table].join("\n\n");
}

function firstLine(run: Run): string {
  const { parent } = run.started;
  const child = parent ? `child run of #${parent.issue}, its ${neutral(parent.unit, 12)} · ` : "";
  const of = parent?.isBacklog ? `part of #${parent.issue} · ` : child;
  const by = `${of}asked by ${neutral(run.started.by.login, 40)}`;
  return `**Quorum:** ${statusLine(run)} · ${by}`;
}

/** At most three bullets, each with the exact command. */
function askBlocks(run: Run): string[] {
  const list = asksOf(run);
  if (list.length === 0) return [];
  const bullets = list
    .slice(0, asksMax)
    .map((a) => (a.because ? `- ${sentence(a.because, 600)} ${a.ask}` : `- ${a.ask}`));
  const left = list.length - asksMax;
  if (left > 0) bullets.push(`- … and ${left} more: comment \`/quorum why\`.`);
  // A person who stopped the run or closed its pull request is not asked to undo that.
  const heading = run.phase.kind === "stopped" ? "To continue" : "Needs you";
  const help = list.some(({ heldPull }) => heldPull) ? [approvalFold] : [];
  return [`**${heading}:**\n${bullets.join("\n")}`, ...help];
}

function detailsMarkdown(run: Run): string {
  const spend = actualSpend(run.spend);
  const { started, rule, branch } = run;
  const flags = Object.entries(spend.spoiled).toSorted(([, a], [, b]) => b - a);
  const spoiled = flags.slice(0, 20).map(([flag, times]) => `${neutral(flag, 40)} ×${times}`);
  const judged = flagLine(run);
  const { repeatLead, ballots } = started.config.vote;
  const later = leadAfterFault({ rule, repeatLead, approvalsMin: majorityOf(ballots ?? 1) });
  const orLess = later < rule.lead ? ", or 1 after a deep search" : "";
  return [
    `- ${usageText(spend)}`,
    `- samples: ${spend.samples}; spoiled: ${spoiled.join(", ") || "none"}`,
    ...(judged === null ? [] : [`- ${judged}`]),
    `- elections: ${spend.elections}, without agreement: ${spend.noAgreement}`,
    `- votes needed: a lead of ${rule.lead}${orLess}`,
    `- spent: ${dollars(spend.spent)} for ${spend.tokens} tokens` +
      interruptedCost(run.spend) +
      childSpend(run),
    ...(run.features.setupAgent?.spend
      ? [`- of that for the setup agent: ${setupCostText(run.features.setupAgent.spend)}`]
      : []),
    `- target branch: ${neutral(branch.name, 120)}${branch.head ? ` at ${branch.head}` : ""}`,
    `- base: ${neutral(started.base.branch, 120)} at ${started.base.head}`,
    `- inputs digest: ${inputsDigest(run)}`,
    `- run: ${started.run}`,
  ].join("\n");
}

function childSpend({ spend }: Run): string {
  const { granted, children } = actualSpend(spend);
  if (granted.microUsd === 0 && children.tokens === 0) return "";
  const so = `${dollars(children.microUsd)} for ${children.tokens} tokens`;
  return `; child runs: ${so}, of ${dollars(granted.microUsd)} set aside for them`;
}

/** SHA-256 over the frozen issue, base commit and settings: what the run works from. */
export function inputsDigest(run: Run): string {
  const { issue, base, config } = run.started;
  return digest(JSON.stringify([issue.number, issue.title, issue.body, base.head, config]));
}
