// Keeps the App from acting in a repository while jobs of the Action may, and from repeating them.
import pLimit from "p-limit";
import { startsRunIn } from "../../../core/command/parse.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import { isOwnBranch, type RepositoryRef } from "../../../core/run/names.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { causeOf } from "../../../engine/log.ts";
import { ifLasting, OutsideError, passingError } from "../../../engine/ports.ts";
import { journalRef } from "../action/journal-ref.ts";
import { readRefs } from "../repository/git-push.ts";
import { Denied } from "../api/errors.ts";
import { atLeast } from "../api/user-access.ts";
import { gitUrl } from "../repository/git-protocol.ts";
import { addressesQuorum } from "../trigger/message.ts";
import { postReply } from "../trigger/reply.ts";
import type { TriggerContext } from "../trigger/start.ts";
import { commitUsesAction, treeUsesAction } from "../trigger/workflow-filters.ts";
import {
  commentNumber,
  labelKey,
  type RepositoryPlace,
  type WebhookOutcome,
} from "../webhook/payload.ts";
import { mebibyte } from "./import.ts";
import { isHandledByTakeover, readTakeoverRecord, writeTakeoverRecord } from "./record.ts";
import {
  openRef,
  startCatchUp,
  takeOver,
  type TakeoverContext,
  type TakeoverMemory,
  type TakeoverParts,
} from "./takeover.ts";

export interface Takeovers {
  /**
   * Why the App does not act on a webhook, for the log; null if it does. Throws OutsideError
   * when the delivery has to wait.
   */
  readonly excuse: (outcome: WebhookOutcome, context: TriggerContext) => Promise<string | null>;
  /** Takes the repository over if that is due. Never throws. @returns whether the App may act. */
  sweep(place: RepositoryPlace): Promise<boolean>;
  /** Whether a job or the takeover has the label that was added then. @param key its `labelKey`. */
  seen(repository: number, key: string, at: Instant): boolean;
  /** Starts nothing new; resolves when the steps in progress are finished. */
  stop(): Promise<void>;
}

export const noTakeovers: Takeovers = {
  excuse: () => Promise.resolve(null),
  sweep: () => Promise.resolve(true),
  seen: () => false,
  stop: () => Promise.resolve(),
};

type PersonRequest = Extract<WebhookOutcome, { readonly kind: "trigger" | "comment" | "halt" }>;

/** Added to a delivery's wait, so that it comes back after the import rather than during it. */
const importMs = 5000;

export function makeTakeovers(parts: TakeoverParts): Takeovers {
  const { home, context } = parts;
  const { runs, clock } = context;
  const { settle, attempt, stop, all } = makeSettler(parts);

  /** Null when the App may act; otherwise why it never will. */
  const refusal = async (place: RepositoryPlace, need: WorkflowSearch): Promise<string | null> => {
    const standing = await settle(place, need);
    if (standing.kind !== "waiting") return standing.kind === "refused" ? standing.because : null;
    throw new OutsideError("The App waits for the workflow's last job to end.", {
      outcome: "none",
      retryAfterMs: standing.until - clock.now() + importMs,
    });
  };

  const excuse = async (
    request: PersonRequest,
    replying: TriggerContext,
  ): Promise<string | null> => {
    const { place, issue } = request;
    const { id } = place.repository;
    const before = readTakeoverRecord(home.store, id);
    const isOpen = runs.runsOf(id, issue.number).some(({ standing }) => standing !== "over");
    // A stop for a run of the App never waits for Git.
    if (isOpen && (before?.step !== "claiming" || before.ownIssues.includes(issue.number))) {
      void attempt(place, "workflows");
    } else {
      const because = await refusal(place, startsRun(request) ? "tree" : "workflows");
      if (because !== null && !isOpen) return await refuseRequest(replying, request, because);
    }
    const record = readTakeoverRecord(home.store, id);
    if (!record || request.kind === "halt" || record.ownIssues.includes(issue.number)) return null;
    const key =
      request.kind === "comment"
        ? `comment:${id}:${commentNumber(request)}`
        : labelKey(id, issue.id, request.label);
    return isHandledByTakeover(record, key, Date.parse(request.at))
      ? "handled before the takeover"
      : null;
  };

  return {
    async excuse(outcome, replying) {
      if (isRequest(outcome)) return await excuse(outcome, replying);
      const pull = outcome.kind === "wake" ? outcome.pull : undefined;
      if (!pull || !isOwnBranch(pull.branch ?? "")) return null;
      // The pull request of a job's run must not get a neutral gate.
      const { repository, head, branch } = pull;
      if (runs.judges(repository.id, head, branch)) return null;
      return (await hasUnimportedJournal(parts, repository, all.get(repository.id)))
        ? "left to the sweep"
        : null;
    },
    async sweep(place) {
      const { id } = place.repository;
      const hasRuns = runs.live(id).length > 0;
      const standing = await attempt(place, hasRuns ? "workflows" : "journal");
      if (standing?.kind === "denied") {
        parts.log.warn(
          { what: `repository ${id}`, because: standing.because },
          "sweep interrupted",
        );
      }
      return standing?.kind === "free";
    },
    seen(repository, key, at) {
      const record = readTakeoverRecord(home.store, repository);
      return record !== null && isHandledByTakeover(record, key, at);
    },
    stop,
  };
}

