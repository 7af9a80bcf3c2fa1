// Which changes of the base branch bear on a patch.
import { expect, it } from "vitest";
import { relatedChanges } from "../../../src/features/inspections/engine/related.ts";
import { sharesNumberWith } from "../../../src/features/inspections/model.ts";
import { syntax } from "../../core/context/repository.ts";
import { treeOf } from "../../core/patch/trees.ts";

it.each([
  ["app/migrations/0007_tags.py", "app/migrations/0007_notes.py", true],
  ["db/V12__tags.sql", "db/V12__notes.sql", true],
  ["prisma/0007_tags/migration.sql", "prisma/0007_notes/migration.sql", true],
  ["app/migrations/0007_tags.py", "app/migrations/0008_notes.py", false],
  ["app/migrations/0007_tags.py", "shop/migrations/0007_notes.py", false],
  ["db/0007_tags.sql", "db/0007_tags.sql", false],
  ["src/tags.js", "src/notes.js", false],
])("%s and %s have one number: %s", (one, other, shares) => {
  expect(sharesNumberWith([one])(other)).toBe(shares);
});

const define = (name: string, body: string) =>
  `export function ${name}(x) {\n  return ${body};\n}\n`;
const common = {
  "src/price.js": define("price", "x") + define("rebate", "0"),
  "src/cart.js": define("total", "x"),
  "src/mail.js": define("greet", "x"),
  "db/first.py": "",
  "README.md": "# Shop\n",
};
const patch = {
  "src/cart.js": define("total", "price(x)"),
  "db/a1f3_tags.py": "parent = 'first'\n",
  "README.md": "# Shop\n\nTotals.\n",
};

it.each([
  [
    "a function that the patch calls",
    { "src/price.js": define("price", "2 * x") + define("rebate", "0") },
    true,
  ],
  ["a new caller of what it changes", { "src/mail.js": define("greet", "total(x)") }, true],
  ["the same file", { "src/cart.js": `// Sums.\n\n${define("total", "x")}` }, true],
  ["a new file beside its new one", { "db/9c2e_notes.py": "parent = 'first'\n" }, true],
  [
    "a function that it does not call",
    { "src/price.js": define("price", "x") + define("rebate", "1") },
    false,
  ],
  ["another module", { "src/mail.js": define("greet", "1") }, false],
  ["the same document", { "README.md": "# The shop\n" }, false],
])("finds a change of the base related: %s", (_, change, isRelated) => {
  const [own, base] = [treeOf({ ...common, ...patch }), treeOf({ ...common, ...change })];
  const diff = relatedChanges(treeOf(common), own, base, syntax);
  expect(diff === "" ? [] : Object.keys(change).filter((path) => diff.includes(path))).toEqual(
    isRelated ? Object.keys(change) : [],
  );
});
