// Reads the tree of a commit as git stores it, or a few small files of it. GitHub's archives apply
// attributes such as `export-ignore` and its listings are truncated, so whole trees come over Git's
// own protocol.
import pLimit from "p-limit";
import { z } from "zod";
import { sharedRepository } from "../../../core/config/account-presets.ts";
import { settingsStem } from "../../../core/config/file.ts";
import { configBytesMax } from "../../../core/config/parse.ts";
import { shortSha, type Sha } from "../../../core/kernel.ts";
import type { FileContent } from "../../../core/text/file-content.ts";
import type { Entry, Path, Tree } from "../../../core/tree.ts";
import {
  decodeContent,
  requireWithinTreeLimits,
  tooManyBytesError,
  treeTooLargeError,
  type TreeLimits,
} from "../../../engine/tree/size-limits.ts";
import type { Api } from "../api/request.ts";
import type { TokenPhase } from "../api/tokens.ts";
import { gitFetch, listPackedFiles, objectNotSentError, type ListedFile } from "./git-protocol.ts";

/** By object id; the size is in bytes. */
type Blobs = Map<string, { readonly file: FileContent; readonly size: number }>;

const blobsOf = new WeakMap<Tree, Blobs>();

interface TreeSource {
  readonly api: Api;
  readonly url: string;
  readonly limits: TreeLimits;
}

/** Up to this many files are requested by id; beyond it, the whole commit. */
const wantsMax = 500;
const treesKept = 3;
/** Room for the commit and tree objects, for each file that the limits allow. */
const listingBytesPerFile = 2048;

/**
 * Each tree costs at most two fetches: its folders, then the files that no recent tree had.
 * @param url where the server serves Git, without a slash at its end.
 * @param keep holds recent trees in memory. The reader itself has only weak references to them.
 * @returns a function from a commit to its tree. Files whose path git would refuse to check out
 * are left out: they stay in the repository untouched. The function throws OutsideError, lasting
 * when the tree is beyond the limits.
 */
export function makeTreeReader(
  api: Api,
  limits: TreeLimits,
  url: string,
  keep: KeepTree = keepRecentTrees(),
): (at: Sha) => Promise<Tree> {
  const source = { api, url, limits };
  const kept = new Map<Sha, { readonly tree: WeakRef<Tree>; readonly bytes: number }>();

  const find = (at: Sha): Tree | undefined => {
    const found = kept.get(at);
    const tree = found?.tree.deref();
    if (found && tree) keep(tree, found.bytes);
    return tree;
  };

  const read = async (at: Sha): Promise<Tree> => {
    const found = find(at);
    if (found) return found;
    const files = await fetchListing(source, at);
    const blobs: Blobs = new Map();
    const known = [...kept.values()]
      .flatMap((one) => one.tree.deref() ?? [])
      .flatMap((tree) => blobsOf.get(tree) ?? []);
    const missing = new Map<string, Path>();
    for (const { path, mode, id } of files) {
      const blob = known.find((one) => one.has(id))?.get(id);
      if (blob) blobs.set(id, blob);
      else if (mode !== "160000") missing.set(id, path);
    }
    if (missing.size > 0) await downloadBlobs(source, at, missing, blobs);
    const sizes = files.map(({ path, id }) => ({ path, size: blobs.get(id)?.size ?? 0 }));
    requireWithinTreeLimits(sizes, limits);
    const tree = assembleTree(files, blobs);
    const bytes = sizes.reduce((sum, { size }) => sum + size, 0);
    blobsOf.set(tree, blobs);
    keep(tree, bytes);
    kept.delete(at);
    kept.set(at, { tree: new WeakRef(tree), bytes });
    for (const old of kept.keys()) if (kept.size > treesKept) kept.delete(old);
    return tree;
  };

  // One at a time: commits share most files, which reads side by side would each download and hold.
  const oneAtATime = pLimit(1);
  return async (at) => find(at) ?? (await oneAtATime(read, at));
}

async function fetchListing({ api, url, limits }: TreeSource, at: Sha): Promise<ListedFile[]> {
  const pack = await gitFetch(api, url, {
    doing: `listing the files of ${shortSha(at)}`,
    lines: [`want ${at}`, "deepen 1", "filter blob:none"],
    bytesMax: limits.entriesMax * listingBytesPerFile,
  });
  if (!pack.isComplete) throw treeTooLargeError("too many files and folders to list", limits);
  return listPackedFiles(pack, at, limits);
}

