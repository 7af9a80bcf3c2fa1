// The operator's model settings: defaults, lists, and one clear line per mistake.
import { describe, expect, it } from "vitest";
import { dayLimits, parseModelSettings } from "../../../src/adapters/models/settings.ts";

const read = (env: Record<string, string>) =>
  parseModelSettings({ OPENAI_API_KEY: "sk-abc", ...env });

function settingsOf(env: Record<string, string>) {
  const settings = read(env);
  if (!settings.ok) throw new Error(settings.error.join("\n"));
  return settings.value;
}

/** The first model's server, beside the other settings. */
function serverOf(env: Record<string, string>) {
  const settings = settingsOf(env);
  return { ...settings, ...settings.models[0].access };
}

describe("the address", () => {
  const azure = "https://team.openai.azure.com";
  it.each([
    ["https://api.openai.com", "https://api.openai.com/v1", "responses"],
    ["https://api.openai.com/v1/chat/completions", "https://api.openai.com/v1", "responses"],
    ["eu.api.openai.com/v1/", "https://eu.api.openai.com/v1", "responses"],
    [`${azure}/`, `${azure}/openai/v1`, "responses"],
    [`${azure}/openai/responses?api-version=2025-04-01-preview`, `${azure}/openai/v1`, "responses"],
    [
      "https://a.services.ai.azure.com/api/projects/b",
      "https://a.services.ai.azure.com/openai/v1",
      "responses",
    ],
    [
      "https://a.services.ai.azure.com/anthropic/v1/messages",
      "https://a.services.ai.azure.com/anthropic/v1",
      "anthropic",
    ],
    ["https://api.anthropic.com", "https://api.anthropic.com/v1", "anthropic"],
    ["https://api.anthropic.com/v1/", "https://api.anthropic.com/v1", "anthropic"],
    ["https://api.deepseek.com/anthropic", "https://api.deepseek.com/anthropic/v1", "anthropic"],
    ["https://openrouter.ai", "https://openrouter.ai/api/v1", "chat"],
    ['"https://api.groq.com/openai/v1/chat/completions"', "https://api.groq.com/openai/v1", "chat"],
    [
      "https://generativelanguage.googleapis.com/v1beta/",
      "https://generativelanguage.googleapis.com/v1beta/openai",
      "chat",
    ],
    ["https://gateway.example/llm/v1/responses", "https://gateway.example/llm/v1", "responses"],
    ["https://api.openai.com.example/v1", "https://api.openai.com.example/v1", "chat"],
    ["http://0.0.0.0:8000/v1", "http://127.0.0.1:8000/v1", "chat"],
    ["localhost:1234/v1", "http://localhost:1234/v1", "chat"],
    ["http://localhost:11434/api/chat", "http://localhost:11434", "chat"],
  ])("%s is %s, which speaks %s", (OPENAI_BASE_URL, baseUrl, api) => {
    expect(serverOf({ OPENAI_BASE_URL, QUORUM_MODEL: "a" })).toMatchObject({ baseUrl, api });
  });

  it("of an Azure deployment names the model", () => {
    const OPENAI_BASE_URL = `${azure}/openai/deployments/coder/chat/completions?api-version=2025-01-01`;
    expect(serverOf({ OPENAI_BASE_URL })).toMatchObject({
      query: {},
      models: [{ name: "coder" }],
    });
  });

  it("gives way to QUORUM_MODEL_API", () => {
    expect(serverOf({ QUORUM_MODEL_API: "Chat" }).api).toBe("chat");
  });
});

describe("the key", () => {
  const anthropic = { baseUrl: "https://api.anthropic.com/v1", api: "anthropic" };
  const both = { ANTHROPIC_API_KEY: "sk-ant-own" };
  it.each<[Record<string, string>, object]>([
    [{}, { baseUrl: "https://api.openai.com/v1", models: [{ name: "gpt-6.2-sol" }] }],
    [{ OPENAI_API_KEY: "sk-ant-a" }, { ...anthropic, models: [{ name: "claude-sonnet-5-6" }] }],
    [{ OPENAI_API_KEY: "sk-or-a" }, { api: "chat", models: [{ name: "openai/gpt-6.2-sol" }] }],
    [
      { ...both, OPENAI_API_KEY: "" },
      { ...anthropic, apiKey: "sk-ant-own" },
    ],
    [
      { ...both, QUORUM_MODEL: "claude-opus-5-5" },
      { ...anthropic, apiKey: "sk-ant-own" },
    ],
    [{ OPENAI_API_KEY: '"sk-ant-a"' }, { ...anthropic, apiKey: "sk-ant-a" }],
    [both, { api: "responses", apiKey: "sk-abc" }],
    [
      { ...both, OPENAI_API_KEY: "", ANTHROPIC_BASE_URL: "https://gateway.example" },
      { baseUrl: "https://gateway.example/v1", api: "anthropic" },
    ],
    [{ ...both, OPENAI_API_KEY: "", OPENAI_BASE_URL: "localhost:8080" }, { apiKey: "none" }],
  ])("of %j goes to its own provider", (env, expected) => {
    expect(serverOf(env)).toMatchObject({ ...expected, notes: [] });
  });

  const google = "https://generativelanguage.googleapis.com/v1beta/openai";
  it.each([
    ["gsk_a", "https://api.groq.com/openai/v1"],
    ["xai-a", "https://api.x.ai/v1"],
    ["AIzaA", google],
    ["AQ.Ab8", google],
  ])("%s goes to %s, which has no default model", (OPENAI_API_KEY, baseUrl) => {
    expect(serverOf({ OPENAI_API_KEY, QUORUM_MODEL: "a" })).toMatchObject({ baseUrl });
    const missing = `QUORUM_MODEL is missing, and ${new URL(baseUrl).host} has no default model`;
    expect(read({ OPENAI_API_KEY })).toEqual({
      ok: false,
      error: [expect.stringContaining(missing)],
    });
  });
});

