// Parsing in this thread: trees by web-tree-sitter, errors by oxc; every tree is freed here.
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { performance } from "node:perf_hooks";
import { setFlagsFromString } from "node:v8";
import { parseSync, type ParserOptions } from "oxc-parser";
import { Language as Grammar, Parser, type Tree, type TreeCursor } from "web-tree-sitter";
import type { IndexedNames, ParsedText, Skim } from "../../core/patch/syntax-port.ts";
import { lineAt } from "../../core/tree.ts";
import { grammarErrors, type SyntaxNode } from "../../languages/syntax.ts";
import { grammarOf, supportOf, type Language } from "../../languages/table.ts";
import { symbolsIn, usesIn } from "./symbols.ts";

/** Processor time, so that a busy machine does not turn a large file into an unreadable one. */
const parseMsMax = 500;
/** A long text gets more time, in proportion to its length. */
const charsPerMs = 500;
/**
 * A text this short cannot be nested deep enough to break the parsers; most symbols are shorter.
 */
export const safeCharsMax = 2048;
/** A parse that took longer may have been deep enough to break the parser. */
const doubtfulMs = 100;
/** A text whose tree is known, to see that a parser still works. */
const probe = "a(b);";

/** How a text can be read: with everything, with symbols and uses, or for its names alone. */
export interface SyntaxReadings {
  readonly parse: ParsedText;
  readonly skim: Skim;
  readonly names: IndexedNames;
}

export interface ParseRequest<How extends keyof SyntaxReadings = keyof SyntaxReadings> {
  readonly how: How;
  readonly language: Language;
  readonly text: string;
}

/** What came of a text, and whether the next one can be parsed in this thread. */
export interface SyntaxReading<How extends keyof SyntaxReadings> {
  /** Null when the text is nested too deep or the time budget ran out. */
  readonly read: SyntaxReadings[How] | null;
  readonly sound: boolean;
}

interface OpenParser {
  readonly parser: Parser;
  /** The probe's tree from when the parser was new. */
  readonly known: string;
}

/** Parsers are kept for good, because collecting a broken one would end the process. */
const opened = new Map<Language, OpenParser>();

/** Two calls of `Parser.init` at once would make two runtimes, which cannot share a grammar. */
let runtime: Promise<void> | undefined;
const loads = new Map<Language, Promise<void>>();

/** Loads the grammar of a language, once. */
export function openParser(language: Language): Promise<void> {
  const load = loads.get(language) ?? loadParser(language);
  loads.set(language, load);
  return load;
}

async function loadParser(language: Language): Promise<void> {
  await (runtime ??= Parser.init());
  const wasm = createRequire(import.meta.url).resolve(grammarOf(language).wasm);
  const grammar = await Grammar.load(new Uint8Array(await readFile(wasm)));
  const parser = new Parser();
  parser.setLanguage(grammar);
  // The probe is the first text that the lexer reads, which fixes how V8 compiles the lexer.
  const known = grammarOf(language).hasLargeLexer
    ? withoutOptimising(() => parseProbe(parser))
    : parseProbe(parser);
  opened.set(language, { parser, known });
}

function parseProbe(parser: Parser): string {
  const tree = parser.parse(probe);
  const shown = tree?.rootNode.toString() ?? "";
  tree?.delete();
  return shown;
}

const readers: { readonly [How in keyof SyntaxReadings]: Reader<SyntaxReadings[How]> } = {
  parse: (language, text, root) => {
    const { oxc } = grammarOf(language);
    const errors = oxc
      ? oxcErrors(oxc, text, root)
      : [...grammarErrors(root, text), ...(supportOf(language).errors?.(root, text) ?? [])];
    const symbols = symbolsIn(language, root, text);
    return { language, text, root, errors, symbols };
  },
  skim: (language, text, root) => ({
    symbols: symbolsIn(language, root, text),
    uses: usesIn(language, root, text),
  }),
  names: (language, text, root) => ({
    defined: distinct(symbolsIn(language, root, text).flatMap((s) => s.name.split("."))),
    used: distinct(usesIn(language, root, text).map((use) => use.name)),
  }),
};

const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)];

type Reader<Value> = (language: Language, text: string, root: SyntaxNode) => Value;

/**
 * Reads with a grammar that was loaded. Unwinding a text that is nested thousands of levels deep
 * overflows the stack that all parsers share: after a long text that was given up, or a trap, none
 * of them is sound.
 */
export function readInThisThread<How extends keyof SyntaxReadings>(
  asked: ParseRequest<How>,
): SyntaxReading<How> {
  const { how, language, text } = asked;
  const own = opened.get(language);
  if (!own) return { read: null, sound: true };
  try {
    const { root, sound } = parseRoot(own, text, how !== "parse");
    return { read: root && readers[how](language, text, root), sound };
  } catch (error) {
    // WebAssembly's own error for a trap.
    if (!(error instanceof Error) || error.name !== "RuntimeError") throw error;
    return { read: null, sound: false };
  }
}

function parseRoot({ parser, known }: OpenParser, text: string, sparse: boolean) {
  const begun = performance.now();
  const used = process.threadCpuUsage();
  const limitMs = Math.max(parseMsMax, text.length / charsPerMs);
  const late = (): boolean =>
    performance.now() > begun + limitMs && process.threadCpuUsage(used).user > limitMs * 1000;
  const tree = parser.parse(text, null, { progressCallback: late });
  if (tree === null) {
    if (text.length > safeCharsMax) return { root: null, sound: false };
    parser.reset();
    return { root: null, sound: parseProbe(parser) === known };
  }
  let root: SyntaxNode | null = null;
  try {
    root = plainTree(tree, late, sparse);
  } finally {
    tree.delete();
  }
  const doubtful = root === null || performance.now() > begun + doubtfulMs;
  return { root, sound: !doubtful || parseProbe(parser) === known };
}

