// Where GitHub cannot say whether more checks will come, green takes two equal readings.
import type { Instant, Sha } from "../kernel.ts";
import type { Unapproved } from "./checks.ts";

/** One reading of CI on one commit. */
export interface CiReading {
  readonly ci: "green" | "red" | "pending";
  readonly because: string;
  /** Set while all checks have passed: from when the same reading counts as green. */
  readonly confirmAt?: Instant;
  /** Names of checks that must pass before it can be green. */
  readonly awaited?: readonly string[];
  /** CI systems that did not report in time, and that the run waits for no more. */
  readonly silent?: readonly string[];
  /** Set while it is pending until a person approves these workflow runs. */
  readonly unapproved?: readonly Unapproved[];
  /** Set while it is pending because checks failed for a cause other than the change. */
  readonly excused?: Excuse;
  /** These checks failed, and their workflow runs are to be run again. */
  readonly rerun?: {
    readonly checks: readonly string[];
    readonly attempts: readonly WorkflowAttempt[];
  };
}

export interface Excuse {
  /** `base`: they fail on the base branch too. `interrupted`: only another run of them can tell. */
  readonly kind: "base" | "interrupted";
  /** Identifies the failures, so that their logs are read once. */
  readonly of: string;
  /** The base branch's head, where they no longer fail, and which the change lacks. */
  readonly fixedAt?: Sha;
}

export interface WorkflowAttempt {
  /** Of the workflow run. */
  readonly id: number;
  readonly attempt: number;
}

/**
 * Holds passed checks as pending until they have been the same for `waitMs`.
 * @param passed the checks in words; other words restart the wait.
 * @param last the previous reading of the same commit.
 */
export function confirm(
  passed: string,
  last: CiReading | null,
  now: Instant,
  waitMs: number,
): CiReading {
  const green = { ci: "green", because: passed } as const;
  if (last?.ci === "green" && last.because === passed) return green;
  const because = `${passed}; confirming that no more checks start`;
  const confirmAt = (last?.because === because ? last.confirmAt : undefined) ?? now + waitMs;
  return now >= confirmAt ? green : { ci: "pending", because, confirmAt };
}

/** The reading within an event, without the event's other fields. */
export function readingOf(event: CiReading): CiReading {
  const { ci, because, confirmAt, awaited, silent, unapproved, excused, rerun } = event;
  return {
    ci,
    because,
    ...(confirmAt !== undefined && { confirmAt }),
    ...(awaited && { awaited }),
    ...(silent && { silent }),
    ...(unapproved && { unapproved }),
    ...(excused && { excused }),
    ...(rerun && { rerun }),
  };
}

/** Whether CI has yet to be started, so that the time which it may take begins afterwards. */
export const awaitsStart = ({ unapproved, excused, rerun }: CiReading): boolean =>
  (unapproved ?? excused ?? rerun) !== undefined;

/** Whether the wait is for CI itself, to which `limits.ciMinutes` applies. */
export const awaitsCi = (reading: CiReading): boolean =>
  reading.ci === "pending" && reading.confirmAt === undefined && !awaitsStart(reading);
