// The merge queue. Each pull request gets a merge group of its own on the base branch's head, and
// the queue moves only when it is told to. Source: GitHub docs, "Managing a merge queue".
import { mergeTrees } from "./diffs.ts";
import { pullEvent, type Scene } from "./events.ts";
import { landed, personOf } from "./merging.ts";
import { readCommit, writeCommit } from "./objects.ts";
import type { QueueEntry } from "./policy.ts";
import { presentSimpleCommit } from "./present/commit.ts";
import { moveRef, readBranch } from "./refs.ts";
import { unprocessable } from "./refusal.ts";
import { resultOf, rulesOn, unmet } from "./rules.ts";
import type { Pull } from "./store.ts";

/** Throws 422 with the reason why the pull request cannot enter the queue. */
export async function enqueue(scene: Scene, pull: Pull, expectedHead: unknown): Promise<void> {
  const { repository } = scene;
  if (!rulesOn(repository, pull.baseRef).some((rules) => rules.mergeQueue)) {
    throw unprocessable(`Merge queues are not enabled on ${pull.baseRef}`);
  }
  if (pull.issue.state !== "open") throw unprocessable("Pull request is closed");
  if (pull.draft) throw unprocessable("Pull request is in draft");
  if (pull.queued) throw unprocessable("Pull request is already in the queue");
  if (expectedHead !== pull.headSha) throw unprocessable("Expected head does not match");
  const [reason] = await unmet(repository, pull);
  if (reason !== undefined) throw unprocessable(`Pull request ${reason}`);
  await group(scene, pull);
  await pullEvent(scene, pull, "enqueued");
}

async function group(scene: Scene, pull: Pull): Promise<void> {
  const { dir } = scene.repository;
  const base = (await readBranch(dir, pull.baseRef)) ?? pull.baseSha;
  const merged = await mergeTrees(dir, base, pull.headSha);
  if (merged.kind === "conflict") throw unprocessable("Pull request has merge conflicts");
  const author = personOf(scene.actor.user, scene.world.now());
  const { number } = pull.issue;
  const message = `Merge pull request #${number}`;
  const parents = [base, pull.headSha];
  const head = await writeCommit(dir, {
    tree: merged.tree,
    parents,
    author,
    committer: author,
    message,
  });
  const ref = `refs/heads/gh-readonly-queue/${pull.baseRef}/pr-${number}-${base}`;
  await moveRef(dir, ref, head, null);
  pull.queued = { ref, base, head };
  await groupEvent(scene, pull, pull.queued);
}

async function groupEvent(scene: Scene, pull: Pull, entry: QueueEntry): Promise<void> {
  const { world, repository, actor } = scene;
  const commit = await readCommit(repository.dir, entry.head);
  if (commit === null) return;
  const shown = {
    head_sha: entry.head,
    head_ref: entry.ref,
    base_sha: entry.base,
    base_ref: `refs/heads/${pull.baseRef}`,
    head_commit: presentSimpleCommit(commit),
  };
  const payload = { merge_group: shown };
  const [name, action] = ["merge_group", "checks_requested"];
  world.emit({ name, action, repository, actor, payload, only: null });
}

async function ungroup({ repository }: Scene, pull: Pull): Promise<void> {
  if (pull.queued) await moveRef(repository.dir, pull.queued.ref, null, pull.queued.head);
  delete pull.queued;
}

export async function dequeue(scene: Scene, pull: Pull, reason = "MANUAL"): Promise<void> {
  if (!pull.queued) throw unprocessable("Pull request is not in the queue");
  pull.removed = { reason, tested: pull.queued.head };
  await ungroup(scene, pull);
  await pullEvent(scene, pull, "dequeued", { reason });
}

/** Merges a queued pull request whose required checks passed, and removes one whose failed. */
export async function advance(scene: Scene, pull: Pull): Promise<"merged" | "removed" | "waits"> {
  const { repository } = scene;
  const entry = pull.queued;
  if (!entry) throw unprocessable("Pull request is not in the queue");
  const results = rulesOn(repository, pull.baseRef)
    .flatMap((rules) => rules.checks ?? [])
    .map((name) => resultOf(repository, entry.head, name));
  if (results.includes("failed")) {
    await dequeue(scene, pull, "CI_FAILURE");
    return "removed";
  }
  if (results.includes("pending")) return "waits";
  await ungroup(scene, pull);
  if (!(await moveRef(repository.dir, `refs/heads/${pull.baseRef}`, entry.head, entry.base))) {
    await group(scene, pull);
    return "waits";
  }
  await landed(scene, pull, entry.base, entry.head);
  return "merged";
}