/**
 * Keeps V8's optimising compiler, which may take much memory, away from the WebAssembly functions
 * that `first` is the first to call. The flags hold for the whole process, so another thread's
 * functions may stay unoptimised too, which only makes them slower. Both flags are needed, because
 * `--liftoff-only` has no effect once V8 runs.
 */
function withoutOptimising<Value>(first: () => Value): Value {
  setFlagsFromString("--no-wasm-tier-up");
  setFlagsFromString("--no-wasm-dynamic-tiering");
  try {
    return first();
  } finally {
    setFlagsFromString("--wasm-dynamic-tiering");
    setFlagsFromString("--wasm-tier-up");
  }
}

// A tree-sitter tree as plain nodes, walked with one cursor and without recursion.

/** What the core walks recursively must not be deeper than its stack allows. */
const depthMax = 600;
/** Nodes between two checks of the time budget. */
const nodesPerTimeCheck = 4096;

interface GrowingNode extends SyntaxNode {
  children: SyntaxNode[];
}

/** Shared by all leaves, which are most nodes. */
const leaf: SyntaxNode[] = [];
/** Stands for a node that is left out, and for all that is in it. */
const leftOut: GrowingNode = {
  type: "",
  named: false,
  field: null,
  start: 0,
  end: 0,
  children: leaf,
};
/** Operators, quotes, commas and closing brackets; words and `;` say where a symbol ends. */
const isMark = (type: string): boolean => !/[\w;{(\n]/.test(type);

/**
 * Tokens that the parser invented are named `MISSING`; what it could not read is `ERROR`.
 * @param late true when the time budget is used up.
 * @param sparse leaves out punctuation that is not needed to find symbols.
 * @returns null when the tree is nested deeper than 600 levels or the budget ran out.
 */
function plainTree(tree: Tree, late: () => boolean, sparse: boolean): SyntaxNode | null {
  const cursor = tree.walk();
  try {
    const root = nodeAt(cursor, true);
    const above: GrowingNode[] = [root];
    for (let seen = 0; ; seen += 1) {
      if (above.length > depthMax || (seen % nodesPerTimeCheck === 0 && late())) return null;
      if (cursor.gotoFirstChild()) {
        above.push(appendNode(above, cursor, sparse));
        continue;
      }
      while (!cursor.gotoNextSibling()) {
        above.pop();
        if (!cursor.gotoParent()) return root;
      }
      above.pop();
      above.push(appendNode(above, cursor, sparse));
    }
  } finally {
    cursor.delete();
  }
}

function appendNode(
  above: readonly GrowingNode[],
  cursor: TreeCursor,
  sparse: boolean,
): GrowingNode {
  const parent = above.at(-1);
  if (!parent || parent === leftOut) return leftOut;
  const named = cursor.nodeIsNamed;
  if (sparse && !named && isMark(cursor.nodeType)) return leftOut;
  const node = nodeAt(cursor, named);
  if (parent.children === leaf) parent.children = [node];
  else parent.children.push(node);
  return node;
}

/** Each look through the cursor crosses into WebAssembly; only an empty token can be missing. */
function nodeAt(cursor: TreeCursor, named: boolean): GrowingNode {
  const { startIndex: start, endIndex: end } = cursor;
  return {
    type: start === end && cursor.nodeIsMissing ? "MISSING" : cursor.nodeType,
    named,
    field: cursor.currentFieldName,
    start,
    end,
    children: leaf,
  };
}

// Syntax errors from oxc, for the grammars that ask for it.

type Dialect = NonNullable<ParserOptions["lang"]>;

const errorsMax = 20;
/** oxc recurses natively and ends the process beyond about 2,000 levels; a level is a character. */
const unreadCharsMax = 1000;

/**
 * Sentences with a line number, early errors (such as a name declared twice) included, at most 20.
 * The tree bounds what oxc is given: nested at most as deep as the tree, plus what is not in it.
 * A text without import and export may be a module or CommonJS: the one with fewer errors counts.
 */
function oxcErrors(lang: Dialect, text: string, root: SyntaxNode): readonly string[] {
  const unread = unreadIn(root);
  if (unread.chars > unreadCharsMax) {
    const line = lineAt(text, unread.start);
    return [`line ${line}: ${unread.chars} characters cannot be read as code`];
  }
  let best = errorsAs(lang, text, "unambiguous");
  for (const sourceType of ["module", "commonjs"] as const) {
    if (best.length === 0) return best;
    const errors = errorsAs(lang, text, sourceType);
    if (errors.length < best.length) best = errors;
  }
  return best;
}

function errorsAs(
  lang: Dialect,
  text: string,
  sourceType: NonNullable<ParserOptions["sourceType"]>,
): readonly string[] {
  const options: ParserOptions = { lang, sourceType, showSemanticErrors: true };
  const { errors } = parseSync(`text.${lang}`, text, options);
  return errors.slice(0, errorsMax).map((error) => {
    const at = error.labels[0]?.start ?? 0;
    return `line ${lineAt(text, at)}: ${error.message.slice(0, 200)}`;
  });
}

/** Characters that stand directly in ERROR nodes; what could be read in them counts as one. */
function unreadIn(root: SyntaxNode): { readonly chars: number; readonly start: number } {
  let chars = 0;
  let start = -1;
  const walk = (node: SyntaxNode): void => {
    if (node.type === "ERROR") {
      if (start < 0) ({ start } = node);
      chars += node.end - node.start;
      for (const child of node.children) if (child.named) chars += 1 + child.start - child.end;
    }
    for (const child of node.children) walk(child);
  };
  walk(root);
  return { chars, start: Math.max(0, start) };
}
