// What CI said about one exact commit, as the gate reads it.
import { definedFields, type Instant, type Sha } from "../kernel.ts";

export interface Check {
  readonly name: string;
  /** Slug of the app that posted it. */
  readonly app: string;
  /** Id of its check suite; commit statuses have none. */
  readonly suite?: number;
  readonly status: "queued" | "in_progress" | "completed";
  readonly conclusion: string | null;
  readonly url: string | null;
  /** The end of its output, for prompts and people; at most 4,000 characters. */
  readonly summary: string;
  /** Its id, if it is a job of GitHub Actions. */
  readonly job?: number;
  /** Its id, if it has annotations. */
  readonly annotated?: number;
  /** Of a failed job: the part of its log that tells why, redacted. */
  readonly log?: string;
}

/** Every check run and commit status of one commit, Quorum's own excluded. */
export type Checks = readonly Check[];

/** Whether a commit will get more checks: a job behind `needs:` has none until it starts. */
export interface UpcomingChecks {
  /** Describes unfinished workflow runs and check suites, and workflows that failed to start. */
  readonly running: readonly string[];
  /** False without a workflow run of the pull request: an empty `running` proves little. */
  readonly certain: boolean;
  /** Absent when there are none. */
  readonly unapproved?: readonly UnapprovedRun[];
}

/** A workflow run that waits for "Approve workflows to run": it has neither passed nor failed. */
export interface UnapprovedRun {
  readonly name: string;
  readonly url: string | null;
}

export const nothingUpcoming: UpcomingChecks = { running: [], certain: true };

/** Demands on CI, frozen with the run. Empty = every check that is there, at least one. */
interface RequiredCheck {
  readonly name: string;
  /** Null = any app but Quorum's own. */
  readonly app: string | null;
}

type CiVerdict =
  | { readonly kind: "green"; readonly passed: readonly Check[] }
  | { readonly kind: "red"; readonly failed: readonly Check[] }
  /** `awaited`: the names of the checks that must still pass, as far as they are known. */
  | { readonly kind: "pending"; readonly because: string; readonly awaited?: readonly string[] };

/** Quorum's own conclusion for a check that it goes on without: it fails on the base too. */
export const setAside = "set aside, as it fails on the base too";

/** That, and the conclusions with which GitHub lets a pull request merge. */
const passing = ["success", "skipped", "neutral", setAside];

/** Whether a check or a workflow run has ended with a conclusion that does not pass. */
export const hasFailed = (check: {
  readonly status: string | null;
  readonly conclusion: string | null;
}): boolean => check.status === "completed" && !passing.includes(check.conclusion ?? "");

/**
 * Green when there is a check, all have passed and nothing is `running` (see Upcoming).
 * A check of the right name from another app than the expected one is not seen at all.
 */
export function readCi(
  checks: Checks,
  required: readonly RequiredCheck[],
  running: readonly string[] = [],
): CiVerdict {
  const seen =
    required.length === 0
      ? checks
      : checks.filter((c) => required.some((r) => matchesRequired(c, r)));
  // A job is also skipped when one that it needs fails, and that one may not be required.
  const skipping = seen.flatMap((c) => (c.conclusion === "skipped" ? (c.suite ?? []) : []));
  const failed = checks
    .filter(hasFailed)
    .filter((c) => seen.includes(c) || skipping.some((suite) => suite === c.suite));
  if (failed.length > 0) return { kind: "red", failed };
  const missing = required
    .filter((r) => !checks.some((c) => matchesRequired(c, r)))
    .map((r) => r.name);
  const open = seen.filter((c) => c.status !== "completed").map((c) => c.name);
  const awaited = [...missing, ...open];
  if (missing.length > 0) {
    return { kind: "pending", because: `no check named ${missing.join(", ")} yet`, awaited };
  }
  if (seen.length === 0) return { kind: "pending", because: "no check has started yet" };
  if (open.length > 0) {
    return { kind: "pending", because: `waiting for ${open.join(", ")}`, awaited };
  }
  if (running.length > 0) return { kind: "pending", because: `waiting for ${running.join(", ")}` };
  return { kind: "green", passed: seen };
}

/** Whether a check passed only by being skipped: no other check of that name has run. */
export const reliesOnSkip = (ci: CiVerdict): boolean =>
  ci.kind === "green" &&
  ci.passed.some(({ name }) =>
    ci.passed.every((c) => c.name !== name || c.conclusion === "skipped"),
  );

