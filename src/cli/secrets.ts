// Keeps secrets out of the terminal, and out of the environment that child processes inherit.
import { unescape } from "node:querystring";
import { readLimited } from "../adapters/read-limited.ts";
import { splitList } from "../core/config/variables.ts";
import { causeOf } from "../engine/log.ts";
import { redact, registerSecrets } from "../engine/secrets.ts";
import type { Environment } from "../service/settings.ts";
import { isSeenBySandbox } from "./app-setup/credentials-file.ts";
import { Refusal } from "./verb.ts";

/** Secrets that a container can get as files: `NAME_FILE` names the file that holds `NAME`. */
export const fileVariables: readonly string[] = [
  "WEBHOOK_SECRET",
  "WEBHOOK_SECRET_PREVIOUS",
  "OPENAI_API_KEY",
  "ANTHROPIC_API_KEY",
  "QUORUM_DATABASE_URL",
  "GITHUB_CLIENT_SECRET",
  "QUORUM_DASHBOARD_TOKEN",
];

const secretVariables = [
  ...fileVariables,
  "PRIVATE_KEY",
  "OTEL_EXPORTER_OTLP_HEADERS",
  "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
  "INPUT_MODEL-KEY",
  "INPUT_WORKFLOW-TOKEN",
  "INPUT_PRIVATE-KEY",
  "ACTIONS_ID_TOKEN_REQUEST_TOKEN",
] as const;

const taken: Record<string, string> = {};

/** The process's variables, including the secret ones. Throws Refusal for an unusable file. */
export const environment = (): Environment => withSecretFiles({ ...taken, ...process.env });

/** Call it first: afterwards only `environment` has the secrets, and no output shows one. */
export function guardSecrets(): void {
  for (const name of secretVariables) {
    const value = process.env[name];
    if (value !== undefined) taken[name] = value;
    delete process.env[name];
  }
  registerSecrets(Object.entries(taken).flatMap(secretsOf));
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean =>
      Reflect.apply(write, stream, [typeof chunk === "string" ? redact(chunk) : chunk, ...rest]);
  }
}

/** Adds each file's text, without surrounding whitespace. Throws Refusal. */
export function withSecretFiles(env: Environment): Environment {
  const read = fileVariables.flatMap((name) => {
    const path = env[`${name}_FILE`]?.trim();
    if (!path) return [];
    if (env[name]?.trim()) throw new Refusal(`${name} and ${name}_FILE are both set. Remove one.`);
    return [[name, secretIn(path, `${name}_FILE`)] as const];
  });
  registerSecrets(read.flatMap(secretsOf));
  return { ...env, ...Object.fromEntries(read) };
}

/** The variables for the model's key may hold one for each model, and each is a secret alone. */
export const valuesIn = (name: string, value: string): readonly string[] =>
  name === "OPENAI_API_KEY" || name === "INPUT_MODEL-KEY" ? splitList(value) : [value.trim()];

/** Of the database's URL only the password is secret: messages name its host and database. */
function secretsOf([name, value]: readonly [string, string]): readonly string[] {
  const url = name === "QUORUM_DATABASE_URL" ? URL.parse(value) : null;
  // An `@` after the host means that a password with `/`, `?` or `#` was not encoded.
  if (url === null || `${url.pathname}${url.search}${url.hash}`.includes("@"))
    return valuesIn(name, value);
  return [url.password, unescape(url.password), ...url.searchParams.getAll("password")];
}

/** Messages leave out the path, which may be the secret itself, set by mistake. */
function secretIn(path: string, variable: string): string {
  const refusal = (because: string) => new Refusal(`The file that ${variable} names ${because}.`);
  let secret: string;
  try {
    secret = readLimited(path).toString().trim();
  } catch (error) {
    const [cause] = causeOf(error).split(",");
    throw refusal(`cannot be read (${cause}). Check its path and its owner`);
  }
  if (isSeenBySandbox(path)) throw refusal("is below /usr, which sandbox jobs can read. Move it");
  if (secret === "") throw refusal("is empty. Write the value into it, or remove the variable");
  return secret;
}
