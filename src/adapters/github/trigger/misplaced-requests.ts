// Tells a maintainer why a request was not carried out: it was in a quotation, in code or in a
// description, or it came through an app.
import { atLeast } from "../api/user-access.ts";
import { modeOfLabel, type WebhookOutcome } from "../webhook/payload.ts";
import { addressesQuorum, splitQuote } from "./message.ts";
import {
  addReaction,
  answerInThread,
  postReply,
  refusedMark,
  type CommentOutcome,
} from "./reply.ts";
import { ageMsMax, type TriggerContext } from "./start.ts";

type Mention = Extract<WebhookOutcome, { readonly kind: "mentioned" }>;

/** For the log; null if a reply is owed. */
async function whyUnanswered(
  context: TriggerContext,
  { place, sender, at }: Mention | CommentOutcome,
) {
  if (context.clock.now() - Date.parse(at) > ageMsMax) return "too old";
  const level = await context.permission(place.repository, sender);
  return atLeast(level, "write") ? null : "not permitted";
}

/**
 * A `>` before a request may be a slip. But the words may also be those of a stranger who has
 * deleted them since, so they are never carried out.
 */
export async function declineQuotation(
  context: TriggerContext,
  comment: CommentOutcome,
  words: string,
) {
  const why = await whyUnanswered(context, comment);
  if (why) return why;
  if (await wasSaidBefore(context, comment, words)) return "no command";
  await answerInThread(context, comment, `${refusedMark}\n${onlyQuotedText}`);
  return "refused";
}

/** Its author may only be showing the command to a colleague. */
export async function declineCode(context: TriggerContext, comment: CommentOutcome) {
  const why = await whyUnanswered(context, comment);
  if (why) return why;
  await answerInThread(context, comment, `${refusedMark}\n${onlyCodeText}`);
  return "refused";
}

/**
 * An app may act on a stranger's text, and may lack the access of its user. It may also answer
 * every comment, so the reason is posted only once a day for each person and issue.
 */
export async function declineThroughApp(context: TriggerContext, comment: CommentOutcome) {
  const { sender, at, commentId: id, thread } = comment;
  if (!addressesQuorum(comment)) return "no command";
  const why = await whyUnanswered(context, comment);
  if (why) return why;
  const marker = `<!-- quorum:through-app ${sender.id} ${at.slice(0, 10)} -->`;
  await postReply(context, comment, marker, throughAppText);
  if (thread === undefined)
    await addReaction(context, comment, { kind: "comment", id }, "confused");
  return "refused";
}

/** A description may come from a template, or from a link that somebody else has filled in. */
export async function declineDescription(context: TriggerContext, mention: Mention) {
  const why = await whyUnanswered(context, mention);
  if (why) return why;
  const { place, issue } = mention;
  // Some clients add the labels only after they have created the issue.
  const now = await context.issue(place.repository, issue.number);
  if (now?.labels.some((name) => modeOfLabel(context.labels, name))) return "no command";
  if (context.runs.runsOf(place.repository.id, issue.number).length > 0) return "no command";
  await postReply(context, mention, `<!-- quorum:description ${issue.id} -->`, descriptionText);
  return "refused";
}

/** Whether the issue or an earlier comment has these words, in any markup. Throws OutsideError. */
async function wasSaidBefore(context: TriggerContext, comment: CommentOutcome, words: string) {
  const { place, issue, thread, commentId } = comment;
  const all = await context.threads(place.repository).read(issue.number, thread);
  const wanted = lettersOf(words);
  return [issue, ...all.filter(({ id }) => id < commentId)].some(({ body }) =>
    lettersOf(splitQuote(body).own).includes(wanted),
  );
}

const lettersOf = (text: string): string => text.replace(/&#\d+;|[^\p{L}\p{N}@/]/gu, "");

const onlyQuotedText =
  "Nothing was done: your whole comment is a quotation. If you meant it for Quorum, write it " +
  "again without the `>`.";

const onlyCodeText =
  "Nothing was done: the command is formatted as code. If you meant it for Quorum, write it " +
  "again without the backticks.";

const throughAppText =
  "Nothing was done: an app posted your comment, and Quorum cannot tell whether you asked it to. " +
  "Write it again yourself, in a new comment on GitHub.";

const descriptionText =
  "A request in an issue's description starts nothing. Comment `/quorum run`, and Quorum reads " +
  "the issue and posts a plan.";
