// A release tag: one commit on top of HEAD that adds the bundle, and that no branch contains.
import { execFileSync } from "node:child_process";
import { join } from "node:path";

const git = (root: string, args: readonly string[], env = {}): string =>
  execFileSync("git", args, {
    cwd: root,
    env: { ...process.env, ...env },
    encoding: "utf8",
  }).trim();

/** Throws when the bundle would not be that of HEAD, or the version is released already. */
export function requireReleasable(root: string, tag: string): void {
  if (git(root, ["status", "--porcelain"]) !== "") {
    throw new Error("The checkout has changes that are not committed. Commit or remove them.");
  }
  if (git(root, ["tag", "--list", tag]) !== "") {
    throw new Error(`The tag ${tag} exists. Raise the version in package.json for a new release.`);
  }
}

/**
 * Changes no branch, no file of the checkout and not its index.
 * @param stage a folder that contains `bundle/`.
 * @returns the tag's commit.
 */
export function tagRelease(root: string, stage: string, tag: string): string {
  // The author of HEAD, so that this also works where git has no identity, as on a runner.
  const [name, email] = git(root, ["log", "-1", "--format=%an%n%ae"]).split("\n");
  const env = {
    GIT_DIR: git(root, ["rev-parse", "--absolute-git-dir"]),
    GIT_WORK_TREE: stage,
    GIT_INDEX_FILE: join(stage, "index"),
    GIT_AUTHOR_NAME: name,
    GIT_AUTHOR_EMAIL: email,
    GIT_COMMITTER_NAME: name,
    GIT_COMMITTER_EMAIL: email,
  };
  git(stage, ["read-tree", "HEAD"], env);
  git(stage, ["-c", "core.autocrlf=false", "add", "--force", "bundle"], env);
  const tree = git(stage, ["write-tree"], env);
  const commit = git(stage, ["commit-tree", tree, "-p", "HEAD", "-m", `Release ${tag}`], env);
  git(root, ["update-ref", `refs/tags/${tag}`, commit, ""]);
  return commit;
}
