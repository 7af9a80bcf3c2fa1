// The documentation that a repository expects with a change, what an answer lacks of it, and
// whether the answer's examples run as stated.
import type { readRows } from "../../comparison/script-output.ts";
import { isDocument } from "../../context/documents.ts";
import type { DocPart, DocsStatus } from "../../election/election.ts";
import { memoizeWeakly } from "../../kernel.ts";
import { parsedAt, type Syntax } from "../../patch/syntax-port.ts";
import {
  breaksCallers,
  isPublic,
  parameterWordsOf,
  unpublishedPath,
} from "../../red-flags/broken-references.ts";
import { isTestPath } from "../../red-flags/test-and-protected-paths.ts";
import { clipText } from "../../text/clip.ts";
import { folderPrefixOf, selectPaths, type Path, type Tree } from "../../tree.ts";
import type { LanguageSupport } from "../../../languages/language.ts";
import { readText } from "../../../languages/manifests.ts";
import { folderOf } from "../../../languages/modules.ts";
import {
  asStated,
  crashedText,
  dedent,
  fencesIn,
  timedOutText,
  type Examples,
} from "../../../languages/scripts.ts";
import type { SymbolSpan } from "../../../languages/syntax.ts";
import { supportAt, supportedLanguages } from "../../../languages/table.ts";
import { askForReadme } from "../prompts.ts";
import { expectedEntryFor, type EntryNaming, type ExpectedEntry } from "./changelog.ts";
import type { Conventions } from "./titles-and-scopes.ts";

export interface DocumentationContext {
  readonly conventions: Conventions;
  readonly tree: Tree;
  readonly syntax: Syntax;
  readonly naming: EntryNaming;
  /** The unit changes what users see. */
  readonly isVisible: boolean;
  /** The unit leaves READMEs alone. */
  readonly waivesReadme?: boolean;
  mayWrite(path: string): boolean;
}

/** Whether a file only tells of the code, so that its wording is no part of a vote. */
export function isDocumentation({ changelog }: Conventions, path: string): boolean {
  if (changelog?.kind === "fragments" && path.startsWith(`${changelog.folder}/`)) return true;
  if (changelog?.kind === "unreleased" && path === changelog.path) return true;
  return isDocument(path) && /^(?:\.changeset|docs?)\/|(?:^|\/)(?:readme|changelog)\./iu.test(path);
}

function changelogEntryFor(
  given: DocumentationContext,
  paths: readonly Path[],
): ExpectedEntry | null {
  const { conventions, tree, naming } = given;
  const sources = paths.filter((path) => !isDocument(path) && !isDocumentation(conventions, path));
  if (!conventions.changelog || sources.length === 0) return null;
  const wanted = expectedEntryFor(conventions.changelog, tree, sources, naming);
  return wanted && given.mayWrite(wanted.path) ? wanted : null;
}

function writableReadme(given: DocumentationContext, path: Path) {
  const readme = given.conventions.docs && !given.waivesReadme ? readmeOf(given.tree, path) : null;
  return readme && given.mayWrite(readme.path) ? readme : null;
}

