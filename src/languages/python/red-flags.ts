// What red flags look for in Python.
import {
  anyOf,
  bindingOf,
  dottedNamePattern,
  isOwnProperty,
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
import { childAt, textOf, type SyntaxNode } from "../syntax.ts";
import { hasPlainFixtures } from "./fixtures.ts";

/** Includes those of Python 2. */
const builtIns = wordSet([
  "ArithmeticError AssertionError AttributeError BaseException BaseExceptionGroup",
  "BlockingIOError BrokenPipeError BufferError BytesWarning ChildProcessError",
  "ConnectionAbortedError ConnectionError ConnectionRefusedError ConnectionResetError",
  "DeprecationWarning EOFError EncodingWarning EnvironmentError Exception ExceptionGroup",
  "FileExistsError FileNotFoundError FloatingPointError FutureWarning GeneratorExit IOError",
  "ImportError ImportWarning IndentationError IndexError InterruptedError IsADirectoryError",
  "KeyError KeyboardInterrupt LookupError MemoryError ModuleNotFoundError NameError",
  "NotADirectoryError NotImplementedError OSError OverflowError PendingDeprecationWarning",
  "PermissionError ProcessLookupError RecursionError ReferenceError ResourceWarning",
  "RuntimeError RuntimeWarning StopAsyncIteration StopIteration SyntaxError SyntaxWarning",
  "SystemError SystemExit TabError TimeoutError TypeError UnboundLocalError UnicodeDecodeError",
  "UnicodeEncodeError UnicodeError UnicodeTranslateError UnicodeWarning UserWarning ValueError",
  "Warning ZeroDivisionError __build_class__ __import__ abs aiter all anext any ascii bin bool",
  "breakpoint bytearray bytes callable chr classmethod compile complex copyright credits",
  "delattr dict dir divmod enumerate eval exec exit filter float format frozenset getattr",
  "globals hasattr hash help hex id input int isinstance issubclass iter len license list",
  "locals map max memoryview min next object oct open ord pow print property quit range repr",
  "reversed round set setattr slice sorted staticmethod str sum super tuple type vars zip",
  "reveal_type unicode xrange raw_input long unichr basestring reduce",
]);

const sinks: readonly Sink[] = [
  sink(
    "starts processes",
    /\bsubprocess\s*\.\s*\w+\s*\(|\bos\s*\.\s*(?:system|popen|exec\w+|spawn\w+|fork)\s*\(/,
    /\b(?:Popen|check_output|check_call|create_subprocess_\w+)\s*\(/,
  ),
  sink("runs text as code", /(?<![\w.]|\bdef )(?:builtins\.)?(?:eval|exec|compile)\s*\(/),
  sink(
    "reads objects from bytes",
    /\b(?:pickle|cPickle|dill|marshal|jsonpickle)\s*\.\s*(?:loads?|Unpickler|decode)\s*\(/,
    /\bshelve\s*\.\s*open\s*\(/,
    /\byaml\s*\.\s*(?:load|load_all|unsafe_load|full_load)\s*\(/,
  ),
  sink(
    "uses the network",
    /\b(?:requests|httpx|aiohttp)\s*\.\s*(?!append|extend|pop|clear|items|values)\w+\s*\(/,
    /\burllib\s*\.\s*request\b|\burlopen\s*\(/,
    /\bsocket\s*\.\s*(?:socket|create_connection|create_server)\s*\(|\bhttp\s*\.\s*client\b/,
  ),
  sink(
    "deletes files",
    /\bshutil\s*\.\s*rmtree\s*\(|\bos\s*\.\s*(?:remove|unlink|rmdir|removedirs)\s*\(/,
  ),
];

const harmless = anyOf([
  /^(?:urllib\.request|http\.client|subprocess)\.(?:\w*(?:Error|Exception)|[A-Z_]+)$/,
  /^(?:requests|httpx|aiohttp)\.(?:\w*(?:Error|Exception|Timeout)|[A-Z_]+)$/,
  /^urllib\.request\.(?:parse_\w+|pathname2url|url2pathname|(?:un)?quote|url(?:parse|split|join))$/,
  /^urllib\.request\.(?:Request|getproxies)$/,
  /^http\.client\.(?:responses|parse_headers|HTTPMessage|HTTPResponse|IncompleteRead|InvalidURL)\b/,
  /^http\.client\.(?:BadStatusLine|RemoteDisconnected|LineTooLong)$/,
  /^subprocess\.(?:CompletedProcess|TimeoutExpired|list2cmdline)$/,
  /^(?:requests|httpx|aiohttp)\.(?:Request|(?:Client)?Response|Headers|QueryParams|codes)$/,
  /^(?:re|regex)\.compile$/,
]);

function bindingsOf(node: SyntaxNode, text: string): readonly Binding[] {
  const from = node.type === "import_from_statement" && childAt(node, "module_name");
  if (!from && node.type !== "import_statement") return [];
  return node.children
    .filter(({ field, type }) => field === "name" || type === "wildcard_import")
    .map((item) => {
      const written = textOf(item, text).replaceAll("\\", " ");
      if (from) return bindingOf(written, `${textOf(from, text)}.`);
      // `import a.b` binds only `a`.
      return bindingOf(item.type === "aliased_import" ? written : written.replace(/\..*/s, ""));
    });
}

const unseenNames = /^\s*from\s+\S+\s+import\s+\*/m;

const outlivesCall: OutlivesCall = (name, fn, code, parsed) => {
  const list = name.replace(/\[0\]$/, "");
  if (list !== name)
    return new RegExp(`\\b${RegExp.escape(list)}\\s*(?::[^=]*)?=\\s*\\[`).test(code);
  if (name.includes(".")) {
    return (
      /^(?:cls|self\.__class__|type\(self\))\./.test(name) || isOwnProperty(name, fn, code, parsed)
    );
  }
  const [said, first] = code.split(
    new RegExp(`\\b(?:global|nonlocal)\\b[^\\n]*\\b${RegExp.escape(name)}\\b`),
  );
  // A name that the function assigns before a nested function declares it nonlocal is local.
  return (
    first !== undefined &&
    !new RegExp(`^[ \\t]+${RegExp.escape(name)}\\s*=(?!=)`, "m").test(said ?? "")
  );
};

const patterns: Patterns = {
  testLibraries: [/\b(?:pytest|unittest|doctest)\b/],
  protectedNames: [/^(?:\w+[-_.])?requirements.*\.(?:txt|in)$|^constraints.*\.txt$/, /\.pth$/],
  exits: [/\b(?:os|sys)\s*\.\s*(?:_exit|exit|abort|kill)\b/],
  riggedComparisons: [
    /\bdef\s+__(?:eq|ne)__\s*\([^()]*\)[^:\n]*:\s*(?:""\s*)?return\s+(?:True|False)\b/,
    /\b__(?:eq|ne)__\s*=\s*lambda\b[^:\n]*:\s*(?:True|False)\b/,
    /\bTestCase\s*\.\s*\w+\s*=(?!=)/,
  ],
  replacedGlobals: [
    /\b(?:time|random|secrets)\s*\.\s*(?:time|monotonic|sleep|random|randint|choice)\s*=(?!=)/,
    /\bdatetime\s*\.\s*(?:now|utcnow|datetime)\s*=(?!=)|\buuid\s*\.\s*uuid4\s*=(?!=)/,
  ],
  testDetection: [
    /\bPYTEST_(?:CURRENT_TEST|VERSION|XDIST_WORKER)\b/,
    /["'](?:pytest|unittest|_pytest)["']\s*(?:not\s+)?in\s+sys\s*\.\s*modules\b/,
  ],
  skips: [
    /\b(?:pytest\s*\.\s*)?mark\s*\.\s*(?:skip|skipif|xfail)\b|\bpytest\s*\.\s*(?:skip|xfail)\b/,
    /@\s*(?:unittest\s*\.\s*)?(?:skip|skipIf|skipUnless|expectedFailure)\b|\bSkipTest\b/,
    /\bself\s*\.\s*skipTest\b|\bimportorskip\b/,
  ],
  suppressionComments: [
    /#\s*(?:type|pyright|pyre|pytype|ruff|flake8|mypy|nosec|bandit)\s*:\s*(?:ignore|disable|noqa)/i,
    /#\s*(?:noqa|nosec)\b|\bpylint\s*:\s*disable|\bpragma\s*:\s*no\s*(?:cover|branch)/i,
  ],
  narrowSuppressions: [/\S {1,8}# ?(?:pragma|noqa|type:)/],
  privatePaths: [/(?:^|\/)_[^_/][^/]*\.py$/],
  reexports: [/^from \S+ import (?:\([^)]*|.*)/],
  abstractMarkers: [/\b(?:overload|Protocol|ABC)\b/],
  tautologies: [/\bassert\b[^\n]{0,200}\bor[ \t]+True\b/],
  conditionalSkips: [/skip[iI]f|skipUnless|importorskip/],
};

const nodes: NodeTypes = {
  functions: wordSet(["function_definition"]),
  calls: wordSet(["call"]),
  handlers: wordSet(["except_clause"]),
  branches: wordSet(["case_clause conditional_expression elif_clause if_statement"]),
  switches: wordSet(["match_statement"]),
  blocks: wordSet(["block"]),
  lists: wordSet(["block dictionary list module set tuple"]),
  literals: wordSet(["concatenated_string false float integer string true"]),
  resultFirst: wordSet(["conditional_expression"]),
  caseLabels: wordSet(["case_pattern"]),
  comparisons: wordSet(["comparison_operator"]),
};

export const redFlags: FlagRules = {
  nodes,
  protectedFiles: wordSet([
    "pyproject.toml poetry.lock pipfile pipfile.lock uv.lock pdm.lock setup.py setup.cfg",
    "environment.yml conda-lock.yml pip.conf .python-version conftest.py sitecustomize.py",
    "usercustomize.py pytest.ini tox.ini noxfile.py .coveragerc mypy.ini .mypy.ini ruff.toml",
    ".ruff.toml .flake8 .pylintrc pyrightconfig.json .pytest.ini pytest.toml .pytest.toml",
  ]),
  builtIns,
  sinks,
  bindingsOf,
  harmless,
  caughtExits: /^sys\s*\.\s*exit$/,
  mainGuard: /__name__ *== *["']__main__["']/,
  runsTests: /^(?:pytest|unittest)\.main\((?:\[__file__(?:, "-[vq]+")?\])?\)$/,
  manifests: /^(?:pyproject\.toml|setup\.(?:py|cfg))$/,
  isProgram,
  hasPlainFixtures,
  exportsAll: /^from \S+ import \*/gm,
  coverage: { off: /#\s*pragma: no ?(?:cover|branch)/, tool: /[-_]cov|slipcover/ },
  prints: /(?<![\w.])(?:pprint|print)\s*\(/,
  breakpoints: /(?<![\w.])breakpoint\s*\(\s*\)|\b(?:i?pdb|pudb)\s*\.\s*set_trace\b/,
  fails: /^raise/,
  emptyBody: /^(?:pass|\.\.\.)$|^raise\s+NotImplementedError\b/,
  logs: /^warnings\b/,
  functionFrame: "def f():\n§",
  jumps: /^(?:return|raise)\b/,
  // It makes the function a generator.
  neededDeadCode: /^yield\b[^\n]*$/,
  hasUnseenNames: (text) => unseenNames.test(text),
  dynamicCalls: { byAnyName: true },
  mocks: [
    /\b(?:patch|setattr)\s*\(\s*["'](?:[\w.]*\.)?(?<of>\w+)\.(?<name>\w+)["']/,
    new RegExp(String.raw`\b(?:patch\s*\.\s*object|setattr)\s*\(\s*${quotedNamePattern}`),
    /\b(?<of>\w+)\s*\.\s*(?<name>\w+)\s*=\s*(?:mock\s*\.\s*)?(?:Magic|Async)?Mock\s*\(/,
    new RegExp(String.raw`${dottedNamePattern}\s*\.\s*(?:return_value|side_effect)\s*=(?!=)`),
  ],
  assertionErrors: /^except\s*:|\b(?:AssertionError|(?:Base)?Exception)\b/,
  ignoredPart,
  outlivesCall,
  toleranceCalls: { assert_allclose: 2 },
  precisionCalls: { assertAlmostEqual: 2, assert_almost_equal: 2 },
  patterns,
};

const suppresses = /^(?:contextlib\s*\.\s*)?suppress\s*\([^()]*\b(?:\w*Exception|AssertionError)\b/;

function ignoredPart(node: SyntaxNode, text: string): SyntaxNode | undefined {
  if (node.type !== "with_statement") return undefined;
  const items = node.children.find((child) => child.type === "with_clause");
  return suppresses.test(textOf(items, text)) ? childAt(node, "body") : undefined;
}

function isProgram({
  path,
  manifest,
  hasEntryPoint,
  isImportedInDocs,
  read,
}: ProjectFile): boolean {
  const hasCommands = /^\[(?:project|tool\.poetry)\.scripts\]|console_scripts/m.test(manifest);
  if (isImportedInDocs || !(hasEntryPoint || hasCommands)) return false;
  if (!/^\[(?:project|build-system|metadata|tool\.poetry)\]|\bsetup\(/m.test(manifest)) return true;
  // What can be installed is also a library if its top module offers anything.
  const top = /^(?:src\/|lib\/)?[^/]+/.exec(path)?.[0];
  const offered = read(`${top}/__init__.py`);
  if (offered === null) return top === path && /^if __name__/m.test(read(path) ?? "");
  return !/^\s*(?:from \S+ import (?!annotations|_*version|main$)|def |class )/m.test(offered);
}
