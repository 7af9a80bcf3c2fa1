// Secrets that a container gets as files: `NAME_FILE` names the file that holds `NAME`.
import { readFileSync } from "node:fs";
import { unescape } from "node:querystring";
import { causeOf } from "../engine/log.ts";
import { registerSecrets } from "../engine/secrets.ts";
import type { Environment } from "../service/settings.ts";
import { isSeenBySandbox } from "./app-setup/saved.ts";
import { Refusal } from "./verb.ts";

export const fileVariables: readonly string[] = [
  "WEBHOOK_SECRET",
  "WEBHOOK_SECRET_PREVIOUS",
  "OPENAI_API_KEY",
  "ANTHROPIC_API_KEY",
  "QUORUM_DATABASE_URL",
  "GITHUB_CLIENT_SECRET",
  "QUORUM_DASHBOARD_TOKEN",
];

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

/** Of the database's URL only the password is secret: messages name its host and database. */
export function secretsOf([name, value]: readonly [string, string]): readonly string[] {
  const url = name === "QUORUM_DATABASE_URL" ? URL.parse(value) : null;
  // An `@` after the host means that a password with `/`, `?` or `#` was not encoded.
  if (url === null || `${url.pathname}${url.search}${url.hash}`.includes("@"))
    return [value.trim()];
  return [url.password, unescape(url.password), ...url.searchParams.getAll("password")];
}

/** Messages leave out the path, which may be the secret itself, set by mistake. */
function secretIn(path: string, variable: string): string {
  const refusal = (because: string) => new Refusal(`The file that ${variable} names ${because}.`);
  let secret: string;
  try {
    secret = readFileSync(path, "utf8").trim();
  } catch (error) {
    const [cause] = causeOf(error).split(",");
    throw refusal(`cannot be read (${cause}). Check its path and its owner`);
  }
  if (isSeenBySandbox(path)) throw refusal("is below /usr, which sandbox jobs can read. Move it");
  if (secret === "") throw refusal("is empty. Write the value into it, or remove the variable");
  return secret;
}
