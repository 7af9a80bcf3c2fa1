// Each size limit accepts an input of exactly that size, and refuses one that is larger by one.
import { createHmac } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { makeIngress, webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { readSettings } from "../../src/core/config/file.ts";
import { readReply } from "../../src/core/prompts/tools.ts";
import {
  decodeContent,
  requireWithinTreeLimits,
  treeLimits,
} from "../../src/engine/tree/size-limits.ts";
import { labelBody, treeOf } from "../adapters/github/memory.ts";
import { reactor } from "../adapters/github/reactor.ts";
import { silence, standingClock } from "../adapters/github/world.ts";
import { manualClock } from "../adapters/models/manual-clock.ts";
import { completion, draw, prompt, saying, settings } from "../adapters/models/questions.ts";
import { listener } from "../adapters/sandbox/install/registry.ts";
import { job } from "../adapters/sandbox/job.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { flagsOf } from "../core/red-flags/reading.ts";
import { ask, coding, fenced, usage, workplace } from "../engine/agents/workplace.ts";

const [kib, mib] = [1024, 1024 * 1024];

async function deliver(body: string): Promise<number> {
  const secret = "a secret of good length";
  const parts = { secrets: [secret], inbox: openInbox(":memory:"), clock: standingClock() };
  const { url } = await listener(
    makeIngress({ ...parts, log: silence, arrived: () => {}, unready: () => null }),
  );
  const headers = {
    "content-type": "application/json",
    "x-github-event": "issues",
    "x-github-delivery": "1",
    "x-hub-signature-256": `sha256=${createHmac("sha256", secret).update(body).digest("hex")}`,
  };
  // A refusal can close the connection before the body is sent.
  return fetch(new URL(webhookPath, url), { method: "POST", body, headers }).then(
    ({ status }) => status,
    () => 413,
  );
}

async function startsRun(body: string): Promise<boolean> {
  const { hear, runs } = reactor();
  await hear("issues", labelBody("quorum", { title: "T", body }));
  return runs.started.length === 1;
}

async function isModelResponseRead(bytes: number): Promise<boolean> {
  const { url } = await listener((_, response) => {
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify(completion(saying("hello"))).padEnd(bytes));
  });
  const model = openModel(settings({ OPENAI_BASE_URL: `${url}v1` }), manualClock(), null);
  const sample = await model.sample(prompt, draw);
  return sample.kind === "answered" && sample.text === "hello";
}

function isReplyRead(length: number): boolean {
  const text = "ANSWER\n".padEnd(length, "x");
  return readReply({ kind: "answered", text, finish: "stop", usage }, 8000).kind === "answer";
}

async function isPatchCounted(length: number): Promise<boolean> {
  const edits = Array.from({ length }, (_, n) => `@@ notes/${n}.txt new\n${fenced("a")}`);
  const place = workplace({ limits: { filesPerUnitMax: 5 } });
  return (await ask(place, coding, edits.join(""))).answer.kind === "code";
}

function isTreeRead(length: number, size: number): boolean {
  const files = Array.from({ length }, () => ({ path: "a", size }));
  try {
    requireWithinTreeLimits(files, treeLimits);
    return true;
  } catch (error) {
    expect(String(error)).toContain("too large");
    return false;
  }
}

const caps: readonly [string, number, (size: number) => boolean | Promise<boolean>][] = [
  ["bytes of a webhook", 25 * mib, async (n) => (await deliver("{}".padEnd(n))) === 202],
  ["bytes of an issue", 64 * kib, (n) => startsRun(`~~~\n${"x".repeat(n - 9)}\n~~~`)],
  ["characters of an issue's prose", 32_000, (n) => startsRun("x".repeat(n - 3))],
  [
    "bytes of the settings",
    64 * kib,
    (n) => readSettings(treeOf({ ".github/quorum.yml": "#".repeat(n) })).ok,
  ],
  ["files of a repository", 50_000, (n) => isTreeRead(n, 1)],
  ["bytes of a repository", 1024 * mib, (n) => isTreeRead(1, n)],
  [
    "bytes of a file that models see",
    2 * mib,
    (n) => typeof decodeContent(Buffer.alloc(n, "x"), treeLimits).content === "string",
  ],
  ["bytes of a model's response", mib, isModelResponseRead],
  ["characters of a reply of 8,000 tokens", 64_000, isReplyRead],
  ["files of a patch where the settings limit them", 5, isPatchCounted],
  [
    "new characters of a file",
    512 * kib,
    (n) => !flagsOf({ place: "a.txt", text: `${"x".repeat(n - 1)}\n` }).includes("file-kind"),
  ],
];

it.each(caps)("accepts %s up to %i, and no more", async (_what, cap, accepts) => {
  expect([await accepts(cap), await accepts(cap + 1)]).toEqual([true, false]);
});

it.runIf(isolates)("accepts 32 MiB of a job's output, and no more", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.end());
  const kindAt = async (bytes: number) => (await sandbox.run(job(`yes | head -c ${bytes}`))).kind;
  // The line with which the sandbox reports its start counts too.
  expect([await kindAt(32 * mib - 100), await kindAt(32 * mib + 1)]).toEqual(["finished", "limit"]);
});

it("accepts a webhook that is nested 100,000 levels deep without a crash", async () => {
  const issue = "[".repeat(100_000) + "]".repeat(100_000);
  expect(await deliver(`{"action":"labeled","issue":${issue}}`)).toBe(202);
});
