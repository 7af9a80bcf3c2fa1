// From label to pull request in a repository whose tests need a package from a private registry.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { privateRegistry, token } from "../adapters/sandbox/install/registry.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { book, issue as text, rightCode } from "../cli/halves.ts";
import { done } from "./held.ts";
import { stage, tearDown } from "./stage.ts";

afterEach(tearDown);

it.runIf(isolates)(
  "verifies a change with a private dependency, without a test setting",
  async () => {
    const registry = await privateRegistry();
    const sandbox = await opened({ install: registry.settings() });
    onTestFinished(() => sandbox.end());
    const syntax = await openSyntax();
    const answers = parseBook(book([rightCode]));
    assert(answers.ok, "the book parses");
    const s = await stage({
      sandbox,
      speed: 10,
      agents: openAgents(syntax, machineTimeSlices(), ["book"]),
      model: openBook({ book: answers.value, seed: 1 }),
      files: {
        ...registry.files,
        ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
      },
    });
    const issue = await s.labelled("quorum:auto", text);
    await done(s, issue);
    expect(s.run(issue).baseTests.findings?.counts).toMatchObject({ passed: 1, failed: 0 });
    expect(await s.pulls()).toHaveLength(1);
    expect(registry.requests).toHaveLength(1);
    const written = [s.events, s.logged, await s.pulls(), await s.comments(issue)];
    expect(JSON.stringify(written)).not.toContain(token);
  },
);
