// The sandbox's options in a CI job: with what the job has installed, and without its secrets.
import { findWorkflowProgram } from "../../adapters/sandbox/host/find-installed-toolchains.ts";
import type { SandboxOptions } from "../../adapters/sandbox/sandbox.ts";
import type { SandboxRefusal } from "../../adapters/sandbox/unavailable-reasons.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Checkout } from "../checkout/checkout.ts";
import { provisionsOf, type Provisions } from "../checkout/packages-and-generated-files.ts";
import { Refusal } from "../verb.ts";
import { isCiJob } from "./job.ts";
import { checkoutTokens, runnerFolders, secretVariables, withoutSecrets } from "./secrets.ts";

/**
 * @param env the job's variables, including the secret ones: files that hold one are withheld.
 * @param tell hears which toolchains and packages are used, and which files are withheld.
 */
export function hideJobSecrets(
  env: NodeJS.ProcessEnv,
  workspace: string | undefined,
  tell: (line: string) => void,
): Result<Pick<SandboxOptions, "env" | "workflow">, SandboxRefusal> {
  const exposed = runnerFolders(env, workspace).find((folder) => folder.startsWith("/usr/"));
  if (exposed !== undefined) {
    return no({
      because: `The runner's folder ${exposed} is below /usr, which tested code can read.`,
      remedy:
        "Move the runner, its work folder and its user's home elsewhere, such as below /home.",
    });
  }
  const secrets = [...secretVariables(env), ...checkoutTokens(workspace)];
  return ok({ env: withoutSecrets(env), workflow: { secrets, tell } });
}

/** Outside a job, these are the checkout's own. Throws Refusal. */
export function provisionsForCheck(
  checkout: Checkout,
  env: NodeJS.ProcessEnv,
  tell: (line: string) => void,
): Provisions {
  const isJob = isCiJob(env);
  const hidden = isJob ? hideJobSecrets(env, checkout.path, tell) : ok({});
  if (!hidden.ok) throw new Refusal(`${hidden.error.because} ${hidden.error.remedy}`);
  const found = provisionsOf(checkout, isJob ? findWorkflowProgram("python3", env) : null);
  for (const line of found.lines) tell(line);
  return { ...found, options: { ...found.options, ...hidden.value } };
}
