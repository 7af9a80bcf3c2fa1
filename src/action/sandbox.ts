// The sandbox of a workflow job, with the toolchains and packages that earlier steps installed.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { systemFolders } from "../adapters/sandbox/find-tools.ts";
import { findWorkflowProgram } from "../adapters/sandbox/host/find-installed-toolchains.ts";
import { readInstallSettings } from "../adapters/sandbox/install/registries.ts";
import { openSandbox, type OpenSandbox, type SandboxOptions } from "../adapters/sandbox/sandbox.ts";
import type { SandboxRefusal } from "../adapters/sandbox/unavailable-reasons.ts";
import { openCheckout, type Checkout } from "../cli/checkout/checkout.ts";
import { provisionsOf } from "../cli/checkout/packages-and-generated-files.ts";
import { hideJobSecrets } from "../cli/ci/sandbox.ts";
import { Refusal } from "../cli/verb.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { githubUrl } from "../core/verify/git-sources.ts";
import type { Log } from "../engine/log.ts";
import { openWithSetup, type RunnerMachine } from "./runner-setup.ts";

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
  const hidden = hideJobSecrets(env, env["GITHUB_WORKSPACE"], (line) => log.info({}, line));
  if (!hidden.ok) return hidden;
  const install = readInstallSettings(env, null);
  if (!install.ok) {
    return no({ because: `${install.error.join(". ")}.`, remedy: "See docs/dependencies.md." });
  }
  const failed = ({ because }: SandboxRefusal): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  const options: SandboxOptions = {
    ...installedByWorkflow(env, log),
    ...hidden.value,
    site: env["GITHUB_SERVER_URL"] || githubUrl,
    install: install.value,
    toolFolders: machine.folders,
    retest: { failed },
  };
  return await openOnRunner(options, env, machine, log);
}

async function openOnRunner(
  options: SandboxOptions,
  env: NodeJS.ProcessEnv,
  machine: RunnerMachine,
  log: Log,
) {
  const opened = await openWithSetup(() => openSandbox(options), env, machine, log);
  if (opened.ok && !(await opened.value.canOverlay())) log.info({}, noOverlaysText);
  return opened;
}

const noOverlaysText =
  "this runner allows no overlays, so tests copy their dependencies and builds are not reused; " +
  "`runs-on: ubuntu-24.04` is faster";

/** Only sets the runner up, for a command that opens its own sandbox. @returns why it cannot. */
export async function prepareRunner(
  env: NodeJS.ProcessEnv,
  log: Log,
): Promise<SandboxRefusal | null> {
  const opened = await openOnRunner({}, env, thisMachine, log);
  if (!opened.ok) return opened.error;
  await opened.value.close();
  return null;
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
