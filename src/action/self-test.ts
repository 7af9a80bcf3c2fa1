// `self-test: true`: proves the sandbox on this runner, without a key and without GitHub's API.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Checkout, openCheckout } from "../cli/checkout/checkout.ts";
import { readProject } from "../cli/checkout/project.ts";
import { gitHost } from "../cli/git-host.ts";
import { splitIssue } from "../cli/issue-file.ts";
import { workLocally } from "../cli/local-run.ts";
import { bundledBook, chooseModel } from "../cli/model.ts";
import { Refusal } from "../cli/verb.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import type { Log } from "../engine/log.ts";
import { redact } from "../engine/secrets.ts";
import { withoutInstall } from "../engine/verification/project.ts";
import { packageFile } from "../core/package-files.ts";
import { proveHidden } from "./prove-hidden.ts";
import { openRunnerSandbox, workspaceCheckout } from "./sandbox.ts";

/** One line that starts with our own text, so that the runner takes none of it for a command. */
const say = (text: string): void => console.log(`quorum: ${oneLine(text)}`);
const oneLine = (text: string): string => redact(text).replace(/\s*[\r\n]\s*/gu, " ");

const note: Log["info"] = ({ because }, message) =>
  say(typeof because === "string" ? `${message}: ${because}` : message);
const log: Log = { debug: () => undefined, info: note, warn: note, error: note };

/** Changes nothing in the workspace. @returns the exit code. */
export async function selfTest(env: NodeJS.ProcessEnv): Promise<number> {
  const folder = mkdtempSync(join(env["RUNNER_TEMP"] || tmpdir(), "quorum-self-test-"));
  // So that there is something to find on a runner that holds no secret.
  const canary = randomBytes(16).toString("hex");
  writeFileSync(join(folder, "canary"), canary);
  process.env["INPUT_CANARY_TOKEN"] = canary;
  try {
    const failure = await prove({ ...env, INPUT_CANARY_TOKEN: canary }, folder).catch(refused);
    if (failure === null) say("The self-test passed.");
    else console.log(`::error::${oneLine(failure).replaceAll("%", "%25")}`);
    return failure === null ? 0 : 1;
  } finally {
    delete process.env["INPUT_CANARY_TOKEN"];
    rmSync(folder, { recursive: true, force: true });
  }
}

function refused(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  throw error;
}

/** @returns what failed; null if nothing did. */
async function prove(env: NodeJS.ProcessEnv, folder: string): Promise<string | null> {
  const opened = await openRunnerSandbox(env, log);
  if (!opened.ok) return `${opened.error.because} ${opened.error.remedy}`;
  const sandbox = opened.value;
  try {
    say("The sandbox started, and its probe reached nothing outside.");
    const sample = commitSample(join(folder, "library"));
    const workspace = workspaceCheckout(env);
    const project = withoutInstall(await readProject(workspace.ok ? workspace.value : sample));
    const hidden = await proveHidden(sandbox, project, env, [join(folder, "canary")]);
    if (!hidden.ok) return hidden.error;
    hidden.value.forEach(say);
    const ran = await runSample(sandbox, sample, join(folder, "run"));
    if (!ran.ok) return ran.error;
    say(ran.value);
    return null;
  } finally {
    await sandbox.end();
  }
}

function commitSample(folder: string): Checkout {
  cpSync(packageFile("sample/library"), folder, { recursive: true });
  const env = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" };
  const author = ["-c", "user.name=Quorum", "-c", "user.email=quorum@localhost"];
  for (const words of [["init"], ["add", "--all"], ["commit", "--message=Sample"]]) {
    execFileSync("git", [...author, ...words], { cwd: folder, env, stdio: "pipe" });
  }
  return openCheckout(folder);
}

async function runSample(
  sandbox: Sandbox,
  sample: Checkout,
  folder: string,
): Promise<Result<string, string>> {
  const stop = new AbortController().signal;
  const { model, models } = await chooseModel({}, "1", bundledBook, stop);
  const issue = splitIssue(readFileSync(packageFile("sample/issue.md"), "utf8"));
  const work = { folder, model, models, sandbox, seed: "demo-1", test: null, issue, stop, say };
  const { run, close } = await workLocally(work, gitHost(folder, sample));
  await close();
  const merged = `${run.merged} of ${run.units.length} units`;
  return run.phase.kind === "done" && run.merged > 0 && run.merged === run.units.length
    ? ok(`The sample ran to its end with book answers: ${merged} verified and merged.`)
    : no(`The sample stopped after ${merged}. The lines above say why.`);
}
