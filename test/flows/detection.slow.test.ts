// From label to pull request in a repository whose settings name no test command.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { findingsMarkdown, testedSentences } from "../../src/core/report/evidence.ts";
import { onGitHub } from "../../src/core/report/medium.ts";
import { proofIn } from "../../src/core/run/unit/terms.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { book, issue as text, rightCode } from "../cli/halves.ts";
import { done, expectIn, isReady, shown } from "./held.ts";
import { stage, tearDown } from "./stage.ts";
import { nodeTest } from "./thrift.ts";

afterEach(tearDown);

const files = {
  ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
  "package.json": JSON.stringify({ type: "module", scripts: { test: nodeTest } }),
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "test/round.test.js": `import { equal, throws } from "node:assert";
import { it } from "node:test";
import { round } from "../src/round.js";

it("whole numbers stay", () => equal(round(3), 3));
it("text is refused", () => throws(() => round("3")));
`,
};

it.runIf(isolates)("detects the test command, verifies with it and reports both", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.end());
  const syntax = await openSyntax();
  const answers = parseBook(book([rightCode]));
  assert(answers.ok, "the book parses");
  const s = await stage({
    sandbox,
    files,
    speed: 10,
    agents: openAgents(syntax, machineTimeSlices(), ["book"]),
    model: openBook({ book: answers.value, seed: 1 }),
  });
  const issue = await s.labelled("quorum:auto", text);
  await done(s, issue);

  const { run, status } = await shown(s, issue, isReady);
  const red = [expect.stringContaining("text is refused")];
  expect(run.baseTests.findings).toMatchObject({
    test: { source: expect.stringContaining("package.json") },
    counts: { passed: 1, failed: 1 },
    red,
  });
  expectIn(status, ["npm test", ...findingsMarkdown(run)]);
  expect(proofIn(run, 0)).toMatchObject({ tests: 3, red });
  const [pull, ...more] = await s.pulls();
  expect(more).toEqual([]);
  expectIn(pull?.body, testedSentences(run, 0, onGitHub));
  expect(s.logged).toEqual([]);
});
