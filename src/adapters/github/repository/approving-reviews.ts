// The reviews of a pull request: the latest decision of each person who may decide here.
import { digest, type Sha } from "../../../core/kernel.ts";
import type { Actor } from "../../../core/run/started.ts";
import { isBareSummary, isCourtesy } from "../../../core/review-comments/model/thanks-and-lgtm.ts";
import type { Api } from "../api/request.ts";
import { hasWriteAccess } from "../api/user-access.ts";
import { listComments, listReviews } from "./review-records.ts";

export type ReviewReader = ReturnType<typeof makeReviews>;

interface LatestReview {
  readonly id: number;
  readonly by: Actor;
  readonly bot: boolean;
  readonly state: string;
  readonly commit: string | null;
}

/**
 * Reviews of people without write access count neither way: on a public repository anybody may
 * review. A bot's request for changes blocks, its approval does not count.
 */
export function makeReviews(api: Api) {
  /** Approvals that did not count. Asking again at every poll would let anybody cost requests. */
  const refused = new Set<number>();
  const counts = async ({ id, by }: LatestReview): Promise<boolean> => {
    if (refused.has(id)) return false;
    if (await hasWriteAccess(api, by)) return true;
    if (refused.size >= refusedMax) refused.clear();
    refused.add(id);
    return false;
  };
  return async (pull: number, head: Sha, hasComments: boolean) => {
    const reviews = await listReviews(api, pull);
    const latest = new Map<number, LatestReview>();
    for (const { id, user, state, commit_id: commit } of reviews.toSorted((a, b) => a.id - b.id)) {
      if (user === null || !decidingStates.has(state.toUpperCase())) continue;
      const by = { id: user.id, login: user.login };
      latest.set(user.id, { id, by, bot: user.type === "Bot", state: state.toUpperCase(), commit });
    }
    const changesRequestedBy: string[] = [];
    const approvals: LatestReview[] = [];
    for (const one of latest.values()) {
      if (one.state === "CHANGES_REQUESTED" && (one.bot || (await hasWriteAccess(api, one.by)))) {
        changesRequestedBy.push(one.by.login);
      }
      const approves = one.state === "APPROVED" && one.commit === head && !one.bot;
      if (approves && (await counts(one))) approvals.push(one);
    }
    const mayAsk = hasComments && reviews.some(({ user }) => user?.type !== "Bot");
    const comments = mayAsk ? await listComments(api, pull) : [];
    const submitted = reviews.flatMap(({ id, user, state, body, submitted_at: at }) => {
      if (user === null || user.type === "Bot" || !submittedStates.has(state.toUpperCase()))
        return [];
      const [approves, text] = [state.toUpperCase() === "APPROVED", body ?? ""];
      // What cannot ask for anything is left out, so that it costs no further read.
      if (!hasComments && ((approves && isCourtesy(text)) || isBareSummary(text))) return [];
      const own = comments.filter((one) => one.pull_request_review_id === id);
      return {
        id,
        by: { id: user.id, login: user.login },
        approves,
        ...(state.toUpperCase() === "CHANGES_REQUESTED" && ({ requestsChanges: true } as const)),
        body: text,
        ...(at && { at: Date.parse(at) }),
        version: digest(JSON.stringify([text, ...own.map((one) => one.body)])).slice(0, 12),
      };
    });
    const newest = reviews.findLast(({ id }) => approvals.some((one) => one.id === id));
    const botReview = hasComments && reviews.findLast(({ user }) => user?.type === "Bot")?.id;
    return {
      ...(botReview && { botReview }),
      ...(submitted.length > 0 && { reviews: submitted }),
      ...(newest?.submitted_at && { approvedAt: Date.parse(newest.submitted_at) }),
      changesRequestedBy,
      approvedBy: approvals.map(({ by }) => by.login),
    };
  };
}

const refusedMax = 1000;

/** A mere comment leaves the earlier decision standing; a dismissal takes it back. */
const decidingStates = new Set(["APPROVED", "CHANGES_REQUESTED", "DISMISSED"]);
const submittedStates = new Set(["APPROVED", "CHANGES_REQUESTED", "COMMENTED"]);
