// Finds out whose fault a red check is. Only a failure of the change itself costs an attempt;
// others lead to a re-run, to another title or description, or to merging a fix from the base.
import {
  ciSummary,
  hasFailed,
  type Check,
  type Checks,
  type CiExcuse,
  type CiReading,
  type Formality,
  type Rewording,
  type WorkflowAttempt,
} from "../../core/ci/ci-passed-or-failed.ts";
import { digest, type Sha } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { checkName, gateName, isOwnBranch } from "../../core/run/names.ts";
import { topBranchOf } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { isUndecodable, parseStoredPath } from "../../core/tree.ts";
import type { ActionOutcome, GitHubContext, Performer } from "../../engine/actions/context.ts";
import { detectBranchMove } from "../../engine/actions/outside-changes.ts";
import { OutsideError } from "../../engine/ports.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { commitByRules } from "../conventions/engine.ts";
import { findBrokenConvention } from "../final-pull-request/engine.ts";
import { updateMessage } from "../final-pull-request/report.ts";
import { readJobLog } from "./model/failure-logs.ts";
import { formalityOf, isSummaryJob } from "./model/formalities.ts";
import { rewordedParts, wordingFor } from "./report.ts";
import { hasRerunsLeft } from "./run.ts";

export type PolledCi = CiReading & { readonly failed: Checks };

interface RedHead {
  readonly head: Sha;
  readonly pull: number | null;
  readonly last: CiReading | null;
}

const logsMax = 3;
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
  const { part, isBuildOnly } = run.findings?.test ?? {};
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
  const of = failed.map(({ name, job, conclusion }) => `${name} ${job ?? conclusion}`).join();
  const before = red.last?.excused?.of === of ? red.last : null;
  const required = requiredChecksOf(context.run);
  const optional =
    !failed.some(({ name }) => required.includes(name)) && ({ isOptional: true } as const);
  const excused = (kind: CiExcuse["kind"], because: string, fixedAt?: Sha): PolledCi => ({
    ...pendingCi(because),
    excused: { kind, of, ...(fixedAt && { fixedAt }), ...(kind === "base" && optional) },
  });
  if (before?.excused?.kind === "interrupted") return excused("interrupted", before.because);
  // An App's check may say something else each time, but a job's log stays as it is.
  if (before?.excused?.kind === "formality" && failed.every(({ job }) => job !== undefined)) {
    return { ...pendingCi(before.because), excused: before.excused };
  }
  const judged = failed.filter((one) => !isInterrupted(one));
  const base = judged.length > 0 ? await readChecksOnBase(judged, red, context) : null;
  const [said, branch] = [namesOf(judged), topBranchOf(context.run.started)];
  const wasBase = before?.excused?.kind === "base";
  if (base?.kind === "red" || (base?.kind === "running" && wasBase)) {
    return excused("base", `${said} fails on ${branch} too`);
  }
  if (base?.kind === "running") return pendingCi(`${said} failed; waiting for it on ${branch}`);
  if (base?.kind === "ahead" && (base.wasRed || wasBase)) {
    return excused("base", `${said} failed on ${branch} too, which has changed since`, base.tip);
  }
  // Jobs that a failure cancelled come last.
  const explained = await explainByLogs([...judged, ...failed.filter(isInterrupted)], context);
  const own = explained.filter(({ isOwn }) => isOwn).map(({ check }) => check);
  const formal = own.filter((one) => formalityOf(one) !== null);
  if (formal.length > 0) {
    const isCode = (one: Check) =>
      !isSummaryJob(one) && !formal.some(({ name, job }) => name === one.name && job === one.job);
    return await ([...judged, ...own].some(isCode)
      ? triageRedCi(failed.filter(isCode), red, context)
      : triageFormalities(formal, of, red, context));
  }
  const rerun = await planRerun(own.length > 0 ? own : judged, red, context);
  if (rerun) return rerun;
  if (wasBase) return excused("interrupted", `${said} failed while it was broken on ${branch}`);
  if (own.length > 0 && hasStood(context.run, red.head))
    return excused("interrupted", `the agents found nothing to change for ${failuresOf(own)}`);
  if (own.length > 0) {
    return { ci: "red", because: ciSummary({ kind: "red", failed: own }), failed: own };
  }
  const ends = failuresOf(explained.map(({ check }) => check));
  return excused("interrupted", `CI did not get to test the change: ${ends}`);
}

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
  const { lookMs } = run.started.pace;
  const earlier = run.ci.rewordings.filter((one) => one.pull === pull);
  const failures = digest(JSON.stringify([red.head, of, failed.map(({ summary }) => summary)]));
  const made = earlier.find((one) => one.of === failures);
  const correcting = (reword: Rewording): PolledCi => ({
    ...pendingCi(`${namesOf(failed)} failed, so Quorum corrects the ${rewordedParts(reword)}`),
    confirmAt: (reword.doneAt ?? now()) + lookMs,
    reword,
  });
  const waiting = (because: string, unmet: readonly Formality[]): PolledCi => ({
    ...pendingCi(because),
    excused: { kind: "formality", of, unmet },
  });
  if (made && now() < (made.doneAt ?? Infinity) + lookMs) return correcting(made);
  if (!made && pull !== null && github.wording && earlier.length < rewordingsMax) {
    const there = await github.wording.read(pull);
    const isOwnTitle = there.isOwnTitle || earlier.some(({ title }) => title === there.title);
    const wording = wordingFor(run, failed, { ...there, pull, isOwnTitle });
    if (wording) return correcting({ ...wording, pull, of: failures });
  }
  const found = failed.flatMap((one) => formalityOf(one) ?? []);
  const says = found.map((one) => clipText(one.says, 200)).join(" · ");
  const because = `${namesOf(failed)} failed, and not for the code${says && `: ${says}`}`;
  const unmet = [...new Set(found.map((one) => one.of))].filter(
    (one) =>
      !(one === "title" && made?.title) &&
      !(one === "description" && made?.addition) &&
      !(one === "checklist" && made?.dropsBoxes),
  );
  // Not every workflow listens for edits, and those by a workflow's token start none.
  return (made && (await planRerun(failed, red, context))) ?? waiting(because, unmet);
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
  const confirmAt = now() + Math.ceil(run.started.pace.lookMs / 4);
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

