// Finds code that still uses a name which a change has taken away, as after half of a rename.
// Tests do not count, because they fail by themselves.
import { folderOf, hasPathWhere } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { parsedAt, type NameUse, type ParsedText, type Syntax } from "../patch/syntax-port.ts";
import { fileNameOf, parseStoredPath, type Path, type Tree } from "../tree.ts";
import { codeOnly, codeWithStrings } from "./changed-code.ts";
import { moduleNameOf } from "./entry-points-and-examples.ts";
import type { FileReading } from "./flag.ts";
import { fullNamesOf } from "./imported-names.ts";
import { sourcesWith } from "./other-sources.ts";
import { isTestPath } from "./test-and-protected-paths.ts";

/** A name of several words, which the language or a package is unlikely to have too. */
const compound = /[a-z\d][A-Z]|[a-z\d]_[a-z]/;

/** @param name of a symbol that is gone from the file, such as `f` or `Class.member`. */
export function findLeftoverUse(name: string, { path, after, syntax }: FileReading): Path | null {
  const [own = "", owner] = name.split(".").toReversed();
  const code = openCode(after)(syntax);
  // Whatever the language and its way to import: a call of a name that nothing defines is broken.
  const definers = code.definersOf(own, path);
  const isDefined = definers.size > 0;
  const caller = !isDefined && compound.test(own) ? code.callerOf(own, path) : null;
  if (caller) return caller;
  const isPackage = supportAt(path)?.navigation.folderIsPackage === true;
  const module = owner ?? (isPackage ? fileNameOf(folderOf(path)) : moduleNameOf(path));
  // Another module or class of that name may be the one that is meant.
  if (owner ? isDefined : definers.has(moduleNameOf(path))) return null;
  return code.userOf(own, module, owner !== undefined, path);
}

/** Each question is answered once, because thousands of changed files may ask the same. */
const openCode = memoizeWeakly((tree: Tree) =>
  memoizeWeakly((syntax: Syntax) => {
    const known = new Map<string, unknown>();
    function once<T>(question: readonly unknown[], path: Path, answer: () => T): T {
      const key = [...question, syntax.languageOf(path)].join(" ");
      if (!known.has(key)) known.set(key, answer());
      return known.get(key) as T;
    }
    const parsedOf = (path: Path) => (isTestPath(path) ? null : parsedAt(tree, path, syntax));
    const namesIn = memoizeByText((text) => {
      const path = parseStoredPath(text);
      const parsed = path && parsedOf(path);
      const { symbols = [], uses = [] } =
        (parsed && syntax.skim(parsed.language, parsed.text)) ?? {};
      return {
        defined: new Set(symbols.map(({ name }) => name.split(".").at(-1))),
        called: new Set(
          uses
            .filter((use) => use.kind !== "name" && parsed && !isOfPackage(use, parsed, tree))
            .map(({ name }) => name),
        ),
      };
    });
    return {
      /** The names of the modules that define a name. */
      definersOf: (name: string, path: Path) =>
        once(["defines", name], path, () => {
          const all = sourcesWith(tree, path, name);
          return new Set(all.filter((one) => namesIn(one).defined.has(name)).map(moduleNameOf));
        }),
      callerOf: (name: string, path: Path) =>
        once(["calls", name], path, () => {
          return sourcesWith(tree, path, name).find((one) => namesIn(one).called.has(name)) ?? null;
        }),
      userOf: (name: string, module: string, isMember: boolean, path: Path) =>
        once(["uses", name, module, isMember], path, () => {
          const takes = (one: Path): boolean => {
            const parsed = parsedOf(one);
            return parsed !== null && (isMember ? usesMember : takesFrom)(module, name, parsed);
          };
          return sourcesWith(tree, path, name, module).find(takes) ?? null;
        }),
    };
  }),
);

/** Whether a name, or what qualifies it, is imported from something that the repository lacks. */
function isOfPackage({ name, start }: NameUse, parsed: ParsedText, tree: Tree): boolean {
  const before = parsed.text
    .slice(Math.max(0, start - 100), start)
    .split(/[^\w$.:]/)
    .at(-1);
  const [full = ""] = fullNamesOf(`${before}${name}`, parsed);
  const root = /^@?(?!(?:crate|self|super)\b)(\w+)/.exec(full)?.[1];
  return root !== undefined && !hasPathWhere({ tree, planned: new Set() }, root, () => true);
}

const wordPattern = (word: string): string => String.raw`(?<![\w$])${RegExp.escape(word)}(?![\w$])`;
const member = String.raw`\s*(?:\??\.|::|->|\\)\s*`;

/** The type of an object is not known here, so it is enough that the file names the class. */
function usesMember(owner: string, name: string, parsed: ParsedText): boolean {
  const code = codeOnly(parsed, parsed.text, 0);
  return [wordPattern(owner), member + wordPattern(name)].every((one) => RegExp(one).test(code));
}

/** Whether a file imports the name from the module, or reaches it through that or an alias. */
function takesFrom(moduleName: string, name: string, parsed: ParsedText): boolean {
  const [module, word] = [wordPattern(moduleName), wordPattern(name)];
  const code = codeWithStrings(parsed, parsed.text, 0);
  const path = String.raw`["'][^"'\n]*${module}(?:/index)?(?:\.\w+)?["']`;
  const aliases = new RegExp(
    String.raw`${module}\s+as\s+(\w+)|` +
      String.raw`([\w$]+)\s+(?:from\s*|=\s*(?:require|await import)\(\s*)?${path}`,
    "g",
  );
  const qualifiers = [...code.matchAll(aliases)].map(([, one, other]) => one ?? other ?? "");
  const qualifier = `(?:${[moduleName, ...qualifiers].map(wordPattern).join("|")})`;
  const imports = new RegExp(
    String.raw`${module} import (?:\([^)]*|.*)${word}|${module}::\{[^;]*${word}|` +
      String.raw`${word}[\w\s,:]*\}\s*(?:from\s*|= (?:require\(|await import\())${path}|` +
      String.raw`${word}[\w\s,:]*\}\s*=\s*${qualifier}(?![.(])|${path}\)${member}${word}`,
  );
  // A string can name a file such as `money.format`, but a template can hold code.
  const qualified = new RegExp(String.raw`(?<!["'/])${qualifier}${member}${word}`);
  const hasStar = RegExp(String.raw`${module}(?: import |::|\.)\*`).test(code);
  const isBare = hasStar && RegExp(`(?<![.:])${word}`).test(codeOnly(parsed, parsed.text, 0));
  const isOwn = parsed.symbols.some((one) => one.name === name);
  return imports.test(code) || qualified.test(code) || (isBare && !isOwn);
}
