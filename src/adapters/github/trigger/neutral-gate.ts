// Answers for commits that no live run judges. Where a branch rule requires the gate, it is neutral
// on other people's pull requests, and holds those of a run that is over. This file also completes
// the check suites that GitHub creates for Quorum.
import { z } from "zod";
import * as answers from "../api/responses.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import { unjudgedGates } from "../../../core/pull-request/report.ts";
import {
  checkName,
  gateCheckId,
  gateName,
  issueOf,
  runOfBranch,
  runOfCheck,
  type RepositoryRef,
} from "../../../core/run/names.ts";
import { localLimits } from "../../../engine/limits/local.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import type { Limit } from "../../../engine/limits/rates-and-pauses.ts";
import type { Log } from "../../../engine/log.ts";
import {
  OutsideError,
  passingError,
  type CheckDraft,
  type Clock,
  type Repository,
} from "../../../engine/ports.ts";
import { allowanceRule, spendAllowance } from "../api/rate-limit.ts";
import type { Api } from "../api/request.ts";
import { gateIds, suiteCheck, type OwnChecks } from "../repository/ci-and-own-checks.ts";
import { readPullAs } from "../repository/pull-record.ts";
import type { Runs } from "../runs-port.ts";
import type { OpenPullHead, RepositoryPlace } from "../webhook/payload.ts";

interface GateParts {
  readonly runs: Runs;
  readonly clock: Clock;
  api(ref: RepositoryRef): Api;
  repository(ref: RepositoryRef): Pick<Repository, "rules"> & OwnChecks;
}

export type NeutralGates = ReturnType<typeof makeNeutralGates>;

/** How old known rules may be for a webhook, and for a sweep outside the default branch. */
const [freshMs, sweptMs] = [60_000, 30 * 60_000];
/** Leaves most of an installation's 400 writes to its runs. Sweeps post the rest later. */
const postsPerHourMax = 150;
const postsPerSweepMax = 10;
/** Sweeps to skip after a list was too long to read, which has cost as many pages. */
const skipsAfterRefusal = 30;

/** Results are for the log. Every method throws OutsideError when it has to be tried again. */
export function makeNeutralGates(parts: GateParts, limits = localLimits(parts.clock)) {
  const isRequired = makeIsGateRequired(parts);
  const list = makePullLister(parts);
  const rule = allowanceRule({ max: postsPerHourMax, ms: 3_600_000 });
  const post = async (pull: OpenPullHead) => {
    const limit = limits.open(`installation ${pull.repository.installation} gate`, rule);
    return limit.view().readyInMs > 0 ? "later" : await postNeutralGate(parts, pull, limit);
  };
  /** By repository: the heads of open pull requests that have a gate. */
  const gated = new Map<number, ReadonlySet<Sha>>();
  return {
    async pull(pull: OpenPullHead) {
      if (isJudgedByLiveRun(parts, pull)) return "a live run's";
      if (!(await isRequired(pull.repository, pull.base, freshMs))) return "no gate required";
      return await post(pull);
    },
    async mergeGroup(ref: RepositoryRef, head: Sha, number: number) {
      const api = parts.api(ref);
      const pull = await readPullAs(api, number, pullShape(api.repository));
      const own = await parts.repository(ref).ownChecks(pull.head);
      const check = copyResult(own, checkName, pull);
      if (check) await parts.repository(ref).checkOnce({ ...check, head });
      const draft = copyResult(own, gateName, pull);
      if (!draft && isJudgedByLiveRun(parts, pull)) {
        throw passingError("GitHub does not show the unit's gate yet");
      }
      if (!draft && !(await isRequired(ref, pull.base, 0))) return "no gate required";
      const gate = draft ?? unjudgedGateOf(parts, { ...pull, head });
      await parts.repository(ref).checkOnce({ ...gate, head });
      return String(gate.conclusion);
    },
    /** For the pull requests that were open before the rule, or whose webhook was lost. */
    async sweep({ repository: repo, defaultBranch }: RepositoryPlace) {
      const open = (await list(repo))?.filter((pull) => !isJudgedByLiveRun(parts, pull));
      if (!open) return;
      const done = new Set(open.map(({ head }) => head).filter((h) => gated.get(repo.id)?.has(h)));
      gated.set(repo.id, done);
      const due: OpenPullHead[] = [];
      const rest = open.filter(({ head }) => !done.has(head));
      for (const [base, pulls] of Map.groupBy(rest, (pull) => pull.base)) {
        const ageMs = base === defaultBranch ? 0 : sweptMs;
        if (await isRequired(repo, base, ageMs)) due.push(...pulls);
      }
      let posted = 0;
      for (const pull of due) {
        const result = posted < postsPerSweepMax ? await post(pull) : "later";
        if (result === "posted") posted += 1;
        if (result === "posted" || result === "has a gate") done.add(pull.head);
      }
    },
  };
}

