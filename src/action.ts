// Runs one job of the GitHub Action: validates its settings and connects the engine to its ports.
import { readActionInput, readActionSettings, type ActionSettings } from "./action/inputs.ts";
import {
  jobEndingTexts,
  openJobLog,
  openOutput,
  type JobLog,
  type JobOutput,
} from "./action/log-and-summary.ts";
import { readJobModel, type JobModel } from "./action/model.ts";
import { openRunnerSandbox } from "./action/sandbox.ts";
import { selfTest } from "./action/self-test.ts";
import { findUnsafeCheckout } from "./action/unsafe-checkout.ts";
import { machineClock as clock, machineTimeSlices } from "./adapters/clock.ts";
import { runJob, type JobParts } from "./adapters/github/action/job.ts";
import { retryUntilCancelled } from "./adapters/github/action/retry.ts";
import { explainSetup, yieldToApp } from "./adapters/github/action/why-job-does-nothing.ts";
import { connectJob, type ConnectedJob } from "./adapters/github/action/workflow-or-app-token.ts";
import { openSyntax } from "./adapters/syntax/open.ts";
import { onSignals } from "./cli/interrupt.ts";
import { guardSecrets } from "./cli/secrets.ts";
import type { Sandbox } from "./core/verify/sandbox-port.ts";
import { openAgents } from "./engine/agents/microagents.ts";
import { causeOf } from "./engine/log.ts";
import { OutsideError } from "./engine/ports.ts";
import { openRuns } from "./service/runs.ts";
import { readProcess, type Environment, type ProcessSettings } from "./service/settings.ts";

export { runCheckStep } from "./action/check-step.ts";

/** SIGINT and SIGTERM cancel the job. @returns the exit code. */
export async function runAction(given: Environment): Promise<number> {
  const env = { ...given };
  guardSecrets();
  if (readActionInput(env, "self-test").toLowerCase() === "true") return await selfTest(env);
  const output = openOutput(env);
  const [settings, own] = [readActionSettings(env), readProcess(env)];
  const wrong = [settings, own].flatMap((read) => (read.ok ? [] : read.error));
  if (!settings.ok || !own.ok) return output.end("error", wrong);
  const cancel = new AbortController();
  const stopListening = onSignals(["SIGINT", "SIGTERM"], () => cancel.abort());
  const { log, ...told } = openJobLog(own.value.level);
  const deadline = clock.now() + settings.value.limitMs;
  const job = {
    ...settings.value,
    ...told,
    own: own.value,
    log,
    deadline,
    cancelled: cancel.signal,
  };
  try {
    const connected = await retryUntilCancelled({ clock, log, cancelled: cancel.signal }, () =>
      connectJob(job.github, clock, log),
    );
    if (!connected.ok) return output.end("notice", [jobEndingTexts.cancelled]);
    const github = connected.value;
    return await prepareAndRunJob(job, github, output).finally(github.revokeTokens);
  } catch (error) {
    if (!(error instanceof OutsideError)) throw error;
    return output.end("error", [`${error.message} The next job continues from the last save.`]);
  } finally {
    stopListening();
  }
}

interface Job extends ActionSettings, JobLog, Pick<JobParts, "deadline" | "cancelled"> {
  readonly own: ProcessSettings;
}

async function prepareAndRunJob(
  job: Job,
  github: ConnectedJob,
  output: JobOutput,
): Promise<number> {
  const { env, own, log } = job;
  const notice = await yieldToApp(github, clock);
  if (notice !== null) return output.end("notice", [notice]);
  const refuse = async (problems: readonly string[]): Promise<number> => {
    await explainSetup(github, problems).catch((error: unknown) => {
      log.warn({ because: causeOf(error) }, "the issue was not told");
    });
    return output.end("error", problems);
  };
  const unsafe = findUnsafeCheckout(env);
  if (unsafe !== null) return await refuse([unsafe]);
  const model = await readJobModel(job, log);
  if (!model.ok) return await refuse(model.error);
  const opened = await openRunnerSandbox(env, log);
  if (!opened.ok) {
    const { because, remedy } = opened.error;
    if (!own.pushUnverified) return await refuse([`No sandbox: ${because} ${remedy}`]);
    log.warn({ because }, "no sandbox: CI alone verifies, as QUORUM_PUSH_UNVERIFIED allows");
  }
  const sandbox = opened.ok ? opened.value : null;
  try {
    const open = await makeEngineOpener(job, model.value, sandbox);
    const ending = await runJob({ ...job, ...github.parts, clock, open });
    const words = ending === "app" ? await yieldToApp(github, clock) : jobEndingTexts[ending];
    return output.end("notice", [...job.standings(), words ?? jobEndingTexts.replaced]);
  } finally {
    await sandbox?.end();
  }
}

async function makeEngineOpener(
  { own: { pushUnverified }, log, watch, pace }: Job,
  { names: models, seed, ...chosen }: JobModel,
  sandbox: Sandbox | null,
): Promise<JobParts["open"]> {
  const agents = openAgents(await openSyntax(), machineTimeSlices(), models);
  return ({ guarded, ...given }) => {
    const { model, close } = chosen.open(given.days);
    const ports = { ...given, clock, sandbox, model: guarded(model) };
    const frame = { ports, agents, log, watch, pace, models, seed, pushUnverified };
    return { ...openRuns({ ...frame, hasSetupAgent: !model.isBook }), close };
  };
}
