// Whole conversations with imitations of servers that have rules about earlier replies.
import { hash } from "node:crypto";
import { afterEach, describe, expect, it } from "vitest";
import { z } from "zod";
import { openModel } from "../../../src/adapters/models/model.ts";
import type { Prompt, Turn } from "../../../src/core/prompts/prompt.ts";
import { withinWindow } from "../../../src/core/prompts/question.ts";
import { nock } from "../../nock.ts";
import * as given from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, host, prompt, saying, settings } from "./questions.ts";

afterEach(() => nock.cleanAll());

const request = z.looseObject({ messages: z.array(z.looseObject({ role: z.string() })) });
type Body = z.output<typeof request>;

/** A text is a refusal with status 400, and a list is a stream. */
type Rule = (body: Body) => string | object | object[];

const tools = [{ name: "shell", description: "Runs it.", parameters: { type: "object" } }];

function talkTo(rule: Rule, env: Record<string, string> = {}) {
  const [accepted, refused]: [Body[], Body[]] = [[], []];
  nock(host)
    .persist()
    .post(() => true)
    .reply(async (sent: Request) => {
      const body = request.parse(await sent.json());
      const answer = rule(body);
      const json = { "content-type": "application/json" };
      (typeof answer === "string" ? refused : accepted).push(body);
      if (Array.isArray(answer)) return [200, given.asStream(answer), given.eventStream];
      if (typeof answer !== "string") return [200, JSON.stringify(answer), json];
      return [400, JSON.stringify({ error: { message: answer } }), json];
    });
  const open = () => openModel(settings(env), manualClock(), null);
  const talk = {
    accepted,
    refused,
    model: open(),
    turns: [] as readonly Turn[],
    restart: () => void (talk.model = open()),
    /** Adds turns, each saved and loaded again. A refusal is retried as the engine does. */
    async goOn(count: number, changed: Partial<Prompt> = {}): Promise<void> {
      for (const end = accepted.length + count; accepted.length < end;) {
        const asked = { ...prompt, tools, turns: talk.turns, ...changed };
        const sample = await talk.model.sample(asked, { ...draw, effort: "medium" });
        if (sample.kind === "failed" && sample.lasting) throw new Error(sample.because);
        if (refused.length >= 10) throw new Error("The engine gives up.");
        if (sample.kind !== "answered") continue;
        const result = `result ${accepted.length} ${"x".repeat(100)}`;
        const calls = sample.calls?.map((one) => ({ ...one, result }));
        const turn = { reply: sample.text, calls, native: sample.native, feedback: "" };
        talk.turns = JSON.parse(JSON.stringify([...talk.turns, turn]));
      }
    },
  };
  return talk;
}

const repliesIn = ({ messages }: Body) => messages.filter(({ role }) => role === "assistant");
const timesIn = (body: unknown, text: string) => JSON.stringify(body).split(text).length - 1;

const calling = (more: object, call: object = {}) =>
  completion(saying(null, "tool_calls", { ...more, tool_calls: [{ ...given.toolCall, ...call }] }));

const streamOf = (...deltas: object[]) => [
  ...deltas.map((delta) => ({ choices: [{ delta }] })),
  { choices: [{ delta: {}, finish_reason: "tool_calls" }], usage: calling({})["usage"] },
];

const signed = { extra_content: { google: { thought_signature: "c2lnbmVk" } } };

const gemini: Rule = (body) =>
  timesIn(body, "c2lnbmVk") < timesIn(body, '"tool_calls"')
    ? "Function call is missing a thought_signature in functionCall parts."
    : calling({}, signed);

const passBack = "The `reasoning_content` in the thinking mode must be passed back to the API.";

/** Every second reply is only text. */
const deepSeek: Rule = (body) => {
  const replies = repliesIn(body);
  if (replies.some((one) => one["reasoning_content"] !== "So so.")) return passBack;
  if (replies.length % 2 === 1)
    return completion(saying("Hm", "stop", { reasoning_content: "So so." }));
  const pieces = ["So", " so."].map((reasoning_content) => ({ reasoning_content, content: null }));
  return streamOf(...pieces, { reasoning_content: null, tool_calls: [given.toolCall] });
};

describe.each([
  ["Gemini", gemini],
  ["DeepSeek", deepSeek],
])("%s", (_, rule) => {
  it("gets its reasoning back after a restart, a trim and a changed first message", async () => {
    const talk = talkTo(rule);
    await talk.goOn(8);
    talk.restart();
    talk.turns = withinWindow(talk.turns, 500);
    const kept = talk.turns.length;
    await talk.goOn(2, { user: "Write g." });
    expect(kept).toBeLessThan(8);
    expect(talk.accepted.map((body) => repliesIn(body).length).slice(-3)).toEqual([
      7,
      kept,
      kept + 1,
    ]);
    expect(talk.refused).toEqual([]);
  });

  it("is told another model's turns in the first message, and goes on with tools", async () => {
    const talk = talkTo(rule);
    talk.turns = [{ reply: "", calls: [{ ...given.call, result: "a.js" }], feedback: "" }];
    await talk.goOn(3);
    expect(talk.refused).toHaveLength(1);
    expect(talk.accepted.map((body) => repliesIn(body).length)).toEqual([0, 1, 2]);
    expect(talk.accepted[2]).toMatchObject({ tools: [{}], reasoning_effort: "medium" });
    expect(talk.accepted[2]?.messages[1]?.["content"]).toMatch(/^Write f\.[^]*"ls"[^]*a\.js/);
  });
});

