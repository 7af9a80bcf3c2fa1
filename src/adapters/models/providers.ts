// The known providers: which address, API and default model follow from a key or a base URL.
import { no, ok, type Result } from "../../core/kernel.ts";
import { isLocal } from "../http.ts";

export const apis = ["responses", "anthropic", "chat"] as const;
export type Api = (typeof apis)[number];

export interface Endpoint {
  readonly api: Api;
  /** With its version path, without a query or a trailing slash. */
  readonly baseUrl: string;
  readonly query: Readonly<Record<string, string>>;
  /** The address had no path. If nothing is served there, `/v1` is tried. */
  readonly mayLackVersion: boolean;
  /** The Azure deployment in the address, which answers whatever the model is called here. */
  readonly deployment: string | null;
  /** The model for somebody who names none; null where the provider has neither of the usual. */
  readonly defaultModel: string | null;
}

export const defaultModels = { openai: "gpt-6.2-sol", anthropic: "claude-sonnet-5-6" } as const;

interface Provider {
  readonly host: RegExp;
  readonly path: string;
  readonly api: Api;
  readonly defaultModel?: string;
}

/** Hosts that have one API for this purpose, so that any path on them can only mean that one. */
const providers: readonly Provider[] = [
  { host: /^(\w+\.)?api\.openai\.com$/, path: "/v1", api: "responses" },
  { host: /^api\.anthropic\.com$/, path: "/v1", api: "anthropic" },
  {
    host: /\.(openai|cognitiveservices|services\.ai)\.azure\.(com|us)$/,
    path: "/openai/v1",
    api: "responses",
  },
  {
    host: /^openrouter\.ai$/,
    path: "/api/v1",
    api: "chat",
    defaultModel: `openai/${defaultModels.openai}`,
  },
  { host: /^api\.groq\.com$/, path: "/openai/v1", api: "chat" },
  { host: /^generativelanguage\.googleapis\.com$/, path: "/v1beta/openai", api: "chat" },
  { host: /^api\.fireworks\.ai$/, path: "/inference/v1", api: "chat" },
];

/** Hosts that serve neither of the default models. */
const ownModelsOnly =
  /^(generativelanguage\.googleapis\.com|api\.(groq\.com|x\.ai|fireworks\.ai|mistral\.ai))$/;

/** Providers show the address of one operation as often as the base address. */
const operations: readonly (readonly [RegExp, Api])[] = [
  [/\/chat\/completions$/, "chat"],
  [/\/responses$/, "responses"],
  [/\/messages$/, "anthropic"],
  // Ollama's own API, beside which it serves chat completions.
  [/^\/api\/(chat|generate)$/, "chat"],
];

export const anthropicAddress = "api.anthropic.com";
const openaiAddress = "api.openai.com";

const keyPrefixes = [
  ["sk-ant-", anthropicAddress],
  ["sk-proj-", openaiAddress],
  ["sk-svcacct-", openaiAddress],
  ["sk-or-", "openrouter.ai"],
  ["gsk_", "api.groq.com"],
  ["AIza", "generativelanguage.googleapis.com"],
  ["AQ.", "generativelanguage.googleapis.com"],
  ["xai-", "api.x.ai/v1"],
] as const;

/** A key that names its provider is never sent to another by default. */
export const addressForKey = (key: string): string =>
  keyPrefixes.find(([prefix]) => key.startsWith(prefix))?.[1] ?? openaiAddress;

/** The host of an address, with all of OpenAI's regions as one. */
export const providerAt = (address: string): string =>
  urlOf(address)?.hostname.replace(/^\w+\.(?=api\.openai\.com$)/, "") ?? "";

/**
 * Whether the key is plainly not that of the provider at this address.
 * @param hasOtherKey the address gets another key, too. Otherwise a gateway takes any.
 */
export function isForeignKey(key: string, address: string, hasOtherKey: boolean): boolean {
  const host = providerAt(address);
  if (providerAt(addressForKey(key)) === host) return false;
  const isKnown = ownModelsOnly.test(host) || providers.some((one) => one.host.test(host));
  const namesProvider = keyPrefixes.some(([prefix]) => key.startsWith(prefix));
  // The keys of many gateways begin with "sk-", as OpenAI's older ones do.
  return namesProvider ? isKnown || hasOtherKey : isKnown && key.startsWith("sk-");
}

/** Whether this host is known to have no Claude models. Any gateway may have them. */
export const lacksClaude = (address: string): boolean =>
  providerAt(address) === openaiAddress || ownModelsOnly.test(providerAt(address));

/**
 * @param chosen the API that the operator asked for; null lets the address choose.
 * @returns the endpoint, or what is wrong with the address, in words that follow its name.
 */
export function readEndpoint(address: string, chosen: Api | null): Result<Endpoint, string> {
  const url = urlOf(address);
  if (url === null || (url.protocol !== "https:" && url.protocol !== "http:"))
    return no("is not an http(s) address");
  if (url.username !== "" || url.password !== "") return no("contains a user name or password");
  if (url.protocol === "http:" && !isLocal(url.href))
    return no("is not encrypted (http) and not on this machine");

  const whole = url.pathname.replace(/\/+$/, "");
  const [ending, apiOfOperation] = operations.find(([pattern]) => pattern.test(whole)) ?? [];
  const given = ending ? whole.replace(ending, "") : whole;
  // Several providers serve Anthropic's API beside their own, under this path.
  const isAnthropicPath = /\/anthropic(\/v1)?$/.test(given) && apiOfOperation !== "chat";
  const provider = isAnthropicPath ? null : providers.find(({ host }) => host.test(url.hostname));
  const api = chosen ?? provider?.api ?? apiOfOperation ?? (isAnthropicPath ? "anthropic" : "chat");
  const path = provider?.path ?? (api === "anthropic" ? given.replace(/(\/v1)?$/, "/v1") : given);
  const deployment = (provider && /\/deployments\/([\w.-]+)/.exec(given)?.[1]) ?? null;
  const usualModel = api === "anthropic" ? defaultModels.anthropic : defaultModels.openai;
  return ok({
    api,
    baseUrl: url.origin + path,
    // A provider's query belongs to the path that was replaced, such as Azure's dated version.
    query: provider ? {} : Object.fromEntries(url.searchParams),
    mayLackVersion: path === "",
    deployment,
    defaultModel:
      deployment ??
      (ownModelsOnly.test(url.hostname) ? null : (provider?.defaultModel ?? usualModel)),
  });
}

/** Quotes around the address are dropped. Without a scheme, only this machine gets plain HTTP. */
function urlOf(address: string): URL | null {
  const text = address
    .replace(/^["'<]|["'>]$/g, "")
    // vLLM and LiteLLM print the address on which they listen, which means this machine.
    .replace(/^(http:\/\/)?0\.0\.0\.0(?=[:/]|$)/, "http://127.0.0.1");
  if (text.includes("://")) return URL.parse(text);
  if (isLocal(`http://${text}`)) return URL.parse(`http://${text}`);
  return /^[\w-]+(\.[\w-]+)+(:\d+)?(\/|$)/.test(text) ? URL.parse(`https://${text}`) : null;
}
