// The app's settings from the environment. Each missing or weak setting gets one clear line.
import { createPrivateKey } from "node:crypto";
import { complaintsOn, type Complain } from "../../core/config/variables.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Limits } from "../../engine/limits/rates-and-pauses.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import type { RepositoryShare } from "../../engine/stores.ts";
import { isLocal } from "../http.ts";
import type { Accounts } from "./accounts.ts";
import { defaultPacing, type Pacing } from "./api/rate-limit.ts";
import type { Paused } from "./paused-installations.ts";
import { defaultLabels, type Labels } from "./webhook/payload.ts";

export interface GithubSettings {
  readonly appId: number;
  readonly privateKey: string;
  /** Used during a rotation, whenever GitHub rejects the other key. */
  readonly previousKey?: string;
  readonly paused?: Paused;
  /** Absent: those of the app's owner. */
  readonly accounts?: Accounts | undefined;
  /** The webhook secret first, then the one before it while it is rotated. */
  readonly secrets: readonly string[];
  /** Takes webhooks in addition to the standard path. */
  readonly webhookPath?: string;
  /** The smee channel to which GitHub sends the webhooks. */
  readonly channel?: string;
  /** The connection to that channel. */
  readonly relay?: { isConnected(): boolean };
  /** Without a slash at its end. */
  readonly apiUrl: string;
  readonly labels: Labels;
  readonly pacing: Pacing;
  /** Shared with other workers; without it, the pacing holds within this process. */
  readonly limits?: Limits;
  /** Between two sweeps for lost webhooks, in milliseconds. */
  readonly sweepMs: number;
  /** For tests and the local forge; the machine's own otherwise. */
  readonly fetch?: typeof fetch;
  /** Absent: this process owns every repository. */
  readonly share?: RepositoryShare;
}

type Environment = Readonly<Record<string, string | undefined>>;

const secretLengthMin = 16;
const labelLengthMax = 50;
const defaultApiUrl = "https://api.github.com";

/** What each variable means; the table in docs/settings.md is made from it. */
export const githubVariables = {
  APP_ID: "the number on the app's page on GitHub",
  PRIVATE_KEY_PATH: "the `.pem` file of the app's private key, readable by the service's user only",
  PRIVATE_KEY:
    "the text of that file, in its place: as it is, with `\\n` for line breaks, or in base64",
  PRIVATE_KEY_PREVIOUS_PATH:
    "the `.pem` file of the previous key, used while you rotate if GitHub rejects the new one",
  WEBHOOK_SECRET:
    `the webhook's secret on the app's page: at least ${secretLengthMin} random characters, ` +
    "for example from `openssl rand -hex 32`",
  WEBHOOK_SECRET_PREVIOUS: "the previous secret, also accepted while you rotate",
  WEBHOOK_PATH: "a path that takes webhooks in addition to `/api/github/webhooks`, such as `/`",
  WEBHOOK_PROXY_URL:
    "a smee channel that relays webhooks where there is no public address: `https://smee.io/NAME`",
  GITHUB_API_URL: "only for GitHub Enterprise Server: `https://HOST/api/v3`",
  GHE_HOST: "in its place, only the host name of GitHub Enterprise Server",
  GHE_PROTOCOL: "with GHE_HOST: `https`, the default, or `http` for a server on this machine",
  QUORUM_ACCOUNTS:
    "logins of the users and organizations that may use the app, separated by commas, or `*` " +
    "for everybody who installs it; by default only its owner",
  QUORUM_LABEL: `label that starts a run whose brief needs approval; default ${defaultLabels.plan}`,
  QUORUM_LABEL_AUTO: `label that starts a run without approval; default ${defaultLabels.auto}`,
  QUORUM_WRITE_SPACING_MS:
    "milliseconds between two writes to GitHub in one installation, 0 to 60000; " +
    `default ${defaultPacing.spacingMs}, as GitHub recommends`,
  QUORUM_PAUSED:
    "`all`, or installation ids separated by commas: their runs and webhooks wait until a start " +
    "without this variable",
} as const;

type ComplainAbout = Complain<typeof githubVariables>;

/**
 * @param readFile reads a text file; its failure is told with the setting that named the file.
 * @returns the settings, or one sentence for each mistake; never settings that are only half right.
 */
