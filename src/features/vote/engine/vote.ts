// A vote from its candidates to its result: admission, election, more tests on the best, and an
// offer that improves on it.
import { issueText } from "../../../core/brief/issue.ts";
import { candidatesOf } from "../../../core/election/classes-and-ties.ts";
import { assert } from "../../../core/kernel.ts";
import type { CheckContext, CheckMeans } from "../../check/engine/context.ts";
import { countVote } from "../model/count.ts";
import { undecided, type HeldVote } from "../model/result.ts";
import { leftOut, resultOf } from "../model/standings.ts";
import { openAdmission, type Contender } from "./admit.ts";
import { openElection } from "./election.ts";
import { gatherEvidence, type Evidence } from "./evidence.ts";
import { makeOffer } from "./offer.ts";
import type { LeftOut, Poll } from "./poll.ts";

const versionsOf = (contenders: readonly Contender[]): readonly Contender[] =>
  [...Map.groupBy(contenders, ({ solution }) => solution.key).values()].flatMap((same) =>
    same.slice(0, 1),
  );

/** Throws OutsideError where the model or the sandbox fails. */
export async function holdVote(poll: Poll, means: CheckMeans): Promise<HeldVote> {
  const { issue, entrants, ...terms } = poll;
  const admit = openAdmission({ ...terms, description: issueText(issue) }, entrants, means);
  const admitted: (Contender | LeftOut)[] = [];
  for (const one of entrants) {
    if ("tree" in one) means.onStep?.(`running the nearest tests on ${one.name}`);
    admitted.push(await admit(one));
  }
  const contenders = admitted.filter((one) => "solution" in one);
  const [first] = contenders;
  if (!first) {
    const candidates = admitted.flatMap((one) => ("because" in one ? leftOut(one) : []));
    return { result: { ...undecided("Every candidate is left out."), candidates } };
  }
  const { base, problem } = first.suites;
  const untested = base ? [] : [`The tests do not run on the base: ${problem}`];
  if (untested[0] && means.agent === null) return { result: undecided(untested[0]) };

  const evidence = await gatherEvidence(contenders, versionsOf(contenders), means);
  const byModel = await elect(issue, contenders, evidence, first.context);
  // Without ballots, the tests still show something.
  const elected =
    byModel.kind === "blocked"
      ? await elect(issue, contenders, evidence, { ...first.context, agent: null })
      : byModel;
  assert(elected.kind !== "blocked", "fixed rules judge every finding");

  const named = admitted.map((one) => ("solution" in one ? { ...one, ...one.solution } : one));
  const result = resultOf(named, elected, evidence, elected.isJudged);
  const {
    commits,
    offer = null,
    note,
  } = await makeOffer(result, { ...elected, contenders, evidence, admit });
  const notes = [
    ...(byModel.kind === "blocked" ? [`Only fixed rules judged, after ${byModel.cause}.`] : []),
    ...untested,
    ...[...contenders, ...elected.versions].flatMap(({ name, notes: own, context }) => [
      ...own.map((text) => `${name}: ${text}`),
      ...context.doubts,
    ]),
    ...(note ? [note] : []),
  ];
  return { result: { ...result, offer, notes: [...new Set(notes)] }, ...(commits && { commits }) };
}

/** Counts once, and again after more tests on the best. */
async function elect(
  issue: Poll["issue"],
  contenders: readonly Contender[],
  evidence: Evidence,
  context: CheckContext,
) {
  const examine = openElection(issue, evidence, context);
  const isJudged = context.agent !== null;
  async function judge(versions: readonly Contender[]) {
    const examined = await examine(versions);
    if (examined.kind === "blocked") return examined;
    const solutions = contenders.map((one) => evidence.solutionOf(one));
    const candidates = candidatesOf(solutions, examined.ruled);
    const count = countVote(candidates, examined.ruled, isJudged);
    return { ...examined, candidates, count, versions, examine, isJudged };
  }
  const first = await judge(versionsOf(contenders));
  if (first.kind === "blocked" || !first.count.best || first.count.tie) return first;
  return await judge(await testBest(first.count.best.patch.key, first.versions, context));
}

/** Runs more of the existing tests on the best version, and on all if it breaks one of those. */
async function testBest(key: string, versions: readonly Contender[], { onStep }: CheckMeans) {
  async function widen(one: Contender): Promise<Contender> {
    onStep?.(`running more of the existing tests on ${one.name}`);
    const { broken, notes } = await one.testWidely();
    const more = broken.filter(({ name }) => !one.broken.some((known) => known.name === name));
    return { ...one, broken: [...one.broken, ...more], notes };
  }
  const best = versions.find(({ solution }) => solution.key === key);
  const tested = best && (await widen(best));
  const breaksMore = tested?.broken.length !== best?.broken.length;
  const all: Contender[] = [];
  for (const one of versions) {
    all.push(tested && one === best ? tested : breaksMore ? await widen(one) : one);
  }
  return all;
}
