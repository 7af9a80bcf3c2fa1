// A rename that stops halfway, in a program whose names are nobody else's business.
import { expect, it } from "vitest";
import { judge, type Files } from "./reading.ts";

const program = {
  "package.json": '{"bin":"a"}',
  "run.py": 'if __name__ == "__main__":\n    pass\n',
  "config.ru": "",
  "composer.json": '{"type":"project"}',
  "src/main.rs": "fn main() {}\n",
  "M.java": "class M { static void main() {} }",
};
const homes: Files = {
  "src/money.js": "export function §(a) {\n  return a;\n}\n",
  "shop/money.py": "def §(a):\n    return a\n",
  "shop/_money.py": "class Money:\n    def §(self):\n        return 1\n",
  "internal/money/a.go": "package money\n\nfunc §() {}\n",
  "src/money.rs": "pub fn §() {}\n",
  "Money.java": "public class Money {\n  public static int §() { return 1; }\n}\n",
  "lib/money.rb": "module Money\n  def self.§ = 1\nend\n",
  "money.php": "<?php\nfunction §() { return 1; }\n",
};

function isHeld(home: string, name: string, text: string, more: Files = {}): boolean {
  const [code = "", user] = [homes[home], `app/page.${home.split(".").at(-1)}`];
  const files = { ...program, [home]: code.replace("§", name), [user]: text, ...more };
  return judge(files, { [home]: code.replace("§", "Other") }).includes("api-broken gate");
}

it.each([
  ["src/money.js", "show", 'import * as cash from "../src/money.js";\nf(`${cash.show(1)}`);\n'],
  ["src/money.js", "show", 'const cash = require("../src/money");\nlist.map(cash.show);\n'],
  [
    "src/money.js",
    "show",
    'const cash = await import("../src/money.js");\nconst { show } = cash;\n',
  ],
  ["src/money.js", "show", 'export { show as text } from "../src/money.js";\n'],
  ["src/money.js", "fmtMoney", 'import * as all from "../src/index.js";\nall.fmtMoney(1);\n'],
  ["shop/money.py", "show", "from shop import tax, money as cash\ncash.show(1)\n"],
  ["shop/money.py", "show", "from shop.money import *\nshow(1)\n"],
  ["shop/money.py", "_show", "import shop.money\nshop.money._show(1)\n"],
  ["shop/_money.py", "show", "from shop._money import Money\nMoney().show()\n"],
  [
    "internal/money/a.go",
    "Show",
    'package a\nimport m "x/internal/money"\nfunc f() { m.Show() }\n',
  ],
  ["src/money.rs", "show", "fn f() { crate::money::show() }\n"],
  ["Money.java", "show", "class P { int f() { return Money.show(); } }\n"],
  ["lib/money.rb", "show", "Money.show\n"],
  ["money.php", "fmt_money", "<?php\nfmt_money();\n"],
])("is held where %s loses %s, and a file has %j", (home, name, text) => {
  expect(isHeld(home, name, text)).toBe(true);
  expect(isHeld(home, name, text.replace(name, "Other"))).toBe(false);
});

it.each([
  ["parse", 'import * as money from "../src/money.js";\nJSON.parse(money.rate);\n'],
  ["fmtMoney", "// fmtMoney(1) was here.\nconst a = { fmtMoney: 1 };\n"],
  ["isEqual", 'import _, { isEqual } from "lodash";\nisEqual(_.isEqual(1));\n'],
  ["fmtMoney", "function fmtMoney() {}\nfmtMoney();\n"],
])("is not held for another %s: %j", (name, text) => {
  expect(isHeld("src/money.js", name, text)).toBe(false);
});

it("is held although another module has a function of that name", () => {
  const user = 'import * as money from "../src/money.js";\nmoney.fmtMoney(1);\n';
  const other = { "src/tax.js": "export const fmtMoney = () => 1;\n" };
  expect(isHeld("src/money.js", "fmtMoney", user, other)).toBe(true);
});

it("is not held where an import gives way to a global", () => {
  const [old, use] = ['const TextDecoder = require("util").TextDecoder;\n', "new TextDecoder();\n"];
  expect(judge({ ...program, "a.js": old + use }, { "a.js": use })).toEqual([]);
});
