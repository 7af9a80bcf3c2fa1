// Reads what review bots have found, has the corrector try it, and posts the replies.
import { correctedIn } from "../../../core/election/findings.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { botReviewOf, finalNumberOf } from "../../../core/pull-request/state.ts";
import { keyOf } from "../../../core/run/action.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { GitHubContext, Performer } from "../../../engine/actions/context.ts";
import type { AgentAssignment, UnitContext } from "../../../engine/agents/assignment.ts";
import { failTry } from "../../../engine/agents/patching.ts";
import type { PullState } from "../../../engine/ports.ts";
import type { OpenThread } from "../../pull-page/model.ts";
import { collectNotes, retryBriefly } from "../../../engine/requests/review-comments.ts";
import type { Remark } from "../../../core/review-comments/prompts.ts";
import { replyMarker } from "../../../core/review-comments/report.ts";
import { remarksPerRound } from "../../../core/review-comments/run/remarks.ts";
import { askInspection, unshownText } from "../prompts.ts";
import { findingReply } from "../report.ts";
import { mayBeTried, mayTryFindings } from "../run/bot-findings.ts";

/** The part of a poll that notices a bot's review. */
export async function pollFindings(
  pull: number,
  { botReview: review }: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"findingsRead">[]> {
  const isNews = review !== undefined && review !== botReviewOf(run);
  if (!isNews || !github.page || !mayTryFindings(run)) return [];
  const all = (await github.page.openThreads(pull)).flatMap(findingIn);
  const findings = all.filter((one) => mayBeTried(run, one)).slice(0, remarksPerRound);
  return [{ kind: "findingsRead", at: now(), review, findings }];
}

/** A thread in which a maintainer or Quorum has written is theirs. */
function findingIn({ id, path, line, isOutdated, hunk, posts }: OpenThread): readonly Remark[] {
  const [first] = posts;
  const isTaken = posts.some(({ author }) => author === "writer" || author === "quorum");
  if (first?.author !== "bot" || isTaken || isOutdated) return [];
  const thread = { id, path, line, hunk, earlier: [] };
  return [{ key: `finding ${id}`, by: first.by, text: clipText(first.text, 3000), thread }];
}

export const answerFinding: Performer<"answerFinding", GitHubContext> = async (
  action,
  { run, github, now },
) => {
  const { unit, nth } = action;
  const state = run.units[unit];
  const finding = state?.inspection?.of === "findings" && state.inspection.findings[nth];
  const body = finding && findingReply(state, finding);
  if (body && finding.thread) {
    await github.remarks
      ?.reply(finalNumberOf(run) ?? 0, finding.thread.id, replyMarker(finding), body)
      .catch((error: unknown) => retryBriefly(error, run.retries.get(keyOf(action))?.times));
  }
  return [{ kind: "findingAnswered", at: now(), unit, nth }];
};

/** Changes nothing in a unit that is no inspection. */
export function withInspection(job: AgentAssignment, { run, index }: UnitContext): AgentAssignment {
  const inspection = run.units[index]?.inspection;
  if (!inspection) return job;
  const answers = job.task.role === "examine" && job.task.purpose === "inspect";
  const asked = askInspection(job.asked, inspection, answers);
  if (!answers || inspection.of === "merge") return { ...job, asked };
  const shown = { ...job, check: refuseUnshownEdits(job.check) };
  return { ...job, asked, ...collectNotes(shown, inspection.findings, []) };
}

/** No bot's word changes the code: only a fault that Quorum has run before and after does. */
const refuseUnshownEdits =
  (check: AgentAssignment["check"]): AgentAssignment["check"] =>
  async (reply) => {
    const checked = await check(reply);
    const { answer } = checked;
    if (answer.kind !== "code" || (answer.edits.length === 0 && !answer.suite)) return checked;
    const faults = correctedIn(answer.examination);
    if (faults.some(({ call }) => call)) return checked;
    const problem = [checked.feedback?.problem ?? [], unshownText].flat().join("\n");
    return failTry(spoilSample("check", "no call shows what the correction is for"), problem);
  };
