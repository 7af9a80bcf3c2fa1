// What people read about a result that has not passed the gate: which evidence it has, what is
// missing, and why.
import { conventionalTitleOf, creditsOf } from "../conventions/run.ts";
import { examinedPatches } from "../election/election.ts";
import { gatheredDoubts } from "../pull-request/doubts.ts";
import { needsPerson } from "../pull-request/gate.ts";
import { verdictOf } from "../pull-request/record.ts";
import { flagMeanings } from "../pull-request/report.ts";
import { finalNumberOf } from "../pull-request/state.ts";
import { bestResultOf } from "../run/best-result.ts";
import {
  currentDeliveryOf,
  deliveryFailureOf,
  heldBackResults,
  isTestedEnough,
} from "../run/delivery.ts";
import type { DeliveredPart, PushedResult } from "../run/event.ts";
import { draftBranch } from "../run/names.ts";
import { allQuestions } from "../run/question.ts";
import type { Evidence } from "../run/result-evidence.ts";
import type { Run } from "../run/state.ts";
import { activeRevisionOf } from "../run/unit/revision.ts";
import { unpausedPhaseOf } from "../run/unit/state.ts";
import { unitContext, usesSandbox } from "../run/unit/terms.ts";
import { readableCause } from "./blocked.ts";
import { blockingBudget, savingsOf } from "./budget.ts";
import { doubtsMarkdown } from "./doubts.ts";
import { headlineOf } from "./headline.ts";
import { code, fitLines, flat, plainIn, prose, sentence } from "./markdown.ts";
import { many } from "./numbers.ts";

const evidenceTexts: Readonly<Record<Evidence, { has: string; lacks: string }>> = {
  verified: {
    has: "it has been through the vote, and passed the verification in the sandbox",
    lacks: "the gate",
  },
  elected: {
    has: "it has been through the vote",
    lacks: "the verification of this commit, and the gate",
  },
  tried: {
    has: "the existing tests that it affects were run on it in the sandbox",
    lacks: "a won vote, the verification and the gate",
  },
  refuted: {
    has: "it was accepted as a solution, and failed a later check",
    lacks: "a fix for that failure, the verification and the gate",
  },
  refused: {
    has: "only that its edits apply, and that no red flag refuses them",
    lacks: "passing checks, a won vote, the verification and the gate",
  },
  untried: {
    has: "only that its edits apply, and that no red flag refuses them",
    lacks: "a finished run of its tests by Quorum, a won vote, the verification and the gate",
  },
};

/** `verified`, `verified but for a doubt` or `an unverified draft`. */
function standingOf(run: Run, { parts }: Pick<PushedResult, "parts">): string {
  if (parts.some(({ evidence }) => evidence !== "verified")) return "an unverified draft";
  const hasDoubt = parts.some(({ flags }) => flags.length > 0) || gatheredDoubts(run).length > 0;
  return hasDoubt ? "verified but for a doubt" : "verified";
}

/** A label and its words, which are not escaped. */
type Fact = readonly [string, string];

function factsOf(run: Run, { unit, evidence, fault, flags }: DeliveredPart): readonly Fact[] {
  const { has, lacks } = evidenceTexts[evidence];
  const isUntried = evidence === "tried" && !usesSandbox(run);
  const doubts = flags.map(
    (id) => flagMeanings([id], undefined)[0]?.slice(2) ?? `the red flag \`${id}\``,
  );
  return [
    ["Evidence", isUntried ? evidenceTexts.untried.has : has],
    ...(fault === undefined ? [] : [["Found against it", readableCause(fault)] as const]),
    ...doubts.slice(0, 5).map((doubt) => ["Doubt", doubt] as const),
    ["Missing", lacks],
    ...budgetFacts(run, unit),
  ];
}

function budgetFacts(run: Run, unit: number | null): readonly Fact[] {
  const sentences = [...describeBudgetStop(run, unit), ...savingsOf(run)];
  return sentences.length === 0 ? [] : [["Budget", sentences.join(" ")]];
}