// The actions for failures that are not the change's fault.

export async function rerunJobs(
  { head, id, attempt }: ActionOf<"rerunJobs">,
  { github: { jobs }, now }: GitHubContext,
): ActionOutcome<"rerunJobs"> {
  const found = (await jobs?.workflowRuns(head))?.find((one) => one.id === id);
  const isDone = found !== undefined && (found.attempt > attempt || !found.isOver);
  const isRefused = !isDone && !((await jobs?.mayRerun()) && (await jobs?.rerun(id)));
  return [{ kind: "jobsRerun", at: now(), id, attempt, ...(isRefused && { refused: true }) }];
}

export const rewordPull: Performer<"rewordPull", GitHubContext> = async (
  { nth },
  { run, github, now },
) => {
  const rewording = run.ci.rewordings[nth];
  if (rewording) await github.wording?.change(rewording.pull, rewording);
  return [{ kind: "pullReworded", at: now(), nth }];
};

export const mergeBase: Performer<"mergeBase"> = async ({ head, base }, context) => {
  const { run, github, trees, now } = context;
  const [branch, from] = [run.branch.name, topBranchOf(run.started)];
  const { base: common, paths } = await github.compare(base, head);
  const { tree, conflicts } = await trees.merged(run, head, { base, common });
  // Trees leave such a file out, so the merge would lose it.
  const isLossy = paths.some((path) => parseStoredPath(path) === null || isUndecodable(path));
  const mustAsk =
    conflicts.length > 0 ||
    isLossy ||
    run.started.rules?.own.linearHistory ||
    (await findBrokenConvention(tree, head, { base, common }, context));
  const pushed = mustAsk
    ? null
    : await commitByRules(
        {
          branch,
          parents: [head, base],
          onto: base,
          changes: changesBetween(await trees.at(run, base), tree),
          message: updateMessage(run),
          expected: head,
        },
        context,
      );
  if (pushed?.ok) return [{ kind: "lineMoved", at: now(), head: pushed.value, own: true }];
  const moved = await detectBranchMove(context);
  if (moved) return [moved];
  const message =
    `CI needs the fix on ${from}, which Quorum cannot merge into ${branch}: ` +
    "update that branch, then comment `/quorum retry`";
  throw new OutsideError(message, { outcome: "none", lasting: pushed === null });
};
