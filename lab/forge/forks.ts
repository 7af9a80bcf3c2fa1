// Pull requests from forks. As on GitHub, the base repository has their commits under
// `refs/pull/N/head`, on no branch. The fork itself cannot be asked for.
import { writeFiles, type Files } from "./content.ts";
import { pullEvent, type Scene } from "./events.ts";
import { addIssue } from "./issues.ts";
import { personOf } from "./merging.ts";
import { writeCommit } from "./objects.ts";
import { moveRef, readBranch, readRef } from "./refs.ts";
import { notFound } from "./refusal.ts";
import type { Pull } from "./store.ts";
import { id } from "./world.ts";

/** Proposes one commit on top of the default branch. @returns the pull request's number. */
export async function openForkPull(scene: Scene, title: string, files: Files): Promise<number> {
  const { world, repository, actor } = scene;
  const base = await readBranch(repository.dir, repository.defaultBranch);
  if (base === null) throw notFound();
  const issue = addIssue(scene, title, null);
  const pull: Pull = {
    id: id(world),
    issue,
    fork: { id: id(world), pushedAt: world.now() },
    headRef: `${actor.user.login}-patch-${issue.number}`,
    headSha: base,
    baseRef: repository.defaultBranch,
    baseSha: base,
    draft: false,
    mergedAt: null,
    mergedBy: null,
    mergeCommit: null,
    reviews: [],
  };
  await addCommit(scene, pull, files);
  issue.pull = pull;
  await pullEvent(scene, pull, "opened");
  return issue.number;
}

/** @returns the new head. */
export async function pushToFork(scene: Scene, pull: Pull, files: Files): Promise<string> {
  const before = pull.headSha;
  await addCommit(scene, pull, files);
  await pullEvent(scene, pull, "synchronize", { before, after: pull.headSha });
  return pull.headSha;
}

async function addCommit({ world, repository: { dir }, actor }: Scene, pull: Pull, files: Files) {
  if (!pull.fork) throw notFound();
  const tree = await writeFiles(dir, pull.headSha, files);
  const author = personOf(actor.user, world.now());
  const commit = { tree, parents: [pull.headSha], author, committer: author };
  pull.headSha = await writeCommit(dir, { ...commit, message: pull.issue.title });
  const ref = `refs/pull/${pull.issue.number}/head`;
  await moveRef(dir, ref, pull.headSha, await readRef(dir, ref));
  pull.issue.updatedAt = pull.fork.pushedAt = world.now();
}
