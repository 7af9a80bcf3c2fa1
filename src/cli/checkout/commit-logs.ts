// The commit logs of a checkout, in which the outcomes of runs are looked up.
import { gitCommitLog } from "../../adapters/git/history.ts";
import type { Started } from "../../core/run/started.ts";
import type { CommitLogs } from "../../features/outcomes/engine.ts";
import { Refusal } from "../verb.ts";
import type { Checkout } from "./checkout.ts";
import { commitOf, git } from "./git.ts";

/** Local runs call every base `main`, and start from HEAD. Throws Refusal. */
export function commitLogsOf({ path }: Checkout): CommitLogs {
  const dir = gitFolder(path);
  return (repository) =>
    gitCommitLog(dir, (branch) =>
      isLocal(repository)
        ? commitOf(path, "HEAD")
        : (commitOf(path, `refs/remotes/origin/${branch}`) ??
          commitOf(path, `refs/heads/${branch}`)),
    );
}

export function gitFolder(path: string): string {
  const found = git(path, "rev-parse", "--absolute-git-dir");
  if (!found.ok) throw new Refusal(`${path} cannot be read as a git repository (${found.error}).`);
  return found.value.replace(/\n$/, "");
}

export const isLocal = (repository: Started["repository"]): boolean =>
  repository?.installation === 0 && repository.id === 1 && repository.owner === "maintainer";