/** The verdict in one line. Check names are outside text and are not escaped. */
export function ciSummary(ci: CiVerdict): string {
  if (ci.kind === "pending") return ci.because;
  if (ci.kind === "red") return ci.failed.map((c) => `${c.name} ${c.conclusion ?? ""}`).join(", ");
  const groups = passing.flatMap((conclusion) => {
    const names = ci.passed.filter((c) => c.conclusion === conclusion).map((c) => c.name);
    const word = conclusion === "success" ? "succeeded" : conclusion;
    return names.length === 0 ? [] : [`${names.join(", ")} ${word}`];
  });
  return groups.join("; ");
}

function matchesRequired(check: Check, required: RequiredCheck): boolean {
  return check.name === required.name && (required.app === null || check.app === required.app);
}

// Readings over time. Where GitHub cannot say whether more checks will come, green takes two equal
// readings.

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
  /** It leaves out checks that fail on the base too. */
  readonly setsAside?: true;
  /** Set while it is pending until a person approves these workflow runs. */
  readonly unapproved?: readonly UnapprovedRun[];
  /** Set while it is pending because checks failed for a cause other than the change. */
  readonly excused?: CiExcuse;
  /** These checks failed, and their workflow runs are to be run again. */
  readonly rerun?: {
    readonly checks: readonly string[];
    readonly attempts: readonly WorkflowAttempt[];
  };
  /** Set while it is pending because Quorum corrects the title or the description. */
  readonly reword?: Rewording;
  /** Set while it is pending until an agent has read these checks. */
  readonly unread?: UnreadChecks;
  /** Set while only checks of other apps are left: their names, with what they say. */
  readonly left?: string;
}

/** Checks for which an agent has yet to say who can cure them. */
export interface UnreadChecks {
  readonly pull: number;
  readonly head: Sha;
  readonly checks: readonly {
    readonly name: string;
    readonly of: string;
    readonly hasFailed: boolean;
  }[];
}

/** A new title, and text to add to the description. Both are safe to show. */
export interface Wording {
  readonly title?: string;
  readonly addition?: string;
  /** The boxes of decisions go, because a check takes them for open tasks. */
  readonly dropsBoxes?: true;
}

export interface Rewording extends Wording {
  readonly pull: number;
  /** Identifies the failures that it answers. */
  readonly of: string;
  readonly doneAt?: Instant;
}

export interface CiExcuse {
  /**
   * `base`: they fail on the base branch too. `interrupted`: only another run of them can tell.
   * `formality`: they want something of a person, and nothing of the code.
   */
  readonly kind: "base" | "interrupted" | "formality";
  /** What helps, in an agent's words. Empty if Quorum has done it; absent if nobody has said. */
  readonly steps?: readonly string[];
  /** Of `base`: no rule requires them, so an approving review sets them aside. */
  readonly isOptional?: true;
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
export function confirmGreen(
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
  const { ci, because, confirmAt, awaited, silent, setsAside } = event;
  const { unapproved, excused, rerun, reword, unread, left } = event;
  const holds = definedFields({ unapproved, excused, rerun, reword, unread, left });
  return { ci, because, ...definedFields({ confirmAt, awaited, silent, setsAside }), ...holds };
}

export const hasUnreadFailure = (reading: CiReading | null): boolean =>
  reading?.unread?.checks.some((one) => one.hasFailed) ?? false;

/** Whether CI has yet to be started, so that the time which it may take begins afterwards. */
export const awaitsStart = ({ unapproved, excused, rerun, reword, unread }: CiReading): boolean =>
  (unapproved ?? excused ?? rerun ?? reword ?? unread) !== undefined;

/** Whether the wait is for CI itself, to which `limits.ciMinutes` applies. */
export const awaitsCi = (reading: CiReading): boolean =>
  reading.ci === "pending" && reading.confirmAt === undefined && !awaitsStart(reading);

/** A failed check with the end of its summary. `readableCause` matches this form. */
export const failedCheckText = ({ name, conclusion, summary }: Check): string =>
  `${name}: ${conclusion ?? ""} ${summary.slice(-600)}`;

/** The logs of failed checks as agents read them; empty where none was read. */
export const ciLogsOf = (failed: Checks): string =>
  failed.flatMap(({ name, log }) => (log ? [`Job ${name}:\n${log}`] : [])).join("\n\n");
