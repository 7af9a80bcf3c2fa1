// Files that a change must not make, and those that only a person can judge.
import { resolveLinks } from "../checkout/files.ts";
import { lfsPointer } from "../checkout/lfs.ts";
import { isScript } from "../patch/mode.ts";
import { layersOf } from "../layered.ts";
import { memoizeByText, memoizeWeakly } from "../memo.ts";
import {
  hasFolder,
  parseStoredPath,
  isSameEntry,
  parsePath,
  textAt,
  type Entry,
  type Path,
  type Tree,
} from "../tree.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { isTestPath } from "./paths.ts";

const fileCharsMax = 512 * 1024;
const vendored = /(?:^|\/)(?:vendor|node_modules|third_party)\/|\.min\.(?:js|css)$/i;
const generatedMark = /@generated\b|\bdo not edit\b|\bauto-?generated\b|[#@] sourceMappingURL=/i;

export const fileKind: RedFlag = {
  id: "file-kind",
  severity: "spoil",
  rule:
    "a changed file is a submodule, a link that leaves the repository, in Git LFS, or differs " +
    "from another only in case; or no generator made it, and it is build output, vendored, " +
    "larger than 512 KiB, or becomes executable without a shebang line or the brief naming it",
  explain: "The answer made a kind of file that Quorum does not make; another one was drawn.",
  fix: "Leave this path alone; edit ordinary source files.",
  raised(reading) {
    const because = wrongKind(reading);
    return because === null ? null : `${reading.path} ${because}`;
  },
};

export const opaqueFile: RedFlag = {
  id: "opaque-file",
  severity: "person",
  rule: "a changed file is a symbolic link, or is binary, no test data and not regenerated",
  explain: "No ballot can read a binary file or follow a link; please look at it.",
  raised({ path, before, after, moves, isRegenerated }) {
    const [old, now] = [before.get(moves?.get(path) ?? path), after.get(path)];
    if (now?.mode === "120000") return `${path} is a symbolic link`;
    if (!now || !isBinary(now) || isSameEntry(old, now) || isTestPath(path, before)) return null;
    return isRegenerated ? null : `${path} is binary`;
  },
};

export const isBinary = ({ content }: Entry): boolean =>
  typeof content !== "string" || content.includes("\0");

function wrongKind(reading: Reading): string | null {
  const { before, after, path, isRegenerated, planned = [] } = reading;
  const [old, now] = [before.get(reading.moves?.get(path) ?? path), after.get(path)];
  if (!isRegenerated && (vendored.test(path) || isBuilt(reading)))
    return "is generated or vendored";
  if (old?.mode === "160000" || now?.mode === "160000") return "is a submodule";
  if (!now) return null;
  if (old && lfsPointer(old)) return "is stored in Git LFS";
  if (now.mode === "120000") {
    const target = resolveLinks(after, path);
    const isInside = target !== null && (target === "" || parseStoredPath(target) !== null);
    if (!isInside) return "is a symbolic link that leaves the repository";
  }
  if (!isRegenerated && now.mode === "100755" && old?.mode !== now.mode) {
    const isMeant = isScript(now.content) || (planned.includes(path) && !isBinary(now));
    if (!isMeant) return old ? "becomes executable, and is no script" : "is a new executable";
  }
  if (!isRegenerated && now.content.length > fileCharsMax && old?.content !== now.content) {
    return `is larger than ${fileCharsMax} characters`;
  }
  return before.has(path) ? null : clash(after, path);
}

/** In a folder that is named like a build's output, with a second sign that it is one. */
function isBuilt({ before, path, oldText }: Reading): boolean {
  const [folder, name] = /^(?:.*?\/)??(dist|build|out)\//i.exec(path) ?? [];
  if (folder === undefined) return false;
  if (generatedMark.test(oldText.slice(0, 500) + oldText.slice(-500))) return true;
  if (/(?:^|\/)(?:src|lib|app|cmd|pkg|internal)\/./.test(folder.replace(/^packages\/[^/]+/, "")))
    return false;
  const file = parsePath(".gitignore");
  const ignored = new RegExp(`^(?:\\*\\*/|/)?${name}/?\\*?$`, "m");
  if (name === "dist" || ignored.test((file && textAt(before, file)) ?? "")) return true;
  return !hasFolder(before, folder.slice(0, -1));
}

const foldCase = memoizeByText((path) => path.normalize().toLowerCase());
const byFoldedName = memoizeWeakly((base: Tree) => Map.groupBy(base.keys(), foldCase));

/** A new name that a file system without case would take for another. */
function clash(tree: Tree, path: Path): string | null {
  const { base, changes } = layersOf(tree);
  const alike = [...(byFoldedName(base).get(foldCase(path)) ?? []), ...changes.keys()].find(
    (other) => other !== path && tree.has(other) && foldCase(other) === foldCase(path),
  );
  if (alike) return `clashes with ${alike}`;
  const folders = [...path.matchAll(/\//gu)].map(({ index }) =>
    parseStoredPath(path.slice(0, index)),
  );
  const above = folders.find((folder) => folder && tree.has(folder));
  if (above) return `is below the file ${above}`;
  const below = hasFolder(tree, path) && [...tree.keys()].find((one) => one.startsWith(`${path}/`));
  return below ? `is above the file ${below}` : null;
}
