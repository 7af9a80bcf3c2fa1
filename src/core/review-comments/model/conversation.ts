// Which words in reviews are meant for Quorum, and which words of others they point at.
import type { Quotation } from "../prompts.ts";
import { isBareSummary, isCourtesy, isHold } from "./thanks-and-lgtm.ts";

/** A comment on a pull request or on one of its lines, or the summary of a review. */
export interface Post {
  /** The end of its address, such as `discussion_r7`. */
  readonly anchor: string;
  /** The anchor of its review. */
  readonly partOf?: string;
  readonly by: string;
  /** `outsider`: a bot, or a person without write access. */
  readonly author: "quorum" | "writer" | "outsider";
  readonly to: "quorum" | "colleague" | "anybody";
  readonly mayNamePerson: boolean;
  readonly text: string;
  readonly createdAt: number;
  readonly updatedAt: number;
}

const withoutQuotes = (text: string): string => text.replace(/^ {0,3}>.*$/gmu, "");
const withoutMentions = (text: string): string =>
  text.replace(/@[\w-]+(?:\[bot\])?|\/quorum\b/giu, "");

const verbs =
  "do (?:it|this|that|so|as|what)|fix|apply|address|change|rename|use|add|remove|drop|delete|" +
  "move|make|handle|replace|split|extract|update|revert|implement|throw|return|document|go ahead";
const request = new RegExp(
  String.raw`(?:^|[.,;:!—–-] |\+1 |👍 |\b(?:please|pls|but|just|also|let['’]s) )` +
    String.raw`(?:${verbs})\b|\byes,? please\b|` +
    String.raw`\b(?:please|pls) (?!do not|don|open|file|see|read|ignore|explain|merge|note)\w|` +
    String.raw`\b(?:can|could|would) you (?:${verbs})\b|\b(?:should|must|needs to) be fixed\b|` +
    "^`{3,}suggestion",
  "imu",
);

/** Whether it tells the author to change something, as "+1, please do" does. */
export const isRequest = ({ text }: Pick<Post, "text">): boolean =>
  request.test(withoutQuotes(text));

const wish =
  /\?|\b(?:nits?|should(?! (?:fix|do|help|work))|needs|missing|typo|before merging|please see)\b/iu;
const agreement = /\+1|👍|\bagreed?\b/iu;
const pointer = /\b(?:this|that|these|those|above|findings?|suggest\w*|please do)\b|\+1|👍/iu;
const settlement = /^\W*(?:done|fixed|resolved)\b/iu;

/** An approval mostly praises, so its summary counts only where it wants something. */
export function summaryAsks(
  summary: Post,
  { approves, requestsChanges }: { readonly approves: boolean; readonly requestsChanges?: true },
): boolean {
  const { text, to } = summary;
  if (isBareSummary(text) || isCourtesy(withoutMentions(text))) return false;
  if (to === "quorum" || requestsChanges) return true;
  return to === "anybody" && (!approves || isRequest(summary) || wish.test(withoutQuotes(text)));
}

/** People who share a thread also call each other without a mention: "Ann, I disagree." */
function addresseeIn({ to, text }: Post, thread: readonly Post[]): Post["to"] {
  const isCalled = ({ by, author }: Post): boolean =>
    author === "writer" && text.toLowerCase().startsWith(`${by.toLowerCase()},`);
  return to === "anybody" && thread.some(isCalled) ? "colleague" : to;
}

/** Whom the next words in a thread are for, if they mention nobody. */
function listenerAfter(posts: readonly Post[]): "quorum" | "colleague" | "outsider" {
  const turn = posts.findLast(
    (one) =>
      one.author === "quorum" || (one.author === "writer" && addresseeIn(one, posts) !== "anybody"),
  );
  if (turn)
    return turn.author === "writer" && addresseeIn(turn, posts) === "colleague"
      ? "colleague"
      : "quorum";
  return posts[0]?.author === "outsider" ? "outsider" : "quorum";
}

interface ThreadState {
  readonly isResolved: boolean;
  readonly isOutdated: boolean;
  /** The comment is part of a review that requests changes. */
  readonly requestsChanges: boolean;
}