describe("prices", () => {
  const pricesOf = (env: Record<string, string>) =>
    settingsOf(env).models.map(({ tiers }) => tiers[0]);

  it.each<[Record<string, string>, number[]]>([
    [{}, [2, 10, 0.1, 2.5]],
    [{ QUORUM_MODEL: "gpt-6-luna" }, [0.1, 0.5, 0.01, 0.125]],
    [
      { QUORUM_MODEL: "team/gpt-6-luna", OPENAI_BASE_URL: "gateway.example/v1" },
      [0.1, 0.5, 0.01, 0.125],
    ],
    [{ QUORUM_PRICE_IN: "1" }, [1, 10, 0.05, 1.25]],
    [{ QUORUM_PRICE_OUT: "3", QUORUM_PRICE_CACHED: "0.5" }, [2, 3, 0.5, 2.5]],
    [{ QUORUM_MODEL: "unheard-of" }, [5, 20, 5, 6.25]],
    [{ QUORUM_MODEL: "gpt-99-astra" }, [10, 50, 10, 12.5]],
    [{ QUORUM_MODEL: "gpt-6.2-astra" }, [8, 40, 0.4, 10]],
    [{ QUORUM_MODEL: "gpt-6.2-cyber" }, [40, 200, 2, 50]],
    [{ QUORUM_MODEL: "anthropic/claude-fable-5.2", OPENAI_API_KEY: "sk-or-a" }, [8, 40, 0.2, 10]],
    [{ OPENAI_BASE_URL: "eu.api.openai.com" }, [2.2, 11, 0.11, 2.75]],
    [{ OPENAI_BASE_URL: "eu.api.openai.com", QUORUM_MODEL: "gpt-4.1" }, [2, 8, 0.5, 2]],
    [{ OPENAI_BASE_URL: "http://127.0.0.1:8080/v1/" }, [2, 10, 0.1, 2.5]],
    [{ OPENAI_BASE_URL: "localhost", QUORUM_PRICE_IN: "0", QUORUM_PRICE_OUT: "0" }, [0, 0, 0, 0]],
  ])("of %j are %j", (env, expected) => {
    const [prices] = pricesOf(env);
    const found = [prices?.input, prices?.output, prices?.cacheRead, prices?.cacheWrite];
    expect(found).toEqual(expected.map((price) => expect.closeTo(price, 9)));
  });

  it.each([
    ["openai/gpt-oss-120b", "api.groq.com"],
    ["deepseek-chat", "api.deepseek.com"],
    ["mistral-large-latest", "api.mistral.ai/v1"],
  ])("of the open weights %s are known at %s, not at any host", (QUORUM_MODEL, OPENAI_BASE_URL) => {
    expect(settingsOf({ QUORUM_MODEL, OPENAI_BASE_URL }).notes).toEqual([]);
    expect(settingsOf({ QUORUM_MODEL, OPENAI_BASE_URL: "host.example/v1" })).toMatchObject({
      models: [{ tiers: [{ input: 5, output: 20 }], windowTokens: null }],
      notes: [expect.stringContaining("is not known")],
    });
  });

  it.each([
    ["gpt-6.2-sol", 2, 10],
    ["openai/gpt-6.2-sol", 2, 10],
    ["openrouter/anthropic/claude-sonnet-5.6", 2, 10],
    ["bedrock/us.anthropic.claude-sonnet-5-5", 2, 10],
    ["azure-gpt-6-luna", 0.1, 0.5],
    ["openai:gpt-6-luna", 0.1, 0.5],
    ["gemini/gemini-99-pro", 10, 50],
    ["openrouter/qwen/qwen3-coder", 5, 20],
    ["qwen/qwen3-coder", 0, 0],
    ["openai/gpt-oss-20b", 0, 0],
    ["gpt-oss:120b", 0, 0],
    ["EleutherAI/gpt-j-6b", 0, 0],
    ["google/gemma-3-27b", 0, 0],
    ["Qwen3-14B-Claude-Opus-Distill", 0, 0],
  ])("of %s on this machine are $%d and $%d", (QUORUM_MODEL, input, output) => {
    const read = settingsOf({ QUORUM_MODEL, OPENAI_BASE_URL: "localhost:4000" });
    expect(read.models[0].tiers[0]).toMatchObject({ input, output });
    expect(dayLimits(read).microUsd).toBe(25e6);
  });

  it.each(["deepseek/deepseek-chat", "mistral/mistral-large-latest"])(
    "of %s on this machine are not zero",
    (QUORUM_MODEL) => {
      const read = settingsOf({ QUORUM_MODEL, OPENAI_BASE_URL: "localhost:4000" });
      expect(read.models[0].tiers[0]?.input).toBeGreaterThan(0);
    },
  );

  it("are set for all models at once, or for each", () => {
    const env = { QUORUM_MODEL: "a, b", QUORUM_PRICE_IN: "1", QUORUM_PRICE_OUT: "2,3.5" };
    expect(pricesOf(env)).toMatchObject([
      { input: 1, output: 2 },
      { input: 1, output: 3.5 },
    ]);
    expect(settingsOf(env).notes).toEqual([]);
  });

  it("that were set for a cheaper default are warned of", () => {
    const old = { QUORUM_PRICE_IN: "0.4", QUORUM_PRICE_OUT: "1.6" };
    expect(settingsOf(old).notes).toEqual([expect.stringContaining("is listed at $2 and $10")]);
    expect(settingsOf({ ...old, QUORUM_MODEL: "gpt-6.2-sol" }).notes).toEqual([]);
  });

  it("that are assumed are named with their model", () => {
    const { notes, models } = settingsOf({ QUORUM_MODEL: "gpt-6-luna,unheard-of" });
    expect(notes).toEqual([expect.stringMatching(/^The price of unheard-of .*QUORUM_PRICE_IN/)]);
    expect(models.map(({ windowTokens }) => windowTokens)).toEqual([1_050_000, null]);
  });
});

