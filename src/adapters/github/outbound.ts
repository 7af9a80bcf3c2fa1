// What every request to GitHub passes: the kill switch, redaction, the audit log, the second key.
import { hash, sign } from "node:crypto";
import pLimit from "p-limit";
import { z } from "zod";
import type { Log } from "../../engine/log.ts";
import { redactedJson } from "../../engine/secrets.ts";
import { httpFetch } from "../http.ts";
import { apiVersion } from "./api/request.ts";
import { isPaused } from "./paused-installations.ts";
import type { GithubSettings } from "./settings.ts";

/** Files and the names of branches must arrive as they are, whatever they look like. */
const verbatimFields = ["content", "contents", "path", "ref", "head", "base", "branch"];
/** An update repeats people's words, which must stay. Quorum's own are redacted already. */
const isPullUpdate = (method: string, path: string): boolean =>
  method === "PATCH" && /\/pulls\/\d+$/.test(path);
const tokenRoute = /\/app\/installations\/(\d+)\/access_tokens$/;
const tokenLifeMs = 3_600_000;
const revokeMs = 2000;

const issuedTokenShape = z.object({
  token: z.string(),
  permissions: z.record(z.string(), z.string()).optional(),
});

interface Scope {
  readonly installation: number;
  readonly permissions: Readonly<Record<string, string>> | undefined;
}

type Settings = Pick<GithubSettings, "apiUrl" | "paused" | "fetch" | "previousKey">;

export function openOutbound(settings: Settings, log: Log) {
  const send = withPreviousKey(settings, log);
  const tokens = new Map<string, { readonly scope: Scope; readonly at: number }>();

  const remember = async (response: Response, installation: number): Promise<void> => {
    const read = issuedTokenShape.safeParse(await response.json().catch(() => null));
    const at = performance.now();
    for (const [token, one] of tokens) {
      if (one.at >= at - tokenLifeMs) break;
      tokens.delete(token);
    }
    if (!read.success) return;
    tokens.set(read.data.token, {
      scope: { installation, permissions: read.data.permissions },
      at,
    });
  };

  const guarded: typeof fetch = async (url, init = {}) => {
    const path = new URL(url instanceof Request ? url.url : url).pathname;
    const minting = Number(tokenRoute.exec(path)?.[1]) || null;
    if (isPaused(settings.paused, minting)) throw new Error("paused by QUORUM_PAUSED");
    const { method = "GET" } = init;
    if (minting !== null) {
      const response = await send(url, init);
      if (response.ok) await remember(response.clone(), minting);
      return response;
    }
    const given = typeof init.body === "string" ? init.body : "";
    if (!isWrite(method, path, given)) return await send(url, init);
    const kept = [...verbatimFields, ...(isPullUpdate(method, path) ? ["title", "body"] : [])];
    const body = given && redactedJson(JSON.parse(given), kept);
    let response: Response | undefined;
    try {
      return (response = await send(url, body ? { ...init, body } : init));
    } finally {
      const status = response?.status ?? null;
      const requestId = response?.headers.get("x-github-request-id") ?? null;
      const scope = tokens.get(credentialOf(init))?.scope;
      const sha256 = hash("sha256", init.body instanceof Uint8Array ? init.body : body);
      log.info({ method, path, status, requestId, ...scope, sha256 }, "GitHub write");
    }
  };

  return {
    fetch: guarded,
    /** Revokes the installation tokens that have not expired, for up to 2 s. Never rejects. */
    async revokeTokens() {
      const signal = AbortSignal.timeout(revokeMs);
      const live = [...tokens].filter(([, { at }]) => at > performance.now() - tokenLifeMs);
      const revoked = await pLimit(20).map(live, ([token]) =>
        revokeToken(guarded, settings.apiUrl, token, signal),
      );
      tokens.clear();
      const left = revoked.filter((done) => !done).length;
      if (left > 0) log.warn({ left }, "some tokens were not revoked; they expire within an hour");
    },
  };
}

const isWrite = (method: string, path: string, body: string): boolean =>
  method !== "GET" &&
  !path.endsWith("/git-upload-pack") &&
  !(path.endsWith("/graphql") && !/"query":"(?:\s|\\n)*mutation\b/.test(body));

const credentialOf = (init: RequestInit | undefined): string =>
  new Headers(init?.headers).get("authorization")?.split(" ")[1] ?? "";

/** Source: GitHub docs, "REST API endpoints for GitHub App installations", revoke a token. */
async function revokeToken(send: typeof fetch, apiUrl: string, token: string, signal: AbortSignal) {
  const headers = {
    authorization: `token ${token}`,
    "user-agent": "quorum",
    "x-github-api-version": apiVersion,
  };
  try {
    const answer = await send(`${apiUrl}/installation/token`, {
      method: "DELETE",
      headers,
      signal,
    });
    await answer.body?.cancel();
    return answer.ok || answer.status === 401;
  } catch {
    return false;
  }
}

/** A request whose JSON web token is rejected had no effect, so it can be signed and sent again. */
function withPreviousKey({ fetch: given, previousKey }: Settings, log: Log): typeof fetch {
  const send = given ?? httpFetch;
  if (previousKey === undefined) return send;
  return async (url, init) => {
    const response = await send(url, init);
    const claims = /^eyJ[\w-]+\.[\w-]+(?=\.)/.exec(credentialOf(init))?.[0];
    if (response.status !== 401 || claims === undefined) return response;
    await response.body?.cancel();
    const signature = sign("RSA-SHA256", Buffer.from(claims), previousKey).toString("base64url");
    const headers = new Headers(init?.headers);
    headers.set("authorization", `bearer ${claims}.${signature}`);
    const again = await send(url, { ...init, headers: Object.fromEntries(headers) });
    if (again.ok) log.warn({}, "GitHub rejected the private key and accepted the previous one");
    return again;
  };
}
