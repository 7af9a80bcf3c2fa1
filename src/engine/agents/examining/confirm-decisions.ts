// Keeps the list of a patch's decisions up to date. A decision is a point that the issue leaves
// open, with the reading that the patch takes and a call that shows it.
import { matchesSteady } from "../../../core/comparison/script-output.ts";
import {
  bareClaim,
  isSameClaim,
  withoutClaims,
  type Claim,
  type Decision,
} from "../../../core/election/examination.ts";
import { withStatus } from "../../../core/election/findings.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { ConfirmedFaults } from "./confirm-faults.ts";
import type { ReviewSession } from "./examined-work.ts";
import { hasResult } from "./probe-tool.ts";
import type { AppliedSubmission } from "./submission.ts";

type ClaimedDecision = Pick<Decision, keyof Claim | "others" | "point">;

/** The decisions of the patch so far, or of the pull request that it changes. */
export const knownDecisions = ({
  task,
  shown,
}: Pick<ReviewSession, "task" | "shown">): readonly Decision[] =>
  task.versions[0]?.examination?.decisions ?? shown?.decisions ?? [];

/** @returns the known decisions and the claimed ones. */
export async function confirmDecisions(
  claimed: readonly ClaimedDecision[],
  { findings, undone }: ConfirmedFaults,
  submission: AppliedSubmission,
  session: ReviewSession,
): Promise<readonly Decision[]> {
  // If this agent undoes another's correction, the two disagree, so a person should decide.
  const proposed = [...claimed, ...withoutClaims(undone, claimed)];
  // An agent that carries out a maintainer's answers adds no decisions of its own.
  const allowed = session.task.purpose === "revise" ? [] : proposed;
  const [known, fresh] = await Promise.all([
    Promise.all(knownDecisions(session).map((one) => repeatDecision(one, submission, session))),
    Promise.all(allowed.map((one) => newDecisionOf(one, session))),
  ]);
  const disputed = [
    ...withStatus(findings, "blocking"),
    ...undone,
    ...known.filter(({ isDisputed }) => isDisputed),
  ];
  return joinDecisions(known, withoutDecidedPoints(fresh, known), session).map((decision) =>
    disputed.some((claim) => isSameClaim(decision, claim))
      ? { ...decision, isDisputed: true }
      : decision,
  );
}

/** If a correction has changed the result of its call, a decision's sentence may be wrong. */
async function repeatDecision(
  decision: Decision,
  { after }: AppliedSubmission,
  { prober }: ReviewSession,
): Promise<Decision> {
  const call = decision.call && prober.canRun ? await prober.run(decision.call, after) : null;
  const isOutdated = call !== null && call.result !== decision.call?.result;
  return { ...decision, call, ...(isOutdated && { isOutdated }) };
}

/** A new decision is disputed if the competing versions give different results for its call. */
async function newDecisionOf(claim: ClaimedDecision, session: ReviewSession): Promise<Decision> {
  const { task, prober, tree, shown } = session;
  const { call, others, point } = claim;
  const rivals = task.versions.length > 1 ? task.versions : [];
  const runs = await Promise.all(
    rivals.flatMap(({ edits }) =>
      call ? prober.run(call, treeAfterEdits(tree, edits), "once") : [],
    ),
  );
  const results = runs
    .filter(hasResult)
    .map(({ result }) => (matchesSteady(result, call?.result) ? call?.result : result));
  return {
    ...bareClaim(claim),
    others,
    // Once a pull request lists the points of the plan, no new decision may take the place of one.
    ...(point && !shown?.isPublished && { point }),
    isDisputed: new Set(results).size > 1,
  };
}

/** A point of the plan has only one decision. The first one stands until it is outdated. */
function withoutDecidedPoints(fresh: readonly Decision[], known: readonly Decision[]) {
  const numberOf = ({ point = "" }: Decision) => Number.parseInt(point, 10);
  const standing = [...known.filter(({ isOutdated }) => !isOutdated), ...fresh];
  return fresh.filter((decision) => {
    const first = standing.find((other) => numberOf(other) === numberOf(decision));
    return first === undefined || first === decision;
  });
}

function joinDecisions(
  known: readonly Decision[],
  fresh: readonly Decision[],
  { shown }: ReviewSession,
): readonly Decision[] {
  // People answer decisions by their numbers, so those that they have seen keep their places.
  if (shown?.decisions.length) return [...known, ...withoutRepeats(fresh, known)];
  // Nobody has seen the list, so new decisions come first, and outdated ones are dropped.
  return [...fresh, ...withoutRepeats(known, fresh).filter(({ isOutdated }) => !isOutdated)];
}

const withoutRepeats = (decisions: readonly Decision[], others: readonly Decision[]) =>
  decisions.filter(
    (one) => !others.some((other) => other.says === one.says || isSameClaim(one, other)),
  );
