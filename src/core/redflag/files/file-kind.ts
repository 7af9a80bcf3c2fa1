// Files that a change must not make, and those that only a person can judge.
import { resolveLinks } from "../../checkout/files.ts";
import { lfsPointer } from "../../checkout/lfs.ts";
import { isScript } from "../../patch/mode.ts";
import {
  isSameEntry,
  parsePath,
  parseStoredPath,
  textAt,
  type Entry,
  type Path,
} from "../../tree.ts";
import type { Reading, RedFlag } from "../flag.ts";
import { isTestPath } from "../paths.ts";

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
  return ![...before.keys()].some((other) => other.startsWith(folder));
}

/** A new name that a file system without case would take for another. */
function clash(tree: Reading["before"], path: Path): string | null {
  const lower = path.normalize().toLowerCase();
  for (const other of tree.keys()) {
    const same = other !== path && other.normalize().toLowerCase() === lower;
    if (same) return `clashes with ${other}`;
    if (path.startsWith(`${other}/`)) return `is below the file ${other}`;
    if (other.startsWith(`${path}/`)) return `is above the file ${other}`;
  }
  return null;
}
