// The election of a brief: proposals, then approval ballots. Equally good briefs never tie.
import type { Brief } from "../brief/brief.ts";
import {
  awaitTasks,
  blockElection,
  type AnswerOf,
  type Election,
  type OpenElection,
} from "./election.ts";
import type { BriefOutcome } from "./outcome.ts";
import { collectAnswers, majorityOf, panelOf, pollPanel } from "./samples.ts";

const rounds = 2;

/**
 * A brief needs more than half of the panel, or the first ballot where that may decide alone; among
 * those wins the one that covers most demands, then the first proposed. Where none has it, the
 * faults go into one more round. One ballot may err, so it never refuses a brief alone.
 * @param isAside solvers and examiner work from the issue itself, unless the brief splits it.
 */
export function decideBrief(
  election: Election,
  vote: { readonly proposals: number; readonly ballots: number | null },
  isAside = false,
): OpenElection | BriefOutcome {
  const panel = panelOf(vote.ballots);
  const majority = majorityOf(panel);
  let faults: readonly string[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const proposed = collectAnswers(
      election,
      "brief",
      { role: "brief", faults },
      round,
      vote.proposals,
    );
    if (proposed.tasks.length > 0) return awaitTasks(proposed.tasks);
    const briefs = proposed.answers.map(({ brief }) => brief);
    if (briefs.length === 0)
      return blockElection(`no agent wrote a usable plan: ${proposed.cause}`);
    // An issue that was misread once is not left to one ballot.
    const mayOneDecide = round === 0 && vote.ballots === null;
    const [only] = isAside && mayOneDecide && vote.proposals === 1 ? briefs : [];
    const hasBallot = election.samples.some(({ role }) => role === "approval");
    if (only && decidesNothing(only) && !hasBallot)
      return { kind: "elected", brief: only, round, index: 0 };
    const ballots = pollPanel(election, { role: "approval", briefs }, round, {
      panel,
      ...(mayOneDecide && { suffices: (ballot) => ballot.briefs.some(({ approved }) => approved) }),
      settles(cast) {
        const most = Math.max(...scoreBriefs(briefs, cast).map(({ approvals }) => approvals));
        return most >= majority || most + panel - cast.length < majority;
      },
    });
    const { needed } = ballots;
    if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
    if (ballots.answers.length < needed) {
      return blockElection(`too few usable ballots on the plans: ${ballots.cause}`);
    }
    const [winner] = scoreBriefs(briefs, ballots.answers)
      .filter(({ approvals }) => approvals >= needed)
      .toSorted((a, b) => b.covered - a.covered);
    if (winner) return { kind: "elected", brief: winner.brief, round, index: winner.index };
    faults = faultsNamed(ballots.answers);
  }
  const fault = faults[0] ?? "the ballots named no fault";
  const text = `What should hold after the change? The last plan was refused because: ${fault}`;
  return blockElection("no plan was approved in two rounds", null, { text, options: [] });
}

/** One ordinary unit, with no permission or bar of its own, leaves a ballot nothing to guard. */
function decidesNothing(brief: Brief): boolean {
  const [unit, second] = brief.kind === "change" ? brief.units : [];
  if (brief.kind !== "change" || !unit || second) return false;
  const { tests, outdated, child, onlyTests, generate, packages, mechanical } = unit;
  const hasBar = brief.requirements.some(({ contract, measure }) => contract ?? measure);
  const isSpecial = [child, onlyTests, generate, packages?.[0], mechanical, outdated[0]].some(
    Boolean,
  );
  return tests.length > 0 && !isSpecial && !hasBar;
}

function faultsNamed(ballots: readonly AnswerOf<"approval">[]): readonly string[] {
  const named = ballots.flatMap((ballot) => ballot.briefs.map(({ fault }) => fault));
  return [...new Set(named)].filter((fault) => fault !== "");
}

/** The faults for which the first round's briefs were refused; none where one was elected. */
export function faultsOfRefusedBriefs({ samples }: Election): readonly string[] {
  const refused = samples.some(({ round }) => round > 0) ? samples : [];
  return faultsNamed(
    refused.flatMap(({ round, answer }) =>
      round === 0 && answer.kind === "approval" ? answer : [],
    ),
  );
}

const scoreBriefs = (briefs: readonly Brief[], ballots: readonly AnswerOf<"approval">[]) =>
  briefs.map((brief, i) => ({
    brief,
    index: i,
    approvals: ballots.filter((ballot) => ballot.briefs[i]?.approved).length,
    covered: ballots.reduce((sum, ballot) => sum + (ballot.briefs[i]?.covered ?? 0), 0),
  }));
