// Decides whether an edit of a manifest or a `.gitignore` stays within what agents may change, by
// parsing both versions.
import type { ManifestFormat } from "../../languages/editable-manifests.ts";
import { entriesOf, field, foldersUpFrom, readText } from "../../languages/manifests.ts";
import { isIgnored, parseIgnoreRules } from "../checkout/git-patterns.ts";
import { memoizeByText, no, ok, type Result } from "../kernel.ts";
import type { Path, Tree } from "../tree.ts";
import { isPartlyEditable, manifestFormatOf } from "./test-and-protected-paths.ts";

export function readManifest(tree: Tree, path: Path): Result<unknown, string> {
  const [format, text] = [manifestFormatOf(path), readText(tree, path)];
  try {
    return format && text !== null ? ok(format.parse(text)) : no("it is no manifest");
  } catch (error) {
    return no(error instanceof Error ? error.message.replace(/\n.*/su, "") : "it is malformed");
  }
}

/** What a change of a partly editable file does that no agent may; null if nothing. */
export function findProtectedPart(before: Tree, after: Tree, path: Path): string | null {
  const [format, mode] = [manifestFormatOf(path), before.get(path)?.mode ?? "100644"];
  if (after.get(path)?.mode !== mode || readText(after, path) === null) {
    return `${path} must stay in its place, as a text file with its mode`;
  }
  if (format === undefined) {
    const [was, is] = [ignoredIn(before), ignoredIn(after)];
    const hidden = [...after.keys()].find((one) => is(one) && !was(one));
    return hidden ? `${path} would ignore ${hidden}, which is a file of the repository` : null;
  }
  const [old, now] = [readManifest(before, path), readManifest(after, path)];
  if (!old.ok) return `${path} is protected, because it cannot be parsed: ${old.error}`;
  if (!now.ok) return `${path} could no longer be parsed: ${now.error}`;
  const partsOf = (manifest: unknown) =>
    new Map([
      ...protectedParts(format, manifest, []),
      ...(format.exceptions?.(manifest, before) ?? []).map((one) => [one, one] as const),
    ]);
  const [one, other] = [partsOf(old.value), partsOf(now.value)];
  const changed = [...other, ...one].find(([part]) => one.has(part) !== other.has(part));
  return changed ? `${path} is protected in \`${changed[1]}\`` : null;
}

export const isDeclarativeEdit = (before: Tree, after: Tree, path: Path): boolean =>
  isPartlyEditable(path, before) && findProtectedPart(before, after, path) === null;

export function findSplitExport(before: Tree, after: Tree, path: Path): string | undefined {
  const [old, now] = [readManifest(before, path), readManifest(after, path)];
  if (!old.ok || !now.ok) return undefined;
  return manifestFormatOf(path)?.findSplitExport?.(old.value, now.value);
}

/** A value is `mixed` if there can be editable keys below it. */
function accessTo({ editable }: ManifestFormat, keys: readonly string[]) {
  const fitting = [...editable]
    .map((one) => one.split("/"))
    .filter((levels) => keys.every((key, i) => levels[i] === key || levels[i] === "*"));
  if (fitting.length === 0) return "protected";
  return fitting.some(({ length }) => length === keys.length) ? "editable" : "mixed";
}

/** Each part as a text to compare, with its name. */
function protectedParts(
  format: ManifestFormat,
  value: unknown,
  keys: readonly string[],
): readonly (readonly [string, string])[] {
  const access = accessTo(format, keys);
  const whole = (part: unknown) => [JSON.stringify([keys, part]), keys.join(".")] as const;
  if (access === "editable") return [];
  if (access === "protected" || typeof value !== "object" || value === null) return [whole(value)];
  return entriesOf(value).flatMap(([key, inner]) => {
    const parts = protectedParts(format, inner, [...keys, key]);
    // Otherwise a setting such as Cargo's `harness` could be moved to another target.
    return Array.isArray(value) && parts.length > 0 ? [whole(inner)] : parts;
  });
}

/** As in Git, a file is also ignored if a folder above it is. */
function ignoredIn(tree: Tree): (path: string) => boolean {
  const rulesIn = memoizeByText((folder) =>
    foldersUpFrom(folder)
      .toReversed()
      .map((one) => one && `${one}/`)
      .flatMap((one) => rulesOfFile(one)),
  );
  const rulesOfFile = memoizeByText((at) =>
    parseIgnoreRules(readText(tree, `${at}.gitignore`) ?? "", at),
  );
  const hidesFolder = memoizeByText((folder): boolean => folder !== "" && hides(folder, true));
  function hides(path: string, isFolder = false): boolean {
    const folder = path.slice(0, Math.max(0, path.lastIndexOf("/")));
    return hidesFolder(folder) || isIgnored(rulesIn(folder), path, isFolder);
  }
  return hides;
}

/** The text of a manifest in `after` with the editable parts of `before`; null if it has them. */
export function withoutDeclarativeEdits(before: Tree, after: Tree, path: Path): string | null {
  const format = manifestFormatOf(path);
  if (!format?.write) return null;
  const restore = (old: unknown, now: unknown, keys: readonly string[]): unknown => {
    const access = accessTo(format, keys);
    if (access === "protected") return now;
    if (access === "editable" || Array.isArray(now ?? old)) return old;
    const entries = [...new Map([now, old].flatMap(entriesOf)).keys()]
      .map((key) => [key, restore(field(old, key), field(now, key), [...keys, key])] as const)
      .filter(([, value]) => value !== undefined);
    return entries.length > 0 ? Object.fromEntries(entries) : old;
  };
  const [old, now] = [readManifest(before, path), readManifest(after, path)];
  if (!old.ok || !now.ok) return null;
  const text = format.write(restore(old.value, now.value, []));
  return text === format.write(now.value) ? null : text;
}
