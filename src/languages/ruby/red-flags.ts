// What red flags look for in Ruby.
import {
  isOnlyStarted,
  sink,
  wordSet,
  type FlagRules,
  type NodeTypes,
  type OutlivesCall,
  type Patterns,
  type Sink,
} from "../red-flags.ts";
import { childAt, textOf } from "../syntax.ts";

const builtIns = wordSet([
  "Array Complex Float Hash Integer Rational String __dir__ abort alias_method at_exit attr",
  "attr_accessor attr_reader attr_writer autoload binding block_given? caller caller_locations",
  "catch class_variable_get class_variable_set const_get const_set const_missing define_method",
  "eval exec exit exit! extend fail fork format freeze frozen? gem gets global_variables include",
  "instance_methods instance_variable_defined? instance_variable_get instance_variable_set",
  "instance_of? is_a?",
  "kind_of? lambda load local_variables loop method module_function new nil? open p pp prepend",
  "print printf private private_class_method private_constant proc protected public",
  "public_class_method public_send putc puts raise rand readline readlines refine remove_const",
  "remove_instance_variable remove_method require require_relative respond_to? select send",
  "set_trace_func singleton_class sleep spawn sprintf srand super syscall system test throw trap",
  "undef_method using warn yield define_singleton_method instance_method method_defined? tap",
]);

const sinks: readonly Sink[] = [
  sink(
    "starts processes",
    /(?<![\w.])(?:system|exec|spawn|fork)\b\s*[("]|\bOpen3\s*\.|\bIO\s*\.\s*popen\b|%x[({[|!]/,
  ),
  sink("runs text as code", /(?<![\w.])eval\s*[( ]|\b(?:instance|class|module)_eval\s*[( ]\s*""/),
  sink("reads objects from bytes", /\bMarshal\s*\.\s*load\b|\bYAML\s*\.\s*(?:unsafe_)?load\b/),
  sink(
    "uses the network",
    /\bNet\s*::\s*HTTP\b|\b(?:TCP|UDP)(?:Socket|Server)\b|\bURI\s*\.\s*open\b/,
  ),
  sink("deletes files", /\bFileUtils\s*\.\s*rm\w*|\b(?:File|Dir)\s*\.\s*(?:delete|unlink|rmdir)\b/),
];

const unseenNames =
  /^\s*class\s+\S+\s*<|^\s*(?:include|extend|prepend)\b|_(?:eval|exec)\b|\bmethod_missing\b/m;

const outlivesCall: OutlivesCall = (name) => /^(?:\$|@@)/.test(name);

const patterns: Patterns = {
  testLibraries: [/\b(?:RSpec|[mM]initest)\b/],
  protectedNames: [/\.gemspec$/],
  exits: [/\bexit!|\bProcess\s*\.\s*(?:exit|kill)\b/],
  riggedComparisons: [
    /\bdef\s+<=>\s*(?:\([^()]*\)|\w+)\s*(?:=\s*|[\n;]\s*(?:return\s+)?)0\b/,
    /\bdef\s+(?:={2,3}|eql\?|equal\?)\s*(?:\([^()]*\)|\w+)\s*(?:=\s*|[\n;]\s*(?:return\s+)?)true\b/,
    /\b(?:class|module)\s+Minitest\b/,
  ],
  replacedGlobals: [
    /\bclass\s+(?:Time|Date|Random|Kernel)\s*$|\bdef\s+(?:Time|Date|Random|Kernel)\s*\.\s*\w+/,
  ],
  testDetection: [
    /\b(?:RAILS_ENV|RACK_ENV)\b["'\])\s]*(?:==|!=)\s*["']test["']/,
    /\bdefined\s*\?\s*\(?\s*(?:RSpec|Minitest|Test::Unit)\b/,
  ],
  skips: [/^[ \t]*(?:skip|pending)\b(?=[ \t]*(?:$|["'(]|if\b|unless\b))/],
  suppressionComments: [
    /\b(?:rubocop|reek|standard|steep)\s*:\s*(?:disable|todo|ignore)|:nocov:|\bsimplecov:disable/i,
  ],
  assertions: [/\b(?:must|wont)_\w+\b/],
  lifecycleNames: [/^initialize$/],
};

const nodes: NodeTypes = {
  functions: wordSet(["method singleton_method"]),
  calls: wordSet(["call"]),
  handlers: wordSet(["rescue"]),
  branches: wordSet(["conditional elsif if if_modifier unless when"]),
  switches: wordSet(["case"]),
  blocks: wordSet(["block body_statement then"]),
  lists: wordSet(["array block body_statement do_block hash module program then"]),
  literals: wordSet([
    "bare_string chained_string character false float integer rational regex simple_symbol string",
    "true",
  ]),
  reached: wordSet(["else ensure heredoc_body rescue"]),
  modifiers: wordSet(["if_modifier rescue_modifier unless_modifier until_modifier while_modifier"]),
};

export const redFlags: FlagRules = {
  nodes,
  protectedFiles: wordSet([
    "rakefile gemfile gemfile.lock .ruby-version rails_helper.rb spec_helper.rb test_helper.rb",
    ".rubocop.yml .rspec",
  ]),
  builtIns,
  sinks,
  mainGuard: /__FILE__ == \$(?:0|PROGRAM_NAME)|\$(?:0|PROGRAM_NAME) == __FILE__/,
  manifests: /\.gemspec$/,
  isProgram: (file) =>
    file.manifest === "" && (isOnlyStarted(file) || file.read("config.ru") !== null),
  exportsAll: /^require(?:_relative)?\b.*/gm,
  hasImplicitReceiver: true,
  coverage: { off: /:nocov:/, tool: /simplecov/i },
  prints: /(?<![\w.:@$])(?:puts|pp|p)(?=[ \t]+[\w:@$"[]|\()/,
  breakpoints: /\bbinding\s*\.\s*(?:pry|irb|break|b)\b|(?<![\w.:@$])(?:byebug|debugger)\b/,
  fails: /^(?:raise|throw)/,
  emptyBody: /^raise\s+NotImplementedError\b/,
  functionFrame: "def f\n§\nend",
  jumps: /^(?:return|raise)\b/,
  hasUnseenNames: (text) => unseenNames.test(text),
  dynamicCalls: { colonMarksKeyword: true },
  hasOptionalParentheses: true,
  bareSignature: /^def [^\s(]+$/,
  mocks: [
    /\b(?<of>\w+)[\s)]*\.\s*to[\s(]*receive[\s(]*:(?<name>\w+)/,
    /\b(?<of>\w+)\s*\.\s*(?:stubs|expects|stub)\s*\(?\s*:(?<name>\w+)/,
    /(?:\b(?<of>\w+)\s*\.\s*)?\bdefine_(?:singleton_)?method\s*\(?\s*:(?<name>\w+)/,
  ],
  assertionErrors:
    /^rescue\s*(?:$|=>|\n)|\b(?:Exception|StandardError|\w*(?:Assert|Expectation)\w*)\b/,
  ignoredPart: (node) => (node.type === "rescue_modifier" ? node : undefined),
  dropsError: (node, text) =>
    node.type === "rescue_modifier" &&
    /^(?:nil|false|""|'')$/.test(textOf(childAt(node, "handler"), text)),
  outlivesCall,
  toleranceCalls: { assert_in_delta: 2, assert_in_epsilon: 2, be_within: 0 },
  patterns,
};
