// The CommitLog of a checkout. Only plumbing runs, which no setting of the repository can redirect.
import type { ChangedFile } from "../../features/risk/model/fixes.ts";
import type { CommitLog } from "../../features/outcomes/engine.ts";
import { OutsideError } from "../../engine/ports.ts";
import { blobsIn, changedFile } from "./changes.ts";
import { fields, git, gitBytes } from "./git.ts";

const env = { GIT_NO_LAZY_FETCH: "1", GIT_ALLOW_PROTOCOL: "" };

/** @param dir the repository's `.git`. @param tipOf the commit at which a base branch stands. */
export const gitCommitLog = (dir: string, tipOf: (branch: string) => string | null): CommitLog => ({
  async commits(branch, since, paths) {
    const tip = tipOf(branch);
    if (tip === null) {
      const message = `The checkout has no branch ${branch}; fetch it.`;
      throw new OutsideError(message, { outcome: "none", lasting: true });
    }
    const listed = await git(dir, [
      "rev-list",
      "--topo-order",
      "--reverse",
      `--max-age=${Math.max(0, Math.floor(since / 1000))}`,
      "--no-commit-header",
      "--encoding=UTF-8",
      "--format=%x00%H %ct %P%n%B",
      tip,
      "--",
    ]);
    const commits = fields(listed).map((text) => {
      const [head = "", ...lines] = text.split(/\r?\n/);
      const [sha = "", seconds, ...parents] = head.trim().split(" ");
      return { sha, at: Number(seconds) * 1000, message: lines.join("\n").trim(), parents };
    });
    const input = commits.map(({ sha, parents }) => `${[sha, ...parents.slice(0, 1)].join(" ")}\n`);
    const args = ["diff-tree", "--stdin", "-r", "-z", "--no-renames", "--no-abbrev"];
    const files = changesIn(await git(dir, args, { input: input.join(""), env }), paths);
    return commits.map(({ parents, ...commit }) => ({
      ...commit,
      isMerge: parents.length > 1,
      files: files.get(commit.sha) ?? [],
    }));
  },
  texts: (ids) => readTexts(dir, ids),
});

/** A commit's id is followed by `:MODE MODE ID ID STATUS` and a path for each of its files. */
function changesIn(output: string, paths: ReadonlySet<string>) {
  const changes = new Map<string, ChangedFile[]>();
  const items = fields(output).values();
  let files: ChangedFile[] = [];
  for (const item of items) {
    if (!item.startsWith(":")) {
      changes.set(item, (files = []));
      continue;
    }
    const file = changedFile(item, items.next().value);
    if (paths.has(file.path)) files.push(file);
  }
  return changes;
}

/** The text of each blob. Rejects with OutsideError. */
export async function readTexts(dir: string, ids: readonly string[]) {
  const input = ids.map((id) => `${id}\n`).join("");
  const bytes = await gitBytes(dir, ["cat-file", "--batch"], { input, env });
  return new Map([...blobsIn(bytes)].map(([id, blob]) => [id, blob.toString()]));
}
