// Requests that the app makes as itself: who it is, what it is installed on, its webhook
// deliveries, and whether its registration has what app.yml asks for.
import type { Octokit } from "@octokit/rest";
import { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import { httpFetch } from "../../http.ts";
import { events, permissions as manifestPermissions } from "../manifest.ts";
import type { BotIdentity } from "../repository/comments.ts";
import { accountName, isAccountAllowed, type Accounts, type GithubSettings } from "../settings.ts";
import {
  appLacksText,
  archivedText,
  Denied,
  NotFound,
  readFailure,
  timeoutMs,
  toOutsideError,
} from "./errors.ts";
import { makeOctokit } from "./request.ts";
import * as answers from "./responses.ts";
import { makeTokens, phasePermissions, repositoryShape, type Tokens } from "./tokens.ts";

export interface DeliveryAttempt {
  /** Decimal digits: delivery ids exceed 2^53. */
  readonly id: string;
  readonly guid: string;
  readonly delivered_at: string;
  readonly status_code: number;
  readonly event: string;
  readonly action?: string | null | undefined;
}

export type InstalledRepository = RepositoryRef & { readonly defaultBranch: string };

export interface AsApp {
  identity(): Promise<BotIdentity>;
  /** One page of deliveries, newest first, and the next page's cursor. Null reads the first. */
  attempts(
    cursor: string | null,
  ): Promise<{ attempts: readonly DeliveryAttempt[]; next: string | null }>;
  redeliver(id: string): Promise<void>;
  /** Everything that the app can work on. An installation that fails is logged and left out. */
  repositories(): Promise<readonly InstalledRepository[]>;
  /** Where a repository is now. Throws Denied when the app cannot work on it. */
  locate(ref: RepositoryRef): Promise<InstalledRepository>;
}

const attemptShape = z.object({
  // Octokit parses an integer above 2^53 as a bigint.
  id: z.union([z.bigint(), z.int(), z.string().regex(/^\d+$/)]).transform(String),
  guid: z.string(),
  delivered_at: z.string(),
  status_code: z.number(),
  event: z.string(),
  action: z.string().nullish(),
});

const installationsShape = z.array(
  z.object({ id: z.number(), account: accountName, suspended_at: z.string().nullish() }),
);

const grantedShape = z.object({
  id: z.number(),
  permissions: z.record(z.string(), z.string()),
});

const repositoriesShape = z
  .object({ repositories: z.array(repositoryShape) })
  .transform((answer) => answer.repositories);

const installedIn = (
  installation: number,
  one: z.output<typeof repositoryShape>,
): InstalledRepository => ({
  installation,
  id: one.id,
  owner: one.owner.login,
  name: one.name,
  defaultBranch: one.default_branch,
});

/** The permissions that every run needs and the installation has not accepted. */
function missingPermissionsText(granted: Readonly<Record<string, string>>): string {
  const needed = Object.entries({
    ...phasePermissions.read,
    ...phasePermissions.talk,
    ...phasePermissions.refs,
  });
  const missing = needed.filter(([name, level]) => ![level, "write"].includes(granted[name] ?? ""));
  return missing.map((one) => one.join("=")).join(", ");
}

const perPage = 100;
const pagesMax = 30;

type Send = <T>(
  route: string,
  authorization: string,
  parameters: object,
  shape: z.ZodType<T>,
) => Promise<{ readonly data: T; readonly link: string }>;

const makeSend =
  (octokit: Octokit, clock: Clock): Send =>
  async (route, authorization, parameters, shape) => {
    const doing = `asking for ${route}`;
    try {
      const answer = await octokit.request(route, {
        ...parameters,
        headers: { authorization },
        request: { signal: AbortSignal.timeout(timeoutMs) },
      });
      return { data: shape.parse(answer.data), link: answer.headers.link ?? "" };
    } catch (error) {
      if (error instanceof z.ZodError) {
        const message = `While ${doing}, GitHub's response could not be read.`;
        throw new OutsideError(message, { outcome: "none", cause: error });
      }
      throw toOutsideError(readFailure(error), doing, false, clock.now());
    }
  };

async function readPages<T>(read: (page: number) => Promise<readonly T[]>): Promise<T[]> {
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    const items = await read(page);
    all.push(...items);
    if (items.length < perPage) break;
  }
  return all;
}

/** Only the cursor is taken from a Link header, so the app's token goes to no other address. */
function nextCursor(link: string): string | null {
  const url = /<([^<>]+)>;\s*rel="next"/.exec(link)?.[1] ?? "";
  return URL.parse(url)?.searchParams.get("cursor") ?? null;
}

interface Parts {
  readonly octokit: Octokit;
  readonly tokens: Tokens;
  readonly clock: Clock;
  readonly log: Log;
  readonly accounts?: Accounts;
}

