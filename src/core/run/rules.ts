// What a new run does, and a run of an earlier release does not. A run stores these switches in its
// first event, so that its journal keeps its meaning. The rules of one release share a switch.

export const currentRules = {
  /**
   * In a whole program, an agent plans refactorings, and conformance tests go by topic and share
   * helpers. That takes a sandbox.
   */
  reviewsStructure: true,
  /** Solvers read the issue, not the brief. */
  solvesIndependently: true,
} as const;

export type Rules = Partial<typeof currentRules>;
export type Rule = keyof Rules;

export function rulesWithout(exceptions: readonly Rule[]): Rules {
  const rules: { -readonly [R in Rule]?: true } = { ...currentRules };
  for (const rule of exceptions) delete rules[rule];
  return rules;
}
