// The replies to reviewers, and what the status comment says about their remarks.
import type { Wording } from "../ci/ci-passed-or-failed.ts";
import { shortSha } from "../kernel.ts";
import { watchedPull } from "../pull-request/ready-for-review.ts";
import { finalNumberOf, isFinalMerged, isSingle } from "../pull-request/state.ts";
import { readableCause } from "../report/blocked.ts";
import { code, mentionOf, neutral, plainIn, prose, sentence } from "../report/markdown.ts";
import { many } from "../report/numbers.ts";
import { isOver, type Run } from "../run/state.ts";
import { answersText } from "../decisions/report/understood.ts";
import { decisionsOnPull } from "../decisions/run/listed.ts";
import { offersFinishedParts } from "../pull-request/offer.ts";
import { answersNotedIn, wordingIn, type Remark } from "./prompts.ts";
import {
  isUnmet,
  type Receipt,
  type RemarkEvent,
  type RemarkRound,
  type RoundOutcome,
} from "./run/remarks.ts";
import { fixablePulls } from "./run/rounds.ts";

export const replyMarker = ({ key }: Pick<Remark, "key">): string => `<!-- quorum:reply ${key} -->`;

export const receiptText = ({ by }: Receipt): string =>
  `${mentionOf(by)} Quorum has your review. The result follows here, and the gate waits for it.`;

/** The answers to decisions that a new commit carries out; empty if the remark gave none. */
function carriedOutText(run: Run, remark: Remark, { kind, notes }: RoundOutcome): string {
  if (kind !== "pushed") return "";
  const { pull } = run.remarks?.rounds.find(({ remarks }) => remarks.includes(remark)) ?? {};
  return answersText(remark.answers ?? answersNotedIn(notes, remark), decisionsOnPull(run, pull));
}

export const reviewAgainText = ({ by }: Remark): string =>
  `${mentionOf(by)} Please review again: your request for changes still holds the gate.`;

/** The winner's note on the remark, then what its edits show. Null where no reply is due. */
export function remarkReply(run: Run, remark: Remark, outcome: RoundOutcome): string | null {
  const carriedOut = carriedOutText(run, remark, outcome);
  const round = run.remarks?.rounds.find(({ remarks }) => remarks.includes(remark));
  // The status comment shows the effect of a command on the issue.
  const isInStatus = remark.commandOn === run.started.issue.number && outcome.kind === "pushed";
  if (isInStatus && !carriedOut && !round?.wasUnmet) return null;
  const isHeld = round !== undefined && isUnmet(round) && isOpenPull(run, round.pull);
  const note = outcome.notes[remark.key];
  const said =
    remark.answers?.map(({ answer }) => answer).join(" ") ?? remark.summary ?? remark.text;
  const whose = remark.summary ? `Request by ${remark.by}` : remark.by;
  const quote = `> ${neutral(whose, 60)}: ${neutral(said, 160)}`;
  const wording = requestedWording(run, remark, outcome);
  const isLate = outcome.kind === "declined" && isFinalMerged(run) && !remark.answers;
  const effects = [
    wording?.title && "The title is changed.",
    wording?.addition && "The description has a new paragraph.",
    isLate && "Nothing was changed: the pull request was merged first. Open an issue for this.",
    !isLate && !(wording && outcome.kind === "unchanged") && outcomeText(remark, outcome),
    outcome.kind === "pushed" &&
      !note &&
      remark.thread &&
      "The agent left no note on this comment.",
    remark.isCut && "The comment was too long to read whole: send its end again.",
  ];
  const where = run.started.followsUp ? " in the follow-up" : "";
  const done = `${mentionOf(remark.by)} Carried out${where}`;
  const parts = [
    // A list of answers was said back already, so its first line is enough.
    remark.answers && carriedOut
      ? `${done}: ${carriedOut.split("\n")[0]}`
      : !remark.thread && quote,
    note && sentence(note, 600),
    !remark.answers && carriedOut && `Recorded as your decision: ${carriedOut}`,
    effects.filter(Boolean).join(" "),
    isHeld && `The gate waits for this request. ${unmetAsk(run, round)}`,
    remark.answers &&
      !isHeld &&
      outcome.kind === "declined" &&
      "After a merge, repeat the answer with `/quorum choose` to get a follow-up.",
  ];
  return [replyMarker(remark), ...parts].filter(Boolean).join("\n\n");
}

