// Makes a GitHub-hosted runner fit for the sandbox. No other machine is ever changed.
import { execFile } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import { join } from "node:path";
import { readOrEmpty } from "../adapters/read-limited.ts";
import { bubblewrapProfile, type SandboxRefusal } from "../adapters/sandbox/unavailable-reasons.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { Log } from "../engine/log.ts";

export interface RunnerMachine {
  /** Holds /etc and /proc. */
  readonly root: string;
  /** Where the system's programs are. The workflow's PATH never decides what runs as root. */
  readonly folders: readonly string[];
  /** How long one command may run as root. */
  readonly limitSeconds: number;
}

/**
 * Tries the sandbox first, and repairs only what a failure shows to be missing.
 * @returns what `open` returns, with a remedy that fits a workflow.
 */
export async function openWithSetup<T>(
  open: () => Promise<Result<T, SandboxRefusal>>,
  env: NodeJS.ProcessEnv,
  machine: RunnerMachine,
  log: Log,
): Promise<Result<T, SandboxRefusal>> {
  let opened = await open();
  if (opened.ok || opened.error.lacks === undefined) return opened;
  if (opened.error.lacks === "linux") return no(otherSystemRefusal(opened.error));
  if ([".dockerenv", "run/.containerenv"].some((mark) => existsSync(join(machine.root, mark)))) {
    return no(containerRefusal(opened.error));
  }
  if (env["RUNNER_ENVIRONMENT"] !== "github-hosted") return no(selfHostedRefusal(opened.error));
  for (const [lacks, repair] of repairs) {
    if (opened.ok || opened.error.lacks !== lacks) continue;
    const sudo = await runAsRoot(machine, ["true"]);
    if (!sudo.ok) return no(noSudoRefusal(opened.error, sudo.error));
    const failure = await repair(machine, log, opened.error);
    if (failure !== null) return no(failure);
    opened = await open();
  }
  return opened.ok ? opened : no(otherImageRefusal(opened.error));
}

const repairs = [
  ["bubblewrap", installBubblewrap],
  ["namespaces", loadProfile],
] as const;

async function installBubblewrap(machine: RunnerMachine, log: Log) {
  log.info({}, "installing bubblewrap");
  const lock = `DPkg::Lock::Timeout=${Math.ceil(machine.limitSeconds / 2)}`;
  const apt = (...words: string[]) => runAsRoot(machine, ["apt-get", "-q", "-o", lock, ...words]);
  const install = () => apt("install", "-y", "--no-install-recommends", "bubblewrap");
  const first = await install();
  if (first.ok) return null;
  log.info({ because: first.error }, "updating the package lists, then trying again");
  // It also fails when a source that has nothing to do with bubblewrap is down.
  await apt("update");
  const second = await install();
  return second.ok ? null : installRefusal(second.error);
}

async function loadProfile(machine: RunnerMachine, log: Log, failure: SandboxRefusal) {
  const restriction = join(machine.root, "proc/sys/kernel/apparmor_restrict_unprivileged_userns");
  if (readOrEmpty(restriction).trim() !== "1") return otherImageRefusal(failure);
  const list = join(machine.root, "sys/kernel/security/apparmor/profiles");
  const loaded = await runAsRoot(machine, ["cat", list]);
  if (!loaded.ok) return profileRefusal(loaded.error);
  // With two profiles for one path, the kernel attaches neither.
  const other = profileOfBubblewrap(machine, loaded.value);
  if (other !== undefined) return otherProfileRefusal(failure, other);
  log.info({}, "loading an AppArmor profile that lets /usr/bin/bwrap create user namespaces");
  const added = await runAsRoot(
    machine,
    ["apparmor_parser", "--add", "--skip-cache"],
    bubblewrapProfile,
  );
  return added.ok ? null : profileRefusal(added.error);
}

/** @param loaded the kernel's list, which has names and modes, but no paths. */
function profileOfBubblewrap({ root }: RunnerMachine, loaded: string): string | undefined {
  const header = /^profile\s+(\S+)\s+\S*\/bwrap\b/gmu;
  const attached = globSync("etc/apparmor.d/*", { cwd: root }).flatMap((file) =>
    [...readOrEmpty(join(root, file)).matchAll(header)].map(([, name]) => name),
  );
  return loaded
    .split("\n")
    .map((line) => line.replace(/ \(\w+\)$/u, ""))
    .find((name) => ["bwrap", "/usr/bin/bwrap", ...attached].includes(name));
}