/** How far an election got before the budget stopped it. */
function describeBudgetStop(run: Run, unit: number | null): readonly string[] {
  if (unit === null) return [];
  const state = run.units[unit];
  const phase = state && unpausedPhaseOf(state);
  if (phase?.kind !== "voting" || blockingBudget(run) === null) return [];
  const step = activeRevisionOf(run, unit) ? "a correction was made" : "it was examined";
  const reached =
    examinedPatches(phase.election).length > 0
      ? "It was examined, and the budget ended before the vote was decided."
      : `The budget ended before ${step}.`;
  return [reached];
}

const mergedText = (run: Run, merged: number): string =>
  `${merged} of ${many(run.plan.units.length, "unit")}, elected, verified and merged by the gate`;

function partName(run: Run, { unit }: DeliveredPart): string {
  if (unit === null) return "The whole issue";
  const { id = "", title = "" } = run.plan.units[unit] ?? {};
  return `${id} “${flat(title, 80)}”`;
}

/** The units that the draft has nothing of. */
const absentCount = (run: Run, { parts }: PushedResult): number =>
  parts[0]?.unit === null ? 0 : run.plan.units.length - run.merged - parts.length;

function headingOf(run: Run, draft: PushedResult): string {
  const absent = absentCount(run, draft);
  const rest = absent > 0 ? `, and lacks ${absent} of ${many(run.plan.units.length, "unit")}` : "";
  return `${standingOf(run, draft)}${rest}`;
}

/** The draft for a terminal. The cause of the halt stands above it. */
export function draftText(run: Run, draft: PushedResult): string {
  const isNamed = run.plan.units.length > 1;
  const parts = draft.parts.flatMap((part) => [
    ...(isNamed ? [`  ${partName(run, part)}`] : []),
    ...factsOf(run, part).map(
      ([label, words]) => `${isNamed ? "    " : "  "}${label}: ${flat(words, 500)}`,
    ),
  ]);
  return [
    `The best result so far is on the branch ${draftBranch(run.started)}. ` +
      `It is ${headingOf(run, draft)}.`,
    ...(draft.merged > 0 ? [`  ${mergedText(run, draft.merged)}`] : []),
    ...parts,
  ].join("\n");
}

/** The same for a unit that is on its own branch, and has not passed the gate. */
export function pushedText(run: Run, unit: number, branch: string): readonly string[] {
  const state = run.units[unit];
  const best = state?.phase.kind === "elected" ? bestResultOf(state, unitContext(run, unit)) : null;
  if (best?.evidence !== "verified" || state?.manual) return [];
  const doubts = verdictOf(run, unit)
    .conditions.filter(needsPerson)
    .map(({ detail }) => detail);
  const standing =
    doubts.length === 0 ? "verified" : `verified but for a doubt: ${flat(doubts.join("; "), 300)}`;
  const name = partName(run, { ...best, unit });
  return [`The result of ${name} is on the branch ${branch}. It is ${standing}.`];
}

/** Why the run has halted; empty if it has resumed since. */
function haltCauses(run: Run): readonly string[] {
  const asked = allQuestions(run).map(({ question }) => `a question is open: ${question.text}`);
  if (["blocked", "stopped", "failed"].includes(run.phase.kind)) {
    return [headlineOf(run).doing, ...asked];
  }
  const causes = run.active.flatMap((i) => {
    const phase = run.units[i]?.phase;
    return phase?.kind === "blocked" && !phase.question ? readableCause(phase.cause) : [];
  });
  return [...causes, ...asked];
}

const subjectOf = (run: Run, max: number): string =>
  plainIn(run, run.started.issue.title, max) || `Issue ${run.started.issue.number}`;

