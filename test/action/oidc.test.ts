// A job without a stored key: how its OIDC token is exchanged, and what it says when that fails.
import { expect, it, onTestFinished, vi } from "vitest";
import { readJobModel } from "../../src/action/model.ts";
import { assert } from "../../src/core/kernel.ts";
import { redact } from "../../src/engine/secrets.ts";
import { memoryDays } from "../../src/engine/stores.ts";
import * as given from "../adapters/models/exchanges/streams.ts";
import { draw, prompt } from "../adapters/models/questions.ts";

const permitted = {
  ACTIONS_ID_TOKEN_REQUEST_URL: "https://github.test/token?api-version=2.0",
  ACTIONS_ID_TOKEN_REQUEST_TOKEN: "the-request-token",
};
const openai = {
  "INPUT_OPENAI-IDENTITY-PROVIDER-ID": "idp_1",
  "INPUT_OPENAI-SERVICE-ACCOUNT-ID": "user_1",
};
const anthropic = {
  "INPUT_ANTHROPIC-FEDERATION-RULE-ID": "fdrl_1",
  "INPUT_ANTHROPIC-ORGANIZATION-ID": "org_1",
  "INPUT_ANTHROPIC-SERVICE-ACCOUNT-ID": "svac_1",
};
const subject = "repo:octo/hello:pull_request";
const claims = Buffer.from(JSON.stringify({ sub: subject })).toString("base64url");
const signature = "signature-by-github-0123456789";
const identityToken = `eyJhbGciOiJSUzI1NiJ9.${claims}.${signature}`;
const accessToken = (n: number): string => `exchanged-7c1e9a40d2b86f35-${n}`;

type Step = "identity" | "exchange" | "call";

