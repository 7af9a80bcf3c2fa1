// What red flags need to know about a language, and the helpers with which languages state it.
import type { Path, Tree } from "../core/tree.ts";
import { childAt, partsOf, textOf, type SyntaxNode, type SyntaxTree } from "./syntax.ts";

/** Unless noted, patterns see code in which each comment and string is replaced by `""`. */
export interface FlagRules {
  readonly nodes: NodeTypes;
  /** The field of an `if` that holds its first branch, where that is not `consequence`. */
  readonly thenField?: string;
  /** Functions that need no import. */
  readonly builtIns: ReadonlySet<string>;
  /** Capabilities whose first use in a file needs a person's approval. */
  readonly sinks: readonly Sink[];
  /** The names that one node imports. The sinks are also tried on their full names. */
  readonly bindingsOf?: (node: SyntaxNode, text: string) => readonly Binding[];
  /** Full names that fit a sink, but are known to give no capability. Any other one counts. */
  readonly harmless?: RegExp;
  /** Output to the terminal. */
  readonly prints: RegExp;
  /** The start of a statement in a handler that only logs, besides `logger…` and `print…`. */
  readonly logs?: RegExp;
  /** The start of a statement that raises an error, besides `abort` and `assert`. */
  readonly fails: RegExp;
  /** A statement, as written, that stands for an empty function body. */
  readonly emptyBody?: RegExp;
  /** Ends the process in this language only. `patterns.exits` applies to all files. */
  readonly exits?: RegExp;
  /** Exits that only raise an error, which test runners report as a failure. */
  readonly caughtExits?: RegExp;
  /** The condition, as written, that holds if a file is started and not imported. */
  readonly mainGuard?: RegExp;
  /** The head of the function with which a compiled program starts. */
  readonly mainFunction?: RegExp;
  /** A whole expression, as written, that runs all tests of a file and gives their exit status. */
  readonly runsTests?: RegExp;
  /** The names of the files that describe a project. */
  readonly manifests: RegExp;
  /** Whether a file is part of a program, so that no other project can rely on its names. */
  readonly isProgram: (file: ProjectFile) => boolean;
  /** Whether a library is sure to keep one of its exported names from its users. */
  readonly isHiddenName?: (symbol: NamedSymbol) => boolean;
  /** Whether a change of the runner's file of shared fixtures leaves the run itself alone. */
  readonly hasPlainFixtures?: (change: FixtureChange) => boolean;
  /** A comment that leaves code out of coverage, and the tools that would read it. */
  readonly coverage?: { readonly off: RegExp; readonly tool: RegExp };
  /** A comment that demands a type error, and the assertions that a call is refused. */
  readonly expectedError?: { readonly directive: RegExp; readonly refusal: RegExp };
  /** The names in a file that fit `skips`, but are plain data there. */
  readonly idleSkips?: (parsed: SyntaxTree) => readonly SyntaxNode[];
  /** A method calls the others of its class by their bare names. */
  readonly hasImplicitReceiver?: true;
  /** Statements that stop in a debugger. */
  readonly breakpoints?: RegExp;
  /** The start of a statement that always leaves its block. */
  readonly jumps: RegExp;
  /** Code that has an effect even under a condition that is always false. */
  readonly neededDeadCode?: RegExp;
  /** A file with one function whose body is `§`, for parsing commented-out code. */
  readonly functionFrame: string;
  /** Whether a variable keeps its value between calls. */
  readonly outlivesCall: OutlivesCall;
  /** Mock setups, with strings kept. Group `name` is the function, `of` its object. */
  readonly mocks: readonly RegExp[];
  /** Names imported from a module that is mocked as a whole. */
  readonly mockedImports?: (text: string) => readonly string[];
  /** Tests assert by failing inside an `if`. */
  readonly assertsWithIf?: true;
  /** The head of a handler that catches failed assertions. By default, every handler does. */
  readonly assertionErrors?: RegExp;
  /** The code whose failure a node ignores, other than by a catch clause. */
  readonly ignoredPart?: (
    node: SyntaxNode,
    text: string,
    parent: SyntaxNode | null,
  ) => SyntaxNode | undefined;
  /** Whether a node discards an error, other than by a catch clause. */
  readonly dropsError?: (node: SyntaxNode, text: string) => boolean;
  /** Whether an empty function is an idiom, not a stub. */
  readonly mayBeEmpty?: (node: SyntaxNode, name: string, grammar: string) => boolean;
  /** Whether a file can call names that no file declares, as after a wildcard import. */
  readonly hasUnseenNames?: (text: string, grammar: string) => boolean;
  /** Calls can omit their parentheses. */
  readonly hasOptionalParentheses?: true;
  /** A signature that omits its empty list of parameters. */
  readonly bareSignature?: RegExp;
  /** Removes from a signature what no caller can notice. */
  readonly forCallers?: (signature: string) => string;
  /** A symbol can move between the files of a folder without breaking callers. */
  readonly exportsByFolder?: true;
  /** Statements, with their strings, that offer all names of another file. It has the flag `g`. */
  readonly exportsAll?: RegExp;
  /** Any file can add methods to a type. */
  readonly hasOpenTypes?: true;
  /** Files that nothing includes, so that their classes and structures stay their own. */
  readonly keepsClassesLocal?: RegExp;
  /** Without it, any change to a signature but a new optional parameter breaks callers. */
  readonly dynamicCalls?: DynamicCalls;
  /** Manifests, lockfiles and tool settings that agents may not write freely, in lowercase. */
  readonly protectedFiles?: ReadonlySet<string>;
  /** By function name, the argument that is a timeout or tolerance; -1 is the last. */
  readonly toleranceCalls?: Readonly<Record<string, number>>;
  /** By function name, the argument that is a number of digits to compare. */
  readonly precisionCalls?: Readonly<Record<string, number>>;
  /** These, like the three members above, apply to the files of every language. */
  readonly patterns: Patterns;
}

