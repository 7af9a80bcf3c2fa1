// What people do about a repository's rules: they set them, satisfy them, and run the merge queue.
import type { Scene } from "./events.ts";
import { updateBranch } from "./merging.ts";
import type { Policy } from "./policy.ts";
import { advance, dequeue, enqueue } from "./queue.ts";
import { Refusal } from "./refusal.ts";
import { allows, levelOf, type Pull } from "./store.ts";

type InRepository = <T>(
  name: string,
  as: string | null,
  job: (scene: Scene) => Promise<T> | T,
) => Promise<T>;

/** What names nobody is done as the repository's owner. */
export function policyOf(act: InRepository, pullOf: (scene: Scene, number: number) => Pull) {
  const onPull =
    <T>(job: (scene: Scene, pull: Pull) => Promise<T> | T) =>
    (name: string, number: number): Promise<T> =>
      act(name, null, (scene) => job(scene, pullOf(scene, number)));
  return {
    setPolicy: (name: string, policy: Policy): Promise<void> =>
      act(name, null, ({ repository }) => void (repository.policy = policy)),
    /** The setting "Allow GitHub Actions to create and approve pull requests"; off at first. */
    allowActionsPulls: (name: string, isAllowed = true): Promise<void> =>
      act(name, null, ({ repository }) => void (repository.actionsMayOpenPulls = isAllowed)),
    /**
     * Selects "Approve workflows to run" on a pull request. Throws 403 without write access.
     * @param isRerun selects "Re-run all jobs" on each of its held runs instead.
     * @returns how many workflow runs that started.
     */
    approveWorkflows: (
      name: string,
      as: string,
      number: number,
      isRerun = false,
    ): Promise<number> =>
      act(name, as, async (scene) => {
        const { world, repository, actor } = scene;
        if (!allows(levelOf(repository, actor.user), "write")) {
          throw new Refusal(403, "Approving workflow runs needs write access.");
        }
        return (await world.ci?.approve(repository, pullOf(scene, number), isRerun)) ?? 0;
      }),
    /** Opens or resolves a conversation, or records deployments. No webhook tells of it. */
    amendPull: (name: string, number: number, change: Pick<Pull, "unresolved" | "deployed">) =>
      onPull((_, pull) => void Object.assign(pull, change))(name, number),
    /** From the bottom up. Each gets the branch of the one below as its base, without a webhook. */
    stack: (name: string, members: readonly number[]) =>
      act(name, null, (scene) => {
        const pulls = members.map((number) => pullOf(scene, number));
        for (const [i, pull] of pulls.entries()) {
          pull.baseRef = pulls[i - 1]?.headRef ?? pull.baseRef;
          pull.stack = { trunk: (pulls[0] ?? pull).baseRef, members };
        }
      }),
    unstack: onPull((scene, pull) => {
      for (const number of pull.stack?.members ?? []) delete pullOf(scene, number).stack;
    }),
    /** Selects "Update branch". */
    updateBranch: onPull((scene, pull) => updateBranch(scene, pull, null)),
    requestedReviewers: onPull((_, pull) => pull.requested ?? []),
    enqueue: onPull((scene, pull) => enqueue(scene, pull, pull.headSha)),
    dequeue: onPull((scene, pull) => dequeue(scene, pull)),
    /** The commit of a pull request's merge group; null when it is not in the queue. */
    mergeGroup: onPull((_, pull) => pull.queued?.head ?? null),
    advanceQueue: onPull(advance),
  };
}
