// Quorum's replies and reactions. A refusal gives way to the reply to that person's next command,
// which keeps the marker of each, so that none is answered twice.
import { quoteWord } from "../../../core/command/replies.ts";
import type { Instant } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { localLimits } from "../../../engine/limits/local.ts";
import type { KeyedLock } from "../../../engine/limits/queues.ts";
import type { Clock, Repository } from "../../../engine/ports.ts";
import { allowanceRule, hourWindow, spendAllowance } from "../api/rate-limit.ts";
import type {
  PostedComment,
  Reaction,
  ReactionSubject,
  Threads,
} from "../repository/command-threads.ts";
import type { RepositoryPlace, WebhookIssue, WebhookOutcome } from "../webhook/payload.ts";

export interface ReplyContext {
  readonly turns: KeyedLock;
  readonly replyLimit: ReplyLimit;
  repository(ref: RepositoryRef): Repository;
  threads(ref: RepositoryRef): Threads;
  /** Called before a reply, which may wait long for the write limit. */
  replying?(): void;
}

interface IssueAddress {
  readonly place: RepositoryPlace;
  readonly issue: Pick<WebhookIssue, "number">;
}

export type CommentOutcome = Extract<WebhookOutcome, { readonly kind: "comment" }>;

/**
 * Writes one comment per marker. Call it outside the issue's lock, which a stop needs.
 * @returns false when the limit is reached and nothing was written.
 */
export async function postReply(
  context: ReplyContext,
  { place, issue }: IssueAddress,
  marker: string,
  words: string,
  kind: WriteKind = "reply",
): Promise<boolean> {
  const text = await context.replyLimit(place.repository, issue.number, marker, words, kind);
  if (text === null) return false;
  context.replying?.();
  const repository = context.repository(place.repository);
  await context.turns(marker, () => repository.comment(issue.number, marker, text));
  return true;
}

/** The cause of an error after which the next job of the Action writes what this one may not. */
export const leftToNextJob = "left to the next job";

/** Is not retried if GitHub fails: nothing depends on a reaction, and the log has each write. */
export async function addReaction(
  context: ReplyContext,
  on: IssueAddress,
  to: ReactionSubject,
  reaction: Reaction,
) {
  const { repository } = on.place;
  const key = `${to.kind} ${to.id} ${reaction}`;
  const allowed = context.replyLimit(repository, on.issue.number, key, "", "reaction");
  if ((await allowed.catch(() => null)) === null) return;
  await context
    .threads(repository)
    .react(to, reaction)
    .catch((error: unknown) => {
      // It is the only answer to a command that took effect.
      const isOwed = reaction === "+1";
      if (isOwed && error instanceof Error && error.cause === leftToNextJob) throw error;
    });
}

/** In an answer, it says that a command was not carried out. */
export const refusedMark = "<!-- quorum:refused -->";

/** An answer that people may read again gets a new comment, and no later answer replaces it. */
export const keptMark = "<!-- quorum:kept -->";

export const answerMarker = (comment: number): string => `<!-- quorum:answer ${comment} -->`;

const leadingMarkers = /^(?:<!-- quorum:answer \d+ -->\n)+/;
const recentMs = 30 * 60_000;
/** How many comments may follow a reply that is still edited, the command itself included. */
const commentsBelowMax = 5;
const answersMax = 30;
const sharedCharsMax = 30_000;

/**
 * Edits the last reply to the sender while they can still see it, and writes a new one otherwise.
 * Throws OutsideError when it has to be tried again.
 * @param words empty for a command that took effect, which is said only in the place of an earlier
 * refusal, or of a reaction to a review.
 * @returns false when the limit is reached and nothing was written.
 */
export function answerInThread(context: ReplyContext, command: CommentOutcome, words: string) {
  const { place, issue, commentId, sender, thread } = command;
  const threads = context.threads(place.repository);
  const [marker, at] = [answerMarker(commentId), Date.parse(command.at)];
  const limited = (text: string) =>
    context.replyLimit(place.repository, issue.number, marker, text);
  context.replying?.();
  return context.turns(`replies ${place.repository.id}/${issue.number}`, async () => {
    if (words !== "" && (await limited(words)) === null) return false;
    const all = await threads.read(issue.number, thread);
    if (all.some((one) => markersOf(one).includes(marker))) return true;
    const last = findEditableReply(all, command, words);
    // Its author cannot have read an answer that was written after the command.
    const isRead = last !== null && last.at <= at;
    const isNeeded = command.review !== undefined || (isRead && last.body.includes(refusedMark));
    if (words === "" && !isNeeded) return true;
    const text = await limited(words || carriedOutText);
    if (text === null) return false;
    const before = last === null ? [] : markersOf(last);
    const kept =
      last === null || isRead ? "" : `${last.body.replace(leadingMarkers, "")}\n\n---\n\n`;
    const note = last === null ? "" : `\n\n${editNote(sender.login)}`;
    const body = [...before, marker, kept + text + note].join("\n");
    await (thread === undefined
      ? context.repository(place.repository).comment(issue.number, before[0] ?? marker, body)
      : threads.writeInThread({ pull: issue.number, thread, id: last?.id ?? null, body }));
    return true;
  });
}

