// Which other test files must stay when one runs, because it may use their helpers.
import { folderOf, joinInRepository } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { anyFile, anyProgram, moduleName } from "../../languages/testing.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { textAt, type Path, type Tree } from "../tree.ts";

/** A file's name without its folder and its last extension. */
export const nameOf = memoizeByText((path) =>
  path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf(".")),
);

export const testName = /^(?:unit)?test_|_test$/u;

/** Adds the test files whose helpers these may use. */
export function withNeeded(
  paths: readonly Path[],
  all: readonly Path[],
  tree: Tree,
): readonly Path[] {
  const kept = new Set(paths);
  const { byName, byFolder } = groupsOf(all);
  // A set's iterator also visits what is added meanwhile.
  for (const path of kept) {
    const testing = supportAt(path)?.testing;
    const source = textAt(tree, path) ?? "";
    const text = testing?.withoutBuiltInPaths?.(source) ?? source;
    const words = new Set(text.match(/[\w-]+(?:\.(?:test|spec)\b)?/gu));
    // Files such as `test/retry.js` have names that any text may use as words.
    const imports = testing?.importsIn?.(text) ?? [anyFile];
    const mayLoadAny = imports.includes(anyFile) || imports.includes(anyProgram);
    const isUsed = (other: Path): boolean =>
      (imports.includes(moduleName(other)) || (mayLoadAny && namesAsFile(text, other))) &&
      !meansNamesake(path, text, other) &&
      (folderOf(other) === folderOf(path) || isNamedIn(text, other, all)) &&
      !meansOtherPackage(text, other, all);
    const named = [...words].flatMap((word) => byName.get(word) ?? []).filter(isUsed);
    const beside = testing?.compiledTests?.sharesFolder ? byFolder.get(folderOf(path)) : [];
    for (const other of [...named, ...(beside ?? [])]) kept.add(other);
  }
  return [...kept];
}

const namesAsFile = (text: string, path: Path): boolean =>
  supportAt(path)?.testing?.namesAsFile?.(text, path) ?? true;

/** Whether the name stands only in forms such as `api.test_base` that mean another test. */
function meansOtherPackage(text: string, other: Path, all: readonly Path[]): boolean {
  const name = nameOf(other);
  if (!testName.test(name) || /\W/u.test(name)) return false;
  const uses = text.matchAll(new RegExp(`\\b(?:(\\w{1,100})\\.)?${name}\\b`, "gu"));
  return [...new Set(Array.from(uses, (use) => use[1]))].every((parent) => {
    const isMeant = (one: Path) =>
      `/${folderOf(one)}/${nameOf(one)}/`.includes(`/${parent}/${name}/`);
    return parent !== undefined && !isMeant(other) && all.some(isMeant);
  });
}

/** Whether the text has paths with the other file's name, but all lead to another folder. */
function meansNamesake(path: Path, text: string, other: Path): boolean {
  const paths = (text.match(/(?<=["'])[\w@#~./-]{1,200}(?=["'])/gu) ?? []).filter(
    (one) => one.includes("/") && moduleName(one) === moduleName(other),
  );
  const leadsAway = (one: string): boolean =>
    one.startsWith("../") && joinInRepository(folderOf(path), folderOf(one)) !== folderOf(other);
  return paths.length > 0 && paths.every(leadsAway);
}

const namesakesMax = 5;

/** Where every folder has its `test.ts`, only the name with the folder means one of them. */
export function isNamedIn(text: string, path: Path, all: readonly Path[]): boolean {
  const [name, folder] = [nameOf(path), folderOf(path).split("/").at(-1)];
  const isCommon = (groupsOf(all).byName.get(name)?.length ?? 0) > namesakesMax;
  return (isCommon ? [`${folder}/${name}`, `${folder}.${name}`] : [name]).some((one) =>
    text.includes(one),
  );
}

export const groupsOf = memoizeWeakly((all: readonly Path[]) => ({
  byName: Map.groupBy(all, (path) => nameOf(path)),
  byFolder: Map.groupBy(all, (path) => folderOf(path)),
}));
