// Simulated ballots on briefs and findings. They share the misreadings of those whom they judge.
import type { Answer, Finding, Mark } from "../../src/core/election/election.ts";
import { objectsTo, type Agent } from "./agent.ts";
import { demands, faultsOf, resultOf, type Results } from "./world.ts";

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

/** A ballot on findings. Each mark's reason is the input that it is about. */
export function review(
  agent: Agent,
  findings: readonly Finding[],
  resultsOf: (key: string) => Results,
): Answer {
  const { world, difficulty } = agent.issue;
  // One ballot says the same of a result wherever it sees it: in a script's row or a failing test.
  const said = new Map<string, Mark["verdict"]>();
  const mark = ({ id }: Finding, input: string, result: string): Mark => {
    const verdict = said.get(`${input} ${result}`) ?? verdictOn(agent, input, result);
    said.set(`${input} ${result}`, verdict);
    return { finding: id, verdict, why: input };
  };
  const marks = findings.flatMap((one): readonly Mark[] => {
    if (one.kind === "result") return one.required ? [mark(one, one.input, one.result)] : [];
    if (one.kind === "case") return [notAsked(mark(one, one.name, one.error))];
    const results = resultsOf(one.versions[0] ?? "");
    const found = faultsOf(results)
      .filter((input) => !said.has(`${input} ${resultOf(results, input)}`))
      .find(() => agent.random.chance(world.reads * (1 - difficulty)));
    if (found === undefined) return [{ finding: one.id, verdict: "fine", why: "" }];
    const verdict = verdictOn(agent, found, resultOf(results, found));
    return [notAsked({ finding: one.id, verdict, why: found })];
  });
  return { kind: "review", marks };
}

const notAsked = (mark: Mark): Mark =>
  mark.verdict === "asked" ? { ...mark, verdict: "fine" } : mark;

function verdictOn(agent: Agent, input: string, result: string): Mark["verdict"] {
  const { unsure, objects } = agent.issue.world;
  const demanded = demands.includes(input);
  if (!objectsTo(agent, input, result)) return demanded || agent.errs(objects) ? "asked" : "fine";
  if (!result.startsWith("wrong") && agent.random.chance(unsure)) return "open";
  return demanded ? "misses" : "breaks";
}