/** Null while a long list is paused: a sweep is skipped for each page after the first. */
function makePullLister(parts: GateParts) {
  const skips = new Map<number, number>();
  return async (ref: RepositoryRef): Promise<readonly OpenPullHead[] | null> => {
    const left = skips.get(ref.id) ?? 0;
    skips.set(ref.id, Math.max(0, left - 1));
    if (left > 0) return null;
    try {
      const all = await listPulls(parts.api(ref));
      skips.set(ref.id, Math.floor(all.length / 100));
      return all;
    } catch (error) {
      if (error instanceof OutsideError && error.lasting) skips.set(ref.id, skipsAfterRefusal);
      throw error;
    }
  };
}

function makeIsGateRequired(parts: GateParts) {
  const known = new Map<string, { readonly at: Instant; readonly is: boolean }>();
  return async (ref: RepositoryRef, branch: string, ageMsMax: number): Promise<boolean> => {
    const [key, at] = [`${ref.id} ${branch}`, parts.clock.now()];
    for (const [old, one] of known) if (one.at < at - sweptMs) known.delete(old);
    const found = known.get(key);
    if (found && at - found.at < ageMsMax) return found.is;
    const is = (await parts.repository(ref).rules(branch)).checks.includes(gateName);
    known.set(key, { at, is });
    return is;
  };
}

/** Whether a live run judges this commit or branch, whichever pull request shows it. */
const isJudgedByLiveRun = (
  { runs }: GateParts,
  { repository, head, branch }: OpenPullHead,
): boolean => runs.judges(repository.id, head, branch);

async function postNeutralGate(
  parts: GateParts,
  pull: OpenPullHead,
  limit: Limit,
): Promise<string> {
  let whyNot = "has a gate";
  const isWanted = async (): Promise<boolean> => {
    const isUnits = (await isOnLiveBranch(parts, pull)) || isJudgedByLiveRun(parts, pull);
    if (!isUnits && (await spendAllowance(limit, pull.repository.id))) return true;
    whyNot = isUnits ? "a live run's" : "later";
    return false;
  };
  const repository = parts.repository(pull.repository);
  return (await repository.checkOnce(unjudgedGateOf(parts, pull), isWanted)) ? "posted" : whyNot;
}

/** A run may not know its own branch's head yet: its push is unrecorded, or it was a person's. */
async function isOnLiveBranch(
  parts: GateParts,
  { repository, head }: OpenPullHead,
): Promise<boolean> {
  const starts = new Set(parts.runs.live(repository.id).map(({ branchStart }) => branchStart));
  const refs = await Promise.all(
    [...starts].map((start) =>
      parts.api(repository).want({
        route: "GET /repos/{owner}/{repo}/git/matching-refs/{ref}",
        doing: "reading Quorum's branches",
        parameters: { ref: `heads/${start}` },
        shape: z.array(answers.reference.extend({ ref: z.string() })),
      }),
    ),
  );
  return refs
    .flat()
    .filter(({ object }) => object.sha === head)
    .some(({ ref }) => parts.runs.judges(repository.id, head, ref.slice("refs/heads/".length)));
}

function unjudgedGateOf(
  { runs }: GateParts,
  { repository, head, branch }: OpenPullHead,
): CheckDraft {
  const run = runOfBranch(repository.id, branch ?? "");
  const isOurs = run && runs.runsOf(repository.id, issueOf(run)).some(({ id }) => id === run);
  const verdict = isOurs
    ? { ...unjudgedGates.unverified, externalId: gateCheckId(run, "over", head) }
    : { ...unjudgedGates.foreign, externalId: gateIds.neutral };
  return { head, name: gateName, status: "completed", ...verdict };
}

