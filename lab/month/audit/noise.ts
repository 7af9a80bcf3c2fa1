// No noise: besides the status, Quorum comments once for each question, its own or a person's.
import { minuteMs } from "../calendar.ts";
import type { Evidence } from "../evidence.ts";
import { bot, isStatus, needsIn, stateIn, type Post, type Thread } from "../threads.ts";
import { answersToEdits, excerpt, exchangesOf, isAnswerIn, nameOf, threadsOf } from "./reading.ts";

/** A status may be edited this much later than a comment that points to it. */
const lagMs = 2 * minuteMs;

export function noise(evidence: Evidence): readonly string[] {
  const exchanges = exchangesOf(evidence);
  const unasked = exchanges.flatMap(({ thread, post, expects, answers }) => {
    // An effect may correct an earlier reply, which notifies nobody.
    const fresh = answers.filter((one) => isAnswerIn((one.revisions[0] ?? one).body, post.id));
    const signs = [...fresh, ...(expects === "nothing" ? post.reactions : [])];
    const said = `${nameOf(thread)}: ${excerpt(post.body)} needed no answer`;
    return expects !== "reply" && signs.length > 0 ? [said] : [];
  });
  const answers = new Set(exchanges.flatMap((one) => one.answers));
  const others = evidence.cases.flatMap((one) => {
    const { issue, pulls } = threadsOf(evidence, one);
    const owed = [issue, ...pulls].flatMap((on) => answersToEdits(on).slice(0, one.lateEdits));
    const isOther = (post: Post): boolean =>
      post.by === bot && !answers.has(post) && !owed.includes(post);
    const own = issue.posts.filter((post) => isOther(post) && !isStatus(post));
    return [
      ...needless(issue, own, [issue, ...pulls]).map((post) => ({ thread: issue, post })),
      ...pulls.flatMap((thread) => thread.posts.filter(isOther).map((post) => ({ thread, post }))),
    ].map(({ thread, post }) => `${nameOf(thread)}: nobody needed ${excerpt(post.body)}`);
  });
  return [...unasked, ...others];
}

/**
 * A label may get one comment that says why it started nothing, and a pull request one that says
 * that it is ready. Any other comment must come when the status needs a person, and not again for
 * the same need unless a person has acted since.
 */
function needless(issue: Thread, own: readonly Post[], all: readonly Thread[]): readonly Post[] {
  const revisions = issue.posts.filter(isStatus).flatMap((one) => one.revisions);
  const needsAt = (at: number): string =>
    needsIn(revisions.findLast((one) => one.at <= at + lagMs)?.body ?? "");
  const acts = all
    .flatMap(({ posts, events }) => [...posts, ...events])
    .filter((a) => a.by !== bot);
  const isRefusal = ({ body }: Post): boolean => /<!-- quorum:(?:trigger|missed) /u.test(body);
  const labels = issue.events.filter(({ what }) => /^labeled quorum/iu.test(what));
  const commands = issue.posts.filter(({ by, body }) => by !== bot && /quorum\s+run/iu.test(body));
  // An issue that needs no change was a question.
  const isAnswered = all.length === 1 && stateIn(revisions.at(-1)?.body ?? "") === "done";
  const isReady = ({ body }: Post): boolean => body.includes(" is ready for your review.");
  const asks = own
    .filter((post) => !isRefusal(post) && !isReady(post))
    .slice(0, isAnswered ? -1 : undefined);
  const wasReady = revisions.some(({ body }) => stateIn(body) === "ready for review");
  return [
    ...own.filter(isReady).slice(wasReady ? 1 : 0),
    ...own.filter(isRefusal).slice(labels.length + commands.length - Math.sign(revisions.length)),
    ...asks.filter(({ at }, i) => {
      const before = asks[i - 1]?.at ?? -Infinity;
      const isSame = needsAt(before) === needsAt(at);
      return needsAt(at) === "" || (isSame && !acts.some((one) => one.at > before && one.at <= at));
    }),
  ];
}
