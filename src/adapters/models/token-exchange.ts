// Access without a stored key: the provider's SDK exchanges a workload's OIDC token for a
// short-lived token of its own, and renews that.
import { APIError } from "openai";
import { WorkloadIdentityAuth } from "openai/auth/workload-identity-auth";
import { z } from "zod";
import { orElse } from "../../core/kernel.ts";
import { clipText } from "../../core/text/clip.ts";
import { causeOf } from "../../engine/log.ts";
import { OutsideError } from "../../engine/ports.ts";
import { redact, registerSecrets } from "../../engine/secrets.ts";
import { httpFetch } from "../http.ts";
import type { ServerAccess, TokenExchange, Wire } from "./wire.ts";

/** The providers that exchange tokens, and the IDs by which each finds its rule for them. */
export const federations = {
  openai: {
    title: "OpenAI",
    audience: "https://api.openai.com/v1",
    ids: ["identity-provider-id", "service-account-id"],
  },
  anthropic: {
    title: "Anthropic",
    audience: "https://api.anthropic.com",
    ids: ["federation-rule-id", "organization-id", "service-account-id", "workspace-id"],
  },
} as const;

export type Federation = keyof typeof federations;
export const federationNames: readonly Federation[] = ["openai", "anthropic"];

export interface Workload {
  readonly provider: Federation;
  /** Empty for one that is not given. */
  id(name: (typeof federations)[Federation]["ids"][number]): string;
  /** A new OIDC token. Throws OutsideError. */
  identityToken(audience: string): Promise<string>;
}

const waitMsMax = 20_000;

/** Sends nothing to where a redirect points, and gives up on a silent server. */
export const fetchToken: typeof fetch = (url, init) =>
  httpFetch(url, { ...init, redirect: "manual", signal: AbortSignal.timeout(waitMsMax) });

/** @param baseUrl of the model server, which at Anthropic also exchanges the tokens. */
export async function openExchange(workload: Workload, baseUrl: string): Promise<TokenExchange> {
  let subject = "";
  const identityToken = async (): Promise<string> => {
    const token = registered(await workload.identityToken(federations[workload.provider].audience));
    subject = subjectOf(token);
    return token;
  };
  const open = workload.provider === "openai" ? openAtOpenai : openAtAnthropic;
  const exchange = await open(workload, identityToken, baseUrl);
  let last = "";
  return {
    ...exchange,
    async token() {
      const token = await exchange.token().catch((error: unknown) => {
        throw error instanceof OutsideError ? error : exchangeError(error, workload, subject);
      });
      if (token !== last) last = registered(token);
      return token;
    },
  };
}

function openAtOpenai(workload: Workload, getToken: () => Promise<string>): TokenExchange {
  const identity = {
    identityProviderId: workload.id("identity-provider-id"),
    serviceAccountId: workload.id("service-account-id"),
    provider: { tokenType: "jwt", getToken },
  } as const;
  const auth = new WorkloadIdentityAuth(identity, fetchToken);
  return { token: () => auth.getToken(), forget: () => auth.invalidateToken() };
}

async function openAtAnthropic(
  workload: Workload,
  identityTokenProvider: () => Promise<string>,
  baseUrl: string,
): Promise<TokenExchange> {
  const [{ oidcFederationProvider }, { TokenCache }] = await Promise.all([
    import("@anthropic-ai/sdk/lib/credentials/oidc-federation"),
    import("@anthropic-ai/sdk/lib/credentials/token-cache"),
  ]);
  const provider = oidcFederationProvider({
    identityTokenProvider,
    federationRuleId: workload.id("federation-rule-id"),
    organizationId: workload.id("organization-id"),
    serviceAccountId: workload.id("service-account-id"),
    workspaceId: workload.id("workspace-id"),
    baseURL: baseUrl.replace(/\/v1$/, ""),
    fetch: fetchToken,
  });
  const cache = new TokenCache(provider);
  return { token: () => cache.getToken(), forget: () => cache.invalidate() };
}

/** Only the signature of a JSON web token is secret, and a long job gets many such tokens. */
function registered(token: string): string {
  registerSecrets([token.startsWith("eyJ") ? token.slice(token.lastIndexOf(".") + 1) : token]);
  return token;
}

const claimsShape = z.object({ sub: z.string() });

/** The claim that rules most often fail to match, because it differs between events. */
function subjectOf(token: string): string {
  const claims = Buffer.from(token.split(".")[1] ?? "", "base64url").toString();
  return orElse(() => claimsShape.parse(JSON.parse(claims)).sub, "its subject");
}

/** The errors of Anthropic's SDK, and of OpenAI's. */
const refusalShape = z.union([
  z
    .object({ statusCode: z.number(), body: z.string() })
    .transform(({ statusCode, body }) => ({ status: statusCode, said: body })),
  z
    .object({ status: z.number(), message: z.string() })
    .transform(({ status, message }) => ({ status, said: message.replace(/^\d{3} /, "") })),
]);

/** Whether asking again cannot help. */
export const isRefusal = (status: number): boolean =>
  status >= 300 && status < 500 && status !== 408 && status !== 429;

function exchangeError(error: unknown, { provider }: Workload, subject: string): OutsideError {
  const { title, audience } = federations[provider];
  const { status, said } = refusalShape.safeParse(error).data ?? { said: causeOf(error) };
  const why = clipText(redact(status ? `${status}: ${said}` : said), 90);
  const lasting = isRefusal(status ?? 0);
  const message = lasting
    ? `${title} refused the workflow's OIDC token (${why}). Check the IDs, and that your rule ` +
      `there accepts ${subject} with the audience ${audience}.`
    : `The workflow's OIDC token could not be exchanged at ${title} (${why}).`;
  return new OutsideError(message, { outcome: "none", lasting });
}

/** The wire with the current token as its key. Its requests also throw OutsideError. */
export function withExchangedKey(
  open: (access: ServerAccess) => Wire,
  access: ServerAccess,
  exchange: TokenExchange,
): Wire {
  const current = async () => open({ ...access, apiKey: await exchange.token() });
  return {
    ...open(access),
    shutdownDate: async (model, signal) => (await current()).shutdownDate(model, signal),
    send: async (request, signal) =>
      (await current()).send(request, signal).catch(async (error: unknown) => {
        // A token can be revoked before it expires.
        if (!(error instanceof APIError) || error.status !== 401) throw error;
        exchange.forget();
        return (await current()).send(request, signal);
      }),
  };
}
