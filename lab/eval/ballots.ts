// Simulated ballots on briefs. They share the misreadings of those whom they judge.
import type { Answer } from "../../src/core/election/election.ts";
import type { Agent } from "./agent.ts";
import { demands, resultOf, type Results } from "./world.ts";

/** What a brief means in the simulation. */
export interface Proposal {
  readonly reading: Results;
  /** It does not name an existing test that must change. */
  readonly omitsOutdated: boolean;
}

/** The inputs of a brief's examples. */
export const examples = ["example", "reading"];

/** An approval ballot. @param settled whether the requirements are given, and so not judged. */
export function approval(agent: Agent, proposals: readonly Proposal[], settled: boolean): Answer {
  const { overlooks, objects } = agent.issue.world;
  const briefs = proposals.map(({ reading, omitsOutdated }) => {
    const differs = examples.some((one) => resultOf(reading, one) !== resultOf(agent.reading, one));
    const faulty = omitsOutdated || (differs && !settled);
    const approved = faulty ? agent.errs(overlooks) : !agent.errs(objects);
    return { approved, covered: demands.length, fault: approved ? "" : "a fault" };
  });
  return { kind: "approval", briefs };
}
