// Which files of a change may be copies from an installed package, and how they are looked up.
// No agent reads a copy, so a file counts as one only where it cannot act without a line that
// somebody reads. Any other is judged as if no package had it.
import { hash } from "node:crypto";
import type { CopiedFile } from "../../core/patch/generated-files.ts";
import { isProtectedPath, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { isBinary, isUnwritten, isVendoredFile } from "../../core/red-flags/whole-files.ts";
import { bytesOf } from "../../core/text/file-content.ts";
import { fileNameOf, hasFolder, type Change, type Path, type Tree } from "../../core/tree.ts";
import { hasFile } from "../../languages/manifests.ts";
import { supportAt } from "../../languages/table.ts";

type Candidate = Change & { readonly entry: NonNullable<Change["entry"]> };

/** Shorter files are equal by chance. */
const charsMin = 64;
const longCharsMin = 20_000;

/** The changed files that would count as copies if a package had them. */
export function candidatesIn(base: Tree, changes: readonly Change[]): readonly Candidate[] {
  return changes.filter((change): change is Candidate => {
    const { path, entry } = change;
    if (!entry?.mode.startsWith("100") || entry.content.length < charsMin) return false;
    if (isTestPath(path) || isProtectedPath(path) || /(?:^|\/)node_modules\//iu.test(path))
      return false;
    return base.has(path) ? isVendoredFile(path, base.get(path)) : !mayShadow(base, path);
  });
}

/** Whether a file is worth a job. Most new files are plainly the author's own. */
export const looksCopied = (base: Tree, change: Candidate): boolean =>
  isUnwritten(base, change) ||
  isBinary(change.entry) ||
  change.entry.content.length >= longCharsMin;

/** Whether a new file may take the place of a module, or be loaded without being named. */
function mayShadow(base: Tree, path: Path): boolean {
  const parts = path.split("/");
  const depth = parts.findLastIndex(
    (_, n) => n === 0 || hasFolder(base, parts.slice(0, n).join("/")),
  );
  const folder = parts
    .slice(0, depth)
    .map((part) => `${part}/`)
    .join("");
  const isCode = supportAt(path) || /\.(?:pyc|pyd|pth|so|node|json|jar|class)$/iu.test(path);
  if (!isCode) return false;
  // `a.js` hides `a.ts` and `a/index.js`, but `a.min.js` hides nothing.
  const name = (parts[depth] ?? "").replace(/\.[^.]*$/u, "");
  const isRival = (other: Path) =>
    other.startsWith(folder + name) &&
    /^(?:\.\w+)?(?:\/|$)/u.test(other.slice(folder.length + name.length));
  if (base.keys().some(isRival)) return true;
  // JavaScript loads a file by its path. Other languages search by name, or compile whole folders.
  if (/\.(?:[cm]?[jt]sx?|json)$/iu.test(path)) return false;
  const isInPackage = path.endsWith(".py") && hasFile(base, `${folder}__init__.py`);
  return !isInPackage && !isVendoredFile(path, undefined);
}

/** Prints the digest of each file that has the size of a candidate. It follows no link. */
export function searchCommand(candidates: readonly Candidate[]): string {
  const sizes = new Set(candidates.map(({ entry }) => `-size ${bytesOf(entry).length}c`));
  const tests = [...sizes].sort().join(" -o ");
  return `find . "$HOME" -type f \\( ${tests} \\) -exec sha256sum {} + 2>/dev/null`;
}

/** The folders in which package managers keep packages, and the path below the last of them. */
const inPackage =
  /^.*\/(?:node_modules|(?:site|dist)-packages|gems|pkg\/mod|registry\/src\/[^/]+|vendor)\/(.+)$/u;

/** The candidates that the output of `searchCommand` shows in a package. */
export function readCopies(
  base: Tree,
  candidates: readonly Candidate[],
  output: string,
): readonly CopiedFile[] {
  const listed = [...output.matchAll(/^([\da-f]{64}) {2}(.+)$/gmu)];
  const byDigest = Map.groupBy(listed, ([, digest]) => digest);
  return candidates.flatMap(({ path, entry }) => {
    const equal = byDigest.get(hash("sha256", bytesOf(entry))) ?? [];
    const files = equal.map(([, , file = ""]) => file);
    // A package that was installed from the repository itself proves nothing.
    if (files.some((file) => hasFile(base, file.replace(/^\.\//u, "")))) return [];
    const origins = files.flatMap((file) => inPackage.exec(file)?.[1] ?? []).sort();
    const namesake = origins.find((one) => fileNameOf(one) === fileNameOf(path));
    // Only another version of the same file may replace a vendored one.
    const origin = namesake ?? (base.has(path) ? undefined : origins[0]);
    return origin === undefined ? [] : { path, origin };
  });
}
