// What the ballots on failing conformance cases come to, case by case.
import {
  awaitTasks,
  blockElection,
  type AnswerOf,
  type BlockedElection,
  type Election,
  type FailingCase,
  type Mark,
  type OpenElection,
  type RoleTask,
} from "../../../core/election/election.ts";
import { majorityOf, pollPanel } from "../../../core/election/samples.ts";

interface Ruling {
  /** What most of the panel says; `open` where neither acceptance nor refusal has a majority. */
  readonly verdict: Mark["verdict"];
  readonly why: string;
}

/** Whether a maintainer would refuse it. */
export const isRefused = ({ verdict }: Pick<Mark, "verdict">): boolean =>
  verdict === "misses" || verdict === "breaks";

const isObjection = (mark: Mark): boolean => isRefused(mark) || mark.verdict === "open";

/** One round of ballots. @returns the rulings by the ids of the findings, once they stand. */
export function judgeFindings(
  election: Election,
  task: Extract<RoleTask, { readonly role: "review" }>,
  round: number,
  panel: number,
):
  | OpenElection
  | BlockedElection
  | { readonly kind: "ruled"; readonly rulings: ReadonlyMap<string, Ruling> } {
  const { findings } = task;
  const majority = majorityOf(panel);
  const ballots = pollPanel(election, task, round, {
    panel,
    settles: (cast) =>
      findings.every((one) => rulingOf(marksOn(one, cast), majority).verdict !== "open"),
  });
  if (ballots.tasks.length > 0) return awaitTasks(ballots.tasks);
  if (ballots.answers.length < majority) {
    return blockElection(`too few usable ballots on the results: ${ballots.cause}`);
  }
  const ruled = (one: FailingCase) =>
    [one.id, rulingOf(marksOn(one, ballots.answers), majority)] as const;
  return { kind: "ruled", rulings: new Map(findings.map(ruled)) };
}

function marksOn({ id }: FailingCase, ballots: readonly AnswerOf<"review">[]): Mark[] {
  const silence: Mark = { finding: id, verdict: "open", why: "" };
  return ballots.map(({ marks }) => marks.find(({ finding }) => finding === id) ?? silence);
}

function rulingOf(marks: readonly Mark[], needed: number): Ruling {
  const against = marks.filter(isObjection);
  const ruling = (verdict: Mark["verdict"], reasons: readonly Mark[]): Ruling => ({
    verdict,
    why: reasons.find(({ why }) => why !== "")?.why ?? "",
  });
  const refusing = marks.filter(isRefused);
  if (refusing.length >= needed) return ruling("misses", refusing);
  const isAccepted = marks.length - against.length >= needed;
  return isAccepted ? ruling("fine", [...against, ...marks]) : ruling("open", against);
}
