// Code owners, who are asked to review a pull request once it is not a draft.
// Source: GitHub docs, "About code owners". Patterns here are `*`, a file or a folder.
import { changedFiles } from "./diffs.ts";
import { findObject } from "./object-reader.ts";
import { readBlob } from "./objects.ts";
import type { Pull, Repository } from "./store.ts";

/** Logins, by the base branch's file. For each path the last matching line counts. */
export async function ownersOf({ dir }: Repository, pull: Pull): Promise<readonly string[]> {
  const file = await findObject(dir, `${pull.baseSha}:.github/CODEOWNERS`);
  const text = file && (await readBlob(dir, file.sha))?.toString();
  if (!text) return [];
  const lines = text.split("\n").map((line) => line.trim().split(/\s+/));
  const owners = (await changedFiles(dir, pull.baseSha, pull.headSha)).flatMap(({ path }) => {
    const line = lines.findLast(([one]) => one === "*" || (one && `/${path}`.startsWith(one)));
    return line?.slice(1) ?? [];
  });
  return [...new Set(owners.map((one) => one.replace("@", "")))];
}
