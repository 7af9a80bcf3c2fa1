// One list of models at several servers: where each is asked, and that keys stay apart.
import { afterEach, describe, expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { parseModelSettings, placeholderKeys } from "../../../src/adapters/models/settings.ts";
import { redact } from "../../../src/engine/secrets.ts";
import { nock } from "../../nock.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, prompt, saying } from "./questions.ts";

afterEach(() => nock.cleanAll());

type Env = Record<string, string>;

const google = "generativelanguage.googleapis.com";
const mixed = {
  OPENAI_API_KEY: "sk-a",
  ANTHROPIC_API_KEY: "sk-ant-b",
  QUORUM_MODEL: "gpt-6.2-sol,claude-sonnet-5-5",
};

function settingsOf(env: Env) {
  const read = parseModelSettings({ ...mixed, ...env });
  if (!read.ok) throw new Error(read.error.join("\n"));
  return read.value;
}

describe("two models", () => {
  const [openai, anthropic] = ["api.openai.com responses", "api.anthropic.com anthropic"];
  const [atOpenai, atAnthropic] = [`${openai} sk-a`, `${anthropic} sk-ant-b`];
  const twice = (route: string) => [route, route];

  it.each<[Env, string[]]>([
    [{}, [atOpenai, atAnthropic]],
    [{ OPENAI_BASE_URL: "https://api.openai.com/v1" }, [atOpenai, atAnthropic]],
    [{ OPENAI_BASE_URL: "api.openai.com,api.anthropic.com" }, [atOpenai, atAnthropic]],
    [{ OPENAI_API_KEY: "AIzaC" }, [`${google} chat AIzaC`, atAnthropic]],
    [{ ANTHROPIC_BASE_URL: "own.example" }, [atOpenai, "own.example anthropic sk-ant-b"]],
    [{ QUORUM_MODEL_API: "chat" }, ["api.openai.com chat sk-a", atAnthropic]],
    [{ QUORUM_MODEL_API: ",chat" }, [atOpenai, "api.anthropic.com chat sk-ant-b"]],
    [{ OPENAI_API_KEY: '"sk-a, sk-ant-c"' }, [atOpenai, `${anthropic} sk-ant-c`]],
    [{ OPENAI_API_KEY: "AIzaC,sk-a", QUORUM_MODEL: "a,b" }, [`${google} chat AIzaC`, atOpenai]],
    [{ OPENAI_API_KEY: "", OPENAI_BASE_URL: "localhost," }, ["localhost chat none", atAnthropic]],
    [{ OPENAI_BASE_URL: "localhost,", QUORUM_MODEL: "a,b" }, ["localhost chat none", atOpenai]],
    [
      { OPENAI_API_KEY: "c,d", OPENAI_BASE_URL: "c.example/v1?v=1,https://d.example" },
      ["c.example chat c", "d.example chat d"],
    ],
    // These servers may have Claude models themselves.
    [{ OPENAI_BASE_URL: "gateway.example/v1" }, twice("gateway.example chat sk-a")],
    [{ OPENAI_BASE_URL: "gateway.example/v1?tags=a,b" }, twice("gateway.example chat sk-a")],
    [{ OPENAI_API_KEY: "sk-or-c", OPENAI_BASE_URL: "c.example" }, twice("c.example chat sk-or-c")],
    [
      { OPENAI_API_KEY: "AIzaC,AIzaC", OPENAI_BASE_URL: "c.example" },
      twice("c.example chat AIzaC"),
    ],
    [
      { OPENAI_API_KEY: "sk-c,sk-d", OPENAI_BASE_URL: "c.example" },
      ["c.example chat sk-c", "c.example chat sk-d"],
    ],
    [
      { OPENAI_API_KEY: "c,sk-ant-d", OPENAI_BASE_URL: "c.example/openai,c.example/anthropic" },
      ["c.example chat c", "c.example anthropic sk-ant-d"],
    ],
    [{ OPENAI_BASE_URL: "localhost:4000" }, twice("localhost:4000 chat sk-a")],
    [{ OPENAI_API_KEY: "sk-or-c" }, twice("openrouter.ai chat sk-or-c")],
    [{ OPENAI_API_KEY: "" }, twice(atAnthropic)],
  ])("with %j are asked at %j", (env, expected) => {
    const routes = settingsOf(env).models.map(
      ({ access }) => `${new URL(access.baseUrl).host} ${access.api} ${access.apiKey}`,
    );
    expect(routes).toEqual(expected);
  });

  it.each<[Env, string]>([
    [{ OPENAI_API_KEY: "a,b,c" }, "OPENAI_API_KEY has 3 values where 1 or 2 belongs"],
    [{ OPENAI_API_KEY: "a,b", QUORUM_MODEL: "" }, "OPENAI_API_KEY has 2 values where 1 belongs"],
    [{ OPENAI_API_KEY: ",sk-a" }, "OPENAI_API_KEY has no key for gpt-6.2-sol"],
    [{ OPENAI_BASE_URL: ",," }, "OPENAI_BASE_URL has 3 values"],
    [{ OPENAI_BASE_URL: "c.example,typo" }, "OPENAI_BASE_URL is not an http(s) address"],
    [{ QUORUM_MODEL_API: "chat,grpc" }, "QUORUM_MODEL_API names no API"],
    [{ ANTHROPIC_API_KEY: "a b" }, "ANTHROPIC_API_KEY contains an invalid character"],
    [{ OPENAI_BASE_URL: ",c.example" }, "OPENAI_API_KEY has 1 value for 2 servers"],
    [
      { OPENAI_API_KEY: "AIzaC,sk-a", OPENAI_BASE_URL: google, QUORUM_MODEL: "a,b" },
      `OPENAI_API_KEY has another provider's key for b at ${google}`,
    ],
    [
      { OPENAI_API_KEY: "AIzaC,sk-a", OPENAI_BASE_URL: "eu.api.openai.com,c.example" },
      "OPENAI_API_KEY has another provider's key for gpt-6.2-sol",
    ],
    [
      { OPENAI_API_KEY: "c,sk-or-d", OPENAI_CUSTOM_HEADERS: "Authorization: Bearer e" },
      "would all get OPENAI_CUSTOM_HEADERS",
    ],
  ])("with %j are refused: %s", (env, words) => {
    const error = [expect.stringContaining(words)];
    expect(parseModelSettings({ ...mixed, ...env })).toEqual({ ok: false, error });
  });

  it.each([
    ["c,sk-ant-d", "api.mistral.ai/v1", "b at api.mistral.ai"],
    ["c,sk-ant-d", "c.example/v1", "b at c.example"],
    ["sk-c,sk-proj-d", "c.example,c.example/v1", "b at c.example"],
    ["sk-ant-d,c", "api.mistral.ai/v1,api.anthropic.com", "a at api.mistral.ai"],
    ["sk-d,c", "c.openai.azure.com,api.openai.com", "a at c.openai.azure.com"],
  ])("with the keys %s at %s are refused", (OPENAI_API_KEY, OPENAI_BASE_URL, words) => {
    const error = [expect.stringContaining(`has another provider's key for ${words}`)];
    const env = { OPENAI_API_KEY, OPENAI_BASE_URL, QUORUM_MODEL: "a,b" };
    expect(parseModelSettings(env)).toEqual({ ok: false, error });
  });

  it("can be checked without their keys", () => {
    const env = { OPENAI_BASE_URL: `${google},c.example`, QUORUM_MODEL: "a,b" };
    expect(parseModelSettings({ ...env, OPENAI_API_KEY: placeholderKeys(env) }).ok).toBe(true);
  });

  it("are free only on this machine", () => {
    const env = { OPENAI_BASE_URL: "localhost,", QUORUM_MODEL: "qwen3,unheard-of" };
    expect(settingsOf(env)).toMatchObject({
      models: [{ tiers: [{ input: 0 }] }, { tiers: [{ input: 5 }] }],
      notes: [expect.stringMatching(/^The price of unheard-of /)],
    });
  });

  it("come with a note if Claude lacks its key", () => {
    expect(settingsOf({}).notes).toEqual([]);
    const { notes } = settingsOf({ ANTHROPIC_API_KEY: "" });
    expect(notes).toEqual([expect.stringMatching(/claude-sonnet-5-5\. Set ANTHROPIC_API_KEY/)]);
  });

  it("have keys that are each a secret, even if the list is refused", () => {
    const keys = ["q7Lm2xK9t4Zb1", "w3Hd8rN5c6Yv0"];
    parseModelSettings({ OPENAI_API_KEY: keys.join() });
    expect(keys.map(redact)).toEqual(["[redacted]", "[redacted]"]);
  });
});

it.each([
  ["a", "https://c.example/v1?to=x,https://d.example", [{ to: "x,https://d.example" }]],
  ["a,b", "c.example/v1?m=gpt-4.1,gpt-4.2", [{ m: "gpt-4.1,gpt-4.2" }, { m: "gpt-4.1,gpt-4.2" }]],
  ["a,b", "c.example/v1?t=a,b&v=1.0, https://d.example", [{ t: "a,b", v: "1.0" }, {}]],
  ["a,b,c", "c.example/v1?t=a,b,,d.example/v1?t=c,d", [{ t: "a,b" }, {}, { t: "c,d" }]],
])("the models %s keep the commas in the query of %s", (QUORUM_MODEL, OPENAI_BASE_URL, queries) => {
  const { models } = settingsOf({ QUORUM_MODEL, OPENAI_BASE_URL, OPENAI_API_KEY: QUORUM_MODEL });
  expect(models.map(({ access }) => access.query)).toEqual(queries);
});

/** Keeps all headers and bodies that the host receives. */
function listen(host: string, status: number, body: object, headers = {}): string[] {
  const received: string[] = [];
  nock(`https://${host}`)
    .post(() => true)
    .reply(async (request: Request) => {
      received.push(JSON.stringify([request.url, [...request.headers], await request.text()]));
      return [status, JSON.stringify(body), { "content-type": "application/json", ...headers }];
    });
  return received;
}

describe("calls at two servers", () => {
  const refusal = { error: { message: "No" } };
  function open(env: Env) {
    const opened = openModel(settingsOf(env), manualClock(), null);
    return (model: number) => opened.sample(prompt, { ...draw, model });
  }

  it.each([
    ["api.anthropic.com", "sk-ant-b", "ANTHROPIC_API_KEY", {}],
    [google, "AIzaC", "OPENAI_API_KEY", { OPENAI_API_KEY: "sk-one,AIzaC", QUORUM_MODEL: "a,b" }],
  ])("carry only their own key, and name it: %s", async (host, key, variable, env) => {
    const [first, second] = [listen("api.openai.com", 401, refusal), listen(host, 401, refusal)];
    const ask = open({ OPENAI_API_KEY: "sk-one", ...env });
    expect([await ask(0), await ask(1)]).toMatchObject([
      { because: expect.stringMatching(/check OPENAI_API_KEY$/) },
      { because: expect.stringContaining(`check ${variable}`) },
    ]);
    const keysIn = (sent: string[]) => [...new Set(sent.join().match(/sk-one|sk-ant-b|AIzaC/g))];
    expect([keysIn(first), keysIn(second)]).toEqual([["sk-one"], [key]]);
  });

  it.each([401, 429, 503])("go on at one while the other answers %i", async (status) => {
    listen("api.anthropic.com", status, refusal, { "retry-after": "600" });
    listen("api.openai.com", 200, completion(saying("Done.")));
    const ask = open({ QUORUM_MODEL_API: "chat" });
    expect(await ask(1)).toMatchObject({ kind: "failed" });
    expect(await ask(0)).toMatchObject({ kind: "answered", text: "Done." });
  });
});
