// The count of a vote. It ranks as an election does, but no further solutions can be drawn, so a
// tie ends with a question.
import type { RuledFinding } from "../../../core/election/ballot-verdicts.ts";
import { bestOf, dividingRows, resultsIn, type Candidate } from "./classes-and-ties.ts";
import type { Finding, Mark, ResultFinding } from "../../../core/election/election.ts";

export interface Count {
  /** Absent if every candidate is out. */
  readonly best: Candidate | undefined;
  /** Those that are not out. */
  readonly viable: readonly Candidate[];
  /** Those that nothing showed to be worse than the best, including it. */
  readonly leaders: readonly Candidate[];
  /** What divides the leaders, so that none wins. */
  readonly tie: RuledFinding | undefined;
}

const openIn = ({ findings }: Candidate): readonly RuledFinding[] =>
  findings.filter(({ verdict }) => verdict === "open");

/** What counts against a candidate, the gravest first. */
const faultsOf = (one: Candidate): readonly number[] => [
  one.refused.length,
  -one.findings.filter(({ prevails }) => prevails).length,
];

/** Anybody can add tests that a rival fails, so their number says nothing. */
const failsMoreThan = (a: Candidate, b: Candidate): boolean => {
  const testsOf = (one: Candidate) =>
    new Set(openIn(one).map((open) => (open.kind === "case" ? open.suite + open.name : open.id)));
  const [own, other] = [testsOf(a), testsOf(b)];
  return own.size > other.size && [...other].every((name) => own.has(name));
};

const behaviourOf = (one: Candidate): string =>
  [one.class, ...openIn(one).map(({ id }) => id)].join();
const authorsOf = (all: readonly Candidate[]): number =>
  all.reduce((sum, { authors }) => sum + authors, 0);

/**
 * Whether it fails no test, and solves the issue's own example or most of what was tried. A script
 * looks for what the candidates leave undone, and often finds something in each.
 */
function isPartlyRight({ findings, refused }: Candidate): boolean {
  const solved = resultsIn(findings).filter(({ verdict }) => verdict === "asked").length;
  const missed = resultsIn(refused);
  const needed = missed.some(({ script }) => script === 0) ? missed.length + 1 : 1;
  return missed.length === refused.length && solved >= needed;
}

/** @param isJudged ballots have read the issue, so agreement settles nothing they left open. */
export function countVote(
  candidates: readonly Candidate[],
  ruled: readonly RuledFinding[],
  isJudged: boolean,
): Count {
  function compareFaults(a: Candidate, b: Candidate): number {
    const others = faultsOf(b);
    return faultsOf(a).reduce((order, count, i) => order || count - (others[i] ?? 0), 0);
  }
  const sound = candidates.filter((one) => one.class !== null);
  const viable = (sound.length > 0 ? sound : candidates.filter(isPartlyRight)).toSorted(
    compareFaults,
  );
  const fewest = viable.filter((one) => viable[0] && compareFaults(one, viable[0]) === 0);
  // What ballots leave open is a question, and counts against nobody.
  const top = fewest.filter(
    (one) => isJudged || !fewest.some((other) => failsMoreThan(one, other)),
  );
  const [largest = [], second = []] = [...Map.groupBy(top, behaviourOf).values()].toSorted(
    (a, b) => authorsOf(b) - authorsOf(a),
  );
  const divides = (one: RuledFinding): boolean =>
    top.some(({ findings }) => findings.includes(one)) &&
    top.some(({ findings }) => !findings.includes(one));
  const open = top.flatMap(openIn).find(divides);
  const isTied = (isJudged && open !== undefined) || authorsOf(largest) === authorsOf(second);
  // The call with the most results settles the most.
  const rows = dividingRows(ruled)
    .map((row) => row.filter(divides))
    .toSorted((a, b) => b.length - a.length);
  const tie = isTied ? (open ?? rows.flat()[0]) : undefined;
  const leaders = tie ? top : largest;
  return { best: bestOf(leaders), viable, leaders, tie };
}

/** The name under which tests fail that do not even load. */
export const allCases = "(all cases)";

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
    // They probably use a name that only their author's code has.
    if (finding.name === allCases) return mark("fine");
    return known.isFault(finding) ? mark("breaks", "it passes today") : mark("open");
  }
  if (finding.result === finding.today) return mark("fine");
  return known.isRegression(finding) ? mark("breaks", "it works today") : mark("asked");
}
