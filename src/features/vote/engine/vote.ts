// A vote from its candidates to its result: their admission, and then an election or only tests.
import { issueText } from "../../../core/brief/issue.ts";
import {
  findProbeFailure,
  probeDoesNotRun,
  type GivenProbe,
} from "../../../core/comparison/given-probe.ts";
import { notReached, type ScriptRow } from "../../../core/comparison/script-output.ts";
import { runProbe } from "../../../engine/agents/examining/run-probes.ts";
import { shareJobs } from "../../../engine/verification/job-outcomes.ts";
import {
  openCheckContext,
  type CheckedChange,
  type CheckMeans,
} from "../../check/engine/context.ts";
import { observeGivenProbe } from "../../check/engine/given-probe.ts";
import { findSuitesOnce, probeWithoutSetup } from "../../check/engine/quick-probe.ts";
import { undecided, type HeldVote, type VoteResult, type VoteRow } from "../model/result.ts";
import { standingsOf } from "../model/standings.ts";
import { notesOn, openAdmission, type Contender, type Field } from "./admit.ts";
import { resultOfElection } from "./by-election.ts";
import { voteByTests } from "./by-tests.ts";
import { electAmong } from "./election.ts";
import { givenProbeOf } from "./evidence.ts";
import { sidesOf } from "./examined-patches.ts";
import type { LeftOut, Poll } from "./poll.ts";

/** Of those with the same code, one with the fewest red flags, then with tests, stands for all. */
function versionsOf(contenders: readonly Contender[]): readonly Contender[] {
  const rankOf = ({ solution, context }: Contender): number =>
    2 * solution.flags.length + Number(context.changes.tests.length === 0);
  return [...Map.groupBy(contenders, ({ solution }) => solution.key).values()].flatMap((same) =>
    same.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, 1),
  );
}

/** Throws OutsideError where the model or the sandbox fails. */
export async function holdVote(poll: Poll, means: CheckMeans): Promise<HeldVote> {
  if (poll.isQuick && poll.givenProbe)
    return { result: await probeCandidates(poll, poll.givenProbe, means) };
  const { issue, entrants, ...terms } = poll;
  const admit = openAdmission({ ...terms, description: issueText(issue) }, entrants, means);
  const admitted: (Contender | LeftOut)[] = [];
  for (const one of entrants) {
    if ("tree" in one) means.onStep?.(`running the nearest tests on ${one.name}`);
    admitted.push(await admit(one));
  }
  const contenders = admitted.filter((one) => "solution" in one);
  const columns = admitted.map((one) =>
    "solution" in one ? { name: one.name, ...one.solution } : one,
  );
  const [first, ...others] = versionsOf(contenders);
  if (!first) {
    const standings = standingsOf(columns, [], { winner: null, leaders: [], sound: [] });
    return { result: { ...undecided("Every candidate is left out."), ...standings } };
  }
  const field: Field = { columns, contenders, versions: [first, ...others] };
  const { base, problem } = first.context.suites;
  const untested = base ? [] : [`The tests do not run on the base: ${problem}`];
  if (untested[0] && !means.agent && !poll.givenProbe) return { result: undecided(untested[0]) };
  const probeFailure = await tryGivenProbe(field);
  if (probeFailure) return { result: { ...undecided(probeDoesNotRun), probeFailure } };

  const elected = means.agent && (await electAmong({ ...field, admit }));
  const held =
    elected?.kind === "elected"
      ? await resultOfElection(field, elected)
      : await voteByTests(field, elected && `The model's election has no result: ${elected.cause}`);
  const notes = new Set([...untested, ...held.result.notes, ...contenders.flatMap(notesOn)]);
  return { ...held, result: { ...held.result, notes: [...notes] } };
}

/** Why the probe that came with the vote runs on no version; null if it does, or none came. */
async function tryGivenProbe({ versions }: Field) {
  const probe = givenProbeOf(versions);
  if (!probe) return null;
  const runs = [];
  for (const side of [sidesOf(versions[0]).base, ...versions.map((one) => sidesOf(one).head)]) {
    runs.push(await runProbe(probe, side));
    if (!findProbeFailure(runs, probe.harness)) return null;
  }
  return findProbeFailure(runs, probe.harness);
}

// A quick vote runs only the caller's probe on every candidate, and names no winner.

async function runOn(change: CheckedChange, probe: GivenProbe, means: CheckMeans) {
  const bare = await probeWithoutSetup(change, means);
  if (bare) return bare;
  const context = openCheckContext(change, means, await findSuitesOnce(change, means));
  return { context, given: await observeGivenProbe(probe, context) };
}

/** Throws OutsideError where the sandbox fails. */
async function probeCandidates(
  poll: Poll,
  probe: GivenProbe,
  means: CheckMeans,
): Promise<VoteResult> {
  const { issue, entrants, ...terms } = poll;
  const share = shareJobs();
  const runs: (Awaited<ReturnType<typeof runOn>> | null)[] = [];
  for (const one of entrants) {
    const own = { ...terms, description: issueText(issue), trustsManifests: !one.isForeign };
    const shared = { ...means, sandbox: share(means.sandbox) };
    runs.push("tree" in one ? await runOn({ ...own, head: one.tree }, probe, shared) : null);
  }
  const ran = runs.flatMap((one) => one?.given ?? []);
  const probeFailure = ran.every(({ failure }) => failure) && ran[0]?.failure;
  if (probeFailure) return { ...undecided(probeDoesNotRun), probeFailure };
  const inputs = new Set(ran.flatMap(({ after }) => after.rows.map(({ input }) => input)));
  const rows = [...inputs].map((call): VoteRow => {
    const resultIn = (some: readonly ScriptRow[] = []) =>
      some.find(({ input }) => input === call)?.result ?? notReached;
    const results = runs.map(
      (one) => one && { text: resultIn(one.given.after.rows), isWrong: false },
    );
    return { setup: [], call, today: resultIn(ran[0]?.before.rows), results };
  });
  return {
    ...undecided("Only the probe ran, so judge its rows yourself."),
    candidates: entrants.map((one) => ({
      name: one.name,
      flags: [],
      ...("tree" in one
        ? { standing: "open", reasons: [] }
        : { standing: "left out", reasons: [one.because] }),
    })),
    rows,
    notes: [...new Set(runs.flatMap((one) => one?.context.notes ?? []))],
  };
}
