// From label to pull request in a repository whose tests need a database that no workflow names.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { countsText } from "../../src/core/verify/usable-test-command.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { setupSource } from "../../src/features/setup-agent/model.ts";
import { privateRegistry } from "../adapters/sandbox/install/registry.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { conda, lacks, needs } from "../adapters/sandbox/servers.ts";
import { book, issue as text, rightCode } from "../cli/halves.ts";
import { states } from "./status.ts";
import { done } from "./held.ts";
import { stage, tearDown } from "./stage.ts";
import { nodeTest } from "./thrift.ts";

afterEach(tearDown);

const files = {
  ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
  "package.json": JSON.stringify({ type: "module", scripts: { test: nodeTest } }),
  "schema.sql": "create table prices as select 3 as amount;\n",
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "test/prices.test.js": `import { equal } from "node:assert";
import { execSync } from "node:child_process";
import { it } from "node:test";
import { round } from "../src/round.js";

const price = () => Number(execSync("psql -w $DATABASE_URL -Atc 'table prices'"));
it("whole prices stay", () => equal(round(price()), 3));
`,
};
const recipe = `services: [{kind: postgres, databases: [shop]}]
env: {DATABASE_URL: "postgres://postgres@localhost/shop"}
build: psql $DATABASE_URL -f schema.sql
test: npm test`;
const replies = [
  `TRY\n\`\`\`\n${recipe}\n\`\`\`\nSHELL\n\`\`\`\npsql $DATABASE_URL -xc 'table prices'\n\`\`\``,
  "ANSWER as it is",
];

it.runIf(isolates && !lacks("postgresql"))(
  `verifies a change with the PostgreSQL of a setup agent's recipe${needs("postgresql")}`,
  async () => {
    const sandbox = await opened({ conda, install: (await privateRegistry()).settings() });
    onTestFinished(() => sandbox.end());
    const syntax = await openSyntax();
    const written = parseBook(book([rightCode]));
    assert(written.ok, "the answer book is valid");
    const answers = openBook({ book: written.value, seed: 1 });
    const asked: Prompt[] = [];
    const model: Model = {
      ...answers,
      async sample(prompt, draw) {
        if (prompt.about.task.role !== "setup") return answers.sample(prompt, draw);
        const reply = replies[asked.push(prompt) - 1] ?? "ANSWER\ngiveUp: no idea";
        const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
        return { kind: "answered", text: reply, finish: "stop", usage };
      },
    };
    const agents = openAgents(syntax, machineTimeSlices(), ["book"]);
    const s = await stage({ sandbox, files, speed: 10, agents, model, hasSetupAgent: true });
    const issue = await s.labelled("quorum:auto", text);
    await done(s, issue);

    expect(asked).toHaveLength(2);
    const counts = countsText({ passed: 1, failed: 0, skipped: 0 });
    expect(asked[1]?.turns?.[0]?.feedback).toMatch(new RegExp(`${counts}.*amount \\| 3`, "su"));
    const status = await s.told(issue, states.ready);
    expect(status).toMatch(/PostgreSQL 1\.2.*localhost:5432/u);
    expect(status).toMatch(new RegExp(`npm test.*${setupSource}`, "u"));
    expect(await s.pulls()).toMatchObject([
      { body: expect.stringMatching(/`npm test`.*\b2 tests/u) },
    ]);
    expect(s.logged).toEqual([]);
  },
);
