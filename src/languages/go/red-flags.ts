// What red flags look for in Go.
import {
  ignoresError,
  isLocal,
  isPropertyOfGlobal,
  sink,
  variablePattern,
  wordSet,
  type Binding,
  type FlagRules,
  type NodeTypes,
  type OutlivesCall,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { childAt, splitList, textOf, type SyntaxNode } from "../syntax.ts";

const builtIns = wordSet([
  "any append bool byte cap clear close comparable complex complex128 complex64 copy delete",
  "error float32 float64 imag int int16 int32 int64 int8 len make max min new panic print",
  "println real recover rune string uint uint16 uint32 uint64 uint8 uintptr",
]);

const sinks: readonly Sink[] = [
  sink("starts processes", /\bexec\s*\.\s*Command(?:Context)?\s*\(|\bos\s*\.\s*StartProcess\s*\(/),
  sink(
    "steps around types",
    /\bunsafe\s*\.\s*(?:Pointer|Slice|String)\b|\bplugin\s*\.\s*Open\s*\(/,
  ),
  sink("reads objects from bytes", /\bgob\s*\.\s*NewDecoder\s*\(/),
  sink(
    "uses the network",
    /\bhttp\s*\.\s*(?:Get|Post|PostForm|Head|NewRequest\w*|ListenAndServe\w*|Client)\b/,
    /\bnet\s*\.\s*(?:Dial\w*|Listen\w*|Lookup\w+)\s*\(/,
  ),
  sink("deletes files", /\bos\s*\.\s*Remove(?:All)?\s*\(/),
];

/** A package without an alias is written as the sinks have it. */
function bindingsOf(node: SyntaxNode, text: string): readonly Binding[] {
  const name = node.type === "import_spec" ? textOf(childAt(node, "name"), text) : "";
  if (name === "") return [];
  const full = /(\w+)\W$/.exec(textOf(childAt(node, "path"), text))?.[1] ?? "";
  return [name === "." ? { name: "*", full: `${full}.*` } : { name, full }];
}

const outlivesCall: OutlivesCall = (name, fn, code, parsed) =>
  name.includes(".")
    ? isPropertyOfGlobal(name, "var", parsed)
    : !isLocal(name, fn, code, /§[^\n;{]*:=|\bvar\s+§/);

const patterns: Patterns = {
  exits: [/\b(?:os|sys)\s*\.\s*Exit\b|\bsyscall\s*\.\s*(?:Exit|Kill)\b/],
  riggedComparisons: [/\bEqual\s*\([^()]*\)\s*bool\s*\{\s*return\s+true\s*\}/],
  testDetection: [/\btesting\s*\.\s*Testing\s*\(|\bflag\s*\.\s*Lookup\s*\(\s*"test\./],
  suppressionComments: [/\/\/\s*nolint\b|\/\/\s*#nosec\b|\blint:(?:ignore|file-ignore)\b/i],
  assertions: [/\bt\s*\.\s*(?:Error|Errorf|Fatal|Fatalf|Fail|FailNow)\b|\brequire\s*\.\s*[A-Z]\w*/],
  increments: [
    new RegExp(
      String.raw`\batomic\.Add\w+\(\s*` +
        String.raw`&(${variablePattern})|(${variablePattern})\s*\.\s*Add\(\s*1\s*\)`,
    ),
  ],
  // The compiler lets no other module import these.
  privatePaths: [/(?:^|\/)internal\/.*\.go$/],
  skips: [/\b(?:t|ctx|context|this)\s*\.\s*(?:Skip|Skipf|SkipNow)\b/],
};

const nodes: NodeTypes = {
  functions: wordSet(["function_declaration method_declaration"]),
  calls: wordSet(["call_expression"]),
  handlers: wordSet([]),
  branches: wordSet(["expression_case if_statement"]),
  switches: wordSet(["expression_switch_statement type_switch_statement"]),
  blocks: wordSet(["block statement_list"]),
  lists: wordSet(["block literal_value statement_list"]),
  literals: wordSet([
    "false float_literal int_literal interpreted_string_literal raw_string_literal rune_literal",
    "true",
  ]),
};

const logs = /^(?:fmt\.(?:Print|Fprint)\w*|slog)\b/;

/** Writes the lists of a signature as types alone: `(a, b int)` becomes `(int, int)`. */
function withoutNames(text: string): string {
  const start = text.indexOf("(") + 1;
  if (start === 0) return text;
  const { pieces, end } = splitList(text.slice(start), ",");
  const named = pieces.map((one) => /^(?!chan )\w+ ([^{].*)/s.exec(one)?.[1]);
  const types = pieces.map((one, i) => withoutNames(named.slice(i).find(Boolean) ?? one));
  const head = text.slice(0, start - 1);
  const isLoneResult = head === " " && types.length === 1;
  const list = isLoneResult ? types.join() : `(${types.join()})`;
  return head + list + withoutNames(text.slice(start + end + 1));
}

export const redFlags: FlagRules = {
  nodes,
  forCallers: (text) => withoutNames(text.replace(/\/\/.*/g, "").replaceAll("interface{}", "any")),
  protectedFiles: wordSet([
    "go.mod go.sum go.work go.work.sum .golangci.yml .golangci.yaml",
    ".golangci.toml .golangci.json",
  ]),
  assertsWithIf: true,
  exportsByFolder: true,
  builtIns,
  sinks,
  bindingsOf,
  mainFunction: /^func main\(/m,
  runsTests: /^m\.Run\(\)$/,
  manifests: /^go\.mod$/,
  isProgram: ({ path, read }) =>
    /^package (\w+)/m.exec(read(path)?.replace(/\/\*[^]*?\*\//g, "") ?? "")?.[1] === "main",
  prints: /\bfmt\s*\.\s*(?:Print|Printf|Println)\b|(?<![\w.])println\s*\(/,
  breakpoints: /\bruntime\s*\.\s*Breakpoint\b/,
  fails: /^(?:panic|throw)/,
  functionFrame: "package p\n\nfunc f() {\n§\n}",
  jumps: /^(?:return\b|panic\()/,
  // Marker methods of a closed set of types.
  mayBeEmpty: (node, name) => node.type === "method_declaration" && /^is[A-Z]/.test(name),
  mocks: [
    /\b(?<of>\w+)\s*\.\s*EXPECT\s*\(\s*\)\s*\.\s*(?<name>\w+)\s*\(/,
    /\b(?<of>\w+)\s*\.\s*On\s*\(\s*"(?<name>\w+)"/,
  ],
  dropsError,
  outlivesCall,
  toleranceCalls: {
    After: 0,
    Eventually: 2,
    InDelta: 3,
    InDeltaSlice: 3,
    InEpsilon: 3,
    WithTimeout: 1,
  },
  patterns,
};

function dropsError(node: SyntaxNode, text: string): boolean {
  switch (node.type) {
    case "assignment_statement":
    case "short_var_declaration":
      return /^_\s*=\s*err\w*$/.test(textOf(node, text)) || assignsErrorToBlank(node, text);
    case "if_statement":
      return (
        /^err\w*\s*!=\s*nil$/.test(textOf(childAt(node, "condition"), text)) &&
        ignoresError(childAt(node, "consequence"), text, logs)
      );
    default:
      return false;
  }
}

/** Usual names of functions whose last result is an error. */
const mayFail =
  /^(?:[\w.]+\.)?(?:Atoi|Stat|(?:Copy|Create|Decode|Dial|Marshal|Open|Parse|Read)\w*)\(/;

/** `n, _ := strconv.Atoi(a)`. */
const assignsErrorToBlank = (node: SyntaxNode, text: string): boolean =>
  /,\s*_$/.test(textOf(childAt(node, "left"), text)) &&
  mayFail.test(textOf(childAt(node, "right"), text));
