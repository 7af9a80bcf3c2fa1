// Turns a failed GitHub request into an OutsideError that says what to do.
import { z } from "zod";
import { lastingError, OutsideError } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";

export const timeoutMs = 20_000;

/** A 404, which may be a read that lags. */
export class NotFound extends OutsideError {}

/** What is known about a failed request; `status` is null when no answer came. */
export interface RequestFailure {
  readonly status: number | null;
  readonly message: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The error code of the connection, such as ECONNREFUSED, or "GraphQL"; otherwise null. */
  readonly code: string | null;
  readonly body?: unknown;
}

const answeredShape = z.object({
  status: z.number().int(),
  message: z.string(),
  response: z
    .object({ headers: z.record(z.string(), z.unknown()), data: z.unknown().optional() })
    .optional(),
  cause: z.unknown().optional(),
});

/** Reads whatever octokit threw: an answer with a status, or a connection that broke. */
export function readFailure(error: unknown): RequestFailure {
  const read = answeredShape.safeParse(error);
  const message = redact(error instanceof Error ? error.message : String(error));
  if (!read.success || read.data.response === undefined) {
    return { status: null, message, headers: {}, code: codeOf(error) };
  }
  const headers = normalizeHeaders(read.data.response.headers);
  return { status: read.data.status, message, headers, code: null, body: read.data.response.data };
}

export const normalizeHeaders = (headers: object): Record<string, string> =>
  Object.fromEntries(Object.entries(headers).map(([k, v]) => [k.toLowerCase(), String(v)]));

function codeOf(error: unknown): string | null {
  let at: unknown = error;
  for (let depth = 0; depth < 4 && at instanceof Error; depth += 1) {
    const code: unknown = Reflect.get(at, "code");
    if (typeof code === "string") return code;
    at = at.cause;
  }
  return null;
}

/**
 * How long GitHub asks us to stay away, in milliseconds, or null when this is no rate limit.
 * The wait to a reset is measured on GitHub's own clock (the Date header) where it is given.
 * Source: GitHub docs, "Rate limits for the REST API", exceeding the rate limit.
 */
export function rateLimitMs(failure: RequestFailure, now: number): number | null {
  if ((failure.status !== 403 && failure.status !== 429) || denialOf(failure)) return null;
  const { headers } = failure;
  const after = Number(headers["retry-after"]);
  if (headers["retry-after"] !== undefined && Number.isFinite(after)) {
    return Math.max(1, after) * 1000;
  }
  const untilReset = resetMs(headers, now);
  if (untilReset !== null) return untilReset;
  const limited = /rate limit|abuse detection/i.test(failure.message);
  return limited || failure.status === 429 ? 60_000 : null;
}

/** Milliseconds until the primary limit is reset, or null while requests remain. */
export function resetMs(headers: Readonly<Record<string, string>>, now: number): number | null {
  const reset = Number(headers["x-ratelimit-reset"]);
  if (headers["x-ratelimit-remaining"] !== "0" || !Number.isFinite(reset)) return null;
  const stated = Date.parse(headers["date"] ?? "");
  return Math.max(1000, reset * 1000 - (Number.isFinite(stated) ? stated : now));
}

const neverSent = new Set(["ECONNREFUSED", "ENOTFOUND", "EAI_AGAIN", "UND_ERR_CONNECT_TIMEOUT"]);

/**
 * @param doing what was attempted, as a gerund: "reading the branch main".
 * @param write whether the request changes something: then a broken answer leaves its outcome open.
 * @param isWorkflow whether it was sent with a workflow's token.
 */
export function toOutsideError(
  failure: RequestFailure,
  doing: string,
  write: boolean,
  now: number,
  isWorkflow = false,
): OutsideError {
  const { status } = failure;
  const open = write ? "unknown" : "none";
  const say = (what: string, then: string): string => `While ${doing}, ${what}. ${then}`;
  const retried = (what: string): string => say(what, "Quorum retries automatically.");
  if (status === null) {
    const outcome = failure.code !== null && neverSent.has(failure.code) ? "none" : open;
    const what = `GitHub did not respond (${failure.code ?? shortMessage(failure.message)})`;
    return new OutsideError(retried(what), { outcome });
  }
  const how = failure.code === "GraphQL" ? "with a GraphQL error" : String(status);
  const limited = rateLimitMs(failure, now);
  if (limited !== null) {
    const seconds = Math.ceil(limited / 1000);
    const what = `GitHub asked for a pause of ${seconds} s (${failure.code ?? status})`;
    const whose = isWorkflow ? "the workflow's token" : "this installation";
    const then = `Quorum waits for ${whose} and resumes automatically.`;
    return new OutsideError(say(what, then), { outcome: "none", retryAfterMs: limited });
  }
  const what = `GitHub answered ${how} (${shortMessage(failure.message)})`;
  const denial = denialOf(failure);
  if (denial !== null) return new Denied(say(what, denial));
  if (status >= 500) return new OutsideError(retried(what), { outcome: open });
  const then = adviceFor(failure, isWorkflow);
  if (then !== null) return lastingError(say(what, then));
  const message = retried(what);
  if (status === 404) return new NotFound(message, { outcome: "none", retryAfterMs: 15_000 });
  return new OutsideError(message, { outcome: "none", retryAfterMs: 1000 });
}

