// Tells a run of the tests that the machine ended from one that the change did.
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { slowerMax, slowMachineFactor } from "../../core/verify/time-limits.ts";
import { causeIn } from "../../core/verify/usable-test-command.ts";
import { lastingError, type OutsideError } from "../ports.ts";
import type { EndedOutcome } from "./sandbox.ts";

/** A run of the tests, and how to repeat it with no other job beside it. */
interface DoubtedRun {
  readonly outcome: SandboxOutcome;
  readonly limitMs: number;
  readonly byExitCode: boolean;
  /** Null where the outcome is the base's own. */
  readonly again: ((limitMs: number) => Promise<SandboxOutcome>) | null;
  readonly baseAgain: (limitMs: number) => Promise<SandboxOutcome>;
}

/** A change that is run again gets at least a minute. */
const retryMsMin = 60_000;
const killedExitCode = 137;
const exhausted =
  /\b(?:ENOMEM|ENOSPC|EMFILE|EAGAIN)\b|No space left|Cannot allocate mem|temporarily unavailable/u;

/**
 * The outcome that may be held against the tree. A run that the machine may have ended is repeated,
 * after the base has shown what the machine can do just now. Single tests that fail are not its
 * concern: see `repeatAlone`.
 * Throws a lasting OutsideError, which pauses the run, if the base ends in the same way.
 */
export async function withoutMachineFaults(doubted: DoubtedRun): Promise<SandboxOutcome> {
  const { outcome, limitMs, byExitCode } = doubted;
  if (outcome.kind === "unavailable" || strainIn(outcome, byExitCode) === null) return outcome;
  const longMs = slowMachineFactor * limitMs;
  const now = await doubted.baseAgain(longMs);
  if (now.kind === "unavailable") return now;
  const cause = strainIn(now, byExitCode);
  if (cause !== null && (now.kind === "limit" || !doubted.again)) throw machineFault(cause);
  if (!doubted.again) return now;
  const neededMs = Math.max(slowerMax * now.ms, Math.min(limitMs, retryMsMin));
  const again = await doubted.again(Math.ceil(Math.min(longMs, neededMs)));
  if (again.kind === "unavailable" || strainIn(again, byExitCode) === null) return again;
  if (cause !== null) throw machineFault(cause);
  return again;
}

/** How a busy or small machine may have ended a run; null if it did not. */
function strainIn(outcome: EndedOutcome, byExitCode: boolean): string | null {
  if (outcome.kind === "limit") {
    return outcome.which === "wall"
      ? `did not end in ${slowMachineFactor} times their time limit`
      : `hit the sandbox's ${outcome.which} limit`;
  }
  const { code, output } = outcome;
  if (code === 0) return null;
  if (code === killedExitCode) return "were killed, as happens when memory runs out";
  const cause = readOutcome(outcome, byExitCode).complete ? "" : causeIn(output);
  return exhausted.test(cause) ? `ended with: ${cause}` : null;
}

/** @param cause continues "the tests". */
export const machineFault = (cause: string): OutsideError =>
  lastingError(
    `even without any change, the tests ${cause}. No solution is at fault, and all are kept. ` +
      "Retry when the machine has more room, or start a new run with a higher " +
      "limits.testSeconds or a smaller `test:` in .github/quorum.yml",
  );