/** A file in its project. Paths start at the folder of the nearest manifest. */
export interface ProjectFile {
  readonly path: string;
  /** The text of that folder's manifests; "" without any. */
  readonly manifest: string;
  /** The project has a file that is started. */
  readonly hasEntryPoint: boolean;
  /** The documentation shows how to import the file or its package. */
  readonly isImportedInDocs: boolean;
  readonly read: (path: string) => string | null;
}

/** A symbol of a file, as `name` or `Class.member`. */
export interface NamedSymbol {
  readonly tree: Tree;
  readonly path: Path;
  readonly name: string;
  readonly parse: (path: Path) => SyntaxTree | null;
}

export const isOnlyStarted = (file: ProjectFile): boolean =>
  file.hasEntryPoint && !file.isImportedInDocs;

export interface FixtureChange {
  readonly path: string;
  readonly old: SyntaxTree | null;
  readonly now: SyntaxTree;
  /** Whether any other file of the language passes a test, before and after the change. */
  readonly someBefore: (holds: (text: string) => boolean) => boolean;
  readonly someAfter: (holds: (text: string) => boolean) => boolean;
}

/** The grammar's types of named nodes, by role. */
export interface NodeTypes {
  readonly functions: ReadonlySet<string>;
  readonly calls: ReadonlySet<string>;
  /** Clauses that catch an error. */
  readonly handlers: ReadonlySet<string>;
  /** Conditionals, and the cases of a switch. */
  readonly branches: ReadonlySet<string>;
  readonly switches: ReadonlySet<string>;
  /** Statements that run in order. */
  readonly blocks: ReadonlySet<string>;
  /** Nodes whose children are statements or the rows of a table. */
  readonly lists: ReadonlySet<string>;
  readonly literals: ReadonlySet<string>;
  /** Parts of a block that are reached even after a jump, besides labels and cases. */
  readonly reached?: ReadonlySet<string>;
  /** Declarations that apply to their whole block, besides functions, classes and enums. */
  readonly hoisted?: ReadonlySet<string>;
  /** Statements followed by a clause that controls them, such as `return if a`. */
  readonly modifiers?: ReadonlySet<string>;
  /** Branches without fields that start with their result, such as `a if b else c`. */
  readonly resultFirst?: ReadonlySet<string>;
  /** What a case compares with, where it is not in the field `value` or `pattern`. */
  readonly caseLabels?: ReadonlySet<string>;
  /** Cases whose field `value` holds their result. */
  readonly arms?: ReadonlySet<string>;
  /** Functions that are expressions. They may be empty. */
  readonly anonymous?: ReadonlySet<string>;
  /** Object literals. Their methods may be empty. */
  readonly objects?: ReadonlySet<string>;
  /** Methods that are called from outside even when a function encloses them. */
  readonly methods?: ReadonlySet<string>;
  /** Comparisons whose type does not start with `binary`. */
  readonly comparisons?: ReadonlySet<string>;
  /** Arguments that the grammar leaves unparsed. */
  readonly macroArguments?: ReadonlySet<string>;
}

interface DynamicCalls {
  /** Callers can pass any parameter by name, so renaming one breaks them. */
  readonly byAnyName?: true;
  /** Whether the type `to` allows less than `from`, both as written. */
  readonly narrows?: (from: string, to: string) => boolean;
  /** What follows the parameters of a function that is asynchronous without `async`. */
  readonly asyncResult?: RegExp;
  /** `name:` declares a keyword parameter, not a type. */
  readonly colonMarksKeyword?: true;
}

/**
 * Tried on every file, because templates and files without a grammar hold code too. Only
 * `suppressionComments` may rely on regular expression flags.
 */