export function readGithubSettings(
  env: Environment,
  readFile: (path: string) => string,
): Result<GithubSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(githubVariables);
  const appId = readAppId(env["APP_ID"], complain);
  const privateKey = readKey(env, readFile, complain);
  const previousKey = readPreviousKey(env["PRIVATE_KEY_PREVIOUS_PATH"], readFile, complain);
  const secrets = readSecrets(env, complain);
  registerSecrets([privateKey, previousKey, ...secrets.filter((one) => !isWeak(one))]);
  const service = readService(env, complain);
  if (mistakes.length > 0) return no(mistakes);
  return ok({ appId, privateKey, secrets, ...(previousKey && { previousKey }), ...service });
}

/** The App's settings other than its credentials. */
export const readServiceSettings = (env: Environment) => readWith(env, readService);

/** The settings that the App and the Action share. */
export const readCommonSettings = (env: Environment) => readWith(env, readCommon);

function readWith<T>(
  env: Environment,
  read: (env: Environment, complain: ComplainAbout) => T,
): Result<T, readonly string[]> {
  const { mistakes, complain } = complaintsOn(githubVariables);
  const settings = read(env, complain);
  return mistakes.length > 0 ? no(mistakes) : ok(settings);
}

function readService(env: Environment, complain: ComplainAbout) {
  const paused = readPaused(env["QUORUM_PAUSED"]?.trim(), complain);
  const accounts = readAccounts(env["QUORUM_ACCOUNTS"]?.trim(), complain);
  const [webhookPath, channel] = [env["WEBHOOK_PATH"]?.trim(), env["WEBHOOK_PROXY_URL"]?.trim()];
  if (webhookPath && !/^\/(?!(?:healthz|readyz)$)[\w./~-]*$/.test(webhookPath))
    complain("WEBHOOK_PATH", "is not a free path that begins with a slash");
  if (channel && !isChannel(channel)) complain("WEBHOOK_PROXY_URL", "is not a channel's address");
  return {
    ...readCommon(env, complain),
    sweepMs: 300_000,
    ...(paused && { paused }),
    ...(accounts && { accounts }),
    ...(webhookPath && { webhookPath }),
    ...(channel && { channel }),
  };
}

/** Encrypted, or on this machine. */
const isSafeUrl = (text: string): boolean =>
  URL.parse(text)?.protocol === "https:" || (isLocal(text) && /^http:/i.test(text));

/** `/new` leads to another channel at each visit. */
export function isChannel(text: string): boolean {
  const url = URL.parse(text);
  return url !== null && isSafeUrl(text) && !url.username && !["/", "/new"].includes(url.pathname);
}

function readCommon(env: Environment, complain: ComplainAbout) {
  const apiUrl = readApiUrl(env, complain);
  const labels = readLabels(env, complain);
  const spacingMs = readSpacing(env["QUORUM_WRITE_SPACING_MS"], complain);
  return { apiUrl, labels, pacing: { ...defaultPacing, spacingMs } };
}

function readAppId(text: string | undefined, complain: ComplainAbout): number {
  if (!text) complain("APP_ID", "is missing");
  else if (!/^\d{1,12}$/.test(text)) complain("APP_ID", "is not a number");
  return Number(text);
}

function readKey(
  env: Environment,
  readFile: (path: string) => string,
  complain: ComplainAbout,
): string {
  const path = env["PRIVATE_KEY_PATH"];
  let key = pemOf(env["PRIVATE_KEY"] ?? "");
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
    const wrong = privateKeyProblem(key);
    if (wrong !== null) complain(name, wrong);
  }
  return key;
}

/** Hosts without multi-line variables get the key in base64, or with `\n` or spaces for breaks. */
function pemOf(text: string): string {
  const decoded = Buffer.from(text, "base64").toString();
  const pem = (decoded.includes("-----BEGIN") ? decoded : text).replaceAll("\\n", "\n");
  const [, begin, body, end] =
    /^(-{5}[A-Z ]+-{5})([\w+/= ]+)(-{5}[A-Z ]+-{5})$/.exec(pem.trim()) ?? [];
  return body ? [begin, ...body.trim().split(/ +/), end].join("\n") : pem;
}

function readPreviousKey(
  path: string | undefined,
  readFile: (path: string) => string,
  complain: ComplainAbout,
): string {
  if (!path) return "";
  return readKey({ PRIVATE_KEY_PATH: path }, readFile, (_, because) =>
    complain("PRIVATE_KEY_PREVIOUS_PATH", because),
  );
}

function readPaused(text: string | undefined, complain: ComplainAbout): Paused | null {
  if (!text) return null;
  if (text === "all") return text;
  const ids = text.split(",").map((id) => id.trim());
  if (!ids.every((id) => /^[1-9]\d{0,14}$/.test(id))) complain("QUORUM_PAUSED", "is not valid");
  return ids.map(Number);
}

