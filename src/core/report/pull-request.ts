// Titles and bodies of pull requests: a unit's with its evidence, and the final one.
import { childIssues } from "../../features/child-runs/run/parent.ts";
import { contractsMarkdown } from "../../features/contracts/report.ts";
import { documentationLines, templateAbove } from "../../features/conventions/report.ts";
import { conventionalTitleOf } from "../../features/conventions/run.ts";
import { costMarkdown, savingsOf } from "../../features/cost-estimate/report.ts";
import { examinedMarkdown } from "../../features/decisions/report.ts";
import { omitsPartOfIssue } from "../../features/plan-edits/run/rejections-and-edits.ts";
import { isDecidedByProver } from "../../features/proofs/run.ts";
import { riskMarkdown } from "../../features/risk/report.ts";
import { coverageMarkdown } from "../../features/specification/report.ts";
import { summaryMarkdown } from "../../features/summary/report.ts";
import { features } from "../../features/table.ts";
import { wholeMarkdown } from "../../features/whole-program/report.ts";
import type { Unit } from "../brief/brief.ts";
import { conditionNames } from "../gate/gate.ts";
import { assert, shortSha } from "../kernel.ts";
import { isOwnBranch } from "../run/names.ts";
import type { Run } from "../run/state.ts";
import { requirementsOf, unitContext } from "../run/unit/terms.ts";
import { verdictOf } from "../run/unit/gate-and-weak-evidence.ts";
import { completesRun } from "../run/unit/merge-order-and-drafts.ts";
import { winnerOf } from "../run/unit/state.ts";
import { shortCommandText } from "../verify/usable-test-command.ts";
import { changesMarkdown, overviewOf, warningsMarkdown } from "./behaviour-changes.ts";
import { decisionList, requirementLists, traceTable, unitLines } from "./brief.ts";
import { usageText } from "./budget.ts";
import { evidenceLines, partLines } from "./evidence.ts";
import { flagMeanings } from "./gate.ts";
import { code, fenced, fitLines, folded, neutral, plain, plainIn, sentence } from "./markdown.ts";
import { many, scoreText } from "./numbers.ts";
import { staysOpenText } from "./run-conditions.ts";
import { inputsDigest } from "./status-comment.ts";
import { reviewTable } from "./unit-table.ts";

interface PullText {
  readonly title: string;
  readonly body: string;
}

/**
 * The pull request of one unit, with its evidence; at most 60,000 characters of body. Refers to the
 * issue as `Part of`; only the one that completes the work on the base branch closes it.
 * @param i index of a unit of the plan.
 */
