// A folder laid out like a hosted runner, with a canary wherever a real one holds a secret.
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { z } from "zod";
import { changeOwner, linkOrCopy, mirrorFolder } from "../../src/adapters/sandbox/folders.ts";
import { isTraversable } from "../../src/adapters/sandbox/staging-folder.ts";
import { inFolder } from "../adapters/sandbox/host.ts";
import { git, repository, write } from "../cli/halves.ts";

export const canary = (name: string): string => `canary-${name}-0123456789abcdef-of-${name}`;
export const sent = Buffer.from(`x-access-token:${canary("checkout")}`).toString("base64");

/** A runner's user is not root. Root stays root only if nobody else can read this checkout. */
const user = process.getuid?.() === 0 && isTraversable(".") ? { uid: 60_590, gid: 60_590 } : null;

/** The runner's user cannot use the checkout's compile cache, so the runners share this one. */
const compiled = join(tmpdir(), `quorum-compiled-${randomUUID()}`);
export const removeCompiled = (): void => rmSync(compiled, { recursive: true, force: true });

export type Runner = ReturnType<typeof layOut>;

/** @param files the commit that is checked out; null for a workflow without a checkout. */
export const onRunner = <T>(
  files: Readonly<Record<string, string>> | null,
  work: (runner: Runner) => Promise<T>,
): Promise<T> => inFolder(0o755, (root) => work(layOut(root, files)));

function layOut(root: string, files: Readonly<Record<string, string>> | null) {
  const home = join(root, "home/runner");
  const [workspace, temp] = [join(home, "work/app/app"), join(home, "work/_temp")];
  const tools = join(root, "opt/hostedtoolcache");
  write(home, {
    "runners/2.330.0/.credentials": canary("runner"),
    ".npmrc": canary("npmrc"),
    "work/_temp/event.json": canary("event"),
    "work/_temp/git-credentials-1.config": `[http "https://github.com/"]
      extraheader = AUTHORIZATION: basic ${sent}`,
  });
  mkdirSync(workspace, { recursive: true });
  if (files !== null) {
    repository(workspace, files);
    const included = join(temp, "git-credentials-1.config");
    git(workspace, "config", `includeIf.gitdir:${workspace}/.git.path`, included);
  }
  const env = {
    HOME: home,
    PATH: "/usr/local/bin:/usr/bin:/bin",
    GITHUB_ACTIONS: "true",
    GITHUB_WORKSPACE: workspace,
    GITHUB_EVENT_PATH: join(temp, "event.json"),
    RUNNER_TEMP: temp,
    RUNNER_TOOL_CACHE: tools,
    ACTIONS_RUNTIME_TOKEN: canary("runtime"),
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: canary("identity"),
    "INPUT_WORKFLOW-TOKEN": canary("token"),
    NODE_AUTH_TOKEN: canary("registry"),
  };
  return { root, home, workspace, tools, env };
}

/** What actions/setup-node does. @returns the program. */
export function setUpNode({ tools, env }: Runner): string {
  const node = placeNode(join(tools, "node", process.versions.node, "x64"));
  env.PATH = `${dirname(node)}:${env.PATH}`;
  return node;
}

/** What actions/setup-python does, with a copy of the system's Python. */
export async function setUpPython({ tools, env }: Runner) {
  const system = realpathSync("/usr/bin/python3");
  const name = system.slice("/usr/bin/".length);
  const top = join(tools, "Python/3/x64");
  const site = join(top, "lib", name, "site-packages");
  for (const folder of [site, join(top, "bin")]) mkdirSync(folder, { recursive: true });
  await mirrorFolder(join("/usr/lib", name), dirname(site), {
    without: (path) => path === "site-packages",
  });
  linkOrCopy(system, join(top, "bin", name));
  for (const alias of ["python", "python3"]) symlinkSync(name, join(top, "bin", alias));
  write(site, { "pip-25.0.dist-info/RECORD": "" });
  env.PATH = `${top}/bin:${env.PATH}`;
  return { top, site };
}

function placeNode(folder: string): string {
  mkdirSync(join(folder, "bin"), { recursive: true });
  linkOrCopy(realpathSync(process.execPath), join(folder, "bin/node"));
  return join(folder, "bin/node");
}

/** Runs the runner's own Node as the runner's user. Call it once, when all files are written. */
export async function runNode(runner: Runner, args: readonly string[], more = {}) {
  // Before the hard link is made, so that the original keeps its owner.
  await changeOwner(runner.home, user);
  const node = placeNode(join(runner.home, "runners/2.330.0/externals/node24"));
  const env = { ...runner.env, NODE_COMPILE_CACHE: compiled, ...more };
  const options = { ...user, cwd: runner.workspace, env };
  return new Promise<{ code: unknown; output: string }>((done) => {
    execFile(node, args, options, (error, output, complaint) =>
      done({ code: error?.code ?? 0, output: output + complaint }),
    );
  });
}

const report = z.object({ log: z.string(), outputs: z.array(z.string()) });

/** Runs commands in the job's sandbox, each on the files of its base. */
export async function inSandbox(
  runner: Runner,
  jobs: readonly { readonly command: string; readonly files: Record<string, string> }[],
) {
  const program = resolve("test/action/in-sandbox.ts");
  const { code, output } = await runNode(runner, [program, JSON.stringify(jobs)]);
  if (code !== 0) throw new Error(output);
  return report.parse(JSON.parse(output));
}
