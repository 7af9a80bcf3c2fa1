// The sandbox of a workflow job, with the toolchains and packages that earlier steps installed.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { realPathOf, systemFolders } from "../adapters/sandbox/find-tools.ts";
import { findWorkflowProgram } from "../adapters/sandbox/host/find-installed-toolchains.ts";
import { readInstallSettings } from "../adapters/sandbox/install/registries.ts";
import { openSandbox, type OpenSandbox, type SandboxOptions } from "../adapters/sandbox/sandbox.ts";
import type { SandboxRefusal } from "../adapters/sandbox/unavailable-reasons.ts";
import { openCheckout, type Checkout } from "../cli/checkout/checkout.ts";
import { provisionsOf } from "../cli/checkout/packages-and-generated-files.ts";
import { valuesIn } from "../cli/secrets.ts";
import { Refusal } from "../cli/verb.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { githubUrl } from "../core/verify/git-sources.ts";
import type { Log } from "../engine/log.ts";
import { belowUsrRefusal, openWithSetup, type RunnerMachine } from "./runner-setup.ts";

const thisMachine: RunnerMachine = { root: "/", folders: systemFolders, limitSeconds: 120 };

/**
 * On a GitHub-hosted runner, installs bubblewrap and its AppArmor profile if they are missing.
 * @param env the job's variables, including the secret ones: files that hold one are withheld.
 * @returns the sandbox, or why nothing may be executed on this runner and what to do.
 */
export async function openRunnerSandbox(
  env: NodeJS.ProcessEnv,
  log: Log,
  machine = thisMachine,
): Promise<Result<OpenSandbox, SandboxRefusal>> {
  const exposed = runnerFolders(env).find((folder) => folder.startsWith("/usr/"));
  if (exposed !== undefined) return no(belowUsrRefusal(exposed));
  const install = readInstallSettings(env, null);
  if (!install.ok) {
    return no({ because: `${install.error.join(". ")}.`, remedy: "See docs/dependencies.md." });
  }
  const failed = ({ because }: SandboxRefusal): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  const secrets = [...secretVariables(env), ...checkoutTokens(env["GITHUB_WORKSPACE"])];
  const options: SandboxOptions = {
    ...installedByWorkflow(env, log),
    env: withoutSecrets(env),
    workflow: { secrets, tell: (line) => log.info({}, line) },
    site: env["GITHUB_SERVER_URL"] || githubUrl,
    install: install.value,
    toolFolders: machine.folders,
    retest: { failed },
  };
  return await openWithSetup(() => openSandbox(options), env, machine, log);
}

/** The checkout at the top of GITHUB_WORKSPACE, or why there is none. */
export function workspaceCheckout(env: NodeJS.ProcessEnv): Result<Checkout, string> {
  const workspace = env["GITHUB_WORKSPACE"];
  return workspace && existsSync(join(workspace, ".git"))
    ? unlessRefused(() => openCheckout(workspace))
    : no("the workflow checked nothing out");
}

function installedByWorkflow(env: NodeJS.ProcessEnv, log: Log): SandboxOptions {
  const checkout = workspaceCheckout(env);
  const python = findWorkflowProgram("python3", env);
  const found = checkout.ok ? unlessRefused(() => provisionsOf(checkout.value, python)) : checkout;
  const installs = (because: string) =>
    log.info({ because }, "Quorum installs the dependencies itself");
  if (!found.ok) {
    installs(found.error);
    return {};
  }
  const { unfit, options } = found.value;
  const { local, generated } = options;
  unfit.forEach(installs);
  if (unfit.length + local.installed.length === 0) installs("the checkout has none installed");
  // A run's base need not be the checkout's commit, so generated files go only with its packages.
  return { local: { ...local, generated } };
}

function unlessRefused<T>(read: () => T): Result<T, string> {
  try {
    return ok(read());
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return no(error.message.replace(" Nothing was started.", ""));
  }
}

// What a runner holds that tested code must not see: its folders, and the job's credentials.

/** The exceptions are settings whose values occur in the source of packages. */
const secretName = /TOKEN(?!IZER)|SECRET|KEY(?!RING_BACKEND)|PASSW|CREDENTIAL|_(?:PAT|AUTH)$/iu;
/** A shorter value, such as a placeholder for a local model's key, occurs in packages by chance. */
const secretCharsMin = 20;

/** The runner's installation, with its `.credentials`; null if this Node is not the runner's. */
export const installationOf = (node: string): string | null =>
  /^(.+)\/externals[^/]*\/node[^/]*\/bin\/node$/u.exec(node)?.[1] ?? null;

/** Real paths. */
const runnerFolders = (env: NodeJS.ProcessEnv): readonly string[] =>
  [installationOf(process.execPath), env["GITHUB_WORKSPACE"], env["RUNNER_TEMP"], env["HOME"]]
    .map((folder) => (folder ? realPathOf(folder) : null))
    .filter((folder) => folder !== null);

/** For the toolchains that are asked for their version, outside the sandbox. */
const withoutSecrets = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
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
