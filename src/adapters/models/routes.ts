// Which server answers for each model, and with which key. No key goes to another's server.
import { fitsCount, splitList, unquote, type Complain } from "../../core/config/variables.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import { isLocal } from "../http.ts";
import {
  addressForKey,
  anthropicAddress,
  apis,
  isForeignKey,
  lacksClaude,
  providerAt,
  readEndpoint,
} from "./providers.ts";
import type { ServerAccess } from "./wire.ts";

export interface Route {
  /** Empty where QUORUM_MODEL names none. */
  readonly name: string;
  readonly access: ServerAccess;
  /** The variables `…_API_KEY` and `…_BASE_URL` that it comes from. */
  readonly prefix: "OPENAI" | "ANTHROPIC";
}

type Env = Readonly<Record<string, string | undefined>>;
type Variable = `${Route["prefix"]}_${"API_KEY" | "BASE_URL"}` | "QUORUM_MODEL_API";
type ComplainOfRoute = Complain<Record<Variable, string>>;

/** The clients demand a key, also for a server that needs none. */
const noKey = "none";

const isClaude = (name: string): boolean => name.startsWith("claude-");

/** @returns one route for each name, unless there was a complaint. */
export function readRoutes(
  env: Env,
  names: readonly string[],
  complain: ComplainOfRoute,
): readonly Route[] {
  const keys = splitList(env["OPENAI_API_KEY"]);
  const addresses = splitAddresses(env["OPENAI_BASE_URL"] ?? "", names.length);
  const apiNames = splitList(env["QUORUM_MODEL_API"]?.toLowerCase());
  const anthropicKey = unquote(env["ANTHROPIC_API_KEY"] ?? "");
  registerSecrets([...keys, anthropicKey]);
  const fits = [
    fitsCount("OPENAI_API_KEY", keys, names.length, complain),
    fitsCount("OPENAI_BASE_URL", addresses, names.length, complain),
    fitsCount("QUORUM_MODEL_API", apiNames, names.length, complain),
  ];
  if (fits.includes(false)) return [];

  const hasLists = keys.length > 1 || addresses.length > 1;
  const isAllAnthropic = !hasLists && !addresses[0] && (!keys[0] || names.every(isClaude));
  const routes = names.flatMap((name, i) => {
    const own = (list: readonly string[]): string => list[i] ?? list[0] ?? "";
    const [key, api] = [own(keys), own(apiNames)];
    const address = own(addresses) || addressForKey(key);
    const lacksAnthropicKey =
      hasLists && providerAt(address) === anthropicAddress && !key.startsWith("sk-ant-");
    const needsAnthropic =
      isAllAnthropic || lacksAnthropicKey || (isClaude(name) && lacksClaude(address));
    if (!needsAnthropic || anthropicKey === "") {
      const missing = keys.length > 1 ? `has no key for ${name}` : "is missing";
      return readRoute({ name, prefix: "OPENAI", key, address, api, missing }, complain);
    }
    const atAnthropic = {
      key: anthropicKey,
      address: env["ANTHROPIC_BASE_URL"]?.trim() || anthropicAddress,
      // In a mixed list, a single API is that of the other models' server.
      api: ((isAllAnthropic || apiNames.length > 1) && api) || "anthropic",
    };
    return readRoute({ name, prefix: "ANTHROPIC", ...atAnthropic }, complain);
  });
  if (!hasLists) return routes;
  const paired = keys.length > 1 ? routes : withKeyAtOneHost(routes, complain);
  checkPairs(env, paired, complain);
  return paired;
}

/** A comma in a query, as in `?tags=a,b`, splits only before `http(s)://` or an empty value. */
export function splitAddresses(text: string, models: number): readonly string[] {
  if (models === 1) return [unquote(text)];
  const addresses: string[] = [];
  for (const part of text.split(",")) {
    const isInQuery = addresses.at(-1)?.includes("?") && !/^(https?:\/\/|$)/i.test(unquote(part));
    addresses.push(isInQuery ? `${addresses.pop()},${part}` : part);
  }
  return addresses.map(unquote);
}

