// What the ballots on failing conformance cases come to, case by case.
import {
  awaitTasks,
  blockElection,
  type AnswerOf,
  type BlockedElection,
  type Election,
  type Finding,
  type Mark,
  type OpenElection,
  type RoleTask,
} from "../../../core/election/election.ts";
import { majorityOf, panelOf, pollPanel } from "../../../core/election/samples.ts";

interface Ruling {
  /** What most of the panel says; `open` where neither acceptance nor refusal has a majority. */
  readonly verdict: Mark["verdict"];
  /** Ballots that did not accept it. */
  readonly objections: number;
  readonly why: string;
}

/** Whether a maintainer would refuse it. */
export const isRefused = ({ verdict }: Pick<Mark, "verdict">): boolean =>
  verdict === "misses" || verdict === "breaks";

const isObjection = (mark: Mark): boolean => isRefused(mark) || mark.verdict === "open";

/**
 * One round of ballots. @returns the rulings by the ids of the findings, once they stand.
 * @param panel null where a first ballot that objects to nothing decides alone.
 */
export function judgeFindings(
  election: Election,
  task: Extract<RoleTask, { readonly role: "review" }>,
  round: number,
  panel: number | null,
):
  | OpenElection
  | BlockedElection
  | { readonly kind: "ruled"; readonly rulings: ReadonlyMap<string, Ruling> } {
  const { findings, versions } = task;
  const majority = majorityOf(panelOf(panel));
  const ballots = pollPanel(election, task, round, {
    ballots: panel,
    suffices: (ballot) =>
      findings.flatMap((one) => marksOn(one, [ballot])).every((mark) => !isObjection(mark)),
    settles: (cast) =>
      findings.every((one) => rulingOf(marksOn(one, cast), majority).verdict !== "open"),
  });
  const { needed } = ballots;
  if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
  if (ballots.answers.length < needed) {
    return blockElection(
      `too few usable ballots on the results: ${ballots.cause}`,
      versions[0]?.diff,
    );
  }
  const ruled = (one: Finding) =>
    [one.id, rulingOf(marksOn(one, ballots.answers), needed)] as const;
  return { kind: "ruled", rulings: new Map(findings.map(ruled)) };
}

function marksOn({ id, required }: Finding, ballots: readonly AnswerOf<"review">[]): Mark[] {
  const silence: Mark = { finding: id, verdict: required ? "open" : "fine", why: "" };
  return ballots.map(({ marks }) => marks.find(({ finding }) => finding === id) ?? silence);
}

function rulingOf(marks: readonly Mark[], needed: number): Ruling {
  const against = marks.filter(isObjection);
  const ruling = (verdict: Mark["verdict"], reasons: readonly Mark[]): Ruling => ({
    verdict,
    objections: against.length,
    why: reasons.find(({ why }) => why !== "")?.why ?? "",
  });
  const refusing = marks.filter(isRefused);
  if (refusing.length >= needed) return ruling("misses", refusing);
  const isAccepted = marks.length - against.length >= needed;
  return isAccepted ? ruling("fine", [...against, ...marks]) : ruling("open", against);
}
