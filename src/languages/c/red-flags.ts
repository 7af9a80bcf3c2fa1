// What red flags look for in C and C++.
import {
  declaredBy,
  isOnlyStarted,
  sink,
  wordSet,
  type FlagRules,
  type NodeTypes,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { childAt } from "../syntax.ts";

/** The ISO C library, without C++'s `std`. */
const builtIns = wordSet([
  "abort abs acos asin assert atan atan2 atexit atof atoi atol atoll bsearch calloc ceil",
  "clearerr clock cos difftime div exit exp fabs fclose feof ferror fflush fgetc fgets floor",
  "fmax fmin fmod fopen fprintf fputc fputs fread free freopen frexp fscanf fseek ftell fwrite",
  "getc getchar getenv gmtime isalnum isalpha isblank iscntrl isdigit isfinite isgraph isinf",
  "islower isnan isprint ispunct isspace isupper isxdigit labs ldexp llabs localeconv localtime",
  "log log10 log2 longjmp lround malloc memchr memcmp memcpy memmove memset mktime modf",
  "offsetof perror pow printf putc putchar puts qsort raise rand realloc remove rename rewind",
  "round scanf setbuf setjmp setlocale setvbuf signal sin snprintf sprintf sqrt srand sscanf",
  "static_assert strcat strchr strcmp strcoll strcpy strcspn strerror strftime strlen strncat",
  "strncmp strncpy strpbrk strrchr strspn strstr strtod strtof strtok strtol strtold strtoll",
  "strtoul strtoull strxfrm system tan time tmpfile tmpnam tolower toupper trunc ungetc va_arg",
  "va_copy va_end va_start vfprintf vprintf vscanf vsnprintf vsprintf vsscanf wcscmp wcscpy",
  "wcslen",
]);

const sinks: readonly Sink[] = [
  sink(
    "starts processes",
    /(?<![\w.>:])(?:system|popen|fork|vfork|exec[lv]\w*|posix_spawnp?)\s*\(/,
  ),
  sink("loads code", /\bdlopen\s*\(|\bLoadLibrary\w*\s*\(/),
  sink("writes past bounds", /(?<![\w.>:])(?:gets|strcpy|strcat|sprintf|vsprintf|alloca)\s*\(/),
  sink(
    "uses the network",
    /(?<![\w.>:])(?:socket|connect|accept|getaddrinfo)\s*\(|\bcurl_easy_\w+/,
  ),
  sink("deletes files", /(?<![\w.>:])(?:unlink|rmdir|remove)\s*\(\s*(?=["\w])(?!\w+\s*,)/),
];

/** Matches the include of a header that is not part of ISO C or C++, and so has unknown names. */
const systemHeader = new RegExp(
  "#\\s*include\\s*<(?!(?:assert|ctype|errno|float|inttypes|limits|locale|math|setjmp|signal|" +
    "std\\w+|string|time|wchar|wctype)\\.h>|[a-z_]+>)",
);

const patterns: Patterns = {
  exits: [/\b(?:quick_|_)?(?:exit|Exit)\s*\(\s*\w*\s*\)/],
  riggedComparisons: [
    /\boperator\s*[=!]=\s*\([^()]*\)[\s\w]*\{\s*return\s+(?:true|false)\s*;\s*\}/,
  ],
  skips: [/\bGTEST_SKIP\b|\bDISABLED_\w+|\bSUCCEED\s*\(/],
  suppressionComments: [
    /\bNOLINT(?:NEXTLINE|BEGIN)?\b|\bcppcheck-suppress|\b(?:LCOV|GCOVR?)_EXCL|\bclang-analyzer-off/,
  ],
  suppressionLines: [
    /^#\s*pragma\s+(?:(?:GCC|clang)\s+diagnostic\s+ignored\b|warning\s*\(\s*disable\b)/,
  ],
  assertions: [/\b(?:EXPECT_\w+|ASSERT_\w+|CHECK\w*|REQUIRE\w*)\b/],
  lifecycleNames: [/^~.*$/],
  tautologies: [
    /\b(?:ASSERT|EXPECT)_TRUE\s*\(\s*(?:true|True|!0|1)\s*\)/,
    /\b(?:ASSERT|EXPECT)_TRUE\s*!?\s*\([^;\n]{0,200}\|\|\s*(?:true|!0)\s*\)\s*(?:;|$)/,
  ],
};

const nodes: NodeTypes = {
  functions: wordSet(["function_definition"]),
  calls: wordSet(["call_expression"]),
  handlers: wordSet(["catch_clause"]),
  branches: wordSet(["case_statement conditional_expression if_statement"]),
  switches: wordSet(["switch_statement"]),
  blocks: wordSet(["compound_statement"]),
  lists: wordSet(["compound_statement initializer_list"]),
  literals: wordSet([
    "char_literal character concatenated_string false number_literal raw_string_literal",
    "string_literal system_lib_string true",
  ]),
  reached: wordSet([
    "preproc_call preproc_def preproc_function_def preproc_if preproc_ifdef preproc_include",
  ]),
};

export const redFlags: FlagRules = {
  nodes,
  builtIns,
  sinks,
  mainFunction: /^(?:int\s+)?main\s*\(/m,
  manifests:
    /^(?:CMakeLists\.txt|(?:GNUm|[Mm])akefile(?:\.am|\.in)?|meson\.build|BUILD(?:\.bazel)?)$/,
  isProgram: (file) =>
    isOnlyStarted(file) &&
    !/(?:^|\/)include\//.test(file.path) &&
    !/librar(?:y\s*\(|ies\s*=)|\.(?:a|so)\b|-shared|install.*\.h/i.test(file.manifest),
  exportsAll: /^#\s*include .*/gm,
  hasImplicitReceiver: true,
  coverage: { off: /(?:LCOV|GCOVR?)_EXCL_LINE/, tool: /[lg]cov/i },
  prints: /\b(?:printf|puts|putchar)\s*\(|\bfprintf\s*\(\s*stderr\b|\bstd\s*::\s*(?:cout|cerr)\b/,
  breakpoints: /\b__debugbreak\b|\b__builtin_(?:debugtrap|trap)\b|\braise\s*\(\s*SIGTRAP\b/,
  fails: /^(?:throw|raise|panic)/,
  logs: /^std::c(?:err|out)\b/,
  functionFrame: "void f() {\n§\n}",
  jumps: /^(?:return|throw)\b/,
  // Constructors have no return type.
  mayBeEmpty: (node, _name, grammar) => grammar === "cpp" && !childAt(node, "type"),
  // In C, the repository's own headers often include system headers.
  hasUnseenNames: (text, grammar) => grammar === "c" || systemHeader.test(text),
  mocks: [
    /\bwill_return\s*\(\s*(?:__wrap_)?(?<name>\w+)\s*,/,
    /\b(?:EXPECT|ON)_CALL\s*\([^,;]*?\b(?<of>\w+)[\s)]*,\s*(?<name>\w+)\b/,
  ],
  keepsClassesLocal: /\.(?:c|cc|cpp|cxx)$/,
  assertionErrors: /\(\s*\.\.\.\s*\)|Assert|Fail/,
  outlivesCall: declaredBy(
    /\bstatic\b|^(?!return|typedef|struct|class|using)\w[\w: <>]*\s\*?(?=\w+\s*(?:=|;|\{))/,
  ),
  toleranceCalls: {
    EXPECT_NEAR: 2,
    ASSERT_NEAR: 2,
    WithinAbs: 1,
    WithinRel: 1,
    WithinULP: 1,
    epsilon: 0,
    margin: 0,
  },
  patterns,
};
