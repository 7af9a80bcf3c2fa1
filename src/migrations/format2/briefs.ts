// The election of a brief, as format 2 decided it.
import type { Brief } from "../../core/brief/brief.ts";
import type { AnswerOf } from "../../core/election/election.ts";
import type { BriefOutcome } from "../../core/election/outcome.ts";
import { blockElection, type Election } from "./record.ts";
import {
  awaitTasks,
  collectAnswers,
  majorityOf,
  panelOf,
  pollPanel,
  type OpenElection,
} from "./samples.ts";

const rounds = 2;

/**
 * A brief needs more than half of the panel, or the first ballot where that may decide alone; among
 * those wins the one that covers most demands, then the first proposed. Where none has it, the
 * faults go into one more round. One ballot may err, so it never refuses a brief alone.
 */
export function decideBrief(
  election: Election,
  vote: { readonly proposals: number; readonly ballots: number | null },
): OpenElection | BriefOutcome {
  const panel = panelOf(vote.ballots);
  const majority = majorityOf(panel);
  let faults: readonly string[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const proposed = collectAnswers(election, "brief", "brief", round, vote.proposals);
    if (proposed.tasks.length > 0) return awaitTasks(proposed.tasks);
    const briefs = proposed.answers.map(({ brief }) => brief);
    if (briefs.length === 0)
      return blockElection(`no agent wrote a usable brief: ${proposed.cause}`);
    const ballots = pollPanel(election, "approval", round, {
      // An issue that was misread once is not left to one ballot.
      ballots: round === 0 ? vote.ballots : panel,
      suffices: (ballot) => ballot.briefs.some(({ approved }) => approved),
      settles(cast) {
        const most = Math.max(...scoreBriefs(briefs, cast).map(({ approvals }) => approvals));
        return most >= majority || most + panel - cast.length < majority;
      },
    });
    const { needed } = ballots;
    if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
    if (ballots.answers.length < needed) {
      return blockElection(`too few usable ballots on the briefs: ${ballots.cause}`);
    }
    const [winner] = scoreBriefs(briefs, ballots.answers)
      .filter(({ approvals }) => approvals >= needed)
      .toSorted((a, b) => b.covered - a.covered);
    if (winner) return { kind: "elected", brief: winner.brief, round, index: winner.index };
    faults = faultsNamed(ballots.answers);
  }
  const fault = faults[0] ?? "the ballots named no fault";
  const text = `What should hold after the change? The last brief was refused because: ${fault}`;
  return blockElection("no brief was approved in two rounds", null, { text, options: [] });
}

function faultsNamed(ballots: readonly AnswerOf<"approval">[]): readonly string[] {
  const named = ballots.flatMap((ballot) => ballot.briefs.map(({ fault }) => fault));
  return [...new Set(named)].filter((fault) => fault !== "");
}

const scoreBriefs = (briefs: readonly Brief[], ballots: readonly AnswerOf<"approval">[]) =>
  briefs.map((brief, i) => ({
    brief,
    index: i,
    approvals: ballots.filter((ballot) => ballot.briefs[i]?.approved).length,
    covered: ballots.reduce((sum, ballot) => sum + (ballot.briefs[i]?.covered ?? 0), 0),
  }));
