// Checks that no final gate passes flagged code that no person has approved.
import type { Sha } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Repository } from "../../src/engine/ports.ts";
import { ancestry, standsAt, type Hub } from "./hub.ts";

/** Notes what a check run allows. */
export function recordGate(hub: Hub, check: Parameters<Repository["check"]>[0], now: number): void {
  const { head, conclusion, externalId } = check;
  if (conclusion === "success") hub.passed.add(head);
  const passes = conclusion === "success" || conclusion === "neutral";
  for (const { number, state, branch } of hub.pulls)
    if ((state === "open" || (state === "closed" && !passes)) && standsAt(hub, branch) === head)
      hub.gates.push({ at: now, pull: number, head, passes });
  const [, run, name] = /^(\d+\/(.+)):final:/.exec(externalId) ?? [];
  if (!run || !passes) return;
  const pull = hub.pulls.find(({ branch }) => branch === `quorum/${name}`);
  if (!pull?.approvedBy.length) hub.passedUnreviewed.push({ run, head });
}

/** It goes by the winners and by GitHub's reviews, not by what the runs have gathered. */
export function unreviewedFlags(hub: Hub, runs: readonly Run[]): readonly string[] {
  const isFlagged = ({ units, final: { amendments } }: Run, offered?: Sha): boolean =>
    units.slice(0, amendments?.from).some(({ phase, pull, child, skipped }) => {
      if (phase.kind !== "merged" || skipped !== undefined) return false;
      // A halted backlog's gate passes before its later issues are merged.
      if (offered && ancestry(hub, offered).every(({ sha }) => sha !== phase.commit)) return false;
      if (hub.pulls.some((one) => one.number === pull && one.approvedBy.length > 0)) return false;
      const below = runs.find(({ started }) => started.run === child?.run);
      return below ? isFlagged(below) : (phase.won?.flags.length ?? 0) > 0;
    });
  return runs
    .filter((run) =>
      hub.passedUnreviewed.some(
        (one) => one.run === run.started.run && isFlagged(run, run.started.backlog && one.head),
      ),
    )
    .map(({ started }) => `the final gate of ${started.run} passed a red flag without a review`);
}
