// The rows of the action table for red CI and for review comments.
import type { ActionOf } from "./action.ts";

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
  /** Reads the reviews of a pull request, once their authors have paused. */
  readRemarks: {
    key: (a: ActionOf<"readRemarks">) => `readRemarks/pull${a.pull}`,
    access: "read",
    by: "remarks",
    events: ["remarksRead"],
  },
  /** Tells a reviewer what came of one remark. */
  answerRemark: {
    key: (a: ActionOf<"answerRemark">) => `answerRemark/round${a.round}`,
    ...write,
    by: "remarks",
    events: ["remarkAnswered"],
  },
} as const;
