// Work that was done under other rules, and enters the run as it stands.
import { describeAction, recordDescription } from "../editor/run.ts";
import { emptyElection } from "../election/election.ts";
import { withFinal } from "../pull-request/state.ts";
import { blockRun } from "./block.ts";
import { stopRuleOf } from "./begin.ts";
import { restartBriefing } from "./elected-brief.ts";
import type { EventOf, Restoration } from "./event.ts";
import { runBranch } from "./names.ts";
import type { Run } from "./state.ts";
import { chargeUnit, startRebrief } from "./unit/attempts.ts";
import { markStatusStale, startReadyUnits, withUnit, withUnitPlan } from "./unit/plan.ts";
import { blockedPhase, electedPhase, type UnitPhase, type UnitState } from "./unit/state.ts";

type Change<Of extends Restoration["of"]> = Extract<Restoration, { readonly of: Of }>;

export function applyRestored(run: Run, { at, change }: EventOf<"restored">): Run {
  if (change === undefined) return run;
  if (change.of === "description") {
    const due = describeAction(run, change.unit);
    if (due?.kind !== "describe") return run;
    const description = { work: due.work, parts: [], told: [] };
    return recordDescription(run, { kind: "described", at, unit: due.unit, description });
  }
  if (change.of === "runBranch") {
    const branch = { ...run.branch, name: runBranch(run.started) };
    return withFinal({ ...run, branch }, { isOfOnlyUnit: false });
  }
  return change.of === "samples" ? addSamples(run, change) : markStatusStale(restore(run, change));
}

function restore(
  run: Run,
  change: Exclude<Restoration, Change<"samples" | "description" | "runBranch">>,
): Run {
  switch (change.of) {
    case "settings": {
      const started = { ...run.started, config: change.config };
      return { ...run, started, rule: stopRuleOf(started) };
    }
    case "plan": {
      const { requirements, plan } = change;
      return startReadyUnits(withUnitPlan({ ...run, requirements }, plan, run.units));
    }
    case "phase":
      return startReadyUnits({ ...run, phase: { kind: change.phase } });
    case "block":
      return blockRun(run, change.cause);
    case "unit":
      return placeUnit(run, change);
    case "briefing":
      return restartBriefing(withoutOpenWork(run), change.note);
  }
}

function addSamples(run: Run, { unit, samples, microUsd, tokens }: Change<"samples">): Run {
  const spoiled = { ...run.spend.spoiled };
  for (const flag of samples.flatMap((one) => one.spoiled[0] ?? []))
    spoiled[flag] = (spoiled[flag] ?? 0) + 1;
  const spend = {
    ...run.spend,
    spoiled,
    spent: run.spend.spent + microUsd,
    tokens: run.spend.tokens + tokens,
    samples: run.spend.samples + samples.length,
    calls: run.spend.calls + Math.max(1, samples.length),
  };
  const paid = { ...run, spend };
  return unit === null ? paid : withUnit(paid, unit, (s) => chargeUnit(s, { microUsd, tokens }));
}

function placeUnit(run: Run, change: Change<"unit">): Run {
  const { unit, attempt, cause = "", won = null, question = null } = change;
  if (change.phase === "briefing")
    return withUnit(run, unit, (state, context) => startRebrief(state, cause, context));
  const onto = run.branch.head ?? run.started.base.head;
  const phases: Record<typeof change.phase, UnitPhase> = {
    waiting: { kind: "waiting", missing: 1 },
    voting: { kind: "voting", onto, election: emptyElection },
    elected: electedPhase(won),
    blocked: { ...blockedPhase(cause), question },
  };
  const phase = phases[change.phase];
  const others = run.active.filter((i) => i !== unit);
  const active = phase.kind === "waiting" ? others : [...others, unit].sort((a, b) => a - b);
  return withUnit({ ...run, active }, unit, (state) => ({
    ...state,
    attempt,
    attemptsMax: change.attemptsMax ?? state.attemptsMax,
    rebriefed: change.isRebriefed ?? state.rebriefed,
    phase,
  }));
}

/** The plan stays until the next brief replaces its unmerged units. */
function withoutOpenWork(run: Run): Run {
  const waiting = { phase: { kind: "waiting", missing: 0 }, pull: null, child: null } as const;
  const units = run.units.map((state): UnitState =>
    state.phase.kind === "merged" ? state : { ...state, ...waiting, dropped: [] },
  );
  const resume = { kind: "briefing" } as const;
  const phase = "resume" in run.phase ? { ...run.phase, resume } : resume;
  const spend = { ...run.spend, granted: run.spend.children };
  return withUnitPlan({ ...run, active: [], phase, spend }, run.plan, units);
}
