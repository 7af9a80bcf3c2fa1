// The history of a repository on disk: past commits, the files that they changed, and their
// contents.
import { lastingError, type PastReader } from "../../engine/ports.ts";
import type { CommitLog } from "../../features/outcomes/engine.ts";
import type { ChangedFile, LandedCommit } from "../../features/risk/model.ts";
import { catFiles, git, gitBytes, splitFields } from "./git.ts";

const offlineEnv = { GIT_NO_LAZY_FETCH: "1", GIT_ALLOW_PROTOCOL: "" };

/**
 * Runs only plumbing commands, which no setting of the repository can redirect.
 * @param dir the repository's `.git`.
 * @param tipOf the commit at which a base branch stands.
 */
export const gitCommitLog = (dir: string, tipOf: (branch: string) => string | null): CommitLog => ({
  async commits(branch, since, paths) {
    const tip = tipOf(branch);
    if (tip === null) {
      throw lastingError(`The checkout has no branch ${branch}; fetch it.`);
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
    const commits = splitFields(listed).map((text) => {
      const [head = "", ...lines] = text.split(/\r?\n/);
      const [sha = "", seconds, ...parents] = head.trim().split(" ");
      return { sha, at: Number(seconds) * 1000, message: lines.join("\n").trim(), parents };
    });
    const input = commits.map(({ sha, parents }) => `${[sha, ...parents.slice(0, 1)].join(" ")}\n`);
    const args = ["diff-tree", "--stdin", "-r", "-z", "--no-renames", "--no-abbrev"];
    const files = parseChanges(
      await git(dir, args, { input: input.join(""), env: offlineEnv }),
      paths,
    );
    return commits.map(({ parents, ...commit }) => ({
      ...commit,
      isMerge: parents.length > 1,
      files: files.get(commit.sha) ?? [],
    }));
  },
  texts: (ids) => readTexts(dir, ids),
});

/** A commit's id is followed by `:MODE MODE ID ID STATUS` and a path for each of its files. */
function parseChanges(output: string, paths: ReadonlySet<string>) {
  const changes = new Map<string, ChangedFile[]>();
  const items = splitFields(output).values();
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
  const bytes = await catFiles(dir, ids, { env: offlineEnv });
  return new Map([...parseBlobs(bytes)].map(([id, blob]) => [id, blob.toString()]));
}

/** No setting of the repository may start a program or change the format. */
const logArguments = [
  "log -z --first-parent --diff-merges=first-parent --raw --no-abbrev --no-renames",
  "--no-show-signature --no-ext-diff --no-textconv --no-color --format=%ct:%P%n%B",
].flatMap((line) => line.split(" "));

/** A partial clone would download what it lacks. */
const noLazyFetchEnv = { GIT_NO_LAZY_FETCH: "1" };

/** @param dir absolute path of a git directory. */
export function gitPast(dir: string): PastReader {
  const isShallow = async () =>
    (await git(dir, ["rev-parse", "--is-shallow-repository"])) === "true";
  return {
    isShallow,
    async landed(head, countMax, bounds) {
      const bytes = await gitBytes(dir, [...logArguments, `-${countMax}`, head, "--"], {
        ...bounds,
        env: noLazyFetchEnv,
      });
      const commits = parseLog(bytes.toString());
      // The last commit of an output that was cut off may lack files.
      if (bytes.length >= bounds.bytesMax) return { commits: commits.slice(0, -1), cut: "limit" };
      if (commits.length === countMax) return { commits, cut: "limit" };
      return { commits, cut: (await isShallow()) ? "shallow" : null };
    },
    async files(ids, bounds) {
      const bytes = await catFiles(dir, ids, { ...bounds, env: noLazyFetchEnv });
      return bytes.length >= bounds.bytesMax ? null : parseBlobs(bytes);
    },
  };
}

/** A commit is one field; each of its files is two: `:MODE MODE ID ID STATUS`, and the path. */
function parseLog(output: string): LandedCommit[] {
  const commits: LandedCommit[] = [];
  let files: ChangedFile[] = [];
  const fields = output.split("\0").values();
  for (const field of fields) {
    const text = field.trimStart();
    if (text.startsWith(":")) {
      files.push(changedFile(text, fields.next().value));
    } else if (text !== "") {
      const end = text.indexOf("\n");
      const [seconds, parents] = text.slice(0, end).split(":");
      files = [];
      if (parents)
        commits.push({ at: Number(seconds) * 1000, message: text.slice(end + 1), files });
    }
  }
  return commits;
}

// Reads what Git prints about past commits: their changed files, and the contents of those.

/** @param record `:MODE MODE ID ID STATUS`, as `--raw` prints it before the path. */
function changedFile(record: string, path = ""): ChangedFile {
  const [oldMode, mode, before, after] = record.slice(1).split(" ");
  return { path, before: regularFileId(oldMode, before), after: regularFileId(mode, after) };
}

const regularFileId = (mode = "", id = ""): string | null => (mode.startsWith("100") ? id : null);

/** The output of `cat-file --batch`, by id. Throws OutsideError where an object is missing. */
function parseBlobs(bytes: Buffer): ReadonlyMap<string, Buffer> {
  const blobs = new Map<string, Buffer>();
  for (let at = 0; at < bytes.length;) {
    const start = bytes.indexOf("\n", at) + 1;
    const [id = "", type, size] = bytes.toString("latin1", at, start - 1).split(" ");
    if (type !== "blob") {
      throw lastingError("The checkout is a partial clone; use a full one.");
    }
    blobs.set(id, bytes.subarray(start, start + Number(size)));
    at = start + Number(size) + 1;
  }
  return blobs;
}
