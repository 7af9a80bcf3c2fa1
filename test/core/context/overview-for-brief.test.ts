// An overview holds the code and tests that an issue concerns, and little else.
import { expect, it } from "vitest";
import { repositoryOverview } from "../../../src/core/context/overview-for-brief.ts";
import { repository } from "./repository.ts";
import { rows, shop, total } from "./shop.ts";

it("shows the named symbol, its outline and its tests, but no benchmark", () => {
  const { text, paths } = repositoryOverview(shop, "`total` is wrong", 10_000);
  expect(paths[0]).toBe("src/cart.js");
  expect(text).toContain(total);
  expect(text).toMatch(/Outline of src\/cart.js.*Tests in test\/cart.test.js.*total \d+/s);
  expect(text).not.toMatch(/bench|step1/);
});

it.each(["`total` is wrong", "See cart.js"])(
  "shows a shell's user the whole file for: %s",
  (issue) => {
    const cart = `import "./tax.js";\n${rows(250, (i) => `const rate${i} = ${i};`)}${total}`;
    const sources = repository({ "src/cart.js": cart, "src/tax.js": "export const vat = 2;\n" });
    const [wide, narrow] = [10_000, 4000].map(
      (chars) => repositoryOverview(sources, `Bug\n${issue}`, chars, { hasShell: true }).text,
    );
    expect(wide).toContain(cart.trim());
    expect(wide).not.toMatch(/vat = 2|Outline of src\/cart/);
    expect(narrow).toContain("Outline of src/cart.js");
    expect(narrow).not.toContain("--- ");
  },
);

it("shows guessed code to an agent without a shell", () => {
  expect(repositoryOverview(shop, "Bug\nthe total is too low", 10_000).text).toContain(total);
});

it("shows the code that uses an option of the issue, though a longer function is named", () => {
  const filler = rows(300, (i) => `  send(request, ${i});`);
  const sources = repository({
    "src/client.js":
      `export function create(request) {\n${filler}}\n` +
      "function address(url, options) {\n  url.search = options.queryPairs;\n}\n",
  });
  const issue = "queryPairs drops the query\n`client.create()` with `queryPairs` loses it.";
  const { text } = repositoryOverview(sources, issue, 6000);
  expect(text).toContain("url.search = options.queryPairs;");
});

it("shows the inner function that the issue concerns, where a module is one closure", () => {
  const steps = rows(100, (i) => `  function step${i}() {\n    return ${i};\n  }`);
  const inner = `  function readQuote() {\n${rows(30, (i) => `    skip(${i});`)}  }\n`;
  const sources = repository({ "src/a.js": `export function repair() {\n${steps}${inner}}\n` });
  const { text } = repositoryOverview(sources, "`repair` misreads a quote", 3000);
  expect(text).toContain(inner);
  expect(text).toMatch(/Outline.*readQuote 302-333/);
});

it("folds a long docstring visibly", () => {
  const { text } = repositoryOverview(shop, "tax is wrong", 10_000);
  expect(text).toMatch(/Adds tax.*\[not shown: src\/tax.py 4-302\].*return 2/s);
});

it("shows a document that the issue names", () => {
  expect(repositoryOverview(shop, "Typo in the README", 10_000).text).toContain("Run npm.");
});

it("names source files without a matching word or a grammar", () => {
  expect(repositoryOverview(shop, "", 10_000).paths).toHaveLength(4);
  const lua = repository({ "a.lua": "print(1)", "README.md": "Hello" });
  expect(repositoryOverview(lua, "Hello", 10_000).paths).toEqual(["a.lua"]);
  expect(repositoryOverview(repository({}), "Hello", 10_000).paths).toEqual([]);
});

it.each([0, 50, 400, 1500])("stays within %i characters", (size) => {
  expect(repositoryOverview(shop, "total, tax, step7", size).text.length).toBeLessThanOrEqual(size);
});

it("shows an author likely files whole, the named part of a long one, and a test", () => {
  const sources = repository({
    "src/cart.js": `${rows(2000, (i) => `const rate${i} = ${i};`)}function ${total}`,
    "src/till.js": "export default { isOpen: true };\n",
    "src/other.js": "export const unrelated = 1;\n",
    "test/cart.test.js": 'import { total } from "../src/cart.js";\n',
  });
  const issue = "Refunds\n`till.refund` lowers the `total`.";
  const { text } = repositoryOverview(sources, issue, 16_000, {
    hasShell: true,
    isForAuthor: true,
  });
  for (const part of ["isOpen: true", total.trim(), "import { total }"])
    expect(text).toContain(part);
  expect(text).not.toMatch(/unrelated|rate900 =/);
});

const forAuthor = (files: Record<string, string>, issue: string): string =>
  repositoryOverview(repository(files), issue, 16_000, { hasShell: true, isForAuthor: true }).text;

it.each(["price_list", "price-list", "PriceList"])("finds %s by the issue's words", (name) => {
  const files = { "src/cart.js": total, [`src/${name}.js`]: "export default { pears: 3 };\n" };
  expect(forAuthor(files, "`total` is wrong\nSee the price list.")).toContain("pears: 3");
  expect(forAuthor(files, "`total` is wrong\nSee the price. List it.")).not.toContain("pears: 3");
});

it("guesses fewer files for a short issue than for a long one", () => {
  const files = Object.fromEntries(
    ["a", "b", "c"].map((name) => [
      `src/${name}.js`,
      `function ${name}() {\n  return refund + 17;\n}\n`,
    ]),
  );
  const shown = (times: number) =>
    forAuthor(files, "A refund is lost. ".repeat(times)).match(/\+ 17/g)?.length;
  expect([shown(1), shown(30)]).toEqual([1, 2]);
});

it("outlines the many files of a feature for its author, and few for a short issue", () => {
  const files = Object.fromEntries(
    Array.from({ length: 30 }, (_, n) => [
      `src/step${n}.js`,
      `function step${n}() {\n${rows(200, (i) => `  refund(${i});`)}}\n`,
    ]),
  );
  const located = (times: number) =>
    forAuthor(files, "A refund is lost. ".repeat(times)).match(/step\d+(?:\.js)? 1-202/g)?.length;
  expect([located(1), located(60)]).toEqual([5, 30]);
});

const refund = "function settle() {\n  return refund + voucher + receipt;\n}\n";
const lostRefund = `Lost money\n${"A refund by voucher has no receipt. ".repeat(30)}`;

it("shows the central body of a long file, and no short file that shares a word", () => {
  const long = refund + rows(1500, (i) => `const r${i} = ${i};`);
  const files = { "src/a.js": long, "src/b.js": "function mail() {\n  return receipt + 17;\n}\n" };
  expect(forAuthor(files, lostRefund)).toContain(refund.trim());
  expect(forAuthor(files, lostRefund)).not.toContain("+ 17");
});

it.each(["testify", "locales"])("prefers other code to %s/, unless the title names it", (name) => {
  const wordy = `lib/${name}/a.js`;
  const sources = repository({ [wordy]: refund, "lib/b.js": refund.replace(" + receipt", "") });
  const likeliest = (issue: string) => repositoryOverview(sources, issue, 9000).paths[0];
  expect([lostRefund, `${name}: ${lostRefund}`].map(likeliest)).toEqual(["lib/b.js", wordy]);
});
