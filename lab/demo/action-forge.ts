// A forge with one repository, whose workflows run this copy of Quorum as their action.
import { dirname, join } from "node:path";
import { bundledBook } from "../../src/cli/model.ts";
import { packageFile } from "../../src/core/package-files.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { openRunner } from "../forge/actions/runner.ts";
import { isHeld, nameOf } from "../forge/actions/triggers.ts";
import { startForge, type CiJob } from "../forge/forge.ts";
import { runCi } from "./forge-host.ts";
import { followJournal } from "./journal-follower.ts";

export const maintainer = "maintainer";
const name = "plaintable";
export const repository = `${maintainer}/${name}`;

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
  /** Leaves out the logs of jobs, and the end of those that succeed. */
  readonly isBrief?: boolean;
  readonly say: (line: string) => void;
}

/** Divides a job's waits, such as its lease and the time between two writes. */
const speed = 20;

/** A self-hosted runner has these from its machine, and needs them to reach registries. */
const ofMachine = Object.entries(process.env).filter(([variable]) =>
  /^(?:NODE_EXTRA_CA_CERTS|SSL_CERT_FILE|(?:HTTPS?|NO)_PROXY)$/i.test(variable),
);

/** The repository is empty, and has no secret. */
export async function openActionForge(options: ActionForgeOptions) {
  const { folder, say, book = bundledBook } = options;
  const ci = { run: (job: CiJob) => runCi(job, options) };
  const forge = await startForge({ dir: join(folder, "forge"), ci });
  await forge.admin.createUser(maintainer);
  const id = await forge.admin.createRepository({ owner: maintainer, name, defaultBranch: "main" });
  const runs = followJournal(forge.repositoryDir(repository), id);
  const runner = openRunner(forge, {
    resolve: (uses) => (/^[^/]+\/quorum@/i.test(uses) ? dirname(packageFile("action.yml")) : null),
    adjust: (inputs) =>
      inputs["model-key"] === bookKey ? { ...inputs, "model-key": "", book } : inputs,
    env: { ...Object.fromEntries(ofMachine), QUORUM_FORGE_SPEED: String(speed), ...options.env },
    invalid: (path, problem) => say(`${path} is not a valid workflow: ${problem}`),
    ...(!options.isBrief && { printed: (_, line) => say(`  ${line}`) }),
    changed(job) {
      if (!job.hasStarted || (options.isBrief && job.state === "success")) return;
      const number = runner.jobs.filter((one) => one.hasStarted).indexOf(job) + 1;
      const cause = isHeld(job.event)
        ? "the approval"
        : job.attempt > 1
          ? "a re-run"
          : nameOf(job.event);
      const what = job.state === "running" ? `started by ${cause}` : `ended: ${job.state}`;
      say(`job ${number} ${what}`);
    },
  });
  const close = (): Promise<void> => runner.close().finally(() => forge.close());
  return { forge, runner, runs, say, close };
}

export type ActionForge = Awaited<ReturnType<typeof openActionForge>>;
