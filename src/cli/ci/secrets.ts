// What a CI job holds that tested code must not see: its runner's folders, and its credentials.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { realPathOf } from "../../adapters/sandbox/find-tools.ts";
import { valuesIn } from "../secrets.ts";

/** The exceptions are settings whose values occur in the source of packages. */
const secretName = /TOKEN(?!IZER)|SECRET|KEY(?!RING_BACKEND)|PASSW|CREDENTIAL|_(?:PAT|AUTH)$/iu;
/** A shorter value, such as a placeholder for a local model's key, occurs in packages by chance. */
const secretCharsMin = 20;

/** The runner's installation, with its `.credentials`; null if this Node is not the runner's. */
export const installationOf = (node: string): string | null =>
  /^(.+)\/externals[^/]*\/node[^/]*\/bin\/node$/u.exec(node)?.[1] ?? null;

/** Real paths. */
export const runnerFolders = (env: NodeJS.ProcessEnv, workspace?: string): readonly string[] =>
  [installationOf(process.execPath), workspace, env["RUNNER_TEMP"], env["HOME"]]
    .map((folder) => (folder ? realPathOf(folder) : null))
    .filter((folder) => folder !== null);

/** For the toolchains that are asked for their version, outside the sandbox. */
export const withoutSecrets = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(env).filter(
      ([name]) => !secretName.test(name) && !/^(?:INPUT|ACTIONS)_/u.test(name),
    ),
  );

/**
 * The values of variables that are named like secrets, and the logins in any variable's addresses.
 * The path of a key file is none.
 */
export const secretVariables = (env: NodeJS.ProcessEnv): readonly string[] =>
  Object.entries(env)
    .flatMap(([name, value = ""]) => [
      ...(secretName.test(name) ? valuesIn(name, value) : []),
      ...loginsIn(value),
    ])
    .filter((one) => one.length >= secretCharsMin && !/^https?:/u.test(one) && !existsSync(one));

/** A token can be the name or the password. */
const loginsIn = (text: string): readonly string[] =>
  [...text.matchAll(/:\/\/([^\s/@]+)@/gu)].flatMap(([, login = ""]) => login.split(":"));

/**
 * The tokens that actions/checkout persisted, plain and as sent. Before its version 6 they are in
 * `.git/config`, since then in a file of RUNNER_TEMP that it includes.
 */
export function checkoutTokens(workspace: string | undefined): readonly string[] {
  if (!workspace) return [];
  const args = ["config", "--local", "--includes", "--get-regexp", String.raw`\.extraheader$`];
  try {
    const env = { PATH: process.env["PATH"] };
    const said = execFileSync("git", args, { cwd: workspace, env, stdio: "pipe" }).toString();
    return [...said.matchAll(/authorization: *\w+ +(\S+)/giu)]
      .flatMap(([, sent = ""]) => [sent, /:([\w.-]+)$/u.exec(decodeBase64(sent))?.[1] ?? ""])
      .filter((value) => value.length >= secretCharsMin);
  } catch {
    return []; // No checkout, or no such setting.
  }
}

const decodeBase64 = (base64: string): string => Buffer.from(base64, "base64").toString();
