// A repository's history. Long histories come over Git's protocol, in memory and outside the API's
// rate limit; the latest commits come from the API.
import { z } from "zod";
import {
  ifLasting,
  lastingError,
  type PastReader,
  type Repository,
} from "../../../engine/ports.ts";
import { noreplyAddress } from "../../../core/conventions/model/find.ts";
import { historyMax } from "../../../core/conventions/model/titles-and-scopes.ts";
import type { CommitLog, LoggedCommit } from "../../../features/outcomes/engine.ts";
import type { ChangedFile, LandedCommit } from "../../../features/risk/model.ts";
import type { Api } from "../api/request.ts";
import { readHead } from "./branches-and-pushes.ts";
import type { BotIdentity } from "./comments.ts";
import {
  fetchTexts,
  gitFetch,
  modeOfBits,
  objectNotSentError,
  pathCharsMax,
  treeEntriesOf,
  type GitPack,
} from "./git-protocol.ts";

const bytesMax = 256 * 1024 * 1024;
/** Each is tried until one reaches back far enough. */
const depths = [100, 1000, 10_000];

const tooLongError = () =>
  lastingError("The history is too large to read here. Run `quorum odds --repo` on a clone.");

/** @param url where the server serves Git, without a slash at its end. */
export function makeCommitLog(api: Api, url: string, signal: AbortSignal): CommitLog {
  const fetch = async (lines: readonly string[], room = bytesMax): Promise<GitPack> => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: room, signal };
    const pack = await gitFetch(api, url, { doing: "reading the history", ...request });
    if (!pack.isComplete) throw tooLongError();
    return pack;
  };
  return {
    async commits(branch, since, paths) {
      const head = await readHead(api, branch);
      if (head === null) throw lastingError("The branch no longer exists.");
      for (const depth of depths) {
        const pack = await fetch([`want ${head}`, `deepen ${depth}`]);
        const commits = commitsSince(pack, head, since, paths);
        if (commits) return commits;
      }
      throw tooLongError();
    },
    texts: (ids) => fetchTexts(ids, (lines, bytesRead) => fetch(lines, bytesMax - bytesRead)),
  };
}

