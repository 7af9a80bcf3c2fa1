// A model's replies for the issue "add(1, 2) should be 3", chosen by the text of a request.
const file = (path: string, code: string): string => `@@ ${path} new\n\`\`\`\n${code}\n\`\`\``;
const code = file("src/add.js", "export const add = (a, b) => a + b;");
const replies = Object.entries({
  "Write the brief":
    "kind: change\nunit: Add numbers\ndoes: Export add(a, b).\nlines: 1\nfiles: src/add.js\n" +
    "tests: test/add.test.js\nmust: add returns the sum.\nquote: add(1, 2) should be 3",
  "Others wrote briefs": "approve: A",
  "You are the examiner": "as it is",
  "You are a voter": "approve",
  "You write the tests": file(
    "test/add.test.js",
    'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
      'test("adds", async () => assert.equal((await import("../src/add.js")).add(1, 2), 3));',
  ),
});

export const replyTo = (request: string): string =>
  `ANSWER ${replies.find(([task]) => request.includes(task))?.[1] ?? code}`;
