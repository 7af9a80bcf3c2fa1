// What people do in review threads, and what happens to CI besides the code that it tests.
import type { Disturbance } from "./ci/job.ts";
import type { Scene } from "./events.ts";
import { notFound } from "./refusal.ts";
import {
  addReply,
  commentsOn,
  editReviewComment,
  reviewCommentIn,
  submitReview,
  type ReviewDraft,
} from "./review-threads.ts";
import type { Pull } from "./store.ts";

type Act = <T>(name: string, as: string | null, job: (s: Scene) => Promise<T> | T) => Promise<T>;

export function threadsOf(act: Act, pullOf: (scene: Scene, number: number) => Pull) {
  return {
    /** Submits a review with comments on lines. @returns the ids of the comments. */
    reviewLines: (name: string, as: string, number: number, draft: ReviewDraft) =>
      act(name, as, async (scene) => {
        const { comments = [] } = await submitReview(scene, pullOf(scene, number), draft);
        return comments.map(({ id }) => id);
      }),
    /** @param thread the id of its first comment. @returns the reply's id. */
    replyInThread: (name: string, as: string, thread: number, body: string): Promise<number> =>
      act(name, as, async (scene) => {
        const reply = await addReply(scene, reviewCommentIn(scene.repository, thread), body);
        return reply.comment.id;
      }),
    editInThread: (name: string, as: string, comment: number, body: string): Promise<void> =>
      act(name, as, (scene) =>
        editReviewComment(scene, reviewCommentIn(scene.repository, comment), body),
      ),
    resolveThread: (name: string, as: string, thread: number): Promise<void> =>
      act(name, as, ({ repository }) => {
        reviewCommentIn(repository, thread).comment.isResolved = true;
      }),
    /** The review threads of a pull request with their comments, oldest first. */
    threads: (name: string, number: number) =>
      act(name, null, (scene) => {
        const all = commentsOn(pullOf(scene, number));
        const firsts = all.filter(({ comment }) => comment.replyTo === null);
        return firsts.map(({ comment: { id, path, line } }) => ({
          id,
          path,
          line,
          comments: all
            .filter(({ comment }) => (comment.replyTo ?? comment.id) === id)
            .map(({ review, comment }) => ({ by: review.author.user.login, body: comment.body })),
        }));
      }),
  };
}

export function ciOf(act: Act) {
  const ciIn = ({ world }: Scene) => {
    if (world.ci === null) throw notFound();
    return world.ci;
  };
  return {
    /** From now on, a job ends with the result that this gives for it, if any. Null ends that. */
    disturbCi: (name: string, disturbance: Disturbance | null): Promise<void> =>
      act(name, null, (scene) => ciIn(scene).disturb(scene.repository, disturbance)),
    /** Selects "Re-run failed jobs" on each workflow run of a commit. @returns on how many. */
    rerunFailedJobs: (name: string, as: string, sha: string): Promise<number> =>
      act(name, as, async (scene) => {
        let started = 0;
        for (const suite of scene.repository.suites.values()) {
          if (suite.headSha === sha && (await ciIn(scene).rerunFailed(suite))) started += 1;
        }
        return started;
      }),
    /** The retention period of the logs that exist is over. */
    expireLogs: (name: string): Promise<void> =>
      act(name, null, ({ repository }) => {
        for (const run of repository.runs.values()) if (run.log !== undefined) run.log = null;
      }),
  };
}
