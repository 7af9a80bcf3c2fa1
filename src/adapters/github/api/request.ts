// Sends one GitHub request with a scoped token, rate limit and timeout, and parses the response.
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { Octokit } from "@octokit/rest";
import { LRUCache } from "lru-cache";
import type { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import { jsonIn } from "../../../core/text/json.ts";
import { makeSharedReads } from "../../../engine/limits/queues.ts";
import { lastingError, OutsideError, type Clock } from "../../../engine/ports.ts";
import { wait } from "../../../engine/wait.ts";
import {
  denialOf,
  Denied,
  graphqlFailure,
  malformedResponseError,
  normalizeHeaders,
  rateLimitMs,
  readFailure,
  resetMs,
  timeoutMs,
  toOutsideError,
  type RequestFailure,
} from "./errors.ts";
import type { RateLimit } from "./rate-limit.ts";
import type { TokenPhase, Tokens } from "./tokens.ts";

/** A status that the caller takes as an answer. */
export interface ExpectedRefusal {
  readonly status: number;
  readonly message: string;
  readonly body?: unknown;
}

/**
 * A route reads "GET /repos/{owner}/{repo}/…"; owner and repo are filled in. Only a GET may leave
 * out the phase, and then has the token for reading.
 */
type Endpoint =
  | { readonly route: `GET ${string}`; readonly phase?: TokenPhase }
  | { readonly route: string; readonly phase: TokenPhase };

type PlainCall<T> = Endpoint & {
  /** What is being done, as a gerund, for messages. */
  readonly doing: string;
  readonly parameters?: Readonly<Record<string, unknown>>;
  readonly shape: z.ZodType<T>;
  /** Hand over the body as a stream instead of JSON. */
  readonly raw?: boolean;
  /** A POST that changes nothing, such as a GraphQL query. */
  readonly readOnly?: boolean;
  /** A request in Git's own protocol instead of the API. */
  readonly git?: boolean;
};

type Call<T> = PlainCall<T> & {
  /** Statuses that are values for the caller; every other one below 200 or above 299 fails. */
  readonly expected?: readonly number[];
};

const phaseOf = ({ phase = "read" }: Endpoint): TokenPhase => phase;

const isWrite = ({ readOnly, route }: Call<unknown>): boolean =>
  !readOnly && !route.startsWith("GET ");

export interface Api {
  readonly repository: RepositoryRef;
  /**
   * Throws OutsideError, with `unknown` where a write may have been done. Never repeats a write.
   */
  call<T>(call: Call<T>): Promise<Result<T, ExpectedRefusal>>;
  /** Like call, for calls that expect no refusal. */
  want<T>(call: PlainCall<T>): Promise<T>;
  /** Every page of a list. Throws OutsideError when there are more than 30 pages of 100. */
  list<T>(call: PlainCall<readonly T[]>): Promise<readonly T[]>;
  /** Sends a request outside the API as it is, without a token, a rate limit or a second try. */
  readonly fetch: typeof fetch;
  token(phase: TokenPhase): Promise<string>;
  isShortOfWrites(): boolean;
  wait(ms: number): Promise<void>;
  /** False where the installation has not granted what the phase needs. */
  isPermitted(phase: TokenPhase): Promise<boolean>;
  /** Like list, but empty where the installation lacks the permission or the feature. */
  listIfPermitted<T>(call: PlainCall<readonly T[]>): Promise<readonly T[]>;
}

export const perPage = 100;
const pagesMax = 30;
const triesMax = 3;
/** How long GitHub may take to accept a new token everywhere. */
const tokenLagMs = 5000;
const rawTimeoutMs = 180_000;

/** The version of the REST API that the parsers were written for; Enterprise Server has it too. */
export const apiVersion = "2022-11-28";

/** The client under everything: no authentication, no retries, no throttling of its own. */
export function makeOctokit(baseUrl: string, fetcher: typeof fetch): Octokit {
  const silent = (): void => undefined;
  const log = { debug: silent, info: silent, warn: silent, error: silent };
  const octokit = new Octokit({
    baseUrl,
    userAgent: "quorum",
    // Without a log of its own, each response with a `Deprecation` header warns on the console.
    request: { fetch: withConditionalRequests(withDiscovery(fetcher)), log },
    log,
  });
  octokit.hook.before("request", (options) => {
    options.headers["x-github-api-version"] = apiVersion;
  });
  return octokit;
}

/** For requests that need no installation token. Throws what Octokit throws. */
export const sendInTime = (
  octokit: Octokit,
  route: string,
  parameters: object,
): ReturnType<Octokit["request"]> =>
  octokit.request(route, { ...parameters, request: { signal: AbortSignal.timeout(timeoutMs) } });

/**
 * Git's services keep no state, so Quorum saves the request for `info/refs` with which git begins.
 * Where a server refuses the service without it, both are sent in git's order.
 * Source: Git documentation, gitprotocol-http(5).
 */
const withDiscovery =
  (fetcher: typeof fetch): typeof fetch =>
  async (url, init) => {
    const response = await fetcher(url, init);
    const [, root, service] =
      /^(.*\.git)\/(git-[a-z-]+)$/.exec(typeof url === "string" ? url : "") ?? [];
    if (!service || ![400, 403, 404, 405].includes(response.status)) return response;
    // Under a rate limit, more requests only make it worse.
    const isLimited = /rate limit/i.test(await response.clone().text());
    if (isLimited || response.headers.has("retry-after")) return response;
    const headers = new Headers(init?.headers);
    headers.delete("content-type");
    headers.set("accept", "*/*");
    const asked = { ...init, method: "GET", body: null, headers: Object.fromEntries(headers) };
    const refs = await fetcher(`${root}/info/refs?service=${service}`, asked);
    await refs.arrayBuffer();
    if (!refs.ok) return response;
    await response.arrayBuffer();
    return await fetcher(url, init);
  };

interface Parts {
  readonly octokit: Octokit;
  readonly tokens: Pick<Tokens, "token" | "grants" | "drop">;
  readonly rateLimit: RateLimit;
  readonly clock: Clock;
  /** What became of the repository, if that explains a refusal. */
  readonly explain?: (repository: RepositoryRef) => Promise<OutsideError | null>;
  /** Called when a request has been answered or has failed. */
  readonly onRequest?: () => void;
}

/** For a token that Quorum did not ask for, and so can neither scope nor renew. */
export const givenTokens = (token: () => Promise<string>): Parts["tokens"] => ({
  token,
  grants: () => Promise.resolve(true),
  drop: () => undefined,
});

/** Source: GitHub docs, "Authenticating as a GitHub App installation"; gitprotocol-http(5). */
const gitHeaders = (token: string, service = "git-upload-pack") => ({
  authorization: `Basic ${btoa(`x-access-token:${token}`)}`,
  accept: `application/x-${service}-result`,
  "content-type": `application/x-${service}-request`,
  // Pushing has no version 2.
  ...(service === "git-upload-pack" && { "git-protocol": "version=2" }),
});

/** The body of a response, not parsed yet. */
type RawResponse = Result<unknown, RequestFailure>;

/** Sends a request once. It is repeated only where GitHub no longer accepts the token. */
function makeSend(
  parts: Parts,
  repository: RepositoryRef,
): (call: Call<unknown>) => Promise<RawResponse> {
  const { octokit, tokens, rateLimit, clock } = parts;

  const pause = (ms: number | null): void => {
    if (ms !== null) rateLimit.pause(clock.now() + ms);
  };
  const send = async (call: Call<unknown>): Promise<RawResponse> => {
    const token = await tokens.token(repository, phaseOf(call));
    const { owner, name: repo } = repository;
    const place = call.route.includes("{owner}") ? { owner, repo } : {};
    try {
      const answer = await octokit.request(call.route, {
        ...place,
        ...call.parameters,
        headers: call.git
          ? gitHeaders(token, call.route.split("/").at(-1))
          : { authorization: `token ${token}` },
        request: {
          signal: AbortSignal.timeout(call.raw ? rawTimeoutMs : timeoutMs),
          parseSuccessResponseBody: call.raw !== true,
        },
      });
      const headers = normalizeHeaders(answer.headers);
      pause(resetMs(headers, clock.now()));
      const failure = call.route.endsWith("/graphql") ? graphqlFailure(answer.data, headers) : null;
      return failure === null ? ok(answer.data) : no(failure);
    } catch (error) {
      return no(readFailure(error));
    }
  };

  const authenticated = async (call: Call<unknown>): Promise<RawResponse> => {
    const first = await send(call);
    if (!isUnauthorized(first)) return first;
    tokens.drop(repository.installation);
    const second = await send(call);
    if (!isUnauthorized(second)) return second;
    await wait(clock, tokenLagMs);
    return await send(call);
  };

  const withLeastRights = async (call: Call<unknown>): Promise<RawResponse> => {
    const sent = await authenticated(call);
    const mayHelp = !sent.ok && mayNeedWorkflows(call, sent.error, clock.now());
    return mayHelp &&
      !usesWorkflowToken(repository) &&
      (await tokens.grants(repository, "workflows"))
      ? await authenticated({ ...call, phase: "workflows" })
      : sent;
  };

  return async (call) => {
    const sent = await withLeastRights(call).catch((error: unknown) => {
      // Asking for the token failed, which a rate limit can also cause.
      if (error instanceof OutsideError) pause(error.retryAfterMs);
      throw error;
    });
    if (!sent.ok) pause(rateLimitMs(sent.error, clock.now()));
    return sent;
  };
}

/** GitHub refuses a tree, a push or a merge with a changed workflow, and seldom says why. */
const mayNeedWorkflows = (call: Call<unknown>, failure: RequestFailure, now: number): boolean =>
  (call.phase === "refs" || call.phase === "merge") &&
  rateLimitMs(failure, now) === null &&
  (failure.status === 403 ||
    (failure.status === 404 && call.route.endsWith("/git/trees")) ||
    /`?workflows`? permission/iu.test(failure.message));

const isUnauthorized = (sent: RawResponse): boolean => !sent.ok && sent.error.status === 401;

/** Whether the repository may have moved or left the installation, which GitHub does not say. */
function mayHaveMoved(call: Call<unknown>, failure: RequestFailure, now: number): boolean {
  const { status } = failure;
  if (status !== 403 && status !== 404) return false;
  if (rateLimitMs(failure, now) !== null) return false;
  if (call.expected?.includes(status) !== true) return true;
  return status === 403 ? isWrite(call) : call.route === "GET /repos/{owner}/{repo}";
}

/** Sends a call, but throws what became of the repository where that is why it was refused. */
async function explainRefusal(
  { explain, clock }: Parts,
  repository: RepositoryRef,
  call: Call<unknown>,
  sending: Promise<RawResponse>,
): Promise<RawResponse> {
  // If GitHub cannot say, the original refusal stands.
  const cause = async () => (await explain?.(repository).catch(() => null)) ?? null;
  const sent = await sending.catch(async (error: unknown) => {
    throw (error instanceof Denied && (await cause())) || error;
  });
  const error = !sent.ok && mayHaveMoved(call, sent.error, clock.now()) && (await cause());
  if (error) throw error;
  return sent;
}

/** What a response means to one caller. Throws OutsideError for what the caller does not expect. */
function interpretResponse<T>(call: Call<T>, sent: RawResponse, now: number, ref: RepositoryRef) {
  if (sent.ok) {
    const read = call.shape.safeParse(sent.value);
    if (read.success) return ok(read.data);
    throw malformedResponseError(call.doing, isWrite(call));
  }
  const { status, message, body } = sent.error;
  const isExpected = status !== null && call.expected?.includes(status) === true;
  const isGeneral = rateLimitMs(sent.error, now) !== null || denialOf(sent.error) !== null;
  if (isExpected && !isGeneral) return no<ExpectedRefusal>({ status, message, body });
  throw toOutsideError(sent.error, call.doing, isWrite(call), now, usesWorkflowToken(ref));
}

export function makeApi(parts: Parts, repository: RepositoryRef): Api {
  const { rateLimit, clock } = parts;
  const send = makeSend(parts, repository);
  const share = makeSharedReads<RawResponse>();

  const read = (one: Call<unknown>): Promise<RawResponse> => {
    const job = () => rateLimit.read(() => send(one));
    // A stream can be read only once.
    return one.raw ? job() : share(JSON.stringify([one.route, phaseOf(one), one.parameters]), job);
  };

  const once = async <T>(one: Call<T>): Promise<Result<T, ExpectedRefusal>> => {
    const sending = isWrite(one) ? rateLimit.write(() => send(one), repository.id) : read(one);
    const sent = await explainRefusal(parts, repository, one, sending).finally(parts.onRequest);
    return interpretResponse(one, sent, clock.now(), repository);
  };

  const reread = async <T>(call: Call<T>): Promise<Result<T, ExpectedRefusal>> => {
    for (let tries = 1; ; tries += 1) {
      try {
        return await once(call);
      } catch (error) {
        const passing =
          error instanceof OutsideError && !error.lasting && error.retryAfterMs === null;
        if (!passing || tries >= triesMax) throw error;
        await wait(clock, 250 * 4 ** tries);
      }
    }
  };

  const call: Api["call"] = (one) => (isWrite(one) ? once(one) : reread(one));

  const want = async <T>(one: Call<T>): Promise<T> => {
    const answer = await call(one);
    if (answer.ok) return answer.value;
    throw malformedResponseError(one.doing, !one.route.startsWith("GET "));
  };

  const list: Api["list"] = (one) => readAllPages(call, one);

  const isPermitted = (phase: TokenPhase): Promise<boolean> =>
    rateLimit
      .read(() => parts.tokens.grants(repository, phase))
      // The request itself reports any other refusal, with its cause.
      .catch((error: unknown) => error instanceof Denied || Promise.reject(error));

  const listIfPermitted = async <T>(one: Call<readonly T[]>): Promise<readonly T[]> =>
    (await isPermitted(phaseOf(one)))
      ? await readAllPages(call, { ...one, expected: [403, 404] })
      : [];

  const plainFetch: typeof fetch = parts.octokit.request.endpoint.DEFAULTS.request?.fetch;
  const token = (phase: TokenPhase) => parts.tokens.token(repository, phase);

  const requests = { call, want, list, isPermitted, listIfPermitted, fetch: plainFetch };
  return {
    repository,
    ...requests,
    token,
    wait: (ms) => wait(clock, ms),
    isShortOfWrites: () => rateLimit.isShort(),
  };
}

/** The pages of a list up to the first that is not full, but at most 30. */
export async function readPages<T>(read: (page: number) => Promise<readonly T[]>): Promise<T[]> {
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    const items = await read(page);
    all.push(...items);
    if (items.length < perPage) break;
  }
  return all;
}