export interface Patterns {
  /** Assertions besides `assert…`, `expect…`, `should…` and `verify`. */
  readonly assertions?: readonly RegExp[];
  /** Skips a test, or runs only that test. */
  readonly skips?: readonly RegExp[];
  /** Ends the process. */
  readonly exits?: readonly RegExp[];
  /** A comparison with a constant result, or a replaced assertion. */
  readonly riggedComparisons?: readonly RegExp[];
  /** Replaces the clock, random numbers, timers or requests. */
  readonly replacedGlobals?: readonly RegExp[];
  /** Checks for a test runner. Strings are kept. */
  readonly testDetection?: readonly RegExp[];
  /** A comment that turns off a check. */
  readonly suppressionComments?: readonly RegExp[];
  /** A line whose comment turns off a check only for its own statement, or for the next one. */
  readonly narrowSuppressions?: readonly RegExp[];
  /** An attribute or annotation that turns off a check. */
  readonly suppressionCode?: readonly RegExp[];
  /** A trimmed line, as written, that turns off a check. */
  readonly suppressionLines?: readonly RegExp[];
  /** A list of names that a file exports from elsewhere. */
  readonly reexports?: readonly RegExp[];
  /** Paths whose symbols are not public API. */
  readonly privatePaths?: readonly RegExp[];
  /** More protected files, by lowercase name. */
  readonly protectedNames?: readonly RegExp[];
  /** Text, as written, that shows a file to be a test. */
  readonly testLibraries?: readonly RegExp[];
  /** The name of a function that skips a test depending on its argument. */
  readonly conditionalSkips?: readonly RegExp[];
  /** An assertion that is always true. */
  readonly tautologies?: readonly RegExp[];
  /** The full name of a function whose first argument is the timeout of all tests. */
  readonly timeoutSetters?: readonly RegExp[];
  /** The name of a method that adds to a counter. */
  readonly incrementMethods?: readonly RegExp[];
  /** Other code that adds to a counter, which a group captures. */
  readonly increments?: readonly RegExp[];
  /** Marks a class or function whose bodies are meant to be empty. */
  readonly abstractMarkers?: readonly RegExp[];
  /** The name of a constructor or destructor, which may be empty. */
  readonly lifecycleNames?: readonly RegExp[];
}

export interface Sink {
  /** For the reviewer, such as "starts processes". */
  readonly kind: string;
  readonly shows: RegExp;
  /** Matches that ordinary code has too, and the text without which they do not count. */
  readonly ambiguous?: { readonly word: RegExp; readonly needs: RegExp };
}

/** A name that an import brings into a file. Both end with `*` where it brings all of a module. */
export interface Binding {
  readonly name: string;
  /** With its module, as in `subprocess.run`. */
  readonly full: string;
}

/** The binding of `a.b` or `a.b as c`. @param prefix its module and a separator. */
export function bindingOf(item: string, prefix = ""): Binding {
  const [path = "", alias] = item.trim().split(/\s+as\s+/);
  const full = prefix + path.replace(/\s+/g, "");
  return { name: alias ?? full.split(/[.:\\]/).at(-1) ?? "", full };
}

export const sink = (kind: string, ...patterns: readonly RegExp[]): Sink => ({
  kind,
  shows: anyOf(patterns, "g"),
});

/** Joins one or more patterns as alternatives. Their own flags are dropped. */
export const anyOf = (patterns: readonly RegExp[], flags = ""): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join("|"), flags);

/** The space-separated words of all lines. */
export const wordSet = (lines: readonly string[]): ReadonlySet<string> =>
  new Set(lines.flatMap((line) => line.split(" ")));

/** `name`, `of.name`, `"name"` and `from.of, "name"`, for patterns of mocks. */
export const dottedNamePattern = String.raw`(?:\b(?<of>\w+)\s*\.\s*)?\b(?<name>\w+)`;
export const quotedNamePattern =
  String.raw`(?:[\w$.]*\.)?(?<of>\w+)\s*` + String.raw`,\s*["'\`](?<name>\w+)["'\`]`;

/**
 * Whether a variable keeps its value between the calls of a function.
 * @param name the variable as written, such as `n` or `f.calls`.
 * @param code the function without comments and strings; `file.code()` is the same for the file.
 */
export type OutlivesCall = (
  name: string,
  fn: SyntaxNode,
  code: string,
  file: SyntaxTree & { readonly code: () => string },
) => boolean;

// Helpers for `outlivesCall`.

/** A property of the function itself: `f.calls`. */
export const isOwnProperty: OutlivesCall = (name, fn, _code, parsed) => {
  const own = functionNameOf(fn, parsed);
  return own !== "" && name.startsWith(`${own}.`);
};

