// A run's question is answered by a comment or at the terminal, through the whole app.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { workOnForge } from "../../../lab/demo/forge-host.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { commentBody } from "./memory.ts";
import { reactor } from "./reactor.ts";
import { started } from "./started.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-choose-"));
afterAll(() => rmSync(folder, { recursive: true }));

const body = "The greeting should be friendlier.";
const files = {
  "hello.txt": "Hi\n",
  ".github/quorum.yml": "vote:\n  proposals: 1\n  ballots: 1\n",
};
const brief = `kind: change
unit: Greet warmly
does: Change the greeting.
lines: 1
files: hello.txt
tests: none
must: The greeting is friendly.
quote: ${body}
check: read`;

/** The brief is a question until a person has said "Ship it". */
function reply({ about: { task }, user }: Prompt): string {
  if (task.role === "brief") {
    return user.includes("Ship it") ? brief : "kind: question\nquestion: And how warm?";
  }
  if (task.role === "approval") return "approve: A";
  if (task.role === "examine") return "take: A";
  if (task.role === "vote") return "approve";
  return "@@ hello.txt append\n```\nWelcome!\n```";
}

const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
const working = (name: string, more: Partial<Parameters<typeof workOnForge>[0]>) =>
  workOnForge({
    folder: join(folder, name),
    name,
    fill: (forge, repository) =>
      forge.admin.pushDirectory(repository, files, "One").then(() => undefined),
    issue: { title: "Greeting", body },
    model: {
      costMax: () => 0,
      sample: (prompt) =>
        Promise.resolve({
          kind: "answered",
          text: `ANSWER\n${reply(prompt)}`,
          finish: "stop",
          usage,
        }),
    },
    models: ["model"],
    sandbox: {
      run: () =>
        Promise.resolve({
          kind: "finished",
          code: 0,
          output: "TAP version 13\nok 1 - greets\n1..1\n",
          ms: 1,
        }),
    },
    seed: "seed",
    test: "node --test",
    spacingMs: 0,
    stop: new AbortController().signal,
    say: () => undefined,
    ...more,
  });

it("takes `/quorum choose` once, and says why another answers nothing", async () => {
  const result = await working("comment", {});
  const {
    forge: { admin },
    repository,
  } = result;
  const comments = async () => (await admin.comments(repository, 1)).join("\n");
  const say = async (text: string, expected: RegExp): Promise<void> => {
    await admin.comment(repository, "maintainer", 1, text);
    await vi.waitFor(async () => expect(await comments()).toMatch(expected), 30_000);
  };
  try {
    expect(await comments()).toMatch(/\*\*Question:\*\*.*how warm\?/);
    await say("/quorum choose C", /Nothing was done: the question has no options/);
    await say("/quorum choose Warmer", /Question:[^]*chose: Warmer/);
    const delivered = admin.deliveries().find((one) => one.body.includes("/quorum choose Warmer"));
    await admin.redeliver(delivered?.id ?? "");
    await admin.settled();
    await say("/quorum choose Warm enough.\nShip it", /ready for review · 1 unit in #/);
    expect(await comments()).toContain("maintainer chose: Warm enough. Ship it.");
    expect((await comments()).match(/chose: Warmer/g)).toHaveLength(1);
    await say("/quorum choose A", /Nothing was done: run .* has no open question/);
  } finally {
    await result.close();
  }
}, 120_000);

it("asks at the terminal until the run can finish", async () => {
  const answers = ["Warmer", "Ship it"];
  const left = [...answers];
  const result = await working("terminal", { ask: () => Promise.resolve(left.shift() ?? null) });
  await result.close();
  expect(result.run.answeredQuestions.map(({ answer }) => answer)).toEqual(answers);
  expect(result.run.phase.kind).toBe("review");
}, 120_000);

it("names an answer by its comment, so that handling it twice is harmless", async () => {
  const { runs, hear, said } = reactor();
  await runs.start(started);
  const payload = commentBody("/quorum choose A");
  await hear("issue_comment", payload);
  await hear("issue_comment", payload);
  const keys = runs.told.map(({ event }) => event.kind === "chosen" && event.key);
  expect(keys).toEqual([expect.stringMatching(/^comment:\d+$/), keys[0]]);
  expect(said()).toEqual([]);
});
