// Handles one webhook delivery: parses it, acts on it and logs the result.
import { z } from "zod";
import { digest, unreachable, type Sha } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import type { Log } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import type { OwnChecks } from "../repository/ci-and-own-checks.ts";
import { pullNowShape } from "../repository/pull-record.ts";
import { haltingOnBug, type Deed } from "../trigger/bugs.ts";
import { handleButton, handleComment } from "../trigger/command.ts";
import { handleIssueEdit } from "../trigger/edited-issue.ts";
import { declineDescription } from "../trigger/misplaced-requests.ts";
import type { NeutralGates } from "../trigger/neutral-gate.ts";
import type { PullChecks } from "../trigger/pull-checks-and-forks.ts";
import { handleLabel, type TriggerContext } from "../trigger/start.ts";
import { handleHalt } from "../trigger/stop.ts";
import { handleTicks } from "../trigger/ticks.ts";
import { followBlockers, mayEndWait } from "../trigger/waiting-runs.ts";
import { readWebhook } from "./parse.ts";
import {
  isFromBot,
  parsePayload,
  repositoryOf,
  type OpenPullHead,
  type OwnApp,
  type WebhookEvent,
  type WebhookOutcome,
  type WebhookPayload,
} from "./payload.ts";

interface HandlerParts {
  readonly context: TriggerContext;
  readonly log: Log;
  readonly gates: NeutralGates;
  readonly checks: Pick<PullChecks, "follow">;
  ownChecks(ref: RepositoryRef): OwnChecks;
  /** GitHub created a check suite for the app. @returns what came of it, for the log. */
  suite(ref: RepositoryRef, head: Sha): Promise<string>;
  /** Checks the settings if the pull request changes them. @returns the same. */
  settings(pull: OpenPullHead, number: number): Promise<string>;
  own(): OwnApp;
  /** Makes `own` know the app's login. Throws OutsideError. */
  identify?(): Promise<unknown>;
  /** Why the outcome is not to be acted on, for the log; null if it is. Throws OutsideError. */
  excuse?(outcome: WebhookOutcome, context: TriggerContext): Promise<string | null>;
  /** Records a repository's current name and installation. */
  learn(ref: RepositoryRef): void;
  /** Only writes are left of a delivery, which may wait long for the write limit. */
  replying?(delivery: string): void;
  /** The delivery is done only after this. */
  keep(delivery: string, effect: Promise<void>): void;
  /** The app was installed, removed, suspended or unsuspended. */
  installation(id: number, gone: boolean): void;
  /** A repository was renamed, transferred, archived or edited. */
  changed?(repositoryId: number): Promise<void>;
}

/** @returns the handler; it rejects with OutsideError when the delivery has to be handled again. */
export function makeWebhookHandler(parts: HandlerParts): (event: WebhookEvent) => Promise<void> {
  const unsent = new Map<number, string>();
  const handle = async (event: WebhookEvent, payload: WebhookPayload): Promise<void> => {
    const repository = repositoryOf(payload);
    if (repository) parts.learn(repository);
    if (repository && event.name === "repository") await parts.changed?.(repository.id);
    const opened = payload.action === "opened" ? payload.issue : undefined;
    if ((payload.comment ?? payload.review ?? opened)?.body?.includes("@"))
      await parts.identify?.();
    const outcome = readWebhook(event.name, payload, parts.own(), parts.context.labels);
    const context = contextOf(parts, event.delivery);
    const excuse = await parts.excuse?.(outcome, context);
    const result = excuse ?? (await actOnOutcome({ ...parts, context }, outcome, event, unsent));
    const pull = event.name === "pull_request" && pullEventShape.safeParse(event.payload).data;
    if (pull && repository) {
      const place = { repository, defaultBranch: pull.repository.default_branch };
      await tryToPostCheck({ ...parts, context }, () =>
        parts.checks.follow(place, pull.pull_request),
      );
    }
    const defaultBranch = payload.repository?.default_branch;
    if (repository && defaultBranch && !excuse)
      await followBlockers(context, { repository, defaultBranch }, parts.log, {
        isConcerned: mayEndWait(payload),
      });
    const fields = { delivery: event.delivery, event: event.name, outcome: outcome.kind, result };
    if (outcome.kind === "ignored") parts.log.debug(fields, "webhook handled");
    else parts.log.info(fields, "webhook handled");
  };
  return async (event) => {
    const payload = parsePayload(event.payload);
    await haltingOnBug(parts.context, deedIn(payload), () => handle(event, payload));
  };
}