/** Never asks for a password, and passes on none of the job's variables. */
function runAsRoot(
  { folders, limitSeconds }: RunnerMachine,
  words: readonly string[],
  input = "",
): Promise<Result<string, string>> {
  const env = { PATH: folders.join(":"), LC_ALL: "C" };
  // needrestart would otherwise restart services, the runner's among them.
  const quiet = ["DEBIAN_FRONTEND=noninteractive", "NEEDRESTART_SUSPEND=1"];
  // Only root can kill what root runs.
  const limited = ["timeout", "--kill-after=5", String(limitSeconds)];
  const args = ["-n", "env", ...quiet, ...limited, ...words];
  const options = { env, cwd: "/", timeout: (limitSeconds + 10) * 1000 };
  return new Promise((resolve) => {
    const { stdin } = execFile("sudo", args, options, (error, output, complaint) => {
      if (error === null) return resolve(ok(output));
      if (error.code === "ENOENT") return resolve(no("sudo is not installed"));
      const isLate = error.killed === true || error.code === 124 || error.code === 137;
      if (isLate) return resolve(no(`${words[0]} did not finish in ${limitSeconds} s`));
      const last = complaint.trim().split("\n").slice(-2).join(" ").replace(/\.$/u, "");
      resolve(no(last || `${words[0]} ended with code ${error.code}`));
    });
    // If the program does not read, its exit code says why.
    stdin?.on("error", () => undefined).end(input);
  });
}

// Why a runner has no sandbox, and what to change in the workflow or on the machine.

const hostedRunner = "`runs-on: ubuntu-24.04`";

const otherSystemRefusal = ({ because }: SandboxRefusal): SandboxRefusal => ({
  because,
  remedy: `Use ${hostedRunner} for Quorum's job. Your CI can stay on any system.`,
});

const containerRefusal = ({ because }: SandboxRefusal): SandboxRefusal => ({
  because: `This job runs in a container, where Quorum cannot set up its sandbox. ${because}`,
  remedy: `Use ${hostedRunner} without \`container:\`. The runner ubuntu-slim is a container, too.`,
});

const selfHostedRefusal = ({ because, remedy }: SandboxRefusal): SandboxRefusal => ({
  because,
  remedy: `Quorum does not change a self-hosted runner. ${remedy} Or use ${hostedRunner}.`,
});

const noSudoRefusal = ({ because }: SandboxRefusal, why: string): SandboxRefusal => ({
  because: `${because} Quorum needs sudo to fix that, and cannot use it: ${why}.`,
  remedy:
    "Remove the step that disables sudo, or put a step with `self-test: true` before it, " +
    "which sets the sandbox up.",
});

const installRefusal = (why: string): SandboxRefusal => ({
  because: `Bubblewrap could not be installed: ${why}.`,
  remedy: "Re-run the job. If a step restricts the network, allow Ubuntu's package mirrors.",
});

const profileRefusal = (why: string): SandboxRefusal => ({
  because: `AppArmor blocks bubblewrap, and a profile for it could not be loaded: ${why}.`,
  remedy: `Re-run the job, with ${hostedRunner}.`,
});

const otherProfileRefusal = ({ because }: SandboxRefusal, name: string): SandboxRefusal => ({
  because: `${because} The AppArmor profile ${name} already applies to bubblewrap.`,
  remedy: `Quorum adds no second one. Remove the step that loads it, or use ${hostedRunner}.`,
});

/** Nothing is left to repair. */
function otherImageRefusal(refusal: SandboxRefusal): SandboxRefusal {
  if (refusal.lacks === undefined) return refusal;
  const isOld = refusal.lacks === "newer bubblewrap";
  return {
    because: isOld
      ? "This image's bubblewrap is older than 0.8, which the sandbox needs."
      : refusal.because,
    remedy: `Use ${hostedRunner}, without earlier steps that restrict user namespaces.`,
  };
}
