// The rows of the action table for red CI and for review comments.
import type { ActionOf } from "../action.ts";

const write = { access: "write", flush: true } as const;

export const mendingRows = {
  /** Runs the failed jobs of one attempt of a workflow run again. */
  rerunJobs: {
    key: (a: ActionOf<"rerunJobs">) => `rerunJobs/run${a.id}/${a.attempt}`,
    ...write,
    by: "other-failures",
    events: ["jobsRerun"],
  },
  /** Merges a base branch on which a check was fixed into the run branch. */
  mergeBase: {
    key: () => "merge/base",
    lane: () => "merge",
    ...write,
    by: "other-failures",
    events: ["lineMoved"],
  },
} as const;
