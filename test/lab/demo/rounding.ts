// A library of one function, an issue of two units, and a book whose answers are all right.

const fence = "```";
const nodeTest = "node --test --experimental-test-isolation=none";

export const issue = {
  title: "Round halves away from zero",
  body: "`round(-2.5)` should be -3, and `cents(-0.125)` should be -13.",
};

export const library = {
  "package.json": '{ "type": "module", "scripts": { "test": "node --test" } }\n',
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "src/cents.js": "export function cents(x) {\n  return Math.round(x * 100);\n}\n",
  "test/positive.test.js": testOf("round", "round(2.5)", "3"),
  ".github/quorum.yml":
    `test: ${nodeTest}\nlimits: { testRuns: 1 }\n` +
    "vote: { unanimous: 2, lead: 2, proposals: 1, strataMin: 1, scripts: 0 }\n",
  ".github/workflows/test.yml":
    "on: pull_request\n" +
    `jobs: { test: { runs-on: ubuntu-24.04, steps: [{ run: ${nodeTest} }] } }\n`,
};

function testOf(name: string, call: string, result: string): string {
  return `import assert from "node:assert/strict";
import { test } from "node:test";
import { ${name} } from "../src/${name}.js";

test("${call} is ${result}", () => {
  assert.equal(${call}, ${result});
});
`;
}

const units = [
  {
    name: "round",
    call: "round(-2.5)",
    result: "-3",
    edit: ["  return Math.round(x);", "  return Math.sign(x) * Math.round(Math.abs(x));"],
    after: [],
  },
  {
    name: "cents",
    call: "cents(-0.125)",
    result: "-13",
    edit: [
      "export function cents(x) {\n  return Math.round(x * 100);",
      'import { round } from "./round.js";\n\nexport function cents(x) {\n  return round(x * 100);',
    ],
    after: ["after: 1"],
  },
];

const brief = units.flatMap(({ name, call, result, after }) => [
  `unit: Fix ${name}`,
  `does: ${name}(x) rounds negative halves down.`,
  ...after,
  `files: src/${name}.js#${name}`,
  `tests: test/${name}.test.js`,
  `must: ${name} rounds halves away from zero.`,
  `quote: \`${call}\` should be ${result}`,
]);

const only = (text: string) => ({ right: [{ text }] });

export const book = JSON.stringify({
  book: 3,
  about: issue.title,
  odds: { right: 1, wrong: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 },
  choice: { right: 1, other: 0, none: 0 },
  brief: only(["kind: change", ...brief].join("\n")),
  units: units.map(({ name, call, result, edit: [before, after] }) => ({
    unit: `Fix ${name}`,
    code: only(`@@ src/${name}.js\n<<<<<<< old\n${before}\n=======\n${after}\n>>>>>>> new\n`),
    tests: only(`@@ test/${name}.test.js new\n${fence}\n${testOf(name, call, result)}${fence}\n`),
  })),
});
