// Acts on a check that fails or waits. Only a failure of the change itself costs an attempt; others
// lead to a re-run, a new title or description, a merge of the base's fix, or a step for a person.
import {
  ciSummary,
  hasFailed,
  type Check,
  type Checks,
  type CiExcuse,
  type CiReading,
  type Rewording,
  type WorkflowAttempt,
} from "../../../core/ci/ci-passed-or-failed.ts";
import { digest, type Sha } from "../../../core/kernel.ts";
import { checkName, gateName, isOwnBranch } from "../../../core/run/names.ts";
import { topBranchOf } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { GitHubContext } from "../../../engine/actions/context.ts";
import { keyOfCheck, unreadCure, type Cure } from "../model/diagnosis.ts";
import { readJobLog } from "../model/failure-logs.ts";
import { rewordedParts, stepOf, wordingFor } from "../report.ts";
import { diagnosisOf, hasRerunsLeft, redCiOf } from "../run.ts";

export type PolledCi = CiReading & { readonly failed: Checks };

interface RedHead {
  readonly head: Sha;
  readonly pull: number;
  readonly last: CiReading | null;
}

const logsMax = 3;
/** The jobs of a large matrix fail alike, so only so many are read. */
const readMax = 5;
/** For each pull request. A check may name only one fault at a time. */
const rewordingsMax = 3;
/** Conclusions of a check that did not get to judge the code. */
const interruptions = ["cancelled", "startup_failure", "stale"];

/**
 * The failed checks that fail on the base branch too, and that a pull request may go on without.
 * A run branch takes what the sandbox has verified, because the final gate guards the base branch.
 * That gate needs a person's approval, or else a rule which requires only other checks and a
 * sandbox that runs the whole suite: a red check would hide any test that the change breaks.
 */
export async function findChecksToSetAside(
  failed: Checks,
  pull: { readonly head: Sha; readonly target: string; readonly isApproved: boolean },
  { run, github }: GitHubContext,
): Promise<Checks> {
  const required = requiredChecksOf(run);
  const isInner = isOwnBranch(pull.target) && usesSandbox(run);
  const { part, isBuildOnly } = run.baseTests.findings?.test ?? {};
  const isTested = usesSandbox(run) && !part && !isBuildOnly;
  const isWaived = (required.length > 0 && isTested) || pull.isApproved;
  const optional = failed.filter(({ name }) => isInner || (isWaived && !required.includes(name)));
  const tip = optional[0] ? await github.head(topBranchOf(run.started)) : null;
  if (tip === null || tip === pull.head) return [];
  // A run branch lacks what has been repaired since it began.
  const common = isInner ? (await github.compare(tip, pull.head)).base : tip;
  const onBase = [
    ...(await github.checks(tip)),
    ...(common === tip ? [] : await github.checks(common)),
  ];
  return optional.filter((one) => onBase.some((other) => isSame(one, other) && isRed(other)));
}

const requiredChecksOf = ({ started: { config, rules } }: Run): readonly string[] =>
  [...config.checks.required.map(({ name }) => name), ...(rules?.base.checks ?? [])].filter(
    (name) => name !== gateName && name !== checkName,
  );

const isSame = (a: Check, b: Check): boolean => a.name === b.name && a.app === b.app;
const isRed = (check: Check): boolean => hasFailed(check) && !isInterrupted(check);

