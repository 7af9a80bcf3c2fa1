// The actions that a run can do without, and what takes their place when a bug recurs.
import { no } from "../../core/kernel.ts";
import { plainStatusComment } from "../../core/report/status-comment.ts";
import type { ActionKind } from "../../core/run/action.ts";
import { statusMarker } from "../../core/run/names.ts";
import { progressOf } from "../../core/run/poll-and-status-intervals.ts";
import { optionalFeatureSteps } from "../../features/tables/performers.ts";
import { textWithoutEditor } from "../editor/describe.ts";
import { recordReading } from "../requests/messages.ts";
import { receiptsDue } from "../../core/review-comments/run/remarks.ts";
import type { LeaveOut } from "./context.ts";

export const optionalSteps: { readonly [K in ActionKind]?: LeaveOut<K> } = {
  mergeForward: (action, { now }) => [{ ...action, kind: "mergedForward", at: now() }],

  edit: ({ unit, attempt, onto }, { now }, because) => {
    const series = { onto, digest: "", commits: [], because, isBug: true } as const;
    return [{ kind: "commitsOrdered", at: now(), unit, attempt, series }];
  },

  describe: ({ unit, work }, { run, now }, because) => {
    const description = { ...textWithoutEditor(run, unit), work, bug: because };
    return [{ kind: "described", at: now(), unit, description }];
  },

  readMessage: ({ nth }, context, because) => recordReading(nth, no(because), context),

  acknowledgeRemarks: ({ pull }, { run, now }) => {
    const keys = receiptsDue(run).flatMap((one) => (one.pull === pull ? one.key : []));
    return [{ kind: "remarksAcknowledged", at: now(), keys }];
  },

  async publish({ revision }, { run, github, ports, now }, because) {
    const { issue, run: id, check } = run.started;
    // What a check publishes is its result.
    if (check) throw new Error(because);
    await ports.journal.flush();
    const text = plainStatusComment(run, because);
    const comment = await github.comment(issue.number, statusMarker(id), text);
    return [{ kind: "published", at: now(), revision, comment, progress: progressOf(run) }];
  },

  ...optionalFeatureSteps,
};
