// The model settings of a job that has no stored key, but shows the provider its OIDC token.
import { z } from "zod";
import { isLocal } from "../adapters/http.ts";
import { providerAt } from "../adapters/models/providers.ts";
import type { ModelSetting, ModelSettings } from "../adapters/models/settings.ts";
import {
  federationNames,
  federations,
  fetchToken,
  isRefusal,
  openExchange,
  type Federation,
  type Workload,
} from "../adapters/models/token-exchange.ts";
import { readJson, type TokenExchange } from "../adapters/models/wire.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { causeOf } from "../engine/log.ts";
import { OutsideError } from "../engine/ports.ts";
import type { Environment } from "../service/settings.ts";
import { readActionInput } from "./inputs.ts";

/** These take the keys' place, so that each model goes where it would go with a key. */
const standIns: Readonly<Record<Federation, string>> = { openai: "openai", anthropic: "sk-ant-" };

const inputsOf = (provider: Federation): readonly string[] =>
  federations[provider].ids.map((id) => `${provider}-${id}`);

/** The providers whose IDs the workflow gives. */
export const namedFederations = (env: Environment): readonly Federation[] =>
  federationNames.filter((provider) => inputsOf(provider).some((one) => readActionInput(env, one)));

/** @returns the variables with a stand-in for each key that is not needed, or the mistakes. */
export function withStandInKeys(env: Environment): Result<Environment, readonly string[]> {
  const named = namedFederations(env);
  const [first] = named;
  if (first === undefined) return ok(env);
  const key = readActionInput(env, "model-key");
  const mistakes = [
    ...named
      .flatMap(inputsOf)
      .filter((one) => one !== "anthropic-workspace-id" && readActionInput(env, one) === "")
      .map((one) => `The input \`${one}\` is empty. Give every ID of that provider, or none.`),
    ...(first === "openai" && key !== "" ? [keyBesideIdsText] : []),
    ...(mayAskForToken(env) ? [] : [noPermissionText]),
  ];
  if (mistakes.length > 0) return no(mistakes);
  return ok({
    ...env,
    OPENAI_API_KEY: key || standIns[first],
    ...(named.includes("anthropic") && { ANTHROPIC_API_KEY: standIns.anthropic }),
  });
}

const keyBesideIdsText = "The `openai-` inputs take the place of `model-key`. Remove one of them.";

const noPermissionText =
  "GitHub gives this job no OIDC token. Add `id-token: write` under `permissions:` in the " +
  "workflow file.";

export const mayAskForToken = (env: Environment): boolean =>
  Boolean(env["ACTIONS_ID_TOKEN_REQUEST_URL"] && env["ACTIONS_ID_TOKEN_REQUEST_TOKEN"]);

/**
 * Gives each model that has a stand-in its provider's exchange. That is tried at once, so that a
 * refusal ends this job and blocks no run.
 */
export async function withExchanges(
  settings: ModelSettings,
  env: Environment,
): Promise<Result<ModelSettings, readonly string[]>> {
  const exchanges = new Map<string, TokenExchange>();
  for (const provider of namedFederations(env)) {
    const { title, audience } = federations[provider];
    const models = settings.models.filter(({ access }) => access.apiKey === standIns[provider]);
    const hosts = [...new Set(models.map(({ access }) => access.baseUrl))];
    const other = hosts.find((one) => !isLocal(one) && providerAt(one) !== providerAt(audience));
    if (other !== undefined)
      return no([`${title}'s tokens are not sent to ${other}. Check the input \`base-url\`.`]);
    if (hosts[0] === undefined) continue;
    const exchange = await openExchange(workloadAt(provider, env), hosts[0]);
    const failure = await exchange.token().catch((error: unknown) => error);
    if (failure instanceof OutsideError && failure.lasting) return no([failure.message]);
    exchanges.set(standIns[provider], exchange);
  }
  const withExchange = (model: ModelSetting): ModelSetting => {
    const exchange = exchanges.get(model.access.apiKey);
    const calledAs = { ...model.calledAs, OPENAI_API_KEY: "what the service account may do" };
    return exchange ? { ...model, access: { ...model.access, exchange }, calledAs } : model;
  };
  const [first, ...others] = settings.models;
  return ok({ ...settings, models: [withExchange(first), ...others.map(withExchange)] });
}

const workloadAt = (provider: Federation, env: Environment): Workload => ({
  provider,
  id: (name) => readActionInput(env, `${provider}-${name}`),
  identityToken: (audience) =>
    requestToken(env, audience).catch((error: unknown) => {
      throw error instanceof OutsideError ? error : noTokenError(causeOf(error), false);
    }),
});

const tokenShape = z.object({ value: z.string().min(1) });

/** Source: GitHub docs, "OpenID Connect reference", methods for requesting the OIDC token. */
async function requestToken(env: Environment, audience: string): Promise<string> {
  const url = new URL(env["ACTIONS_ID_TOKEN_REQUEST_URL"] ?? "");
  url.searchParams.set("audience", audience);
  const authorization = `Bearer ${env["ACTIONS_ID_TOKEN_REQUEST_TOKEN"]}`;
  const response = await fetchToken(url, { headers: { authorization } });
  const token = tokenShape.safeParse(await readJson(response)).data?.value;
  if (response.ok && token) return token;
  throw noTokenError(`it answered ${response.status}`, isRefusal(response.status));
}

const noTokenError = (because: string, lasting: boolean): OutsideError =>
  new OutsideError(`GitHub gave the job no OIDC token (${because}).`, { outcome: "none", lasting });
