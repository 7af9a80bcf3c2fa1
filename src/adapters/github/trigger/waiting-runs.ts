// Looks after the runs that wait for blockers, and lets each begin on the base as it is by then.
// Quorum gets no webhook about relationships, so it reads them at other events and in each sweep.
import { isDeepStrictEqual } from "node:util";
import { isTrivialEdit } from "../../../core/brief/issue.ts";
import type { RunId } from "../../../core/run/names.ts";
import type { Started } from "../../../core/run/started.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import type { BlockerWait } from "../../../features/blockers/model.ts";
import { lateBlockersText } from "../../../features/blockers/report.ts";
import { atLeast } from "../api/user-access.ts";
import type { LiveRun } from "../runs-port.ts";
import type { RepositoryPlace, WebhookPayload } from "../webhook/payload.ts";
import { openBlockers } from "./blockers.ts";
import { rereadIssue } from "./edited-issue.ts";
import * as refusals from "./refusal-texts.ts";
import type { CommentOutcome } from "./reply.ts";
import { endWait, readRunTarget, readWork, type TriggerContext } from "./start.ts";

export const mayEndWait =
  ({ action, ref, issue }: WebhookPayload) =>
  (run: LiveRun): boolean =>
    ["closed", "reopened", "deleted", "transferred"].includes(action ?? "") ||
    ref === `refs/heads/${run.base}` ||
    issue?.number === run.issue;

interface Options {
  readonly isConcerned?: (run: LiveRun) => boolean;
  /** For a job of the Action, after which the next may be hours away. */
  readonly retry?: (step: () => Promise<void>) => Promise<void>;
}

/** Never throws: what fails is logged, and read again the next time. */
export async function followBlockers(
  context: TriggerContext,
  place: RepositoryPlace,
  log: Log,
  { isConcerned = () => true, retry = (step) => step() }: Options = {},
): Promise<void> {
  const [{ runs, clock, ended }, { repository }] = [context, place];
  const waiting = runs.live(repository.id).filter((one) => one.isWaiting && isConcerned(one));
  if (waiting.length === 0) return;
  context.replying?.();
  const reader = openBlockers(context, repository);

  async function follow(id: RunId): Promise<void> {
    const run = await retryUntilLoaded(() => runs.read(id));
    if (run?.phase.kind !== "waiting" || !run.started.wait || ended?.aborted) return;
    const { wait, issue, base } = run.started;
    const head = (await context.repository(repository).head(base.branch)) ?? base.head;
    const blockers = await reader.read(issue.number, head, wait);
    const refusal = blockers.length > 0 ? null : await beginWork(context, place, run.started, wait);
    if (blockers.length === 0 && refusal === null) return;
    if (isDeepStrictEqual([blockers, refusal], [wait.blockers, wait.refusal ?? null])) return;
    const found = { blockers, ...(refusal && { refusal }) };
    await runs.tell(id, { kind: "blockersRead", at: clock.now(), found });
  }

  for (const { id, issue } of waiting) {
    const step = () => context.turns(`${repository.id}/${issue}`, () => follow(id));
    await retry(step).catch((error: unknown) => {
      if (!ended?.aborted) log.warn({ run: id, because: causeOf(error) }, "blockers not read");
    });
  }
}

/**
 * Checks the request like a new one. Of what was written since, only the words of people with write
 * access count. @returns why the work cannot begin; null if it has.
 */
async function beginWork(
  context: TriggerContext,
  place: RepositoryPlace,
  { run, by: sender, at, mode, issue: labelled }: Started,
  { author, labels, parts }: BlockerWait,
): Promise<string | null> {
  const { repository } = place;
  const isBot = sender.login.endsWith("[bot]");
  if (!isBot && !atLeast(await context.permission(repository, sender), "write"))
    return refusals.notAllowed(sender.login);
  const now = await context.issue(repository, labelled.number);
  const { backlog } = context.repository(repository);
  const trusted = await backlog?.readPart({ issue: labelled, needs: [] }, at);
  if (!now || !trusted?.ok) return refusals.closedIssue();
  const issue = { ...trusted.value, id: now.id, author, labels, open: true, isPull: false };
  const wish = { place, issue, sender, mode, at };
  const base = await readRunTarget(context, wish);
  if (!base.ok) return base.error;
  const discussion = () => Promise.resolve(trusted.value.comments ?? []);
  const work = await readWork({ ...context, discussion }, wish, run, base.value);
  if (!work.ok) return work.error;
  const { target, read } = work.value;
  // Triage access is enough to add a sub-issue.
  const hasNewPart = read.backlog?.issues.some((one) => !parts.includes(one.issue.number));
  const asked = { ...wish, mode: hasNewPart ? "plan" : work.value.mode };
  const begun = await endWait(context, asked, run, target, read);
  if (!begun.ok) return begun.error;
  if (!isTrivialEdit(issue, now))
    await rereadIssue(context, run, { place, issue, at: new Date(0).toISOString() }, false);
  return null;
}

/** Why a plan cannot be approved whose issue got a blocker after the label; else null. */
export async function findLateBlockers(
  context: TriggerContext,
  { place, issue }: CommentOutcome,
  id: RunId,
) {
  const run = await retryUntilLoaded(() => context.runs.read(id));
  if (run?.phase.kind !== "approval" || issue.isPull) return null;
  const { parent, confirmation, base } = run.started;
  if (parent || confirmation) return null;
  const wait = await openBlockers(context, place.repository).findWait(issue, base.head);
  return wait && lateBlockersText(wait.blockers);
}