async function readAllPages<T>(call: Api["call"], one: Call<readonly T[]>): Promise<readonly T[]> {
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    const parameters = { ...one.parameters, per_page: perPage, page };
    // A list that has begun exists, so a refusal of a later page must not read as "none".
    const items = await call({ ...one, parameters, ...(page > 1 && { expected: [] }) });
    if (!items.ok) return [];
    all.push(...items.value);
    if (items.value.length < perPage) return all;
  }
  throw lastingError(
    `While ${one.doing}, GitHub listed more than ${pagesMax * perPage} entries. ` +
      "Quorum needs the complete list: remove some entries, then comment `/quorum retry`.",
  );
}

// Conditional requests: a response is reused only after GitHub confirms it with a 304.
// Source: GitHub docs, "Best practices for using the REST API", conditional requests.

interface KeptResponse {
  readonly etag: string;
  /** A Latin-1 string, because a small Buffer would keep the whole of Node's pool in memory. */
  readonly deflated: string;
  readonly link: string | null;
}

/**
 * Sends `If-None-Match` with each GET whose JSON response is still in memory, and turns a 304,
 * which the primary rate limit does not count, into that response.
 * @param bytesMax the deflated size of all kept responses; the least recently used go first.
 */
export function withConditionalRequests(fetcher: typeof fetch, bytesMax = 8_000_000): typeof fetch {
  const kept = new LRUCache<string, KeptResponse>({
    maxSize: bytesMax,
    // One large tree or file must not push out everything that is polled.
    maxEntrySize: Math.floor(bytesMax / 4),
    sizeCalculation: ({ deflated }, url) => deflated.length + url.length,
  });

  return async (url, init) => {
    if (typeof url !== "string" || init?.method !== "GET") return await fetcher(url, init);
    const headers = new Headers(init.headers);
    // Rendered HTML has signed addresses, which expire.
    if (headers.get("accept")?.includes(".full")) return await fetcher(url, init);
    const known = kept.peek(url);
    if (known) headers.set("if-none-match", known.etag);
    const response = await fetcher(url, { ...init, headers: Object.fromEntries(headers) });
    if (known && response.status === 304) {
      kept.set(url, known);
      return replayResponse(
        inflateRawSync(Buffer.from(known.deflated, "latin1")),
        known.link,
        response,
      );
    }
    const etag = response.headers.get("etag");
    const isJson = response.headers.get("content-type")?.includes("json") === true;
    if (response.status !== 200 || etag === null || !isJson) return response;
    const [text, link] = [await response.text(), response.headers.get("link")];
    // A truncated body under a valid ETag would otherwise be confirmed for ever.
    if (jsonIn(text) !== undefined) {
      const deflated = deflateRawSync(text, { level: 1 }).toString("latin1");
      kept.set(url, { etag, link, deflated });
    }
    return replayResponse(text, link, response);
  };
}

/** The kept body under the newest headers, which carry the rate limit. */
function replayResponse(body: string | Buffer, link: string | null, response: Response): Response {
  const headers = new Headers(response.headers);
  headers.set("content-type", "application/json");
  if (link !== null && !headers.has("link")) headers.set("link", link);
  return new Response(body, { headers });
}
