// The app's settings from the environment: each missing or weak one is one clear line.
import { createPrivateKey } from "node:crypto";
import { complaintsOn, type Complain } from "../core/config/variables.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { registerSecrets } from "../engine/secrets.ts";
import type { Accounts } from "./accounts.ts";
import type { Paused } from "./paused.ts";
import { defaultPacing, type Pacing } from "./api/rate-limit.ts";
import { defaultLabels, type Labels } from "./webhook/outcome.ts";
import { isWeak, secretLengthMin } from "./secret.ts";

export interface GithubSettings {
  readonly appId: number;
  readonly privateKey: string;
  /** Used during a rotation, whenever GitHub rejects the other key. */
  readonly previousKey?: string;
  readonly paused?: Paused;
  readonly accounts?: Accounts;
  /** The webhook secret first, then the one before it while it is rotated. */
  readonly secrets: readonly string[];
  /** Without a slash at its end. */
  readonly apiUrl: string;
  readonly labels: Labels;
  readonly pacing: Pacing;
  /** Between two sweeps for lost webhooks, in milliseconds. */
  readonly sweepMs: number;
  /** For tests and the local forge; the machine's own otherwise. */
  readonly fetch?: typeof fetch;
}

type Environment = Readonly<Record<string, string | undefined>>;

const labelLengthMax = 50;
const defaultApiUrl = "https://api.github.com";

/** What each variable means; the table in docs/settings.md is made from it. */
export const variables = {
  APP_ID: "the number on the app's page on GitHub",
  PRIVATE_KEY_PATH: "the `.pem` file of the app's private key, readable by the service's user only",
  PRIVATE_KEY: "the text of that file, in its place",
  PRIVATE_KEY_PREVIOUS_PATH:
    "the `.pem` file of the previous key, used while you rotate if GitHub rejects the new one",
  WEBHOOK_SECRET:
    `the webhook's secret on the app's page: at least ${secretLengthMin} random characters, ` +
    "for example from `openssl rand -hex 32`",
  WEBHOOK_SECRET_PREVIOUS: "the previous secret, also accepted while you rotate",
  GITHUB_API_URL: "only for GitHub Enterprise Server: `https://HOST/api/v3`",
  QUORUM_ACCOUNTS:
    "logins of the users and organizations that may use the app, separated by commas; " +
    "by default every account that has installed it",
  QUORUM_LABEL: `label that starts a run whose brief needs approval; default ${defaultLabels.plan}`,
  QUORUM_LABEL_AUTO: `label that starts a run without approval; default ${defaultLabels.auto}`,
  QUORUM_WRITE_SPACING_MS:
    "milliseconds between two writes to GitHub in one installation, 0 to 60000; " +
    `default ${defaultPacing.spacingMs}, as GitHub recommends`,
  QUORUM_PAUSED:
    "`all`, or installation ids separated by commas: their runs and webhooks wait until a start " +
    "without this variable",
} as const;

type Wrong = Complain<typeof variables>;

/**
 * @param readFile reads a text file; its failure is told with the setting that named the file.
 * @returns the settings, or one sentence for each mistake; never settings that are only half right.
 */
export function readSettings(
  env: Environment,
  readFile: (path: string) => string,
): Result<GithubSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  const appId = readAppId(env["APP_ID"], complain);
  const privateKey = readKey(env, readFile, complain);
  const previousKey = readPreviousKey(env["PRIVATE_KEY_PREVIOUS_PATH"], readFile, complain);
  const secrets = readSecrets(env, complain);
  registerSecrets([privateKey, previousKey, ...secrets.filter((one) => !isWeak(one))]);
  const paused = readPaused(env["QUORUM_PAUSED"]?.trim(), complain);
  const accounts = readAccounts(env["QUORUM_ACCOUNTS"]?.trim(), complain);
  const common = readCommonSettings(env);
  if (!common.ok || mistakes.length > 0)
    return no([...mistakes, ...(common.ok ? [] : common.error)]);
  const optional = {
    ...(previousKey && { previousKey }),
    ...(paused && { paused }),
    ...(accounts && { accounts }),
  };
  return ok({ appId, privateKey, secrets, ...common.value, sweepMs: 300_000, ...optional });
}

/** The settings that the App and the Action share. */
export function readCommonSettings(
  env: Environment,
): Result<Pick<GithubSettings, "apiUrl" | "labels" | "pacing">, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  const apiUrl = readUrl(env["GITHUB_API_URL"], complain);
  const labels = readLabels(env, complain);
  const spacingMs = readSpacing(env["QUORUM_WRITE_SPACING_MS"], complain);
  const pacing = { ...defaultPacing, spacingMs };
  return mistakes.length > 0 ? no(mistakes) : ok({ apiUrl, labels, pacing });
}

