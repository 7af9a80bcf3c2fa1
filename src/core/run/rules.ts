// What a new run does, and a run of an earlier release does not. A run stores these switches in its
// first event, so that its journal keeps its meaning. The rules of one release share a switch.

export const currentRules = {
  /**
   * Units are solved while one that they need waits for a review, and the person who started the
   * run is told when its pull request is ready.
   */
  worksAhead: true,
  /** A brief's wrong guess at a result needs no review. */
  acceptsGuesses: true,
  /**
   * In a whole program, an agent plans refactorings, and conformance tests go by topic and share
   * helpers. That takes a sandbox.
   */
  reviewsStructure: true,
  /** Solvers read the issue, not the brief. */
  solvesIndependently: true,
  /** A run that halts delivers its best result as a draft, not as a diff in a comment. */
  keepsResults: true,
  /**
   * Doubts about units wait for the final gate. An approval binds solvers only to its answers, and
   * makes a backlog of the parts that the issue has by then.
   */
  gathersDoubts: true,
  /**
   * The editor describes the work. Decisions are numbered after the plan's points, and in a backlog
   * issue by issue.
   */
  hasEditor: true,
  /**
   * A request that is declined holds the gate like one that has failed, and a finished issue of a
   * backlog is corrected where it no longer fits.
   */
  keepsRequests: true,
} as const;

export type Rules = Partial<typeof currentRules>;
export type Rule = keyof Rules;

export function rulesWithout(exceptions: readonly Rule[]): Rules {
  const rules: { -readonly [R in Rule]?: true } = { ...currentRules };
  for (const rule of exceptions) delete rules[rule];
  return rules;
}
