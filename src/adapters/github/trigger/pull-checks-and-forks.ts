// Decides which commits of pull requests are checked, also those of forks. Webhooks and lists are
// only hints: each decision reads the pull request again, so a lost, late or repeated event changes
// nothing.
import { hash } from "node:crypto";
import { quoteWord } from "../../../core/command/replies.ts";
import { resolveSettings } from "../../../core/config/account-presets.ts";
import { settingsPaths } from "../../../core/config/file.ts";
import { projectHolding, settingsFor } from "../../../core/config/monorepo-projects.ts";
import { no, ok, type Instant, type Result, type Sha } from "../../../core/kernel.ts";
import {
  checkName,
  gateCheckId,
  isOwnBranch,
  isVote,
  runId,
  type RunId,
} from "../../../core/run/names.ts";
import { journalFormat, type Actor, type Started } from "../../../core/run/started.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { passingError, type CheckDraft } from "../../../engine/ports.ts";
import type { CheckedPull } from "../../../features/check/model.ts";
import { readMaterial } from "../../../features/linked-material/engine.ts";
import { atLeast } from "../api/user-access.ts";
import type { OwnChecks } from "../repository/ci-and-own-checks.ts";
import { listRecentPulls, readPullNow, type PullNow } from "../repository/pull-record.ts";
import { readSmallFiles } from "../repository/tree.ts";
import { checkLabel, type RepositoryPlace } from "../webhook/payload.ts";
import { redeliveryReachMs } from "../webhook/redeliver.ts";
import type { RunTarget } from "./choose-base-branch.ts";
import * as refusals from "./refusal-texts.ts";
import { limitRefusal } from "./run-limits-and-duplicates.ts";
import { readBase, runSuffixOf, type TriggerContext } from "./start.ts";

/** On whose authority a commit is checked, or why it is not. */
type Mandate = { readonly by: Actor } & Pick<CheckedPull, "isCommanded" | "refusal">;

interface CheckCommand {
  readonly place: RepositoryPlace;
  readonly number: number;
  /** Has write access. */
  readonly sender: Actor;
  /** The same for every delivery of the command. */
  readonly key: string;
  /** The commit whose button was used, or when the comment was written. */
  readonly seen: Sha | Instant;
}

/**
 * Carries out `/quorum check`. Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log; `error` is what to tell the person.
 */
export function requestCheck(context: TriggerContext, command: CheckCommand) {
  const { place, number, sender, key, seen } = command;
  const { id } = place.repository;
  return context.turns(`${id}/${number}`, async (): Promise<Result<string, string>> => {
    const runs = context.runs.runsOf(id, number);
    if (runs.some((one) => one.id.endsWith(runSuffixOf(key)))) return ok("exists");
    const pull = await readPullNow(context.api(place.repository), number);
    if (pull.state !== "open") return no("This pull request is closed, so nothing was checked.");
    const isUnseen =
      typeof seen === "string" ? seen !== pull.head : pull.branch === null && pull.pushedAt > seen;
    if (isUnseen) return no(pushedSinceText);
    const last = await readLastCheck(context, place, number);
    const isWorking = last?.phase.kind === "checking" && last.retries.size === 0;
    if (isWorking && isOfHead(last.started.run, pull)) return ok("exists");
    return await startCheck(context, place, pull, { by: sender, isCommanded: true }, key);
  });
}

const pushedSinceText =
  "Nothing was checked, because there has been a push since. Look at the newest commit, then " +
  "comment `/quorum check`.";

export async function readLastCheck(
  { runs }: TriggerContext,
  place: RepositoryPlace,
  number: number,
) {
  const [newest] = runs.runsOf(place.repository.id, number);
  return newest ? await retryUntilLoaded(() => runs.read(newest.id)) : null;
}

/** Both methods throw OutsideError when they have to be tried again. */
export type PullChecks = ReturnType<typeof makePullChecks>;

/** How long a pull request may show its head from before a push. */
const lagMs = 60_000;

