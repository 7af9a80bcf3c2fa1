// The names that a library's users can reach, listed and compared in the sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { comparePublicNames } from "../../../src/features/check/engine/public-names.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { contextOf, type Files } from "./contexts.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());

async function compare(base: Files, changed: Files) {
  const context = await contextOf(sandbox, base, changed);
  const { reachable, gone } = await comparePublicNames(context);
  expect(context.doubts).toEqual([]);
  const shown = gone.map(({ byRule, setup, call }) => `${byRule?.kind}: ${setup} ${call}`);
  return { reachable, gone, shown };
}

const manifest = (fields: object) => ({
  "package.json": JSON.stringify({ name: "shop", type: "module", ...fields }),
});
const main = 'regression: import * as shopModule from "shop";';
const total = "export function total() {}\n";

describe.skipIf(!isolates)(`the public names of JavaScript${needsBubblewrap}`, () => {
  const library = {
    ...manifest({ exports: { ".": "./src/index.js", "./tax": "./src/tax.js" } }),
    "src/index.js": `${total}export { Basket as Cart } from "./cart.js";\n`,
    "src/cart.js": "export class Basket { add() {} get size() { throw 1; } _sum() {} }\n",
    "src/tax.js": "export const rate = 2;\n",
    "src/helper.js": "export function round() {}\n",
  };

  it("sees no loss where a class replaces util.inherits", async () => {
    const old = 'import { inherits } from "node:util";\nexport function Cart() {}\n';
    const { shown } = await compare(
      { ...library, "src/index.js": `${old}inherits(Cart, Error);\n` },
      { "src/index.js": "export class Cart extends Error {}\n" },
    );
    expect(shown).toEqual([]);
  });

  it("shows a renamed export and a lost member, but no helper", async () => {
    const { reachable, gone, shown } = await compare(library, {
      "src/index.js": library["src/index.js"].replace("total", "sum"),
      "src/cart.js": "export class Basket {\n  add = () => {};\n}\n",
      "src/helper.js": null,
    });
    expect(shown).toEqual([
      `${main} "size" in shopModule.Cart.prototype`,
      `${main} typeof shopModule.total`,
    ]);
    expect(gone[1]).toMatchObject({ before: '"function"', after: '"undefined"' });
    expect([...(reachable ?? [])].sort().join(" ")).toBe(
      "Basket Basket.add Basket.size Cart Cart.add Cart.size add rate size total",
    );
  });

  it("shows an entry point that is no longer exported", async () => {
    const { gone } = await compare(library, manifest({ exports: "./src/index.js" }));
    expect(gone).toMatchObject([
      { call: "shopTaxModule", after: expect.stringContaining("./tax' is not defined") },
    ]);
  });

  it("follows a moved entry file only if the manifest does", async () => {
    const base = { ...manifest({ main: "lib/index.js" }), "lib/index.js": total };
    const moved = { "lib/index.js": null, "src/index.js": total };
    expect((await compare(base, moved)).shown).toEqual([`${main} shopModule`]);
    const followed = { ...moved, ...manifest({ main: "src/index.js" }) };
    expect((await compare(base, followed)).shown).toEqual([]);
  });

  it("does not take a demo with the package's name for the package", async () => {
    const base = { ...library, "app/package.json": '{ "name": "shop" }' };
    const changed = { "src/index.js": `${library["src/index.js"]}\nconst more = 1;` };
    expect((await compare(base, changed)).shown).toEqual([]);
  });

  it("reads TypeScript behind a build, without its private members", async () => {
    const source = (members: string) => ({ "src/cart.ts": `export class Cart { ${members} }` });
    const base = {
      ...manifest({ exports: { "./*": { types: "./dist/*.d.ts", default: "./dist/*.js" } } }),
      ...source("add(): void {} private sum() {} /** @internal */ static reset() {}"),
    };
    const { gone } = await compare(base, source(""));
    expect(gone.map(({ call }) => call)).toEqual(['"add" in shopCartModule.Cart.prototype']);
  });

  it("reads CommonJS", async () => {
    const base = {
      ...manifest({ type: "commonjs" }),
      "index.js": "module.exports = class { add() {} }; module.exports.total = () => {};",
    };
    expect((await compare(base, { "index.js": "module.exports = class {};" })).shown).toEqual([
      `${main} typeof shopModule.total`,
      `${main} "add" in shopModule.default.prototype`,
    ]);
  });

  it.each([{ private: true }, { scripts: { start: "node ." } }])(
    "are none with %j",
    async (more) => {
      const base = { ...manifest({ main: "index.js", ...more }), "index.js": total };
      expect(await compare(base, { "index.js": "" })).toMatchObject({ reachable: null, gone: [] });
    },
  );
});

describe.skipIf(!isolates)(`the public names of Python${needsBubblewrap}`, () => {
  const cart = "class Cart:\n  def add(self): pass\n  def _sum(self): pass\ndef helper(): pass\n";
  const internals = "def inner(): pass\nimport typing\nT = typing.TypeVar('T')\n";
  const library = {
    "pyproject.toml": '[project]\nname = "shop"\nversion = "1"\n',
    "src/shop/__init__.py": "from os.path import join\nfrom .cart import Cart\n",
    "src/shop/cart.py": cart + internals,
    "tests/test_cart.py": "from shop.cart import helper, T\n",
  };

  it("shows a lost member, and leaves a submodule's tested function to the reader", async () => {
    const { reachable, shown } = await compare(library, {
      "src/shop/__init__.py": "from .cart import Cart\n",
      "src/shop/cart.py": "class Cart: pass\n",
    });
    expect(shown).toEqual([
      'regression: import shop hasattr(shop.Cart, "add")',
      'difference: import shop.cart hasattr(shop.cart, "helper")',
    ]);
    expect(reachable).toEqual(new Set(["Cart", "add", "Cart.add", "helper"]));
  });

  it("accepts an old name that the module still answers to", async () => {
    const start = "from . import cart\ndef __getattr__(name): return getattr(cart, name)\n";
    expect((await compare(library, { "src/shop/__init__.py": start })).shown).toEqual([]);
  });

  it("shows a moved module of a package that exports nothing itself", async () => {
    const base = { ...library, "src/shop/__init__.py": "" };
    const { shown } = await compare(base, { "src/shop/cart.py": null, "src/shop/bag.py": cart });
    expect(shown).toEqual([
      'regression: import importlib importlib.import_module("shop.cart").__name__',
    ]);
  });

  it("blames no missing package on the change", async () => {
    expect((await compare(library, { "src/shop/__init__.py": "import absent" })).shown).toEqual([]);
  });

  it("are none in an application", async () => {
    const base = { "app/__init__.py": cart };
    expect(await compare(base, { "app/__init__.py": "" })).toMatchObject({ reachable: null });
  });

  it("are none in a Django application in a subfolder", async () => {
    const base = {
      "web/pyproject.toml": library["pyproject.toml"],
      "web/manage.py": "",
      "web/shop/__init__.py": cart,
    };
    expect(await compare(base, { "web/shop/__init__.py": "" })).toMatchObject({ reachable: null });
  });
});
