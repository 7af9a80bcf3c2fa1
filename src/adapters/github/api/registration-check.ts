// Where the app is installed, and which of the permissions and events in app.yml it lacks.
import { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { listFirst } from "../../../core/text/clip.ts";
import type { Clock } from "../../../engine/ports.ts";
import { httpFetch } from "../../http.ts";
import { accountName, isAmong, ownerShape, type Accounts } from "../accounts.ts";
import { events, permissions as manifestPermissions } from "../app-manifest.ts";
import type { GithubSettings } from "../settings.ts";
import { readFailure } from "./errors.ts";
import { makeOctokit, perPage, readPages, sendInTime } from "./request.ts";
import { makeTokens } from "./tokens.ts";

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
    const headers = { authorization: `bearer ${await tokens.app()}` };
    return shape.parse((await sendInTime(octokit, `GET ${path}`, { headers })).data);
  };
  try {
    const app = await get("/app", appShape);
    const installations = await readPages((page) =>
      get(`/app/installations?per_page=${perPage}&page=${page}`, z.array(installationShape)),
    );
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
  owner: ownerShape,
});

const installationShape = grantsShape.extend({
  account: accountName,
  suspended_at: z.string().nullish(),
});

type App = z.output<typeof appShape>;
type Installation = z.output<typeof installationShape>;
type Registration = ReturnType<typeof registrationOf>;

function registrationOf(app: App, installations: readonly Installation[], listed?: Accounts) {
  /** The accounts that have installed the app. */
  const installedOn = installations.map((one) => one.account);
  const allowed = installations.filter((one) => isAmong(listed ?? app.owner.accounts, one.account));
  const unregistered = missingGrants(app);
  /** What is wrong and what to do. None of it stops the app from starting. */
  const warnings = [
    ...reachWarnings(app, installedOn, listed),
    ...allowed.flatMap((one) => [...installationWarnings(one, unregistered)]),
  ];
  if (unregistered.length > 0) {
    warnings.unshift(
      `the app lacks ${unregistered.join(", ")} of app.yml: add each under "Permissions & ` +
        'events" in its settings, then accept new permissions in each installation',
    );
  }
  return { name: app.slug ?? `app ${app.id}`, owner: app.owner.name, installedOn, warnings };
}

/** The first few of many names. */
export const firstNamesText = (names: readonly string[]): string => listFirst(names, 10);

/** GitHub's API does not say whether an app is public. */
function* reachWarnings(app: App, installedOn: readonly string[], listed?: Accounts) {
  const owner = app.owner.name;
  if (installedOn.length === 0) {
    yield (
      'the app is not installed anywhere: choose "Install App" in its settings. ' +
      `A private app can only be installed on ${owner}. For another account or organization, ` +
      "transfer the app to it, or make the app public and set QUORUM_ACCOUNTS"
    );
  }
  const ignored = installedOn.filter((one) => !isAmong(listed ?? app.owner.accounts, one));
  if (ignored.length > 0) {
    const which = listed
      ? "installations that are not in QUORUM_ACCOUNTS"
      : `without QUORUM_ACCOUNTS only ${owner} is served, so these installations`;
    yield `${which} are ignored: ${firstNamesText(ignored)}`;
  }
  if (listed === "*") return;
  const absent = listed?.filter((one) => !installedOn.some((on) => on.toLowerCase() === one));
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
