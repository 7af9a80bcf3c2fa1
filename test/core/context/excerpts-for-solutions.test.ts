// Excerpts show what a brief names: verbatim, once, and within their size.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  codeExcerpts,
  refPath,
  signaturesText,
  testExcerpts,
} from "../../../src/core/context/excerpts-for-solutions.ts";
import { repository } from "./repository.ts";
import { files, pythonTest, rows, shop, tableTest, total } from "./shop.ts";

it("reads the path of a reference", () => {
  const refs = ["a.js", "a.js#A.#b", "a.js 1-8", "../a.js"];
  expect(refs.map(refPath)).toEqual(["a.js", "a.js", "a.js", null]);
});

it("shows a member with imports and what it calls, and says what is new", () => {
  const text = codeExcerpts(["src/cart.js#total", "src/new.js"], shop, "", 2000);
  for (const part of [total, "import {\n  roundCents,\n}", "n + 0.5", "src/new.js is a new file"]) {
    expect(text).toContain(part);
  }
  expect(text).not.toContain("pop() {}");
});

it("shows the head and the relevant parts of a long file", () => {
  const text = codeExcerpts(["src/long.js"], shop, "Fix step150", 1500);
  expect(text).toMatch(/step0.*not shown: src\/long.js 13-450.*return a \+ 150/s);
});

it("ends on a bundle whose functions share a line that does not fit", () => {
  const bundle = `function total(){return "${"a".repeat(400)}"}function totalOf(){return total()}`;
  const sources = repository({ "src/all.js": `// A bundle.\n\n${bundle}\n` });
  expect(codeExcerpts(["src/all.js"], sources, "total", 300)).toContain("not shown: src/all.js");
});

it("shows signatures without bodies", () => {
  expect(signaturesText(["src/money.js#roundCents"], shop, 500)).toBe(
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

it("shows the end of a long table of cases, where new rows go", () => {
  const table = `@pytest.mark.parametrize("net", [\n${rows(400, (i) => `    ${i},`)}])`;
  const test = `${table}\ndef test_tax(net):\n${rows(12, (i) => `    check(net, ${i})`)}`;
  const path = "test/test_tax.py";
  const text = testExcerpts([path], repository({ [path]: test }), "tax", 1500);
  expect(text).toMatch(/ 0,\n.*not shown.* 399,\n\]\)\ndef test_tax/s);
});

it("shows outdated tests and the one named after what changes, and no look-alikes", () => {
  const test = (name: string) => `def test_${name}():\n    assert tax(${name.length}) == rate`;
  const others = rows(200, (i) => `def test_other${i}():\n    pass`);
  const path = "test/test_tax.py";
  const sources = repository({ [path]: [test("tax_rate"), test("tax"), others].join("\n") });
  const unit = { files: ["src/tax.py#tax"], outdated: [`${path}::test_other77`] };
  const text = testExcerpts([path], sources, "tax rate", 1500, unit);
  expect(text).toContain("def test_other77():");
  expect(text).toContain(test("tax"));
  expect(text).not.toContain("assert tax(8)");
});

it("gives a long document little room beside code, and all of it alone", () => {
  const sources = repository({ ...files, "README.md": rows(900, (i) => `Use total ${i}.`) });
  expect(codeExcerpts(["src/cart.js", "README.md"], sources, "total", 9000).length).toBeLessThan(
    3000,
  );
  expect(codeExcerpts(["README.md"], sources, "total", 9000).length).toBeGreaterThan(5000);
});

it("shows exactly the lines that each heading names, none twice, within the size", async () => {
  const paths = Object.keys(files).filter((path) => !path.endsWith(".ipynb"));
  const some = fc.subarray([...paths, "src/long.js 5-90", "src/long.js#step9", "src/tax.py#tax"]);
  await fc.assert(
    fc.property(
      some,
      fc.nat(6000),
      fc.constantFrom(codeExcerpts, testExcerpts),
      (refs, size, show) => {
        const text = show(refs, shop, "tax total step50", size);
        expect(text.length).toBeLessThanOrEqual(size);
        expect(signaturesText(refs, shop, size).length).toBeLessThanOrEqual(size);
        const last = new Map<string, number>();
        for (const [heading, path = "", from, to] of text.matchAll(/^--- (\S+) (\d+)-(\d+).*/gm)) {
          const lines = (files[path] ?? "").split("\n").slice(Number(from) - 1, Number(to));
          expect(text).toContain([heading, ...lines].join("\n"));
          expect(Number(from)).toBeGreaterThan(last.get(path) ?? 0);
          last.set(path, Number(to));
        }
      },
    ),
    { numRuns: 40 },
  );
});

it("shows no line twice for the code that changes and the code around it", () => {
  const text = codeExcerpts(["src/cart.js#Cart.total"], shop, "", 5000, ["src/cart.js"]);
  expect(text.split("prices.pop()")).toHaveLength(2);
  expect(text).toContain("export class Cart");
});

it("shows only the top of a changelog beside code", () => {
  const log = `# Changes\n${rows(200, (i) => `## 1.${200 - i}\n- ${i > 99 ? "total" : "other"}`)}`;
  const sources = repository({ ...files, "CHANGELOG.md": log });
  const text = codeExcerpts(["src/cart.js", "CHANGELOG.md"], sources, "total", 20_000);
  expect(text).toContain("## 1.200");
  expect(text).not.toContain("- total");
});

it("shows an agent that reads on the central definition whole, and no imports", () => {
  const refund = `function refund() {\n${rows(200, (i) => `  pay(${i});`)}}\n`;
  const long = `import "./tax.js";\n${files["src/long.js"]}`;
  const texts = { "a.js": long + refund, "b.js": long + long, "c.js": long + long };
  const text = codeExcerpts(Object.keys(texts), repository(texts), "refund", 6000, [], true);
  expect(text).toContain(refund);
  expect(text).toContain("not shown: b.js");
  expect(text).not.toContain("import");
});
