// Excerpts show what a brief names: verbatim, once, and within their size.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { excerpts, refPath, signatures, testExcerpts } from "../../../src/core/context/excerpts.ts";
import { files, pythonTest, shop, tableTest, total } from "./shop.ts";

it("reads the path of a reference", () => {
  const refs = ["a.js", "a.js#A.#b", "a.js 1-8", "../a.js"];
  expect(refs.map(refPath)).toEqual(["a.js", "a.js", "a.js", null]);
});

it("shows a member with imports and what it calls, and says what is new", () => {
  const text = excerpts(["src/cart.js#total", "src/new.js"], shop, "", 2000);
  for (const part of [total, "import {\n  roundCents,\n}", "n + 0.5", "src/new.js is a new file"]) {
    expect(text).toContain(part);
  }
  expect(text).not.toContain("pop() {}");
});

it("shows the head and the relevant parts of a long file", () => {
  const text = excerpts(["src/long.js"], shop, "Fix step150", 1500);
  expect(text).toMatch(/step0.*not shown: READ src\/long.js 13-450.*return a \+ 150/s);
});

it("shows signatures without bodies", () => {
  expect(signatures(["src/money.js#roundCents"], shop, 500)).toBe(
    "Signatures in src/money.js:\nexport function roundCents(n) — Rounds half up.",
  );
});

it.each([
  ["test/test_tax.py", ["import pytest", pythonTest, "assert value", "test_c8"]],
  ["test/cart.test.js", ["import { Cart }", tableTest, "after 89"]],
  ["test/test_new.py", ["is a new file", "import pytest"]],
])("shows the author of %s what to build on", (path, parts) => {
  const text = testExcerpts([path], shop, "tax of the total", 1500);
  for (const part of parts) expect(text).toContain(part);
});

it("shows exactly the lines that each heading names, none twice, within the size", () => {
  const paths = Object.keys(files).filter((path) => !path.endsWith(".ipynb"));
  const some = fc.subarray([...paths, "src/long.js 5-90", "src/long.js#step9", "src/tax.py#tax"]);
  fc.assert(
    fc.property(some, fc.nat(6000), fc.constantFrom(excerpts, testExcerpts), (refs, size, show) => {
      const text = show(refs, shop, "tax total step50", size);
      expect(text.length).toBeLessThanOrEqual(size);
      expect(signatures(refs, shop, size).length).toBeLessThanOrEqual(size);
      const last = new Map<string, number>();
      for (const [heading, path = "", from, to] of text.matchAll(/^--- (\S+) (\d+)-(\d+).*/gm)) {
        const lines = (files[path] ?? "").split("\n").slice(Number(from) - 1, Number(to));
        expect(text).toContain([heading, ...lines].join("\n"));
        expect(Number(from)).toBeGreaterThan(last.get(path) ?? 0);
        last.set(path, Number(to));
      }
    }),
    { numRuns: 40 },
  );
});
