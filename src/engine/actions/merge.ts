// Merges a unit that has passed the gate, or takes it out of the merge queue.
import type { ActionOf } from "../../core/run/action.ts";
import { isOwnBranch } from "../../core/run/names.ts";
import { verdictOf } from "../../core/run/unit/verdict.ts";
import { OutsideError } from "../ports.ts";
import type { GitHubContext, Outcome, TreeContext } from "./context.ts";
import { adopted, displaced, missingBranch } from "./outside-changes.ts";
import { pollPull } from "./pull-request.ts";

/** Only a run that starts with a workflow's token finds out which workflows that cannot start. */
const tokenChanged =
  "this run began with an App's token. With the workflow's token, `push` workflows may not have " +
  "run, so nothing is merged into the base branch. Give Quorum the App's token again";

export async function merge(action: ActionOf<"merge">, context: TreeContext): Outcome<"merge"> {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const state = run.units[unit];
  if (!state || verdictOf(run, unit).kind !== "open") return [];
  if (github.usesWorkflowToken && !run.started.workflowToken && !isOwnBranch(pass.target)) {
    throw new OutsideError(tokenChanged, { outcome: "none", lasting: true });
  }
  const target = await github.head(run.branch.name);
  // A merge queue brings the pull request up to date itself, and its base is seldom still.
  const hasQueue = async () => target !== null && (await github.rules(run.branch.name)).mergeQueue;
  if (target !== pass.onto && (isOwnBranch(run.branch.name) || !(await hasQueue()))) {
    const pull = await github.pull(pass.pull);
    if (pull.state === "merged") return adopted(unit, pull, context);
    if (target !== null && run.branch.heads.includes(target)) {
      const message = "GitHub still shows an older head of the target branch";
      throw new OutsideError(message, { outcome: "none" });
    }
    const at = now();
    return [target === null ? missingBranch(run, at) : { kind: "lineMoved", at, head: target }];
  }
  const done = await github.merge(pass);
  if (done.ok) {
    const commit = done.value;
    return [{ kind: "merged", at: now(), unit, head: pass.head, commit, line: commit }];
  }
  if (typeof done.error === "object") {
    return [{ kind: "mergeDeferred", at: now(), unit, head: pass.head, ...done.error }];
  }
  if (done.error === "head moved") return whichMoved(action, context);
  const latest = await github.head(run.branch.name);
  if (latest !== null && latest !== pass.onto && !run.branch.heads.includes(latest)) {
    return [{ kind: "lineMoved", at: now(), head: latest }];
  }
  const because = "pull closed";
  const what =
    done.error === "retargeted"
      ? `#${pass.pull} was not merged, because its base branch was changed`
      : `GitHub did not merge #${pass.pull} (${done.error})`;
  const detail = `${what}; \`/quorum retry\` tries again`;
  return [await displaced(unit, { because, detail }, context)];
}

/** Finds out whether the unit's branch or the target branch moved during a merge. */
async function whichMoved(action: ActionOf<"merge">, context: TreeContext): Outcome<"merge"> {
  const { run, github, now } = context;
  const { unit, pass } = action;
  const events = await pollPull({ kind: "pollPull", unit, head: pass.head }, context);
  const changes = events.filter((event) => event.kind !== "looked" && event.kind !== "reviewsSeen");
  if (changes.length > 0) return changes;
  const target = await github.head(run.branch.name);
  if (target === null || !run.branch.heads.includes(target)) {
    return [{ kind: "lineMoved", at: now(), head: target }];
  }
  const message = "GitHub refused the merge because a head moved, and does not show yet which";
  throw new OutsideError(message, { outcome: "none" });
}

export async function dequeue(
  { unit, pull }: ActionOf<"dequeue">,
  { github, now }: GitHubContext,
): Outcome<"dequeue"> {
  await github.dequeue(pull);
  return [{ kind: "mergeResumed", at: now(), unit }];
}
