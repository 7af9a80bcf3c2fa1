// The App's variables: the environment, then `.env` in the working folder, then the saved file.
import { existsSync, readdirSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseEnv } from "node:util";
import { readCommonSettings } from "../../adapters/github/settings.ts";
import { readLimited } from "../../adapters/read-limited.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { decodeText } from "../../core/text/encoding.ts";
import { dataFolder, type Environment } from "../../service/settings.ts";
import { environment, withSecretFiles } from "../secrets.ts";
import { Refusal } from "../verb.ts";
import {
  isSeenBySandbox,
  readSaved,
  savedPath,
  type SavedCredentials,
} from "./credentials-file.ts";

interface ServiceEnvironment {
  readonly env: Environment;
  /** No credential of an app is set or saved, not even in part. */
  readonly isBlank: boolean;
  /** What is ignored or unsafe, and what to do. */
  readonly warnings: readonly string[];
}

/** Each names one thing in two ways, so a layer that sets one hides both in the layers below. */
const keyNames = ["PRIVATE_KEY", "PRIVATE_KEY_PATH"];
const serverNames = ["GITHUB_API_URL", "GHE_HOST"];
const credentials = ["APP_ID", "WEBHOOK_SECRET", ...keyNames];

/** Probot's variables that have no effect here. */
const unsupported = {
  SENTRY_DSN: "errors are only written to the log",
  REDIS_URL: "Quorum keeps its rate limits in its own process",
};

/** Read from the process where they are needed. None of them changes which programs run. */
const processVariables = /^(?:https?_proxy|no_proxy|QUORUM_SANDBOX_\w+|LOG_LEVEL)$/i;

/** Reads the variables of this process and its working folder. Throws Refusal. */
export function loadServiceEnvironment(): ServiceEnvironment {
  const read = readServiceEnvironment(environment(), process.cwd());
  if (!read.ok) throw new Refusal(`${read.error}.`);
  for (const [name, value] of Object.entries(read.value.env)) {
    if (processVariables.test(name) && value !== undefined) process.env[name] = value;
  }
  for (const warning of read.value.warnings) console.error(`warning: ${warning}`);
  return read.value;
}

export function readServiceEnvironment(
  given: Environment,
  folder: string,
): Result<ServiceEnvironment, string> {
  const read = readVariables(given, folder);
  const exposed = read.ok && privatePathsOf(read.value.env, folder).find(isSeenBySandbox);
  return exposed ? no(`sandbox jobs could read ${exposed}: move it out of /usr`) : read;
}

/** The places with the App's keys, and with the code of all its repositories. */
function privatePathsOf(env: Environment, folder: string): readonly string[] {
  const envFile = resolve(folder, ".env");
  const keys = [env["PRIVATE_KEY_PATH"], env["PRIVATE_KEY_PREVIOUS_PATH"]];
  const data = resolve(folder, dataFolder(env));
  return [
    ...(setsAny(readEnvFile(envFile, env, []), secretNames) ? [envFile] : []),
    ...keys.flatMap((path) => (path ? resolve(folder, path) : [])),
    // The data folder may not exist yet.
    existsSync(data) ? data : dirname(data),
  ].filter((path) => existsSync(path));
}

const secretNames = ["PRIVATE_KEY", "WEBHOOK_SECRET", "OPENAI_API_KEY", "ANTHROPIC_API_KEY"];

function readVariables(given: Environment, folder: string): Result<ServiceEnvironment, string> {
  const warnings: string[] = [];
  const written = withSecretFiles(readEnvFile(resolve(folder, ".env"), given, warnings));
  const stated = layerVariables(given, written);
  for (const [name, instead] of Object.entries(unsupported)) {
    if (stated[name]) warnings.push(`${name} is not supported and has no effect: ${instead}`);
  }
  const data = resolve(folder, dataFolder(stated));
  const saved = readSaved(data);
  if (!saved.ok) return saved;
  if (saved.value) warnings.push(...exposureWarnings(savedPath(data)));
  const env = saved.value ? withSaved(stated, saved.value, warnings) : stated;
  const isBlank = saved.value === null && !setsAny(env, credentials);
  if (!env["APP_ID"] || setsAny(env, keyNames)) return ok({ env, isBlank, warnings });
  const [key, ...others] = readdirSync(folder).filter((name) => name.endsWith(".pem"));
  if (others.length > 0) {
    return no(`${folder} holds several .pem files: name the app's key in PRIVATE_KEY_PATH`);
  }
  const found = key && { PRIVATE_KEY_PATH: resolve(folder, key) };
  return ok({ env: { ...env, ...found }, isBlank, warnings });
}

const setsAny = (env: Environment, names: readonly string[]): boolean =>
  names.some((name) => env[name]?.trim());

function layerVariables(upper: Environment, lower: Environment): Environment {
  const hidden = [keyNames, serverNames].filter((names) => setsAny(upper, names)).flat();
  const shown = Object.entries(lower).filter(([name]) => !hidden.includes(name));
  return { ...Object.fromEntries(shown), ...upper };
}

/** A service manager may have read the file already, with rights that the service lacks. */
function readEnvFile(path: string, given: Environment, warnings: string[]): Environment {
  try {
    // Python's virtual environments are often folders of this name.
    if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return {};
    const env = parseEnvFile(readLimited(path));
    for (const name of Object.keys(env).filter((one) => /^NODE_(?!ENV$)/.test(one))) {
      if (!given[name]) warnings.push(`${name} has no effect in .env: set it in the environment`);
    }
    if (setsAny(env, secretNames)) warnings.push(...exposureWarnings(path));
    return env;
  } catch {
    warnings.push(`${path} cannot be read and is ignored`);
    return {};
  }
}

const exposureWarnings = (path: string): readonly string[] =>
  statSync(path).mode & 0o004 ? [`every user can read ${path}: chmod 600`] : [];

/** Saved credentials are never combined with another app or sent to another server. */
function withSaved(
  stated: Environment,
  { app, model }: SavedCredentials,
  warnings: string[],
): Environment {
  const set = Object.fromEntries(Object.entries(stated).filter(([, value]) => value?.trim()));
  const common = readCommonSettings(set);
  const isSameServer =
    !setsAny(set, serverNames) || (common.ok && common.value.apiUrl === app.GITHUB_API_URL);
  const isSameApp = isSameServer && (set["APP_ID"] ?? app.APP_ID) === app.APP_ID;
  if (!isSameApp) {
    warnings.push(`the saved app ${app.APP_ID} is not used: another app or server is set`);
  }
  const isSameModelServer = [undefined, model?.OPENAI_BASE_URL].includes(set["OPENAI_BASE_URL"]);
  return layerVariables(set, { ...(isSameApp && app), ...(isSameModelServer && model) });
}

/** A private key that was pasted without quotes, from its first line to its last. */
const barePem = /^([ \t]*(?:export +)?\w+[ \t]*=[ \t]*)(-----BEGIN [^"]+?-----END [A-Z ]+-----)/gm;

const parseEnvFile = (bytes: Uint8Array): Environment =>
  parseEnv(`${decodeText(bytes).replace(barePem, '$1"$2"')}\n`);