function readAppId(text: string | undefined, complain: Wrong): number {
  if (!text) complain("APP_ID", "is missing");
  else if (!/^\d{1,12}$/.test(text)) complain("APP_ID", "is not a number");
  return Number(text);
}

function readKey(env: Environment, readFile: (path: string) => string, complain: Wrong): string {
  const path = env["PRIVATE_KEY_PATH"];
  let key = (env["PRIVATE_KEY"] ?? "").replaceAll("\\n", "\n");
  const name = key || !path ? "PRIVATE_KEY" : "PRIVATE_KEY_PATH";
  if (!key && path) {
    try {
      key = readFile(path);
    } catch {
      complain(name, "names a file that cannot be read");
      return "";
    }
  }
  if (!key) complain("PRIVATE_KEY_PATH", "is missing, and so is PRIVATE_KEY");
  else {
    const wrong = wrongKey(key);
    if (wrong !== null) complain(name, wrong);
  }
  return key;
}

function readPreviousKey(
  path: string | undefined,
  readFile: (path: string) => string,
  complain: Wrong,
): string {
  if (!path) return "";
  return readKey({ PRIVATE_KEY_PATH: path }, readFile, (_, because) =>
    complain("PRIVATE_KEY_PREVIOUS_PATH", because),
  );
}

function readPaused(text: string | undefined, complain: Wrong): Paused | null {
  if (!text) return null;
  if (text === "all") return text;
  const ids = text.split(",").map((id) => id.trim());
  if (!ids.every((id) => /^[1-9]\d{0,14}$/.test(id))) complain("QUORUM_PAUSED", "is not valid");
  return ids.map(Number);
}

function readAccounts(text: string | undefined, complain: Wrong): Accounts {
  if (!text) return undefined;
  const logins = text.split(",").map((login) => login.trim().toLowerCase());
  if (!logins.every((login) => /^[\w-]+$/.test(login))) complain("QUORUM_ACCOUNTS", "is not valid");
  return logins;
}

/** @returns what is wrong with a private key, or null; the key itself is in no answer. */
export function wrongKey(key: string): string | null {
  if (!/-----BEGIN (RSA )?PRIVATE KEY-----[\s\S]+-----END/.test(key)) {
    return "is not PEM: it must begin with -----BEGIN RSA PRIVATE KEY-----";
  }
  try {
    const { asymmetricKeyType } = createPrivateKey(key);
    return asymmetricKeyType === "rsa" ? null : "is not an RSA key, which GitHub Apps require";
  } catch {
    // Node's words about it ("DECODER routines::unsupported") help nobody.
    return "is damaged or cut off: download a new one from the app's page";
  }
}

function readSecrets(env: Environment, complain: Wrong): readonly string[] {
  const secrets: string[] = [];
  for (const name of ["WEBHOOK_SECRET", "WEBHOOK_SECRET_PREVIOUS"] as const) {
    const secret = env[name];
    if (!secret) continue;
    if (isWeak(secret)) complain(name, "is weak");
    secrets.push(secret);
  }
  if (!env["WEBHOOK_SECRET"]) complain("WEBHOOK_SECRET", "is missing");
  return secrets;
}

function readUrl(text: string | undefined, complain: Wrong): string {
  if (!text) return defaultApiUrl;
  const url = URL.parse(text);
  const loopback = url !== null && /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(url.hostname);
  if (url === null || (url.protocol !== "https:" && !loopback)) {
    complain("GITHUB_API_URL", "is not an https address");
  }
  return text.replace(/\/+$/, "");
}

export function readLabels(env: Environment, complain: Wrong): Labels {
  const plan = env["QUORUM_LABEL"]?.trim() || defaultLabels.plan;
  const auto = env["QUORUM_LABEL_AUTO"]?.trim() || defaultLabels.auto;
  if (plan.length > labelLengthMax) complain("QUORUM_LABEL", "is longer than GitHub allows");
  if (auto.length > labelLengthMax) complain("QUORUM_LABEL_AUTO", "is longer than GitHub allows");
  const same = plan.toLowerCase() === auto.toLowerCase();
  if (same) complain("QUORUM_LABEL_AUTO", "is the same label as QUORUM_LABEL");
  return { plan, auto };
}

function readSpacing(text: string | undefined, complain: Wrong): number {
  if (!text) return defaultPacing.spacingMs;
  const ms = Number(text);
  const fits = /^\d+$/.test(text.trim()) && ms <= 60_000;
  if (!fits) complain("QUORUM_WRITE_SPACING_MS", "is not a number in the allowed range");
  return ms;
}
