// Rows that a reader can paste, the lines that other rows need, and calls of code that is new.
import { expect, it } from "vitest";
import {
  callKey,
  callsNewCode,
  isCode,
  openNewOptions,
  setupFor,
  wholeSetupFor,
} from "../../../src/core/comparison/pasteable-calls.ts";
import { treeOf } from "../patch/trees.ts";

it.each([
  ['withBase("/a b", "/a")', true],
  ['await new Parser("two words").parse() #2', true],
  ['{ const x = f("b"); return x.size; }', true],
  ["x = Table(); x.add(1); x.size", true],
  ["[f(n) for n in (1, 2)]", true],
  ['Map([]string{"a"}, func(s string) int { return 1 })', true],
  ["lib.VERSION", true],
  ["empty", false],
  ["two spaces (trimmed)", false],
  ["round(2.5) with ties", false],
  ['[withBase, withoutBase] of "/admin", base "/a"', false],
  ["order of a slow save and the report's end", false],
])("takes %s for code: %s", (label, code) => {
  expect(isCode(label)).toBe(code);
});

const javascript = `import { groupBy } from "./src/index.js";
import * as lib from "./src/index.js";
// The people of a table.
const people = lib.makeTable([
  "unused",
]);
const unused = 1;
people.add("Ada");
function groups(column) {
  return groupBy(people, column);
}
show(() => groups("a"));
show(() => groupBy([], "people").groups);
people.add("later");
show("an empty table", () => {
  return groupBy([], unused);
});`;

const python = `from tabulate import tabulate
def put(*rows):
    table = [list(rows)]

    return tabulate(table)
rows = [1, 2]  # two cells
show(lambda: put(1))
show(lambda: tabulate(rows))`;

const go = `import p "example.com/p"
func main() {
\tout := p.New()
\tput := func(s string) string {
\t\treturn out.Put(s)
\t}
\tshow(\`put("a")\`, func() any { return put("a") })
}`;

it.each([
  [
    'groups("a")',
    javascript,
    [
      'import * as lib from "./src/index.js";',
      'const people = lib.makeTable([\n  "unused",\n]);',
      'people.add("Ada");',
      "function groups(column) {\n  return groupBy(people, column);\n}",
    ],
  ],
  ['groupBy([], "people").groups', javascript, []],
  [
    "an empty table",
    javascript,
    ["const unused = 1;", 'show("an empty table", () => {\n  return groupBy([], unused);\n});'],
  ],
  ["people in a loop", javascript, []],
  ["put(1)", python, ["def put(*rows):\n    table = [list(rows)]\n\n    return tabulate(table)"]],
  ["tabulate(rows)", python, ["rows = [1, 2]"]],
  ['put("a")', go, ["out := p.New()", "put := func(s string) string {\n\treturn out.Put(s)\n}"]],
])("finds what %s needs", (label, script, setup) => {
  expect(setupFor(label, script)).toEqual(setup);
});

it("takes spellings of one call for the same, and spaces in a string for a difference", () => {
  expect(callKey("f( 'a b',1 ) #2")).toBe(callKey('f("a b", 1)'));
  expect(callKey('f("a b")')).not.toBe(callKey('f("ab")'));
});

it.each([
  ["Omit(1)", "does not compile: undefined: p.Omit", true],
  ["omit(1)", "throws NameError: name 'omit' is not defined", true],
  ["Table().omit(1)", "throws AttributeError: 'Table' object has no attribute 'omit'", true],
  ["f(omit=1)", "throws TypeError: f() got an unexpected keyword argument 'omit'", true],
  ["new Table().omit(1)", "throws TypeError: (intermediate value).omit is not a function", true],
  ["Lib.omit(1)", "throws NoMethodError: undefined method `omit' for Lib:Module", true],
  ["f(1)", "throws Error: Cannot find module './src/pick.js'", true],
  ["f(1)", "throws Error: Cannot find module '/w/src/pick.js' imported from /w/p.mjs", true],
  ["f(1)", "throws Error: Cannot find module './src/mistyped.js'", false],
  ['f("omit")', "throws TypeError: cell.omit is not a function", false],
  ["f(None).strip()", "throws AttributeError: 'NoneType' object has no attribute 'strip'", false],
  ["omit(1)", '"omit is not a function"', false],
])("%s, which gives %s today, calls new code: %s", (call, today, isNew) => {
  expect(callsNewCode(call, today, "+++ b/src/pick.js\n+def omit(x):\n x.strip()")).toBe(isNew);
});

const shell = String.raw`# The user's file.
cat >in <<'END'
it's
END
show 'tool '\''a b'\'''
show 'no input' 'tool </dev/null'
show_java "$(java_classpath)" 'import a.B;' \
  'B.f(1)' "B.f(\"x\")"
serve 8000 'node a.js'; show 'curl localhost:8000'
show 'curl -d a localhost:8000'
show 'curl localhost:8000'`;

it.each([
  ["tool 'a b'", []],
  ["no input", ["tool </dev/null"]],
  ['B.f("x")', ["import a.B;"]],
  ["curl localhost:8000", ["node a.js &"]],
  ["curl localhost:8000 #2", ["node a.js &", "curl localhost:8000", "curl -d a localhost:8000"]],
])("gives what repeats the shell row %s", (label, setup) => {
  expect(setupFor(label, shell)).toEqual(["cat >in <<'END'\nit's\nEND", ...setup]);
});

it("gives a row that runs by itself the imports that it uses, and no others", () => {
  const needed = ["from sizes import label", "import math", "big = math.inf"];
  const script = ["import os", ...needed, "show(lambda: label(big))"].join("\n");
  expect(wholeSetupFor("label(big)", script)).toEqual(needed);
});

it("keeps the line that takes a call's function out of an object", () => {
  const needed = ['import * as lib from "./a.js";', "const { format, parse } = lib;"];
  const script = [...needed, "show(() => parse(1));"].join("\n");
  expect(wholeSetupFor("parse(1)", script)).toEqual(needed);
});

it.each([
  ["new Finder(list, { wordMatch: 'all' }).find('a')", "wordMatch"],
  ['find({"wordMatch": "all"})', "wordMatch"],
  ["find(list, wordMatch=True)", "wordMatch"],
  ["find --every-word a", "--every-word"],
  ["load('wordMatch = 1')", "wordMatch"],
  ["find(list, mailto=True)", "mailto"],
  ["find('mailto:bob')", undefined],
  ["find mailto:bob", undefined],
  ["const wordMatch = 1;", undefined],
  ["find('wordMatch')", undefined],
  ["find({ limit: 1 })", undefined],
  ["find({ total: 1 })", undefined],
  ["find({ planned: 1 })", undefined],
])("finds the option that a change introduces in %s", (call, option) => {
  const base = treeOf({ "a.js": "use(limit, wordMatches);", "README.md": "wordMatch is to come" });
  const description = "Add `wordMatch`, mailto and `--every-word`, keep `limit`; `planned` later.";
  const diff = ' use(planned);\n+use(limit, wordMatch, mailto, total, "--every-word"); // planned';
  expect(openNewOptions(base, description, diff)(call)).toBe(option);
});

it("shows the helper that a function of one line calls", () => {
  const helpers = ["def run(s): return [s]", "def first(s): return run(s)[0]"];
  expect(setupFor("first(1)", `${helpers.join("\n")}\nshow(lambda: first(1))`)).toEqual(helpers);
});