/** Throws OutsideError when GitHub cannot be read. */
export async function triageRedCi(
  failed: Checks,
  red: RedHead,
  context: GitHubContext,
): Promise<PolledCi> {
  const of = identify(failed);
  const before = red.last?.excused?.of === of ? red.last : null;
  const required = requiredChecksOf(context.run);
  const optional =
    !failed.some(({ name }) => required.includes(name)) && ({ isOptional: true } as const);
  const excused = (cause: CiExcuse["kind"], because: string, fixedAt?: Sha): PolledCi => ({
    ...pendingCi(because),
    excused: { kind: cause, of, ...(fixedAt && { fixedAt }), ...(cause === "base" && optional) },
  });
  // An App's check may say something else each time, but a job's log stays as it is.
  const { kind } = before?.excused ?? {};
  const stands = kind === "interrupted" || (kind === "formality" && failed.every(({ job }) => job));
  if (before?.excused && stands) return { ...pendingCi(before.because), excused: before.excused };
  const judged = failed.filter((one) => !isInterrupted(one));
  const base = judged.length > 0 ? await readChecksOnBase(judged, red, context) : null;
  const [said, branch] = [namesOf(judged), topBranchOf(context.run.started)];
  const wasBase = kind === "base";
  if (base?.kind === "red" || (base?.kind === "running" && wasBase)) {
    return excused("base", `${said} fails on ${branch} too`);
  }
  if (base?.kind === "running") return pendingCi(`${said} failed; waiting for it on ${branch}`);
  if (before?.excused?.fixedAt && base?.kind === "ahead")
    return excused("base", before.because, base.tip);
  if (base?.kind === "ahead" && (base.wasRed || wasBase)) {
    return excused("base", `${said} failed on ${branch} too, which has changed since`, base.tip);
  }
  if (wasBase) {
    const because = `${said} failed while it was broken on ${branch}`;
    return (await planRerun(judged, red, context)) ?? excused("interrupted", because);
  }
  const lacksBase = judged.some((one) => cureOf(one, red, context.run) === "newer base");
  if (base?.kind === "ahead" && lacksBase)
    return excused("base", `${said} needs the newest commits of ${branch}`, base.tip);
  return await triageOwnFailures(failed, red, context);
}

/** For checks that do not fail on the base branch. */
async function triageOwnFailures(
  failed: Checks,
  red: RedHead,
  context: GitHubContext,
): Promise<PolledCi> {
  const [of, judged] = [identify(failed), failed.filter((one) => !isInterrupted(one))];
  const waiting = (because: string, steps?: readonly string[]): PolledCi => ({
    ...pendingCi(because),
    excused: { kind: "interrupted", of, ...(steps && { steps }) },
  });
  // Jobs that a failure cancelled come last.
  const explained = await explainByLogs([...judged, ...failed.filter(isInterrupted)], context);
  const own = explained.filter(({ isOwn }) => isOwn).map(({ check }) => check);
  const unread = askAbout(own, red, context.run);
  if (unread) return { ...pendingCi(`${namesOf(own)} failed`), unread };
  const cured = (...cures: Cure[]) =>
    own.filter((one) => cures.includes(cureOf(one, red, context.run)));
  const [ofPull, ofChance] = [cured(...formalCures), cured("second try")];
  const ofCode = ofPull[0] || ofChance[0] || cured("code")[0] ? cured("code") : own;
  if (ofPull[0] && !ofCode[0]) return await triageFormalities(ofPull, of, red, context);
  // Without the others, what is left may turn out to fail on the base branch too.
  if (ofPull[0]) return await triageRedCi(ofCode, red, context);
  const rerun = await planRerun(own.length > 0 ? own : judged, red, context);
  if (rerun) return rerun;
  if (!ofCode[0]) {
    const ends = failuresOf(ofChance[0] ? ofChance : explained.map(({ check }) => check));
    return waiting(`CI did not get to judge the change: ${ends}`);
  }
  if (!hasStood(context.run, red.head))
    return { ci: "red", because: ciSummary({ kind: "red", failed: ofCode }), failed: ofCode };
  return waiting(`the agents found nothing to change for ${failuresOf(ofCode)}`, [afterNoChange]);
}

const afterNoChange = "Re-run the failed jobs, or exempt Quorum from a check that no edit can meet";

const formalCures: readonly Cure[] = ["wording", "commit message", "person"];

const identify = (checks: Checks): string =>
  checks.map(({ name, job, conclusion }) => `${name} ${job ?? conclusion}`).join();

/** What was not read beside others that were follows them. */
function cureOf(check: Check, { head }: RedHead, run: Run): Cure {
  const otherwise = run.phase.kind === "stopped" ? unreadCure(hasFailed(check)) : "other check";
  return diagnosisOf(run, head, check)?.cure ?? otherwise;
}

