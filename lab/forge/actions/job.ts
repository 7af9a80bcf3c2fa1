// One job on a fresh machine: its folders and its token exist only while its steps run.
import { randomBytes } from "node:crypto";
import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import type { Forge } from "../forge.ts";
import { stringify } from "../json.ts";
import { asVariables, githubContext, type Attempt } from "./context.ts";
import { expandAll, holds, type Standing } from "./expressions.ts";
import { runStep, type Machine } from "./step.ts";

export interface JobParts extends Pick<Machine, "log" | "endings" | "adjust"> {
  readonly forge: Forge;
  readonly secrets: Readonly<Record<string, string>>;
  /** Variables of the runner's machine, besides PATH, HOME, TMPDIR and LANG. */
  readonly env: Readonly<Record<string, string>>;
  /** The folder of the action that a `uses:` names, or null for one that is not run. */
  readonly resolve: (uses: string) => string | null;
}

/** What a new repository grants a workflow without `permissions:`. */
const defaultPermissions = { contents: "read", packages: "read" };

/** Throws for an invalid expression, permission or action. */
export async function runJob(run: Attempt, parts: JobParts) {
  const { admin } = parts.forge;
  const { workflow, event } = run;
  const permissions = workflow.job.permissions ?? workflow.permissions ?? defaultPermissions;
  const token = await admin.createWorkflowToken(event.repository, permissions);
  const root = await mkdtemp(join(tmpdir(), "forge-job-"));
  try {
    return await runSteps(run, await setUp(run, parts, root, token), parts.resolve);
  } finally {
    await admin.revokeToken(token);
    await rm(root, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function runSteps({ workflow }: Attempt, machine: Machine, resolve: JobParts["resolve"]) {
  const { log, endings } = machine;
  let standing: Standing = "success";
  let summary = "";
  for (const step of workflow.job.steps) {
    if (endings.cancel.aborted || endings.kill.aborted) break;
    if (!holds(step.if, { ...machine.contexts, env: machine.env }, standing)) continue;
    const folder = step.uses === undefined ? null : resolve(step.uses);
    if (folder === null) {
      const name = step.uses ?? step.run?.split("\n")[0];
      log.add(`warning: Skipped "${name}": the forge runs only Quorum's action.`);
      continue;
    }
    const ended = await runStep(step, folder, machine);
    summary += ended.summary;
    if (ended.code !== 0) standing = "failure";
  }
  return { standing, summary };
}

async function setUp(run: Attempt, parts: JobParts, root: string, token: string): Promise<Machine> {
  const { log, endings, adjust } = parts;
  const name = basename(run.event.repository);
  const [home, tmp] = [join(root, "home"), join(root, "tmp")];
  const [workspace, temp] = [join(home, "work", name, name), join(home, "work", "_temp")];
  const commands = join(temp, "_runner_file_commands");
  const eventPath = join(temp, "_github_workflow", "event.json");
  const tools = join(root, "tools");
  await chmod(root, 0o755);
  for (const folder of [workspace, tmp, commands, dirname(eventPath), tools]) {
    await mkdir(folder, { recursive: true });
  }
  await writeFile(eventPath, stringify(run.event.payload));
  const runtimeToken = randomBytes(24).toString("hex");
  const secrets = { ...parts.secrets, GITHUB_TOKEN: token };
  for (const secret of [...Object.values(secrets), runtimeToken]) log.mask(secret);
  const github = { ...githubContext(run, parts.forge.url), workspace, event_path: eventPath };
  const runner = { ...runnerContext, temp, tool_cache: tools, workspace: dirname(workspace) };
  const event = run.event.payload;
  const contexts = { github: { ...github, event, token }, runner, secrets, vars: {} };
  const { PATH = "" } = process.env;
  return {
    workspace,
    commands,
    base: { PATH, HOME: home, TMPDIR: tmp, LANG: "C.UTF-8", CI: "true", ...parts.env },
    fixed: {
      ...asVariables("GITHUB", github),
      ...asVariables("RUNNER", runner),
      GITHUB_ACTIONS: "true",
      ACTIONS_RUNTIME_TOKEN: runtimeToken,
    },
    env: expandAll({ ...run.workflow.env, ...run.workflow.job.env }, contexts),
    contexts,
    log,
    endings,
    adjust,
  };
}

/** Not `github-hosted`: this is somebody's own machine, which a job must not reconfigure. */
const runnerContext = {
  name: "forge",
  os: "Linux",
  arch: process.arch.toUpperCase(),
  environment: "self-hosted",
};
