// What a process that works on runs opens once: its sandbox, its parsers and the agents.
import { machineTurns } from "../adapters/clock.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { Agents } from "../engine/agents/agents.ts";
import { openAgents } from "../engine/agents/microagents.ts";
import { parseSettings, type ModelSettings } from "../adapters/models/settings.ts";
import { readInstallSettings, type InstallSettings } from "../adapters/sandbox/install/settings.ts";
import { openSandbox, type OpenSandbox } from "../adapters/sandbox/sandbox.ts";
import { withoutSandbox, type Environment } from "./settings.ts";
import { openSyntax } from "../adapters/syntax/open.ts";
import type { Service } from "./backend.ts";

export interface MachineSettings {
  readonly models: ModelSettings;
  readonly install: InstallSettings;
}

export interface Machine {
  readonly models: ModelSettings;
  readonly agents: Agents;
  /** Null where its self-test failed. */
  readonly sandbox: OpenSandbox | null;
}

export function readMachine(
  env: Environment,
  data: string,
): Result<MachineSettings, readonly string[]> {
  const [models, install] = [parseSettings(env), readInstallSettings(env, data)];
  if (models.ok && install.ok) return ok({ models: models.value, install: install.value });
  return no([models, install].flatMap((read) => (read.ok ? [] : read.error)));
}

export async function openMachine(
  { models, install }: MachineSettings,
  { own, log }: Service,
): Promise<Machine> {
  const failed = ({ because }: { because: string }): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  const sandbox = await openSandbox({ install, retest: { failed } });
  if (!sandbox.ok) {
    const { because, remedy } = sandbox.error;
    const others = own.databaseUrl ? "other workers run its jobs. If none has a sandbox, " : "";
    log.warn({ because }, `no sandbox: ${others}${withoutSandbox(own)}. ${remedy}`);
  }
  for (const note of models.notes) log.warn({}, note);
  const names = models.models.map(({ name }) => name);
  const agents = openAgents(await openSyntax(), machineTurns(), names);
  return { models, agents, sandbox: sandbox.ok ? sandbox.value : null };
}