/** @param prepare makes a pull request's earlier runs readable; false leaves it to a sweep. */
export function makePullChecks(
  context: TriggerContext,
  prepare: (place: RepositoryPlace, number: number) => Promise<boolean>,
  checksOf: (ref: RepositoryPlace["repository"]) => OwnChecks,
) {
  const isCovered = makeCoverage(context);

  /** A check run belongs to a commit, and anybody can open another pull request with it. */
  async function isJudgedElsewhere({ repository }: RepositoryPlace, { number, head }: PullNow) {
    const own = context.runs
      .runsOf(repository.id, number)
      .map(({ id }) => gateCheckId(id, "check", head));
    const shown = await checksOf(repository).ownChecks(head);
    return shown.some((one) => one.name === checkName && !own.includes(one.external_id ?? ""));
  }

  const update = async (place: RepositoryPlace, number: number, hint?: PullNow): Promise<void> => {
    if (!(await prepare(place, number))) return;
    await context.turns(`${place.repository.id}/${number}`, async () => {
      const pull = await readPullNow(context.api(place.repository), number);
      const isBehind = hint && pull.head !== hint.head && pull.updatedAt <= hint.updatedAt;
      if (isBehind && context.clock.now() < hint.updatedAt + lagMs) {
        throw passingError(`GitHub still shows an older #${number}.`);
      }
      const last = await readLastCheck(context, place, number);
      const isCurrent =
        last && last.features.check?.result !== null && isOfHead(last.started.run, pull);
      if (isCurrent && pull.state === "open") return;
      // A check that was stopped stays so, or the next commit would inherit its command.
      if (last?.phase.kind !== "stopped" || pull.state !== "open") await endCheck(context, last);
      if (pull.state !== "open") return;
      const mandate = await findMandate(context, place, pull, last, await isCovered(place, pull));
      if (!mandate || (mandate.refusal && (await isJudgedElsewhere(place, pull)))) return;
      const started = await startCheck(context, place, pull, mandate, last?.started.run ?? "");
      if (!started.ok)
        await checksOf(place.repository).checkOnce(notStartedCheck(pull, started.error));
    });
  };

  const follow = async (place: RepositoryPlace, hint: PullNow): Promise<void> => {
    const hasRuns = context.runs.runsOf(place.repository.id, hint.number).length > 0;
    if (hasRuns || checkLabelOf(hint) || (await isCovered(place, hint))) {
      await update(place, hint.number, hint);
    }
  };

  return {
    /** Ends the check of an outdated commit, and starts the one that is due. */
    follow,
    /** The same for the pull requests that changed lately, and those that are being checked. */
    async sweep(place: RepositoryPlace) {
      const { runs, clock } = context;
      const open = await listRecentPulls(context.api(place.repository));
      // One that cannot be read must not keep the others from being checked.
      const failures: unknown[] = [];
      const keep = (error: unknown) => failures.push(error);
      for (const { id, issue, isCheck } of runs.live(place.repository.id)) {
        if (isCheck && !isVote(id) && !open.some(({ number }) => number === issue))
          await update(place, issue).catch(keep);
      }
      for (const pull of open.filter(
        ({ updatedAt }) => updatedAt > clock.now() - redeliveryReachMs,
      )) {
        const [newest] = runs.runsOf(place.repository.id, pull.number);
        if (!newest || !isOfHead(newest.id, pull)) await follow(place, pull).catch(keep);
      }
      if (failures.length > 0) throw failures[0];
    },
  };
}

/**
 * Tells why a check did not start. Otherwise a required check would stay pending without a word.
 */
const notStartedCheck = ({ head }: PullNow, summary: string): CheckDraft => ({
  head,
  name: checkName,
  externalId: `not started ${head}`,
  status: "completed",
  conclusion: "action_required",
  title: "Not checked",
  summary,
});

const checkLabelOf = ({ labels }: PullNow) =>
  labels.find((one) => one.toLowerCase() === checkLabel);

/** A run's name begins with this, so that a sweep need not read the journals of ended runs. */
const nameOfHead = ({ head, base }: PullNow): string =>
  hash("sha256", `${head} ${base}`).slice(0, 8);

const isOfHead = (id: RunId, pull: PullNow): boolean => id.includes(`-${nameOfHead(pull)}`);

/** Anybody can open pull requests, so the setting is remembered instead of read for each. */
const settingKeptMs = 300_000;

/** @returns whether `pulls.check` applies to a pull request. */
function makeCoverage(context: TriggerContext) {
  const known = new Map<number, { readonly until: Instant; readonly isOn: boolean }>();
  return async ({ repository: ref }: RepositoryPlace, pull: PullNow): Promise<boolean> => {
    if (pull.isDraft || pull.state !== "open") return false;
    const [repository, now] = [context.repository(ref), context.clock.now()];
    if ((known.get(ref.id)?.until ?? 0) <= now) {
      const source = { phase: "read", parameters: {} } as const;
      const files = await readSmallFiles(context.api(ref), settingsPaths, source);
      const settings = await resolveSettings(files, repository.sharedFiles);
      const isOn = settings.ok && settings.value.config.pulls?.check === true;
      known.set(ref.id, { until: now + settingKeptMs, isOn });
    }
    if (!known.get(ref.id)?.isOn) return false;
    // A unit is checked as part of its run's final pull request, unless a rule demands more.
    if (!isOwnBranch(pull.base)) return true;
    return (await repository.rules(pull.base)).checks.includes(checkName);
  };
}

