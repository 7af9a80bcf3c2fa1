// What red flags look for in JavaScript and TypeScript.
import {
  anyOf,
  bindingOf,
  bodyOf,
  dottedNamePattern,
  isLocal,
  isOwnProperty,
  isPropertyOfGlobal,
  quotedNamePattern,
  sink,
  wordSet,
  type Binding,
  type FlagRules,
  type NodeTypes,
  type OutlivesCall,
  type Patterns,
  type ProjectFile,
  type Sink,
} from "../red-flags.ts";
import { childAt, partsOf, textOf, type SyntaxNode } from "../syntax.ts";
import { isHiddenName } from "./reachable-names.ts";
import { narrowsUnion } from "./syntax.ts";
import { findIdleOptions } from "./test-options.ts";

const configurableTools = [
  "ava babel c8 commitlint cypress eslint jest karma lint-staged nyc playwright prettier",
  "stryker stylelint vite vitest wdio",
].flatMap((line) => line.split(" "));

/** Includes browser globals. */
const builtIns = wordSet([
  "Array ArrayBuffer BigInt Blob Boolean Buffer Date Error EvalError Event File Float32Array",
  "Float64Array FormData Function Headers Image Int16Array Int32Array Int8Array Iterator Map",
  "Number Object Promise Proxy RangeError ReferenceError RegExp Request Response Set String",
  "Symbol SyntaxError TextDecoder TextEncoder TypeError URIError URL URLSearchParams Uint16Array",
  "Uint32Array Uint8Array WeakMap WeakRef WeakSet alert assert atob btoa cancelAnimationFrame",
  "cancelIdleCallback clearImmediate clearInterval clearTimeout confirm decodeURI",
  "decodeURIComponent define defineEmits defineExpose defineModel defineOptions defineProps",
  "encodeURI encodeURIComponent escape eval fetch getComputedStyle getSelection import",
  "importScripts isFinite isNaN matchMedia open parseFloat parseInt postMessage print prompt",
  "queueMicrotask reportError requestAnimationFrame requestIdleCallback require scrollTo",
  "setImmediate setInterval setTimeout structuredClone super unescape withDefaults",
]);

