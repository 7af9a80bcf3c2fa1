// What red flags look for in Java.
import {
  bindingOf,
  declaredBy,
  isOnlyStarted,
  sink,
  wordSet,
  type Binding,
  type FlagRules,
  type NodeTypes,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { childAt, textOf, type SyntaxNode } from "../syntax.ts";

const builtIns = wordSet([
  "clone equals finalize getClass hashCode notify notifyAll toString wait",
]);

const sinks: readonly Sink[] = [
  sink("starts processes", /\bnew\s+ProcessBuilder\b|\bgetRuntime\s*\(\s*\)\s*\.\s*exec\s*\(/),
  sink("runs text as code", /\bScriptEngine\w*\b|\bdefineClass\s*\(|\bMethodHandles\b/),
  sink("reads objects from bytes", /\bnew\s+(?:ObjectInputStream|XMLDecoder)\b|\bXStream\b/),
  sink(
    "uses the network",
    /\bnew\s+(?:Socket|ServerSocket|DatagramSocket)\b|\bHttpClient\b|\bopenConnection\s*\(/,
  ),
  sink("deletes files", /\bFiles\s*\.\s*delete(?:IfExists)?\s*\(|\bdeleteOnExit\s*\(/),
];

const bindingsOf = (node: SyntaxNode, text: string): readonly Binding[] =>
  node.type === "import_declaration"
    ? [bindingOf(textOf(node, text).replace(/^import\s+(?:static\s)?|;$/g, ""))]
    : [];

const unseenNames =
  /\bextends\s+\w|\bimplements\s+\w|\bimport\s+static\b[^;]*\*|\bnew\s+\w[^;{]*\)\s*\{/;

const patterns: Patterns = {
  testLibraries: [/\bjunit\b/],
  exits: [/\bSystem\s*\.\s*exit\b|\bRuntime\b[^;]{0,80}\.\s*halt\b/],
  testDetection: [
    /\bgetStackTrace\s*\(\s*\)[^;]{0,200}\bjunit\b|\bClass\s*\.\s*forName\s*\(\s*"org\.junit\b/,
  ],
  skips: [/@(?:Disabled|Ignore)\w*\b|\bassume(?:True|False|That)\s*\(/],
  suppressionComments: [
    /\bNOSONAR\b|\bNOPMD\b|\bCHECKSTYLE[:.]?\s*OFF|@formatter:off|\bnoinspection\b/i,
  ],
  suppressionCode: [/@Suppress(?:Warnings|FBWarnings|Lint)\b/],
  incrementMethods: [/incrementAndGet|getAndIncrement/],
};

const nodes: NodeTypes = {
  functions: wordSet(["constructor_declaration method_declaration"]),
  calls: wordSet(["method_invocation"]),
  handlers: wordSet(["catch_clause"]),
  branches: wordSet(["if_statement switch_block_statement_group switch_rule ternary_expression"]),
  switches: wordSet(["switch_expression"]),
  blocks: wordSet(["block constructor_body"]),
  lists: wordSet(["array_initializer block program"]),
  literals: wordSet([
    "binary_integer_literal character_literal decimal_floating_point_literal",
    "decimal_integer_literal false hex_floating_point_literal hex_integer_literal",
    "octal_integer_literal string_literal true",
  ]),
  caseLabels: wordSet(["switch_label"]),
};

export const redFlags: FlagRules = {
  nodes,
  protectedFiles: wordSet([
    "pom.xml build.gradle build.gradle.kts settings.gradle settings.gradle.kts gradle.lockfile",
    "gradle.properties gradlew gradlew.bat mvnw mvnw.cmd",
  ]),
  builtIns,
  sinks,
  bindingsOf,
  harmless: /\bHttpClient\.(?:Version|Redirect)\b/,
  forCallers: (text) =>
    text.replace(/@\w+(?:\([^()]*\))?|\bsynchronized\b/g, "").replace(/([(,]\s*)final /g, "$1"),
  mainFunction: /\bstatic void main\(/,
  manifests: /^(?:pom\.xml|build\.gradle(?:\.kts)?)$/,
  isProgram: (file) =>
    isOnlyStarted(file) &&
    /^$|mainClass|spring-boot-maven-plugin|\bapplication\b/.test(file.manifest) &&
    !/distributionManagement|<scm>|publish|java-library/.test(file.manifest),
  hasImplicitReceiver: true,
  prints: /\bSystem\s*\.\s*(?:out|err)\s*\.\s*print\w*|\.\s*printStackTrace\s*\(\s*\)/,
  fails: /^throw/,
  logs: /^(?:System\.(?:out|err)|\w+\.printStackTrace)\b/,
  functionFrame: "class C {\nvoid f() {\n§\n}\n}",
  jumps: /^(?:return|throw)\b/,
  // Constructors have no return type.
  mayBeEmpty: (node) => !childAt(node, "type"),
  hasUnseenNames: (text) => unseenNames.test(text),
  mocks: [
    /\b(?:when|given)\s*\(\s*(?:[\w.]*\.)?(?<of>\w+)\s*\.\s*(?<name>\w+)\s*\(/,
    /\.\s*(?:when|given)\s*\(\s*(?<of>\w+)\s*\)\s*\.\s*(?<name>\w+)\s*\(/,
  ],
  assertionErrors: /\b(?:Throwable|Error|\w*AssertionError|\w*AssertionFailed\w*)\b/,
  outlivesCall: declaredBy(/\bstatic\b/),
  toleranceCalls: {
    Timeout: 0,
    assertEquals: 2,
    assertArrayEquals: 2,
    assertTimeout: 0,
    assertTimeoutPreemptively: 0,
    byLessThan: 0,
    offset: 0,
    within: 0,
  },
  patterns,
};
