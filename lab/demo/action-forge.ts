// A forge with one repository, whose workflows run this copy of Quorum as their action.
import { dirname, join } from "node:path";
import { bundledBook } from "../../src/cli/model.ts";
import type { Sandbox } from "../../src/core/verify/sandboxing.ts";
import { packageFile } from "../../src/package.ts";
import type { Job } from "../forge/actions/attempt.ts";
import { openRunner } from "../forge/actions/runner.ts";
import { nameOf } from "../forge/actions/triggers.ts";
import { startForge } from "../forge/forge.ts";
import { runCi } from "./forge-host.ts";

export const maintainer = "maintainer";
export const repository = `${maintainer}/plaintable`;

/** The forge takes any `OWNER/quorum@TAG` for this copy. */
export const localAction = "local/quorum@v0";

/** A job that is given this model key answers from the book. */
export const bookKey = "sample-answers";

export interface ActionForgeOptions {
  readonly folder: string;
  /** For the forge's CI; each job opens its own. */
  readonly sandbox: Sandbox;
  readonly stop: AbortSignal;
  readonly book?: string;
  /** More variables for each job. */
  readonly env?: Readonly<Record<string, string>>;
  readonly say: (line: string) => void;
}

/** Divides a job's waits, such as its lease and the time between two writes. */
const speed = 20;

/** The repository is empty, and has no secret. */
export async function openActionForge(options: ActionForgeOptions) {
  const { folder, book = bundledBook, say } = options;
  const forge = await startForge({
    dir: join(folder, "forge"),
    ci: { run: (job) => runCi(job, options) },
  });
  await forge.admin.createUser(maintainer);
  await forge.admin.createRepository({
    owner: maintainer,
    name: "plaintable",
    defaultBranch: "main",
  });
  const numberOf = (job: Job): number =>
    runner.jobs.filter((one) => one.hasStarted).indexOf(job) + 1;
  const runner = openRunner(forge, {
    resolve: (uses) => (/^[^/]+\/quorum@/i.test(uses) ? dirname(packageFile("action.yml")) : null),
    adjust: (inputs) =>
      inputs["model-key"] === bookKey ? { ...inputs, "model-key": "", book } : inputs,
    env: { QUORUM_FORGE_SPEED: String(speed), ...options.env },
    invalid: (path, problem) => say(`${path} is not a valid workflow: ${problem}`),
    printed: (job, line) => say(`  ${numberOf(job)}| ${line}`),
    changed(job) {
      if (!job.hasStarted) return;
      const cause = job.attempt > 1 ? "a re-run" : nameOf(job.event);
      const what = job.state === "running" ? `started by ${cause}` : `ended: ${job.state}`;
      say(`job ${numberOf(job)} ${what}`);
    },
  });
  const close = (): Promise<void> => runner.close().finally(() => forge.close());
  return { forge, runner, close };
}
