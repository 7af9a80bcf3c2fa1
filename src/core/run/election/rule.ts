// The rules of a run's elections, as they stood when it started.
import type { StopRule } from "../../vote/rule.ts";
import type { Started } from "../event.ts";

/** The stop rule of all elections of a run, frozen with its settings. */
export function ruleOf(started: Pick<Started, "config" | "strata" | "models">): StopRule {
  const { vote } = started.config;
  return {
    unanimous: vote.unanimous,
    lead: vote.lead,
    capVotes: vote.votesMax,
    samplesMax: vote.samplesMax,
    strataMin: Math.min(vote.strataMin, started.strata),
    scatterMax: vote.scatterMax,
    discardsFrom: vote.discardsFrom,
    weighted: started.models.some(({ weight }) => weight < 1),
    failuresDissent: vote.failuresDissent,
  };
}