function deedIn(payload: WebhookPayload): Deed | null {
  const [repository, { sender }] = [repositoryOf(payload), payload];
  const number = (payload.pull_request ?? payload.issue)?.number;
  if (!repository || !number || sender?.id === undefined || isFromBot(payload)) return null;
  return { repository, number, sender: { id: sender.id, login: sender.login } };
}

/** Whatever a handler wakes, the delivery outlasts the polls. */
function contextOf(parts: HandlerParts, delivery: string): TriggerContext {
  const { runs } = parts.context;
  return {
    ...parts.context,
    runs: { ...runs, wake: (where) => parts.keep(delivery, runs.hear(where)) },
    replying: () => parts.replying?.(delivery),
  };
}

/** These may start or end a check, also when Quorum itself has caused them. */
const pullEventShape = z.object({
  action: z.enum([
    "opened",
    "reopened",
    "synchronize",
    "ready_for_review",
    "edited",
    "labeled",
    "closed",
  ]),
  pull_request: pullNowShape,
  repository: z.object({ default_branch: z.string() }),
});

/**
 * A backlog watches its issues like its final pull request. Whoever asks for the status may have
 * done what no webhook tells, such as adding a sub-issue or resolving a thread.
 */
function wakeWatchers({ runs }: TriggerContext, outcome: WebhookOutcome): void {
  const asksStatus = outcome.kind === "comment" && /^\s*\S+ status\s*$/iu.test(outcome.body);
  if (outcome.kind === "halt" || outcome.kind === "edited" || asksStatus)
    runs.wake({ repositoryId: outcome.place.repository.id, pull: outcome.issue.number });
  if (outcome.kind === "wake" && outcome.where.issue)
    runs.wake({ repositoryId: outcome.where.repositoryId, pull: outcome.where.issue });
}

async function actOnOutcome(
  parts: HandlerParts,
  outcome: WebhookOutcome,
  event: WebhookEvent,
  unsent: Map<number, string>,
): Promise<string> {
  const { context } = parts;
  wakeWatchers(context, outcome);
  switch (outcome.kind) {
    case "ignored":
      return outcome.why;
    case "trigger":
      return await handleLabel(context, outcome);
    case "comment":
      if (outcome.review) context.runs.wake(outcome.review);
      return await handleComment(context, outcome, unsent);
    case "mentioned":
      return await declineDescription(context, outcome);
    case "edited":
      return await handleIssueEdit(context, outcome);
    case "ticked":
      return await handleTicks(context, outcome);
    case "halt":
      return await handleHalt(context, outcome);
    case "wake": {
      context.runs.wake(outcome.where);
      const { pull, where } = outcome;
      if (!pull) return "woken";
      const gate = await tryToPostCheck(parts, () => parts.gates.pull(pull));
      const settings = await tryToPostCheck(parts, () => parts.settings(pull, where.pull ?? 0));
      return `woken; ${gate}; ${settings}`;
    }
    case "pressed": {
      const key = `check:${digest(JSON.stringify(event.payload))}`;
      return await handleButton(context, parts.ownChecks(outcome.place.repository), outcome, key);
    }
    case "suite":
      return await tryToPostCheck(parts, () => parts.suite(outcome.repository, outcome.head));
    case "mergeGroup": {
      const { repository, head, pull } = outcome;
      return await tryToPostCheck(parts, () => parts.gates.mergeGroup(repository, head, pull));
    }
    case "installation":
      parts.installation(outcome.installation, outcome.gone);
      return outcome.gone ? "gone" : "there";
    default:
      return unreachable(outcome);
  }
}

/** Posts a check that no run owns. A refusal makes no dead letter, as every push would add one. */
async function tryToPostCheck<T>(parts: HandlerParts, job: () => Promise<T>): Promise<T | string> {
  parts.context.replying?.();
  try {
    return await job();
  } catch (error) {
    if (!(error instanceof OutsideError) || !error.lasting) throw error;
    parts.log.warn({ because: error.message }, "check not posted");
    return "refused by GitHub";
  }
}
