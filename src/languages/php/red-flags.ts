// What red flags look for in PHP.
import {
  anyOf,
  bindingOf,
  isOnlyStarted,
  sink,
  wordSet,
  type Binding,
  type FlagRules,
  type NodeTypes,
  type OutlivesCall,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { textOf, type SyntaxNode } from "../syntax.ts";

/** Not a method, a variable or a declaration. */
const bare = String.raw`(?<![\w$]|->|::|function )`;
const callOf = (names: string): RegExp => new RegExp(String.raw`${bare}(?:${names})\s*\(`);

const sinks: readonly Sink[] = [
  sink("starts processes", callOf("exec|shell_exec|system|passthru|popen|proc_open|pcntl_exec")),
  sink("runs text as code", callOf("eval|create_function")),
  sink("reads objects from bytes", callOf("unserialize")),
  sink("uses the network", callOf("curl_init|p?fsockopen|socket_create|stream_socket_\\w+")),
  sink("deletes files", callOf("unlink|rmdir")),
];

/** Only `use function a as b` can give a built-in function another name. */
const bindingsOf = (node: SyntaxNode, text: string): readonly Binding[] =>
  node.type === "namespace_use_clause"
    ? [bindingOf(textOf(node, text).replace(/^function\s/, ""))]
    : [];

const outlivesCall: OutlivesCall = (name, _fn, code) =>
  new RegExp(`(?:\\b(?:static|global)\\s+(?:\\$[^;]*,\\s*)?|::)${RegExp.escape(name)}\\b`).test(
    code,
  );

const patterns: Patterns = {
  assertions: [/(?:\$this->|\b(?:self|static|Assert)::)(?:assert\w*|expect[A-Z]\w*|fail)\b/],
  skips: [/\bmarkTest(?:Skipped|Incomplete)\b/],
  testLibraries: [/\bPHPUnit\b/],
  testDetection: [
    /\bPHPUNIT_COMPOSER_INSTALL\b|\b__PHPUNIT_PHAR__\b|\brunningUnitTests\b/,
    /\bclass_exists\s*\(\s*["']?\\*PHPUnit\b/,
  ],
  suppressionComments: [
    /@(?:phpstan-ignore|psalm-suppress|codeCoverageIgnore)|\bphpcs:(?:ignore|disable)/,
  ],
  protectedNames: [/^\.?(?:phpunit|phpstan|psalm|phpcs)(?:\.dist)?\.(?:xml|neon)(?:\.dist)?$/],
};

const nodes: NodeTypes = {
  functions: wordSet(["function_definition method_declaration anonymous_function arrow_function"]),
  calls: wordSet([
    "function_call_expression member_call_expression nullsafe_member_call_expression",
    "scoped_call_expression",
  ]),
  handlers: wordSet(["catch_clause"]),
  branches: wordSet(["if_statement else_if_clause conditional_expression case_statement"]),
  switches: wordSet(["switch_statement"]),
  blocks: wordSet(["compound_statement colon_block"]),
  lists: wordSet(["program compound_statement colon_block array_creation_expression"]),
  literals: wordSet(["string encapsed_string heredoc nowdoc integer float boolean"]),
  anonymous: wordSet(["arrow_function"]),
};

export const redFlags: FlagRules = {
  nodes,
  thenField: "body",
  protectedFiles: wordSet(["composer.json composer.lock"]),
  // Global functions depend on the installed extensions, so no call is known to be undefined.
  builtIns: new Set(),
  hasUnseenNames: () => true,
  sinks,
  bindingsOf,
  manifests: /^composer\.json$/,
  isProgram: (file) =>
    file.manifest === "" ? isOnlyStarted(file) : /"type"\s*:\s*"project"/.test(file.manifest),
  exportsAll: /^(?:require|include)(?:_once)?\b.*/gm,
  // `echo` is how a page is written.
  prints: callOf("var_dump|print_r|debug_zval_dump|debug_print_backtrace|dump|dd"),
  breakpoints: callOf("xdebug_break"),
  logs: /^(?:echo|error_log|var_dump|Log::\w+|\$(?:this->)?log(?:ger)?)\b/,
  fails: /^(?:throw|die|exit|trigger_error)\b/,
  exits: anyOf([callOf("exit|die"), new RegExp(`${bare}(?:exit|die)\\s*;`)]),
  jumps: /^(?:return|throw)\b/,
  functionFrame: "<?php function f() {\n§\n}",
  mocks: [
    /(?<of>\$\w+)\s*(?:->expects\([^;]{0,60}?\)\s*)?->(?:method|shouldReceive)\(["'](?<name>\w+)/,
  ],
  assertionErrors: /\b(?:Throwable|(?:Runtime|ExpectationFailed)?Exception|Assertion\w*Error)\b/,
  outlivesCall,
  toleranceCalls: { assertEqualsWithDelta: 2 },
  patterns,
};