function readAccounts(text: string | undefined, complain: ComplainAbout): Accounts | null {
  if (!text) return null;
  if (text === "*") return text;
  const logins = text.split(",").map((login) => login.trim().toLowerCase());
  if (!logins.every((login) => /^[\w-]+$/.test(login))) complain("QUORUM_ACCOUNTS", "is not valid");
  return logins;
}

/** @returns what is wrong with a private key, or null; the key itself is in no answer. */
export function privateKeyProblem(key: string): string | null {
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

function readSecrets(env: Environment, complain: ComplainAbout): readonly string[] {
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

function readApiUrl(env: Environment, complain: ComplainAbout): string {
  const [text, host] = [env["GITHUB_API_URL"], env["GHE_HOST"]?.trim()];
  if (text) {
    if (!isSafeUrl(text)) complain("GITHUB_API_URL", "is not an https address");
    return text.replace(/\/+$/, "");
  }
  if (!host) return defaultApiUrl;
  const url = `${env["GHE_PROTOCOL"]?.trim() || "https"}://${host}/api/v3`;
  if (!/^[\w.-]+(?::\d+)?$/.test(host)) complain("GHE_HOST", "is not a host name");
  else if (!isSafeUrl(url)) complain("GHE_PROTOCOL", "is not https");
  return url;
}

export function readLabels(env: Environment, complain: ComplainAbout): Labels {
  const plan = env["QUORUM_LABEL"]?.trim() || defaultLabels.plan;
  const auto = env["QUORUM_LABEL_AUTO"]?.trim() || defaultLabels.auto;
  if (plan.length > labelLengthMax) complain("QUORUM_LABEL", "is longer than GitHub allows");
  if (auto.length > labelLengthMax) complain("QUORUM_LABEL_AUTO", "is longer than GitHub allows");
  const same = plan.toLowerCase() === auto.toLowerCase();
  if (same) complain("QUORUM_LABEL_AUTO", "is the same label as QUORUM_LABEL");
  return { plan, auto };
}

function readSpacing(text: string | undefined, complain: ComplainAbout): number {
  if (!text) return defaultPacing.spacingMs;
  const ms = Number(text);
  const fits = /^\d+$/.test(text.trim()) && ms <= 60_000;
  if (!fits) complain("QUORUM_WRITE_SPACING_MS", "is not a number in the allowed range");
  return ms;
}

// Whether a secret can be guessed: too short, too plain, or made of words and runs of keys.

/** Only 1 in 31,000 secrets of 16 random hexadecimal digits has fewer distinct characters. */
const distinctMin = 6;
/** Only 1 in 15,000 such secrets has fewer `freshCharacters`. */
const freshMin = 7;

/** Sequences that people type in order, forwards or backwards. */
const sequences = [
  "01234567890",
  "abcdefghijklmnopqrstuvwxyz",
  "qwertyuiop",
  "asdfghjkl",
  "zxcvbnm",
];
const commonWords =
  "password passwort passphrase secret webhook quorum github changeme change development default " +
  "example admin letmein welcome token login test hello please monkey dragon master root user";
const knownWords = new RegExp(commonWords.split(" ").join("|"), "g");
/** How letters are disguised. */
const disguises: Readonly<Record<string, string>> = { "0": "o", "3": "e", "@": "a", $: "s" };

/** @returns whether somebody who tries what people choose would find it. */
function isWeak(secret: string): boolean {
  if (secret.length < secretLengthMin || new Set(secret).size < distinctMin) return true;
  return freshCharacters(secret.toLowerCase()) < freshMin;
}

/** How many characters neither belong to a known word nor follow from those before them. */
function freshCharacters(text: string): number {
  const plain = text.replace(/[03@$]/g, (one) => disguises[one] ?? one);
  const taken = new Set<number>();
  for (const { index, 0: word } of plain.matchAll(knownWords))
    for (let i = 0; i < word.length; i += 1) taken.add(index + i);
  let fresh = 0;
  for (let i = 0; i < text.length; i += 1) if (!taken.has(i) && !isPredictable(text, i)) fresh += 1;
  return fresh;
}

function isPredictable(text: string, i: number): boolean {
  if (i === 0) return false;
  const [before, here] = [text.charAt(i - 1), text.charAt(i)];
  const near = [before + here, here + before];
  if (before === here || sequences.some((row) => near.some((pair) => row.includes(pair))))
    return true;
  return i >= 2 && text.slice(0, i).includes(text.slice(i - 2, i + 1));
}