interface GivenRoute extends Omit<Route, "access"> {
  readonly key: string;
  readonly address: string;
  readonly api: string;
  /** The complaint if a key is needed and there is none. */
  readonly missing?: string;
}

function readRoute(given: GivenRoute, complain: ComplainOfRoute): readonly Route[] {
  const { name, prefix, key, address, missing = "is missing" } = given;
  const api = apis.find((one) => one === given.api) ?? null;
  if (given.api && api === null) complain("QUORUM_MODEL_API", "names no API");
  const read = readEndpoint(address, api);
  if (!read.ok) complain(`${prefix}_BASE_URL`, read.error);
  const needsKey = !read.ok || !isLocal(read.value.baseUrl);
  if (key === "" && needsKey) complain(`${prefix}_API_KEY`, missing);
  if (/[^\x21-\x7e]/.test(key)) complain(`${prefix}_API_KEY`, "contains an invalid character");
  return read.ok ? [{ name, prefix, access: { ...read.value, apiKey: key || noKey } }] : [];
}

const hostOf = ({ access }: Route): string => new URL(access.baseUrl).host;
const addressOf = ({ baseUrl }: ServerAccess): string => baseUrl.replace(/\/v1$/, "");
const countHosts = (routes: readonly Route[]): number => new Set(routes.map(hostOf)).size;

/** A single key beside several addresses belongs to the one server that needs a key. */
function withKeyAtOneHost(routes: readonly Route[], complain: ComplainOfRoute): readonly Route[] {
  const sharing = routes.filter((one) => one.prefix === "OPENAI" && one.access.apiKey !== noKey);
  const local = sharing.filter(({ access }) => isLocal(access.baseUrl));
  const hosts = countHosts(sharing.filter((one) => !local.includes(one)));
  if (hosts > 1) complain("OPENAI_API_KEY", `has 1 value for ${hosts} servers`);
  return routes.map((one) =>
    hosts > 0 && local.includes(one) ? { ...one, access: { ...one.access, apiKey: noKey } } : one,
  );
}

/** Lists are easily put in the wrong order, which must be found before anything is sent. */
function checkPairs(env: Env, routes: readonly Route[], complain: ComplainOfRoute): void {
  const listed = routes.filter(({ prefix }) => prefix === "OPENAI");
  const wrong = listed.find(({ access }) => {
    const hasOtherKey = listed.some(
      (one) => addressOf(one.access) === addressOf(access) && one.access.apiKey !== access.apiKey,
    );
    return isForeignKey(access.apiKey, access.baseUrl, hasOtherKey);
  });
  if (wrong) {
    complain("OPENAI_API_KEY", `has another provider's key for ${wrong.name} at ${hostOf(wrong)}`);
  }
  // OpenAI's SDK adds these headers, often a gateway's secret, whichever server it calls.
  const bySdk = routes.filter(({ access }) => access.api !== "anthropic");
  if (env["OPENAI_CUSTOM_HEADERS"]?.trim() && countHosts(bySdk) > 1) {
    complain("OPENAI_BASE_URL", "means several servers, which would all get OPENAI_CUSTOM_HEADERS");
  }
}

/** What this user sets in place of the variables that messages about a failed call name. */
export function variablesOf({ prefix }: Route, env: Env): Readonly<Record<string, string>> {
  const key = `${prefix}_API_KEY${env[`${prefix}_API_KEY_FILE`]?.trim() ? "_FILE" : ""}`;
  return {
    ...(key !== "OPENAI_API_KEY" && { OPENAI_API_KEY: key }),
    ...(prefix === "ANTHROPIC" && { OPENAI_BASE_URL: "ANTHROPIC_BASE_URL" }),
  };
}

export const claudeKeyRemedy = "Set ANTHROPIC_API_KEY for it.";

/** A sentence for each Claude model that is asked where there is none. */
export const misroutedNotes = (routes: readonly Route[]): readonly string[] =>
  routes
    .filter(({ name, access }) => isClaude(name) && lacksClaude(access.baseUrl))
    .map((one) => `${hostOf(one)} does not serve ${one.name}. ${claudeKeyRemedy}`);
