// Whole runs with real tests on other repositories than the sample.
import { beforeAll, describe, expect, it } from "vitest";
import { treeOf } from "../sandbox/job.ts";
import { bookOf, documented, play, textIn } from "./stage.ts";

const head = 'import assert from "node:assert/strict";\nimport { test } from "node:test";\n';
const manifest = { "package.json": '{ "type": "module" }' };

it("the documented book solves its issue", async () => {
  const tree = treeOf({
    ...manifest,
    "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
    "test/whole.test.js": `${head}import { round } from "../src/round.js";
test("whole numbers stay", () => assert.equal(round(2), 2));\n`,
  });
  const issue = { title: "Round halves alike", body: "`round(-2.5)` should be -3, but is -2." };
  const { run, line } = await play(bookOf(documented), { tree, issue });
  expect(run.phase).toEqual({ kind: "done" });
  expect(textIn(line, "src/round.js")).toContain(") * Math.round(Math.abs(");
});

describe("a run on an awkward repository", () => {
  const word = "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645";
  const sentence = "缺少波斯语";
  const picture = Buffer.alloc(9000, "quorum").toString("base64");
  const cells = [{ source: ["days = 20\n"], outputs: [{ data: { "image/png": picture } }] }];
  const imports = `${head}import { want } from "../src/ab-test.js";\n`;
  const files = {
    ...manifest,
    "src/ab-test.js": 'const words = { en: "I want" };\nexport const want = (tag) => words[tag];\n',
    "analysis.ipynb": `${JSON.stringify({ cells, nbformat: 4 }, null, 1)}\n`,
    "terms.txt": "one\ntwo\r\nrecieve\r\nfour\r\nfive\nsix\r\n",
    "test/words.test.js": `${imports}test("English", () => assert.equal(want("en"), "I want"));\n`,
    "test/red.test.js": `${head}test("a known bug", () => assert.equal(1, 2));\n`,
  };
  const changes = [
    ["src/ab-test.js", '"I want"', `"I want", fa: "${word}"`],
    ["analysis.ipynb", "days = 20", "days = 30"],
    ["terms.txt", "recieve", "receive"],
  ] as const;
  const only = (...lines: string[]) => ({ right: [{ text: lines.join("\n") }] });
  const book = bookOf({
    book: 3,
    brief: only(
      "unit: Add Persian\ndoes: Add the word, and correct the notebook and the terms.",
      `files: ${changes.map(([path]) => path).join()}\ntests: test/words.test.js`,
      `must: Persian has its word.\nquote: ${sentence}`,
    ),
    units: [
      {
        unit: "Add Persian",
        code: only(
          ...changes.map(
            ([path, a, b]) => `@@ ${path}\n<<<<<<< old\n${a}\n=======\n${b}\n>>>>>>> new`,
          ),
        ),
        tests: only(
          "@@ test/words.test.js append\n```",
          `test("Persian", () => assert.equal(want("fa"), "${word}"));`,
          "```",
        ),
      },
    ],
  });
  const body = `- ${sentence}\n- want("fa"): "${word}"\n- days = 30\n- receive`;
  let ended: Awaited<ReturnType<typeof play>>;
  beforeAll(async () => {
    ended = await play(book, {
      tree: treeOf(files),
      issue: { title: "词语有误", body },
      // CI lets the known bug pass; Quorum's own runs see it fail.
      repository: (inner) => ({
        ...inner,
        checks: async (sha) =>
          (await inner.checks(sha)).map((one) =>
            one.status === "completed" ? { ...one, conclusion: "success" } : one,
          ),
      }),
    });
  });

  it("is done although a test fails on the base", () => {
    expect(ended.run).toMatchObject({ phase: { kind: "done" }, merged: 1 });
  });

  it("takes a sentence of five Chinese characters as a quote", () => {
    expect(ended.run.requirements).toMatchObject([{ quote: sentence }]);
  });

  it("shows agents a word with its joiner, and accepts tests that hold it", () => {
    expect(ended.prompts.filter(({ user }) => !user.includes(word))).toEqual([]);
    expect(textIn(ended.line, "test/words.test.js")).toContain(word);
  });

  it.each(changes)("changes %s in one place and keeps every other byte", (path, old, now) => {
    expect(textIn(ended.line, path)).toBe(files[path].replace(old, now));
  });
});
