// The images that an agent's tools have shown: how each API gets them, and what a refusal changes.
import { describe, expect, it } from "vitest";
import { guessTokensIn } from "../../../src/adapters/models/call-cost.ts";
import { openModel } from "../../../src/adapters/models/model.ts";
import { disguiseSecrets } from "../../../src/adapters/models/secret-stand-ins.ts";
import type { Image, Prompt, Turn } from "../../../src/core/prompts/prompt.ts";
import { withinWindow } from "../../../src/core/prompts/question.ts";
import { inputTokensMax } from "../../../src/engine/budget/tokens.ts";
import * as given from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, picture, prompt, saying, settings } from "./questions.ts";

const tools = [{ name: "shell", description: "Runs it.", parameters: { type: "object" } }];
const shot = (n: number): Image => ({ name: `${n}.jpg`, mediaType: "image/jpeg", base64: `P${n}` });
const calls = [{ ...given.call, result: "Taken." }];
const turn = (n: number): Turn => ({ reply: "", calls, feedback: "Go on.", images: [shot(n)] });
const turnsTo = (count: number) => Array.from({ length: count }, (_, i) => turn(i + 1));
const imagesIn = (body: unknown) => JSON.stringify(body).match(/(?<=base64,)\w+/g) ?? [];

/** @param refuse gives the words with which the server refuses a body, if it does. */
function serving(
  refuse: (body: unknown) => string | false,
  api = "chat",
  answer: object = given.chatCompletion,
) {
  const [accepted, refused]: [unknown[][], unknown[]] = [[], []];
  const chosen = settings({ QUORUM_MODEL_API: api });
  const model = openModel(chosen, manualClock(), null, undefined, async (url, init) => {
    const body = Object(await new Request(url, init).json());
    const message = refuse(body);
    (message ? refused : accepted).push(body.messages ?? body.input);
    return message ? Response.json({ error: { message } }, { status: 400 }) : Response.json(answer);
  });
  /** A refusal is retried, as the engine does. */
  async function ask(turns: readonly Turn[], more: Partial<Prompt> = {}) {
    for (;;) {
      const sample = await model.sample({ ...prompt, tools, turns, ...more }, draw);
      if (sample.kind !== "failed" || sample.lasting || refused.length > 9) return sample;
    }
  }
  return { accepted, refused, ask };
}

const url = "data:image/jpeg;base64,P1";
const source = { type: "base64", media_type: "image/jpeg", data: "P1" };
const user = (...content: object[]) => ({ role: "user", content });
const { id } = given.call;

describe.each([
  {
    api: "chat",
    answer: given.chatCompletion,
    type: "text",
    image: { type: "image_url", image_url: { url } },
    afterCall: (parts: object[]) => [
      { role: "tool", tool_call_id: id, content: "Taken." },
      user(...parts),
    ],
  },
  {
    api: "responses",
    answer: given.response,
    type: "input_text",
    image: { type: "input_image", image_url: url, detail: "high" },
    afterCall: (parts: object[]) => [
      { type: "function_call_output", call_id: id, output: "Taken." },
      user(...parts),
    ],
  },
  {
    api: "anthropic",
    answer: given.message,
    type: "text",
    image: { type: "image", source },
    afterCall: (parts: object[]) => [
      user({ type: "tool_result", tool_use_id: id, content: "Taken." }, ...parts),
    ],
  },
])("$api", ({ api, answer, type, image, afterCall }) => {
  const named = [{ type, text: "Image 1.jpg:\n" }, image];
  const told = [...named, { type, text: "Go on." }];

  it.each([
    ["between the results and the feedback", turn(1), afterCall(told)],
    ["without feedback", { ...turn(1), feedback: "" }, afterCall(named)],
    ["without tool calls", { ...turn(1), calls: [] }, [user(...told)]],
  ])("gets a turn's images %s", async (_, sent, end) => {
    const { ask, accepted } = serving(() => false, api, answer);
    expect(await ask([sent])).not.toHaveProperty("turnImagesLeftOut");
    expect(accepted[0]?.slice(-end.length)).toEqual(end);
  });
});

const takesAtMost = (count: number, words = "Too many images.") =>
  serving((body) => imagesIn(body).length > count && words);