/** Null if nobody asked for a check. Whoever did must still have write access. */
async function findMandate(
  context: TriggerContext,
  { repository }: RepositoryPlace,
  pull: PullNow,
  last: Run | null,
  isCovered: boolean,
): Promise<Mandate | null> {
  const label = checkLabelOf(pull);
  const labeller = label && (await context.labeller(repository, pull.number, label));
  const all: Mandate[] = [];
  if (last?.started.check?.isCommanded && last.phase.kind !== "stopped")
    all.push({ by: last.started.by, isCommanded: true });
  if (labeller) all.push({ by: labeller });
  if (isCovered && pull.author) all.push({ by: pull.author });
  const [first] = all;
  if (!first) return null;
  for (const one of pull.branch === null ? [] : all) {
    // Anybody can open a pull request from an existing branch, so a person needs write access. An
    // app can do so only where it was installed.
    const isApp = one.by === pull.author && one.by.login.endsWith("[bot]");
    if (isApp || atLeast(await context.permission(repository, one.by), "write")) return one;
  }
  // An outdated result is always replaced. Other refusals count against the reply limit, so that
  // strangers cannot keep Quorum writing.
  if (!last || last.started.check?.refusal) {
    const allowed = await context.replyLimit(repository, pull.number, pull.head, "", "check");
    if (allowed === null) return null;
  }
  const refusal =
    pull.branch === null
      ? "each commit from a fork is checked only on a maintainer's command"
      : `${quoteWord(first.by.login)} has no write access, which a check needs`;
  return { ...first, refusal };
}

async function endCheck({ runs, clock }: TriggerContext, run: Run | null): Promise<void> {
  if (run === null || isOver(run)) return;
  await runs.tell(run.started.run, { kind: "checked", at: clock.now(), result: null });
}

/** The settings are those of the default branch, whatever the pull request says. */
async function startCheck(
  context: TriggerContext,
  place: RepositoryPlace,
  pull: PullNow,
  { by, ...mandate }: Mandate,
  cause: string,
): Promise<Result<string, string>> {
  const { runs, clock } = context;
  const refuse = (words: string) => no(words.replaceAll("/quorum run", "/quorum check"));
  if ((await runs.hasRoom?.()) === false) return refuse(refusals.noRoom());
  const repository = context.repository(place.repository);
  const main = await readBase(repository, place.defaultBranch);
  if (!main.ok) return refuse(main.error);
  const { number, title, body, head, branch, author } = pull;
  const target = await repository.head(pull.base);
  if (target === null) return refuse(refusals.noBranch(pull.base));
  const { base, paths, isCut } = await repository.compare(target, head);
  const issue = { number, title, body };
  const sources = mandate.refusal ? undefined : repository.sources;
  const material = await readMaterial(issue, sources, { author, until: clock.now() });
  const wish = { place, sender: by };
  const started = await startJudging(context, wish, main.value, isCut ? [] : paths, async () => {
    const last = await readLastCheck(context, place, number);
    await endCheck(context, last);
    // If the last check ended without a result, the probes that it inherited are passed on.
    const probes = last?.features.check?.result?.probes ?? last?.started.check?.probes ?? [];
    return {
      run: runId(place.repository, number, nameOfHead(pull) + runSuffixOf(cause)),
      check: { head, branch, ...mandate, ...(probes.length > 0 && { probes }) },
      issue,
      ...material,
      base: { branch: pull.base, head: base },
    };
  });
  return started.ok ? started : refuse(started.error);
}

/**
 * Starts a check or a vote within the repository's limits, for the project that holds the paths.
 * @param paths none where they are not all known, because the rest may be of another project.
 * @param replace ends the run before it, and returns what the new one is about.
 */
export function startJudging(
  context: TriggerContext,
  wish: Pick<CheckCommand, "place" | "sender">,
  main: Pick<RunTarget, "config" | "tree">,
  paths: readonly string[],
  replace: () => Promise<Pick<Started, "run" | "check" | "issue" | "material" | "base">>,
): Promise<Result<string, string>> {
  const [{ runs, clock }, { repository }] = [context, wish.place];
  const project = projectHolding(main.config, main.tree, paths);
  const config = settingsFor(main.config, project);
  return context.turns(`starts ${repository.id}`, async () => {
    const limit = await retryUntilLoaded(() => limitRefusal(context, config, wish));
    if (limit !== null) return no(limit);
    const subject = await replace();
    const started = await runs.start({
      kind: "started",
      format: journalFormat,
      at: clock.now(),
      repository,
      ...subject,
      by: wish.sender,
      ...(project && { project }),
      config,
      mode: "auto",
      ciRoute: "none",
      ...(await retryUntilLoaded(() => runs.terms(config))),
    });
    return ok(started);
  });
}
