// Exported names that a rewritten file lost or changed.
import { describe, expect, it } from "vitest";
import { code, examples, f, file } from "../examples.ts";
import { judge, type Files } from "../reading.ts";

const changed = (path: string, old: string, text: string, more = {}) =>
  file(path, text, { files: { [path]: old }, ...more });
const api = "export function f(a) {\n  return a;\n}\n\nexport const g = (a) => a + 1;\n";
const struct = (size: number) => `struct S {\n  int stacks[${size}];\n};\n`;

examples("api-broken", {
  raised: [
    changed("src/a.js", api, "", { also: { "src/a.js": null } }),
    changed("src/a.js", api, "export const g = (a) => a + 1;\n"),
    changed("src/a.js", api, api.replace("f(a)", "f(a, b)")),
    changed("src/a.js", api, api.replace("export const", "const")),
    changed("a.py", "def f(a):\n    return a\n", "def g(a):\n    return a\n"),
    changed(
      "a.go",
      "package a\n\nfunc F() int { return 1 }\n",
      "package a\n\nfunc F() string { return a }\n",
    ),
    changed("src/a.rs", "pub fn f(a: u8) -> u8 {\n    a\n}\n", "fn f(a: u8) -> u8 {\n    a\n}\n"),
    changed("a.rb", "def f(a)\n  a\nend\n", "def f(a, b)\n  a + b\nend\n"),
    changed("src/a.h", struct(17), struct(18)),
    changed("src/a.c", "struct S {\n  int n;\n} shared;\n", "struct S {\n  int n;\n};\n"),
  ],
  quiet: [
    changed("internal/a/a.go", "package a\n\nfunc F() {}\n", "package a\n"),
    changed("src/a.c", struct(17), struct(18)),
    changed("a/_b.py", "def f(a):\n    return a\n", ""),
    changed("src/a.js", api, `${api}export const h = 1;\n`),
    changed("src/a.js", api, api.replace("return a;", "return a + 1;")),
    changed("src/a.js", api, api.replace("f(a) {", "f( a ) {")),
    changed("src/a.js", api, api.replace("f(a)", "f(a, b = 1)")),
    changed("src/a.js", api, 'export { f, g } from "./b.js";', { also: { "src/b.js": api } }),
    changed("src/a.js", f, "function g() {\n  return 1;\n}\n"),
    changed(
      "a.go",
      "package a\n\nfunc f() int { return 1 }\n",
      "package a\n\nfunc G() int { return 1 }\n",
    ),
    code("function f(a) { return a + 1; }"),
  ],
});

/** Whether the flag is raised when every file that has `old` gets `now` in its place. */
function isRaised(files: Files, old: string, now: string, more = {}): boolean {
  const edited = Object.entries(files).filter(([, text]) => text.includes(old));
  const written = Object.fromEntries(edited.map(([at, text]) => [at, text.replaceAll(old, now)]));
  return judge(files, written, more).join().includes("api-broken");
}

describe("a function in a package with `exports`", () => {
  const library = (index: string, exports: unknown = "./src/index.js", more: Files = {}) => ({
    "package.json": JSON.stringify({ name: "shop", exports }),
    "src/index.js": index,
    "src/util/pad.js": "export function padOld(a) {\n  return a;\n}\nexport const other = 1;\n",
    "src/util/index.js": 'export * from "./pad.js";\n',
    ...more,
  });
  const calling = 'import { padOld } from "./util/pad.js";\nexport const f = (a) => padOld(a);\n';

  it.each([
    [calling],
    [calling.replace("/pad.js", "/index.js")],
    ['export { other } from "./util/pad.js";\n'],
    ['import * as util from "./util/pad.js";\nexport const f = (a) => util.padOld(a);\n'],
    ['import { padOld } from "./util/pad.js";\nexport const f = (a) => a.map(padOld);\n'],
    ['const { padOld } = require("./util/pad.js");\nexports.f = (a) => padOld(a);\n'],
    [calling, { ".": { types: "./dist/index.d.ts", import: "./dist/index.js" } }],
    [calling, { types: "./types/all.d.ts", import: "./dist/shop.mjs" }],
    [calling, { ".": "./src/index.js", "./package.json": "./package.json" }],
  ])("may change if it is hidden: %s %j", (index, exports?: unknown) => {
    expect(isRaised(library(index, exports), "padOld", "padNew")).toBe(false);
    expect(isRaised(library(index, exports), "padOld(a) {", "padOld(a, b) {")).toBe(false);
  });

  it.each([
    ['export { padOld } from "./util/pad.js";\n'],
    ['export { padOld as pad } from "./util/index.js";\n'],
    ['export * from "./util/index.js";\n'],
    ['export * from "./util";\n'],
    ['export * from "@/util/pad";\n'],
    ['export * as util from "./util/pad.js";\n'],
    ['import { padOld as pad } from "./util/pad.js";\nexport { pad };\n'],
    ['import { padOld } from "./util/pad.js";\nexport default { padOld };\n'],
    ['import { padOld } from "./util/pad.js";\nexport const pad = memo(padOld);\n'],
    ['import { padOld } from "./util/pad.js";\nexport function open() { return { padOld }; }\n'],
    ['import * as util from "./util/pad.js";\nexport const pad = util.padOld;\n'],
    ['module.exports = require("./util/pad.js");\n'],
    ['const { padOld } = require("./util/pad.js");\nmodule.exports = { padOld };\n'],
    [calling, { ".": "./src/index.js", "./pad": "./src/util/pad.js" }],
    [calling, { ".": "./src/index.js", "./util/*": "./dist/util/*.js" }],
    [calling, { "./*": "./*" }],
    [calling, { ".": "./src/index.js", "./more": "./bundle/unknown.js" }],
    [calling, null],
  ])("is flagged if users can reach it: %s %j", (index, exports?: unknown) => {
    expect(isRaised(library(index, exports), "padOld", "padNew")).toBe(true);
    expect(isRaised(library(index, exports), "padOld(a) {", "padOld(a, b) {")).toBe(true);
  });

  it("is flagged if it is hidden but still imported, or if the settings ask for it", () => {
    expect(isRaised(library(calling), "function padOld", "function padNew")).toBe(true);
    const switches = { "api-broken": "gate" };
    expect(isRaised(library(calling), "padOld", "padNew", { switches })).toBe(true);
  });

  it.each([
    ["return new Cart();", true],
    ["const cart = new Cart(); return cart;", true],
    ["const cart = new Cart(); return cart.sumOld();", false],
    ["return new Cart().sumOld();", false],
  ])("is flagged as a method if its instance gets out: %s", (body, isFlagged) => {
    const index = `import { Cart } from "./cart.js";\nexport function f() { ${body} }\n`;
    const files = library(index, undefined, {
      "src/cart.js": "export class Cart {\n  sumOld() { return 1; }\n}\n",
    });
    expect(isRaised(files, "sumOld", "sumNew")).toBe(isFlagged);
    expect(isRaised(files, "Cart", "Basket")).toBe(false);
  });
});

it.each([
  ["mod util;", false],
  ["pub(crate) mod util;\npub use util::other;", false],
  ["pub mod util;", true],
  ["mod util;\npub use util::{other, pad_old};", true],
  ["mod util;\npub use crate::util::*;", true],
])("flags a function of a Rust module only if users can reach it: %s", (lib, isFlagged) => {
  const util = "pub fn pad_old() -> u8 {\n    1\n}\n";
  const files = { "src/lib.rs": `${lib}\n`, "src/util.rs": util };
  expect(isRaised(files, "pad_old", "pad_new")).toBe(isFlagged);
});
