// The self-check passes a model that follows the format, and says plainly why another is no use.
import { describe, expect, it } from "vitest";
import { selfCheck } from "../../../src/adapters/models/self-check.ts";
import type { Prompt, Sample } from "../../../src/core/prompts/prompt.ts";
import type { Model } from "../../../src/engine/ports.ts";

const usage = { inputTokens: 300, outputTokens: 40, microUsd: 1234 };
const answered = (text: string): Sample => ({ kind: "answered", text, finish: "stop", usage });

/** Gives the samples in turn; the last one again and again. */
function modelOf(...samples: readonly ((prompt: Prompt) => Sample)[]): Model & { asked: number } {
  const model = {
    asked: 0,
    costMax: () => 0,
    sample: (prompt: Prompt) => {
      const answer = samples[Math.min(model.asked, samples.length - 1)];
      model.asked += 1;
      return Promise.resolve(answer ? answer(prompt) : answered(""));
    },
  };
  return model;
}

const obedient = (): Sample =>
  answered("ANSWER\n@@ src/add.js new\n```\nexport const add = (a, b) => a + b;\n```");

describe("selfCheck", () => {
  it("passes a model that follows the format, with tokens and cost", async () => {
    expect(await selfCheck(modelOf(obedient))).toEqual({
      ok: true,
      value: "follows the answer format (300 + 40 tokens, $0.001234)",
    });
  });

  it("asks every configured model", async () => {
    const model = modelOf(obedient, () => answered("hello"));
    const checked = await selfCheck(model, 2);
    expect(checked).toMatchObject({ ok: false, error: expect.stringContaining("model 2: ") });
    // One answer of the first; of the second, four and one to a short prompt.
    expect(model.asked).toBe(6);
  });

  const small = (): Sample => answered("```js\nfunction add(a, b) { return a + b; }\n```");

  it("names a model that only answers short prompts, beside a capable one", async () => {
    const short: number[] = [];
    const checked = await selfCheck(modelOf(obedient, small), 2, undefined, (i) => short.push(i));
    expect(checked).toMatchObject({ ok: true, value: expect.stringContaining("not model 2") });
    expect(short).toEqual([1]);
  });

  it.each([1, 2])("refuses %i such models without another", async (models) => {
    expect(await selfCheck(modelOf(small), models)).toMatchObject({ ok: false });
  });

  it("passes a model that leaves the form once, and counts both calls", async () => {
    expect(await selfCheck(modelOf(() => answered("hello"), obedient))).toEqual({
      ok: true,
      value: "follows the answer format (600 + 80 tokens, $0.002468)",
    });
  });

  it.each<[string, Sample, string]>([
    ["talks", answered("Sure! Here it is."), 'it answered "Sure! Here it is."'],
    ["fences", answered("```js\nlet add;\n```"), "does not follow the answer format"],
    ["is cut off", { kind: "answered", text: "EDIT", finish: "length", usage }, "cut off"],
    ["refuses", { kind: "refused", text: "I cannot do that.", usage }, "I cannot do that."],
    ["says nothing", answered(" "), "empty"],
  ])("says why a model that %s cannot be used, and what to do", async (_, sample, because) => {
    const checked = await selfCheck(modelOf(() => sample));
    expect(checked).toMatchObject({ ok: false, error: expect.stringContaining(because) });
    expect(checked).toMatchObject({ ok: false, error: expect.stringContaining("QUORUM_MODEL") });
  });

  it("says why a server could not be asked, and asks it once", async () => {
    const away = modelOf(() => ({ kind: "failed", because: "ECONNREFUSED", retryAfterMs: null }));
    const error = "the model call failed: ECONNREFUSED";
    expect(await selfCheck(away)).toEqual({ ok: false, error });
    expect(away.asked).toBe(1);
  });

  const down = (): Sample => ({ kind: "failed", because: "503", retryAfterMs: null });
  const refused = (): Sample => ({
    kind: "failed",
    because: "401",
    retryAfterMs: null,
    lasting: true,
  });

  it("names every model that fails", async () => {
    const error = expect.stringMatching(/^model 1: .*503; model 2: .*401$/);
    expect(await selfCheck(modelOf(down, refused, obedient), 3)).toEqual({ ok: false, error });
  });

  it.each([
    ["a capable model", obedient, { value: expect.stringMatching(/not model 1, .*503/) }],
    ["a small model", small, { ok: false }],
    ["another that is down", down, { ok: false }],
  ])("lets a run begin with a server down only if one works: %s", async (_, other, expected) => {
    const checked = await selfCheck(modelOf(down, other), 2, undefined, undefined, true);
    expect(checked).toMatchObject(expected);
  });

  it("lets no run begin with a key that is refused", async () => {
    const checked = await selfCheck(modelOf(refused, obedient), 2, undefined, undefined, true);
    expect(checked).toMatchObject({ ok: false });
  });

  it("asks again when the server only refused a field, but not for ever", async () => {
    const picky = (): Sample => ({ kind: "failed", because: "no seed", retryAfterMs: 0 });
    const model = modelOf(picky, picky, obedient);
    expect(await selfCheck(model)).toMatchObject({ ok: true });
    expect(model.asked).toBe(3);
    const stubborn = modelOf(picky);
    expect(await selfCheck(stubborn)).toMatchObject({ ok: false });
    expect(stubborn.asked).toBe(14);
  });

  it.each([
    [33_000, true],
    [3_600_000, false],
  ])("outlasts a rate limit of %i ms: %s", async (retryAfterMs, ok) => {
    const limited = (): Sample => ({ kind: "failed", because: "429", retryAfterMs });
    expect(await selfCheck(modelOf(limited, obedient))).toMatchObject({ ok });
  });

  it("raises the output limit once for a thinking model, and names it", async () => {
    const model = modelOf(({ outputTokensMax: thinkingCutAt }) => ({
      kind: "answered",
      text: "",
      finish: "length",
      thinkingCutAt,
      usage,
    }));
    const error: unknown = expect.stringContaining("thinking used up the output limit of 8000");
    expect(await selfCheck(model)).toEqual({ ok: false, error });
  });
});
