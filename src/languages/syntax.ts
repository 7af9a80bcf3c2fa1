// Syntax trees as plain data, the helpers that read them, and what each language states about its
// trees: rules for vote keys, declarations and markers of coverage.

/** A stretch of a text, offsets in UTF-16 code units. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A node of a concrete syntax tree. */
export interface SyntaxNode extends Span {
  readonly type: string;
  /** False for punctuation and keywords. */
  readonly named: boolean;
  /** The field name under the parent, when the grammar gives one. */
  readonly field: string | null;
  readonly children: readonly SyntaxNode[];
}

/** A top-level function, class, variable or type, or a member of a class. */
export interface SymbolSpan {
  /** `name` or `Class.member`. */
  readonly name: string;
  readonly kind: "function" | "class" | "method" | "variable" | "type";
  /** Includes `export`, decorators and the doc comment directly above. */
  readonly start: number;
  readonly end: number;
  readonly exported: boolean;
  /** The declaration without its body: what a signature change is judged by. */
  readonly signature: string;
}

/** One parsed text. Everything in it is plain data; nothing needs to be freed. */
export interface SyntaxTree {
  readonly text: string;
  readonly root: SyntaxNode;
  /** Sentences with a line number; empty when the parser accepts the text. */
  readonly errors: readonly string[];
  readonly symbols: readonly SymbolSpan[];
}

/** The first child of a field. */
export const childAt = (node: SyntaxNode, field: string): SyntaxNode | undefined =>
  node.children.find((child) => child.field === field);

/** The text of a node; "" for none. */
export const textOf = (node: SyntaxNode | undefined, text: string): string =>
  node ? text.slice(node.start, node.end) : "";

/** True for a comment, whatever the grammar calls it. */
export const isComment = (node: SyntaxNode): boolean => node.type.endsWith("comment");

/** The named children without comments. */
export const partsOf = (node: SyntaxNode): readonly SyntaxNode[] =>
  node.children.filter((child) => child.named && !isComment(child));

/** The only part of a node, or null when there is none or more than one. */
export function onlyPart(node: SyntaxNode): SyntaxNode | null {
  const [only, ...more] = partsOf(node);
  return only && more.length === 0 ? only : null;
}

/** Calls `look` for the node and all below it, parents first. False skips a node's children. */
export function visit(
  node: SyntaxNode,
  look: (node: SyntaxNode, parent: SyntaxNode | null) => boolean | void,
  parent: SyntaxNode | null = null,
): void {
  if (look(node, parent) === false) return;
  for (const child of node.children) visit(child, look, node);
}

/** The node and all below it, in the order of the text. */
export function allNodes(root: SyntaxNode): readonly SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  visit(root, (node) => void nodes.push(node));
  return nodes;
}

/** Whether something holds for the node or any below it. */
export const someNode = (node: SyntaxNode, holds: (node: SyntaxNode) => boolean): boolean =>
  holds(node) || node.children.some((child) => someNode(child, holds));

/**
 * Splits a list in a signature, such as its parameters or the members of a union. Separators in
 * brackets and strings do not count, and the list ends at the first bracket that closes nothing.
 */
export function splitList(
  text: string,
  by: string,
): { readonly pieces: readonly string[]; readonly end: number } {
  const pieces: string[] = [];
  let [depth, from, end] = [0, 0, text.length];
  const tokens = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[=-]>|<-(?=chan| )| [<>]+ |\W/g;
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if ("([{<".includes(token)) depth += 1;
    else if (")]}>".includes(token)) depth -= 1;
    else if (token === by && depth === 0) {
      pieces.push(text.slice(from, index));
      from = index + 1;
    }
    if (depth >= 0) continue;
    end = index;
    break;
  }
  return {
    pieces: [...pieces, text.slice(from, end)].map((one) => one.trim()).filter(Boolean),
    end,
  };
}

// Syntax errors found in a tree, each as a sentence with its line number.

/** One error per unreadable or missing piece, so that two versions compare by their count. */
export function grammarErrors(root: SyntaxNode, text: string): readonly string[] {
  return errorsWhere(root, text, (node) => {
    if (node.type === "MISSING") return "something is missing here";
    return node.type === "ERROR" ? `cannot read ${quoteNode(node, text)}` : null;
  });
}

/** The start of a node, for a message. */
export const quoteNode = (node: SyntaxNode, text: string): string =>
  JSON.stringify(textOf(node, text).trim().split("\n")[0]?.slice(0, 60) ?? "");

/** The messages that `say` returns for nodes, each with its line, in text order. */
export function errorsWhere(
  root: SyntaxNode,
  text: string,
  say: (node: SyntaxNode, parent: SyntaxNode | null) => string | null,
): readonly string[] {
  const found: string[] = [];
  let [at, line] = [0, 1];
  visit(root, (node, parent) => {
    const said = say(node, parent);
    if (said === null) return;
    for (; at < node.start; at += 1) if (text[at] === "\n") line += 1;
    found.push(`line ${line}: ${said}`);
  });
  return found;
}

// What a language's syntax trees mean for vote keys, imports and test names.

