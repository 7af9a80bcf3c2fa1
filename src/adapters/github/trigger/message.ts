// Hands a run what a comment says besides its commands, with the words of others that it points at.
import { addresseeOf, mayNamePerson, quotedRequestIn } from "../../../core/command/addressee.ts";
import { isAboutCommand, linesOf, parseComment, startsRunIn } from "../../../core/command/parse.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { RunId } from "../../../core/run/names.ts";
import { isOver } from "../../../core/run/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import { sanitize } from "../../../core/text/sanitize.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { redactWritten } from "../../../engine/secrets.ts";
import { isSmallTalk, wishIn } from "../../../core/messages/model/fixed-rules.ts";
import type { MessageWords } from "../../../core/messages/model/message.ts";
import { heldReply } from "../../../core/messages/report.ts";
import { isHeld } from "../../../core/messages/run/transitions.ts";
import type { CommentOutcome } from "./reply.ts";
import type { TriggerContext } from "./start.ts";

export type CommentWords = Pick<MessageWords, "text" | "isAddressed" | "source">;

/** Null where the text alone shows that it asks nothing of Quorum beyond its commands. */
export function wordsIn(
  { body, app }: Pick<CommentOutcome, "body" | "app">,
  parsed = parseComment(body, app),
): CommentWords | null {
  // A new run reads the whole comment with its issue.
  if (startsRunIn(body, app)) return null;
  const { commands, rest: all, qualifiesApproval } = parsed;
  // A comment with a command is for Quorum, even if one of its lines is for a colleague.
  const isMixed =
    commands.length > 0 && !qualifiesApproval && addresseeOf(all, app) === "colleague";
  const rest = all
    .split("\n")
    .filter((line) => !isMixed || addresseeOf(line, app) !== "colleague")
    .join("\n");
  const addressee = qualifiesApproval || isAboutCommand(rest) ? "anybody" : addresseeOf(rest, app);
  const { own, quote } = splitQuote(rest);
  const text = redactWritten(sanitize(own).text).trim();
  const pointsAtQuote =
    addressee === "quorum" && quote !== "" && /^[@/]\S+(?: this)?\W*$/u.test(text);
  const mayApprove = commands.length === 0 && wishIn(text, true) !== undefined;
  if (addressee === "colleague" || (isSmallTalk(text) && !mayApprove && !pointsAtQuote))
    return null;
  // "Go ahead" above `/quorum approve` only repeats it.
  const repeats = (verb: string): boolean => verb === wishIn(text, false);
  if (commands.some((one) => one.kind === "command" && repeats(one.command.verb))) return null;
  return { text, isAddressed: addressee === "quorum" || commands.length > 0 };
}

/** Whether a comment has a command, or words that name Quorum as their addressee. */
export const addressesQuorum = (comment: Pick<CommentOutcome, "body" | "app">): boolean =>
  parseComment(comment.body, comment.app).commands.length > 0 ||
  wordsIn(comment)?.isAddressed === true;

/** Whether a comment has a command, or words that a run may have to hear. */
export const concernsQuorum = (comment: Pick<CommentOutcome, "body" | "app">): boolean =>
  parseComment(comment.body, comment.app).commands.length > 0 ||
  wordsIn(comment) !== null ||
  quotedRequestIn(comment.body, comment.app) !== null;

/**
 * Throws OutsideError when it has to be tried again.
 * @param key the same for every delivery of these words.
 * @returns what to tell the person now, which is nothing where the run replies; null if the words
 * turn out to be for nobody.
 */
export async function tellMessage(
  context: TriggerContext,
  comment: CommentOutcome,
  said: CommentWords,
  { run: id, key }: { readonly run: RunId | null; readonly key: string },
): Promise<Result<string, string> | null> {
  const { issue, sender, body } = comment;
  const run = id && (await retryUntilLoaded(() => context.runs.read(id)));
  const isPraise = isSmallTalk(said.text) && wishIn(said.text, true) !== undefined;
  const isAsked =
    run?.phase.kind === "approval" || run?.messages?.at(-1)?.reading?.reply?.endsWith("?");
  if (isPraise && !isAsked) return null;
  const isOpen = run && !isOver(run) && !run.started.check;
  if (!said.isAddressed) {
    const isInIssue = run?.started.issue.comments?.some((one) => one.body === body);
    if (!isOpen || !issue.open || (isInIssue && !isPraise)) return null;
    if (await answersColleague(context, comment)) return null;
  }
  if (!run) return no(issue.isPull ? noRunOnPullText : noRunText);
  const words = { ...said, on: issue.number, ...(isOpen && (await readQuoted(context, comment))) };
  const sent = { at: context.clock.now(), by: sender, key };
  const told = await context.runs.tell(run.started.run, { kind: "messageHeard", ...sent, words });
  // People who talk on a halted run are told so once, unless they may be talking to each other.
  const wasTold = run.messages?.some(
    (one) => !one.reading && one.key !== key && (one.isAddressed || !mayNamePerson(one.text)),
  );
  const isNews = said.isAddressed || !(wasTold || mayNamePerson(said.text));
  if (!told.ok) return told;
  const isOwed =
    isNews && isHeld(run, words) && (said.isAddressed || (await isStillOpen(context, comment)));
  return ok(isOwed ? heldReply(run) : "");
}

/** With "Close with comment", the closing may stop the run before the comment arrives. */
async function isStillOpen(context: TriggerContext, { place, issue }: CommentOutcome) {
  return (await context.issue(place.repository, issue.number))?.state === "open";
}

/** Whether the comment before this one, other bots aside, is a person's question to its author. */
async function answersColleague(context: TriggerContext, comment: CommentOutcome) {
  const { place, issue, commentId, sender, app } = comment;
  const all = await context.threads(place.repository).read(issue.number);
  const last = all.findLast(({ id, isOwn, isBot }) => id < commentId && (isOwn || !isBot));
  if (!last || last.isOwn || addresseeOf(last.body, app) === "quorum") return false;
  const names: readonly string[] = last.body.toLowerCase().match(/(?<=@)[\w-]+/gu) ?? [];
  return last.body.includes("?") && names.includes(sender.login.toLowerCase());
}

/** A comment without its quotations, and those. In a block of code, `>` quotes nothing. */
export function splitQuote(comment: string): { readonly own: string; readonly quote: string } {
  const lines = linesOf(comment);
  const textOf = (isQuote: boolean): string =>
    lines
      .flatMap((one) => (one.isQuote === isQuote ? one.text : []))
      .join("\n")
      .trim();
  return { own: textOf(false), quote: textOf(true).replace(/^ *> ?/gmu, "") };
}

/** What a comment quotes, links to, or names the author of. Throws OutsideError. */
export async function readQuoted(
  context: TriggerContext,
  { place, issue, body, at }: CommentOutcome,
): Promise<Pick<MessageWords, "quoted">> {
  const { own, quote } = splitQuote(body);
  const text = clipText(redactWritten(sanitize(quote).text), quoteCharsMax);
  const { remarks } = context.repository(place.repository);
  const named = await remarks?.quote?.(issue.number, own, Date.parse(at), !issue.isPull);
  const quoted = [...(text ? [{ by: "a quotation in the comment", text }] : []), ...(named ?? [])];
  return quoted.length > 0 ? { quoted } : {};
}

const quoteCharsMax = 6000;

const noRunText =
  "No run is in progress on this issue, so nothing was done. `/quorum run` starts one, which " +
  "reads the issue with your comments.";

const noRunOnPullText =
  "This pull request belongs to no run, so nothing was done. `/quorum check` checks it. To have " +
  "code written, describe the change in an issue and comment `/quorum run` there.";
