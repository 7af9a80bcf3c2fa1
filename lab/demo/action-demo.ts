// `demo --action`: the sample as jobs of the workflow that `init` writes.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Refusal } from "../../src/cli/verb.ts";
import { isGitPath } from "../forge/routes/smart-http.ts";
import {
  bookKey,
  openActionForge,
  repository,
  type ActionForge,
  type ActionForgeOptions,
} from "./action-forge.ts";
import type { ActionFigures } from "./conclusion.ts";
import { setUpAction, solveIssue } from "./maintainer.ts";

interface ActionWork extends ActionForgeOptions {
  /** The folder with the repository's content. */
  readonly library: string;
  readonly issue: { readonly title: string; readonly body: string };
  /** Whether the maintainer overrules the first decision of the final pull request. */
  readonly overrules: boolean;
}

/** The forge keeps running until the result is closed. Throws Refusal, or the reason of `stop`. */
export async function workAsAction(work: ActionWork) {
  const opened = await openActionForge({ ...work, isBrief: true });
  const { forge, runner, close } = opened;
  const interrupt = (): void => void runner.close().catch(() => undefined);
  work.stop.addEventListener("abort", interrupt);
  try {
    work.stop.throwIfAborted();
    await forge.admin.pushDirectory(repository, work.library, "The library as it is");
    await setUpAction(opened, bookKey);
    const run = await solveIssue(opened, work.issue, work.overrules);
    work.stop.throwIfAborted();
    const logs = keepLogs(opened, join(work.folder, "jobs"));
    if (run === null) throw new Refusal(`No run started. The jobs' logs are in ${logs}.`);
    work.say(`the jobs' logs are in ${logs}`);
    return { run, forge, repository, close, ...figuresOf(opened) };
  } catch (error) {
    await close();
    throw error;
  } finally {
    work.stop.removeEventListener("abort", interrupt);
  }
}

function keepLogs({ runner }: ActionForge, folder: string): string {
  mkdirSync(folder);
  for (const [i, job] of runner.jobs.filter((one) => one.hasStarted).entries()) {
    writeFileSync(join(folder, `${i + 1}.log`), `${job.log.join("\n")}\n`);
  }
  return folder;
}

function figuresOf({ forge, runner }: ActionForge) {
  const count = (state: string): number => jobs.filter((one) => one.state === state).length;
  const jobs = runner.jobs.filter((one) => one.hasStarted);
  // Neither Git nor a 304 counts against the rate limit.
  const counted = forge.admin
    .requests()
    .filter((one) => !isGitPath(one.path) && one.status !== 304);
  const action: ActionFigures = {
    jobs: jobs.length,
    killed: count("killed"),
    cancelled: count("cancelled"),
    jobsFailed: count("failure"),
    requests: counted.length,
  };
  const writes = counted.filter(({ accepts }) => accepts?.includes("=write")).length;
  return { action, writes };
}
