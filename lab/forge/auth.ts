// Who calls: an app by its signed JWT, an installation by its token, a person by theirs.
import { randomBytes, verify } from "node:crypto";
import { z } from "zod";
import { oauthOf } from "./oauth.ts";
import { badCredentials, notFound, Refusal, unprocessable } from "./refusal.ts";
import type { App, Installation, Permissions, Repository, Store, Token, User } from "./store.ts";

export type Caller =
  /** `client`: an app that named its client id and secret, which only its OAuth routes accept. */
  | { readonly kind: "nobody"; readonly client?: App }
  | { readonly kind: "app"; readonly app: App }
  | { readonly kind: "installation"; readonly token: Token }
  /** `app`: the one to which the person granted the token. */
  | { readonly kind: "user"; readonly user: User; readonly app?: App };

const header = z.object({ alg: z.string() });
const claims = z.object({
  iss: z.union([z.string(), z.number()]).transform(String),
  iat: z.number(),
  exp: z.number(),
});

/** Source: GitHub docs, "Generating a JSON Web Token (JWT) for a GitHub App". */
const lifeSecondsMax = 600;
const driftSeconds = 60;
const tokenLifeMs = 60 * 60_000;

const undecodable = (): Refusal => new Refusal(401, "A JSON web token could not be decoded");

const badClaim = (name: string, key: string, problem: string): Refusal =>
  new Refusal(401, `'${name}' claim ('${key}') ${problem}`);

/** Reads the Authorization header. Throws 401 when it names nobody that the forge knows. */
export function callerOf(store: Store, authorization: string | undefined, now: number): Caller {
  if (authorization === undefined) return { kind: "nobody" };
  const basic = Buffer.from(/^basic (\S+)$/i.exec(authorization)?.[1] ?? "", "base64").toString();
  const { clients, grants } = oauthOf(store);
  for (const [client, { secret }] of clients) {
    if (basic === `${client.clientId}:${secret}`) return { kind: "nobody", client };
  }
  const text = /^(?:bearer|token)\s+(\S+)$/i.exec(authorization)?.[1];
  if (text === undefined) throw badCredentials();
  if (!text.startsWith("ghs_") && text.split(".").length === 3)
    return { kind: "app", app: appOf(store, text, now) };
  const token = store.tokens.get(text);
  if (token !== undefined) {
    if (token.expiresAt <= now) throw badCredentials();
    checkSuspended(token.installation);
    return { kind: "installation", token };
  }
  const grant = grants.get(text);
  if (grant && grant.expiresAt > now) return { kind: "user", user: grant.user, app: grant.app };
  const user = store.userTokens.get(text);
  if (user === undefined) throw badCredentials();
  return { kind: "user", user };
}

function checkSuspended(installation: Installation): void {
  if (installation.suspended === null) return;
  throw new Refusal(403, "This installation has been suspended");
}

/** Throws 403 where an organization keeps the app out. */
export function checkRestriction({ login, restriction }: User): void {
  if (restriction === "ip allow list") {
    const cause = `The \`${login}\` organization has an IP allow list enabled`;
    throw new Refusal(403, `${cause}, and your IP address is not permitted.`);
  }
  if (restriction !== "sso") return;
  const refusal = new Refusal(403, "Resource protected by organization SAML enforcement.");
  refusal.headers["x-github-sso"] = `required; url=https://github.com/orgs/${login}/sso`;
  throw refusal;
}

function appOf(store: Store, jwt: string, now: number): App {
  const [head = "", body = "", signature = ""] = jwt.split(".");
  if (header.safeParse(decode(head)).data?.alg !== "RS256") throw undecodable();
  const read = claims.safeParse(decode(body));
  if (!read.success) throw undecodable();
  const { iss, iat, exp } = read.data;
  const app = [...store.apps.values()].find(
    (one) => String(one.id) === iss || one.clientId === iss,
  );
  if (app === undefined) throw new Refusal(404, "Integration not found");
  const signed = Buffer.from(`${head}.${body}`);
  const key = app.publicKey;
  if (key === null || !verify("RSA-SHA256", signed, key, Buffer.from(signature, "base64url"))) {
    throw undecodable();
  }
  const seconds = now / 1000;
  if (exp <= seconds) throw badClaim("Expiration time", "exp", "is not in the future");
  if (exp > seconds + lifeSecondsMax + driftSeconds) {
    throw badClaim("Expiration time", "exp", "is too far in the future");
  }
  if (iat > seconds + driftSeconds) throw badClaim("Issued at", "iat", "is in the future");
  return app;
}

function decode(part: string): unknown {
  try {
    return JSON.parse(Buffer.from(part, "base64url").toString("utf8"));
  } catch {
    return null;
  }
}

const ranks = ["none", "read", "write", "admin"];

/** True when what was granted covers what is needed. */
export const covers = (granted: Permissions, permission: string, level: string): boolean =>
  ranks.indexOf(granted[permission] ?? "none") >= ranks.indexOf(level);

interface Narrowing {
  readonly repositoryIds: readonly number[] | null;
  readonly repositoryNames: readonly string[] | null;
  readonly permissions: Permissions | null;
}

/** An installation token, narrowed as asked. Throws 422 when more is asked than was granted. */
export function makeToken(
  store: Store,
  installation: Installation,
  asked: Narrowing,
  now: number,
): Token {
  checkSuspended(installation);
  checkRestriction(installation.account);
  const repositories = narrowed(installation, asked);
  for (const [permission, level] of Object.entries(asked.permissions ?? {})) {
    const free = permission === "metadata" && level === "read";
    if (free || covers(installation.permissions, permission, level)) continue;
    throw unprocessable("The permissions requested are not granted to this installation.");
  }
  const token: Token = {
    text: tokenText(installation.app),
    installation,
    permissions: { metadata: "read", ...(asked.permissions ?? installation.permissions) },
    repositories,
    expiresAt: now + tokenLifeMs,
  };
  store.tokens.set(token.text, token);
  return token;
}

/**
 * `ghs_APPID_JWT`, of more than 520 characters; what the JWT holds is not for clients to read.
 * Source: GitHub docs, "Generating an installation access token for a GitHub App".
 */
function tokenText(app: App): string {
  const parts = [{ alg: "ES256", typ: "JWT" }, { jti: randomBytes(150).toString("hex") }];
  const jwt = [...parts.map((part) => Buffer.from(JSON.stringify(part))), randomBytes(64)];
  return `ghs_${app.id}_${jwt.map((part) => part.toString("base64url")).join(".")}`;
}

function narrowed(installation: Installation, asked: Narrowing): Set<Repository> | null {
  const { repositoryIds: ids, repositoryNames: names } = asked;
  if (ids === null && names === null) return null;
  const all = [...installation.repositories];
  const found = [
    ...(ids ?? []).map((id) => all.find((one) => one.id === id)),
    ...(names ?? []).map((name) => all.find((one) => one.name === name)),
  ];
  const known = found.filter((one) => one !== undefined);
  if (known.length === found.length) return new Set(known);
  throw unprocessable(
    "There is at least one repository that does not exist or is not accessible to the parent " +
      "installation.",
  );
}

/** The installation of an app by its id. Throws 404 for those of other apps. */
export function installationOf(store: Store, app: App, id: number): Installation {
  const found = store.installations.get(id);
  if (found === undefined || found.app !== app) throw notFound();
  return found;
}
