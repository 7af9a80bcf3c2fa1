// The check run `quorum/gate` in words: the verdict as a title, every condition as a line, the
// meaning of red flags, and the buttons.
import { advisoryList } from "../../features/new-packages/report.ts";
import { unmetAsk } from "../review-comments/report.ts";
import { unmetRounds } from "../review-comments/run/remarks.ts";
import type { Winner } from "../election/outcome.ts";
import { reasonsOf } from "../red-flags/doubts.ts";
import { canRetry } from "../report/command-replies.ts";
import { doubtsMarkdown, lineBullet, meaningOf } from "../report/doubts.ts";
import { code, fitLines, flat, neutral } from "../report/markdown.ts";
import { scoreText } from "../report/numbers.ts";
import { approvalAsk, unstartedNote } from "../report/workflow-token-notes.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type UnitState } from "../run/unit/state.ts";
import { awaitedChildDoubts, defersDoubts, doubtsOfUnit, finalDoubtsOf } from "./doubts.ts";
import { conclusionOf, needsApproval, type GateCondition, type GateVerdict } from "./gate.ts";
import type { GateConclusion } from "./posted-gate.ts";
import { pullRequestOf, verdictOf } from "./record.ts";
import type { PullPlace, PullRequest } from "./state.ts";

const titleMax = 60;

const marks: Readonly<Record<GateCondition["state"], string>> = {
  holds: "✅",
  waits: "⏳",
  asks: "⏳",
  unknown: "❔",
  fails: "❌",
};

/**
 * @param conclusion of a halted unit, which is not its verdict's.
 * @returns `title` in at most 60 characters without markdown, `summary` in markdown.
 */
export function gateCheck(
  run: Run,
  place: PullPlace,
  conclusion: GateConclusion = conclusionOf(verdictOf(run, place)),
) {
  const isUnit = place !== "final";
  const words = (isUnit && haltWords(run, place)) || verdictWords(run, place);
  if (conclusion !== "pending")
    return {
      status: "completed",
      conclusion,
      ...words,
      buttons: isUnit ? buttonsOf(run, place) : [],
    } as const;
  // A workflow token's check joins CI's check suite, which stays open while the check runs.
  return run.started.workflowToken
    ? ({ status: "completed", conclusion: "action_required", ...words } as const)
    : ({ status: "in_progress", conclusion: null, ...words } as const);
}

/** Ends a gate that still waits on an earlier commit. */
export const replacedGate = {
  status: "completed",
  conclusion: "cancelled",
  title: "A later commit has replaced this one",
  summary: "The pull request's newest commit has the current gate.",
} as const;

interface CheckText {
  readonly title: string;
  readonly summary: string;
}

function haltWords({ phase, units }: Run, i: number): CheckText | null {
  const halt = phase.kind === "stopped" ? phase : units[i]?.phase;
  if (halt?.kind !== "stopped" && halt?.kind !== "blocked") return null;
  const word = halt.kind === "stopped" ? "Stopped" : "Blocked";
  const next = "Comment `/quorum retry` on the issue to continue, or `/quorum why` for details.";
  return {
    title: flat(`${word}: ${halt.cause}`, titleMax),
    summary: `${word}: ${neutral(halt.cause, 2000)}\n\n${next}`,
  };
}

function verdictWords(run: Run, place: PullPlace): CheckText {
  const pull = pullRequestOf(run, place);
  const verdict = verdictOf(run, place, pull);
  const lines = verdict.conditions.map((one) => {
    const detail = one.detail && `: ${neutral(one.detail, one.kind === "problem" ? 2000 : 500)}`;
    const fix = fixOf(one, pull, run);
    return `- ${marks[one.state]} ${one.name}${detail}${fix ? `. ${fix}` : ""}`;
  });
  const won = place === "final" ? null : winnerOf(run.units[place]);
  const summary = [
    lines.join("\n"),
    ...(place === "final" ? finalNotes(run) : unitNotes(run, place)),
    ...unstartedNote(run),
    ...(won && place !== "final"
      ? [`Votes, for–against: ${scoreText(won)}.`, ...flagMeanings(won.flags, run.units[place])]
      : []),
    ...lastWords[verdict.kind],
  ];
  return { title: flat(titleOf(verdict, won), titleMax), summary: summary.join("\n\n") };
}

