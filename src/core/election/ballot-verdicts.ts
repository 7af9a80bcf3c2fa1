// What the ballots of a panel come to, finding by finding.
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
} from "./election.ts";
import { majorityOf, panelOf, pollPanel } from "./samples.ts";

export interface Ruling {
  /** What most of the panel says; `open` where neither acceptance nor refusal has a majority. */
  readonly verdict: Mark["verdict"];
  /** Ballots that did not accept it. */
  readonly objections: number;
  readonly why: string;
  /** No ballot saw it: it came late, and nothing about it was new. */
  readonly unread?: true;
  /** As in `Mark`. */
  readonly isSideEffect?: true;
  /** What a ballot accepted in it although the issue does not ask for that, in its words. */
  readonly choice?: string;
  /** Its rivals would do, but the ballots prefer it. That ranks versions and divides no vote. */
  readonly prevails?: true;
  /** The mean of the ballots that give one. */
  readonly place?: number;
}

export type RuledFinding = Finding & Ruling;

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
      findings
        .flatMap((one) => marksOn(one, [ballot]))
        .every((mark) => !isObjection(mark) && !mark.isChoice),
    settles: (cast) =>
      findings.every((finding) => {
        const marks = marksOn(finding, cast);
        const { verdict } = rulingOf(marks, majority);
        // Where versions differ, `asked` divides the vote and `fine` does not: it takes a majority.
        const divides = finding.kind === "result" && finding.versions.length < versions.length;
        const plain = verdict !== "open" && !(verdict === "asked" && divides);
        return plain || countVerdict(marks, verdict) >= majority;
      }),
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

const countVerdict = (marks: readonly Mark[], verdict: Mark["verdict"]): number =>
  marks.filter((mark) => mark.verdict === verdict).length;

function rulingOf(marks: readonly Mark[], needed: number): Ruling {
  const against = marks.filter(isObjection);
  const ruling = (verdict: Mark["verdict"], reasons: readonly Mark[]): Ruling => ({
    verdict,
    objections: against.length,
    why: reasons.find(({ why }) => why !== "")?.why ?? "",
  });
  const refusing = marks.filter(isRefused);
  if (refusing.length >= needed) {
    return ruling(
      countVerdict(marks, "misses") > countVerdict(marks, "breaks") ? "misses" : "breaks",
      refusing,
    );
  }
  if (marks.length - against.length < needed) return ruling("open", against);
  // What one ballot noticed is reported, even if the others overlooked it.
  const choice = marks.find(({ isChoice }) => isChoice)?.why;
  const verdict = countVerdict(marks, "fine") < needed ? "asked" : "fine";
  const isSideEffect = verdict === "fine" && marks.some((mark) => mark.isSideEffect);
  const places = marks.flatMap(({ place }) => place ?? []);
  return {
    ...ruling(verdict, [...against, ...marks]),
    ...(places.length > 0 && { place: places.reduce((a, b) => a + b) / places.length }),
    ...(isSideEffect && { isSideEffect }),
    ...(choice && { choice }),
  };
}