export function unitPull(run: Run, i: number): PullText {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const { issue, base } = run.started;
  const requirements = requirementsOf(run, i);
  const opening = run.single
    ? `${purposeText(run)} Quorum does not merge this pull request into ` +
      `${code(base.branch, 120)}. Review it, and merge it once \`quorum/gate\` has passed.`
    : `${completesRun(run, i) ? purposeText(run) : `Part of #${issue.number}.`} ` +
      `${neutral(unit.title, 120)}: ${positionText(run, unit)}`;
  // `does` is left out: the opening says it already, or the author's summary replaces it.
  const planned = unitLines({ ...unit, does: "" }).join("\n");
  const brief = [planned, ...requirementLists(run, requirements, 6000)];
  const risk = run.single ? riskMarkdown(run) : null;
  const details = [
    ...(risk?.folded ?? []),
    ...traceBlocks(run, unit.requirements),
    ...earlierAttemptBlocks(run, i),
    `**The gate**\n${conditionLine(run, i)}`,
    `**How to undo**\nRevert this pull request${run.single ? "" : ", and the units that need it"}.`,
  ];
  const scope = run.single ? undefined : i;
  const view = overviewOf(run, scope);
  const checks = [
    [
      ...voteLines(run, i),
      ...evidenceLines(run),
      ...testLines(run, i),
      ...documentationLines(run, i),
    ].join("\n"),
    ...contractsMarkdown(run, scope),
    ...(run.single ? [costMarkdown(run)] : []),
  ];
  const parts = [
    opening,
    ...featureLines(run, i),
    ...warningsMarkdown(view),
    ...flagBlocks(run, i),
    ...examinedMarkdown(run, scope),
    ...(unit.duty?.kind === "conformance" ? wholeMarkdown(run) : []),
    ...decisionList(run),
    ...(risk?.shown ?? []),
    ...changesMarkdown(view),
    folded("How it was checked", checks.join("\n\n")),
    folded("Brief", brief.join("\n\n")),
    folded("Requirements, gate, how to undo", details.join("\n\n")),
    folded("Machine-readable summary", unitRecord(run, i)),
    `Run ${run.started.run}. Comment \`/quorum why\` on #${issue.number} for its status.`,
  ];
  const prefix = run.single ? "" : `${plain(unit.id, 12)}: `;
  const subject = plainIn(run, unit.title, 100);
  const title =
    conventionalTitleOf(run, subject || unit.id, i, run.single ? "" : ` (${plain(unit.id, 12)})`) ??
    (`${prefix}${subject}` || `Issue ${issue.number}`);
  const shown = parts.filter((part) => part !== "");
  const summary = summaryMarkdown(run, scope);
  const top = isOwnBranch(run.branch.name) ? "" : templateAbove(run, [...shown, ...summary], i);
  const head = headingText(top, summary);
  const kept = fitBlocks(shown, head);
  return { title, body: run.single ? withCoverage(run, kept, head) : head + kept.join("\n\n") };
}

const featureLines = (run: Run, unit?: number): readonly string[] =>
  features.flatMap((feature) => feature.pullRequestLines?.(run, unit) ?? []);

/** What stands above the evidence. A filled-in template may hold the summary already. */
function headingText(template: string, summary: readonly string[]): string {
  return template + summary.flatMap((one) => (template.includes(one) ? [] : `${one}\n\n`)).join("");
}

/** Where the unit stands in the DAG. */
function positionText(run: Run, unit: Unit): string {
  if (run.plan.units.length === 1) return "the only unit.";
  const place = `unit ${neutral(unit.id, 12)} of ${run.plan.units.length}`;
  const before = unit.needs.slice(0, 12).map((id) => unitWithPull(run, id));
  const after = run.plan.units.filter((u) => u.needs.includes(unit.id)).slice(0, 12);
  const needs =
    before.length > 0 ? ` It depends on ${before.join(", ")}.` : " It has no dependencies.";
  const serves = after.map((u) => unitWithPull(run, u.id)).join(", ");
  return `${place}.${needs}${serves ? ` Needed by ${serves}.` : ""}`;
}

/** `u1 (#12)`, or the id alone while it has no pull request. */
function unitWithPull(run: Run, id: string): string {
  const pull = run.units[run.plan.units.findIndex((u) => u.id === id)]?.pull ?? null;
  return pull === null ? neutral(id, 12) : `${neutral(id, 12)} (#${pull})`;
}

function traceBlocks(run: Run, ids: readonly string[]): string[] {
  if (run.requirements.length === 0) return [];
  return [`**Results by requirement**\n\n${traceTable(run, ids, 4000)}`];
}

function flagBlocks(run: Run, i: number): readonly string[] {
  const state = run.units[i];
  const raised = (kind: "flags" | "warned"): readonly string[] => [
    ...new Set([winnerOf(state), state?.manual].flatMap((one) => one?.[kind] ?? [])),
  ];
  const list = (title: string, ids: readonly string[]): readonly string[] => {
    const lines = ids.map((id) => flagMeanings([id], state)[0] ?? `- ${code(id, 40)}`);
    const shown = fitLines(lines, 3000);
    return ids.length === 0 ? [] : [[`**${title}**`, ...shown].join("\n")];
  };
  return [
    ...list("Red flags that need your approval", raised("flags")),
    ...list("Red flags for your information", raised("warned")),
  ];
}

