// A quick vote runs only the caller's probe on every candidate, and names no winner.
import { issueText } from "../../../core/brief/issue.ts";
import { probeDoesNotRun, type GivenProbe } from "../../../core/comparison/given-probe.ts";
import { notReached, type ScriptRow } from "../../../core/comparison/script-output.ts";
import { shareJobs } from "../../../engine/verification/job-outcomes.ts";
import {
  openCheckContext,
  type CheckedChange,
  type CheckMeans,
} from "../../check/engine/context.ts";
import { observeGivenProbe } from "../../check/engine/given-probe.ts";
import { findSuitesOnce, probeWithoutSetup } from "../../check/engine/quick-probe.ts";
import { undecided, type VoteResult, type VoteRow } from "../model/result.ts";
import type { Poll } from "./poll.ts";

async function runOn(change: CheckedChange, probe: GivenProbe, means: CheckMeans) {
  const bare = await probeWithoutSetup(change, means);
  if (bare) return bare;
  const context = openCheckContext(change, means, await findSuitesOnce(change, means));
  return { context, given: await observeGivenProbe(probe, context) };
}

/** Throws OutsideError where the sandbox fails. */
export async function probeCandidates(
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