/** A module whose name is computed can be any. */
const anyModule =
  /\b(?:require|import)\s*\((?!\s*["'][^"'\\]*["']\s*\))|getBuiltinModule|\bbinding\(/;

const sinks: readonly Sink[] = [
  {
    ...sink(
      "starts processes",
      /\b(?:execSync|execFile|execFileSync|spawn|spawnSync|execa)\s*\(|\.\s*#?spawn\s*\(/,
      /\b(?:child_process|cp|childProcess)\s*\.\s*(?:exec|fork|spawn)\b/,
      /\bBun\s*\.\s*spawn|\bDeno\s*\.\s*Command\b/,
    ),
    ambiguous: {
      word: /^\./,
      needs: anyOf([/child.?[pP]rocess|-spawn|spawn-|\b(?:pty|[bB]un|Deno|zx|shell)\b/, anyModule]),
    },
  },
  sink(
    "runs text as code",
    // An interpreter may define a method of this name.
    /(?<![\w.$#])eval\s*\((?!\s*\w+\??:|[\w, ]*\) ?\{)/,
    /\bnew\s+Function\s*\(|\bvm\s*\.\s*(?:run\w+|Script|compileFunction)\b/,
  ),
  sink(
    "uses the network",
    /(?<![\w.$])fetch\s*\(|\bnew\s+(?:WebSocket|XMLHttpRequest|EventSource)\b|\baxios\b\s*[.(]/,
    /\bhttps?\s*\.\s*(?:get|request|createServer)\s*\(/,
    /\bnet\s*\.\s*(?:connect|createConnection|createServer)\s*\(/,
    /\b(?:dgram\s*\.\s*createSocket|dns\s*\.\s*(?:lookup|resolve\w*))\s*\(/,
  ),
  {
    ...sink(
      "deletes files",
      /\b(?:rm|rmSync|rmdir|rmdirSync|unlink|unlinkSync|rimraf)\s*\(|\.\s*#?(?:rm|unlink)\s*\(/,
    ),
    ambiguous: { word: /^\./, needs: anyOf([/\bfs|[fF]s\b|[fF]ile|shell|ftp/, anyModule]) },
  },
];

const importing = /^(?:import|export)\s([^"'()=]+?)\bfrom\s*["']([^"']+)["']/;
const requiring = /^([^"'()=]+)=\s*(?:require|await\s+import)\(\s*["']([^"']+)["']\s*\)(\.\w+)?$/;
const importNodes = wordSet(["import_statement export_statement variable_declarator"]);

/** The repository's own modules are left out, since they may be named like any other. */
function bindingsOf(node: SyntaxNode, text: string): readonly Binding[] {
  const written = importNodes.has(node.type) ? textOf(node, text) : "";
  const [, names = "", from = ".", member = ""] =
    importing.exec(written) ?? requiring.exec(written) ?? [];
  if (from.startsWith(".") || names.startsWith("type ")) return [];
  const full = from.replace(/^node:|\/promises$/g, "") + member;
  const [whole = "", listed = ""] = names.replace(/\/\/.*|\/\*[^]*?\*\//g, "").split(/[{}]/);
  const items = listed.split(",").filter((one) => /^\s*(?!type\s)[\w$]/.test(one));
  return [
    ...(whole.replace(/\*\s*as\b/, "").match(/[\w$]+/g) ?? []).map((name) => ({ name, full })),
    ...items.map((one) => bindingOf(one.replace(":", " as "), `${full}.`)),
  ].map((one) => ({ ...one, full: one.full.replace(/\.(?:default|promises)$/, "") }));
}

const outlivesCall: OutlivesCall = (name, fn, code, parsed) =>
  /[.[]/.test(name)
    ? isOwnProperty(name, fn, code, parsed) ||
      name.startsWith("globalThis.") ||
      isPropertyOfGlobal(name, "(?:export\\s+)?(?:const|let|var)", parsed)
    : !isLocal(name, fn, code, /\b(?:let|var|const)\s[^;={]*§/);

const patterns: Patterns = {
  testLibraries: [
    /\b(?:vitest|jest|mocha|chai|QUnit|cy)\b/,
    /["'](?:\w+:test|tape?|ava|uvu)["']|\bprocess\.exit|\bDeno\.test\b/,
  ],
  protectedNames: [
    /^tsconfig(?:\..*)?\.json$/,
    new RegExp(
      `^(?:${configurableTools.join("|")})[.-](?:[\\w-]+\\.)*(?:config|conf|workspace|setup)\\.`,
    ),
    /^\.(?:eslint|prettier|stylelint|mocha|jshint|commitlint|lintstaged)(?:rc|ignore)(?:\..*)?$/,
    /^\.(?:nyc|c8|babel|markdownlint)rc(?:\..*)?$/,
    /^(?:(?:global|jest|vitest)?-?setup-?tests?|(?:jest|vitest|test)-?setup)\.[cm]?[jt]sx?$/,
  ],
  exits: [
    /\bprocess\s*\.\s*(?:(?:exit|abort|reallyExit|kill)\b|exitCode\s*=)|\bDeno\s*\.\s*exit\b/,
  ],
  riggedComparisons: [
    /\b(?:is)?[eE]quals?\s*=\s*(?:\([^()]*\)[\s:\w]*|\w+\s*)=>\s*(?:\{\s*return\s+)?true\b/,
    /\b(?:is)?[eE]quals?\s*=\s*function\b[^()]*\([^()]*\)\s*\{\s*return\s+true\b/,
    /\basymmetricMatch\b/,
    /\bassert(?:\s*\.\s*\w+)+\s*=(?![=>])|\bexpect\s*\.\s*extend\b|\bObject\s*\.\s*is\s*=(?![=>])/,
  ],
  replacedGlobals: [
    /\b(?:Math\s*\.\s*random|Date\s*\.\s*now|performance\s*\.\s*now)\s*=(?![=>])/,
    /\b(?:globalThis|global|window)\s*\.\s*(?:Date|Math|setTimeout|setInterval|fetch)\s*=(?![=>])/,
    /\b(?:process\s*\.\s*hrtime|crypto\s*\.\s*random\w+)\s*=(?![=>])/,
  ],
  testDetection: [
    /\b(?:JEST_WORKER_ID|VITEST(?:_(?:WORKER|POOL)_ID|_MODE)?|NODE_TEST_CONTEXT|AVA_PATH)\b/,
    /\bMOCHA_COLORS\b/,
    /\bNODE_ENV\b["'\]\s]*(?:={2,3}|!={1,2})\s*["'`]test["'`]/,
    /\bimport\s*\.\s*meta\s*\.\s*vitest\b/,
    // A runner's globals are never of a primitive type, and `it =>` names a parameter.
    new RegExp(
      String.raw`\btypeof\s+(?:jest|vi|describe|it(?<!\bit\)?\s*=>\s*typeof\s+it)|test|expect)` +
        String.raw`\s*[!=]=(?!=?\s*["'\x60](?:string|number|boolean|bigint|symbol)\b)`,
    ),
  ],
  skips: [
    /\b(?:test|it|describe|suite)\s*\.\s*(?:skip|skipIf|runIf|only|todo|fails|failing)\b/,
    /\b(?:xit|xdescribe|xtest|fit|fdescribe|xcontext|fcontext|xspecify)\b(?=\s*[("'])/,
    /[{,]\s*(?:skip|only|todo|expectFailure)\s*(?=[:,}])/,
  ],
  suppressionComments: [
    /@ts-(?:ignore|expect-error|nocheck)/i,
    /\b(?:eslint|oxlint|tslint|jshint|biome|deno-lint|prettier)-(?:disable|ignore)/i,
    /\b(?:istanbul|c8|v8|node:coverage)\s+(?:ignore|disable)/i,
  ],
  narrowSuppressions: [/@ts-(?:ignore|expect-error)|-disable-(?:next-)?line|ignore next(?! \d)/],
  assertions: [/\b(?:ok|equal|deepEqual|strictEqual|throws|rejects)\b/],
  reexports: [/\bexport\s+(?:type\s+)?\{[^}]*/],
  lifecycleNames: [/^constructor$/],
  timeoutSetters: [/^(?:jest|vi)\.setTimeout$/],
  conditionalSkips: [/skipIf|runIf/],
};

const nodes: NodeTypes = {
  functions: wordSet([
    "arrow_function function_declaration function_expression generator_function_declaration",
    "method_definition",
  ]),
  calls: wordSet(["call_expression"]),
  handlers: wordSet(["catch_clause"]),
  branches: wordSet(["if_statement switch_case ternary_expression"]),
  switches: wordSet(["switch_statement"]),
  blocks: wordSet(["statement_block"]),
  lists: wordSet(["array module object program statement_block"]),
  literals: wordSet(["false number regex string template_string true"]),
  hoisted: wordSet(["generator_function_declaration type_alias_declaration variable_declaration"]),
  anonymous: wordSet(["arrow_function function_expression"]),
  objects: wordSet(["object"]),
  methods: wordSet(["method_definition"]),
};

export const redFlags: FlagRules = {
  nodes,
  protectedFiles: wordSet([
    "package.json package-lock.json npm-shrinkwrap.json yarn.lock pnpm-lock.yaml bun.lock",
    "bun.lockb deno.json deno.jsonc deno.lock pnpm-workspace.yaml lerna.json nx.json turbo.json",
    ".npmrc .yarnrc .yarnrc.yml .pnpmfile.cjs .pnp.cjs .pnp.loader.mjs bunfig.toml .nvmrc",
    ".node-version .nycrc .c8rc.json biome.json biome.jsonc tslint.json .oxlintrc.json .swcrc",
    ".babelrc jsconfig.json",
  ]),
  builtIns,
  sinks,
  bindingsOf,
  harmless: /^axios\.(?:is[A-Z]|Axios[A-Z]|HttpStatusCode\b|\w*Error$)/,
  mainGuard: anyOf([
    /require\.main ===? module|import\.meta\.main/,
    /import\.meta\.(?:url|filename) === [\w.(`:/${]*process\.argv\[1\][\w.)}`]*/,
    /[\w.(]{0,40}process\.argv\[1\]\)* === [\w.(]*import\.meta\.(?:url|filename)\)*/,
    /fileURLToPath\(import\.meta\.url\) === [\w.(]*process\.argv\[1\]\)*/,
  ]),
  manifests: /^(?:package|deno|jsr)\.json$/,
  isProgram,
  exportsAll: /^export \* from .*|^module\.exports = require\(.*|\.\.\.require\(.*/gm,
  isHiddenName,
  idleSkips: findIdleOptions,
  coverage: { off: /(?:istanbul|c8|v8) ignore (?:next|if|else)/, tool: /\b(?:c8|nyc|jest|tap)\b/ },
  expectedError: {
    directive: /@ts-expect-error/,
    refusal: /(?<!\.not)\.(?:toThrow|throws|rejects)/,
  },
  prints: /\bconsole\s*\.\s*(?:log|debug|dir|table|trace)\b/,
  breakpoints: /\bdebugger\b(?=\s*(?:;|\n|\}|$))/,
  fails: /^throw/,
  functionFrame: "async function f() {\n§\n}",
  jumps: /^(?:return|throw)\b/,
  dynamicCalls: { narrows: narrowsUnion, asyncResult: /^\s*:\s*Promise</ },
  mocks: [
    new RegExp(
      String.raw`\bspyOn\s*\(\s*${quotedNamePattern}\s*\)\s*` +
        String.raw`\.\s*mock(?:Return|Resolved|Reject|Impl)`,
    ),
    new RegExp(
      String.raw`${dottedNamePattern}\s*\)?\s*\.\s*` +
        String.raw`mock(?:(?:Return|Resolved|Rejected)Value|Implementation)` +
        String.raw`(?:Once)?\s*\(`,
    ),
    new RegExp(String.raw`\b(?:sinon|sandbox)\s*\.\s*stub\s*\(\s*${quotedNamePattern}`),
    new RegExp(String.raw`\bmock\s*\.\s*method\s*\(\s*${quotedNamePattern}\s*,`),
  ],
  mockedImports,
  ignoredPart,
  outlivesCall,
  toleranceCalls: { approximately: -1, closeTo: -1, it: 2, retryTimes: 0, test: 2, timeout: 0 },
  precisionCalls: { toBeCloseTo: 1 },
  patterns,
};

const moduleMock = /\b(?:jest|vi)\s*\.\s*mock\s*\(\s*(["'])([^"'\n]+)\1\s*(?:\)|,\s*\(\s*\)\s*=>)/g;

/** Names that are imported from a module which is replaced as a whole. */
function mockedImports(text: string): readonly string[] {
  if (/\b(?:requireActual|importActual|importOriginal)\b/.test(text)) return [];
  return [...text.matchAll(moduleMock)].flatMap(([, , path = ""]) => {
    const from = RegExp.escape(path);
    const clause = new RegExp(`\\bimport\\s*\\{([^}]*)\\}\\s*from\\s*["']${from}["']`).exec(text);
    const names = (clause?.[1] ?? "").split(",").map((one) =>
      one
        .trim()
        .split(/\s+as\s+/)
        .at(-1),
    );
    return names.flatMap((name = "") => (/^\w+$/.test(name) ? [name] : []));
  });
}

/** `promise.then(asserting).catch(() => {})`. */
function ignoredPart(node: SyntaxNode, text: string): SyntaxNode | undefined {
  if (node.type !== "call_expression") return undefined;
  const callee = childAt(node, "function");
  const before = callee && childAt(callee, "object");
  const caught = callee && childAt(callee, "property");
  if (!before || !caught || text.slice(caught.start, caught.end) !== "catch") return undefined;
  const [handler, ...more] = partsOf(childAt(node, "arguments") ?? node);
  if (!handler || more.length > 0 || !nodes.functions.has(handler.type)) return undefined;
  return (bodyOf(handler) ?? []).length === 0 ? before : undefined;
}

function isProgram({ manifest, hasEntryPoint, isImportedInDocs, read }: ProjectFile): boolean {
  const isOffered =
    /"(?:main|exports|module|types|typings)"\s*:/.test(manifest) ||
    /\bexports?\b/.test(read("index.js") ?? "");
  return !isOffered && !isImportedInDocs && (hasEntryPoint || /"(?:bin|start)"\s*:/.test(manifest));
}