const docs = /`?\b(?:readme(?:\.\w+)?|docs|documentation)\b`?/u.source;
const waivers = [
  [/\b(?:no|not|never|without|leave|skip|\w+n['’]t)(?: [\w/`]+,?){0,5}? /u.source, docs],
  [docs, /(?: \w+,?){0,4}? (?:stays?|remains?|unchanged|untouched|needs? no|out of)\b/u.source],
  [docs, /(?: \w+,?){0,4}? not (?:be )?(?:need|requir|chang|updat|touch|edit)/u.source],
].map((parts) => new RegExp(parts.join(""), "iu"));

/** Whether a text says that the README is not to change. A false match only omits a reminder. */
export const waivesReadme = (text: string): boolean => waivers.some((one) => one.test(text));

/** What an author is told beforehand. @param paths the files that the unit is to change. */
export function expectedDocumentation(
  given: DocumentationContext,
  paths: readonly Path[],
): readonly string[] {
  const { conventions, tree, syntax } = given;
  const named = new Set<Path>();
  const lines = (conventions.docs ? paths.slice(0, 5) : []).flatMap((path) => {
    const neighbors = neighborsOf(tree, path, syntax);
    const readme = writableReadme(given, path);
    const excerpt = readme && !named.has(readme.path) && describedIn(readme.text, neighbors);
    if (readme && excerpt) named.add(readme.path);
    return [
      ...(areCommented(neighbors) ? ["If you add a public name, give it a doc comment."] : []),
      ...(readme && excerpt ? [askForReadme(readme, excerpt)] : []),
    ];
  });
  const entry = given.isVisible ? changelogEntryFor(given, paths)?.told : undefined;
  return [...new Set(lines), ...(entry ? [entry] : [])];
}

type MissingPart = readonly [part: DocPart, told: string];

/** @returns with `missing`, what to add; `malformed` is empty unless the entry is wrong. */
export function assessDocumentation(
  given: DocumentationContext,
  after: Tree,
  changed: readonly Path[],
) {
  const { conventions, tree, syntax } = given;
  const [before, now] = [tree, after].map((of) => changed.flatMap((p) => exportsOf(of, p, syntax)));
  const byName = Map.groupBy(before ?? [], ({ name }) => name);
  const byPlace = Map.groupBy(before ?? [], ({ path, name }) => `${path} ${name}`);
  const was = ({ path, name }: PublicSymbol) =>
    byPlace.get(`${path} ${name}`) ?? byName.get(name)?.slice(0, 1) ?? [];
  const signatures = new Set(before?.map(({ name, signature }) => `${name} ${signature}`));
  const added = (now ?? []).filter(({ name }) => !byName.has(name));
  const altered = (now ?? []).filter(
    ({ name, signature }) => byName.has(name) && !signatures.has(`${name} ${signature}`),
  );
  const wanted = changelogEntryFor(given, changed);
  const entry = wanted?.check(after, changed) ?? null;
  const isDue = given.isVisible || added.length + altered.length > 0;
  const missing: readonly MissingPart[] = [
    ...(wanted && isDue && entry === null ? [["changelog", wanted.told] as const] : []),
    ...(conventions.docs ? added.flatMap((one) => missingFor(given, after, one)) : []),
    ...altered.flatMap((one) => was(one).flatMap((old) => outdatedFor(given, after, old, one))),
  ];
  const brought: DocsStatus["brought"] = [
    ...(entry === "" ? (["changelog"] as const) : []),
    ...(added.some((one) => one.isDocumented) ? (["comments"] as const) : []),
    ...(changed.some((path) => /(?:^|\/)readme\./iu.test(path)) ? (["readme"] as const) : []),
  ];
  // Only a reader can tell whether a README needs a change, so its author has the last word.
  const lacks = [...new Set(missing.map(([part]) => part))].filter((part) => part !== "readme");
  return { docs: { adds: added.length > 0, brought, lacks }, missing, malformed: entry ?? "" };
}

function missingFor(
  given: DocumentationContext,
  after: Tree,
  one: PublicSymbol,
): readonly MissingPart[] {
  const isAlike = ({ kind }: PublicSymbol) => (kind === "method") === (one.kind === "method");
  const neighbors = neighborsOf(given.tree, one.path, given.syntax).filter(isAlike);
  const missing: MissingPart[] = [];
  if (!one.isDocumented && areCommented(neighbors)) {
    missing.push(["comments", `${one.name} in ${one.path} needs a doc comment, like the others.`]);
  }
  const readme = one.kind === "type" ? null : writableReadme(given, one.path);
  const excerpt = readme && describedIn(readme.text, neighbors);
  if (readme && excerpt && mentionIn(readText(after, readme.path) ?? "", one) < 0) {
    missing.push(["readme", `Describe \`${one.name}\` in ${readme.path}, as here:\n${excerpt}`]);
  }
  return missing;
}

/** A README is out of date if its calls may break, or if it is the reference for the parameters. */
function outdatedFor(
  given: DocumentationContext,
  after: Tree,
  old: PublicSymbol,
  one: PublicSymbol,
): readonly MissingPart[] {
  const readme = one.kind === "type" ? null : writableReadme(given, one.path);
  const at =
    readme && readText(after, readme.path) === readme.text ? mentionIn(readme.text, one) : -1;
  if (!readme || at < 0) return [];
  const named = new Set(readme.text.match(/\w+/gu));
  const isReference =
    describedIn(readme.text, neighborsOf(given.tree, old.path, given.syntax)) !== null &&
    parameterWordsOf(old.span, old.language)?.every((words) => words.some((w) => named.has(w)));
  if (!isReference && !breaksCallers(old.span, one.span, old.language, given.syntax)) return [];
  const told = `The signature of ${one.name} changed. Update ${readme.path}:`;
  return [["readme", `${told}\n${excerptAt(readme.text, at)}`]];
}

// What a change does to the public interface, and where its neighbors are documented.

type PublicSymbol = ReturnType<typeof exportsOf>[number];

const leadingComment = /^(?:\s*(?:@.*|#\[.*)\n)*\s*(?:\/\*|\/\/|#(?!\[))/u;

/** The public functions, classes, methods and types of a file; overloads count once. */
export function exportsOf(tree: Tree, path: Path, syntax: Syntax) {
  const parsed =
    unpublishedPath.test(path) || isTestPath(path, tree) ? null : parsedAt(tree, path, syntax);
  if (parsed === null) return [];
  const has = (symbol: SymbolSpan): boolean =>
    supportAt(path)?.examples?.isDocumented?.(parsed.text, symbol) ??
    leadingComment.test(parsed.text.slice(symbol.start, symbol.end));
  // In Go, a private type can have exported methods, which only serve an interface.
  const hasPrivateOwner = ({ name }: SymbolSpan): boolean =>
    parsed.symbols.some(
      (one) => one.kind === "type" && !one.exported && name.startsWith(`${one.name}.`),
    );
  const symbols = parsed.symbols.filter(
    (one) =>
      isPublic(one) &&
      !hasPrivateOwner(one) &&
      one.kind !== "variable" &&
      !/\.(?:__|constructor$)/u.test(one.name),
  );
  return [...Map.groupBy(symbols, ({ name }) => name)].flatMap(([name, all]) => {
    const signature = all.map((one) => one.signature.replace(/\s+|,(?=\s*\))/gu, "")).join();
    const [span] = all;
    if (!span) return [];
    const { language } = parsed;
    return { path, name, kind: span.kind, signature, span, language, isDocumented: all.some(has) };
  });
}

/** The exports of a file or, if it has fewer than two, those of some files in its folder. */
function neighborsOf(tree: Tree, path: Path, syntax: Syntax): readonly PublicSymbol[] {
  const own = exportsOf(tree, path, syntax);
  if (own.length >= 2) return own;
  const beside = byFolder(tree).get(folderOf(path)) ?? [];
  const first = beside
    .values()
    .filter((one) => supportAt(one) === supportAt(path))
    .take(8);
  return [...first].flatMap((one) => exportsOf(tree, one, syntax));
}

const byFolder = memoizeWeakly((tree: Tree) => Map.groupBy(tree.keys(), folderOf));
const readmesIn = memoizeWeakly(selectPaths((path) => /(?:^|\/)readme\.(?:md|rst)$/iu.test(path)));

const isHabit = (all: readonly PublicSymbol[], has: (one: PublicSymbol) => boolean): boolean =>
  all.length >= 2 && all.filter(has).length * 3 >= all.length * 2;

/** Whether at least two thirds of them have a doc comment. */
const areCommented = (neighbors: readonly PublicSymbol[]): boolean =>
  isHabit(neighbors, ({ isDocumented }) => isDocumented);

/** Where a text names it as code, not as an ordinary word; -1 if nowhere. */
function mentionIn(text: string, { name }: PublicSymbol): number {
  const last = RegExp.escape(name.split(".").at(-1) ?? "");
  return text.search(new RegExp(`(?<![\\w$])${last}[(\`]|^#+ \\W?${last}\\b`, "mu"));
}

/** A README that a tool writes from the doc comments. */
const generated = /<!-- *(?:automd|typedoc|api|generated|auto-?generated|cargo-rdme)\b/iu;

/** The nearest README above a file; null if there is none, or a tool writes it. */
function readmeOf(tree: Tree, path: string) {
  const [found] = readmesIn(tree)
    .filter((one) => path.startsWith(folderPrefixOf(one)))
    .toSorted((a, b) => b.length - a.length);
  const text = (found && readText(tree, found)) ?? "";
  return found === undefined || generated.test(text) ? null : { path: found, text };
}

/** Where the README describes the last of them, if it describes at least two thirds. */
function describedIn(readme: string, neighbors: readonly PublicSymbol[]): string | null {
  const callable = neighbors.filter(({ kind }) => kind !== "type");
  if (!isHabit(callable, (one) => mentionIn(readme, one) >= 0)) return null;
  return excerptAt(readme, Math.max(...callable.map((one) => mentionIn(readme, one))));
}

const excerptCharsMax = 600;

/** Whole lines from the one at an offset, so that an edit can quote them. */
function excerptAt(text: string, at: number): string {
  const rest = text.slice(text.lastIndexOf("\n", at) + 1);
  const end = rest.length > excerptCharsMax ? rest.lastIndexOf("\n", excerptCharsMax) : -1;
  return end > 0 ? rest.slice(0, end) : clipText(rest, excerptCharsMax);
}

// The examples that a change adds to documents and doc comments, and what their runs show.

export interface DocExample {
  readonly path: Path;
  readonly code: string;
  readonly support: LanguageSupport;
}

/** The examples in these files of `tree` that `other` has in none of them. */
export function examplesOnlyIn(tree: Tree, other: Tree, paths: readonly Path[]): DocExample[] {
  const known = new Set(paths.flatMap((path) => examplesAt(other, path)).map(({ code }) => code));
  return paths.flatMap((path) => examplesAt(tree, path)).filter(({ code }) => !known.has(code));
}

function examplesAt(tree: Tree, path: Path): readonly DocExample[] {
  const text = readText(tree, path) ?? "";
  const own = supportAt(path);
  if (own)
    return (own.examples?.inComments(text) ?? []).map((code) => ({ path, code, support: own }));
  if (!isDocument(path)) return [];
  const sessions = path.endsWith(".rst") ? text.match(/^ *>>> .*(?:\n *\S.*)*/gmu) : null;
  const blocks = sessions?.map((code) => ({ tag: "", code: dedent(code) })) ?? fencesIn(text);
  return blocks.flatMap(({ tag, code }) => {
    const support = supportedLanguages.find(
      (one) => one.examples?.claims(tag, code) ?? tag in one.grammars,
    );
    return support ? [{ path, code, support }] : [];
  });
}

/**
 * `wrong`: a result differs from the stated one. `throws`: it fails, perhaps only for lack of
 * setup.
 */
export interface ExampleFault {
  readonly kind: "wrong" | "throws" | "unrunnable";
  /** What failed: the same in every version of an example. */
  readonly call: string;
  readonly text: string;
}

const network = /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ENETUNREACH|Network is unreachable|getaddrinfo/u;

/** @param stated for each row. @returns none where the example ran as stated. */
export function exampleFaultsIn(
  { rows, ended, noise }: ReturnType<typeof readRows>,
  stated: readonly (string | null)[],
  { unrunnable, wrong }: Examples,
): readonly ExampleFault[] {
  const error = wrong?.exec(noise)?.[0];
  if (error) return [{ kind: "wrong", call: error, text: error }];
  const cannotRun = (text: string): boolean =>
    unrunnable.test(text) ||
    network.test(text) ||
    [timedOutText, crashedText].some((s) => text.includes(s));
  const faults = rows.flatMap(({ input: call, result: shown }, i): ExampleFault[] => {
    const [result, expected] = [shown.replace(/, prints ".*"$/u, ""), stated[i]];
    const throws = /^(?:throws|exits with code) /u.test(result);
    const holds = expected === null ? !throws : agreesWithStated(result, expected ?? asStated);
    if (holds) return [];
    const text = `${call} gives ${clipText(result, 600)}${expected ? `, not ${expected}` : ""}`;
    return [{ kind: cannotRun(result) ? "unrunnable" : throws ? "throws" : "wrong", call, text }];
  });
  const text = clipText(noise.replace(/^\s+at .*\n?/gmu, "").trim(), 600);
  if (!ended) faults.push({ kind: cannotRun(noise) ? "unrunnable" : "throws", call: "", text });
  // What follows a statement that could not run shows nothing.
  const unrun = faults.find(({ kind }) => kind === "unrunnable");
  return unrun ? [unrun] : faults;
}

/** Compares loosely: the order of keys, the spelling of numbers and outer quotes do not count. */
function agreesWithStated(result: string, expected: string): boolean {
  if (isStated(result, expected) || result.slice(1, -1) === expected) return true;
  // An instance has no literal, so documents write it as they like.
  if (/^[A-Z]\w+(?: \{|\()|^</u.test(result) && !expected.startsWith("throws")) return true;
  const tokens = (text: string): string => {
    const all = (text.match(/(["'])(?:\\.|(?!\1)[^\\])*\1\s*:?|[\w$.-]+:?|[[\]{}]/gu) ?? []).map(
      (one) => one.replace(/^["'](.*)["']\s*:$/u, "$1:").replace(/^'(.*)'$/u, '"$1"'),
    );
    const plain = all.map((one) => (/^-?[\d.]+$/u.test(one) ? String(Number(one)) : one));
    // A key stays with the start of its value.
    const pairs = plain.join("\n").replaceAll(":\n", ":").split("\n");
    return (text.includes("{") ? pairs.toSorted() : pairs).join();
  };
  return tokens(result) === tokens(expected);
}

/** Equal but for layout and quotes. An error may be stated without its message. */
function isStated(result: string, expected: string): boolean {
  const plain = (text: string): string =>
    text.replace(
      /(["'])((?:\\.|(?!\1)[^\\])*)\1(\s*:)?|\s/gu,
      (_, quote?: string, inner?: string, colon?: string) => {
        const value = (inner ?? "").replace(/\\(["'])/gu, "$1");
        return colon ? `${value}:` : quote ? `"${value}"` : "";
      },
    );
  const [got, said] = [plain(result), plain(expected)];
  return got === said || (said.startsWith("throws") && got.startsWith(said));
}