/** What a person can do where trying again cannot help; null where it can. */
function adviceFor(failure: RequestFailure, isWorkflow: boolean): string | null {
  switch (failure.status) {
    case 401:
      return isWorkflow
        ? "The token has expired or is not valid: check the input `workflow-token`, " +
            "then comment `/quorum retry`."
        : "The app was removed there, or its key was revoked: check both, " +
            "then comment `/quorum retry`.";
    case 403:
      return forbiddenAdvice(failure, isWorkflow);
    case 301:
    case 410:
    case 451:
      return "It was deleted or moved away; Quorum stops working on it.";
    case 423:
      return "It is locked: unlock it, then comment `/quorum retry`.";
    case 404:
    case 409:
      return null;
    default:
      return rejectedText;
  }
}

function forbiddenAdvice({ message, headers }: RequestFailure, isWorkflow: boolean): string {
  // The header also comes with refusals that have another cause.
  if (!/not accessible by/i.test(message)) return rejectedText;
  const needed = shortMessage(headers["x-accepted-github-permissions"] ?? "");
  return isWorkflow ? workflowLacks(needed) : appLacksText(needed);
}

/** For a cause that passes by itself, such as a read that lags. @param what a whole sentence. */
export const retryError = (what: string, retryAfterMs: number | null = null): OutsideError =>
  new OutsideError(`${what} Quorum retries automatically.`, { outcome: "none", retryAfterMs });

const rejectedText = "GitHub rejected the request: fix the cause, then comment `/quorum retry`.";

/** GitHub's words without the link behind them, at most 300 characters. */
export const shortMessage = (text: string): string =>
  (text.split(" - https://")[0] ?? text).slice(0, 300);

export function malformedResponseError(doing: string, write: boolean): OutsideError {
  return new OutsideError(
    `While ${doing}, GitHub's response could not be read. Quorum retries automatically.`,
    { outcome: write ? "unknown" : "none" },
  );
}

// The causes of a 403 that apply to a whole repository, whatever was asked for.

/** The app has no access to a repository until a person restores it. */
export class Denied extends OutsideError {
  constructor(message: string) {
    super(message, { outcome: "none", lasting: true });
  }
}

export const archivedText =
  "The repository is archived: unarchive it, then comment `/quorum retry`.";

/** GitHub tells them apart only by its message, and single sign-on also by a header. */
const denials: readonly (readonly [sign: RegExp, remedy: string])[] = [
  [
    /IP allow ?list/i,
    "The organization's IP allow list blocks Quorum's server or runner: ask an owner to add the " +
      "server's address to the list, then comment `/quorum retry`.",
  ],
  [
    /SAML|single sign-on|^sso: required/im,
    "The organization requires SAML single sign-on: ask an owner to sign in through SSO and " +
      "install the app again, then comment `/quorum retry`.",
  ],
  [
    /suspended/i,
    "The installation is suspended: unsuspend it in its settings, then comment `/quorum retry`.",
  ],
  [/archived/i, archivedText],
];

/** @returns the cause and its remedy, or null when the response shows none of these causes. */
export function denialOf(response: Omit<RequestFailure, "code">): string | null {
  if (response.status !== 403) return null;
  const text = `${response.message}\nsso: ${response.headers["x-github-sso"]}`;
  return denials.find(([sign]) => sign.test(text))?.[1] ?? null;
}

/** @param needed as GitHub's header writes it: "contents=write". Empty when it is not known. */
export const appLacksText = (needed: string): string =>
  `The app lacks a permission here${needed && ` (it needs ${needed})`}: accept the app's ` +
  "permissions in the installation's settings, then comment `/quorum retry`.";

/** Like `lacking`, for a workflow's token. Of several sets that would do, the first is named. */
export function workflowLacks(needed: string): string {
  const scopes = (needed.split(";")[0] ?? "").replaceAll("_", "-").replaceAll("=", ": ").trim();
  return (
    `The workflow's token lacks a permission: add ${scopes ? `\`${scopes}\`` : "it"} to ` +
    "`permissions:` in Quorum's workflow file, then comment `/quorum retry`."
  );
}

// GraphQL reports failures with status 200. Those that REST has too are read as their REST status.
// Source: GitHub docs, "Rate limits and query limits for the GraphQL API".

const graphqlErrorShape = z.object({
  type: z.string().optional(),
  message: z.string(),
  path: z.array(z.unknown()).optional(),
});
const graphqlErrorsShape = z.object({ errors: z.array(graphqlErrorShape) });

/** @returns null when there is no error, or only such as the caller has to judge. */
export function graphqlFailure(
  body: unknown,
  headers: RequestFailure["headers"],
): RequestFailure | null {
  for (const one of graphqlErrorsShape.safeParse(body).data?.errors ?? []) {
    const status = restStatusOf(one);
    if (status !== null) return { status, message: one.message, headers, code: "GraphQL" };
  }
  return null;
}

function restStatusOf({
  type = "",
  message,
  path = [],
}: z.output<typeof graphqlErrorShape>): number | null {
  if (type.startsWith("RATE_LIMIT") || /rate limit/i.test(message)) return 429;
  if (denialOf({ status: 403, message, headers: {} }) !== null) return 403;
  // A nested field that the app may not read is null, and the rest of the data is there.
  if (/not accessible by integration/i.test(message) && path.length < 2) return 403;
  if (/something went wrong|couldn't respond .* in time/i.test(message)) return 502;
  return null;
}
