// Compares the app's registration and installations with what app.yml asks for.
import { z } from "zod";
import { accountName, isAllowed, type Accounts } from "../accounts.ts";
import { events, permissions } from "../manifest.ts";

export const grants = z.object({
  permissions: z.record(z.string(), z.string()).default({}),
  events: z.array(z.string()).default([]),
});

export const appShape = grants.extend({
  id: z.number(),
  slug: z.string().optional(),
  owner: accountName,
});

export const installationShape = grants.extend({
  account: accountName,
  suspended_at: z.string().nullish(),
});

type App = z.output<typeof appShape>;
type Installation = z.output<typeof installationShape>;

export interface Registration {
  readonly name: string;
  readonly owner: string;
  /** The accounts that have installed the app. */
  readonly installedOn: readonly string[];
  /** What is wrong and what to do. None of it stops the app from starting. */
  readonly warnings: readonly string[];
}

export function registrationOf(
  app: App,
  installations: readonly Installation[],
  accounts: Accounts,
): Registration {
  const installedOn = installations.map((one) => one.account);
  const allowed = installations.filter((one) => isAllowed(accounts, one.account));
  const unregistered = lacking(app);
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
export const someOf = (names: readonly string[]): string =>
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
  const ignored = installedOn.filter((one) => !isAllowed(accounts, one));
  if (ignored.length > 0) {
    yield `installations that are not in QUORUM_ACCOUNTS are ignored: ${someOf(ignored)}`;
  }
  const absent = accounts?.filter((one) => !installedOn.some((on) => on.toLowerCase() === one));
  if (absent?.length && installedOn.length > 0) {
    yield (
      `QUORUM_ACCOUNTS lists accounts that have not installed the app: ${someOf(absent)}. ` +
      `Check their spelling; a private app can only be installed on ${owner}`
    );
  }
}

function* installationWarnings(one: Installation, unregistered: readonly string[]) {
  if (one.suspended_at) {
    yield `the installation on ${one.account} is suspended: unsuspend it in its settings`;
  }
  const unaccepted = lacking(one).filter((what) => !unregistered.includes(what));
  if (unaccepted.length > 0) {
    yield (
      `the installation on ${one.account} lacks ${unaccepted.join(", ")}: ` +
      "an owner of the account must accept the request in the installation's settings"
    );
  }
}

const levels = ["read", "write", "admin"];

/** What app.yml asks for and is not granted, in Markdown. */
export function lacking(granted: z.output<typeof grants>): string[] {
  const has = (name: string, level: string): boolean =>
    levels.indexOf(granted.permissions[name] ?? "") >= levels.indexOf(level);
  return [
    ...Object.entries(permissions)
      .filter(([name, level]) => !has(name, level))
      .map(([name, level]) => `the permission \`${name}: ${level}\``),
    ...events.filter((one) => !granted.events.includes(one)).map((one) => `the event \`${one}\``),
  ];
}