/** Stands in for GitHub and both providers. A step fails with each status that is queued for it. */
function standIn() {
  const seen: Record<Step, { url: string; headers: Headers; body: string }[]> = {
    identity: [],
    exchange: [],
    call: [],
  };
  const failing: Record<Step, number[]> = { identity: [], exchange: [], call: [] };
  vi.stubGlobal("fetch", async (...asked: Parameters<typeof fetch>) => {
    const request = new Request(...asked);
    const { url, headers } = request;
    const step = url.includes("github") ? "identity" : url.includes("oauth") ? "exchange" : "call";
    const count = seen[step].push({ url, headers, body: await request.text() });
    const status = failing[step].shift();
    if (status) return Response.json({ error: `no match: ${signature}` }, { status });
    const answers = {
      identity: { value: identityToken },
      exchange: { access_token: accessToken(count), expires_in: 600 },
      call: url.includes("anthropic") ? given.message : given.response,
    };
    return Response.json(answers[step]);
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const keys = () => seen.call.map(({ headers }) => headers.get("authorization")?.slice(7));
  return { seen, failing, keys };
}

const silent = { debug() {}, info() {}, warn() {}, error() {} };
const read = (env: Record<string, string>) =>
  readJobModel(
    { book: null, env: { ...permitted, QUORUM_MODEL_TIER: "standard", ...env } },
    silent,
  );

async function open(env: Record<string, string>) {
  const chosen = await read(env);
  assert(chosen.ok, chosen.ok ? "" : chosen.error.join());
  const { model, close } = chosen.value.open(memoryDays());
  onTestFinished(close);
  return (index = 0) => model.sample(prompt, { ...draw, model: index });
}

function passMinutes(minutes: number): void {
  vi.setSystemTime(Date.now() + minutes * 60_000);
  onTestFinished(() => void vi.useRealTimers());
}

it.each([
  {
    ids: openai,
    audience: "https://api.openai.com/v1",
    exchange: "https://auth.openai.com/oauth/token",
    body: {
      subject_token: identityToken,
      identity_provider_id: "idp_1",
      service_account_id: "user_1",
    },
    call: ["https://api.openai.com/v1/responses", null],
  },
  {
    ids: { ...anthropic, "INPUT_ANTHROPIC-WORKSPACE-ID": "wrkspc_1" },
    audience: "https://api.anthropic.com",
    exchange: "https://api.anthropic.com/v1/oauth/token",
    body: {
      assertion: identityToken,
      federation_rule_id: "fdrl_1",
      organization_id: "org_1",
      service_account_id: "svac_1",
      workspace_id: "wrkspc_1",
    },
    call: ["https://api.anthropic.com/v1/messages", expect.stringMatching(/^oauth-/)],
  },
])("exchanges one token at $exchange for all calls, and hides both", async (wanted) => {
  const { seen, keys } = standIn();
  const ask = await open({ ...wanted.ids, OPENAI_API_KEY: "a-key-for-the-tests" });
  expect(await Promise.all([ask(), ask()])).toMatchObject([
    { kind: "answered" },
    { kind: "answered" },
  ]);
  const query = `api-version=2.0&audience=${encodeURIComponent(wanted.audience)}`;
  expect(seen.identity.map(({ url, headers }) => [url, headers.get("authorization")])).toEqual([
    [`https://github.test/token?${query}`, "Bearer the-request-token"],
  ]);
  expect(seen.exchange.map(({ url, body }) => [url, JSON.parse(body)])).toMatchObject([
    [wanted.exchange, wanted.body],
  ]);
  expect([seen.call[0]?.url, seen.call[0]?.headers.get("anthropic-beta")]).toEqual(wanted.call);
  expect(keys()).toEqual([accessToken(1), accessToken(1)]);
  expect(redact(`${identityToken} ${accessToken(1)}`)).not.toMatch(/signature|exchanged/);
});

const both = [
  ["OpenAI", openai],
  ["Anthropic", anthropic],
] as const;

it.each(both)("renews %s's token when it has expired, or is rejected", async (_, ids) => {
  const { seen, failing, keys } = standIn();
  const ask = await open(ids);
  passMinutes(11);
  await ask();
  failing.call.push(401);
  expect(await ask()).toMatchObject({ kind: "answered" });
  expect(keys()).toEqual([2, 2, 3].map(accessToken));
  expect(seen.identity).toHaveLength(3);
  failing.call.push(401, 401);
  const because = expect.stringContaining("check what the service account may do");
  expect(await ask()).toMatchObject({ lasting: true, because });
});

it.each(both)("says why %s refuses, at the start and later, at no cost", async (name, ids) => {
  const { seen, failing } = standIn();
  const why = expect.stringMatching(
    new RegExp(`${name} refused .+401: .*no match: \\[redacted\\].+accepts ${subject} with .+\\.$`),
  );
  failing.exchange.push(401);
  expect(await read(ids)).toEqual({ ok: false, error: [why] });
  const ask = await open(ids);
  passMinutes(11);
  failing.exchange.push(401);
  expect(await ask()).toEqual({
    kind: "failed",
    lasting: true,
    because: why,
    retryAfterMs: null,
  });
  expect(seen.call).toEqual([]);
});

it.each([
  ["identity", openai, "GitHub gave the job no OIDC token (it answered 503)"],
  ["exchange", openai, "could not be exchanged at OpenAI (503"],
  ["exchange", anthropic, "could not be exchanged at Anthropic (503"],
] as const)("starts during an outage of the %s, and tries again", async (step, ids, words) => {
  const { failing } = standIn();
  failing[step].push(503, 503);
  const ask = await open(ids);
  const because = expect.stringContaining(words);
  expect(await ask()).toEqual({ kind: "failed", because, retryAfterMs: null });
  expect(await ask()).toMatchObject({ kind: "answered" });
});

it.each([
  [{ ...openai, ...anthropic }, [accessToken(1), accessToken(2)]],
  [{ ...anthropic, "INPUT_MODEL-KEY": "a-key" }, ["a-key", accessToken(1)]],
])("gives each model its own provider's token with %j", async (inputs, wanted) => {
  const { keys } = standIn();
  const ask = await open({ ...inputs, QUORUM_MODEL: "gpt-6.2-sol,claude-sonnet-5-5" });
  for (const index of [0, 1]) await ask(index);
  expect(keys()).toEqual(wanted);
});

it.each([
  [{ ...anthropic, ACTIONS_ID_TOKEN_REQUEST_URL: "" }, "Add `id-token: write`"],
  [{ ...openai, "INPUT_OPENAI-SERVICE-ACCOUNT-ID": "" }, "`openai-service-account-id` is empty"],
  [{}, "and so are the IDs for OIDC"],
  [{ ...openai, "INPUT_MODEL-KEY": "a-key" }, "take the place of `model-key`"],
  [{ ...openai, OPENAI_BASE_URL: "gateway.test/v1" }, "not sent to https://gateway.test/v1"],
  [{ ...anthropic, OPENAI_BASE_URL: "api.openai.com" }, "not sent to https://api.openai.com/v1"],
])("refuses %j before it asks anybody", async (env, words) => {
  const { seen } = standIn();
  expect(await read(env)).toEqual({ ok: false, error: [expect.stringContaining(words)] });
  expect(Object.values(seen).flat()).toEqual([]);
});
