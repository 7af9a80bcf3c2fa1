// The count of a vote. It ranks as an election does, but no further solutions can be drawn, so a
// tie ends with a question.
import type { RuledFinding } from "../../../core/election/ballot-verdicts.ts";
import { bestOf, dividingRows, type Candidate } from "../../../core/election/classes-and-ties.ts";
import type { Finding, Mark, ResultFinding } from "../../../core/election/election.ts";

export interface Count {
  /** Absent if every candidate is out. */
  readonly best: Candidate | undefined;
  /** Those that nothing showed to be worse than the best, including it. */
  readonly leaders: readonly Candidate[];
  /** What divides the leaders, so that none wins. */
  readonly tie: RuledFinding | undefined;
}

const openIn = ({ findings }: Candidate): readonly RuledFinding[] =>
  findings.filter(({ verdict }) => verdict === "open");

/** What counts against a candidate, the gravest first. What ballots leave open is a question. */
const faultsOf = (one: Candidate, isJudged: boolean): readonly number[] => [
  -one.findings.filter(({ prevails }) => prevails).length,
  one.refused.length,
  isJudged ? 0 : openIn(one).length,
];

const behaviourOf = (one: Candidate): string =>
  [one.class, ...openIn(one).map(({ id }) => id)].join();
const authorsOf = (all: readonly Candidate[]): number =>
  all.reduce((sum, { authors }) => sum + authors, 0);

/** @param isJudged ballots have read the issue, so agreement settles nothing they left open. */
export function countVote(
  candidates: readonly Candidate[],
  ruled: readonly RuledFinding[],
  isJudged: boolean,
): Count {
  function compareFaults(a: Candidate, b: Candidate): number {
    const others = faultsOf(b, isJudged);
    return faultsOf(a, isJudged).reduce((order, count, i) => order || count - (others[i] ?? 0), 0);
  }
  const viable = candidates.filter((one) => one.class !== null).toSorted(compareFaults);
  const top = viable.filter((one) => viable[0] && compareFaults(one, viable[0]) === 0);
  const [largest = [], second = []] = [...Map.groupBy(top, behaviourOf).values()].toSorted(
    (a, b) => authorsOf(b) - authorsOf(a),
  );
  const divides = (one: RuledFinding): boolean =>
    top.some(({ findings }) => findings.includes(one)) &&
    top.some(({ findings }) => !findings.includes(one));
  const open = top.flatMap(openIn).find(divides);
  const isTied = (isJudged && open !== undefined) || authorsOf(largest) === authorsOf(second);
  const tie = isTied ? (open ?? dividingRows(ruled).flat().find(divides)) : undefined;
  const leaders = tie ? top : largest;
  return { best: bestOf(leaders), leaders, tie };
}

/** What fixed rules know, where no model can read the issue. */
export interface KnownFaults {
  /** Whether a check without a model calls this result a regression. */
  isRegression(result: ResultFinding): boolean;
  /** Whether a failing test shows a fault, and not just another reading of the issue. */
  isFault(failure: Extract<Finding, { readonly kind: "case" }>): boolean;
}

/** Takes the place of a ballot. Every changed result counts as asked for, so rivals divide. */
export function markByRule(finding: Finding, known: KnownFaults): Mark {
  const mark = (verdict: Mark["verdict"], why = "") => ({ finding: finding.id, verdict, why });
  if (finding.kind === "version") return mark("fine");
  if (finding.kind === "case") {
    return known.isFault(finding) ? mark("breaks", "it passes today") : mark("open");
  }
  if (finding.result === finding.today) return mark("fine");
  return known.isRegression(finding) ? mark("breaks", "it works today") : mark("asked");
}
