// Posts the gate's verdict on GitHub, as the check run `quorum/gate`. The rest is in
// core/pull-request/: `gate.ts` makes the verdict, `report.ts` words it, and `next.ts` decides when
// it is due, by comparing it with the posted gate that the events of this file record.
import { optionalUnlessRequired } from "../../core/ci/branch-rules.ts";
import { definedFields, type Sha } from "../../core/kernel.ts";
import { digestOfAsks } from "../../core/pull-request/gate.ts";
import { isDraftTarget } from "../../core/pull-request/merge-order-and-drafts.ts";
import {
  conclusionOn,
  type FinalGate,
  type GateConclusion,
} from "../../core/pull-request/posted-gate.ts";
import { pullRequestOf, verdictOf } from "../../core/pull-request/record.ts";
import { gateCheck, replacedGate } from "../../core/pull-request/report.ts";
import {
  finalGateOf,
  hasBecomeReady,
  isSingle,
  type PullPlace,
} from "../../core/pull-request/state.ts";
import { fullEvidence } from "../../core/report/full-evidence.ts";
import { sentence } from "../../core/report/markdown.ts";
import { gateCheckId, gateName, type RunId } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import type { CheckDraft } from "../ports.ts";
import type { ActionContext, GitHubContext, Performer } from "./context.ts";
import { pullDraft, readBacklogChild } from "./pull-request.ts";
import { withFilesOfPull } from "./shown-diffs.ts";

/** Posts the gate of a unit's pull request. */
export const postGate: Performer<"postGate"> = async ({ unit, head, conclusion }, context) => {
  const { run, github, now } = context;
  const { pull, gatePosted } = run.units[unit] ?? {};
  const asksPerson = conclusion === "action_required";
  const hasAskedBefore = conclusionOn(gatePosted, head) === "action_required";
  // Nobody is asked to review a draft, so the pull request is first written as ready for review.
  if (pull && asksPerson && !hasAskedBefore && isDraftTarget(run, run.branch.name))
    await github.describe(pull, await pullDraft(context, unit));
  await showVerdict(context, unit, head, conclusion);
  const asks = asksPerson && { asks: digestOfAsks(verdictOf(run, unit)) };
  return [{ kind: "gatePosted", at: now(), unit, head, conclusion, ...asks }];
};

/** Posts the gate of the final pull request once that is ready. `openFinal` posts a draft's. */
export const gateFinal: Performer<"gateFinal"> = async ({ pull, gate }, context) => {
  const { run, github, now } = context;
  // `describe` never makes a draft, and with `draft: true` it ends none either. So the pull request
  // stays ready, or stays a draft if a person has made it one.
  if (isDescriptionOutdated(run, gate))
    await github.describe(pull, { ...(await pullDraft(context, "final")), draft: true });
  await showVerdict(context, "final", gate.head);
  return [{ kind: "finalGatePosted", at: now(), gate, described: run.merged }];
};

/** People read the description with the gate, so it must tell of all that the gate has judged. */
function isDescriptionOutdated(run: Run, gate: FinalGate): boolean {
  // An amendment counts as a merged unit when it ends, whether or not it has changed any code.
  const lacksUnits = (run.final.ready?.described ?? 0) < run.merged;
  const lacksChangesByPeople = gate.changes !== finalGateOf(run)?.changes;
  // The digest of changes has people's commits only after a poll has listed them.
  const hasPushByPerson = run.branch.foreign.length > 0;
  return lacksUnits || lacksChangesByPeople || hasPushByPerson;
}

/**
 * Writes the current verdict on `head`, and ends a check that still runs on an earlier commit.
 * @param conclusion of a unit's gate, which differs from its verdict's while the unit is halted.
 */
export async function showVerdict(
  context: ActionContext,
  place: PullPlace,
  head: Sha,
  conclusion?: GateConclusion,
): Promise<void> {
  const { run } = context;
  const check = gateCheck(run, place, conclusion);
  const text = await evidenceOf(context, place);
  await writeGate(context, addressOf(run, place, head), { ...check, ...(text && { text }) });
  const earlier = headOfRunningCheck(run, place);
  if (earlier !== null && earlier !== head)
    await writeGate(context, addressOf(run, place, earlier), replacedGate);
}

/** The long text below the verdict; null if there is none to show. */
async function evidenceOf(context: ActionContext, place: PullPlace): Promise<string | null> {
  const run = await withFilesOfPull(place, context);
  if (place === "final") {
    // The evidence is about the whole change. A child run's is whole while it awaits its parent.
    const isUnfinished =
      pullRequestOf(run, place).awaits !== null && !hasBecomeReady(run) && !run.started.parent;
    return isUnfinished ? null : fullEvidence(run);
  }
  if (!run.units[place]?.child) return fullEvidence(run, place);
  // A child run of several units writes its evidence itself, into the same check (see `addressOf`).
  const child = await readBacklogChild(context, place);
  return child && isSingle(child)
    ? fullEvidence({ ...child, ...definedFields({ shown: run.shown }) }, 0)
    : null;
}

/** The commit on which the last gate was posted as in progress; null if it was completed. */
function headOfRunningCheck(run: Run, place: PullPlace): Sha | null {
  // With a workflow's token, `gateCheck` completes even a gate that waits.
  if (run.started.workflowToken) return null;
  if (place === "final") {
    const gate = finalGateOf(run);
    return gate?.standing === "waiting" ? gate.head : null;
  }
  const gate = run.units[place]?.gatePosted;
  return gate?.conclusion === "pending" ? gate.head : null;
}

/** Replaces the gate when a bug keeps its verdict from being posted, so that no old pass stays. */
export function holdGate(
  context: Pick<GitHubContext, "run" | "github">,
  place: PullPlace,
  head: Sha,
  bug: string,
): Promise<void> {
  return writeGate(context, addressOf(context.run, place, head), {
    status: "completed",
    conclusion: "action_required",
    title: "No verdict",
    summary: `${sentence(bug, 600)} \`/quorum retry\` tries again.`,
  });
}

/** Identifies one check run. A second write to the same address updates it. */
interface GateAddress {
  readonly owner: RunId;
  /** The id of one of the owner's units, or a word such as `final`. */
  readonly name: string;
  readonly head: Sha;
}

/**
 * A final pull request can also be a unit's: that of a child run belongs to a unit of its parent,
 * and that of a run with one unit to that unit. It then has one check, under the unit's name.
 */
function addressOf(run: Run, place: PullPlace, head: Sha): GateAddress {
  const { parent, run: owner } = run.started;
  if (place !== "final") return { owner, name: run.plan.units[place]?.id ?? "", head };
  if (parent) return { owner: parent.run, name: parent.unit, head };
  return isSingle(run) ? addressOf(run, 0, head) : { owner, name: "final", head };
}

/** Creates or updates the check run. */
export async function writeGate(
  { run, github }: Pick<GitHubContext, "run" | "github">,
  { owner, name, head }: GateAddress,
  check: Omit<CheckDraft, "head" | "name" | "externalId">,
): Promise<void> {
  const optional = optionalUnlessRequired(gateName, run.started.rules);
  const externalId = gateCheckId(owner, name, head);
  await github.check({ head, name: gateName, externalId, ...optional, ...check });
}