/** It closes no issue, and its title marks it where a repository has no draft pull requests. */
export function draftPull(run: Run, draft: PushedResult) {
  const { issue, run: id } = run.started;
  const branch = draftBranch(run.started);
  const blocks = draft.parts.map((part) =>
    [
      run.plan.units.length > 1 ? `### ${prose(partName(run, part))}` : "",
      part.summary === undefined ? "" : prose(part.summary, 1200),
      factsOf(run, part)
        .map(([label, words]) => `- **${label}:** ${sentence(words, 600)}`)
        .join("\n"),
    ]
      .filter((text) => text !== "")
      .join("\n\n"),
  );
  const causes = haltCauses(run).slice(0, 3);
  const byQuorum =
    run.phase.kind === "failed"
      ? `- **Start a new run** with \`/quorum run\` on #${issue.number}, because this one cannot ` +
        "continue. A new run neither uses nor closes this draft."
      : `- **Let Quorum continue.** Its comment on #${issue.number} says how. It closes this ` +
        "draft when a verified pull request takes its place. A new run leaves it open.";
  const body = [
    `**This is the best result so far for #${issue.number}. It is ${headingOf(run, draft)}.** ` +
      "Quorum does not merge it, and `quorum/gate` does not pass on it.",
    ...causes.map((cause) => `**Why it went no further:** ${sentence(cause, 600)}`),
    ...(draft.merged > 0 ? [`It has ${mergedText(run, draft.merged)}.`] : []),
    ...doubtsMarkdown(gatheredDoubts(run)),
    ...fitLines(blocks, 30_000, (left) => `… and ${many(left, "more unit")}.`),
    "### What you can do",
    `${byQuorum}\n` +
      "- **Finish it yourself.** Review it like anybody's unfinished work, and continue on a " +
      `branch of your own: ${code(`git fetch origin ${branch}`)}, then ` +
      "`git switch -c my-branch FETCH_HEAD`.\n" +
      "- **Close it.** This run then opens no other draft.",
    `Run ${id}.`,
  ];
  return { title: `Draft: ${subjectOf(run, 120)}`, body: body.join("\n\n") };
}

export const draftGate = {
  title: "A draft does not pass the gate",
  summary:
    "This commit is the best result of a run that has halted. Its pull request says which " +
    "evidence it has, and what is missing.",
} as const;

/** It says nothing that changes with the run's state, so that a repeated commit is the same. */
export const draftCommitMessage = (run: Run): string =>
  [
    conventionalTitleOf(run, subjectOf(run, 120)) ?? subjectOf(run, 72),
    "This is a draft by Quorum. It has not passed the gate.",
    [`Quorum-Run: ${run.started.run}`, ...creditsOf(run)].join("\n"),
  ].join("\n\n");

export function replacedNote(run: Run): string {
  const { delivery: draft, units, started } = run;
  const final = finalNumberOf(run);
  const own = units.flatMap(({ pull }, i) =>
    draft?.parts.some(({ unit }) => (unit ?? i) === i) ? (pull ?? []) : [],
  );
  const pulls = (final ? [final] : own).map((pull) => `#${pull}`).join(", ");
  return pulls === ""
    ? `This draft is out of date: see #${started.issue.number}.`
    : `The run has continued, and its work is now in ${pulls}.`;
}

/** Why a result is on no branch, not escaped; null if there is no such result. */
export function undeliveredText(run: Run): string | null {
  const failure = deliveryFailureOf(run);
  if (failure !== null) return `The best result so far could not be delivered: ${failure}`;
  const held = heldBackResults(run).find((one) => !isTestedEnough(run, one));
  if (held === undefined) return null;
  return (
    "The best answer was not pushed, because it has not passed in the sandbox and CI would run " +
    `it. It lacks ${evidenceTexts[held.evidence].lacks}. ` +
    "The operator can allow such a push with `QUORUM_PUSH_UNVERIFIED=1`"
  );
}

/** One line for the status comment and for notices. */
export function draftLink(run: Run): readonly string[] {
  const draft = currentDeliveryOf(run);
  if (draft === null) return [];
  return [`**Best result so far:** #${draft.pull ?? ""}, which is ${standingOf(run, draft)}.`];
}

export function draftMarkdown(run: Run): readonly string[] {
  const undelivered = undeliveredText(run);
  return [...draftLink(run), ...(undelivered === null ? [] : [sentence(undelivered, 600)])];
}
