// The user's own repository, read at its last commit and never written.
import { basename, resolve } from "node:path";
import { decodeText } from "../../core/text/encoding.ts";
import { shellWord } from "../../languages/manifests.ts";
import { Refusal } from "../verb.ts";
import { git, gitFields, gitText } from "./git.ts";
import { hasUncommittedWork } from "./submodules.ts";

export interface Checkout {
  /** The top of the checkout, absolute. */
  readonly path: string;
  readonly head: string;
  /** Something in it is not committed: then it is not part of the copy. */
  readonly dirty: boolean;
  /** The text of a committed file; null where there is none. */
  read(file: string): string | null;
}

/**
 * Throws Refusal when there is no git repository with a commit, and where that commit cannot be
 * copied: not downloaded, or hashed otherwise than GitHub does.
 */
export function openCheckout(given: string): Checkout {
  const folder = resolve(given);
  const head = git(folder, "rev-parse", "--verify", "HEAD^{commit}");
  if (!head.ok) {
    const foreign = /dubious ownership in repository at '(.*)'$/.exec(head.error)?.[1];
    if (foreign !== undefined) {
      throw new Refusal(
        `${foreign} belongs to another user, so git refuses to read it. If you trust it, run ` +
          `\`git config --global --add safe.directory ${shellWord(foreign)}\`. ` +
          "Nothing was started.",
      );
    }
    if (/^not a git repository: .*[\\/]worktrees[\\/]|^invalid gitfile/u.test(head.error)) {
      throw new Refusal(
        `${folder} is a worktree that has lost the link to its repository. In that one, run ` +
          `\`git worktree repair ${shellWord(folder)}\`. Nothing was started.`,
      );
    }
    throw new Refusal(
      `${folder} cannot be read as a git repository with a commit (${head.error}). ` +
        "Name your checkout with --repo. In a new project, run `git init` and commit first. " +
        "Nothing was started.",
    );
  }
  requireCopyable(folder);
  const path = gitText(folder, "rev-parse", "--show-toplevel") ?? folder;
  return {
    path,
    head: head.value.trim(),
    dirty: hasUncommittedWork(path),
    read(file) {
      const text = git(path, "cat-file", "blob", `HEAD:${file}`);
      return text.ok ? decodeText(text.bytes) : null;
    },
  };
}

export const committedFiles = ({ path }: Checkout): readonly string[] =>
  gitFields(path, "ls-tree", "-r", "-z", "--name-only", "HEAD");

/** The last commit as git stores it, and the nearest tag. */
export function originOf({ path, head }: Checkout) {
  const commit = git(path, "cat-file", "commit", head);
  const [tag = null] = gitFields(path, "describe", "--tags", "--abbrev=0", head);
  return commit.ok ? { commit: commit.value, tag } : null;
}

/** Paths of the files that git ignores, without those in folders that hold nothing else. */
export function ignoredFiles({ path }: Checkout): readonly string[] {
  const which = ["--others", "--ignored", "--exclude-standard", "--directory"];
  const names = gitFields(path, "ls-files", "-z", ...which);
  const folders = names.filter((name) => name.endsWith("/"));
  return names.filter((name) => !folders.some((one) => name.startsWith(one)));
}

/** Comparing a commit with this makes a partial clone download all its files in one request. */
const emptyTree = "4b825dc642cb6eb9a060e54bf8d69288fbee4904";

/** A checkout is only read, so Quorum downloads nothing into it. Throws Refusal. */
export function requireFilesOf(folder: string, commit: string): void {
  const options = ["--objects", "--no-walk", "--missing=print"];
  const objects = gitFields(folder, "rev-list", ...options, commit, "--");
  if (!objects.some((one) => one.startsWith("?"))) return;
  const which = commit === "HEAD" ? "its last commit" : `the commit ${commit.slice(0, 12)}`;
  if (!git(folder, "config", "--get-regexp", String.raw`\.(promisor|partialclone)$`).ok) {
    throw new Refusal(
      `${folder} is damaged: it lacks files of ${which}. \`git fsck\` names them, and ` +
        "`git fetch --refetch` or a new clone brings them back. Nothing was started.",
    );
  }
  throw new Refusal(
    `${folder} is a partial clone that lacks files of ${which}. To download them, run ` +
      `\`git diff --shortstat ${emptyTree} ${commit}\` in it. Nothing was started.`,
  );
}

/** The copy needs every file of the last commit, with SHA-1 names as on GitHub. */
function requireCopyable(folder: string): void {
  requireFilesOf(folder, "HEAD");
  const [hash = "sha1"] = gitFields(folder, "rev-parse", "--show-object-format");
  if (hash !== "sha1") {
    throw new Refusal(
      `${folder} names its objects by ${hash.toUpperCase()}, which GitHub does not support and ` +
        "Quorum cannot copy. Name a repository that was made with " +
        "`git init --object-format=sha1`, such as one into which these files are committed. " +
        "Nothing was started.",
    );
  }
}

/** A name that GitHub would take, for the copy: letters and digits of its folder's name. */
export const copyNameOf = (repo: string): string =>
  basename(repo)
    .replace(/[^A-Za-z0-9._-]+/g, "-")
    .slice(0, 100)
    .replace(/^[^A-Za-z0-9]+|[^A-Za-z0-9]+$/g, "") || "repository";