/** Inspects a repository once at a time, and again when a job's lease has run out. */
function makeSettler(parts: TakeoverParts) {
  const { context, log } = parts;
  const all = new Map<number, InspectionMemory & { cancel?: () => void }>();
  const [turns, inTurn, active] = [openKeyedLock(), pLimit(1), new Set<Promise<unknown>>()];
  let isOver = false;

  const settle = (place: RepositoryPlace, need: WorkflowSearch): Promise<Standing> => {
    const { id } = place.repository;
    const known = all.get(id) ?? {};
    all.set(id, known);
    const job = turns(String(id), async () => {
      if (isOver) throw passingError("The App is stopping.");
      const standing = await inspectRepository(
        { ...parts, place, known, inTurn, isOver: () => isOver },
        need,
      );
      known.cancel?.();
      if (standing.kind === "waiting" && !isOver) {
        known.cancel = context.clock.at(standing.until, () => void attempt(place, "journal"));
      }
      return standing;
    }).finally(() => active.delete(job));
    active.add(job);
    return job;
  };
  const attempt = (place: RepositoryPlace, need: WorkflowSearch): Promise<Standing | null> =>
    settle(place, need).catch((error: unknown) => {
      const fields = { repository: place.repository.id, because: causeOf(error) };
      if (!isOver) log.warn(fields, "takeover interrupted");
      return null;
    });
  const stop = async (): Promise<void> => {
    isOver = true;
    for (const { cancel } of all.values()) cancel?.();
    await Promise.allSettled(active);
  };
  return { settle, attempt, stop, all };
}

const isRequest = (outcome: WebhookOutcome): outcome is PersonRequest =>
  outcome.kind === "comment"
    ? addressesQuorum(outcome)
    : outcome.kind === "trigger" || outcome.kind === "halt";

const startsRun = (request: PersonRequest): boolean =>
  request.kind === "comment" ? startsRunIn(request.body, request.app) : request.kind === "trigger";

async function refuseRequest(context: TriggerContext, request: PersonRequest, because: string) {
  const { place, sender } = request;
  const isHeard =
    request.kind !== "halt" && atLeast(await context.permission(place.repository, sender), "write");
  const what = "The App cannot take this repository over from the workflow, so it did nothing.";
  const words = `${what} ${because}`;
  if (isHeard) await postReply(context, request, "<!-- quorum:takeover -->", words);
  return "the journal of the Action was refused";
}

// Finds out whether the Action is at work in a repository. Where it is not, that takes one request
// outside the API's rate limit, and a failure of that request does not hold the App back.

type Standing =
  | { readonly kind: "free" }
  /** GitHub refuses the App everything in this repository. */
  | { readonly kind: "denied"; readonly because: string }
  | { readonly kind: "waiting"; readonly until: Instant }
  | { readonly kind: "refused"; readonly because: string };

/**
 * Where no job has begun a journal, how to find a workflow that would.
 * - journal: not at all
 * - workflows: by reading those files
 * - tree: in the whole tree, which a run is about to read anyway
 */
type WorkflowSearch = "journal" | "workflows" | "tree";

interface InspectionMemory extends TakeoverMemory {
  workflow?: { readonly commit: Sha; readonly usesAction: boolean };
  refused?: { readonly journal: Sha | null; readonly because: string; readonly until: Instant };
}