/** Null if no agent has to read any of them. A stopped run asks no model. */
function askAbout(all: Checks, { pull, head }: RedHead, run: Run): CiReading["unread"] | null {
  const checks = all
    .slice(0, readMax)
    .filter((one) => !diagnosisOf(run, head, one))
    .map((one) => ({ name: one.name, of: keyOfCheck(head, one), hasFailed: hasFailed(one) }));
  return checks[0] && run.phase.kind !== "stopped" ? { pull, head, checks } : null;
}

/**
 * When only checks of other apps are left, the status names them. If they still say the same at the
 * next poll, an agent tells whether they wait for a person.
 */
export async function triageWaitingCi(
  reading: PolledCi,
  checks: Checks,
  head: RedHead,
  context: GitHubContext,
): Promise<PolledCi> {
  const open = checks.filter(({ name }) => reading.awaited?.includes(name));
  const areLeft = open.length === reading.awaited?.length && open.every(({ job }) => !job);
  if (!areLeft || !open.some(({ summary }) => summary)) return reading;
  const left = clipText(open.map(withWords).join(", "), 300);
  const ofPull = open.filter((one) => formalCures.includes(cureOf(one, head, context.run)));
  if (ofPull[0]) return await triageFormalities(ofPull, identify(open), head, context);
  const unread = head.last?.left === left && askAbout(open, head, context.run);
  return { ...reading, left, ...(unread && { unread }) };
}

const withWords = ({ name, summary }: Check): string =>
  summary ? `${name} (${clipText(summary.split("\n", 1).join(""), 120)})` : name;

/** Whether an attempt after red CI has left this commit as it is. Another would do the same. */
const hasStood = ({ units, final }: Run, head: Sha): boolean =>
  final.unchangedAt === head ||
  units.some(({ phase, ciEvidence }) => {
    const push = phase.kind === "elected" ? phase.push : null;
    return ciEvidence !== undefined && push?.head === head && push.isRepeated;
  });

/** Corrects the title or the description, or else waits for a person. The code stays as it is. */
async function triageFormalities(
  failed: Checks,
  of: string,
  red: RedHead,
  context: GitHubContext,
): Promise<PolledCi> {
  const { run, github, now } = context;
  const { pull } = red;
  const { pollMs } = run.started.pace;
  const earlier = redCiOf(run).rewordings.filter((one) => one.pull === pull);
  const failures = digest(JSON.stringify([red.head, of, failed.map(({ summary }) => summary)]));
  const made = earlier.find((one) => one.of === failures);
  const correcting = (reword: Rewording): PolledCi => ({
    ...pendingCi(`${namesOf(failed)} ${ends}, so Quorum corrects the ${rewordedParts(reword)}`),
    confirmAt: (reword.doneAt ?? now()) + pollMs,
    reword,
  });
  const read = failed.flatMap((one) => diagnosisOf(run, red.head, one) ?? []);
  const ends = failed.some(hasFailed) ? "failed" : "waits";
  if (made && now() < (made.doneAt ?? Infinity) + pollMs) return correcting(made);
  if (
    !made &&
    read.some(({ cure }) => cure === "wording") &&
    github.wording &&
    earlier.length < rewordingsMax
  ) {
    const there = await github.wording.read(pull);
    const isOwnTitle = there.isOwnTitle || earlier.some(({ title }) => title === there.title);
    const wording = wordingFor(run, read, { ...there, pull, isOwnTitle });
    if (wording) return correcting({ ...wording, pull, of: failures });
  }
  const because = `${failed.map(withWords).join(", ")} ${ends}, and not for the code`;
  const steps = [...new Set(read.filter(({ cure }) => !made || cure !== "wording").map(stepOf))];
  const waiting = { ...pendingCi(because), excused: { kind: "formality", of, steps } } as const;
  // Not every workflow listens for edits, and those by a workflow's token start none.
  return (made && (await planRerun(failed, red, context))) ?? waiting;
}

