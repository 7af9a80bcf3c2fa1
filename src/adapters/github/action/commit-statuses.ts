// Repeats the verdict of a check run as a commit status of the same name. A check run of the
// workflow's token joins the suite of some workflow run, which a later run can hide from branch
// rules. A status belongs to no suite.
import { LRUCache } from "lru-cache";
import type { Sha } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { CheckDraft } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";

const descriptionCharsMax = 140;

/**
 * @returns a function that throws OutsideError, but does nothing where the workflow lacks
 *   `statuses: write`. `isNewest` says whether the draft is of the commit's newest check run of
 *   that name.
 */
export function makeStatusRepeater(
  api: Api,
  listStatuses: (head: Sha) => Promise<readonly answers.Status[]>,
) {
  /** What this job knows of each status, which a read may not show yet. */
  const known = new LRUCache<string, string>({ max: 500 });
  let isPermitted = true;
  return async (draft: CheckDraft, isNewest: () => Promise<boolean>): Promise<void> => {
    const { head, name: context } = draft;
    const status = { state: stateOf(draft), description: descriptionOf(draft) };
    const [key, wanted] = [`${head} ${context}`, JSON.stringify(status)];
    if (!isPermitted || known.get(key) === wanted) return;
    // A rule needs both the check run and the status to pass, and the verdict may come from the App
    // or an older workflow, which cannot write statuses. So `pending` only withdraws a verdict.
    if (status.state === "pending") {
      if (!known.has(key)) {
        const exists = (await listStatuses(head)).some((one) => one.context === context);
        known.set(key, exists ? "unknown" : "absent");
      }
      if (known.get(key) === "absent") return;
    }
    if (!(await isNewest())) return;
    // The write may succeed although its response is lost.
    known.set(key, "unknown");
    const posted = await api.call({
      route: "POST /repos/{owner}/{repo}/statuses/{sha}",
      phase: "talk",
      doing: `posting the status ${context}`,
      parameters: { sha: head, context, ...status },
      shape: answers.anything,
      expected: [403],
    });
    if (posted.ok) known.set(key, wanted);
    else isPermitted = false;
  };
}

/** As for a check run, `neutral` satisfies a rule. Only other people's pull requests get it. */
function stateOf({ conclusion }: CheckDraft): "success" | "failure" | "pending" {
  if (conclusion === "success" || conclusion === "neutral") return "success";
  return conclusion === "failure" ? "failure" : "pending";
}

/** GitHub refuses characters of four bytes here. */
const descriptionOf = ({ title }: CheckDraft): string =>
  clipText(title.replace(/[\u{10000}-\u{10FFFF}]/gu, ""), descriptionCharsMax);