/** Parents first. Null if the pack ends before the instant is reached. */
function commitsSince(pack: GitPack, head: string, since: number, paths: ReadonlySet<string>) {
  const wanted = new Set(paths);
  for (const path of paths) {
    for (const { index } of path.matchAll(/\//g)) wanted.add(path.slice(0, index + 1));
  }
  const compare = makeTreeComparer(pack, (path) => wanted.has(path));
  const commits: LoggedCommit[] = [];
  const [seen, stack] = [new Map<string, PackedCommit>(), [{ sha: head, isReady: false }]];
  for (let top = stack.pop(); top; top = stack.pop()) {
    const { sha, isReady } = top;
    if (!isReady && seen.has(sha)) continue;
    const commit = seen.get(sha) ?? parseCommit(pack, sha);
    if (commit === null) return null;
    seen.set(sha, commit);
    const { at, message, tree, parents } = commit;
    if (at < since) continue;
    if (isReady) {
      const first = seen.get(parents[0] ?? "");
      const files = first ? compare(first.tree, tree) : [];
      if (files === null) throw tooLongError();
      commits.push({ sha, at, message, isMerge: parents.length > 1, files });
    } else {
      stack.push({ sha, isReady: true });
      for (const parent of parents.toReversed()) stack.push({ sha: parent, isReady: false });
    }
  }
  return commits;
}

/** @param url where the server serves Git, without a slash at its end. */
export function makePastReader(api: Api, url: string): PastReader {
  const doing = "reading the history of the base branch";
  return {
    isShallow: () => Promise.resolve(false),
    async landed(head, countMax, bounds) {
      const lines = [`want ${head}`, `deepen ${countMax + 1}`, "filter blob:none"];
      return landedCommitsOf(await gitFetch(api, url, { doing, lines, ...bounds }), head, countMax);
    },
    async files(ids, bounds) {
      if (ids.length === 0) return new Map();
      const lines = [...ids.map((id) => `want ${id}`), "filter blob:none"];
      const { objects, isComplete } = await gitFetch(api, url, { doing, lines, ...bounds });
      if (!isComplete) return null;
      const missing = ids.find((id) => !objects.has(id));
      if (missing) throw objectNotSentError(missing);
      return new Map([...objects].map(([id, { bytes }]) => [id, bytes]));
    },
  };
}

/** Ends at the first commit of which the pack lacks a part. */
function landedCommitsOf(pack: GitPack, head: string, countMax: number) {
  const commits: LandedCommit[] = [];
  const compare = makeTreeComparer(pack);
  let commit = parseCommit(pack, head);
  while (commit?.parents[0] && commits.length < countMax) {
    const parent = parseCommit(pack, commit.parents[0]);
    const files = parent && compare(parent.tree, commit.tree);
    if (!files) break;
    commits.push({ at: commit.at, message: commit.message, files });
    commit = parent;
  }
  return { commits, cut: commit?.parents.length === 0 ? null : ("limit" as const) };
}

// The commits in a pack, and the files in which their trees differ.

type PackedCommit = NonNullable<ReturnType<typeof parseCommit>>;

/** A few tree objects that repeat each other can describe billions of entries. */
const entriesMax = 3_000_000;
const filesMax = 200_000;

/** Null if the pack lacks it. Source: Pro Git, "Git Objects". */
function parseCommit({ objects }: GitPack, id: string) {
  const text = objects.get(id)?.bytes.toString();
  if (text === undefined) return null;
  const [header = ""] = text.split("\n\n", 1);
  const lines = header.split("\n");
  const all = (name: string) =>
    lines.filter((line) => line.startsWith(`${name} `)).map((line) => line.split(" "));
  return {
    tree: all("tree")[0]?.[1] ?? "",
    parents: all("parent").map(([, sha = ""]) => sha),
    at: Number(all("committer")[0]?.at(-2)) * 1000,
    message: text.slice(header.length).replaceAll("\r\n", "\n").trim(),
  };
}

/**
 * @param isWanted of a file, or of a folder, whose path ends with a slash.
 * @returns a function from two trees to the files that differ. It returns null where the pack lacks
 * a tree, and once all its calls together exceed the limits.
 */
export function makeTreeComparer(
  { objects }: GitPack,
  isWanted: (path: string) => boolean = () => true,
) {
  let [entriesLeft, filesLeft] = [entriesMax, filesMax];
  /** The ids of folders and of regular files, by name. */
  const list = (id: string | null): Map<string, string> | null => {
    const entries = new Map<string, string>();
    if (id === null) return entries;
    const tree = objects.get(id);
    if (!tree) return null;
    for (const entry of treeEntriesOf(tree.bytes)) {
      // A long name costs as much as many short ones.
      if ((entriesLeft -= 1 + (entry.name.length >> 8)) < 0) return null;
      const mode = modeOfBits(entry.bits);
      if (mode !== "folder" && !mode.startsWith("100")) continue;
      entries.set(mode === "folder" ? `${entry.name}/` : entry.name, entry.id);
    }
    return entries;
  };
  return (from: string, to: string): readonly ChangedFile[] | null => {
    const files: ChangedFile[] = [];
    const folders: ChangedFile[] = [{ path: "", before: from, after: to }];
    for (let folder = folders.pop(); folder; folder = folders.pop()) {
      const [old, now] = [list(folder.before), list(folder.after)];
      if (!old || !now) return null;
      for (const name of new Set([...old.keys(), ...now.keys()])) {
        const [before, after] = [old.get(name) ?? null, now.get(name) ?? null];
        const path = folder.path + name;
        if (before === after || path.length > pathCharsMax || !isWanted(path)) continue;
        if ((filesLeft -= 1) < 0) return null;
        (path.endsWith("/") ? folders : files).push({ path, before, after });
      }
    }
    return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  };
}

// The latest commits of a branch, and the account that GitHub makes the author of Quorum's own.

const commitsShape = z.array(
  z.object({
    commit: z.object({
      message: z.string(),
      author: z.object({ name: z.string().optional() }).nullable(),
    }),
    parents: z.array(z.unknown()),
  }),
);

/** A run starts also where GitHub refuses to answer. @param url the repository's web address. */
export function makeHistory(
  api: Api,
  identity: () => Promise<BotIdentity>,
  url: string,
): Required<Pick<Repository, "history" | "author">> {
  return {
    async history(head) {
      const found = await api
        .want({
          route: "GET /repos/{owner}/{repo}/commits",
          doing: "reading the history of the base branch",
          parameters: { sha: head, per_page: historyMax },
          shape: commitsShape,
        })
        .catch(ifLasting(() => []));
      return found.map(({ commit: { message, author }, parents }) => ({
        message,
        author: author?.name ?? "",
        isMerge: parents.length > 1,
      }));
    },
    async author() {
      const { login } = await identity();
      const account = await api
        .want({
          route: "GET /users/{username}",
          doing: "reading Quorum's own account",
          parameters: { username: login },
          shape: z.object({ id: z.number() }),
        })
        .catch(ifLasting(() => null));
      return account && noreplyAddress({ id: account.id, login }, url);
    },
  };
}
