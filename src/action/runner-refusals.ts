// Why a runner has no sandbox, and what to change in the workflow or on the machine.
import type { SandboxRefusal } from "../adapters/sandbox/refusal.ts";

const hosted = "`runs-on: ubuntu-24.04`";

export const otherSystem = ({ because }: SandboxRefusal): SandboxRefusal => ({
  because,
  remedy: `Use ${hosted} for Quorum's job. Your CI can stay on any system.`,
});

export const inContainer = ({ because }: SandboxRefusal): SandboxRefusal => ({
  because: `This job runs in a container, where Quorum cannot set up its sandbox. ${because}`,
  remedy: `Use ${hosted} without \`container:\`. The runner ubuntu-slim is a container, too.`,
});

export const selfHosted = ({ because, remedy }: SandboxRefusal): SandboxRefusal => ({
  because,
  remedy: `Quorum does not change a self-hosted runner. ${remedy} Or use ${hosted}.`,
});

export const withoutSudo = ({ because }: SandboxRefusal, why: string): SandboxRefusal => ({
  because: `${because} Quorum needs sudo to fix that, and cannot use it: ${why}.`,
  remedy:
    "Remove the step that disables sudo, or put a step with `self-test: true` before it, " +
    "which sets the sandbox up.",
});

export const notInstalled = (why: string): SandboxRefusal => ({
  because: `Bubblewrap could not be installed: ${why}.`,
  remedy: "Re-run the job. If a step restricts the network, allow Ubuntu's package mirrors.",
});

export const notLoaded = (why: string): SandboxRefusal => ({
  because: `AppArmor blocks bubblewrap, and a profile for it could not be loaded: ${why}.`,
  remedy: `Re-run the job, with ${hosted}.`,
});

export const otherProfile = ({ because }: SandboxRefusal, name: string): SandboxRefusal => ({
  because: `${because} The AppArmor profile ${name} already applies to bubblewrap.`,
  remedy: `Quorum adds no second one. Remove the step that loads it, or use ${hosted}.`,
});

/** Nothing is left to repair. */
export function otherImage(refusal: SandboxRefusal): SandboxRefusal {
  if (refusal.lacks === undefined) return refusal;
  const isOld = refusal.lacks === "newer bubblewrap";
  return {
    because: isOld
      ? "This image's bubblewrap is older than 0.8, which the sandbox needs."
      : refusal.because,
    remedy: `Use ${hosted}, without earlier steps that restrict user namespaces.`,
  };
}

export const belowUsr = (folder: string): SandboxRefusal => ({
  because: `The runner's folder ${folder} is below /usr, which tested code can read.`,
  remedy: "Move the runner, its work folder and its user's home elsewhere, such as below /home.",
});
