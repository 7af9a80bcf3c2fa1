// Whether what the base branch has changed bears on a patch, although the two merge cleanly.
import { isDocument } from "../../../core/context/documents.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import type { Syntax } from "../../../core/patch/syntax-port.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { clipText } from "../../../core/text/clip.ts";
import { hasFolder, textAt, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { foldersUpFrom } from "../../../languages/manifests.ts";
import { sharesNumberWith } from "../model.ts";

/** Each changed file is parsed twice, and a base branch can have moved far. */
const parsedMax = 200;

/**
 * The diff of the base's files that relate to the patch; empty if none does. Two files relate if
 * they are one, are new in one folder, have one number, or one uses a name that the other changed.
 */
export function relatedChanges(common: Tree, own: Tree, base: Tree, syntax: Syntax): string {
  const describe = (tree: Tree) =>
    changesBetween(common, tree).map((change, i) => ({
      change,
      ...describeChange(change, common, tree, i < parsedMax ? syntax : null),
    }));
  const ours = describe(own);
  const sharesNumber = sharesNumberWith(ours.map(({ change }) => change.path));
  const code = ours.filter(({ isCode }) => isCode);
  const places = new Set(code.map(({ place }) => place));
  const names = new Set(code.flatMap((one) => one.names));
  const words = new Set(code.flatMap((one) => [...one.words]));
  const related = describe(base).filter(
    (theirs) =>
      sharesNumber(theirs.change.path) ||
      (theirs.isCode &&
        (places.has(theirs.place) ||
          !names.isDisjointFrom(theirs.words) ||
          theirs.names.some((name) => words.has(name)))),
  );
  const diffs = related.map(({ change }) => clipText(diffOf(common, [change]), 4000));
  return clipText(diffs.join("\n"), 16_000);
}

function describeChange({ path }: Change, before: Tree, after: Tree, syntax: Syntax | null) {
  const isCode = !isDocument(path) && !isTestPath(path, after);
  const [old, now] = [before, after].map((tree) =>
    isCode && syntax ? definitionsAt(tree, path, syntax) : new Map<string, string>(),
  );
  const known = new Set(textAt(before, path)?.split("\n"));
  const added = (textAt(after, path) ?? "").split("\n").filter((line) => !known.has(line));
  return {
    isCode,
    /** The file, or for a new one the nearest folder that existed. */
    place: before.has(path) ? path : `${existingFolderOf(path, before)}/`,
    /** Of the existing definitions that it changes or removes. */
    names: [...(old ?? [])].flatMap(([name, text]) => (now?.get(name) === text ? [] : name)),
    words: new Set(added.join("\n").match(/[\w$]+/gu)),
  };
}

const existingFolderOf = (path: Path, tree: Tree): string =>
  foldersUpFrom(path).find((folder) => hasFolder(tree, folder)) ?? "";

/** The text of each function, class or member, by its bare name. */
function definitionsAt(tree: Tree, path: Path, syntax: Syntax): ReadonlyMap<string, string> {
  const [language, text] = [syntax.languageOf(path), textAt(tree, path)];
  const symbols = language && text ? (syntax.skim(language, text)?.symbols ?? []) : [];
  return new Map(
    symbols.map(({ name, start, end }) => [
      name.split(".").at(-1) ?? "",
      text?.slice(start, end) ?? "",
    ]),
  );
}
