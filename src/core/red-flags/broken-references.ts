// Red flags for references that lead nowhere: a broken public interface, a call of an unknown
// function, or an import of a module that does not exist.
import type { LanguageSupport } from "../../languages/language.ts";
import { folderOf, type ImportedName } from "../../languages/modules.ts";
import { anyOf } from "../../languages/red-flags.ts";
import {
  allNodes,
  childAt,
  splitList,
  textOf,
  visit,
  type SymbolSpan,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import {
  flagRulesOf,
  patternsOf,
  rulesOf,
  supportAt,
  supportOf,
  type Language,
} from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import { parsedAt, type ParsedText, type Syntax } from "../patch/syntax-port.ts";
import { canonicalOf, formWithoutParameterNames, isBroken } from "../patch/vote-key.ts";
import { textAt, type Change, type Path, type Tree } from "../tree.ts";
import { codeOnly, codeWithStrings, hasNodeRole, newFindings } from "./changed-code.ts";
import { atCode, type FileReading, type RedFlag } from "./flag.ts";
import { isOfProgram, moduleNameOf, modulePathOf } from "./entry-points-and-examples.ts";
import { findLeftoverUse } from "./leftover-uses.ts";
import { someSourceWith } from "./other-sources.ts";
import { isTestPath } from "./test-and-protected-paths.ts";

// Exported names that are gone, or changed so that their callers break.

/** Paths that are not published. */
export const unpublishedPath = anyOf([
  /^(?:docs?|examples?|scripts|bench(?:es|marks?)?)\//,
  ...patternsOf("privatePaths"),
]);
const reexports = anyOf(patternsOf("reexports"), "gm");

export const apiBroken: RedFlag = {
  id: "api-broken",
  severity: "gate",
  minimum: "off",
  rule:
    "a library's symbol is gone, or its signature changed so that existing calls break; or a " +
    "symbol is gone that the repository's code still uses",
  explain: "Something that other code may use is gone or has changed; all callers must follow.",
  raised(reading) {
    const { role, path, after, oldParsed, newParsed } = reading;
    if (role !== "code" || oldParsed === null || (after.has(path) && !newParsed)) return null;
    const broken = brokenSymbols(reading);
    const left = new Set(newParsed?.symbols.map(({ name }) => name));
    const gone = oldParsed.symbols
      .filter(({ exported, name }) => !exported && !left.has(name))
      // A name that was only imported may be a global now.
      .filter(({ start, end }) => !/^[^(]*= *require\(/.test(oldParsed.text.slice(start, end)))
      .map((old) => ({ ...old, isGone: true, said: `${old.name} is gone` }));
    const isPublished = !unpublishedPath.test(path) && !reading.unreleased?.includes(path);
    const isSetByUser = Boolean(reading.switches["api-broken"]);
    const isOffered = (one: SymbolSpan): boolean =>
      isPublished &&
      isPublic(one) &&
      (isSetByUser || (!isOfProgram(path, reading.before) && !isHidden(one, broken, reading)));
    for (const one of [...broken, ...gone]) {
      const { name, start, isGone, said } = one;
      const isInternal = !isOffered(one);
      const user = isInternal && isGone && findLeftoverUse(name, reading);
      if (isInternal && !user) continue;
      return {
        said: user ? `${said}, but ${user} still uses it` : said,
        oldOffset: Math.max(start, oldParsed.text.indexOf(name.split(".").at(-1) ?? "", start)),
      };
    }
    return null;
  },
};

type ChangedFile = Pick<
  FileReading,
  "path" | "before" | "after" | "changes" | "syntax" | "oldParsed" | "newParsed"
>;

function brokenSymbols(file: ChangedFile) {
  const { path, after, oldParsed, newParsed, syntax } = file;
  if (oldParsed === null) return [];
  if (after.has(path) && newParsed === null) return [];
  const find = lookUpAfter(file, supportOf(oldParsed.language));
  return offeredBy(path, oldParsed.symbols).flatMap((old) => {
    const kept = find(old.name);
    if (!kept?.every((now) => breaksCallers(old, now, oldParsed.language, syntax))) return [];
    const isGone = kept.length === 0;
    const said = isGone ? `${old.name} is gone` : `the signature of ${old.name} changed`;
    return { ...old, isGone, said };
  });
}

/** What a change of this file breaks for people outside the repository. */
export function brokenForUsers(change: Omit<ChangedFile, "oldParsed" | "newParsed">) {
  const { path, before, after, syntax } = change;
  const oldParsed =
    isTestPath(path, before) || unpublishedPath.test(path) ? null : parsedAt(before, path, syntax);
  const file = { ...change, oldParsed, newParsed: oldParsed && parsedAt(after, path, syntax) };
  const broken = brokenSymbols(file);
  if (broken.length === 0 || isOfProgram(path, before)) return [];
  return broken.filter((one) => isPublic(one) && !isHidden(one, broken, file));
}

/** Whether the library's users could not reach a symbol. A class that is gone counts as a whole. */
function isHidden({ name }: SymbolSpan, broken: readonly SymbolSpan[], reading: ChangedFile) {
  const { path, before: tree, syntax } = reading;
  const owner = broken.find((one) => name.startsWith(`${one.name}.`));
  const parse = (file: Path) => parsedAt(tree, file, syntax);
  return supportAt(path)?.redFlags.isHiddenName?.({ tree, path, name: owner?.name ?? name, parse });
}

export const isPublic = ({ exported, name, signature }: SymbolSpan): boolean =>
  exported && !/(?:^|\.)(?:#|_(?!_\w+__$))/.test(name) && !/^(?:private\s|pub\()/.test(signature);

/** The symbols of a file that other files can use. */
function offeredBy(path: string, symbols: readonly SymbolSpan[]): readonly SymbolSpan[] {
  const types = supportAt(path)?.redFlags.keepsClassesLocal?.test(path)
    ? symbols.filter(({ kind }) => kind === "class")
    : [];
  const isLocal = (one: SymbolSpan): boolean =>
    types.some((type) => one === type || one.name.startsWith(`${type.name}.`));
  return symbols.filter((one) => one.exported && !isLocal(one));
}

/** The changed files of one language, in the groups that a search for a name needs. */
const groupsOf = memoizeWeakly((changes: readonly Change[]) =>
  memoizeWeakly((language: LanguageSupport) => {
    const files = changes.map(({ path }) => path).filter((path) => supportAt(path) === language);
    const { exportsByFolder, keepsClassesLocal } = language.redFlags;
    const linked = files.filter((path) => exportsByFolder ?? keepsClassesLocal?.test(path));
    return {
      files,
      linkedByFolder: Map.groupBy(linked, folderOf),
      byModule: Map.groupBy(files, modulePathOf),
      byModuleName: Map.groupBy(files, moduleNameOf),
    };
  }),
);

const symbolsIn = memoizeWeakly((tree: Tree) =>
  memoizeWeakly((syntax: Syntax) =>
    memoizeWeakly((files: readonly Path[]) =>
      Map.groupBy(
        files.flatMap((path) => parsedAt(tree, path, syntax)?.symbols ?? []),
        ({ name }) => name,
      ),
    ),
  ),
);

/**
 * Makes a search for what the file's users get under a name after the change. It gives null for a
 * name that is exported from somewhere outside of the change.
 */
function lookUpAfter(
  { path, changes, after, newParsed, syntax }: ChangedFile,
  language: LanguageSupport,
) {
  const { exportsByFolder, keepsClassesLocal, exportsAll, hasOpenTypes } = language.redFlags;
  const { files, linkedByFolder, byModule, byModuleName } = groupsOf(changes)(language);
  // A file can become a folder of the same name.
  const isSuccessor = (one: Path) => one !== path && folderOf(one) === modulePathOf(path);
  const successor = !after.has(path) && byModule.get(modulePathOf(path))?.find(isSuccessor);
  const parsed = successor ? parsedAt(after, successor, syntax) : newParsed;
  const text = textAt(after, successor || path) ?? "";
  const listed = codeOnly(parsed, text, 0)
    .match(reexports)
    ?.join(" ")
    .split(/[^\w$]+/);
  const included = exportsAll && codeWithStrings(parsed, text, 0).match(exportsAll)?.join("\n");
  // The name of a module may have dots and dashes in it, which elsewhere part two names.
  const modules = [/\w+/g, /[\w-]+/g, /[\w.-]+/g, /[\w.-]+(?=\.\w+\b)/g].flatMap(
    (shape) => included?.match(shape) ?? [],
  );
  const isLinked = exportsByFolder ?? keepsClassesLocal?.test(path);
  const byName = symbolsIn(after)(syntax);
  const near = [
    Map.groupBy(parsed?.symbols ?? [], ({ name }) => name),
    byName((isLinked && linkedByFolder.get(folderOf(path))) || []),
    ...[...new Set(modules)].map((one) => byName(byModuleName.get(one) ?? [])),
  ];
  const named = (groups: typeof near, name: string) =>
    groups.flatMap((group) => group.get(name) ?? []).filter(({ exported }) => exported);
  return (name: string): readonly SymbolSpan[] | null => {
    const kept = named(near, name);
    if (kept.length > 0) return kept;
    const [top = "", member] = name.split(".");
    const isListed = listed?.includes(top) === true && !near.some((group) => group.has(top));
    const [owner] = named(isListed ? [byName(files)] : near, top);
    if (!owner) return isListed ? null : [];
    const moved = isListed || hasOpenTypes ? named([byName(files)], name) : [];
    // A member can move into a class that its own one extends.
    const bases = owner.signature.match(/\w+/g)?.filter((word) => word !== top) ?? [];
    return moved[0] ? moved : bases.flatMap((base) => named([byName(files)], `${base}.${member}`));
  };
}

// Whether calls that fit an old signature still fit a new one.

/** True where the declarations show that a caller breaks; named types are left to a type check. */
export function breaksCallers(
  old: SymbolSpan,
  now: SymbolSpan,
  language: Language,
  syntax: Syntax,
): boolean {
  if (old.signature === now.signature || old.kind === "class" || old.kind === "type") return false;
  const form = (symbol: SymbolSpan): string => signatureForm(symbol, language, syntax);
  if (form(old) === form(now)) return false;
  const { dynamicCalls } = flagRulesOf(language);
  const [was, is] = [splitSignature(old, language), splitSignature(now, language)];
  const compiled = dynamicCalls === undefined;
  if (was === null || is === null) return compiled;
  if (compiled) {
    const needed = is.parameters.filter(
      (one, n) => n < was.parameters.length || !/=|\.{3}/.test(one),
    );
    return form(old) !== form({ ...now, signature: `${is.head}(${needed.join(", ")})${is.tail}` });
  }
  const isAsync = ({ head, tail }: SignatureParts) =>
    /\basync\b/.test(head) || dynamicCalls.asyncResult?.test(tail) === true;
  const isHidden = ({ head }: SignatureParts) => /\b(?:private|protected)\s/.test(head);
  if (isAsync(was) !== isAsync(is) || (isHidden(is) && !isHidden(was))) return true;
  const [had, has] = [parametersOf(was, language), parametersOf(is, language)];
  const match = (one: Parameter, n: number): Parameter | undefined => {
    if (one.named) return has.find(({ name }) => name === one.name);
    if (one.rest) return has.find(({ rest }) => rest);
    return has[n]?.named === true ? undefined : (has[n] ?? has.find(({ rest }) => rest));
  };
  const matches = had.map(match);
  if (has.some((one) => !one.optional && !matches.includes(one))) return true;
  const broken = had.some((one, n) => {
    const other = matches[n];
    if (!other || (one.optional && !other.optional)) return true;
    if (other.rest) return false;
    if (dynamicCalls.byAnyName) return one.name !== other.name && n >= was.parameters.indexOf("/");
    return dynamicCalls.narrows?.(one.type, other.type) === true;
  });
  const result = ({ tail }: SignatureParts): string => tail.replace(/^\s*:|=>\s*$/g, "").trim();
  return broken || dynamicCalls.narrows?.(result(is), result(was)) === true;
}

interface SignatureParts {
  readonly head: string;
  readonly parameters: readonly string[];
  readonly tail: string;
}

/** Null for what has no list of parameters. */
function splitSignature(
  { name, signature }: SymbolSpan,
  language: Language,
): SignatureParts | null {
  const comments = rulesOf(language).lineComment === "#" ? /\s#.*/g : /\/\*[^]*?\*\/|\s\/\/.*/g;
  const bare = signature.replace(comments, "");
  const text = flagRulesOf(language).bareSignature?.test(bare.trim()) ? `${bare}()` : bare;
  const own = RegExp.escape(name.split(".").at(-1) ?? "");
  // The last of several overloads is the implementation.
  const called = [...text.matchAll(new RegExp(`(?<![\\w@.])${own}\\s*[(<]`, "g"))].at(-1);
  const open = text.indexOf("(", called?.index);
  if (open < 0) return null;
  const { pieces, end } = splitList(text.slice(open + 1), ",");
  return { head: text.slice(0, open), parameters: pieces, tail: text.slice(open + end + 2) };
}

interface Parameter {
  readonly name: string;
  readonly type: string;
  readonly optional: boolean;
  readonly rest: boolean;
  /** Passed only by its name. */
  readonly named: boolean;
}

function parametersOf({ parameters }: SignatureParts, language: Language): readonly Parameter[] {
  const star = parameters.findIndex((one) => one.startsWith("*"));
  return parameters.flatMap((one, n) => {
    const [declared = "", value] = splitList(one, "=").pieces;
    const [name = "", type = ""] = splitList(declared, ":").pieces;
    if (/^(?:[*/]|this)$/.test(name)) return [];
    const rest = /^(?:\.{3}|[*&])/.test(name);
    const keyword =
      flagRulesOf(language).dynamicCalls?.colonMarksKeyword === true && declared.includes(":");
    const optional = rest || value !== undefined || name.endsWith("?") || (keyword && type !== "");
    return [{ name, type, optional, rest, named: !rest && (keyword || (star >= 0 && n > star)) }];
  });
}

/** The parameters that a caller passes, each as the words that declare it; null without a list. */
export function parameterWordsOf(symbol: SymbolSpan, language: Language) {
  const parts = splitSignature(symbol, language);
  const all = parts && parametersOf(parts, language).map(({ name }) => name.match(/\w+/g) ?? []);
  return all?.filter((words) => !words.some((word) => /^(?:self|cls)$/.test(word))) ?? null;
}

/** The canonical form of a signature, parsed with a dummy body and, for a member, a dummy class. */
function signatureForm(symbol: SymbolSpan, language: Language, syntax: Syntax): string {
  const { name } = symbol;
  const written = flagRulesOf(language).forCallers?.(symbol.signature) ?? symbol.signature;
  const { top, member } = rulesOf(language).frames;
  // Where calls are not checked by a compiler, a caller may pass a parameter by its name.
  const formOf = flagRulesOf(language).dynamicCalls ? canonicalOf : formWithoutParameterNames;
  for (const frame of name.includes(".") ? [...member, ...top] : top) {
    const text = frame.replace("§", () => written);
    const parsed = syntax.parse(language, text);
    if (parsed && parsed.errors.length === 0 && !isBroken(parsed.root)) {
      return `${frame} ${formOf([parsed.root], parsed)}`;
    }
  }
  return written
    .replace(/\s+/g, " ")
    .replace(/ ?([^\w\s]) ?/g, "$1")
    .trim();
}

// A call of a function that is nowhere: not in the file, not in the repository, not built in.

const namesMax = 8;
const ofCompilers = /^__(?:builtin|sync|atomic)_/;

export const unknownCall: RedFlag = {
  id: "unknown-call",
  severity: "warn",
  minimum: "off",
  rule: "a new call names a function that is neither built in nor defined in the repository",
  explain: "The change calls a function that is nowhere; a type check or a test would tell.",
  raised(reading) {
    const { role, path, after, oldParsed, newParsed } = reading;
    if (newParsed === null || role !== "code") return null;
    const known = flagRulesOf(newParsed.language).builtIns;
    const had = new Set(oldParsed === null ? [] : calledIn(oldParsed));
    const names = newFindings(reading, calledIn).filter(
      (name) => !had.has(name) && !known.has(name) && !ofCompilers.test(name),
    );
    const lone = namesMissing(new Set(names), newParsed);
    const unknown = lone.slice(0, namesMax).find((name) => !isNamedElsewhere(name, after, path));
    return atCode(unknown, (name) => `${name.slice(0, 80)} is defined nowhere`);
  },
};

/** Functions that are called by their bare name. */
const calledIn = (parsed: ParsedText): readonly string[] =>
  allNodes(parsed.root)
    .flatMap((node) => calleeOf(node, parsed) ?? [])
    .map((callee) => textOf(callee, parsed.text));

/** The bare name that a call calls a function by. */
function calleeOf(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!hasNodeRole("calls", node, parsed)) return undefined;
  const callee = childAt(node, supportOf(parsed.language).navigation.calls[node.type] ?? "");
  const of = childAt(node, "receiver") ?? childAt(node, "object");
  const bare = callee?.type === "identifier" && of === undefined;
  return bare && childAt(node, "arguments") !== undefined ? callee : undefined;
}

/** The names that the file only calls, and neither declares nor imports. */
function namesMissing(names: ReadonlySet<string>, parsed: ParsedText): readonly string[] {
  const { root, text, language } = parsed;
  if (flagRulesOf(language).hasUnseenNames?.(text, language) === true) return [];
  const left = new Set(names);
  if (left.size === 0) return [];
  visit(root, (node, parent) => {
    if (node.children.length > 0 || !node.named) return;
    const name = textOf(node, text);
    if (!left.has(name)) return;
    if (parent === null || calleeOf(parent, parsed) !== node) left.delete(name);
  });
  return [...left];
}

function isNamedElsewhere(name: string, tree: Tree, but: Path): boolean {
  const word = new RegExp(`\\b${name.replace(/\$/g, "\\$")}(?![\\w$])`);
  return someSourceWith(tree, but, [name], (text) => word.test(text));
}

// An import of a module that does not exist. Models invent packages, and attackers publish them.

export const unresolvedImport: RedFlag = {
  id: "unresolved-import",
  severity: "person",
  minimum: "off",
  rule:
    "a new import names a module that is not an existing or planned file, not in the standard " +
    "library, a manifest or a lock file, and not imported elsewhere in the repository",
  explain: "An imported module was not found; please check where it comes from.",
  fix: "Fix the path, or use only what the repository already has.",
  raised({ role, path, task, words, before, after, oldParsed, newParsed }) {
    if (newParsed === null) return null;
    const had = new Set((oldParsed === null ? [] : importsIn(oldParsed)).map(({ name }) => name));
    const { language } = newParsed;
    // Tests are written before the code: they may import what the brief announces.
    const announced = role === "tests" ? `${task}\n${words}` : "";
    const planned = new Set(announced.match(/\w[\w./-]*\w/g));
    const { modules } = supportOf(language);
    const place = { path, tree: after, planned };
    for (const named of importsIn(newParsed)) {
      if (had.has(named.name) || modules.resolve(named, place) !== false) continue;
      const stem = /([\w-]+)(?:\.\w+)?$/.exec(named.name)?.[1] ?? "";
      if (named.relative && planned.has(stem)) continue;
      const root = modules.packageOf(named, place);
      if (root !== null && isImportedElsewhere(before, path, root)) continue;
      const said = `the module ${JSON.stringify(named.name.slice(0, 120))} is nowhere`;
      return { said, code: named.name };
    }
    return null;
  },
};

/** @param root a package, or a class. */
function isImportedElsewhere(tree: Tree, but: Path, root: string): boolean {
  const shape = new RegExp(
    `(?:["'<]|\\b(?:import|from|use|crate|static)\\s+(?:::)?)${RegExp.escape(root)}(?![\\w-])`,
  );
  return someSourceWith(tree, but, [root], (text) => shape.test(text));
}

/** The imports below a node, without those that the code itself treats as optional. */
function importsIn(parsed: ParsedText, node = parsed.root): readonly ImportedName[] {
  const { namedBy, optionalIn } = supportOf(parsed.language).modules;
  const found: ImportedName[] = [];
  visit(node, (one) => {
    const optional = one === node ? null : optionalIn?.(one, parsed.text);
    if (optional === "packages") found.push(...importsIn(parsed, one).filter((n) => n.relative));
    if (!optional) found.push(...namedBy(one, parsed.text));
    return !optional;
  });
  return found;
}
