// A simulated GitHub on which each commit's CI waits for approval, as with a workflow's token.
import type { Sha } from "../../src/core/kernel.ts";
import type { Play } from "./stage.ts";

export function heldCi(ciAtEnd = true) {
  const approved = new Set<Sha | null>();
  const unapproved = [{ name: "CI", url: "https://github.test/octo/hello/actions/runs/1" }];
  const workflowToken = { url: "https://github.test/octo/hello", unstarted: [], ciAtEnd };
  const passed = { name: "test", app: "github-actions", url: null, summary: "" };
  const play: Play = {
    terms: { workflowToken },
    repository: (inner) => ({
      ...inner,
      checks: async (head) =>
        approved.has(head) ? [{ ...passed, status: "completed", conclusion: "success" }] : [],
      upcoming: async (head) => ({
        running: [],
        certain: true,
        ...(!approved.has(head) && { unapproved }),
      }),
    }),
  };
  return { play, approve: (head: Sha | null) => void approved.add(head) };
}
