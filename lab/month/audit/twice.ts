// Nothing is done twice: no second comment, answer, pull request or merge for the same thing.
import type { Evidence } from "../evidence.ts";
import { bot } from "../threads.ts";
import { excerpt, exchangesOf, nameOf, threadsOf } from "./reading.ts";

/** The first of each group that has several. */
const repeated = <T>(all: readonly T[], keyOf: (one: T) => unknown): readonly T[] =>
  [...Map.groupBy(all, keyOf).values()].flatMap((same) => same.slice(1, 2));

export function twice(evidence: Evidence): readonly string[] {
  const comments = evidence.threads.flatMap((thread) => {
    const own = thread.posts.filter(({ by }) => by === bot);
    return repeated(own, ({ body }) => /<!-- quorum:.*?-->/u.exec(body)?.[0] ?? body).map(
      ({ body }) => `${nameOf(thread)}: ${excerpt(body)} was written twice`,
    );
  });
  const answers = exchangesOf(evidence)
    .filter((one) => one.answers.length > 1)
    .map(({ thread, post }) => `${nameOf(thread)}: ${excerpt(post.body)} was answered twice`);
  const pulls = evidence.cases.flatMap((one) => {
    const { issue, pulls: all } = threadsOf(evidence, one);
    const merged = all.filter(({ pull }) => pull.isMerged && !pull.base.startsWith("quorum/"));
    const runs = issue.posts.filter(({ body }) => body.includes("<!-- quorum:status "));
    return [
      ...repeated(all, ({ pull }) => pull.head).map((pull) => `${nameOf(pull)} repeats a branch`),
      ...repeated(merged, ({ title }) => title).map((pull) => `${nameOf(pull)} repeats a merge`),
      ...(runs.length > 1 ? [`${nameOf(issue)} has ${runs.length} runs; one was asked for`] : []),
    ];
  });
  return [...comments, ...answers, ...pulls];
}