describe("a refusal", () => {
  it.each([
    ["This model does not support images.", 1],
    ["Bad request.", 2],
  ])("with %j is not repeated in later turns, or after a trim", async (words, refusals) => {
    const { ask, accepted, refused } = takesAtMost(0, words);
    for (const turns of [turnsTo(1), turnsTo(2), turnsTo(4).slice(2)])
      expect(await ask(turns)).toMatchObject({ kind: "answered", turnImagesLeftOut: true });
    expect(refused).toHaveLength(refusals);
    const content = "Image 1.jpg cannot be shown to you.\nGo on.";
    expect(accepted[0]?.at(-1)).toEqual({ role: "user", content });
    expect(accepted[1]?.slice(0, accepted[0]?.length)).toEqual(accepted[0]);
  });

  it("leaves what was sent before as it was, and other conversations their images", async () => {
    const { ask, accepted, refused } = takesAtMost(3);
    for (const count of [2, 3, 4])
      expect(await ask(turnsTo(count), { images: [picture] })).not.toHaveProperty("imagesLeftOut");
    await ask(turnsTo(3), { user: "Write g." });
    expect(refused).toHaveLength(1);
    const kept = [picture.base64, "P1", "P2"];
    expect(accepted.map(imagesIn)).toEqual([kept, kept, kept, ["P1", "P2", "P3"]]);
    expect(accepted[2]?.slice(0, accepted[1]?.length)).toEqual(accepted[1]);
  });

  it("comes three times at most where a blind model takes over a conversation", async () => {
    const { ask, refused } = takesAtMost(0);
    for (const count of [6, 7])
      expect(await ask(turnsTo(count), { images: [picture] })).toHaveProperty("imagesLeftOut");
    expect(refused).toHaveLength(3);
  });

  it("that had another cause costs no images", async () => {
    let isBroken = false;
    const { ask, accepted } = serving(() => isBroken && "Bad request.");
    await ask([]);
    isBroken = true;
    expect(await ask(turnsTo(2))).toMatchObject({ lasting: true });
    isBroken = false;
    await ask(turnsTo(2));
    expect(imagesIn(accepted[1])).toEqual(["P1", "P2"]);
  });

  it.each([
    "Unexpected role 'user' after role 'tool'",
    "After the optional system message, conversation roles must alternate user and assistant roles",
  ])("with %j puts a reply after the results, and keeps the images", async (words) => {
    const rolesIn = (messages: unknown) => JSON.stringify(messages).match(/(?<="role":")\w+/g);
    const { ask, accepted, refused } = serving(
      (body) => String(rolesIn(body)).includes("tool,user") && words,
    );
    expect(await ask(turnsTo(1))).not.toHaveProperty("turnImagesLeftOut");
    const [silent, told] = [
      { reply: "", calls, feedback: "" },
      { reply: "", calls, feedback: "Go on." },
    ];
    await ask([silent, told], { user: "Write g." });
    expect(refused).toHaveLength(1);
    expect(accepted.map(imagesIn)).toEqual([["P1"], []]);
    expect(accepted.map((one) => rolesIn(one)?.slice(2).join())).toEqual([
      "assistant,tool,assistant,user",
      "assistant,tool,assistant,tool,assistant,user",
    ]);
  });

  it("of tools keeps the images", async () => {
    const { ask, accepted } = serving(
      (body) => "tools" in Object(body) && "Does not support tools",
    );
    await ask(turnsTo(1));
    expect(imagesIn(accepted)).toEqual(["P1"]);
  });

  it("of earlier turns has them retold with a note for each image", async () => {
    const missing = "Function call is missing a thought_signature in functionCall parts.";
    const { ask, accepted } = serving((body) => /tool_calls/.test(JSON.stringify(body)) && missing);
    expect(await ask(turnsTo(1))).toHaveProperty("turnImagesLeftOut");
    expect(JSON.stringify(accepted[0]?.[1])).toContain("Image 1.jpg cannot be shown to you.");
  });
});

it("counts the images of turns in reservations and guesses", () => {
  const shown = { ...prompt, turns: turnsTo(2) };
  const plain = { ...prompt, turns: turnsTo(2).map((one) => ({ ...one, images: [] })) };
  const counted = { tokens: 1, of: "" };
  expect(inputTokensMax(shown) - inputTokensMax(plain)).toBe(16_000);
  expect(inputTokensMax({ ...shown, counted })).toBeGreaterThan(8000);
  expect(guessTokensIn(shown) - guessTokensIn(plain)).toBe(4000);
});

it("adds the images that were left out to the server's count", async () => {
  const usage = { prompt_tokens: 1500, completion_tokens: 1 };
  const answer = completion(saying("ok"), { usage });
  const { ask } = serving((body) => imagesIn(body).length > 0 && "No images.", "chat", answer);
  expect(await ask(turnsTo(1))).toMatchObject({ counted: { tokens: 9500 } });
});

it("counts images toward the window, and keeps those of a shortened turn", () => {
  expect(withinWindow(turnsTo(3), 16_000)).toHaveLength(3);
  expect(withinWindow(turnsTo(3), 15_000)).toHaveLength(1);
  const [short] = withinWindow([{ ...turn(1), reply: "x".repeat(9000) }], 6000);
  expect(short?.images).toEqual([shot(1)]);
  expect(short?.reply.length).toBeLessThan(1000);
});

it("hides a secret in an image's name, and leaves its data alone", () => {
  const secret = `ghp_${"aB3dE6gH9".repeat(4)}`;
  const turns = [{ ...turn(1), images: [{ ...shot(1), name: secret, base64: secret }] }];
  const image = disguiseSecrets({ ...prompt, turns }).prompt.turns?.[0]?.images?.[0];
  expect(image?.name).not.toBe(secret);
  expect(image?.base64).toBe(secret);
});
