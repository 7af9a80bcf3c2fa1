// A voter in a check, who may change nothing: it approves, or objects with a call.
import type { TaskOf } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { readClaims } from "../../../core/prompts/examine.ts";
import { readLimitations } from "../../../core/prompts/limitations.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import { refuseMalformed } from "../../../engine/agents/conversation.ts";
import type { ExaminedWork } from "../../../engine/agents/examining/examined-work.ts";
import { wholeTreeOf } from "../../../engine/agents/examining/version-diffs.ts";
import { approval, confirmVote, factsAbout } from "../../../engine/agents/examining/voter.ts";
import { askInCheck, voteTexts } from "../prompts.ts";

export function checkVoterAssignment(
  task: TaskOf<"vote">,
  context: ExaminedWork,
  terms: Parameters<typeof askInCheck>[3],
): AgentAssignment {
  const { patch } = task;
  const prober = context.openProber([patch]);
  const [code, whole] = [
    treeAfterEdits(context.tree, patch.edits),
    wholeTreeOf(context.tree, patch),
  ];
  const sections = [...context.sections([patch]), ...factsAbout(patch, context)];
  const told = { isTold: false, limitations: [] as readonly string[] };
  const probe = (text: string) => prober.probe(text, [{ name: "patch", tree: code }]);
  return {
    task,
    asked: askInCheck(sections, task, prober.harness, terms),
    effort: 1 / 2,
    tree: () => whole,
    memory: { probes: prober.memory, told },
    ...(prober.harness && { tools: { probe } }),
    async check({ body, mode }) {
      const written = readClaims(body);
      const objects = written.claims.some(({ kind }) => kind === "fault");
      // After an objection, "as it is" insists on it.
      if (!objects && !approval.test(written.rest) && (mode !== "as it is" || told.isTold)) {
        return refuseMalformed("The reply has neither a line `approve` nor a line `fault:`.");
      }
      const { vote, problems } = await confirmVote(written, { ...context, prober, code, ...told });
      const { limitations } = readLimitations(body, told.limitations);
      told.limitations = limitations;
      if (problems.length === 0 || vote.objections.length > 0)
        return { answer: { ...vote, ...(limitations[0] && { limitations }) } };
      const answer = spoilSample("check", "its objection did not reproduce");
      if (told.isTold) return { answer };
      told.isTold = true;
      return { answer, feedback: { problem: problems.join("\n"), next: voteTexts.nextVote } };
    },
  };
}