const pendingCi = (because: string): PolledCi => ({ ci: "pending", because, failed: [] });
const isInterrupted = ({ conclusion }: Check): boolean => interruptions.includes(conclusion ?? "");
const namesOf = (checks: Checks): string => [...new Set(checks.map(({ name }) => name))].join(", ");
const failuresOf = (checks: Checks): string =>
  checks.map((check) => `${check.name} (${endOf(check)})`).join(", ");
const endOf = (check: Check): string =>
  isInterrupted(check) ? (check.conclusion ?? "") : check.summary.slice(-200);

/** How the same checks do on the base branch's head, and on the merge base. */
async function readChecksOnBase(failed: Checks, { head }: RedHead, { run, github }: GitHubContext) {
  const tip = await github.head(topBranchOf(run.started));
  if (tip === null || tip === head) return null;
  const all = (checks: Checks, so: (check: Check) => boolean): boolean =>
    failed.every((one) => checks.some((other) => isSame(one, other) && so(other)));
  const now = await github.checks(tip);
  if (all(now, isRed)) return { kind: "red" } as const;
  if (all(now, (check) => isRed(check) || check.status !== "completed")) {
    return { kind: "running" } as const;
  }
  const { base: common } = await github.compare(tip, head);
  if (common === tip) return null;
  return { kind: "ahead", tip, wasRed: all(await github.checks(common), isRed) } as const;
}

async function explainByLogs(failed: Checks, { github }: GitHubContext) {
  const explained: { readonly check: Check; readonly isOwn: boolean }[] = [];
  let left = logsMax;
  for (const check of failed) {
    const isMoot = isInterrupted(check) && explained.some(({ isOwn }) => isOwn);
    const reads = check.job !== undefined && left > 0 && !isMoot;
    const log = reads ? await github.jobs?.log(check.job) : null;
    if (reads) left -= 1;
    if (!log) explained.push({ check, isOwn: !isInterrupted(check) });
    else {
      const { excerpt, line, cause } = readJobLog(log);
      // GitHub cancels a job that exceeds its time, and an endless loop is the change's own.
      const isOwn = cause === null ? !isInterrupted(check) : cause === "time";
      explained.push({ check: { ...check, summary: line, log: excerpt }, isOwn });
    }
  }
  return explained;
}

/** Null unless each of the checks is a job that is, or will be, run again. */
async function planRerun(failed: Checks, { head, last }: RedHead, context: GitHubContext) {
  const { run, github, now } = context;
  const { jobs } = github;
  const areJobs = failed.length > 0 && failed.every(({ job }) => job !== undefined);
  if (!jobs || !areJobs || !hasRerunsLeft(run, 1) || !(await jobs.mayRerun())) return null;
  const all = await jobs.workflowRuns(head);
  const runs = all.filter(({ suite }) => failed.some((one) => one.suite === suite));
  const said = namesOf(failed);
  const confirmAt = now() + Math.ceil(run.started.pace.pollMs / 4);
  if (!failed.every((one) => runs.some(({ suite }) => suite === one.suite))) {
    // The list may lag behind the checks, so it is read once more.
    const because = `${said} failed; looking for its workflow run`;
    return last?.because === because ? null : { ...pendingCi(because), confirmAt };
  }
  if (runs.some(({ isOver }) => !isOver))
    return pendingCi(`${said} failed; its workflow still runs`);
  const running = { ...pendingCi(`${said} failed, and is run again`), confirmAt };
  // A re-run may have ended between the two reads.
  const checks = runs.some(({ attempt }) => attempt > 1) ? await github.checks(head) : failed;
  if (!failed.every(({ job }) => checks.some((one) => one.job === job))) return running;
  if (!runs.every(({ attempt, wasHeld }) => hasRerunsLeft(run, wasHeld ? attempt - 1 : attempt)))
    return null;
  const attempts = runs.map(({ id, attempt }): WorkflowAttempt => ({ id, attempt }));
  return { ...running, rerun: { checks: failed.map(({ name }) => name), attempts } };
}