describe("the fields that only a server knows", () => {
  const format = "anthropic-claude-v1";
  const thought = { type: "reasoning.text", format, index: 0 };
  const sealed = (id: string) => ({ type: "reasoning.encrypted", index: 0, id, data: "AA" });
  const own = {
    channel: "notes",
    reasoning: "haha",
    reasoning_details: [{ ...thought, text: "haha", signature: "s" }, sealed("a"), sealed("b")],
    vendor: { state: "abcd", n: 1 },
  };
  const call = { ...signed, function: { ...given.toolCall.function, seal: "z" } };
  const syllable = {
    channel: "notes",
    reasoning: "ha",
    reasoning_details: [{ ...thought, text: "ha", signature: "" }],
  };
  const stream = streamOf(
    { role: "assistant", ...syllable, vendor: { state: "ab", n: 1 }, audio: null },
    { role: "assistant", ...syllable, vendor: { state: "cd" } },
    { reasoning_details: [{ ...thought, signature: "s" }, sealed("a")] },
    {
      reasoning_details: [sealed("b")],
      tool_calls: [{ ...given.toolCall, ...call, index: 0, extra_content: null }],
    },
    { tool_calls: [{ index: 0, ...signed }] },
  );

  it.each([
    ["a plain answer", calling({ ...own, audio: null, annotations: [] }, call)],
    ["a stream", stream],
  ])("go back whole from %s", async (_, answer) => {
    const talk = talkTo(() => answer);
    await talk.goOn(2);
    expect(talk.accepted.flatMap(repliesIn)).toEqual([
      { role: "assistant", content: "", ...own, tool_calls: [{ ...given.toolCall, ...call }] },
    ]);
  });

  it("are dropped after a change if they hold Claude's thinking", async () => {
    const talk = talkTo(() => stream);
    await talk.goOn(1);
    await talk.goOn(2, { user: "Write g." });
    expect(talk.accepted.map((body) => timesIn(body, format))).toEqual([0, 0, 1]);
  });

  it.each([
    ["'messages.2' : property 'reasoning' is unsupported", 1],
    ["Bad request", 6],
  ])("are soon left out for a server that answers them with: %s", async (words, refusals) => {
    const talk = talkTo((body) =>
      repliesIn(body).some((one) => "reasoning" in one) ? words : calling({ reasoning: "Hm." }),
    );
    await talk.goOn(12);
    expect(talk.refused).toHaveLength(refusals);
    expect(talk.accepted.at(-1)).toMatchObject({ tools: [{}], reasoning_effort: "medium" });
    expect(timesIn(talk.accepted.at(-1), '"tool_calls"')).toBe(11);
  });

  it("do not block a conversation behind a gateway that loses them", async () => {
    const talk = talkTo((body) => (repliesIn(body).length > 0 ? passBack : calling({})));
    await talk.goOn(12);
    expect(talk.refused).toHaveLength(3);
    expect(timesIn(talk.accepted.at(-1), "result ")).toBe(11);
  });
});

