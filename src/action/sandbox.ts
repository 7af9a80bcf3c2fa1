// The sandbox of a workflow job.
import { no, type Result } from "../core/kernel.ts";
import type { Log } from "../engine/log.ts";
import { readInstallSettings } from "../sandbox/install/settings.ts";
import type { SandboxRefusal } from "../sandbox/refusal.ts";
import { openSandbox, type OpenSandbox } from "../sandbox/sandbox.ts";

/** @returns the sandbox, or why nothing may be executed on this runner and what to do. */
export async function openRunnerSandbox(
  env: NodeJS.ProcessEnv,
  log: Log,
): Promise<Result<OpenSandbox, SandboxRefusal>> {
  const install = readInstallSettings(env, null);
  if (!install.ok) {
    return no({ because: `${install.error.join(". ")}.`, remedy: "See docs/dependencies.md." });
  }
  const failed = ({ because }: SandboxRefusal): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  return await openSandbox({ env, install: install.value, retest: { failed } });
}
