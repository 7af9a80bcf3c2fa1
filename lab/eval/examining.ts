// Simulated examiners and voters. They share the misreadings of those whom they judge.
import type { Review, Solution } from "../../src/core/election/election.ts";
import type { Comparison, Examination, Finding } from "../../src/core/election/examination.ts";
import { withStatus } from "../../src/core/election/findings.ts";
import { assert } from "../../src/core/kernel.ts";
import { failures, fixed, objectsTo, tried, type Agent } from "./agent.ts";
import { examples } from "./ballots.ts";
import { demands, faultsOf, inputs, resultOf, right, type Results } from "./world.ts";

const differOn = (versions: readonly Results[], input: string): boolean =>
  new Set(versions.map((one) => resultOf(one, input))).size > 1;

/** The brief's examples, the inputs of an agent's probes, and those that it suspects by reading. */
function inputsSeen({ issue, random }: Agent, versions: readonly Results[]): readonly string[] {
  const { scriptHits, scriptHitsDifference, reads } = issue.world;
  const faulty = versions.flatMap(faultsOf);
  return inputs.filter(
    (input) =>
      examples.includes(input) ||
      random.chance(differOn(versions, input) ? scriptHitsDifference : scriptHits) ||
      (faulty.includes(input) && random.chance(reads * (1 - issue.difficulty))),
  );
}

const claimOn = (input: string, result: string) => ({
  says: input,
  quote: "",
  call: { input, result, setup: [], script: "" },
});

/** An agent says the same of a result in every version. */
function openJudgment(agent: Agent, seen: readonly string[]) {
  const said = new Map<string, boolean>();
  return (results: Results): readonly string[] =>
    seen.filter((input) => {
      const result = resultOf(results, input);
      const objects = said.get(`${input} ${result}`) ?? objectsTo(agent, input, result);
      said.set(`${input} ${result}`, objects);
      return objects;
    });
}

/** A correction follows the agent's own reading, also where that is wrong. */
function corrected(agent: Agent, results: Results, faults: readonly string[]) {
  const misread = Object.entries(agent.reading).filter(([input]) => faults.includes(input));
  return tried(agent, { ...fixed(agent, results, faults), ...Object.fromEntries(misread) });
}

/**
 * Takes the version in which it sees the fewest faults, and corrects those. Null if tests fail.
 * A voter does the same with its one version, and leaves what it cannot correct to the next.
 */
export function examine(
  { versions, objections, findings = [] }: Review,
  agent: Agent,
  resultsOf: (key: string) => Results,
  isVoter: boolean,
): { readonly patch: Solution; readonly results: Results } | null {
  const all = versions.map(({ key }) => resultsOf(key));
  const red = versions.flatMap(({ key, suite }) =>
    suite ? failures(resultsOf(suite.key), resultsOf(key)) : [],
  );
  const known = [...objections, ...withStatus(findings, "corrected")].map(({ says }) => says);
  const seen = [...new Set([...inputsSeen(agent, all), ...red, ...known])];
  const judge = openJudgment(agent, seen);
  const [best] = versions
    .map((taken) => ({ taken, found: judge(resultsOf(taken.key)) }))
    .toSorted((a, b) => a.found.length - b.found.length);
  assert(best !== undefined, "an examiner has no version");
  const [{ taken, found }, before] = [best, resultsOf(best.taken.key)];
  const unchanged = { key: taken.key, results: before };
  const code = found[0] ? (corrected(agent, before, found) ?? (isVoter && unchanged)) : unchanged;
  if (!code) return null;
  const { key, results } = code;
  const shown = found.filter((input) => differOn([before, results], input));
  const examination: Examination = {
    taken: taken.key,
    isCorrected: key !== taken.key,
    findings: [
      ...[...new Set([...objections.map(({ says }) => says), ...found])]
        .filter((input) => !shown.includes(input))
        .map((input): Finding => ({
          ...claimOn(input, resultOf(results, input)),
          should: "",
          isRegression: !demands.includes(input),
          status: "blocking",
        })),
      ...shown.map((input): Finding => ({
        ...claimOn(input, resultOf(results, input)),
        before: resultOf(before, input),
        status: "corrected",
      })),
    ],
    hasUnshownFault: false,
    decisions: [],
    probes: [],
    comparison: compare(results, all, seen),
  };
  return { patch: { ...taken, key, examination }, results };
}

function compare(patch: Results, rivals: readonly Results[], seen: readonly string[]): Comparison {
  const changed = seen.flatMap((input) => {
    const [today, after] = [demands.includes(input) ? "old" : right, resultOf(patch, input)];
    return today === after ? [] : ({ input, today, after, kind: "asked", why: "" } as const);
  });
  const differences = seen.filter((input) => differOn(rivals, input)).length;
  const unchanged = seen.length - changed.length;
  return { changed, unchanged, differences, departures: [], unreached: [], worse: [] };
}
