// The HTTP side of the forge: one request from headers to answer, with faults where wanted.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { wordsOf, type Demand } from "./access.ts";
import { callerOf, type Caller } from "./auth.ts";
import type { Outbox } from "./deliveries.ts";
import type { ApiFault, FaultPlan } from "./faults.ts";
import type { Rates } from "./rates.ts";
import { notFound, Refusal, refusalBody } from "./refusal.ts";
import { spoil, tagged, write } from "./respond.ts";
import type { Answer, Route } from "./route.ts";
import { asApiCredentials, isGitPath } from "./routes/smart-http.ts";
import type { Permissions } from "./store.ts";
import { deprecationOf, inVersion, versionOf, type ApiVersion } from "./versions.ts";
import type { World } from "./world.ts";

export interface ApiRecord {
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly status: number;
  /** Slug of the app, login of the person, or null. */
  readonly by: string | null;
  /** Permissions of which any one lets an app do it, as GitHub's header says; null for none. */
  readonly accepts: string | null;
  /** What the installation token grants that it was asked with; null for other callers. */
  readonly granted: Permissions | null;
  /** The API version that it named. */
  readonly version: string | null;
  readonly at: number;
}

interface ServerParts {
  readonly world: () => World;
  readonly outbox: Outbox;
  readonly rates: Rates;
  readonly routes: readonly Route[];
  readonly faults: FaultPlan;
  /** Served whatever a request names. */
  readonly apiVersion: ApiVersion | undefined;
  /** Everything that was asked, oldest first. */
  readonly log: ApiRecord[];
  /** Resolves when what is known now is kept, where the forge is kept. */
  kept(): Promise<void>;
  readonly sites: readonly Site[];
}

/** Is offered each request first. @returns true when it answers that one. */
export type Site = (request: IncomingMessage, response: ServerResponse) => boolean;

const bodyBytesMax = 40 * 1024 * 1024;

/** Makes the server; the caller lets it listen. */
export function makeServer(parts: ServerParts): Server {
  let nth = 0;
  // A client in this process may block it for seconds. A connection that expired meanwhile would be
  // closed under that client's next request.
  return createServer({ keepAliveTimeout: 0 }, (request, response) => {
    if (parts.sites.some((site) => site(request, response))) return;
    nth += 1;
    serve(parts, request, response, nth).catch((error: unknown) => {
      const body = { message: error instanceof Error ? error.message : "Server Error" };
      if (!response.headersSent) response.writeHead(500, { "content-type": "application/json" });
      response.end(JSON.stringify(body));
    });
  });
}

async function serve(
  parts: ServerParts,
  request: IncomingMessage,
  response: ServerResponse,
  nth: number,
): Promise<void> {
  const method = request.method ?? "GET";
  const url = new URL(request.url ?? "/", "http://localhost");
  // GitHub Enterprise Server has the same API at these addresses.
  const path = url.pathname.replace(/^\/api(?:\/v3|(?=\/graphql$))/, "");
  const body = await readBody(request);
  const fault = parts.faults.api?.({ method, path, nth }) ?? null;
  const { now, store } = parts.world();
  let caller: Caller = { kind: "nobody" };
  let answer: Answer;
  let rate = parts.rates.look(caller);
  let accepts: string | null = null;
  const demanding = (demand: Demand): void => {
    accepts = wordsOf(demand);
  };
  const named = request.headers["x-github-api-version"]?.toString();
  try {
    const version = parts.apiVersion ?? versionOf(named);
    const { headers } = request;
    const isGit = isGitPath(path);
    const credentials = isGit ? asApiCredentials(headers.authorization) : headers.authorization;
    caller = callerOf(store, credentials, now());
    if (!isGit)
      rate = path === "/rate_limit" ? parts.rates.look(caller) : parts.rates.spend(caller);
    if (rate.used > rate.limit) throw new Refusal(403, "API rate limit exceeded");
    if (fault !== null && !carriedOut(fault)) answer = { status: 500, body: null };
    else answer = await run(parts, { method, path, url, headers, body, caller, demanding });
    if ("body" in answer) answer = { ...answer, body: inVersion(version, answer.body) };
    answer = { ...answer, headers: { ...deprecationOf(version, path), ...answer.headers } };
    if (method === "GET") answer = tagged(answer, request.headers);
    else await parts.kept();
    if (answer.status === 304 && caller.kind !== "nobody") rate = parts.rates.refund(caller);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    answer = { status: error.status, body: refusalBody(error), headers: error.headers };
  }
  const status = fault === null || fault.kind === "broken" ? answer.status : fault.status;
  const query = url.search;
  const granted = caller.kind === "installation" ? caller.token.permissions : null;
  const by = nameOf(caller);
  const version = named ?? null;
  parts.log.push({ method, path, query, status, by, accepts, granted, version, at: now() });
  if (fault !== null) return spoil(response, fault, rate);
  const header = accepts === null ? {} : { "x-accepted-github-permissions": accepts };
  write(response, { ...answer, headers: { ...header, ...answer.headers } }, rate, now());
}

const carriedOut = (fault: ApiFault): boolean => fault.kind !== "limited" && fault.when === "after";

function nameOf(caller: Caller): string | null {
  switch (caller.kind) {
    case "nobody":
      return null;
    case "app":
      return caller.app.slug;
    case "installation":
      return caller.token.installation.app.slug;
    case "user":
      return caller.user.login;
  }
}

async function readBody(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request) {
    if (!(chunk instanceof Buffer)) continue;
    bytes += chunk.length;
    if (bytes > bodyBytesMax) throw new Error("The request is too large");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

interface Asked {
  readonly method: string;
  readonly path: string;
  readonly url: URL;
  readonly headers: IncomingMessage["headers"];
  readonly body: Buffer;
  readonly caller: Caller;
  readonly demanding: (demand: Demand) => void;
}

async function run(parts: ServerParts, asked: Asked): Promise<Answer> {
  const { method, path, url, caller, demanding } = asked;
  for (const route of parts.routes) {
    if (route.method !== method) continue;
    const found = route.pattern.exec(path);
    if (found === null) continue;
    const params = Object.fromEntries(
      route.names.map((name, index) => [name, decode(found[index + 1] ?? "")]),
    );
    const body = isGitPath(path) ? asked.body : parseJson(asked.body);
    const { world, outbox, rates } = parts;
    const query = url.searchParams;
    const from = { caller, path, params, query, headers: asked.headers, body, demanding };
    return await route.handle({ world: world(), outbox, rates, ...from });
  }
  throw notFound();
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw notFound();
  }
}

function parseJson(bytes: Buffer): unknown {
  if (bytes.length === 0) return undefined;
  try {
    return JSON.parse(bytes.toString("utf8"));
  } catch {
    throw new Refusal(400, "Problems parsing JSON");
  }
}