/** How a unit's winner was elected. */
function voteLines(run: Run, i: number): readonly string[] {
  const won = winnerOf(run.units[i]);
  if (won === null || won.samples === 0) return [];
  const { unit } = unitContext(run, i);
  if (isDecidedByProver(run.started, unit)) {
    const answers = many(won.samples, "answer");
    return [`- The first proof that the prover and its reviewers accepted won, of ${answers}.`];
  }
  const [solutions, { examined }] = [many(won.samples, "solution"), won];
  if (!examined) return [`- Elected ${scoreText(won)} from ${solutions}.`];
  if (run.started.corrects && won.agreed.length + won.disagreed.length === 0) {
    return [
      `- One agent corrected the findings, and fresh agents voted ${scoreText(won)} on that.`,
      ...savingsOf(run).map((one) => `- ${one}`),
    ];
  }
  const work = won.repaired ? "and the best was corrected" : "and left the best as it was";
  const since = won.repaired ? " after the last correction" : "";
  return [
    examined.isComplete
      ? `- An examiner held ${solutions} against the issue, ${work}.`
      : `- No agent could examine the ${solutions}, so the first was put to the vote.`,
    examined.isVotedOn
      ? `- Fresh agents voted ${won.votes}–${won.runnerUp} on it${since}.`
      : "- It is small and the solutions agree, so it needed no further vote.",
    ...savingsOf(run).map((one) => `- ${one}`),
  ];
}

function testLines(run: Run, i: number): readonly string[] {
  const phase = run.units[i]?.phase;
  if (phase?.kind !== "elected" && phase?.kind !== "merged") return [];
  const sha = phase.kind === "elected" ? phase.verifiedOnto : phase.proof && phase.head;
  if (sha === null) return [];
  const where = `${phase.kind === "elected" ? "on top of" : "at"} ${shortSha(sha)}`;
  const { tests = 0, own = [], runs = 1, red = [] } = phase.proof ?? {};
  const outcome = red.length > 0 ? "ran with no new failure" : "passed";
  const passed = tests > 0 ? `${many(tests, "named test")} ${outcome}` : outcome;
  const test = run.findings?.test;
  if (test?.isBuildOnly)
    return shortCommandText(test) === ""
      ? []
      : [`- Sandbox: ${code(shortCommandText(test), 120)} passed ${where}.`];
  if (test?.byExitCode) return [exitCodeLine(run, i, where)];
  const steady =
    own.length > 0 ? `, its ${many(own.length, "new one")} in ${many(runs, "run")}` : "";
  return [
    `- Sandbox: ${passed}${steady}, ${where}.`,
    ...fitLines(
      own.map((name) => `  - ${code(name, 120)}`),
      800,
      (left) => `  - … and ${left} more`,
    ),
    ...partLines(phase.proof ?? {}),
    ...(red.length > 0
      ? ["- Set aside, because they also fail without this change, or pass when repeated:"]
      : []),
    ...fitLines(
      red.map((name) => `  - ${code(name, 120)}`),
      800,
      () => "  - … and more",
    ),
  ];
}

function exitCodeLine(run: Run, i: number, where: string): string {
  const won = winnerOf(run.units[i]);
  const before =
    won && won.tests.length > 0 && !won.read
      ? "With the new tests it fails on the old code."
      : "No new test makes it fail on the old code.";
  return (
    `- Sandbox: the test command names no tests, so its exit code is the evidence. ` +
    `It passed ${where}. ${before}`
  );
}

/** Why earlier attempts failed, such as a test that was elected and found wrong. */
function earlierAttemptBlocks(run: Run, i: number): string[] {
  const lines = (run.units[i]?.evidence ?? []).map((one) => `- ${sentence(one, 500)}`);
  return lines.length === 0 ? [] : [`**Previous attempts**\n${lines.join("\n")}`];
}

/**
 * Names the gate's conditions without their states, since the body is not rewritten when they
 * change.
 */
