// Reads CI on one commit: the checks, and once they have passed, whether more will come.
import {
  ciSummary,
  nothingUpcoming,
  readCi,
  reliesOnSkip,
  type Checks,
} from "../../core/gate/checks.ts";
import { confirm, type CiReading } from "../../core/gate/confirm.ts";
import { isCi, unheard } from "../../core/gate/systems.ts";
import type { Sha } from "../../core/kernel.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import type { GitHubContext } from "./context.ts";

interface Asked {
  readonly head: Sha;
  /** The previous reading, which may be of another commit. */
  readonly last: (CiReading & { readonly head: Sha }) | null;
  /** False where no workflow runs and the sandbox gates. A failure counts all the same. */
  readonly demanded: boolean;
  /** Nothing else has changed since `last`, so the same checks cannot open the gate. */
  readonly isIdle?: boolean;
  /** An earlier pull request had this head, so its checks do not show that this one's began. */
  readonly isReused?: boolean;
}

type Polled = CiReading & { readonly failed: Checks };

/** With GitHub's pace, another CI system has 10 minutes to post its first check. */
const looksForFirstReport = 5;

const bySandbox = { ci: "green", because: "the sandbox gates this unit", failed: [] } as const;

/** Throws OutsideError when GitHub cannot be read. */
export async function pollCi(asked: Asked, context: GitHubContext): Promise<Polled> {
  const { run, github } = context;
  const { config, otherCi } = run.started;
  const last = asked.last?.head === asked.head ? asked.last : null;
  const checks = await github.checks(asked.head);
  const verdict = readCi(checks, config.checks.required);
  const because = ciSummary(verdict);
  if (verdict.kind === "red") return { ci: "red", because, failed: verdict.failed };
  if (!asked.demanded && !otherCi) return bySandbox;
  const { required } = config.checks;
  const counts = required.length === 0 ? isCi : (one: Checks[number]) => isNamed(one, required);
  const isAbsent = !asked.demanded && usesSandbox(run) && !checks.some(counts);
  if (isAbsent) return firstReport([], last, context, () => bySandbox);
  if (asked.isIdle && last?.ci === "green" && last.because === because) {
    return { ci: "green", because, failed: [] };
  }
  return await settle(checks, { ...asked, last }, context);
}

const isNamed = (check: Checks[number], names: readonly { readonly name: string }[]): boolean =>
  names.some(({ name }) => name === check.name);

/** The reading of a commit whose CI must pass. */
async function settle(first: Checks, { head, last, isReused }: Asked, context: GitHubContext) {
  const { run, github, now } = context;
  const { config, pace } = run.started;
  const { required } = config.checks;
  const early = readCi(first, required);
  // A required job that one workflow run skipped may have yet to start in another.
  const asks = early.kind === "green" && (required.length === 0 || reliesOnSkip(early));
  const { running, certain } = asks ? await github.upcoming(head) : nothingUpcoming;
  // A workflow that ended between the two reads must not hide its last check.
  const checks = asks && running.length === 0 ? await github.checks(head) : first;
  const verdict = readCi(checks, required, running);
  const because = ciSummary(verdict);
  if (verdict.kind === "red") return { ci: "red", because, failed: verdict.failed } as const;
  if (verdict.kind === "pending") return pending(because, verdict.awaited);
  const ran = verdict.passed.filter((one) => required.length > 0 || isCi(one));
  if (!usesSandbox(run) && !ran.some(({ conclusion }) => conclusion === "success")) {
    return pending(`no check has run the code, and there is no sandbox (${because})`);
  }
  const passed = (): Polled => ({
    ...(certain && !isReused
      ? { ci: "green", because }
      : confirm(because, last, now(), Math.ceil(pace.lookMs / 4))),
    failed: [],
  });
  return required.length > 0 ? passed() : firstReport(checks, last, context, passed);
}

const pending = (because: string, awaited?: readonly string[]): Polled => ({
  ci: "pending",
  because,
  ...(awaited && { awaited }),
  failed: [],
});

/** Holds `otherwise` back for a while if an expected CI system has posted none of the checks. */
function firstReport(
  checks: Checks,
  last: CiReading | null,
  { run, now }: GitHubContext,
  otherwise: () => Polled,
): Polled {
  const { otherCi = [], config, pace } = run.started;
  const silent = unheard(otherCi, checks).filter((name) => !run.silentCi?.includes(name));
  if (silent.length === 0) return otherwise();
  const because = `waiting for a first report from ${silent.join(", ")}`;
  const waitMs = Math.min(looksForFirstReport * pace.lookMs, config.limits.ciMinutes * 60_000);
  const confirmAt = (last?.because === because ? last.confirmAt : undefined) ?? now() + waitMs;
  return now() < confirmAt ? { ...pending(because), confirmAt } : { ...otherwise(), silent };
}
