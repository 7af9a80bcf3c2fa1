// The webhooks that only make runs read GitHub again, and what each says about where to look.
import { hasFailed } from "../../../core/gate/checks.ts";
import type { News } from "../../../core/run/news.ts";
import type { Where } from "../runs.ts";
import { movedPull } from "./check-events.ts";
import { ignored, type Outcome, type Own } from "./outcome.ts";
import type { Payload } from "./payload.ts";

/** Ignores Quorum's own writes, which the run already knows about, but not the CI they start. */
export function readWake(event: string, payload: Payload, own: Own): Outcome {
  if (!Object.hasOwn(wakingEvents, event)) return ignored("an event that Quorum does not use");
  if (!payload.repository) return ignored("not about a repository");
  if (payload.sender === null) return ignored("a malformed sender");
  const where = wakingEvents[event]?.(payload);
  if (!where) return ignored(`not what ${event} looks like`);
  const check = payload.check_run ?? payload.check_suite;
  if (check?.app?.id === own.appId) return ignored("Quorum's own check");
  if (!where.ci && payload.sender?.login === own.login) return ignored("Quorum did it itself");
  if (decidesNothing(event, payload)) return ignored("it changes no decision");
  const pull = event === "pull_request" ? movedPull(payload) : null;
  const repositoryId = payload.repository.id;
  return { kind: "wake", where: { repositoryId, ...where }, ...(pull && { pull }) };
}

type Locate = (payload: Payload) => Omit<Where, "repositoryId"> | null | undefined;

const locatePull: Locate = ({ pull_request: pull }) =>
  pull && { pull: pull.number, branch: pull.head.ref, head: pull.head.sha };

const heads = "refs/heads/";

const wakingEvents: Readonly<Record<string, Locate>> = {
  check_run: ({ check_run: run }) => run && ciNews(run, run.name),
  check_suite: ({ check_suite: suite }) => suite && ciNews(suite),
  workflow_run: ({ workflow_run: run }) => run && ciNews(run),
  status({ sha, state, context }) {
    const status = state === "pending" ? state : "completed";
    return sha ? ciNews({ head_sha: sha, status, conclusion: state }, context) : null;
  },
  pull_request: locatePull,
  pull_request_review: locatePull,
  push: ({ ref, after }) =>
    after && ref?.startsWith(heads) ? { head: after, branch: ref.slice(heads.length) } : null,
  issues: ({ issue }) => (issue?.number ? { issue: issue.number } : null),
  repository: () => ({}),
};

function ciNews(
  from: Pick<NonNullable<Payload["workflow_run"]>, "head_sha" | "status" | "conclusion">,
  check?: string | null,
): News {
  const [status, conclusion] = [from.status ?? "completed", from.conclusion ?? null];
  const ended = hasFailed({ status, conclusion }) ? "failed" : "passed";
  const state = status === "completed" ? ended : "started";
  return { head: from.head_sha, ci: { state, ...(check && { check }) } };
}

const idleActions = new Set([
  "assigned",
  "unassigned",
  "labeled",
  "unlabeled",
  "locked",
  "unlocked",
  "milestoned",
  "demilestoned",
  "review_requested",
  "review_request_removed",
]);

function decidesNothing(event: string, { action, changes, review, sender }: Payload): boolean {
  // A single comment on a line, and a reply to one, also submit a review.
  if (event === "pull_request_review") {
    return action === "edited" || (review?.state === "commented" && sender?.type === "Bot");
  }
  if (event !== "pull_request") return false;
  return action === "edited" ? !changes?.base : idleActions.has(action ?? "");
}
