// From label to pull request in a repository whose settings name no test command.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { book, issue as text, rightCode } from "../cli/halves.ts";
import { done } from "./held.ts";
import { stage, tearDown } from "./stage.ts";
import { nodeTest } from "./thrift.ts";

afterEach(tearDown);

const files = {
  ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
  "package.json": JSON.stringify({ type: "module", scripts: { test: nodeTest } }),
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "test/round.test.js": `import assert from "node:assert/strict";
import { test } from "node:test";
import { round } from "../src/round.js";

test("whole numbers stay", () => assert.equal(round(3), 3));
test("text is refused", () => assert.throws(() => round("3")));
`,
};

it.runIf(isolates)("detects the test command, verifies with it and reports both", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.end());
  const syntax = await openSyntax();
  const answers = parseBook(book([rightCode]));
  assert(answers.ok, "the answer book is valid");
  const s = await stage({
    sandbox,
    files,
    speed: 10,
    agents: openAgents(syntax, machineTimeSlices(), ["book"]),
    model: openBook({ book: answers.value, seed: 1, syntax }),
  });
  const issue = await s.labelled("quorum:auto", text);
  await done(s, issue);

  const status = await s.told(issue, "ready for review ·");
  expect(status).toContain("test command: npm test (from the test script of package.json)");
  expect(status).toContain("Tests on the base: 1 passed, 1 failed");
  expect(status).toMatch(/already failing: .*text is refused/u);
  expect(await s.pulls()).toMatchObject([
    { body: expect.stringContaining("has no new failure: 3 tests") },
  ]);
  expect(s.logged).toEqual([]);
});