const seeWhy = "Comment `/quorum why` on the issue to see what the run is waiting for.";
const lastWords = {
  open: [],
  waiting: [seeWhy],
  shut: [seeWhy],
};

function unitNotes(run: Run, i: number): readonly string[] {
  const left = defersDoubts(run, i) ? reasonsOf(doubtsOfUnit(run, i)).join("; ") : "";
  return [
    ...(left === "" ? [] : [`Left for the review of the whole change: ${neutral(left, 2000)}.`]),
    ...doubtsMarkdown(awaitedChildDoubts(run, i)),
    ...advisoryList(run, i),
  ];
}

function finalNotes(run: Run): readonly string[] {
  const waiver = run.features.measurements?.passedBy;
  return [
    ...doubtsMarkdown(finalDoubtsOf(run)),
    ...(waiver ? [`${neutral(waiver, 40)} waived a threshold that this commit misses.`] : []),
  ];
}

function titleOf({ kind, conditions }: GateVerdict, won: Winner | null): string {
  const unmet = conditions.filter(({ state }) => state !== "holds");
  // People need not wait for CI, so the title names what they must do.
  const asked =
    kind === "waiting" && unmet[0]?.kind !== "work"
      ? unmet.filter(({ state }) => state === "asks")
      : [];
  const first =
    asked.find((one) => one.kind !== "ci") ??
    asked[0] ??
    unmet.find(({ state }) => state !== "unknown") ??
    unmet[0];
  if (kind === "shut") return `Blocked: ${unmet.find(({ state }) => state === "fails")?.detail}`;
  if (first) return `Waiting: ${awaitedText(first)}`;
  const votes = won ? `, votes ${scoreText(won)}` : "";
  return `Passed: ${conditions.length} conditions met${votes}`;
}

function awaitedText({ kind, name, state, detail }: GateCondition): string {
  if (state === "unknown") return "not fully verified, so it needs an approval";
  if (kind === "reviews") return state === "asks" ? "a review requests changes" : "the reviews";
  if (kind === "requests") return "a requested change is not made";
  return kind === "work" ? detail : kind === "verified" ? "the sandbox" : name;
}

/** What a person can do about a condition; null if nothing. */
function fixOf({ kind, state }: GateCondition, { number, ci }: PullRequest, run: Run) {
  // GitHub holds all CI that a workflow's token triggers, so that is known without a poll.
  const isHeld = state === "asks" || (state === "waits" && !ci && run.started.workflowToken);
  if (kind === "ci" && isHeld)
    return approvalAsk(run, number, ci?.unapproved ?? [{ name: "CI", url: null }]);
  if (kind === "evidence" && state === "fails")
    return "Set `test:` in .github/quorum.yml where a sandbox runs, or add a CI workflow.";
  if (state === "unknown") return unknownAsk(kind, run);
  if (state !== "asks") return null;
  if (kind === "reviews") return `Dismiss the review, or approve.${withoutJobHint(run)}`;
  const [unmet] = unmetRounds(run, number);
  if (kind === "requests" && unmet) return unmetAsk(run, unmet);
  if (kind === "required") return "Comment `/quorum retry`.";
  return `Approve the pull request${kind === "waivable" ? " to accept the result" : ""}.`;
}

function unknownAsk(kind: GateCondition["kind"], { phase }: Run): string {
  if (kind === "evidence") return "Review the pull request, and approve it to vouch for it.";
  const resume = phase.kind === "stopped" ? "Comment `/quorum retry`" : "Run CI again";
  return `${resume}, or approve the pull request now to merge without it.`;
}