export interface SyntaxRules {
  /** True for what a reader of the program cannot observe: comments, commas, semicolons. */
  dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean;
  /** Node types of literals, whose text counts as it stands. */
  readonly verbatim: ReadonlySet<string>;
  /** True for other nodes whose white space or comments a program can observe. */
  readonly isExact?: (node: SyntaxNode, text: string) => boolean;
  /** Whether a top-level statement is an import. */
  isImport(node: SyntaxNode, text: string): boolean;
  /** Node types of comments. */
  readonly comments: ReadonlySet<string>;
  /** What a comment up to the end of its line begins with. */
  readonly lineComment: "//" | "#";
  /**
   * Node types whose children are keyed one by one in a file with syntax errors. Without it, such a
   * file is keyed by its exact text.
   */
  readonly containers?: RegExp;
  /**
   * Describes the first unmatched bracket, comment or conditional; null if there is none. Only for
   * languages whose macros can hide such errors from the grammar.
   */
  readonly unclosed?: (text: string) => string | null;
  /** Code that lets a signature, `§`, be parsed alone. The first frame that parses is used. */
  readonly frames: Frames;
  /** `suite > name` of every test whose name is not computed, in the order of the text. */
  testNames(parsed: SyntaxTree): readonly string[];
}

/** The names of tests, with that of their suite before each. */
export const inSuite = (suite: string, names: readonly string[]): readonly string[] =>
  names.map((name) => `${suite} > ${name}`);

interface Frames {
  readonly top: readonly string[];
  readonly member: readonly string[];
}

// How a language finds its declarations.

/** One declaration: the nodes it stands in and where its body begins. */
export interface Declaration {
  readonly name: string;
  readonly kind: SymbolSpan["kind"];
  readonly node: SyntaxNode;
  /** An earlier sibling with which it starts, such as the first of its overloads. */
  readonly first?: SyntaxNode;
  /** The siblings that they are among; absent for the children of the owner's body. */
  readonly among?: readonly SyntaxNode[];
  readonly exported: boolean;
  /** Where its signature ends. */
  readonly bodyStart: number;
  /** What holds its members, if it has any. */
  readonly body?: SyntaxNode | undefined;
}

export interface DeclarationFinder {
  /** The declarations in a file's root, or in the body of their owner, in order. */
  within(body: SyntaxNode, text: string, owner?: Declaration): readonly Declaration[];
  /** The node type of a decorator that is a sibling of its declaration. */
  readonly decorator?: string;
  /** Where a declaration ends, if that can differ from the end of its node. */
  readonly endOf?: (node: SyntaxNode, text: string) => number;
}

// What a language states so that markers can show which of its lines ran.

/** A node with its surroundings. */
export interface NodePlace {
  readonly node: SyntaxNode;
  readonly text: string;
  readonly parent: NodePlace | null;
  /** The sibling before it, comments aside. */
  readonly previous: SyntaxNode | undefined;
}

/** Text around a node, in which `@` stands for the marker. It must not add lines. */
export interface Wrapping {
  readonly before?: string;
  readonly after?: string;
  /** Follows the previous sibling, so that a comment stays next to the node that it describes. */
  readonly afterPrevious?: string;
}

type Role =
  | Wrapping
  /** Nothing in it counts, as with types and imports. */
  | "ignored"
  /** Takes no marker, and has run if the first marker in it has, as with `case 1:`. */
  | "header"
  /** A header whose markers say nothing about the code around it. */
  | "function"
  /** Runs with its parent, and no marker may stand in it. */
  | "token";

/** A test, or alternatives between spaces: `type`, `parent>type`, `parent>*` or `parent.field`. */
type Selector = string | ((place: NodePlace) => boolean);

interface Marker {
  /** Unique in the tree. */
  readonly id: number;
  /** What the marker creates when it first runs. */
  readonly file: string;
  /** A name for what `declare` adds, unique to the source file. */
  readonly helper: string;
}

export interface Marking {
  /** The first match gives a named node its role. A node without one runs with its parent. */
  readonly roles: readonly (readonly [Selector, Role])[];
  /** Code that is cheap after its first run, and needs nothing from the environment. */
  marker(marker: Marker): string;
  /** Adds what the markers of a file call. Their ids are below `count`. */
  declare?(text: string, helper: string, count: number, root: SyntaxNode): string;
}

/** A probe cannot reset a compiled marker between its rows, so one makes its file this often. */
export const markerRunsMax = 500;

export const statement: Wrapping = { before: "@; " };
export const braced: Wrapping = { before: "{ @; ", after: " }" };

export function matchesSelector(place: NodePlace | null | undefined, selector: Selector): boolean {
  if (!place) return false;
  if (typeof selector !== "string") return selector(place);
  const [{ type, field }, parent] = [place.node, place.parent?.node.type];
  const names = [type, `${parent}>${type}`, `${parent}>*`, `${parent}.${field}`];
  return names.some((name) => ` ${selector} `.includes(` ${name} `));
}

export const withText =
  (selector: string, pattern: RegExp): Selector =>
  (place) =>
    matchesSelector(place, selector) && pattern.test(place.text);

/**
 * Selects the given branches of expressions, and the right sides of `&&` and its like, where they
 * are not wholly on their expression's first line. What is measured is lines, not branches.
 */
export const laterBranch =
  (selector: string): Selector =>
  (place) => {
    const { node, parent, previous } = place;
    const isLazy =
      node.field === "right" && /^(?:&&|\|\||\?\?|and|or)$/u.test(previous?.type ?? "");
    if (!parent || !(isLazy || matchesSelector(place, selector))) return false;
    return parent.text.slice(0, previous && node.end - parent.node.start).includes("\n");
  };
