// Tells a run of the tests that the machine spoiled from one that the change did.
import { shortList } from "../../core/verify/compare-reports.ts";
import { errorsOf } from "../../core/verify/flaky-and-outdated-tests.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { slowerMax, slowMachineFactor } from "../../core/verify/time-limits.ts";
import { causeIn } from "../../core/verify/usable-test-command.ts";
import { OutsideError } from "../ports.ts";

type EndedOutcome = Exclude<SandboxOutcome, { readonly kind: "unavailable" }>;

/** A run of the tests, and how to repeat it. Neither function returns a remembered outcome. */
interface DoubtedRun {
  readonly outcome: SandboxOutcome;
  readonly limitMs: number;
  readonly byExitCode: boolean;
  readonly again: (limitMs: number) => Promise<SandboxOutcome>;
  /** Null where the outcome is the base's own. */
  readonly base: {
    readonly known: () => Promise<SandboxOutcome>;
    readonly again: (limitMs: number) => Promise<SandboxOutcome>;
  } | null;
}

/** A change that is run again gets at least a minute. */
const retryMsMin = 60_000;
const killedExitCode = 137;
const exhausted =
  /\b(?:ENOMEM|ENOSPC|EMFILE|EAGAIN)\b|No space left|Cannot allocate mem|temporarily unavailable/u;
const timedOut =
  /\btimed out\b|\bTimeout(?:Error|Expired|Exception)\b|\bTimeout (?:of |\(?>)|exceeded timeout/iu;
/** A test of a timeout fails with an ordinary assertion when the machine is too slow for it. */
const timeoutTestName = /time[_ ]?out(?!put)/iu;

/**
 * The outcome that may be held against the tree. One that looks like the machine's doing is
 * repeated, after the base has shown what the machine can do just now.
 * Throws a lasting OutsideError, which pauses the run, if the base fails in the same way.
 */
export async function withoutMachineFaults(doubted: DoubtedRun): Promise<SandboxOutcome> {
  const { outcome, limitMs, byExitCode, base } = doubted;
  if (outcome.kind === "unavailable" || (outcome.kind === "finished" && outcome.code === 0))
    return outcome;
  const longMs = slowMachineFactor * limitMs;
  if (base === null) {
    if (strainIn(outcome, outcome, byExitCode) === null) return outcome;
    const again = await doubted.again(longMs);
    const cause = again.kind === "unavailable" ? null : strainIn(again, again, byExitCode);
    if (cause !== null) throw machineFault(cause);
    return again;
  }
  const known = await base.known();
  if (known.kind === "unavailable") return known;
  if (strainIn(outcome, known, byExitCode) === null) return outcome;
  const now = await base.again(longMs);
  if (now.kind === "unavailable") return now;
  const cause = strainIn(now, known, byExitCode);
  if (cause !== null && now.kind === "limit") throw machineFault(cause);
  const neededMs = Math.max(slowerMax * now.ms, Math.min(limitMs, retryMsMin));
  const again = await doubted.again(Math.ceil(Math.min(longMs, neededMs)));
  if (again.kind === "unavailable" || strainIn(again, known, byExitCode) === null) return again;
  if (cause !== null) throw machineFault(cause);
  return again;
}

/** What in an outcome a busy or small machine can cause, beyond what a known one shows too. */
function strainIn(outcome: EndedOutcome, known: EndedOutcome, byExitCode: boolean): string | null {
  if (outcome.kind === "limit") {
    return outcome.which === "wall"
      ? `did not end in ${slowMachineFactor} times their time limit`
      : `hit the sandbox's ${outcome.which} limit`;
  }
  const { code, output } = outcome;
  if (code === 0) return null;
  if (code === killedExitCode) return "were killed, as happens when memory runs out";
  const report = readOutcome(outcome, byExitCode);
  const cause = report.complete ? "" : causeIn(output);
  if (exhausted.test(cause)) return `ended with: ${cause}`;
  const { tests } = readOutcome(known, byExitCode);
  const broken = [...report.tests.keys()].filter(
    (name) => report.tests.get(name) === "failed" && tests.get(name) === "passed",
  );
  const starved = errorsOf(report, output, broken.slice(0, 50))
    .filter(
      ({ name, error }) =>
        timeoutTestName.test(name) || timedOut.test(error) || exhausted.test(error),
    )
    .map(({ name }) => name);
  return starved.length === 0 ? null : `ran out of time or resources in ${shortList(starved)}`;
}

/** @param cause continues "the tests". */
export const machineFault = (cause: string): OutsideError =>
  new OutsideError(
    `even without any change, the tests ${cause}. No solution is at fault, and all are kept. ` +
      "Retry when the machine has more room, or start a new run with a higher " +
      "limits.testSeconds or a smaller `test:` in .github/quorum.yml",
    { outcome: "none", lasting: true },
  );
