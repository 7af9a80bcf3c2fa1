// `self-test: true`: proves the sandbox on this runner, without a key and without GitHub's API.
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openCheckout, type Checkout } from "../cli/checkout/checkout.ts";
import { readProject } from "../cli/checkout/last-commit.ts";
import { checkoutTokens, installationOf, secretVariables } from "../cli/ci/secrets.ts";
import { splitIssue } from "../cli/issue-file.ts";
import { gitHost, workLocally } from "../cli/local-run.ts";
import { bundledBook, chooseModel } from "../cli/model.ts";
import { Refusal } from "../cli/verb.ts";
import { assert, no, ok, type Result } from "../core/kernel.ts";
import { packageFile, packageText } from "../core/package-files.ts";
import { fillTemplate } from "../core/text/templates.ts";
import { parsePath, type Tree } from "../core/tree.ts";
import type { Sandbox, SandboxProject } from "../core/verify/sandbox-port.ts";
import type { Log } from "../engine/log.ts";
import { redact } from "../engine/secrets.ts";
import { withoutInstall } from "../engine/verification/sandbox.ts";
import { shellWord } from "../languages/manifests.ts";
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
    const failure = await findFailure({ ...env, INPUT_CANARY_TOKEN: canary }, folder).catch(
      refusalMessage,
    );
    if (failure === null) say("The self-test passed.");
    else console.log(`::error::${oneLine(failure).replaceAll("%", "%25")}`);
    return failure === null ? 0 : 1;
  } finally {
    delete process.env["INPUT_CANARY_TOKEN"];
    rmSync(folder, { recursive: true, force: true });
  }
}

function refusalMessage(error: unknown): string {
  if (error instanceof Refusal) return error.message;
  throw error;
}

/** @returns what failed; null if nothing did. */
async function findFailure(env: NodeJS.ProcessEnv, folder: string): Promise<string | null> {
  const opened = await openRunnerSandbox(env, log);
  if (!opened.ok) return `${opened.error.because} ${opened.error.remedy}`;
  const sandbox = opened.value;
  try {
    say("The sandbox started, and its probe reached nothing outside.");
    const sample = commitSample(join(folder, "library"));
    const workspace = workspaceCheckout(env);
    const project = withoutInstall(await readProject(workspace.ok ? workspace.value : sample));
    const hidden = await checkHidden(sandbox, project, env, [join(folder, "canary")]);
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

// Looks from inside the sandbox for what this runner really holds: secrets, files and processes.

const limitMs = 300_000;
/** Enough to recognize a token by, and too little to use it. */
const fragmentChars = 20;
const fragmentsFile = "quorum-fragments";
const pathVariables = ["GITHUB_WORKSPACE", "RUNNER_TEMP", "GITHUB_EVENT_PATH", "GITHUB_ENV"];
const homeFiles = [".npmrc", ".gitconfig", ".netrc", ".ssh", ".docker", ".config"];

/**
 * @param project decides which toolchains and installed packages are searched.
 * @param planted more files of the host that must not be visible.
 * @returns sentences that say what was looked for, or one that says what was found.
 */
async function checkHidden(
  sandbox: Sandbox,
  project: SandboxProject,
  env: NodeJS.ProcessEnv,
  planted: readonly string[],
): Promise<Result<readonly string[], string>> {
  const [variables, tokens] = [secretVariables(env), checkoutTokens(env["GITHUB_WORKSPACE"])];
  const paths = [...planted, ...runnerPaths(env)].filter(existsSync);
  const tree = treeWith([...variables, ...tokens]);
  const command = fillTemplate(packageText("src/action/templates/find-exposed.sh"), {
    paths: paths.map(shellWord).join(" "),
    fragmentsFile,
  });
  const outcome = await sandbox.run({ tree, project, command, limitMs });
  if (outcome.kind === "unavailable") return no(outcome.because);
  const lines = outcome.output.trimEnd().split("\n");
  const isControl = (line: string): boolean => line.endsWith(`/${fragmentsFile} holds a secret`);
  // The search must find its own list, or it would find nothing else either.
  if (lines.pop() !== "end" || !lines.some(isControl)) {
    return no(`The search inside the sandbox did not finish: ${outcome.output.slice(-300)}`);
  }
  const found = lines.filter((line) => !isControl(line));
  if (found.length > 0) return no(`Tested code can see too much: ${found.join("; ")}.`);
  return ok([
    `Hidden from tested code: the job's variables (${variables.length} with a secret), and the ` +
      "runner's processes and their memory.",
    tokens.length > 0
      ? "Hidden from tested code: the token that the checkout left."
      : "No checkout left a token, so none was looked for.",
    `Hidden from tested code: ${paths.join(", ")}.`,
  ]);
}

/** Not the home folder or the installation as such: a toolchain below one is shown at its path. */
function runnerPaths(env: NodeJS.ProcessEnv): readonly string[] {
  const below = (folder: string | null | undefined, names: readonly string[]) =>
    folder ? names.map((name) => join(folder, name)) : [];
  return [
    ...pathVariables.flatMap((name) => env[name] || []),
    ...below(installationOf(process.execPath), [".credentials", ".runner", "bin", "_diag"]),
    ...below(env["HOME"], homeFiles),
    packageFile("sample"),
    "/run",
  ];
}

function treeWith(secrets: readonly string[]): Tree {
  const path = parsePath(fragmentsFile);
  assert(path !== null, `${fragmentsFile} is no path`);
  // The last line of a PEM file is the same in all of them, and a short line is found anywhere.
  const fragments = secrets.flatMap(
    (secret) =>
      secret
        .match(/[\w+/.=-]{20,}/gu)
        ?.at(-1)
        ?.slice(-fragmentChars) ?? [],
  );
  return new Map([[path, { mode: "100644", content: `${fragments.join("\n")}\n` }]]);
}
