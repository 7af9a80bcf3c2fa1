// Why nothing may be executed on this machine, and what a person can do about it.
import { existsSync, readFileSync } from "node:fs";
import { orElse } from "../../core/kernel.ts";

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
      ? restrictsNamespaces()
        ? cureForUbuntu
        : "Install bubblewrap: `apt-get install bubblewrap`, or `dnf install bubblewrap`."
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
  "host needs `user.max_user_namespaces` above 0. See docs/deployment.md.";

/**
 * Lets this one program create user namespaces, and changes nothing else. Programs that it starts
 * inherit the profile, which the overlay's second bubblewrap needs; tested code is kept from
 * creating namespaces by `--disable-userns` and the seccomp filter. The name is Ubuntu's own for
 * it, so a later step that loads one replaces this one instead of adding a second.
 */
export const bubblewrapProfile = `abi <abi/4.0>,
profile bwrap /usr/bin/bwrap flags=(unconfined) {
  userns,
}
`;

const cureForUbuntu =
  "AppArmor denies user namespaces here. From 25.04 on, Ubuntu has a profile that allows them " +
  "for bubblewrap alone: load it with `sudo apparmor_parser -r " +
  "/etc/apparmor.d/bwrap-userns-restrict`. On 24.04, run this instead: `sudo apt-get " +
  `install bubblewrap && echo '${bubblewrapProfile.replace(/\s+/gu, " ").trim()}' | ` +
  "sudo tee /etc/apparmor.d/bwrap && sudo apparmor_parser -r /etc/apparmor.d/bwrap`. For a " +
  "container, do so on its host, and see docs/deployment.md.";

/** A container sees the setting of its host. */
function restrictsNamespaces(): boolean {
  const setting = "/proc/sys/kernel/apparmor_restrict_unprivileged_userns";
  // Some kernels let only root read it, and Ubuntu turns it on.
  return orElse(() => readFileSync(setting, "utf8").trim() === "1", existsSync(setting));
}

/** Bubblewrap ran but could not create the sandbox. */
export function startRefusal(
  because: string,
  isRestricted = restrictsNamespaces(),
): SandboxRefusal {
  if (namespaces.test(because)) {
    const isAppArmor = isRestricted || /RTM_NEWADDR|uid map: Permission denied/u.test(because);
    const cure = isAppArmor ? cureForUbuntu : allowNamespaces;
    const remedy = because.includes("Can't mount proc") ? unmaskProc : cure;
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
