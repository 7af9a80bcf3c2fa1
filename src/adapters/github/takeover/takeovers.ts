// Keeps the App from acting in a repository while jobs of the Action may, and from repeating them.
import pLimit from "p-limit";
import { parseCommand, startsRunIn } from "../../../core/command/parse.ts";
import type { Instant } from "../../../core/kernel.ts";
import { isOwnBranch } from "../../../core/run/names.ts";
import { causeOf } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import type { Installed } from "../api/app.ts";
import { atLeast } from "../api/permission.ts";
import { reply } from "../trigger/reply.ts";
import type { TriggerContext } from "../trigger/start.ts";
import { commentNumber, type Outcome, type Place } from "../webhook/outcome.ts";
import { labelKey } from "../webhook/payload.ts";
import { makeTurns } from "../../../engine/limits/queues.ts";
import { look, mayBeJobs, type Looked, type Need, type Standing } from "./look.ts";
import { isTaken, readRecord } from "./record.ts";
import type { TakeoverParts } from "./takeover.ts";

export interface Takeovers {
  /**
   * Why the App does not act on a webhook, for the log; null if it does. Throws OutsideError
   * when the delivery has to wait.
   */
  readonly excuse: (outcome: Outcome, context: TriggerContext) => Promise<string | null>;
  /** Takes the repository over if that is due. Never throws. @returns whether the App may act. */
  sweep(repo: Installed): Promise<boolean>;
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

type Asked = Extract<Outcome, { readonly kind: "trigger" | "comment" | "halt" }>;

/** So that a delivery comes back after the import rather than during it. */
const importMs = 5000;

export function makeTakeovers(parts: TakeoverParts): Takeovers {
  const { home, context } = parts;
  const { runs, clock } = context;
  const { settle, attempt, stop, all } = makeSettler(parts);

  /** Null when the App may act; otherwise why it never will. */
  const refusal = async (place: Place, need: Need): Promise<string | null> => {
    const standing = await settle(place, need);
    if (standing.kind !== "waiting") return standing.kind === "refused" ? standing.because : null;
    throw new OutsideError("The App waits for the workflow's last job to end.", {
      outcome: "none",
      retryAfterMs: standing.until - clock.now() + importMs,
    });
  };

  const excuse = async (request: Asked, replying: TriggerContext): Promise<string | null> => {
    const { place, issue } = request;
    const { id } = place.repository;
    const before = readRecord(home.store, id);
    const isOpen = runs.runsOf(id, issue.number).some(({ standing }) => standing !== "over");
    // A stop for a run of the App never waits for Git.
    if (isOpen && (before?.step !== "claiming" || before.ownIssues.includes(issue.number))) {
      void attempt(place, "workflows");
    } else {
      const because = await refusal(place, startsRun(request) ? "tree" : "workflows");
      if (because !== null && !isOpen) return await refuse(replying, request, because);
    }
    const record = readRecord(home.store, id);
    if (!record || request.kind === "halt" || record.ownIssues.includes(issue.number)) return null;
    const key =
      request.kind === "comment"
        ? `comment:${id}:${commentNumber(request)}`
        : labelKey(id, issue.id, request.label);
    return isTaken(record, key, Date.parse(request.at)) ? "handled before the takeover" : null;
  };

  return {
    async excuse(outcome, replying) {
      if (isRequest(outcome)) return await excuse(outcome, replying);
      const pull = outcome.kind === "wake" ? outcome.pull : undefined;
      if (!pull || !isOwnBranch(pull.branch ?? "")) return null;
      // The pull request of a job's run must not get a neutral gate.
      const { repository, head, branch } = pull;
      if (runs.judges(repository.id, head, branch)) return null;
      return (await mayBeJobs(parts, repository, all.get(repository.id)))
        ? "left to the sweep"
        : null;
    },
    async sweep({ defaultBranch, installation, id, owner, name }) {
      const hasRuns = runs.live(id).length > 0;
      const place = { repository: { installation, id, owner, name }, defaultBranch };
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
      const record = readRecord(home.store, repository);
      return record !== null && isTaken(record, key, at);
    },
    stop,
  };
}

/** One look at a time in each repository; a wait for a lease ends with another. */
function makeSettler(parts: TakeoverParts) {
  const { context, log } = parts;
  const all = new Map<number, Looked & { cancel?: () => void }>();
  const [turns, inTurn, active] = [makeTurns(), pLimit(1), new Set<Promise<unknown>>()];
  let isOver = false;

  const settle = (place: Place, need: Need): Promise<Standing> => {
    const { id } = place.repository;
    const known = all.get(id) ?? {};
    all.set(id, known);
    const job = turns(String(id), async () => {
      if (isOver) throw new OutsideError("The App is stopping.", { outcome: "none" });
      const standing = await look({ ...parts, place, known, inTurn, isOver: () => isOver }, need);
      known.cancel?.();
      if (standing.kind === "waiting" && !isOver) {
        known.cancel = context.clock.at(standing.until, () => void attempt(place, "journal"));
      }
      return standing;
    }).finally(() => active.delete(job));
    active.add(job);
    return job;
  };
  const attempt = (place: Place, need: Need): Promise<Standing | null> =>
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

const isRequest = (outcome: Outcome): outcome is Asked =>
  outcome.kind === "comment"
    ? parseCommand(outcome.body, outcome.app).kind !== "none"
    : outcome.kind === "trigger" || outcome.kind === "halt";

const startsRun = (request: Asked): boolean =>
  request.kind === "comment" ? startsRunIn(request.body, request.app) : request.kind === "trigger";

async function refuse(context: TriggerContext, request: Asked, because: string) {
  const { place, sender } = request;
  const isHeard =
    request.kind !== "halt" && atLeast(await context.permission(place.repository, sender), "write");
  const what = "The App cannot take this repository over from the workflow, so it did nothing.";
  const words = `${what} ${because}`;
  if (isHeard) await reply(context, request, "<!-- quorum:takeover -->", words);
  return "the journal of the Action was refused";
}