describe("Claude, which accepts a thinking block only after the history that it followed,", () => {
  const blocks = z.array(z.looseObject({ signature: z.string().optional() }));
  const bound =
    "messages.1.content.0: Invalid `signature` in `thinking` block. The block is bound to a " +
    "different conversation. Remove the block, or set " +
    '`thinking.block_binding.prefix_mismatch_behavior` to "drop_block". The `thinking` block ' +
    "that preceded this one when it was created is missing from this request.";

  function talkToClaude() {
    const account = { name: "first" };
    const rule: Rule = ({ system, tools: offered, messages }) => {
      const signatureAt = (end: number) =>
        hash("sha256", JSON.stringify([account, system, offered, messages.slice(0, end)]));
      const isStale = messages.some(({ content }, i) =>
        blocks.parse(content).some(({ signature }) => signature && signature !== signatureAt(i)),
      );
      const thinking = { type: "thinking", thinking: "", signature: signatureAt(messages.length) };
      const content = [thinking, ...given.messageBlocks.slice(1)];
      return isStale ? bound : { ...given.message, content };
    };
    const talk = talkTo(rule, { QUORUM_MODEL_API: "anthropic" });
    const thoughts = () => talk.accepted.map((body) => timesIn(body, '"signature"'));
    return { talk, account, thoughts };
  }

  const unchanged = { tools: [{}], output_config: { effort: "medium" }, cache_control: {} };

  it("gets only the blocks since a trim", async () => {
    const { talk, thoughts } = talkToClaude();
    await talk.goOn(6);
    talk.turns = withinWindow(talk.turns, 800);
    expect(talk.turns).toHaveLength(2);
    await talk.goOn(3);
    expect(thoughts()).toEqual([0, 1, 2, 3, 4, 5, 0, 1, 2]);
    expect(talk.refused).toEqual([]);
  });

  it.each<[string, Partial<Prompt>, number[]]>([
    ["the same question", {}, [2, 3]],
    ["another first message", { user: "Write g." }, [0, 1]],
    ["other instructions", { system: "Be long." }, [0, 1]],
    ["other tools", { tools: tools.map((one) => ({ ...one, description: "Runs." })) }, [0, 1]],
  ])("is resumed under %s", async (_, changed, expected) => {
    const { talk, thoughts } = talkToClaude();
    await talk.goOn(2);
    talk.restart();
    await talk.goOn(2, changed);
    expect(thoughts().slice(2)).toEqual(expected);
    expect(talk.refused).toEqual([]);
  });

  it.each([false, true])(
    "keeps effort, cache, tools and later blocks after it refused one (restarted: %s)",
    async (isRestarted) => {
      const { talk, account, thoughts } = talkToClaude();
      await talk.goOn(2);
      account.name = "second";
      if (isRestarted) talk.restart();
      await talk.goOn(3);
      expect(talk.refused).toHaveLength(1);
      expect(talk.accepted.at(-1)).toMatchObject(unchanged);
      expect(timesIn(talk.accepted.at(-1), '"tool_use"')).toBe(4);
      talk.turns = [];
      await talk.goOn(2, { user: "Another issue." });
      expect(thoughts()).toEqual([0, 1, 0, 1, 2, 0, 1]);
    },
  );

  it("refuses only once if the workers share what they learn", async () => {
    const { talk, account } = talkToClaude();
    await talk.goOn(2);
    account.name = "second";
    await talk.goOn(1);
    const learned = talk.model.learned?.(draw);
    talk.restart();
    talk.model.learned?.(draw, learned);
    await talk.goOn(1);
    expect(talk.refused).toHaveLength(1);
  });
});

it("does not blame the address of a server that refuses only one conversation", async () => {
  const talk = talkTo((body) => (timesIn(body, "result") > 0 ? "Bad request" : calling({})));
  await expect(talk.goOn(2)).rejects.toThrow("(400: Bad request); it answers other requests");
  expect(talk.model.learned?.(draw).unsupported).toEqual([]);
});

it("keeps the effort of a model that calls no tools while it reasons", async () => {
  const words =
    "Function tools with reasoning_effort are not supported for gpt-6-sol in " +
    "/v1/chat/completions. To use function tools, use /v1/responses or set " +
    "reasoning_effort to 'none'.";
  const talk = talkTo((body) =>
    body["tools"] && body["reasoning_effort"] !== "none" ? words : completion(saying("ok")),
  );
  await talk.goOn(2);
  expect(talk.refused).toHaveLength(1);
  expect(talk.accepted[1]).toHaveProperty("reasoning_effort", "medium");
});

describe("two calls in one stream", () => {
  const piece = (index: number | null, id: string, name: string, text: string) => ({
    tool_calls: [{ index, id, function: { name, arguments: text } }],
  });
  const [ls, pwd] = ['{"command":"ls"}', '{"command":"pwd"}'];
  const [start, endOfLs, endOfPwd] = ['{"command":', '"ls"}', '"pwd"}'];

  it.each<[string, Parameters<typeof piece>[]]>([
    [
      "have one index",
      [
        [0, "a", "shell", ls],
        [0, "b", "shell", pwd],
      ],
    ],
    [
      "have one index and no id",
      [
        [0, "", "shell", ls],
        [0, "", "shell", pwd],
      ],
    ],
    [
      "come in pieces without an index",
      [
        [null, "a", "shell", start],
        [null, "", "", endOfLs],
        [null, "b", "shell", start],
        [null, "", "", endOfPwd],
      ],
    ],
    [
      "alternate",
      [
        [0, "a", "shell", start],
        [1, "b", "shell", start],
        [0, "", "", endOfLs],
        [1, "", "", endOfPwd],
      ],
    ],
    [
      "alternate under one index, and repeat id and name",
      [
        [0, "a", "shell", start],
        [0, "b", "shell", start],
        [0, "a", "shell", endOfLs],
        [0, "b", "shell", endOfPwd],
      ],
    ],
  ])("stay apart if they %s", async (_, pieces) => {
    const talk = talkTo(() => streamOf(...pieces.map((one) => piece(...one))));
    await talk.goOn(1);
    const calls = talk.turns[0]?.calls ?? [];
    expect(calls).toMatchObject([ls, pwd].map((text) => ({ name: "shell", arguments: text })));
    expect(calls[0]?.id).not.toBe(calls[1]?.id);
  });
});
