// Finds the files of a workspace that differ from their stamps, without reading any or following a
// link. None of the commands' processes may be alive.
import { isUtf8 } from "node:buffer";
import { chmodSync, lstatSync, readdirSync, readFileSync, type Stats } from "node:fs";
import { dirname, join } from "node:path";
import { type IgnoreRule, isIgnored, parseIgnoreRules } from "../../../core/checkout/ignore.ts";
import { type Files, openUp, pacing, stampOf } from "./sync.ts";

/** What tools leave behind. A repository's own rules come later, so they can override these. */
export const litter = [
  "node_modules .venv __pycache__/ *.py[co] *.egg-info/ .pytest_cache/ .mypy_cache/ .ruff_cache/",
  ".hypothesis/ .tox/ .coverage .nyc_output/ .eslintcache .phpunit.result.cache .gradle/ /target/",
  "*.o /a.out /core !/core/ *.orig *.rej *.swp *~ nohup.out",
].flatMap((line) => line.split(" "));

const litterRules = parseIgnoreRules(litter.join("\n"));
/** Commands can write ignore files, and each new file is held against every rule. */
const rulesMax = 5000;
const ignoreFileBytesMax = 128 * 1024;
/** Well below the longest path that the system takes, and above the longest legal one. */
const folderBytesMax = 2000;

export interface Touched {
  readonly path: string;
  /** Null: it was deleted. A folder is reported only where Quorum cannot look into it. */
  readonly found: Stats | null;
}

interface Folder {
  /** Empty, or ends with a slash. */
  readonly path: string;
  readonly rules: readonly IgnoreRule[];
  /** The layers that have this folder too. */
  readonly layers: readonly string[];
  /** Only the tree's own files count here. */
  readonly isIgnored: boolean;
}

/** The folders that lead to these paths. */
export function foldersOf(paths: Iterable<string>): Set<string> {
  const folders = new Set<string>();
  for (const path of paths) {
    for (let at = dirname(path); at !== "." && !folders.has(at); at = dirname(at)) folders.add(at);
  }
  return folders;
}

/**
 * Renews the stamps.
 * @param layers folders of installed dependencies, whose files and folders are passed over.
 * @param built paths that are passed over as well.
 */
export async function scanFiles(
  { root, held, stamps }: Files,
  layers: readonly string[],
  built: ReadonlySet<string>,
): Promise<Touched[]> {
  const pace = pacing();
  const tracked = foldersOf(held.keys());
  const unseen = new Set(stamps.keys());
  const touched: Touched[] = [];
  const open: Folder[] = [{ path: "", rules: litterRules, layers, isIgnored: false }];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    const at = join(root, folder.path);
    openUp(at);
    const rules = folder.isIgnored
      ? []
      : [...folder.rules, ...readRules(at, folder.path)].slice(0, rulesMax);
    const installed = folder.layers.flatMap((layer) => listLayer(layer, folder.path));
    const installedNames = new Set(installed.map(({ name }) => name));
    for (const entry of readdirSync(at, { withFileTypes: true, encoding: "buffer" })) {
      await pace();
      const [name, isFolder] = [entry.name.toString(), entry.isDirectory()];
      const path = folder.path + name;
      const isOwn = isFolder ? tracked.has(path) : held.has(path);
      const isPassedOver = (): boolean =>
        folder.isIgnored || built.has(path) || isIgnored(rules, path, isFolder);
      if (name === ".git" || (!isOwn && (installedNames.has(name) || isPassedOver()))) continue;
      if (isFolder && isUtf8(entry.name) && Buffer.byteLength(path) <= folderBytesMax) {
        const below = installed.filter((one) => one.name === name && one.isFolder);
        const layers = below.map(({ layer }) => layer);
        open.push({ path: `${path}/`, rules, layers, isIgnored: isOwn && isPassedOver() });
        continue;
      }
      const found = statReadable(
        Buffer.concat([Buffer.from(`${at}/`), entry.name]),
        held.get(path),
      );
      // An overlay marks a deleted file of a layer with the device 0.
      if (found.isCharacterDevice() && found.rdev === 0) continue;
      unseen.delete(path);
      if (stamps.get(path) === stampOf(found)) continue;
      stamps.set(path, stampOf(found));
      touched.push({ path, found });
    }
  }
  for (const path of unseen) stamps.delete(path);
  const deleted = [...unseen].filter((path) => held.has(path));
  return [...touched, ...deleted.map((path) => ({ path, found: null }))];
}

/** Gives a file that a command made unreadable the mode that it had. */
function statReadable(full: Buffer, held?: { readonly mode: string } | null): Stats {
  const found = lstatSync(full);
  if (!found.isFile() || (found.mode & 0o400) !== 0) return found;
  chmodSync(full, held?.mode === "100755" ? 0o755 : 0o644);
  return lstatSync(full);
}

function readRules(at: string, folder: string): readonly IgnoreRule[] {
  const file = join(at, ".gitignore");
  const found = lstatSync(file, { throwIfNoEntry: false });
  if (!found?.isFile() || found.size > ignoreFileBytesMax) return [];
  statReadable(Buffer.from(file));
  return parseIgnoreRules(readFileSync(file, "utf8"), folder);
}

const listLayer = (layer: string, folder: string) =>
  readdirSync(join(layer, folder), { withFileTypes: true }).map((entry) => ({
    layer,
    name: entry.name,
    isFolder: entry.isDirectory(),
  }));
