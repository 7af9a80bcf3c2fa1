// A vote from its candidates to its result: admission, election, more tests on the best, and an
// offer that improves on it.
import { issueText } from "../../../core/brief/issue.ts";
import { probeDoesNotRun } from "../../../core/comparison/given-probe.ts";
import { candidatesOf, resultsIn } from "../model/classes-and-ties.ts";
import { assert } from "../../../core/kernel.ts";
import type { Path } from "../../../core/tree.ts";
import type { CheckContext, CheckMeans } from "../../check/engine/context.ts";
import { countVote } from "../model/count.ts";
import { undecided, type HeldVote } from "../model/result.ts";
import { leftOut, resultOf } from "../model/standings.ts";
import { openAdmission, type Contender } from "./admit.ts";
import { openElection, tryGivenProbe } from "./election.ts";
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
  if (untested[0] && !means.agent && !poll.givenProbe) return { result: undecided(untested[0]) };
  const probeFailure = await tryGivenProbe(contenders, first.context);
  if (probeFailure) return { result: { ...undecided(probeDoesNotRun), probeFailure } };

  const evidence = await gatherEvidence(contenders, versionsOf(contenders), means);
  const elected = await elect(issue, contenders, evidence, first.context);
  const { versions, isJudged, doubts } = elected;
  const passes = (key: string | null, suite: string, name: string) =>
    evidence.passes(versions.find(({ solution }) => solution.key === key) ?? null, suite, name);
  const named = admitted.map((one) => ("solution" in one ? { ...one, ...one.solution } : one));
  const ballots = isJudged ? "cast" : means.agent ? "failed" : "none";
  const best = versions.find(({ solution }) => solution.key === elected.count.best?.patch.key);
  const result = {
    ...resultOf(named, elected, { ...evidence, passes }, ballots),
    evidence: { tests: best?.passed.size ?? 0, isJudged },
  };
  const held = { ...elected, contenders, evidence, admit };
  const { commits, offer = null, note } = await makeOffer(result, held);
  const notes = [
    ...doubts,
    ...untested,
    ...versions.flatMap((one) => evidence.unjudgedIn(one)),
    ...[...contenders, ...versions].flatMap(({ name, notes: own, context }) => [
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
  // Of those with the same code, the one with the fewest red flags stands for all.
  const sorted = contenders.toSorted((a, b) => a.solution.flags.length - b.solution.flags.length);
  const solutions = sorted.map((one) => evidence.solutionOf(one));
  const doubts: string[] = [];
  async function judge(versions: readonly Contender[], hasBallots: boolean, wasJudged: boolean) {
    const first = await examine(versions, !hasBallots);
    if (first.kind === "blocked") doubts.push(`Fixed rules had to judge, after ${first.cause}.`);
    const examined = first.kind === "blocked" ? await examine(versions, true) : first;
    assert(examined.kind !== "blocked", "fixed rules judge every finding");
    const isJudged = wasJudged || (hasBallots && first === examined);
    const candidates = candidatesOf(solutions, examined.ruled);
    const count = countVote(candidates, examined.ruled, isJudged);
    return { ...examined, candidates, count, versions, examine, isJudged, doubts };
  }
  const first = await judge(versionsOf(sorted), context.agent !== null, false);
  const { count, versions, ruled, isJudged } = first;
  if (context.agent && !context.givenProbe && !resultsIn(ruled).some(({ script }) => script <= 1)) {
    doubts.push("The model wrote no script that runs, so no call of it was compared.");
  }
  if (!count.best || count.tie || (context.agent && !isJudged)) return first;
  return await judge(await testBest(count.best.patch.key, versions, context), isJudged, isJudged);
}

/** Runs more of the existing tests on the best version, and on all if it breaks one of those. */
async function testBest(key: string, versions: readonly Contender[], { onStep }: CheckMeans) {
  async function widen(one: Contender, files: readonly Path[]): Promise<Contender> {
    onStep?.(`running more of the existing tests on ${one.name}`);
    const tested = await one.testWidely(files);
    const more = tested.broken.filter(({ name }) => !one.broken.some((old) => old.name === name));
    return { ...one, ...tested, broken: [...one.broken, ...more] };
  }
  const best = versions.find(({ solution }) => solution.key === key);
  assert(best !== undefined, "the best is one of the versions");
  const tested = await widen(best, []);
  const breaksMore = tested.broken.length > best.broken.length;
  const all: Contender[] = [];
  for (const one of versions) {
    all.push(one === best ? tested : breaksMore ? await widen(one, tested.suspectFiles) : one);
  }
  return all;
}