/** Every method throws OutsideError; all but redeliver only look. */
export function makeAsApp({ octokit, tokens, clock, log, accounts }: Parts, appId: number): AsApp {
  const send = makeSend(octokit, clock);

  const asApp = async <T>(route: string, parameters: object, shape: z.ZodType<T>): Promise<T> =>
    (await send(route, `bearer ${await tokens.app()}`, parameters, shape)).data;

  const installed = async (installation: number) => {
    const authorization = `token ${await tokens.listing(installation)}`;
    const route = "GET /installation/repositories";
    const found = await readPages(async (page) => {
      const parameters = { per_page: perPage, page };
      return (await send(route, authorization, parameters, repositoriesShape)).data;
    });
    return found
      .filter((one) => one.archived !== true)
      .map((one) => installedIn(installation, one));
  };

  /** A kept token may have been revoked. */
  const withNewToken = (installation: number, error: unknown) => {
    if (!(error instanceof OutsideError) || !error.lasting || error instanceof Denied) throw error;
    tokens.drop(installation);
    return installed(installation);
  };

  return {
    async identity() {
      const self = await asApp("GET /app", {}, answers.self);
      return { appId, login: `${self.slug ?? "unknown"}[bot]` };
    },
    async attempts(cursor) {
      const { data, link } = await send(
        "GET /app/hook/deliveries",
        `bearer ${await tokens.app()}`,
        { per_page: perPage, ...(cursor === null ? {} : { cursor }) },
        z.array(attemptShape),
      );
      return { attempts: data, next: nextCursor(link) };
    },
    async redeliver(id) {
      const route = "POST /app/hook/deliveries/{delivery_id}/attempts";
      await asApp(route, { delivery_id: id }, answers.anything);
    },
    async repositories() {
      const all = await readPages((page) =>
        asApp("GET /app/installations", { per_page: perPage, page }, installationsShape),
      );
      const active = all.filter(
        (one) => !one.suspended_at && isAccountAllowed(accounts, one.account),
      );
      const lists = [];
      for (const { id } of active) {
        try {
          lists.push(await installed(id).catch((error: unknown) => withNewToken(id, error)));
        } catch (error) {
          if (!(error instanceof OutsideError)) throw error;
          log.warn({ installation: id, because: causeOf(error) }, "installation skipped");
        }
      }
      return lists.flat();
    },
    locate: (ref) => locateRepository(send, tokens, accounts, ref),
  };
}

/**
 * The repository's name only suggests an installation. Its id decides, because another repository
 * may have taken the name.
 */
async function locateRepository(
  send: Send,
  tokens: Tokens,
  accounts: Accounts,
  ref: RepositoryRef,
): Promise<InstalledRepository> {
  const suggested = await send(
    "GET /repos/{owner}/{repo}/installation",
    `bearer ${await tokens.app()}`,
    { owner: ref.owner, repo: ref.name },
    grantedShape,
  ).catch((error: unknown) => {
    // Where GitHub knows no installation, the refusal of a token says why.
    if (error instanceof NotFound || (error instanceof OutsideError && error.lasting)) return null;
    throw error;
  });
  const installation = suggested?.data.id ?? ref.installation;
  const found = await tokens.describe({ ...ref, installation });
  if (!isAccountAllowed(accounts, found.owner.login)) {
    throw new Denied(
      `The account ${found.owner.login} may not use this app: ask its operator to add the ` +
        "account to QUORUM_ACCOUNTS, then comment `/quorum retry`.",
    );
  }
  if (found.archived === true) throw new Denied(archivedText);
  const missing = suggested ? missingPermissionsText(suggested.data.permissions) : "";
  if (missing !== "") throw new Denied(appLacksText(missing));
  return installedIn(installation, found);
}

/**
 * Asks GitHub who the app is and where it is installed, with requests that change nothing.
 * Source: GitHub docs, "REST API endpoints for GitHub Apps", get the authenticated app and list
 * its installations.
 * @returns the registration, or a sentence about why GitHub does not show it and what to do.
 */
export async function readRegistration(
  settings: GithubSettings,
  clock: Clock,
): Promise<Result<Registration, string>> {
  const { apiUrl, appId, accounts } = settings;
  const octokit = makeOctokit(apiUrl, settings.fetch ?? httpFetch);
  const tokens = makeTokens(settings, octokit, clock);
  const get = async <T>(path: string, shape: z.ZodType<T>): Promise<T> => {
    const answer = await octokit.request(`GET ${path}`, {
      headers: { authorization: `bearer ${await tokens.app()}` },
      request: { signal: AbortSignal.timeout(timeoutMs) },
    });
    return shape.parse(answer.data);
  };
  try {
    const app = await get("/app", appShape);
    const installations = [];
    for (let page = 1; page <= pagesMax; page += 1) {
      const path = `/app/installations?per_page=${perPage}&page=${page}`;
      installations.push(...(await get(path, z.array(installationShape))));
      if (installations.length < page * perPage) break;
    }
    return ok(registrationOf(app, installations, accounts));
  } catch (error) {
    if (error instanceof z.ZodError)
      return no(`${apiUrl} is not a GitHub API: check GITHUB_API_URL`);
    return no(registrationFailureText(readFailure(error), appId, apiUrl));
  }
}

