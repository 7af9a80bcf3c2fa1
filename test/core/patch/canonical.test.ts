// Canonical forms by example: comments and layout count only where a program can observe them.
import { describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import type { ParsedText } from "../../../src/core/patch/syntax-port.ts";
import { canonicalOf, isBroken } from "../../../src/core/patch/vote-key.ts";
import type { Language } from "../../../src/languages/table.ts";

const syntax = await openSyntax();

type Pair = readonly [language: Language, what: string, a: string, b: string];

const formOf = (parsed: ParsedText): string => canonicalOf([parsed.root], parsed);

function form(language: Language, text: string): string {
  const parsed = syntax.parse(language, text);
  if (!parsed || isBroken(parsed.root)) throw new Error(`does not parse: ${text}`);
  return formOf(parsed);
}

const go = (body: string): string => `package p\nfunc f() {\n${body}\n}`;
const example = (body: string): string => `package p\nfunc ExampleF() {\ng()\n${body}\n}`;
const doctest = (words: string, code: string): string =>
  `/// ${words}\n/// \`\`\`\n/// ${code}\n/// \`\`\`\nfn f() {}`;

const one: readonly Pair[] = [
  ["tsx", "comments and semicolons", "f(1) // one", "/* two */ f( 1 );"],
  ["tsx", "commas at the end", "f({ c, },)", "f({c})"],
  ["tsx", "quotes", "f('a b')", 'f("a b")'],
  ["python", "comments and indents", "def f():\n  return 1 # one", "def f():\n    return 1\n"],
  ["python", "commas at the end", "f(a, b,)\nx = [1, 2,]", "f(a, b); x = [1, 2]"],
  ["python", "continued lines", "a = b + \\\n  c", "a = b + c"],
  ["go", "comments and line ends", go("a() // a\nb(1,\n)"), go("a(); b(1)")],
  ["rust", "comments", "/// a\nfn f() { /* b */ g() // c\n}", "fn f() { g() }"],
  ["rust", "words around an example", doctest("a", "f();"), doctest("b", "f();")],
  ["java", "comments", "class A { /* a */ int[] a = {1,}; // b\n }", "class A { int[] a = {1}; }"],
  ["c", "comments", "int a[] = {1, 2,}; /* a */ // b\n", "int a[] = {1, 2};"],
  ["ruby", "comments and line ends", "g # a\nif p then h end", "g; if p\n h\nend"],
  ["ruby", "parentheses of calls", "g 'a', 1", 'g("a", 1)'],
  ["php", "comments", "<?php /** a */ g(1,); # b\n", "<?php g(1);"],
];

const two: readonly Pair[] = [
  ["tsx", "local names", "function f(a) { return a }", "function f(b) { return b }"],
  ["tsx", "text of templates", "f(`a b${c}`)", "f(`a  b${c}`)"],
  ["tsx", "text of template types", "type A = `${B} ${C}`", "type A = `${B}${C}`"],
  ["tsx", "white space in JSX", "x = <p><a/> <b/></p>", "x = <p><a/><b/></p>"],
  ["tsx", "holes", "f([a,,b])", "f([a,b])"],
  ["tsx", "holes in patterns", "const [,a] = b", "const [a] = b"],
  ["tsx", "the parts of a loop", "for(a;;){}", "for(;a;){}"],
  ["tsx", "a line end after return", "function f() { return\na }", "function f() { return a }"],
  ["tsx", "comments for the bundler", "import(/* webpackChunkName: 'a' */ 'b')", "import('b')"],
  ["python", "indents", "if a:\n  b\n  c", "if a:\n  b\nc"],
  ["python", "tuples of one", "x = (1,)", "x = (1)"],
  ["python", "keys of one", "x[1,]", "x[1]"],
  ["python", "formats", "f'{x:>3}'", "f'{x: >3}'"],
  ["python", "doctests", 'def f():\n  """>>> 1"""', 'def f():\n  """>>> 2"""'],
  ["python", "encodings", "# coding: latin-1\nx", "x"],
  ["go", "directives", "//go:noinline\nfunc f() {}", "func f() {}"],
  ["go", "what an example prints", example("// Output: 1"), example("// Output: 2")],
  ["go", "code of cgo", 'package p\n// int a;\nimport "C"', 'package p\n// int b;\nimport "C"'],
  ["rust", "examples that are run", doctest("a", "f();"), doctest("a", "g();")],
  ["rust", "examples in a block", "/** ```\nf();\n``` */", "/** ```\ng();\n``` */"],
  ["rust", "values and statements", "fn f() { g() }", "fn f() { g(); }"],
  ["rust", "tuples of one", "fn f() { (p,) }", "fn f() { (p) }"],
  ["java", "characters and strings", "class A { C a = 'a'; }", 'class A { C a = "a"; }'],
  ["c", "blanks in a macro's strings", '#define A "a  b"\n', '#define A "a b"\n'],
  ["c", "a macro's parameters", "#define A(x) (x)\n", "#define A (x) (x)\n"],
  ["ruby", "super", "def f\nsuper\nend", "def f\nsuper()\nend"],
  ["ruby", "escapes", "g '\\n'", 'g "\\n"'],
  ["ruby", "substitutions", "g '#{a}'", 'g "#{a}"'],
  ["ruby", "blanks in symbols", 'g :"#{a} #{b}"', 'g :"#{a}#{b}"'],
  ["ruby", "frozen strings", "# frozen_string_literal: true\nx", "x"],
  ["ruby", "lines of texts", "g(<<~T)\n  a\n   b\nT\n", "g(<<~T)\n  a\n  b\nT\n"],
  ["php", "substitutions", "<?php g('$p');", '<?php g("$p");'],
  ["php", "skipped elements", "<?php [, $a] = $p;", "<?php [$a] = $p;"],
  ["php", "annotations", "<?php /** @test */ function f() {}", "<?php function f() {}"],
  ["php", "white space in templates", "<?php ?> a", "<?php ?>a"],
  ["php", "white space before the tag", " <?php g();", "<?php g();"],
];

describe("the canonical form", () => {
  it.each(one)("of %s ignores %s", (language, _what, a, b) => {
    expect(form(language, a)).toBe(form(language, b));
  });

  it.each(two)("of %s tells %s apart", (language, _what, a, b) => {
    expect(form(language, a)).not.toBe(form(language, b));
  });

  it("is the exact text where something cannot be read", () => {
    const [a, b] = ["f(a b", "f(a  b"].map((text) => syntax.parse("javascript", text));
    expect(a && b && formOf(a) === formOf(b)).toBe(false);
  });
});
