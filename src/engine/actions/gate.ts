// Posts the check run `quorum/gate`.
import { optionalUnlessRequired } from "../../core/ci/branch-rules.ts";
import { parseSha, type Sha } from "../../core/kernel.ts";
import { digestOfAsks } from "../../core/pull-request/gate.ts";
import { isDraftTarget } from "../../core/pull-request/merge-order-and-drafts.ts";
import { pullRequestOf, verdictOf } from "../../core/pull-request/record.ts";
import { gateCheck, replacedGate } from "../../core/pull-request/report.ts";
import { hasBecomeReady, isSingle, type PullPlace } from "../../core/pull-request/state.ts";
import { fullEvidence } from "../../core/report/full-evidence.ts";
import { sentence } from "../../core/report/markdown.ts";
import type { ActionOf, GateConclusion } from "../../core/run/action.ts";
import { gateCheckId, gateName, type RunId } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import type { CheckDraft } from "../ports.ts";
import type { ActionContext, GitHubContext, Performer } from "./context.ts";
import { pullDraft, readPartRun } from "./pull-request.ts";

export const postGate: Performer<"postGate"> = async (action, context) => {
  const { run, github, now } = context;
  const { unit, head, conclusion } = action;
  const { pull, gatePosted } = run.units[unit] ?? {};
  const asks = conclusion === "action_required" && digestOfAsks(verdictOf(run, unit));
  const beginsToAsk = asks && gatePosted !== `${head}:${conclusion}`;
  // The gate asks a person to review the pull request, so it must not stay a draft.
  if (pull && beginsToAsk && isDraftTarget(run, run.branch.name))
    await github.describe(pull, await pullDraft(context, unit));
  await showVerdict(context, unit, head, conclusion);
  return [{ kind: "gatePosted", at: now(), unit, head, conclusion, ...(asks && { asks }) }];
};

export const gateFinal: Performer<"gateFinal"> = async ({ pull, head, gate }, context) => {
  const { run, github, now } = context;
  const [from, described] = [run.final.ready?.described ?? 0, run.merged];
  // Even an amendment that changed nothing may have kept the editor from describing the one before.
  const isAmended = from < described;
  const [changes, before] = [gate, run.final.ready?.gate].map((one) => one?.split(":")[2]);
  // Only a person can have made it a draft by now, so it is not marked ready.
  if (isAmended || changes !== before || run.branch.foreign.length > 0)
    await github.describe(pull, { ...(await pullDraft(context, "final")), draft: true });
  await showVerdict(context, "final", head);
  return [{ kind: "finalGated", at: now(), gate, described }];
};

/** Where a verdict cannot be shown, an earlier pass must not stay in its place. */
export function holdGate(
  action: ActionOf<"postGate" | "gateFinal">,
  context: GitHubContext,
  bug: string,
): Promise<void> {
  const [owner, name] = gateOwnerOf(context.run, "unit" in action ? action.unit : "final");
  const summary = `${sentence(bug, 600)} \`/quorum retry\` tries again.`;
  const verdict = { conclusion: "action_required", title: "No verdict", summary } as const;
  return writeGate(
    context,
    { owner, name, head: action.head },
    { status: "completed", ...verdict },
  );
}

/** Posts the gate of a pull request, and ends the one that still waits on an earlier head. */
export async function showVerdict(
  context: ActionContext,
  place: PullPlace,
  head: Sha,
  conclusion?: GateConclusion,
): Promise<void> {
  const { run } = context;
  const [owner, name] = gateOwnerOf(run, place);
  const [check, text] = [gateCheck(run, place, conclusion), await evidenceOf(context, place)];
  await writeGate(context, { owner, name, head }, { ...check, ...(text && { text }) });
  const [posted = "", word] = pullRequestOf(run, place).postedGate?.split(":") ?? [];
  const earlier = word === "waiting" || word === "pending" ? parseSha(posted) : null;
  // A workflow token's gate is completed even while it waits.
  if (earlier && earlier !== head && !run.started.workflowToken)
    await writeGate(context, { owner, name, head: earlier }, replacedGate);
}

/** A pull request that is both a unit's and a final one has one check, under the unit's name. */
function gateOwnerOf(run: Run, place: PullPlace): readonly [RunId, string] {
  const { parent, run: id } = run.started;
  if (place === "final" && parent) return [parent.run, parent.unit];
  const unit = place === "final" && isSingle(run) ? 0 : place;
  return [id, unit === "final" ? unit : (run.plan.units[unit]?.id ?? "")];
}

async function evidenceOf(context: ActionContext, place: PullPlace): Promise<string | null> {
  const { run } = context;
  if (place === "final")
    return pullRequestOf(run, place).awaits && !hasBecomeReady(run) && !run.started.parent
      ? null
      : fullEvidence(run);
  if (!run.units[place]?.child) return fullEvidence(run, place);
  // A child run with a branch of its own has written its evidence into this check.
  const child = await readPartRun(context, place);
  return child && isSingle(child) ? fullEvidence(child, 0) : null;
}

export async function writeGate(
  { run, github }: GitHubContext,
  { owner, name, head }: { readonly owner: RunId; readonly name: string; readonly head: Sha },
  check: Omit<CheckDraft, "head" | "name" | "externalId">,
): Promise<void> {
  const optional = optionalUnlessRequired(gateName, run.started.rules);
  const externalId = gateCheckId(owner, name, head);
  await github.check({ head, name: gateName, externalId, ...optional, ...check });
}