function registrationFailureText(
  { status, code, message }: ReturnType<typeof readFailure>,
  appId: number,
  apiUrl: string,
): string {
  switch (status) {
    case null:
      return `${apiUrl} is unreachable (${code ?? message}): check GITHUB_API_URL and the network`;
    case 401:
      return (
        `GitHub rejected the key for app ${appId}: check that APP_ID and the private key ` +
        "belong to the same app, and this machine's clock"
      );
    case 404:
      return `GitHub has no app ${appId}: check APP_ID, the private key and GITHUB_API_URL`;
    default:
      return `GitHub answered ${status} (${message}) when asked for app ${appId}`;
  }
}

// Compares the app's registration and installations with what app.yml asks for.

export const grantsShape = z.object({
  permissions: z.record(z.string(), z.string()).default({}),
  events: z.array(z.string()).default([]),
});

const appShape = grantsShape.extend({
  id: z.number(),
  slug: z.string().optional(),
  owner: accountName,
});

const installationShape = grantsShape.extend({
  account: accountName,
  suspended_at: z.string().nullish(),
});

type App = z.output<typeof appShape>;
type Installation = z.output<typeof installationShape>;

interface Registration {
  readonly name: string;
  readonly owner: string;
  /** The accounts that have installed the app. */
  readonly installedOn: readonly string[];
  /** What is wrong and what to do. None of it stops the app from starting. */
  readonly warnings: readonly string[];
}

function registrationOf(
  app: App,
  installations: readonly Installation[],
  accounts: Accounts,
): Registration {
  const installedOn = installations.map((one) => one.account);
  const allowed = installations.filter((one) => isAccountAllowed(accounts, one.account));
  const unregistered = missingGrants(app);
  const warnings = [
    ...reachWarnings(app.owner, installedOn, accounts),
    ...allowed.flatMap((one) => [...installationWarnings(one, unregistered)]),
  ];
  if (unregistered.length > 0) {
    warnings.unshift(
      `the app lacks ${unregistered.join(", ")} of app.yml: add each under "Permissions & ` +
        'events" in its settings, then accept new permissions in each installation',
    );
  }
  return { name: app.slug ?? `app ${app.id}`, owner: app.owner, installedOn, warnings };
}

/** The first few of many names. */
export const firstNamesText = (names: readonly string[]): string =>
  names.slice(0, 10).join(", ") + (names.length > 10 ? ` and ${names.length - 10} more` : "");

/** GitHub's API does not say whether an app is public. */
function* reachWarnings(owner: string, installedOn: readonly string[], accounts: Accounts) {
  if (installedOn.length === 0) {
    yield (
      'the app is not installed anywhere: choose "Install App" in its settings. ' +
      `A private app can only be installed on ${owner}. For another account or organization, ` +
      "transfer the app to it, or make the app public and set QUORUM_ACCOUNTS"
    );
  }
  if (accounts === undefined && installedOn.some((one) => one !== owner)) {
    yield (
      `accounts other than ${owner} can install the app and spend your model budget: ` +
      "list the allowed ones in QUORUM_ACCOUNTS"
    );
  }
  const ignored = installedOn.filter((one) => !isAccountAllowed(accounts, one));
  if (ignored.length > 0) {
    yield `installations that are not in QUORUM_ACCOUNTS are ignored: ${firstNamesText(ignored)}`;
  }
  const absent = accounts?.filter((one) => !installedOn.some((on) => on.toLowerCase() === one));
  if (absent?.length && installedOn.length > 0) {
    yield (
      "QUORUM_ACCOUNTS lists accounts that have not " +
      `installed the app: ${firstNamesText(absent)}. ` +
      `Check their spelling; a private app can only be installed on ${owner}`
    );
  }
}

function* installationWarnings(one: Installation, unregistered: readonly string[]) {
  if (one.suspended_at) {
    yield `the installation on ${one.account} is suspended: unsuspend it in its settings`;
  }
  const unaccepted = missingGrants(one).filter((what) => !unregistered.includes(what));
  if (unaccepted.length > 0) {
    yield (
      `the installation on ${one.account} lacks ${unaccepted.join(", ")}: ` +
      "an owner of the account must accept the request in the installation's settings"
    );
  }
}

const levels = ["read", "write", "admin"];

/** What app.yml asks for and is not granted, in Markdown. */
export function missingGrants(granted: z.output<typeof grantsShape>): string[] {
  const has = (name: string, level: string): boolean =>
    levels.indexOf(granted.permissions[name] ?? "") >= levels.indexOf(level);
  return [
    ...Object.entries(manifestPermissions)
      .filter(([name, level]) => !has(name, level))
      .map(([name, level]) => `the permission \`${name}: ${level}\``),
    ...events.filter((one) => !granted.events.includes(one)).map((one) => `the event \`${one}\``),
  ];
}
