// What was lost or done twice, read from the simulated GitHub and not from any journal.
import { standsAt, type Hub } from "../simulate/hub.ts";
import { codeOf, testOf } from "./program.ts";

const repeats = (keys: readonly unknown[]): number => keys.length - new Set(keys).size;

/** @param branch the top run's branch. All counts are 0 after a correct run. */
export function audit(github: Hub, branch: string, units: number) {
  const head = standsAt(github, branch);
  const files = [...((head && github.commits.get(head)?.tree) ?? [])];
  const texts = new Set(files.map(([, { content }]) => content));
  const right = files.flatMap(([path, { content }]) => {
    const n = Number(/m(\d+)\.mjs$/u.exec(path)?.[1]);
    return n > 0 && content === codeOf(n) && texts.has(testOf(n, path)) ? [n] : [];
  });
  const { pulls, issues, comments } = github;
  return {
    lostOrWrong: units - new Set(right).size,
    doneTwice:
      repeats(right) +
      repeats(pulls.map((pull) => /module-\d+$/u.exec(pull.branch)?.[0] ?? pull.branch)) +
      repeats(issues.flatMap(({ body, part }) => (part ? [] : body.split("\n", 1)))) +
      repeats(comments.map(({ issue }) => issue)),
    unmerged: pulls.filter(({ base, state }) => base !== "main" && state !== "merged").length,
  };
}
