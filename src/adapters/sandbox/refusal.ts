// Finds the programs that the sandbox needs, and says why nothing may be executed on this machine
// and what a person can do about it.
import { accessSync, constants, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { IsolationTools } from "./bubblewrap.ts";

export interface SandboxRefusal {
  /** One sentence: what is missing or what got out. */
  readonly because: string;
  /** One sentence: what to do. */
  readonly remedy: string;
  /** Set where a change to the machine would help. */
  readonly lacks?: "linux" | "bubblewrap" | "newer bubblewrap" | "namespaces";
}

const container = "a Linux container that allows user namespaces";
const otherSystems: Readonly<Record<string, readonly [name: string, way: string]>> = {
  darwin: ["macOS", "a Linux virtual machine"],
  win32: ["Windows", "WSL 2 (`wsl --install`)"],
};

export function platformRefusal(platform: string, arch: string): SandboxRefusal {
  const [name, way] = otherSystems[platform] ?? [platform, "an x64 or arm64 Linux virtual machine"];
  return {
    because: `The sandbox needs Linux on x64 or arm64; this is ${name} on ${arch}.`,
    remedy:
      `Run Quorum on such a machine, in ${way} or in ${container}, with Node, git and ` +
      `bubblewrap installed there. The last two ways are untried on ${name}.`,
    lacks: "linux",
  };
}

export const missingToolRefusal = (tool: string): SandboxRefusal => ({
  because: `The program ${tool} is not installed, so nothing generated can be run safely.`,
  remedy:
    tool === "bwrap"
      ? "Install bubblewrap: `apt-get install bubblewrap`, or `dnf install bubblewrap`."
      : "Install util-linux and coreutils with your system's package manager.",
  ...(tool === "bwrap" && { lacks: "bubblewrap" }),
});

export const noChildrenRefusal: SandboxRefusal = {
  because: "This kernel does not list the children of a process, so memory cannot be limited.",
  remedy: "Use a kernel built with CONFIG_PROC_CHILDREN, as those of the large distributions are.",
};

export const noFolderRefusal = (why: string): SandboxRefusal => ({
  because: `The sandbox's files could not be created: ${why}.`,
  remedy: "Check that the temporary folder exists and has space.",
});

const namespaces = /namespace|uid map|Can't mount proc|Operation not permitted|Permission/iu;

const unmaskProc =
  "The container masks parts of /proc. With Docker, set the security option " +
  "`systempaths=unconfined`; in Kubernetes, `procMount: Unmasked` and `hostUsers: false`.";
const allowNamespaces =
  "Allow unprivileged user namespaces. With Docker, set the security options " +
  "`seccomp=unconfined`, `apparmor=unconfined` and `systempaths=unconfined`; in Kubernetes, " +
  "Unconfined seccomp and AppArmor profiles, `procMount: Unmasked` and `hostUsers: false`. The " +
  "host needs `user.max_user_namespaces` above 0, and on Ubuntu 24.04 an AppArmor profile for " +
  "bwrap. See docs/deployment.md.";

/** Bubblewrap ran but could not create the sandbox. */
export function startRefusal(because: string): SandboxRefusal {
  if (namespaces.test(because)) {
    const remedy = because.includes("Can't mount proc") ? unmaskProc : allowNamespaces;
    return { because, remedy, lacks: "namespaces" };
  }
  return {
    because,
    remedy: "Check that bwrap is 0.8 or newer (`bwrap --version`), then follow its message above.",
    ...(because.includes("Unknown option") && { lacks: "newer bubblewrap" }),
  };
}

/** The probe inside reached what it must not reach, or did not run to its end. */
export const selfTestRefusal = (findings: readonly string[]): SandboxRefusal => ({
  because: `The sandbox's self-test failed: ${findings.join("; ")}.`,
  remedy: "Let CI alone verify on this machine until bwrap, the kernel or Node is fixed.",
});

// Where the programs that build the sandbox are, and where npm is.

/** The tools are looked for only here, because somebody else may be able to set PATH. */
export const systemFolders = ["/usr/bin", "/bin", "/usr/sbin", "/sbin", "/usr/local/bin"] as const;

/** @returns the absolute paths of all four programs, or the name of the first that is missing. */
export function findTools(folders: readonly string[]): Result<IsolationTools, string> {
  const find = (name: string): string | undefined =>
    folders.map((folder) => join(folder, name)).find(isExecutable);
  const [bwrap, prlimit, setpriv, timeout] = ["bwrap", "prlimit", "setpriv", "timeout"].map(find);
  if (bwrap === undefined) return no("bwrap");
  if (prlimit === undefined) return no("prlimit");
  if (setpriv === undefined) return no("setpriv");
  if (timeout === undefined) return no("timeout");
  return ok({ bwrap, prlimit, setpriv, timeout });
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * The package folder of an npm that the inside cannot find by itself under /usr/bin: the one that
 * started us, the one beside Node, or the first in PATH. Null when there is none, or no need.
 */
export function npmFolder(node: string, env: NodeJS.ProcessEnv): string | null {
  const started = env["npm_execpath"];
  const path = (env["PATH"] ?? "").split(":");
  const places = [dirname(node), ...path].filter((folder) => folder.startsWith("/"));
  const launchers = [...(started ? [started] : []), ...places.map((f) => join(f, "npm"))];
  for (const launcher of launchers) {
    const script = realPathOf(launcher);
    if (script === null || !script.endsWith("/npm/bin/npm-cli.js")) continue;
    return script.startsWith("/usr/") && isExecutable("/usr/bin/npm")
      ? null
      : dirname(dirname(script));
  }
  return null;
}

/** The real path; null if there is none. */
export function realPathOf(path: string): string | null {
  try {
    return realpathSync(path);
  } catch {
    return null;
  }
}