describe("parseSettings", () => {
  it("needs no key for a server on this machine", () => {
    expect(parseModelSettings({ OPENAI_BASE_URL: "http://127.0.0.1:8080/v1/" }).ok).toBe(true);
  });

  it.each<[Record<string, string>, string]>([
    [{ OPENAI_API_KEY: " " }, "OPENAI_API_KEY is missing"],
    [{ OPENAI_API_KEY: "sk-a b" }, "OPENAI_API_KEY contains"],
    [{ OPENAI_BASE_URL: "my server" }, "OPENAI_BASE_URL is not an http(s) address"],
    [{ QUORUM_MODEL_API: "grpc" }, "QUORUM_MODEL_API names no API"],
    [{ OPENAI_BASE_URL: "http://models.example/v1" }, "OPENAI_BASE_URL is not encrypted"],
    [{ OPENAI_BASE_URL: "http://localhost.evil.example/v1" }, "OPENAI_BASE_URL is not encrypted"],
    [{ OPENAI_BASE_URL: "https://me:pw@models.example" }, "OPENAI_BASE_URL contains a user name"],
    [{ QUORUM_MODEL: "a,,b" }, "QUORUM_MODEL contains no name"],
    [{ QUORUM_MODEL: "a,a" }, "QUORUM_MODEL names a model twice"],
    [{ QUORUM_MODEL: "a,b,c,d,e,f,g,h,i" }, "QUORUM_MODEL names 9 models"],
    [{ QUORUM_MODEL: "a,b", QUORUM_PRICE_IN: "1,2,3" }, "QUORUM_PRICE_IN has 3 values"],
    [{ QUORUM_PRICE_OUT: "-1" }, "QUORUM_PRICE_OUT is below 0"],
    [{ QUORUM_DAY_USD: "lots" }, "QUORUM_DAY_USD is not a number"],
    [{ QUORUM_DAY_USD: "-1" }, "QUORUM_DAY_USD is below 0"],
    [{ QUORUM_MODEL_CONCURRENCY: "0" }, "QUORUM_MODEL_CONCURRENCY is below 1"],
    [{ QUORUM_MODEL_TIMEOUT_SECONDS: "99999" }, "QUORUM_MODEL_TIMEOUT_SECONDS is above 3600"],
  ])("refuses %j with one line that names it", (env, line) => {
    const settings = read(env);
    expect(settings.ok ? [] : settings.error).toEqual([expect.stringContaining(line)]);
  });

  it("names every mistake at once and never repeats a key", () => {
    const settings = read({ OPENAI_API_KEY: "secret key", QUORUM_DAY_USD: "x", QUORUM_MODEL: "," });
    expect(settings.ok ? [] : settings.error).toHaveLength(3);
    expect(JSON.stringify(settings)).not.toContain("secret");
  });
});
