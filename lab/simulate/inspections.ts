// A review bot that is never content, a base branch that bears on the patch, and the agents who
// deal with both and with failed checks.
import { digest, ok } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import type { Repository } from "../../src/engine/ports.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import { wordingRules } from "./descriptions.ts";
import { ancestry, standsAt, type Hub } from "./hub.ts";

export const hasReviewBot = (seed: number): boolean => seed % 5 === 1;

/** The bot finds something in every commit, so its review has the number of commits as its id. */
export function withReviewBot(inner: Repository, hubOf: () => Hub): Repository {
  const reviewOn = (number: number): number => {
    const hub = hubOf();
    const head = standsAt(hub, hub.pulls.find((one) => one.number === number)?.branch ?? "");
    return head ? ancestry(hub, head).length : 0;
  };
  const post = { by: "reviewer[bot]", author: "bot", text: "This may be wrong." } as const;
  const place = { path: "src/u1", line: null, isOutdated: false, hunk: "" };
  return {
    ...inner,
    pull: async (number) => ({ ...(await inner.pull(number)), botReview: reviewOn(number) }),
    page: {
      // As on GitHub, no two pull requests share the id of a thread.
      openThreads: async (number) => [
        { id: number * 1000 + reviewOn(number), ...place, posts: [post] },
      ],
      annotations: async () => [],
      removal: async () => null,
    },
    ...(inner.remarks && {
      remarks: {
        ...inner.remarks,
        async reply(pull, _, marker, body) {
          await inner.comment(pull, marker, body);
        },
      },
    }),
  };
}

export const readers: Pick<Agents, "diagnose" | "related"> = {
  diagnose: async ({ checks, title }) =>
    ok(
      checks.map(({ name: check, of }) => {
        const said = { of, check, step: "" };
        if (check === wordingRules[0].name)
          return { ...said, cure: "wording", title: `fix: ${title}` };
        if (check !== wordingRules[1].name) return { ...said, cure: "code" };
        return { ...said, cure: "wording", sections: [{ heading: "Testing", text: "By tests." }] };
      }),
    ),
  /** Half of the changes to the base branch are related. */
  async related(common, _, base) {
    const paths = changesBetween(common, base).map(({ path }) => path);
    return paths.filter((path) => path.startsWith("base-") && /^[0-7]/u.test(digest(path))).join();
  },
};

/** A bot gets one round at first, and one for each push or request of a person. */
export function inspectionViolations({ units, branch, remarks }: Run): readonly string[] {
  const rounds = units.filter(({ inspection }) => inspection?.of === "findings").length;
  const allowed = 1 + branch.foreign.length + (remarks?.rounds.length ?? 0);
  return rounds > allowed ? ["a review bot got a round for a correction of its findings"] : [];
}
