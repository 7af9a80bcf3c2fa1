// An import of a module that is nowhere: models make up packages, and others publish them.
import type { Named } from "../../languages/modules.ts";
import { visit } from "../../languages/syntax.ts";
import { escaped } from "../../languages/red-flags.ts";
import { supportAt, supportOf, type Language } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { RedFlag } from "./flag.ts";

export const unresolvedImport: RedFlag = {
  id: "unresolved-import",
  severity: "spoil",
  minimum: "off",
  rule:
    "a new import names a module that is not an existing or planned file, not in the standard " +
    "library, a manifest or a lock file, and not imported elsewhere in the repository",
  explain: "The answer imports a module that is nowhere; another one was drawn.",
  fix: "Fix the path, or use only what the repository already has.",
  raised({ role, path, task, words, before, after, oldParsed, newParsed }) {
    if (newParsed === null) return null;
    const had = new Set((oldParsed === null ? [] : namedIn(oldParsed)).map(({ name }) => name));
    const { language } = newParsed;
    // Tests are written before the code: they may import what the brief announces.
    const announced = role === "tests" ? `${task}\n${words}` : "";
    const planned = new Set(announced.match(/\w[\w./-]*\w/g));
    const { modules } = supportOf(language);
    const place = { path, tree: after, planned };
    for (const named of namedIn(newParsed)) {
      if (had.has(named.name) || modules.resolve(named, place) !== false) continue;
      const stem = /([\w-]+)(?:\.\w+)?$/.exec(named.name)?.[1] ?? "";
      if (named.relative && planned.has(stem)) continue;
      const root = modules.packageOf(named, place);
      if (root !== null && usedIn(before, path, root, language)) continue;
      const said = `the module ${JSON.stringify(named.name.slice(0, 120))} is nowhere`;
      return { said, code: named.name };
    }
    return null;
  },
};

/** Whether another file of the same language imports it. @param root a package, or a class. */
function usedIn(tree: Tree, but: Path, root: string, language: Language): boolean {
  const shape = new RegExp(
    `(?:["'<]|\\b(?:import|from|use|crate|static)\\s+(?:::)?)${escaped(root)}(?![\\w-])`,
  );
  for (const path of tree.keys()) {
    if (path === but) continue;
    const text = textAt(tree, path);
    if (text === null || !text.includes(root)) continue;
    if (supportAt(path) === supportOf(language) && shape.test(text)) return true;
  }
  return false;
}

/** The imports below a node, without those that the code itself treats as optional. */
function namedIn(parsed: ParsedText, node = parsed.root): readonly Named[] {
  const { namedBy, optionalIn } = supportOf(parsed.language).modules;
  const found: Named[] = [];
  visit(node, (one) => {
    const optional = one === node ? null : optionalIn?.(one, parsed.text);
    if (optional === "packages") found.push(...namedIn(parsed, one).filter((n) => n.relative));
    if (!optional) found.push(...namedBy(one, parsed.text));
    return !optional;
  });
  return found;
}
