// The code behind a row, as a finding shows it.
import { expect, it } from "vitest";
import { pasteableRow } from "../../../src/core/comparison/row-code.ts";

const go = (row: string) => `import "a/b"\nfunc main() {\n\tn := 2\n\t${row}\n}`;
const goSetup = 'import "a/b"\nn := 2';
const js = 'import { f } from "./a.js";';

it.each([
  ["two", go('show("two", func() any { return values(b.F(n)) })'), goSetup, "b.F(n)"],
  ["b.F(n) + 1", go("show(func() any { return b.F(n) + 1 })"), goSetup, "b.F(n) + 1"],
  [
    'a "set"',
    go('show("a \\"set\\"", func() any { s := b.New(n); return values(s.Get("values(")) })'),
    goSetup,
    'func() any { s := b.New(n); return fmt.Sprint(s.Get("values(")) }()',
  ],
  ["is empty", 'use a::*;\nshow("is empty", || f(""));', "use a::*;", 'f("")'],
  ["f(…)", `${js}\nshow("f(…)", async () => f(")"));`, js, 'f(")")'],
  ["it #2", `${js}\nshow("it", () => f(1));\nshow("it", () => f(2));`, js, "f(2)"],
  ["{ return f(); }", `${js}\nshow(() => { return f(); });`, js, "(() => { return f(); })()"],
  ["f(1)", `${js}\nshow("f(1)", () => eval(show.compile("f(1)")));`, js, "f(1)"],
  ["a sum", "import a\nx = 1\nshow('a sum', lambda: a.N + x)", "import a\nx = 1", "a.N + x"],
  ["no text", 'require "a"\nshow("no text") { A.f("") }', 'require "a"', 'A.f("")'],
  ["no name", "make -s\nshow 'no name' 'sh greet'", "make -s", "sh greet"],
  ["sh greet", "show 'sh greet'", "", "sh greet"],
])("shows the row %j without the script's own functions", (label, script, setup, call) => {
  expect(pasteableRow(label, script)).toEqual({ setup, call });
});
