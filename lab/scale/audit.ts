// What was lost or done twice, read from the simulated GitHub and not from any journal.
import { standsAt, type Hub } from "../simulate/hub.ts";
import { longCodeOf, testOf } from "./program.ts";

const repeats = (keys: readonly unknown[]): number => keys.length - new Set(keys).size;

/**
 * All counts are 0 after a correct run.
 * @param branch the one with all the work.
 * @param tops how many runs the top issue has had, each with a status comment.
 */
export function audit(github: Hub, branch: string, units: number, { lines = 0, tops = 1 } = {}) {
  const head = standsAt(github, branch);
  const files = [...((head && github.commits.get(head)?.tree) ?? [])];
  const texts = new Set(files.map(([, { content }]) => content));
  const right = files.flatMap(([path, { content }]) => {
    const n = Number(/m(\d+)\.mjs$/u.exec(path)?.[1]);
    return n > 0 && content === longCodeOf(n, lines) && texts.has(testOf(n, path)) ? [n] : [];
  });
  const { pulls, issues, comments } = github;
  return {
    lostOrWrong: units - new Set(right).size,
    doneTwice:
      repeats(right) +
      repeats(pulls.map((pull) => /module-\d+$/u.exec(pull.branch)?.[0] ?? pull.branch)) +
      repeats(issues.flatMap(({ body, part }) => (part ? [] : body.split("\n", 1)))) +
      Math.max(0, repeats(comments.map(({ issue }) => issue)) - (tops - 1)),
    unmerged: pulls.filter(({ base, state }) => base !== "main" && state !== "merged").length,
  };
}