const conclusions = ["success", "failure", "action_required", "neutral", "cancelled"] as const;

/** What a run's check of this name said on the pull request's head; null if there is none. */
function copyResult(
  own: readonly answers.CheckRun[],
  name: string,
  pull: OpenPullHead,
): CheckDraft | null {
  const found = own.find((one) => one.name === name && runOfCheck(one.external_id ?? ""));
  const conclusion = conclusions.find((one) => one === found?.conclusion);
  if (!found || !conclusion) return null;
  const what = name === gateName ? "The gate" : "The check";
  const from = `${what}'s result on ${pull.head}. Quorum did not verify the merge group itself.`;
  const summary = `${from}\n\n${found.output?.summary ?? ""}`;
  const words = { title: found.output?.title ?? name, summary };
  return {
    head: pull.head,
    name,
    externalId: gateIds.group,
    status: "completed",
    conclusion,
    ...words,
  };
}

const pullShape = (repository: RepositoryRef) =>
  z
    .object({ head: answers.side, base: answers.side.extend({ sha: z.string() }) })
    .transform(({ head, base }): OpenPullHead => {
      const branch = head.repo?.id === repository.id ? head.ref : null;
      return { repository, head: head.sha, branch, base: base.ref };
    });

const listPulls = (api: Api): Promise<readonly OpenPullHead[]> =>
  api.list({
    route: "GET /repos/{owner}/{repo}/pulls",
    doing: "listing the open pull requests",
    parameters: { state: "open" },
    shape: z.array(pullShape(api.repository)),
  });

// GitHub creates a check suite for Quorum on every push, where it would stay queued.

interface SuiteParts extends GateParts {
  readonly appId: number;
  readonly log: Log;
}

const dayMs = 24 * 3_600_000;
/** Enough for the pushes that came before the preference took effect. */
const completionsPerDay = 20;

/** Only a check run completes a suite. Its name is not the gate's, so it opens nothing. */
const nothingToCheck = {
  ...suiteCheck,
  status: "completed",
  conclusion: "neutral",
  title: "Nothing to report",
  summary: "This completes the check suite that GitHub created for Quorum. It judges nothing.",
} as const;

/**
 * @returns what to do about a suite that GitHub created; its result is for the log. A repository
 * costs at most 21 writes a day, even if GitHub refuses the preference. Throws OutsideError.
 */
export function makeSuiteCompleter(
  parts: SuiteParts,
): (ref: RepositoryRef, head: Sha) => Promise<string> {
  const days = new Map<number, { readonly until: Instant; left: number }>();
  const turns = openKeyedLock();
  return (ref, head) =>
    turns(String(ref.id), async () => {
      let day = days.get(ref.id);
      if (!day || day.until <= parts.clock.now()) {
        await turnOffAutomaticSuites(parts, ref);
        day = { until: parts.clock.now() + dayMs, left: completionsPerDay };
        days.set(ref.id, day);
      }
      if (day.left === 0) return "left queued";
      await parts.repository(ref).checkOnce({ head, ...nothingToCheck });
      day.left -= 1;
      return "completed";
    });
}

/** Source: GitHub docs, "Update repository preferences for check suites". */
async function turnOffAutomaticSuites(parts: SuiteParts, ref: RepositoryRef): Promise<void> {
  try {
    await parts.api(ref).want({
      route: "PATCH /repos/{owner}/{repo}/check-suites/preferences",
      phase: "talk",
      doing: "turning off automatic check suites",
      parameters: { auto_trigger_checks: [{ app_id: parts.appId, setting: false }] },
      shape: answers.anything,
    });
  } catch (error) {
    if (!(error instanceof OutsideError) || !error.lasting) throw error;
    const remedy =
      `an administrator can set auto_trigger_checks to false for the app ${parts.appId} with ` +
      `PATCH /repos/${ref.owner}/${ref.name}/check-suites/preferences`;
    const fields = { repository: ref.id, because: error.message, remedy };
    parts.log.warn(fields, "automatic check suites stay on");
  }
}
