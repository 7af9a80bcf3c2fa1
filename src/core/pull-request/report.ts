// The check run `quorum/gate` in words: the verdict as a title, every condition as a line, the
// meaning of red flags, and the buttons.
import { advisoryList } from "../../features/new-packages/report.ts";
import type { Winner } from "../election/outcome.ts";
import { unreachable } from "../kernel.ts";
import { reasonsOf } from "../red-flags/doubts.ts";
import { canRetry } from "../report/command-replies.ts";
import { doubtsMarkdown, lineBullet, meaningOf } from "../report/doubts.ts";
import { code, fitLines, flat, neutral } from "../report/markdown.ts";
import { scoreText } from "../report/numbers.ts";
import { approvalAsk, unstartedNote } from "../report/workflow-token-notes.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type UnitState } from "../run/unit/state.ts";
import { awaitedChildDoubts, defersDoubts, doubtsOfUnit } from "./doubts.ts";
import {
  conclusionOf,
  conditionNames,
  needsApproval,
  needsPerson,
  type GateCondition,
  type GateVerdict,
} from "./gate.ts";
import { pullRequestOf, verdictOf } from "./record.ts";

const titleMax = 60;

const marks: Readonly<Record<GateCondition["state"], string>> = {
  holds: "✅",
  waits: "⏳",
  asks: "⏳",
  unknown: "❔",
  fails: "❌",
};

/** @returns `title` in at most 60 characters without markdown, `summary` in markdown. */
export function gateCheck(run: Run, i: number) {
  return { ...(haltWords(run, i) ?? verdictWords(run, i)), buttons: buttonsOf(run, i) };
}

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

function verdictWords(run: Run, i: number): CheckText {
  const verdict = verdictOf(run, i);
  const won = winnerOf(run.units[i]);
  const lines = verdict.conditions.map((c) => {
    const detail = c.detail === "" ? "" : `: ${neutral(c.detail, 500)}`;
    const { number, ci } = pullRequestOf(run, i);
    const asked =
      c.kind === "ci" && needsPerson(c) && `. ${approvalAsk(run, number, ci?.unapproved ?? [])}`;
    const fix = c.state === "holds" ? "" : asked || fixOf(c);
    return `- ${marks[c.state]} ${conditionNames[c.kind]}${detail}${fix}`;
  });
  const left = defersDoubts(run, i) ? reasonsOf(doubtsOfUnit(run, i)).join("; ") : "";
  const summary = [
    lines.join("\n"),
    ...(left === "" ? [] : [`Left for the review of the whole change: ${neutral(left, 2000)}.`]),
    ...doubtsMarkdown(awaitedChildDoubts(run, i)),
    ...advisoryList(run, i),
    ...unstartedNote(run),
    ...(won
      ? [`Votes, for–against: ${scoreText(won)}.`, ...flagMeanings(won.flags, run.units[i])]
      : []),
    ...(verdict.kind === "open"
      ? []
      : ["Comment `/quorum why` on the issue to see what the run is waiting for."]),
  ];
  return { title: flat(titleOf(verdict, won), titleMax), summary: summary.join("\n\n") };
}

function titleOf(verdict: GateVerdict, won: Winner | null): string {
  // The check is not posted again when CI ends, so a waiting one names what a person must do.
  const needed = verdict.kind === "waiting" ? verdict.conditions.filter(needsPerson) : [];
  const asked = needed.find((c) => c.kind !== "ci") ?? needed[0];
  const open = asked ?? verdict.conditions.find((c) => c.state !== "holds");
  const name = open ? conditionNames[open.kind] : null;
  const votes = won ? `, votes ${scoreText(won)}` : "";
  switch (verdict.kind) {
    case "open":
      return `Passed: ${verdict.conditions.length} conditions met${votes}`;
    case "waiting":
      return `Waiting: ${name ?? "nothing to merge yet"}`;
    case "shut":
      return `Blocked: ${name}: ${open?.detail}`;
    case "neutral":
      return "Not fully verified";
  }
}

/** What a person can do about a condition that does not hold. */
function fixOf(condition: GateCondition): string {
  switch (condition.kind) {
    case "approval":
    case "acceptance":
      return ". Approve the pull request.";
    case "measures":
      return needsPerson(condition) ? ". Approve the pull request to accept the result." : "";
    case "evidence":
      return ". Set `test:` in .github/quorum.yml where a sandbox runs, or add a CI workflow.";
    case "reviews":
      return needsPerson(condition) ? ". Dismiss the review, or approve." : "";
    case "ci":
      return condition.state === "fails" ? ". Quorum will make a new attempt." : "";
    case "problem":
    case "work":
    case "current":
    case "verified":
    case "proofs":
      return "";
    default:
      return unreachable(condition.kind);
  }
}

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
export const neutralGates = {
  foreign: {
    title: "Not a pull request from Quorum",
    summary:
      "A branch rule requires this check, but Quorum only judges its own pull requests. " +
      "It did not verify this commit, and does not block it.",
  },
  unverified: {
    title: "Quorum did not verify this commit",
    summary:
      "The run that opened this pull request is over, and Quorum did not verify this commit. " +
      "Rely on your CI and your review.",
  },
} as const satisfies Record<string, CheckText>;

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
    .map((verb) => ({ ...buttons[verb], identifier: `${verb}:${run.revision}` }));
}

/** Null for an identifier that is not one of Quorum's. */
export const parseButton = (identifier: string): ButtonVerb | null =>
  verbs.find((verb) => verb === identifier.split(":")[0]) ?? null;