async function downloadBlobs(
  { api, url, limits }: TreeSource,
  at: Sha,
  missing: ReadonlyMap<string, Path>,
  blobs: Blobs,
): Promise<void> {
  const { objects, isComplete } = await gitFetch(api, url, {
    doing: `reading the files of ${shortSha(at)}`,
    lines:
      missing.size > wantsMax
        ? [`want ${at}`, "deepen 1"]
        : [...[...missing.keys()].map((id) => `want ${id}`), "filter blob:none"],
    bytesMax: limits.bytesMax + limits.entriesMax * listingBytesPerFile,
  });
  if (!isComplete) {
    const sizes = [...missing].map(([id, path]) => ({
      path,
      size: objects.get(id)?.bytes.length ?? 0,
    }));
    throw tooManyBytesError(sizes, limits);
  }
  for (const id of missing.keys()) {
    const object = objects.get(id);
    if (object?.type !== "blob") throw objectNotSentError(id);
    blobs.set(id, { file: decodeContent(object.bytes, limits), size: object.bytes.length });
    objects.delete(id);
  }
}

function assembleTree(files: readonly ListedFile[], blobs: Blobs): Tree {
  const tree = new Map<Path, Entry>();
  for (const { path, mode, id } of files) {
    const file = mode === "160000" ? { content: id } : blobs.get(id)?.file;
    if (file !== undefined) tree.set(path, { mode, ...file });
  }
  return tree;
}

/** @param bytes the size of its files. */
export type KeepTree = (tree: Tree, bytes: number) => void;

/** Of a path, its entry and its object id. */
const bytesPerFile = 300;

/**
 * Keeps the trees that were read last in memory, within one limit for all repositories.
 * @param treesMin so many are kept whatever their size, since large ones cost most to fetch.
 */
export function keepRecentTrees(bytesMax = 16 * 1024 * 1024, treesMin = 6): KeepTree {
  const kept = new Map<Tree, number>();
  let total = 0;
  const forget = (tree: Tree): void => {
    total -= kept.get(tree) ?? 0;
    kept.delete(tree);
  };
  return (tree, bytes) => {
    forget(tree);
    kept.set(tree, bytes + tree.size * bytesPerFile);
    total += kept.get(tree) ?? 0;
    for (const oldest of kept.keys()) {
      if (total <= bytesMax || kept.size <= treesMin) return;
      forget(oldest);
    }
  };
}

// A few small files of one folder, in the repository or in its account's `.github`.

interface FileSource {
  readonly phase: TokenPhase;
  readonly parameters: { readonly repo?: string; readonly ref?: string };
}

/** Each costs a request. */
const similarMax = 3;

const itemShape = z.object({
  path: z.string(),
  type: z.string(),
  sha: z.string(),
  size: z.number(),
});
/** A file at the top has no folder to list. It is asked for itself, and shown as one object. */
const folderShape = z.union([z.array(itemShape), itemShape.transform((one) => [one])]);
const blobShape = z
  .object({ content: z.string() })
  .transform((b) => Buffer.from(b.content, "base64"));

/**
 * Those of the files that exist, and a few beside them with the same `settingsStem`. One above the
 * size of a settings file is not downloaded, and only its length tells of it. Throws OutsideError
 * when GitHub fails.
 */
export async function readSmallFiles(
  api: Api,
  paths: readonly string[],
  { phase, parameters }: FileSource,
): Promise<ReadonlyMap<string, Entry>> {
  const call = { phase, doing: `reading ${paths[0] ?? ""}` };
  const listed = await api.call({
    ...call,
    route: "GET /repos/{owner}/{repo}/contents/{path}",
    parameters: { ...parameters, path: paths[0]?.replace(/\/[^/]*$/, "") },
    shape: folderShape,
    expected: [403, 404],
  });
  const files = new Map<string, Entry>();
  const all = listed.ok ? listed.value.filter(({ type }) => type !== "dir") : [];
  const stems = new Set(paths.map(settingsStem));
  const exact = all.filter(({ path }) => paths.includes(path));
  const similar = all.filter((one) => !exact.includes(one) && stems.has(settingsStem(one.path)));
  for (const { path, type, sha, size } of [...exact, ...similar.slice(0, similarMax)]) {
    const content =
      size > configBytesMax
        ? new Uint8Array(configBytesMax + 1)
        : await api.want({
            ...call,
            route: "GET /repos/{owner}/{repo}/git/blobs/{file_sha}",
            parameters: { repo: parameters.repo ?? api.repository.name, file_sha: sha },
            shape: blobShape,
          });
    files.set(path, { mode: type === "symlink" ? "120000" : "100644", content });
  }
  return files;
}

/** Any token can read a public repository; a private one needs the app installed on it. */
export async function readSharedFiles(api: Api, paths: readonly string[]) {
  const parameters = { repo: sharedRepository };
  const found = await readSmallFiles(api, paths, { phase: "read", parameters });
  if (found.size > 0 || !(await api.isPermitted("shared"))) return found;
  return await readSmallFiles(api, paths, { phase: "shared", parameters });
}