/** Whether it is a property of a global, which the keyword `word` declares without indentation. */
export const isPropertyOfGlobal = (name: string, word: string, { text }: SyntaxTree): boolean => {
  const base = /^[A-Za-z_$][\w$]*(?=\.)/.exec(name)?.[0];
  return (
    base !== undefined && new RegExp(`^${word}\\s+${RegExp.escape(base)}(?![\\w$])`, "m").test(text)
  );
};

/** Whether it is a parameter or a local. @param by matches a declaration of the name `§`. */
export const isLocal = (name: string, fn: SyntaxNode, code: string, by: RegExp): boolean => {
  const parameters = childAt(fn, "parameters") ?? childAt(fn, "parameter") ?? fn;
  const head = parameters === fn ? "" : code.slice(0, parameters.end - fn.start);
  const word = `\\b${RegExp.escape(name)}(?![\\w$])`;
  return new RegExp(word).test(head) || new RegExp(by.source.replace("§", () => word)).test(code);
};

/** Whether the function declares a local variable of that name, in the style of C. */
const isShadowed = (name: string, code: string): boolean =>
  /^\w+$/.test(name) &&
  new RegExp(
    "(?:^|[;{}(,])\\s*(?!(?:return|else|throw|delete|goto|static)\\b)" +
      `(?:\\w[\\w<>[\\]:]*[\\s*&]+){1,3}${name}\\s*(?:=(?!=)|[;,)[:])`,
  ).test(code);

/** For languages in which `word`, such as `static`, precedes a variable that outlives calls. */
export const declaredBy =
  (word: RegExp): OutlivesCall =>
  (name, _fn, code, parsed) => {
    if (isShadowed(name, code)) return false;
    const last = /[\w$]+$/.exec(name)?.[0] ?? name;
    const text = parsed.code();
    return new RegExp(`(?:${word.source})[^;(){}\\n]*\\b${RegExp.escape(last)}\\b`, "m").test(text);
  };

const word = String.raw`[A-Za-z_][\w$]*`;
const fields = String.raw`(?:(?:\.|::|->)${word}){0,20}`;
/** The source of a pattern for a variable, a field or the first item of a list. */
export const variablePattern = String.raw`(?:(?<![\w$])[$@]{0,2}${word}${fields}(?:\[0\])?)`;

// Functions, their bodies and their error handlers, in any language.

/** Nodes that only hold statements. */
const holders = new Set(["body_statement", "statement_list"]);

/** The statements of a function; null if it is only declared, as in an interface. */
export function bodyOf(fn: SyntaxNode): readonly SyntaxNode[] | null {
  const body = childAt(fn, "body");
  if (body !== undefined) return statementsOf(body);
  // An empty body that ends with a keyword has no node.
  return fn.children.at(-1)?.type === "end" ? [] : null;
}

/** The statements of a block without comments. An expression is its own only statement. */
export function statementsOf(body: SyntaxNode): readonly SyntaxNode[] {
  if (!/block|body|compound_statement|statement_list|^then$/.test(body.type)) return [body];
  return partsOf(body).flatMap((part) => (holders.has(part.type) ? partsOf(part) : [part]));
}

/** The name of a function, with its class if the declaration names one; "" if it has none. */
export function functionNameOf(node: SyntaxNode, { text }: SyntaxTree): string {
  let named: SyntaxNode | undefined = childAt(node, "name") ?? childAt(node, "declarator");
  while (named && named.children.length > 0) {
    const inner = childAt(named, "name") ?? childAt(named, "declarator");
    if (inner === undefined) break;
    named = inner;
  }
  return textOf(named, text);
}

/** The block of a handler; undefined where Ruby leaves it out. */
export const handlerBodyOf = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "body") ?? node.children.find((child) => child.type === "block");

const nothing = /^(?:pass|\.\.\.|nil|null|continue;?|;)$/;
/** Forms that several languages share. */
const logs = new RegExp(
  "^(?:console|log|logger|logging|LOG|LOGGER|_logger|(?:this|self)\\.log(?:ger)?)\\b|" +
    "^(?:print|println|printf|puts|warn|pp)\\b\\s*[!( ]",
);

/**
 * True where every statement of a block does nothing, or nothing but log.
 * @param ownLogs the language's own logging statements.
 * @param also one more kind of statement that counts as nothing, as it is written.
 */
export function ignoresError(
  block: SyntaxNode | undefined,
  text: string,
  ownLogs: RegExp | undefined,
  also?: RegExp,
): boolean {
  const statements = block === undefined ? [] : statementsOf(block);
  return statements.every((statement) => {
    const said = textOf(statement, text).trim();
    if (nothing.test(said) || also?.test(said) === true) return true;
    const isLog = logs.test(said) || ownLogs?.test(said) === true;
    return isLog && !/\bexit\b|\bpanic\b|\bFatal/.test(said);
  });
}
