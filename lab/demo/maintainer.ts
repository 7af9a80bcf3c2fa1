// What a maintainer does in the Action's demo, from the setup to the merge, and two mishaps.
import {
  renderWorkflow,
  secretNames,
  workflowPath,
  type WorkflowOptions,
} from "../../src/cli/init/workflow.ts";
import { statusLine } from "../../src/core/report/headline.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Job } from "../forge/actions/attempt.ts";
import { nameOf } from "../forge/actions/triggers.ts";
import { localAction, maintainer, repository, type ActionForge } from "./action-forge.ts";
import { openOverruling } from "./overruling.ts";

/** The README's steps: the workflow that `init` writes, the secret, and the setting. */
export async function setUpAction(
  { forge: { admin }, runner, say }: ActionForge,
  key: string,
  options: Partial<WorkflowOptions> = {},
): Promise<void> {
  say(`maintainer commits ${workflowPath}, adds the secret, and allows pull requests`);
  const files = { [workflowPath]: renderWorkflow({ action: localAction, ...options }) };
  await admin.pushCommit(repository, maintainer, { branch: "main", message: "Add Quorum" }, files);
  runner.setSecret(repository, secretNames.modelKey, key);
  await admin.allowActionsPulls(repository, !options.usesApp);
}

/**
 * Takes an issue from its label to the merge. One job is killed when it has opened a pull request
 * and not yet recorded it, and the next one is cancelled when it has merged a unit.
 * @returns the run as far as it came; null when none started.
 */
export async function solveIssue(
  opened: ActionForge,
  issue: { readonly title: string; readonly body: string },
  overrules = false,
): Promise<Run | null> {
  const { forge, runner, say } = opened;
  const { admin } = forge;
  let status = "";
  const settled = async (): Promise<Run | null> => {
    await runner.settled();
    const run = (await opened.runs()).at(-1) ?? null;
    if (run && statusLine(run) !== status) {
      status = statusLine(run);
      say(`  Quorum: ${status}`);
    }
    return run;
  };
  say(`maintainer labels issue #1, “${issue.title}”, with quorum`);
  const number = await admin.createIssue(repository, maintainer, issue);
  await admin.labelIssue(repository, maintainer, number, "quorum");
  if ((await settled())?.phase.kind !== "approval") return await settled();

  say("maintainer comments /quorum approve");
  const killed = interrupt(opened, "pull_request.opened", "kill");
  await admin.comment(repository, maintainer, number, "/quorum approve");
  if ((await killed()) === null) return await settled();

  say("the schedule fires");
  const cancelled = interrupt(opened, "pull_request.closed", "cancel");
  runner.fire(repository, "schedule");
  const job = await cancelled();
  if (job === null) return await settled();

  say("maintainer re-runs the cancelled job");
  runner.rerun(job);
  const pull = (await settled())?.final.number;
  if (pull === undefined) return await settled();

  const approveCi = async (): Promise<Run | null> => {
    await runner.settled();
    say(`maintainer selects "Approve workflows to run" on #${pull}`);
    await admin.approveWorkflows(repository, maintainer, pull);
    return await settled();
  };
  const overrule = openOverruling(forge, repository, maintainer, say);
  const proposed = await approveCi();
  const run = proposed && overrules && (await overrule(proposed)) ? await approveCi() : proposed;
  if (run?.phase.kind !== "review") return run;

  say(`maintainer merges #${pull}`);
  await admin.mergePull(repository, maintainer, pull);
  return await settled();
}

const mishaps = {
  kill: "the runner is lost: kill -9",
  cancel: 'maintainer selects "Cancel workflow"',
};

/** Ends the running job at the next such event. @returns what waits for all jobs, and gives it. */
function interrupt({ forge, runner, say }: ActionForge, event: string, how: keyof typeof mishaps) {
  let hit: Job | null = null;
  const unsubscribe = forge.subscribe((emitted) => {
    if (hit !== null || nameOf(emitted) !== event) return;
    hit = runner.jobs.find(({ state }) => state === "running") ?? null;
    hit?.[how]();
    say(mishaps[how]);
  });
  return async (): Promise<Job | null> => {
    await runner.settled().finally(unsubscribe);
    return hit;
  };
}
