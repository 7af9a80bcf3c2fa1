// The action's inputs, and what it says about wrong ones.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { readActionSettings } from "../../src/action/inputs.ts";
import { openOutput } from "../../src/action/log-and-summary.ts";
import { readJobModel } from "../../src/action/model.ts";
import { jobTimes } from "../../src/adapters/github/action/retry.ts";
import { assert } from "../../src/core/kernel.ts";
import { memoryDays } from "../../src/engine/stores.ts";
import { draw, prompt } from "../adapters/models/questions.ts";
import { nock } from "../nock.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-action-"));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, "event.json"), "{}");

const token = "the-token-of-this-workflow";
const runner = {
  GITHUB_REPOSITORY: "octo/hello",
  GITHUB_EVENT_NAME: "schedule",
  GITHUB_EVENT_PATH: join(folder, "event.json"),
  "INPUT_WORKFLOW-TOKEN": token,
};
const silent = { debug() {}, info() {}, warn() {}, error() {} };

function settingsOf(env: Readonly<Record<string, string>>) {
  const read = readActionSettings({ ...runner, ...env });
  assert(read.ok, "the settings are wrong");
  return read.value;
}

it.each([
  [{ GITHUB_EVENT_PATH: "" }, "runs only in a workflow"],
  [{ "INPUT_WORKFLOW-TOKEN": " " }, "is not the workflow's token"],
  [{ "INPUT_WORKFLOW-TOKEN": "ghp_of_a_person" }, "is not the workflow's token"],
  [{ INPUT_MINUTES: "1" }, "`minutes` must be a whole number from 5"],
  [{ INPUT_MINUTES: "5h" }, "`minutes` must be a whole number from 5"],
  [{ "INPUT_APP-ID": "12" }, "go together"],
  [{ "INPUT_APP-ID": "Iv1.abc", "INPUT_PRIVATE-KEY": "x" }, "must be the App ID"],
  [{ "INPUT_APP-ID": "12", "INPUT_PRIVATE-KEY": "x" }, "`private-key` is not PEM"],
  [{ QUORUM_LABEL: "quorum:auto" }, "is the same label"],
])("refuses %j", (env, words) => {
  expect(readActionSettings({ ...runner, ...env })).toEqual({
    ok: false,
    error: [expect.stringContaining(words)],
  });
});

it.each([
  [{}, "The input `model-key` is empty. Add"],
  [{ "INPUT_MODEL-KEY": "k", "INPUT_BASE-URL": "ftp://x" }, "The input `base-url` "],
  [{ "INPUT_MODEL-KEY": "k,", INPUT_MODEL: "a,b" }, "The input `model-key` has no key for b"],
  [{ INPUT_BOOK: "none.yaml", GITHUB_WORKSPACE: folder }, "The answer book: "],
])("names the input that is wrong in %j", async (env, words) => {
  const read = await readJobModel(settingsOf(env), silent);
  expect(read).toEqual({ ok: false, error: [expect.stringContaining(words)] });
});

it.each([
  [{ "INPUT_MODEL-KEY": "k" }, 401, "check the input `model-key`"],
  [{ OPENAI_API_KEY: "k" }, 401, "check OPENAI_API_KEY"],
  [{ "INPUT_MODEL-KEY": "k" }, 404, "check the input `model` and the input `base-url`"],
])("names the setting as the workflow has it in %j, after a %i", async (env, status, words) => {
  nock("https://api.openai.com")
    .post("/v1/responses")
    .twice()
    .reply(status, { error: { message: "No" } });
  const read = await readJobModel(settingsOf(env), silent);
  assert(read.ok, "the model's settings are wrong");
  const { model, close } = read.value.open(memoryDays());
  const because = expect.stringContaining(words);
  expect(await model.sample(prompt, draw)).toMatchObject({ lasting: true, because });
  close();
});

it.each([
  ["gpt-6.2-sol,claude-sonnet-5-5", "one key per model, separated by commas"],
  ["claude-sonnet-5-5", "Anthropic's key"],
])("says where the key for Claude belongs with %s", async (INPUT_MODEL, words) => {
  const warn = vi.fn<typeof silent.warn>();
  await readJobModel(settingsOf({ INPUT_MODEL, "INPUT_MODEL-KEY": "k" }), { ...silent, warn });
  const note = `api.openai.com does not serve claude-sonnet-5-5. Set the input \`model-key\` to`;
  expect(warn.mock.calls).toEqual([[{}, `${note} ${words}.`]]);
});

it("prefers an input to its variable, and takes the variable for an empty input", () => {
  const { env } = settingsOf({ INPUT_MODEL: "a", QUORUM_MODEL: "b", OPENAI_API_KEY: "key" });
  expect(env).toMatchObject({ QUORUM_MODEL: "a", OPENAI_API_KEY: "key" });
});

it("shortens waits for the local forge only", () => {
  const fast = { QUORUM_FORGE_SPEED: "10" };
  expect(settingsOf(fast).times).toEqual(jobTimes);
  expect(settingsOf({ ...fast, GITHUB_API_URL: "http://127.0.0.1:1" }).times.holdMs).toBe(4000);
});

it("ends with annotations that carry no second command and no secret", () => {
  settingsOf({});
  const printed = vi.spyOn(console, "log").mockImplementation(() => undefined);
  const summary = join(folder, "summary.md");
  const code = openOutput({ GITHUB_STEP_SUMMARY: summary }).end("error", [
    `100% ${token}\n::add-mask::x`,
  ]);
  const [stop, resume, error] = printed.mock.calls.flat();
  printed.mockRestore();
  expect(code).toBe(1);
  expect(resume).toBe(`::${String(stop).replace("::stop-commands::", "")}::`);
  expect(error).toBe("::error::100%25 [redacted]%0A::add-mask::x");
  expect(readFileSync(summary, "utf8")).toContain("100% [redacted]");
});