const markersOf = ({ isOwn, body }: PostedComment): readonly string[] =>
  (isOwn && leadingMarkers.exec(body)?.[0].trimEnd().split("\n")) || [];

/**
 * The sender's last reply, if it is recent, near the end and has room for more. A reply to somebody
 * else is never edited, because they may not have read it yet.
 */
function findEditableReply(
  all: readonly PostedComment[],
  { sender, at }: CommentOutcome,
  words: string,
): PostedComment | null {
  const own = all.flatMap(({ id, by }) => (by === sender.id ? answerMarker(id) : []));
  const last = all
    .slice(-1 - commentsBelowMax)
    .findLast((one) => own.includes(markersOf(one).at(-1) ?? ""));
  if (last === undefined || last.at < Date.parse(at) - recentMs) return null;
  if (last.body.includes(keptMark) || words.includes(keptMark)) return null;
  // Nobody looks for an answer above a later comment of Quorum's to them.
  const below = all.slice(all.indexOf(last) + 1);
  if (words !== "" && below.some((one) => one.isOwn && one.body.includes(`@${sender.login} `)))
    return null;
  const hasRoom = last.body.length + words.length <= sharedCharsMax;
  return hasRoom && markersOf(last).length < answersMax ? last : null;
}

const carriedOutText = "The command was carried out. See the status comment for progress.";

const editNote = (login: string): string =>
  `<sub>Edited to answer a later command by ${quoteWord(login)}.</sub>`;

// Limits replies to labels and commands, so that a loop or flood leaves writes for the runs.

/**
 * Writes in an hour. Each kind has limits of its own, so that reactions, and the notices that
 * anybody can cause, do not use up the replies to maintainers. Quorum allows itself 400 in all.
 */
const limits = {
  reply: { issueMax: 20, installationMax: 100 },
  reaction: { issueMax: 40, installationMax: 100 },
  notice: { issueMax: 20, installationMax: 30 },
  /** Check runs that strangers can cause, such as that of the settings in a fork. */
  check: { issueMax: 10, installationMax: 30 },
};

type WriteKind = keyof typeof limits;

const hourMs = 3_600_000;

/**
 * Counts a reply once per marker, however often it is retried. Throws OutsideError.
 * @returns the text to post, with a notice if it is the last for now; null beyond the limit.
 */
export type ReplyLimit = (
  repository: RepositoryRef,
  issue: number,
  marker: string,
  words: string,
  kind?: WriteKind,
) => Promise<string | null>;

interface CountedReply {
  readonly at: Instant;
  readonly issue: string;
  readonly marker: string;
  /** Null if the installation has no reply left. */
  readonly notice: Promise<string | null>;
}

/** An installation's count is kept in `shared`; an issue's in memory, so a restart resets it. */
export function makeReplyLimit(clock: Clock, shared = localLimits(clock)): ReplyLimit {
  const counted = new Map<string, Set<CountedReply>>();

  async function count({ installation, id }: RepositoryRef, kind: WriteKind, onIssue: number) {
    const rule = allowanceRule(hourWindow(limits[kind].installationMax));
    const limit = shared.open(`installation ${installation} ${kind}`, rule);
    if (!(await spendAllowance(limit, id))) return null;
    return kind === "reply" ? limitNotice(onIssue, limit.view().starts) : "";
  }

  return async (repository, number, marker, words, kind = "reply") => {
    const [at, key] = [clock.now(), `${repository.installation} ${kind}`];
    const all = counted.get(key) ?? new Set<CountedReply>();
    counted.set(key, all);
    for (const old of all) if (old.at <= at - hourMs) all.delete(old);
    const issue = `${repository.id}/${number}`;
    const here = [...all].filter((one) => one.issue === issue);
    const before = here.find((one) => one.marker === marker);
    if (!before && here.length >= limits[kind].issueMax) return null;
    const own = before ?? { at, issue, marker, notice: count(repository, kind, here.length + 1) };
    all.add(own);
    let notice: string | null = null;
    try {
      notice = await own.notice;
      return notice === null ? null : words + notice;
    } finally {
      if (notice === null) all.delete(own);
    }
  };
}

function limitNotice(onIssue: number, inInstallation: number): string {
  const { issueMax: issueRepliesMax, installationMax: installationRepliesMax } = limits.reply;
  if (onIssue < issueRepliesMax && inInstallation !== installationRepliesMax) return "";
  const limit =
    onIssue < issueRepliesMax
      ? `${installationRepliesMax} replies an hour in this installation`
      : `${issueRepliesMax} replies an hour on this issue`;
  return (
    `\n\nQuorum has reached its limit of ${limit}. Labels and commands still take effect, ` +
    "without a reply. See the status comment for progress."
  );
}
