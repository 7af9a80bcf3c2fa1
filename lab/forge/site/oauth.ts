// The web application flow of apps: a person authorizes one, and it exchanges the code for a token.
// Nobody logs in: the visitor types a login. Source: GitHub docs, "Generating a user access token
// for a GitHub App".
import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { stringify } from "node:querystring";
import { text } from "node:stream/consumers";
import { markup } from "../../../src/adapters/dashboard/html.ts";
import type { Forge } from "../forge.ts";
import { oauthOf } from "../oauth.ts";
import { grantToken, userTokenSeconds } from "../routes/user-access.ts";
import { userByLogin, type App, type User } from "../store.ts";
import { form, line } from "./parts.ts";

type Codes = Map<string, { readonly app: App; readonly user: User; readonly until: number }>;

const codeMs = 600_000;

export function openOauthPages(forge: Forge): void {
  const codes: Codes = new Map();
  forge.addSite((request, response) => {
    const url = new URL(request.url ?? "/", forge.url);
    const isExchange = url.pathname === "/login/oauth/access_token" && request.method === "POST";
    if (!isExchange && url.pathname !== "/login/oauth/authorize") return false;
    fieldsOf(request, url)
      .then((fields) => {
        if (!isExchange) return authorize(forge, codes, fields, request, response);
        const result = exchange(forge, codes, fields);
        const asJson = request.headers.accept?.includes("application/json");
        const type = asJson ? "application/json" : "application/x-www-form-urlencoded";
        const body = asJson ? JSON.stringify(result) : stringify(result);
        return response.writeHead(200, { "content-type": type }).end(body);
      })
      .catch(() => response.writeHead(400).end());
    return true;
  });
}

async function fieldsOf(request: IncomingMessage, url: URL): Promise<URLSearchParams> {
  const body = await text(request);
  const isJson = request.headers["content-type"]?.includes("json");
  const posted = new URLSearchParams(isJson ? JSON.parse(body) : body);
  return new URLSearchParams([...url.searchParams, ...posted]);
}

const clientOf = ({ world }: Forge, fields: URLSearchParams) =>
  [...oauthOf(world.store).clients].find(([app]) => app.clientId === fields.get("client_id")) ?? [];

function authorize(
  forge: Forge,
  codes: Codes,
  fields: URLSearchParams,
  request: IncomingMessage,
  response: ServerResponse,
): ServerResponse {
  const [app, client] = clientOf(forge, fields);
  const callback = fields.get("redirect_uri") ?? client?.callbackUrls[0] ?? "";
  if (!app || !client?.callbackUrls.includes(callback)) {
    return response.writeHead(404).end("No app has this client id and callback URL.");
  }
  const user = userByLogin(forge.world.store, fields.get("login") ?? "");
  if (request.method !== "POST" || user === null) {
    const page = markup`<!doctype html><title>Forge</title>
${form(request.url ?? "", `Authorize ${app.slug}`, line("login", "Login"))}`;
    return response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(page.markup);
  }
  const code = randomBytes(10).toString("hex");
  codes.set(code, { app, user, until: forge.world.now() + codeMs });
  const back = new URL(callback);
  back.searchParams.set("code", code);
  for (const state of fields.getAll("state")) back.searchParams.set("state", state);
  return response.writeHead(302, { location: back.href }).end();
}

function exchange(forge: Forge, codes: Codes, fields: URLSearchParams) {
  const [app, client] = clientOf(forge, fields);
  if (!app || client?.secret !== fields.get("client_secret")) {
    return { error: "incorrect_client_credentials" };
  }
  const callback = fields.get("redirect_uri");
  if (callback !== null && !client.callbackUrls.includes(callback)) {
    return { error: "redirect_uri_mismatch" };
  }
  const code = fields.get("code") ?? "";
  const given = codes.get(code);
  codes.delete(code);
  if (given?.app !== app || given.until < forge.world.now()) {
    return { error: "bad_verification_code" };
  }
  const token = grantToken(forge.world, app, given.user);
  return { access_token: token, expires_in: userTokenSeconds, scope: "", token_type: "bearer" };
}
