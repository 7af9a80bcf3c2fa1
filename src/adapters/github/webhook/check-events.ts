// The webhooks that ask something of Quorum's own checks: buttons, suites and the neutral gate.
import { parseSha } from "../../../core/kernel.ts";
import { parseButton } from "../../../core/report/buttons.ts";
import { ignored, type Outcome, type Own, type PullSeen } from "./outcome.ts";
import { isFromBot, repositoryOf, type Payload } from "./payload.ts";

/** Null for an event that asks nothing of Quorum's checks. */
export function readCheckEvent(event: string, payload: Payload, own: Own): Outcome | null {
  if (event === "merge_group") return readMergeGroup(payload);
  if (event !== "check_run" && event !== "check_suite") return null;
  const [check, repository] = [payload[event], repositoryOf(payload)];
  const head = parseSha(check?.head_sha ?? "");
  if (check?.app?.id !== own.appId || !repository || !head) return null;
  const { action, sender, requested_action: requested } = payload;
  if (event === "check_suite" && action === "requested") return { kind: "suite", repository, head };
  if (action !== "rerequested" && action !== "requested_action") return null;
  const button = action === "rerequested" ? "rerun" : parseButton(requested?.identifier ?? "");
  if (button === null) return ignored("a button that Quorum does not have");
  const isPerson = sender && !isFromBot(payload);
  return {
    kind: "pressed",
    place: { repository, defaultBranch: payload.repository?.default_branch ?? "" },
    head,
    sender: isPerson && sender.id !== undefined ? { id: sender.id, login: sender.login } : null,
    button,
    externalId: payload.check_run?.external_id ?? null,
  };
}

/** Source: GitHub docs, "Managing a merge queue". Only its branch names the pull request. */
function readMergeGroup(payload: Payload): Outcome {
  const { action, merge_group: group } = payload;
  if (action !== "checks_requested") return ignored("a merge group that needs no checks");
  const [repository, head] = [repositoryOf(payload), parseSha(group?.head_sha ?? "")];
  const pull = /\/pr-(\d{1,10})-[0-9a-f]+$/.exec(group?.head_ref ?? "")?.[1];
  if (!repository || !head || !pull) return ignored("not what merge_group looks like");
  return { kind: "mergeGroup", repository, head, pull: Number(pull) };
}

/** The open pull request, if the event gave it another head or base. */
export function movedPull(payload: Payload): PullSeen | null {
  const { action, changes, pull_request: pull } = payload;
  const hasMoved = ["opened", "synchronize", "reopened"].includes(action ?? "") || changes?.base;
  const [repository, head] = [repositoryOf(payload), parseSha(pull?.head.sha ?? "")];
  if (!hasMoved || !repository || !head || !pull?.base || pull.state !== "open") return null;
  const branch = pull.head.repo?.id === repository.id ? pull.head.ref : null;
  return { repository, head, branch, base: pull.base.ref };
}
