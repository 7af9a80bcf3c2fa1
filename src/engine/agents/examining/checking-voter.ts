// A voter who changes nothing: it approves, or objects with a call that Quorum can reproduce.
// Such a voter checks the last correction of a patch, and so do all voters of `quorum check`.
import type { Review, TaskOf } from "../../../core/election/election.ts";
import {
  bareClaim,
  type Claim,
  type Decision,
  type Objection,
  type Vote,
} from "../../../core/election/examination.ts";
import { withStatus } from "../../../core/election/findings.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import {
  examinationTexts,
  readClaims,
  readLifted,
  type WrittenClaims,
} from "../../../core/prompts/examine.ts";
import { readLimitations } from "../../../core/prompts/limitations.ts";
import type { AgentQuestion } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import type { Tree } from "../../../core/tree.ts";
import { allEnded } from "../../verification/sandbox.ts";
import type { AgentAssignment } from "../assignment.ts";
import { refuseMalformed } from "../conversation.ts";
import { confirmObjection } from "./confirm-faults.ts";
import type { ExaminedWork } from "./examined-work.ts";
import { isShown, locateCalls, runClaim, unconfirmedText, type Prober } from "./probe-tool.ts";
import { wholeTreeOf } from "./version-diffs.ts";

/** Not `approve: no`. */
export const approval =
  /^\W{0,4}(?:I )?approved?\b(?![* ]*[:?][* ]*(?:no|none|false)\b(?! fault| obj))/imu;

export const refuseEmptyVote = () =>
  refuseMalformed("The reply has neither a line `approve` nor a line `fault:`.");

interface Voting extends Pick<ExaminedWork, "tree" | "demands"> {
  readonly prober: Prober;
  /** Both are absent in `quorum check`. The voter can name these findings by their numbers. */
  readonly task?: Review;
  readonly numbered?: readonly Claim[];
}

export function openCheckingVoter(
  task: TaskOf<"vote">,
  asked: AgentQuestion,
  voting: Voting,
): AgentAssignment {
  const { prober, tree } = voting;
  const [code, whole] = [treeAfterEdits(tree, task.patch.edits), wholeTreeOf(tree, task.patch)];
  const told = { isTold: false, limitations: [] as readonly string[] };
  const { before } = task.history ?? {};
  const trees = [
    ...(before && before.key !== task.patch.key
      ? [{ name: "uncorrected", tree: treeAfterEdits(tree, before.edits) }]
      : []),
    { name: "patch", tree: code, isOwn: true },
  ];
  const probe = (text: string) => prober.probe(text, trees);
  const scene = (text: string) => prober.scene(text, trees);
  return {
    task,
    asked,
    effort: 1 / 2,
    tree: () => whole,
    memory: { probes: prober.memory, told },
    ...(prober.harness && { tools: { probe, ...(prober.hasScenes && { scene }) } }),
    async check({ body, mode }) {
      const written = readClaims(body);
      const objects = written.claims.some(({ kind }) => kind === "fault");
      // After an objection, "as it is" is no approval.
      if (!objects && !approval.test(written.rest) && (mode !== "as it is" || told.isTold))
        return refuseEmptyVote();
      const { vote, problems } = await confirmVote(written, code, voting, told.isTold);
      const { limitations } = readLimitations(body, told.limitations);
      told.limitations = limitations;
      const named = voting.task ? readLifted(body, voting.task) : [];
      const lifted = withStatus(named, "doubted").map(bareClaim);
      const more = { ...(limitations[0] && { limitations }), ...(lifted[0] && { lifted }) };
      if (problems.length === 0 || vote.objections.length > 0)
        return { answer: { ...vote, ...more } };
      const answer = spoilSample("check", "its objection did not reproduce");
      if (told.isTold) return { answer };
      told.isTold = true;
      const feedback = { problem: problems.join("\n"), next: examinationTexts.nextVote };
      return { answer, feedback };
    },
  };
}

/**
 * The vote on a patch that stays as it is. An objection counts only if Quorum can reproduce it.
 * @param code the patch without its tests.
 * @param isTold the voter has seen what its calls give.
 */
export async function confirmVote(
  written: WrittenClaims,
  code: Tree,
  voting: Voting,
  isTold = false,
) {
  const { prober, numbered } = voting;
  const locate = locateCalls(prober, written, numbered);
  const [objections, rare, problems]: [Objection[], Claim[], string[]] = [[], [], []];
  const [decisions, accepted]: [Decision[], NonNullable<Vote["accepted"]>[number][]] = [[], []];
  // The loop below needs these one after another, so they all start now.
  await allEnded(
    written.claims.flatMap((one) => {
      const [call, trees] = [locate(one), one.kind === "fault" ? [code, voting.tree] : [code]];
      return call ? trees.map((tree) => prober.run(call, tree)) : [];
    }),
  );
  for (const one of written.claims) {
    const claim = await runClaim(one, locate(one), code, voting);
    const { kind, others, isRare } = one;
    if (kind === "fault") {
      const { objection, problem } = await confirmObjection(claim, one.should, voting, isTold);
      if (isRare && !objection.isRegression) rare.push(...(isShown(claim, prober) ? [claim] : []));
      else if (problem === null) objections.push(objection);
      else problems.push(`${unconfirmedText(claim)}\n  ${problem}`);
    } else if (kind === "asked" || kind === "harmless") accepted.push({ ...claim, kind });
    else if (!isShown(claim, prober)) continue;
    else if (kind === "remote") rare.push(claim);
    else if (kind === "decision" && others[0])
      decisions.push({ ...claim, others, isDisputed: false });
  }
  const more = { ...(decisions[0] && { decisions }), ...(accepted[0] && { accepted }) };
  return { vote: { kind: "vote", objections, rare, ...more } as const, problems };
}