/** The words may refer to the run's issue and those that the person named, but close none. */
export function requestedWording(
  run: Run,
  remark: Remark,
  { notes }: RoundOutcome,
): Wording | null {
  const { title, addition } = wordingIn(notes, remark);
  if (!title && !addition) return null;
  const restore = (text: string) => withReferences(text, run, remark.text.match(/#\d+/gu) ?? []);
  return {
    ...(title && { title: restore(plainIn(run, title, 120)) }),
    ...(addition && { addition: restore(prose(addition, 600)) }),
  };
}

/** Lets a text that was made safe refer to the run's issue again, and to the `others`. */
export function withReferences(text: string, run: Run, others: readonly string[]): string {
  const known = new Set([`#${run.started.issue.number}`, ...others]);
  return text.replace(brokenReference, (all, n: string) => (known.has(`#${n}`) ? `#${n}` : all));
}

const brokenReference =
  /(?<!(?:close[sd]?|fix(?:e[sd])?|resolve[sd]?)[\s:]*|\w)#(?: |&#8203;)(\d+)/giu;

function outcomeText({ thread, key, summary }: Remark, outcome: RoundOutcome): string {
  switch (outcome.kind) {
    case "pushed": {
      const { head, paths } = outcome;
      const listed = paths.slice(0, 5).map((path) => code(path, 120));
      const more = paths.length > 5 ? ` and ${many(paths.length - 5, "more file")}` : "";
      const left = thread && !paths.includes(thread.path) ? `, not ${code(thread.path, 120)}` : "";
      return `The new commit ${shortSha(head)} changes ${listed.join(", ")}${more}${left}.`;
    }
    case "unchanged":
      // A demand that came during the work is often in the patch already.
      if (summary && key in outcome.notes) return "There is no further commit for this.";
      return key in outcome.notes
        ? "Nothing was changed."
        : "Nothing was changed: the agents voted to keep the code as it is, and gave no reason.";
    case "declined":
    case "blocked": {
      // A test's output follows the first line, and the status has that.
      const [cause = ""] = readableCause(outcome.because).split("\n");
      return `Nothing was changed: ${sentence(cause, 400)}`;
    }
  }
}

/** The answers to a backlog's early decisions come before its final pull request has a number. */
const isOnFinal = (run: Run, pull: number): boolean =>
  pull === finalNumberOf(run) || (pull === 0 && run.started.backlog !== undefined);

const nameOfPull = (pull: number): string => (pull ? `#${pull}` : "the final pull request");

export const isOpenPull = (run: Run, pull: number): boolean =>
  !isOver(run) && (isOnFinal(run, pull) || run.active.some((i) => run.units[i]?.pull === pull));

/** What a person can do about an unmet request. No poll reads the reviews of a blocked unit. */
export function unmetAsk(run: Run, { pull, state }: RemarkRound): string {
  const isBlocked = state !== "unmet";
  const isPolled = !isBlocked || watchedPull(run) === pull;
  const unit = pull === finalNumberOf(run) ? undefined : run.units.find((one) => one.pull === pull);
  const mayFix = fixablePulls(run).includes(pull) && !unit?.manual && !unit?.child;
  return [
    isBlocked && "`/quorum retry` tries again.",
    mayFix && "`/quorum fix` takes other words, and `/quorum fix never mind` withdraws it.",
    isPolled && `To go on without it, approve ${nameOfPull(pull)}.`,
  ]
    .filter(Boolean)
    .join(" ");
}

/** The newest rounds; empty before the first. */
export function remarkList({ remarks }: Run): readonly string[] {
  const lines = (remarks?.rounds ?? []).slice(-10).map(({ pull, remarks: all, outcome }) => {
    const by = neutral([...new Set(all.map((one) => one.by))].join(", "), 120);
    const comments = many(all.length, "comment");
    return `- ${comments} by ${by} about ${nameOfPull(pull)}: ${roundStateText(outcome)}`;
  });
  return lines.length === 0 ? [] : [["**Reviews:**", ...lines].join("\n")];
}

function roundStateText(outcome: RoundOutcome | undefined): string {
  if (!outcome) return "a new attempt is in progress";
  return outcome.kind === "pushed" ? `new commit ${shortSha(outcome.head)}` : "nothing was changed";
}

/** What to tell a reviewer whose words no poll will read now; null if one will. */
export function unreadReviewText(run: Run | null, pull: number): string | null {
  const parent = run && isOver(run) && run.started.parent;
  if (parent) {
    return (
      "Nothing was done: this part is finished. " +
      `Ask on #${parent.root ?? parent.issue}, or on its final pull request.`
    );
  }
  if (!run || run.started.check || isOver(run)) {
    return "Nothing was done: no run works on this pull request. Open an issue for a change.";
  }
  const phase = run.units.find((one) => one.pull === pull)?.phase.kind;
  const isFinal = pull === finalNumberOf(run) || isSingle(run);
  if (!isFinal && (phase ?? "merged") === "merged") {
    return "Nothing was done: Quorum no longer changes this pull request. Ask on the final one.";
  }
  const isHalted =
    run.phase.kind === "stopped" ||
    offersFinishedParts(run) ||
    (!isFinal && (phase === "blocked" || run.phase.kind === "blocked"));
  return isHalted ? "The run has halted. Quorum will work on this after `/quorum retry`." : null;
}

/** Why `/quorum fix` does not apply; null if it does. */
export function fixProblem(run: Run, pull: number | undefined): string | null {
  const open = fixablePulls(run);
  if (pull === undefined ? open.length === 1 : open.includes(pull)) return null;
  if (open.length > 0) {
    const listed = open.map((one) => `#${one}`).join(" or ");
    return `Nothing was done: write the command on the pull request to change, ${listed}.`;
  }
  return run.phase.kind === "stopped"
    ? "Nothing was done: the run is stopped. `/quorum retry` resumes it."
    : "Nothing was done: the run has no open pull request that Quorum could change.";
}

/** The line for a terminal or a workflow job's log. */
export const remarkLine = (event: RemarkEvent): string | null =>
  event.kind === "remarksRead" && event.remarks.length > 0
    ? `${many(event.remarks.length, "review comment")} on pull request #${event.pull}`
    : null;
