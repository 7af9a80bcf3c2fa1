// Runs JavaScript and TypeScript for verification: agents' scripts, documented examples, contracts,
// and varied calls. The programs that do this in the sandbox are in the folder `programs`.
import { openPrompts } from "../../core/text/templates.ts";
import {
  isSameEntry,
  parseStoredPath,
  textAt,
  withChanges,
  type Change,
  type Path,
  type Tree,
} from "../../core/tree.ts";
import { onlyStringArgument, stringContentOf } from "../modules.ts";
import {
  dedent,
  fencesIn,
  withRows,
  type ComparedChange,
  type Examples,
  type Harness,
  type Parser,
  type ProbeJob,
  type PropertyRunner,
  type Variation,
} from "../scripts.ts";
import { helperNode, superviseScript, withFiles } from "../supervisor.ts";
import {
  childAt,
  partsOf,
  someNode,
  textOf,
  visit,
  type SyntaxNode,
  type SyntaxTree,
} from "../syntax.ts";
import { isCode, isTest, packagesOf, resolveImport } from "./modules.ts";

const prompts = openPrompts("src/languages/javascript/scripts.yaml");

/** The shell words that start a program of the folder `programs`. */
export const javascriptProgram = (program: string): string =>
  `${helperNode} --no-warnings --max-old-space-size=512 ` +
  `.quorum-programs/javascript/${program}.cjs`;

const firstExport =
  /^(?:export (?:async )?(?:function|class) |(?:module\.)?exports\.)(?!default\b)([\w$]+)/mu;

/** A script runs as the body of a function, and its imports are bound only when they are used. */
export function javascriptHarness(path: Path, tree: Tree): Harness {
  const text = textAt(tree, path) ?? "";
  const name = firstExport.exec(text)?.[1];
  const whole = /^(?:export default|module\.exports =)/mu.test(text) ? "lib" : "* as lib";
  const from = JSON.stringify(`./${path.replace(/[?#%]/gu, encodeURIComponent)}`);
  const setupExample = `import ${name === undefined ? whole : `{ ${name} }`} from ${from};`;
  return {
    language: /\.[cm]?tsx?$/u.test(path) ? "TypeScript" : "JavaScript",
    setupExample,
    instructions: prompts("instructions", { setupExample }),
    job(on, script) {
      const job: ProbeJob = superviseScript(
        on,
        { ".quorum-script": script },
        javascriptProgram("show"),
      );
      return { ...job, programs: [...(job.programs ?? []), "javascript"] };
    },
    scriptOf: (setup, calls) =>
      [
        setup,
        ...calls
          .map((call) => JSON.stringify(call))
          .map((call) => `show(${call}, () => eval(show.compile(${call})));`),
      ].join("\n"),
  };
}

// Examples are code blocks, and `@example` in doc comments.

const languageTags = /^(?:[cm]?[jt]s|(?:java|type)script)$/u;

