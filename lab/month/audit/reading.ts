// How the audit finds an issue's threads, and the answers to a comment.
import type { Case, Evidence } from "../evidence.ts";
import { bot, isStatus, pullsFor, type Post, type Thread } from "../threads.ts";

export const nameOf = ({ repository, number }: Thread): string => `${repository}#${number}`;

export const excerpt = (text: string): string =>
  JSON.stringify(
    text
      .replace(/<!--.*?-->/gu, "")
      .trim()
      .slice(0, 80),
  );

/** An issue with its pull requests and its newest status, which is empty if it has none. */
export function threadsOf({ threads }: Evidence, { story, number }: Case) {
  const issue = threads.find((one) => one.repository === story.repository && one.number === number);
  if (issue === undefined) throw new Error(`${story.repository}#${number} is gone`);
  const status = issue.posts.findLast(isStatus)?.body ?? "";
  return { issue, pulls: pullsFor(threads, issue), status };
}

export const isAnswerIn = (body: string, id: number): boolean =>
  new RegExp(`<!-- quorum:(?:answer|reply) [^>]*\\b${id}\\b`, "u").test(body);

/** What Quorum understood of edits of the issue, or on a pull request, what came of them. */
export const answersToEdits = ({ posts }: Thread): readonly Post[] =>
  posts.filter(({ by, body }) => by === bot && /<!-- quorum:(?:read|reply) edit:/u.test(body));

/** Quorum's posts in the review thread that a comment began, or whose marker ever named it. */
const answersTo = ({ posts }: Thread, id: number): readonly Post[] =>
  posts.filter(
    (post) =>
      post.by === bot &&
      (post.replyTo === id || [post, ...post.revisions].some(({ body }) => isAnswerIn(body, id))),
  );

/** Each comment that people noted, with its thread and its answers. */
export const exchangesOf = ({ cases, threads }: Evidence) =>
  cases
    .flatMap(({ said }) => said)
    .flatMap(({ id, expects }) =>
      threads.flatMap((thread) =>
        thread.posts
          .filter((post) => post.id === id)
          .map((post) => ({ thread, post, expects, answers: answersTo(thread, id) })),
      ),
    );