function conditionLine(run: Run, i: number): string {
  const names = verdictOf(run, i).conditions.map((c) => conditionNames[c.kind]);
  return `The check \`quorum/gate\` shows the current state of: ${names.join("; ")}.`;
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
 * The pull request that merges the run branch into the base branch: `Fixes` is here, and not in
 * the early draft that runs CI for the run branch.
 */
export function finalPull(run: Run, draft: boolean = run.final?.draft ?? false): PullText {
  const { issue, base, parent } = run.started;
  const early = run.started.workflowToken
    ? "Every unit is merged. Quorum asks for your review when CI has passed on the whole change."
    : "A draft that lets CI run on this branch while units are merged; " +
      "Quorum marks it ready for review when every unit is merged.";
  const opening = draft
    ? `Part of #${issue.number}. ${early}`
    : `${purposeText(run)} Every unit was elected, verified and merged by the gate; ` +
      `this brings them to ${neutral(base.branch, 120)} and is ` +
      (parent ? `merged by the gate of #${parent.issue}.` : "ready for your review.");
  const risk = draft ? null : riskMarkdown(run);
  const details = [
    ...(risk?.folded ?? []),
    ...traceBlocks(
      run,
      run.requirements.map((r) => r.id),
    ),
    `**Usage**\n${usageText(run.spend)}; elections without agreement: ${run.spend.noAgreement}.`,
    "**How to undo**\nRevert the merge commit of this pull request; " +
      "to undo one unit, revert that unit's pull request.",
  ];
  const summary = draft ? [] : summaryMarkdown(run);
  const view = draft ? null : overviewOf(run);
  const checks = [
    ...evidenceLines(run),
    ...documentationLines(run),
    ...contractsMarkdown(run),
    reviewTable(run, 14_000),
    ...(draft ? [] : [costMarkdown(run)]),
  ];
  const parts = [
    opening,
    ...featureLines(run),
    ...warningsMarkdown(view),
    ...(draft ? [] : examinedMarkdown(run)),
    ...wholeMarkdown(run),
    ...decisionList(run),
    ...(risk?.shown ?? []),
    ...changesMarkdown(view),
    folded("How it was checked", checks.join("\n\n")),
    folded("Brief", requirementLists(run, run.requirements, 10_000).join("\n\n")),
    folded("Requirements, usage, how to undo", details.join("\n\n")),
    folded("Machine-readable summary", finalRecord(run)),
  ];
  const subject = plainIn(run, issue.title, 120) || `Issue ${issue.number}`;
  const head = headingText(templateAbove(run, [...parts, ...summary]), summary);
  return {
    title: conventionalTitleOf(run, subject) ?? subject,
    body: withCoverage(run, fitBlocks(parts, head), head),
  };
}

const bodyCharsMax = 60_000;

/** The blocks that fit below `top`. Earlier ones matter more, and none is cut in the middle. */
function fitBlocks(blocks: readonly string[], top: string): readonly string[] {
  // The reserve holds the note below, and the totals of a specification.
  let room = bodyCharsMax - 1000 - top.length;
  const kept: string[] = [];
  for (const block of blocks) {
    if (block.length > room) continue;
    kept.push(block);
    room -= block.length + 2;
  }
  const left = blocks.length - kept.length;
  return left === 0
    ? kept
    : [...kept, `GitHub's limit on length leaves out ${many(left, "section")}.`];
}

/** The body, with as much of the coverage table after its opening as fits. */
function withCoverage(run: Run, parts: readonly string[], top: string): string {
  const room = bodyCharsMax - top.length - parts.join("\n\n").length;
  return top + parts.toSpliced(1, 0, ...coverageMarkdown(run, room)).join("\n\n");
}

/** Closes the run's issue and those of its child runs; a child's is closed with its parent's. */
function purposeText(run: Run): string {
  const { issue, parent } = run.started;
  if (parent) return `Part of #${parent.issue}, all of #${issue.number}.`;
  const closed = [...(omitsPartOfIssue(run) ? [] : [issue.number]), ...childIssues(run)];
  const fixes = `Fixes ${closed.map((number) => `#${number}`).join(", fixes ")}.`;
  if (!omitsPartOfIssue(run)) return fixes + staysOpenText(run);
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