export const examples: Examples = {
  claims: (tag) => languageTags.test(tag),
  inComments: (source) =>
    [...source.matchAll(/^[ \t]*\/\*\*([^]*?)\*\//gmu)].flatMap(([, comment = ""]) =>
      comment
        .replace(/^[ \t]*\* ?/gmu, "")
        .split(/^\s*(?=@\w)/mu)
        .flatMap((part) => {
          const fenced = fencesIn(part);
          if (fenced.length === 0 && part.startsWith("@example")) {
            return [dedent(part.replace(/^@example *(?:<caption>.*)?/u, ""))];
          }
          return fenced
            .filter(({ tag }) => tag === "" || languageTags.test(tag))
            .map(({ code }) => code);
        }),
    ),
  scripted(example, harness, { path, names }) {
    const { script, stated } = withRows(example, (call) => `await ${harness.scriptOf("", [call])}`);
    // The example's own imports and declarations come later, and win.
    const imports = `import { ${names.join(", ")} } from ${JSON.stringify(`./${path}`)};`;
    return { script: `${imports}\n${script}`, stated };
  },
  unrunnable:
    /(?:Reference|Syntax)Error|SCRIPT_SYNTAX|Cannot find (?:module|package)|ENOENT|fetch failed/u,
};

// Contracts run as properties of fast-check.

export const properties: PropertyRunner = {
  library: "fast-check",
  programs: ["javascript"],
  program: javascriptProgram("contract"),
  module: () => ({}),
};

// The jobs that record the calls of tests, and vary them. Only the tests are rewritten for
// recording, so every call is an outermost one, and any runner and build works.

/** Outside the tree, where no tool measures its coverage. */
const recorder = "/tmp/quorum-record.cjs";
const fixtures = /(?:^|\/)_*(?:fixtures?|snapshots?|testdata|expected|mocks)_*\//u;

export const variation: Variation = {
  record(tests, { base, head }, syntax) {
    const packages = packagesOf(head);
    const changes = [...tests.tree].flatMap(([path, entry]): Change[] => {
      const parsed = isTest(path) && !fixtures.test(path) && parseFile(syntax, tests.tree, path);
      if (!parsed) return [];
      const insertions = watchCalls(parsed, (name) => resolveImport(head, packages, path, name));
      if (insertions.length === 0) return [];
      const header: Insertion = [
        partsOf(parsed.root).find(({ type }) => type !== "hash_bang_line")?.start ?? 0,
        "/* eslint-disable */ // @ts-nocheck\n",
      ];
      const footer = hookOf(path, !isSameEntry(base.get(path), head.get(path)));
      const content = insertAll(parsed.text, [header, ...insertions]) + footer;
      return [{ path, entry: { ...entry, content } }];
    });
    const command = [
      `cp .quorum-programs/javascript/record.cjs ${recorder}`,
      `(export NODE_OPTIONS="$NODE_OPTIONS --require ${recorder}"; ${tests.command}`,
      `); code=$?; ${helperNode} ${recorder}; exit $code`,
    ].join("\n");
    const programs = [...(tests.programs ?? []), "javascript"];
    return { ...tests, tree: withChanges(tests.tree, changes), command, programs };
  },

  vary(tree, change, outputs, limitMs, syntax) {
    const recorded = outputs.map((one) => /^@@quorum-javascript-calls (\S+)/mu.exec(one)?.[1]);
    if (!recorded.some(Boolean)) return null;
    const marked = [...change.lines].flatMap(([path, lines], index) => {
      const parsed = parseFile(syntax, tree, path);
      return parsed ? [[path, markBlocks(parsed, lines, index)]] : [];
    });
    const plan = {
      recorded,
      limitMs,
      marked,
      packages: packagesOf(change.head),
      ...wordsOf(change),
    };
    const base = [...change.base].flatMap(([name, entry]) => {
      const path = parseStoredPath(`.quorum-base/${name}`);
      return path === null || entry.mode === "160000" ? [] : [{ path, entry }];
    });
    return {
      tree: withFiles(withChanges(tree, base), { ".quorum-vary.json": JSON.stringify(plan) }),
      command: javascriptProgram("vary"),
      library: "fast-check",
      programs: ["javascript"],
    };
  },
};

function parseFile(syntax: Parser, tree: Tree, path: Path): SyntaxTree | null {
  const [language, text] = [syntax.languageOf(path), textAt(tree, path)];
  const parsed = isCode(path) && language && text ? syntax.parse(language, text) : null;
  return parsed?.errors.length === 0 ? parsed : null;
}

type Insertion = readonly [at: number, text: string];

function insertAll(text: string, insertions: readonly Insertion[]): string {
  const sorted = insertions.toSorted(([a], [b]) => a - b);
  const parts = sorted.map(([at, more], index) => more + text.slice(at, sorted[index + 1]?.[0]));
  return text.slice(0, sorted[0]?.[0]) + parts.join("");
}

/**
 * Defines `$quorum` at the end of a test file. It loads the recorder itself if a package script
 * replaced NODE_OPTIONS, and does nothing in a browser.
 */
const hookOf = (path: Path, isChanged: boolean): string => `
/* c8 ignore start */ /* istanbul ignore next */
function $quorum(value, origin) {
  try {
    var load = process.getBuiltinModule, file = "${recorder}";
    var watch = process.$quorum || (load ? load("module").createRequire(file) : require)(file);
    return watch(value, origin, ${JSON.stringify(path)}, ${isChanged});
  } catch (error) {
    return value;
  }
}
`;

type Resolve = (name: string) => Path | undefined;
/** A file, and the name of an export unless the whole module is meant. */
type Origin = readonly [file: Path, key?: string];

function importsOf({ root, text }: SyntaxTree, resolve: Resolve): ReadonlyMap<string, Origin> {
  const origins = new Map<string, Origin>();
  for (const statement of root.children.filter(({ type }) => type === "import_statement")) {
    const source = [statement, ...statement.children].flatMap(
      (one) => childAt(one, "source") ?? [],
    );
    const file = resolve(stringContentOf(source[0], text) ?? "?");
    visit(statement, (node, parent) => {
      if (!file || !parent || node.type !== "identifier") return;
      if (node.field === "name" && childAt(parent, "alias")) return;
      const key =
        parent.type === "import_clause" ? "default" : textOf(childAt(parent, "name"), text);
      origins.set(textOf(node, text), key ? [file, key] : [file]);
    });
  }
  return origins;
}

const calleeOf = (node: SyntaxNode) => childAt(node, "function") ?? childAt(node, "constructor");

/** The `a` of `(await a.b()).c`. */
function rootOf(node: SyntaxNode): SyntaxNode {
  const isWrapper = /^(?:parenthesized|await|non_null|as)_expression$/u.test(node.type);
  const inner = isWrapper ? partsOf(node)[0] : (childAt(node, "object") ?? calleeOf(node));
  return inner && !/^(?:import|super)$/u.test(inner.type) ? rootOf(inner) : node;
}

/** The variables that may hold something of the repository. Scopes are ignored. */
function holdersOf({ root, text }: SyntaxTree, isImported: (node: SyntaxNode) => boolean) {
  const names = new Set<string>();
  const isOwn = (node: SyntaxNode) =>
    isImported(node) || (/^(?:identifier|this)$/u.test(node.type) && names.has(textOf(node, text)));
  const spread = (node: SyntaxNode) => {
    if (!/^(?:variable_declarator|assignment_exp|for_in|function_decl)/u.test(node.type)) return;
    const target = childAt(node, "name") ?? childAt(node, "left");
    const value = childAt(node, "value") ?? childAt(node, "right") ?? childAt(node, "body");
    if (!target || !value || !someNode(value, isOwn)) return;
    visit(rootOf(target), (one) => void names.add(textOf(one, text)));
  };
  // The second pass finds what is used above its declaration.
  visit(root, spread);
  visit(root, spread);
  return isOwn;
}

/** `f(1)` becomes `$quorum(f)(1)`, `a.b(1)` becomes `$quorum(a).b(1)`, and imports are named. */
function watchCalls(parsed: SyntaxTree, resolve: Resolve): readonly Insertion[] {
  const { root, text } = parsed;
  const imports = importsOf(parsed, resolve);
  function originOf(node: SyntaxNode): Origin | undefined {
    if (node.type === "identifier") return imports.get(textOf(node, text));
    const [call = node, word] =
      node.type === "await_expression" ? [partsOf(node)[0], "import"] : [node, "require"];
    const file =
      textOf(calleeOf(call), text) === word && resolve(onlyStringArgument(call, text) ?? "?");
    return file ? [file] : undefined;
  }
  const isOwn = holdersOf(parsed, (node) => originOf(node) !== undefined);
  const [starts, ends]: [Insertion[], Insertion[]] = [[], []];
  const [watched, roots, constructed] = [new Set(), new Set(), new Set()];
  const wrap = (node: SyntaxNode, before: string, after: string) => {
    starts.push([node.start, before]);
    ends.push([node.end, after]);
  };
  visit(root, (node, parent) => {
    const callee = calleeOf(node);
    const name = textOf(callee, text);
    // Runners move these calls above the imports, and browsers get these callbacks as text.
    if (/^(?:jest|vi)\.(?:\w*[mM]ock\w*|hoisted)$|\.evaluate$/u.test(name)) return false;
    if (
      callee &&
      !/\?\.|\.#/u.test(name) &&
      (isOwn(rootOf(callee)) || /^require\(["']\./u.test(name))
    ) {
      watched.add(childAt(callee, "object") ?? callee);
      roots.add(rootOf(callee));
      if (node.type === "new_expression") constructed.add(callee);
    }
    if (constructed.has(node)) wrap(node, "(", ")");
    if (watched.has(node)) wrap(node, " $quorum(", ")");
    const origin = originOf(node);
    if (!origin || isTest(origin[0])) return true;
    // Elsewhere, an imported name may be a type or a constant enum.
    const isValue =
      /^(?:value|right)$/u.test(node.field ?? "") ||
      /^(?:arguments|array)$/u.test(parent?.type ?? "");
    if (isValue || roots.has(node) || node.type !== "identifier") {
      wrap(node, " $quorum(", `, ${JSON.stringify(origin)})`);
    }
    return true;
  });
  return [...ends.toReversed(), ...starts];
}

/** Each block reports that it ran. Its name starts with "+" if a line directly in it changed. */
function markBlocks({ root, text }: SyntaxTree, lines: readonly number[], file: number): string {
  const blocks: SyntaxNode[] = [];
  visit(root, (node) => void (node.type === "statement_block" && blocks.push(node)));
  const ends = [...`${text}\n`.matchAll(/\n/gu)].map(({ index }) => index);
  const blockAt = (at = -1) => blocks.findLast(({ start, end }) => start < at && at < end);
  const changed = new Set(lines.map((line) => blockAt(ends[line - 1])));
  const insertions = blocks.flatMap((block, index): Insertion[] => {
    const first = partsOf(block)[0];
    // These statements must stay first, or are in a namespace.
    if (!first || /^(?:["']|(?:super|export|interface|type)\b)/u.test(textOf(first, text)))
      return [];
    const name = `${changed.has(block) ? "+" : ""}${file}.${index}`;
    return [[first.start, `globalThis.$reached?.add("${name}");`]];
  });
  return insertAll(text, insertions);
}

/** What the texts of both sides say about the inputs that are worth trying. */
function wordsOf({ base, head }: ComparedChange) {
  const paths = [...new Set([...base.keys(), ...head.keys()])].filter(isCode);
  const sources = paths.filter((path) => !isTest(path));
  const linesOf = (tree: Tree, path: Path) => textAt(tree, path)?.split("\n") ?? [];
  const onlyIn = (tree: Tree, other: Tree, files: readonly Path[]) =>
    files
      .filter((path) => !isSameEntry(tree.get(path), other.get(path)))
      .flatMap((path) => {
        const known = new Set(linesOf(other, path));
        return linesOf(tree, path).filter(
          (line) => !known.has(line) && !/^\s*(?:\/[/*]|\*)/u.test(line),
        );
      })
      .join("\n");
  const added = onlyIn(head, base, sources);
  const old = sources.map((path) => textAt(base, path)).join("\n");
  const oldNames = new Set(old.replace(/^\s*(?:\/[/*]|\*).*/gmu, "").match(/[\w$]+/gu));
  return {
    diff: `${added}\n${onlyIn(base, head, sources)}`.slice(0, 100_000),
    newTests: onlyIn(head, base, paths.filter(isTest)).slice(0, 200_000),
    newNames: [...new Set(added.match(/[a-z_$][\w$]{2,}/giu))].filter((one) => !oldNames.has(one)),
    keywords: [...new Set((old + added).match(/(?<=["'])[a-z][\w-]+(?=["'])/giu))],
    unions: unionsIn(`${old}\n${added}`),
  };
}

/** The members of each type such as `"s" | "ms"` or `1 | 2`, as JSON. JSDoc counts too. */
function unionsIn(text: string): readonly (readonly string[])[] {
  const unions = new Map<number, string[]>();
  for (const found of text.matchAll(/(["'])([^"'\n]{0,60})\1|(?<![\w.])-?\d{1,15}\b/gu)) {
    const member = found[2] === undefined ? found[0] : JSON.stringify(found[2]);
    const before = text.slice(Math.max(0, found.index - 41), found.index);
    const gap = /\s{0,20}\|\s{0,20}$/u.exec(before);
    const previous = gap ? found.index - gap[0].length : -1;
    unions.set(found.index + found[0].length, [...(unions.get(previous) ?? []), member]);
    unions.delete(previous);
  }
  return [...unions.values()].filter(({ length }) => length > 1).slice(0, 2000);
}
