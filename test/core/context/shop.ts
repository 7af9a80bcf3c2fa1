// A repository with long files, long doc comments and tests in two languages.
import { repository } from "./repository.ts";

export const rows = (count: number, row: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => `${row(i)}\n`).join("");

export const total = "  total(prices) {\n    return roundCents(prices.pop());\n  }";
export const pythonTest =
  '@pytest.mark.parametrize("net", [\n    1,\n    2,\n])\ndef test_tax(net):\n    check(tax(net))';
export const tableTest =
  'describe("total", () => {\n  const cases = [1, 2];\n' +
  '  it.each(cases)("rounds", (n) => {\n    new Cart().total([n]);\n  });';

const prose = rows(300, () => "    Prose.");

export const files: Readonly<Record<string, string>> = {
  "README.md": "# Shop\nUse total.\n## Install\nRun npm.\n",
  "bench/cart.js": "export function total() {\n  return roundCents(total);\n}\n",
  "notes.ipynb": `{\n${"x".repeat(3000)}needle\n}\n`,
  "src/cart.js": `import {\n  roundCents,\n} from "./money";\nexport class Cart {\n${total}\n}\n`,
  "src/money.js":
    "/** Rounds half up. */\nexport function roundCents(n) {\n  return n + 0.5;\n}\n" +
    "export class Stack {\n  pop() {}\n}\n",
  "src/long.js": rows(200, (i) => `export function step${i}(a) {\n  return a + ${i};\n}`),
  "src/tax.py": `def tax(net):\n    """Adds tax.\n${prose}    """\n    return 2\n`,
  "test/cart.test.js": [
    'import { Cart } from "../src/cart.js";',
    rows(90, (i) => `it("before ${i}", () => {\n  run();\n});`),
    `${tableTest}\n});`,
    rows(90, (i) => `it("after ${i}", () => {\n  run();\n});`),
  ].join("\n"),
  "test/test_tax.py": [
    "import pytest",
    rows(90, (i) => `def test_a${i}():\n    pass`),
    pythonTest,
    rows(90, (i) => `def test_b${i}():\n    pass`),
    "def check(value):\n    assert value",
    rows(9, (i) => `def test_c${i}():\n    pass`),
  ].join("\n"),
};

export const shop = repository(files);