type Inspection = TakeoverContext & { readonly known: InspectionMemory };

const free = { kind: "free" } as const;
/** A refusal may come from GitHub and end by itself, so it is remembered only this long. */
const refusedMs = 240_000;

/** Throws OutsideError when the Action may be at work and GitHub fails. */
async function inspectRepository(steps: Inspection, need: WorkflowSearch): Promise<Standing> {
  const { known, place, home, log } = steps;
  const { id: repository } = place.repository;
  const record = readTakeoverRecord(home.store, repository);
  const reading = readRefsOf(steps, place.repository, journalRef, "HEAD");
  const refs = await reading.catch(async (error: unknown) => {
    if (!(error instanceof OutsideError) || record?.step === "claiming") throw error;
    if (error instanceof Denied) return error;
    if (!known.settled && (await isWorkflowExpected(steps, need))) throw error;
    log.debug({ repository, because: causeOf(error) }, "the Action's journal was not looked for");
    return null;
  });
  if (refs === null) return free;
  if (refs instanceof Denied) return { kind: "denied", because: refs.message };
  const [journal = null, head = null] = refs;
  const isWanted = () => hasWorkflow(steps, head, need);
  if (journal === null && record?.step === "claiming") {
    writeTakeoverRecord(home.store, repository, { ...record, step: "done" });
  }
  if (journal === null ? await isWanted() : journal !== known.settled) {
    const standing = await advanceTakeover(steps, journal, isWanted);
    if (standing.kind !== "free") return standing;
  }
  await startCatchUp(steps);
  return free;
}

async function advanceTakeover(
  steps: Inspection,
  journal: Sha | null,
  isWanted: () => Promise<boolean>,
) {
  const { known, context, place, log } = steps;
  const { refused } = known;
  if (refused?.journal === journal && refused.until > context.clock.now()) {
    return { kind: "refused", because: refused.because } as const;
  }
  try {
    known.settled = undefined;
    const until = await takeOver(steps, isWanted);
    return until === null ? free : ({ kind: "waiting", until } as const);
  } catch (error) {
    if (!(error instanceof OutsideError) || !error.lasting) throw error;
    const because = error.message;
    log.warn({ repository: place.repository.id, because }, "the Action's journal was refused");
    known.refused = { journal, because, until: context.clock.now() + refusedMs };
    return { kind: "refused", because } as const;
  }
}

const readRefsOf = ({ context, apiUrl }: TakeoverParts, ref: RepositoryRef, ...names: string[]) =>
  readRefs(context.api(ref), gitUrl(apiUrl), names, "the journal");

/** Where the refs cannot be read: whether Quorum's workflow is known, or is in the run's tree. */
async function isWorkflowExpected(steps: Inspection, need: WorkflowSearch): Promise<boolean> {
  const { context, place, known } = steps;
  if (need !== "tree") return known.workflow?.usesAction === true;
  const head = await context
    .repository(place.repository)
    .head(place.defaultBranch)
    .catch(nullIfLasting);
  return await hasWorkflow(steps, head, need);
}

/** A lasting failure is ignored here: the run's start meets it too, and tells the person why. */
const nullIfLasting = ifLasting(() => null);

async function hasWorkflow(
  steps: Inspection,
  commit: Sha | null,
  need: WorkflowSearch,
): Promise<boolean> {
  const { known, context, place } = steps;
  if (commit === null || need === "journal") return false;
  if (known.workflow?.commit === commit) return known.workflow.usesAction;
  const git = openRef(steps, 16 * mebibyte);
  const usesAction = await (need === "tree"
    ? context.repository(place.repository).tree(commit).then(treeUsesAction, nullIfLasting)
    : commitUsesAction(git, commit).catch(() => null));
  if (usesAction !== null) known.workflow = { commit, usesAction };
  return known.workflow?.usesAction === true;
}

/** Whether the repository has a journal that the App has not imported. Never throws. */
async function hasUnimportedJournal(
  parts: TakeoverParts,
  ref: RepositoryRef,
  known?: TakeoverMemory,
) {
  const [journal = null] = await readRefsOf(parts, ref, journalRef).catch(() => []);
  return journal !== null && journal !== known?.settled;
}