/** Whether a comment is for Quorum. @param thread all its comments, oldest first. */
export function commentAsks(comment: Post, thread: readonly Post[], state: ThreadState): boolean {
  const at = thread.indexOf(comment);
  const [earlier, later] = [thread.slice(0, at), thread.slice(at + 1)];
  const [listener, words] = [listenerAfter(earlier), withoutMentions(comment.text).trim()];
  if (comment.to === "quorum") {
    // A bare mention, or one with "+1", hands a thread over.
    const handsOver = listener !== "quorum" && (words === "" || agreement.test(words));
    return handsOver || !isCourtesy(words);
  }
  if (isCourtesy(words)) return false;
  // Resolving takes a comment back. But GitHub does not tell whether a reply came after that.
  const followsUp =
    earlier.some(({ author }) => author === "quorum") || (at > 0 && isRequest(comment));
  if (state.isResolved && !followsUp) return false;
  const isSettled = later.some(({ author, text }) => author === "writer" && settlement.test(text));
  if (state.isOutdated && isSettled) return false;
  if (state.requestsChanges) return true;
  if (addresseeIn(comment, earlier) === "colleague") return false;
  return listener === "quorum" || (listener === "outsider" && isRequest(comment));
}

/** Whether words that seem to ask for something may name a colleague, or reply to one. */
export function mayBeTalk(post: Post, thread: readonly Post[]): boolean {
  const earlier = thread.slice(0, thread.indexOf(post));
  const sinceQuorum = earlier.slice(earlier.findLastIndex(({ author }) => author === "quorum") + 1);
  return (
    post.to !== "quorum" &&
    [...sinceQuorum, post].some(
      ({ author, by, mayNamePerson }) => author === "writer" && (by !== post.by || mayNamePerson),
    )
  );
}

/** The last word of a writer in a talk among people, which a request for changes hands over. */
export function handedOverBy<T extends Post>(summary: Post, thread: readonly T[]): T | undefined {
  const hasTakenPart = thread[0]?.author === "writer" || thread.some(({ by }) => by === summary.by);
  const isTalk = hasTakenPart && listenerAfter(thread) !== "quorum" && !isHold(summary.text);
  return isTalk ? thread.findLast(({ author }) => author === "writer") : undefined;
}

/** What outsiders wrote earlier in a thread. One who only cuts in has to be pointed at. */
export function outsidersBefore(comment: Post, thread: readonly Post[]): readonly Post[] {
  const earlier = thread.slice(0, thread.indexOf(comment));
  const takesAll = listenerAfter(earlier) !== "quorum" || pointer.test(comment.text);
  return earlier.filter(({ author }, i) => author === "outsider" && (takesAll || i === 0));
}

const anchors = /#(?:(?:discussion_)?r(\d+)|((?:issuecomment|pullrequestreview)-\d+))/gu;
const reference =
  /@|#|\b(?:comment|finding|suggest|review|said|says|found|wrote|point|bot|above)/iu;

const usedNames =
  /(?<=@)[\w-]+|(?<![\w-])[\w-]+(?=['’]s (?:comm|find|sugg|rev)| (?:said|wrote|found|sugg))/gu;

/** Whether it is worth reading the other comments for `postsNamedIn`. */
export const mayNamePosts = (text: string): boolean => reference.test(text);

/** The posts that a text links to, or else those whose author it names. */
export function postsNamedIn(text: string, all: readonly Post[]): readonly Post[] {
  const links = [...text.matchAll(anchors)].map(([, id, other]) => other ?? `discussion_r${id}`);
  if (links.length > 0)
    return all.filter(({ anchor, partOf }) =>
      links.some((one) => one === anchor || one === partOf),
    );
  const own = withoutQuotes(text).toLowerCase();
  const words = new Set(own.match(/[\w-]+/gu));
  // Anybody can take a common word as a login, so it must be used as a name. Bots are installed.
  const names = own.match(usedNames);
  const isNamed = (login: string): boolean =>
    login.endsWith("[bot]")
      ? ["bot", login.slice(0, -5), login.replace(/(?:ai)?[-[].*/u, "")].some((one) =>
          words.has(one),
        )
      : (names?.some((one) => one === login) ?? false);
  return all.filter(({ by, author }) => author !== "quorum" && isNamed(by.toLowerCase()));
}

/** Only what the maintainer can have seen at that time, so that nobody swaps a text afterwards. */
export const quotationsOf = (posts: readonly Post[], seenAt: number): readonly Quotation[] =>
  [...new Map(posts.map((one) => [one.anchor, one])).values()]
    .filter(({ text, createdAt }) => text !== "" && createdAt <= seenAt)
    .map(({ by, author, text, updatedAt }) => ({
      by,
      text:
        author === "outsider" && updatedAt > seenAt
          ? "[left out: it was edited after the maintainer pointed at it]"
          : text,
    }));
