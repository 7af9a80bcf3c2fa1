// The maintainer's reviews, as the Repository port shows them.
import type { PullState, RemarkPort } from "../../src/engine/ports.ts";
import type { Hub, Pull } from "./hub.ts";

const by = { id: 1, login: "maintainer" };

/** GitHub's times are whole seconds. */
export function reviewsOn({
  reviews,
  approvedAt,
}: Pull): Pick<PullState, "reviews" | "approvedAt"> {
  const newest = approvedAt?.at(-1);
  return {
    ...(newest !== undefined && { approvedAt: newest - (newest % 1000) }),
    ...(reviews && {
      reviews: reviews.map(({ id, at }) => ({ id, by, approves: false, body: "", at })),
    }),
  };
}

/**
 * Comments are in no thread, so Quorum replies on the pull request.
 * @param read sends one request.
 */
export function simulatedRemarks(hub: Hub, read: <T>(answer: () => T) => Promise<T>): RemarkPort {
  const commentsOn = (pull: number) =>
    (hub.pulls.find(({ number }) => number === pull)?.reviews ?? []).filter(
      (one) => !one.deletedAt,
    );
  return {
    read: (pull, reviews, known) =>
      read(() => ({
        remarks: commentsOn(pull)
          .filter(({ id }) => reviews.some((one) => one.id === id))
          .filter(({ id }) => !known.some(({ comment }) => comment === id))
          .map(({ id, text }) => ({ key: `comment ${id}`, by: by.login, text, comment: id })),
        mayLag: false,
      })),
    withdrawn: (pull, remarks) =>
      read(() =>
        remarks.filter(
          ({ comment }) => comment && !commentsOn(pull).some(({ id }) => id === comment),
        ),
      ),
    reply: () => Promise.reject(new Error("A bug in the simulation: a reply in a thread")),
  };
}
