// An answer book for the repository of halves.ts, whose examiner lists two decisions.
const only = (text: string) => ({ right: [{ text }] });
const file = (path: string, mode: string, text: string): string =>
  `@@ ${path} ${mode}\n\`\`\`\n${text}\n\`\`\`\n`;
const replaced = (old: string, text: string): string =>
  `@@ src/round.js\n<<<<<<< old\n${old}\n=======\n${text}\n>>>>>>> new\n`;

const testsOf = (name: string, source: string) =>
  only(
    file(
      `test/${name}.test.js`,
      "new",
      'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
        `import { round } from "../src/${source}.js";\n\n` +
        `test("${name}", () => assert.equal(round(-2.5), -3));`,
    ),
  );

const overruled = (condition: string, call: string): string =>
  replaced("round(x) {", `round(x) {\n  if (${condition}) return NaN;`) +
  file("test/halves.test.js", "append", `test('${call}', () => assert.equal(${call}, NaN));`);

const decisions = [
  {
    says: "Text counts as its number.",
    call: 'round("2")',
    or: "Text is no number.",
    overruled: overruled('typeof x === "string"', 'round("2")'),
  },
  {
    says: "Null counts as zero.",
    call: "round(null)",
    or: "Null is no number.",
    overruled: overruled("x === null", "round(null)"),
  },
];

const units = [
  {
    unit: "Round halves",
    code: only(replaced("Math.round(x)", "Math.sign(x) * Math.round(Math.abs(x))")),
    tests: testsOf("halves", "round"),
    scripts: [
      'import { round } from "./src/round.js";\n' +
        decisions.map(({ call }) => `show(() => ${call});\n`).join(""),
    ],
    decisions,
  },
  {
    unit: "Export",
    code: only(file("src/index.js", "new", 'export { round } from "./round.js";')),
    tests: testsOf("index", "index"),
  },
];

const briefs = [
  "unit: Round halves\ndoes: Round away from zero.\nfiles: src/round.js\n" +
    "tests: test/halves.test.js\nmust: Halves go away from zero.\nquote: round(-2.5) should be -3",
  "unit: Export\ndoes: Export round.\nafter: 1\nfiles: src/index.js\n" +
    "tests: test/index.test.js\nmust: The index exports it.\nquote: round(2.5) should be 3",
];

export const decidedBook = (unitCount: number): string =>
  JSON.stringify({
    book: 3,
    odds: { truncated: 0, overlong: 0, misformatted: 0, refusing: 0 },
    choice: { other: 0, none: 0 },
    brief: only(["kind: change", ...briefs.slice(0, unitCount)].join("\n")),
    parts: ["Round halves away from zero", "Export"].map((part, i) => ({
      part,
      ...only(`kind: change\n${briefs[i]?.replace("after: 1\n", "")}`),
    })),
    units,
  });