/** An older workflow gets no job for a dismissal, and none gets one for a bot's review. */
export const withoutJobHint = ({ started }: Run): string =>
  started.workflowToken ? " If that starts no job, comment `/quorum status`." : "";

/**
 * A bullet on what each flag of a winner means, with the unit's lines that raised it.
 * @param show makes a path or a line of code inert where the text is shown.
 */
export function flagMeanings(
  flags: readonly string[],
  state?: UnitState,
  show: (text: string) => string = code,
): readonly string[] {
  const all = [winnerOf(state), state?.manual].flatMap((one) => one?.flagged ?? []);
  return [...new Set(flags)].flatMap((id) => {
    const meaning = meaningOf(id);
    const own = all.filter((one) => one.id === id);
    const lines = own.map((one) => lineBullet(one, show));
    const shown = fitLines(lines, 700, (left) => `  - … and ${left} more`);
    return meaning === undefined ? [] : [meaning, ...shown].join("\n");
  });
}

/** One line on the flags that elected code carries; null when it carries none. */
export function flagLine(run: Run): string | null {
  const ids = run.units.flatMap(({ phase }) =>
    "won" in phase && phase.won ? [...phase.won.flags, ...phase.won.warned] : [],
  );
  const words = [...new Set(ids)].slice(0, 8).map((id) => neutral(id, 40));
  return words.length === 0 ? null : `red flags on elected code: ${words.join(", ")}`;
}

/** The gate on commits that it does not judge, where a branch rule requires it all the same. */
export const unjudgedGates = {
  foreign: {
    conclusion: "neutral",
    title: "Not a pull request from Quorum",
    summary:
      "A branch rule requires this check, but Quorum only judges its own pull requests. " +
      "It did not verify this commit, and does not block it.",
  },
  unverified: {
    conclusion: "action_required",
    title: "Quorum did not verify this commit",
    summary:
      "The run that opened this pull request is over, and Quorum did not verify this commit. " +
      "Comment `/quorum run` on the issue for a new run. Or bring the change onto a branch of " +
      "your own with `git merge --squash`, and open a pull request from that.",
  },
} as const;

// The buttons of a unit's gate. Each stands for the command of its name.

/** Source: GitHub docs, "Create a check run": at most 3, of at most 20, 40 and 20 characters. */
export interface Button {
  readonly label: string;
  readonly description: string;
  readonly identifier: string;
}

const buttons = {
  approve: { label: "Approve", description: "Approve exactly this commit" },
  retry: { label: "Retry", description: "Resume the blocked or stopped run" },
  stop: { label: "Stop", description: "Stop the whole run until you retry" },
} as const;

export type ButtonVerb = keyof typeof buttons;

const verbs: readonly ButtonVerb[] = ["approve", "retry", "stop"];

/**
 * The buttons that apply now. GitHub's webhook has no time, so identifiers carry the revision: it
 * tells a later press of the same button from a replay.
 */
function buttonsOf(run: Run, i: number): readonly Button[] {
  const isStopped = run.phase.kind === "stopped";
  const isElected = run.units[i]?.phase.kind === "elected";
  // Nothing updates a gate that has passed, so its buttons would outlast the run.
  if (!isStopped && isElected && conclusionOf(verdictOf(run, i)) === "success") return [];
  const applies = {
    approve: !isStopped && isElected && verdictOf(run, i).conditions.some(needsApproval),
    retry: (isStopped || !isElected) && canRetry(run),
    stop: !isStopped,
  };
  return verbs
    .filter((verb) => applies[verb])
    .map((verb) => ({ ...buttons[verb], identifier: `${verb}:${run.status.revision}` }));
}

/** Null for an identifier that is not one of Quorum's. */
export const parseButton = (identifier: string): ButtonVerb | null =>
  verbs.find((verb) => verb === identifier.split(":")[0]) ?? null;
