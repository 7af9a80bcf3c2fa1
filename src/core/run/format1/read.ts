// Folds a journal of format 1 into today's run, until the event `upgraded`.
import { issueRefusal } from "../../brief/issue.ts";
import { begin } from "../begin.ts";
import type { Event } from "../event.ts";
import { electedPhase } from "../unit/state.ts";
import type { Run } from "../state.ts";
import { charged } from "../unit/transitions.ts";
import { revised, openUnits, planned, withUnit } from "../unit/plan.ts";
import { planOf, startedOf } from "./convert.ts";
import type { OldRun } from "./count.ts";
import { isCurrent, type OldSampled, type OldStarted, type Stored } from "./event.ts";
import { planning } from "./plan.ts";
import { emptyChoice, type Format1 } from "../format1-state.ts";
import { checked, elected, replanning, voted } from "./units.ts";

/** Today's fold, which reads the events that both formats share. */
type Fold = (run: Run | null, event: Event) => Run;

/** The run after an event of either format. Throws where the event fits neither. */
export function readStored(run: Run | null, event: Stored, fold: Fold): Run {
  if (run?.format1) {
    const after = step({ ...run, format1: run.format1 }, event, fold);
    return { ...after, at: Math.max(run.at, event.at) };
  }
  if (isCurrent(event)) return fold(run, event);
  if (event.kind === "started") return run ?? begun(event);
  throw new Error(`the event ${event.kind} belongs to a run of format 1`);
}

function begun(old: OldStarted): Run {
  const format1: Format1 = {
    of: old.parent ? "plan" : "requirements",
    round: 0,
    retry: 0,
    choice: emptyChoice,
    plan: old.plan ?? { units: [] },
    cautious: old.cautions !== undefined,
    progress: new Map(),
    halted: [],
  };
  const fresh = begin(startedOf(old));
  const head = old.repository === null ? old.base.head : null;
  const run = { ...fresh, format1, branch: { ...fresh.branch, head } };
  // Today's limits on an issue apply from the upgrade on.
  if (run.phase.kind === "failed" && run.phase.because !== issueRefusal(old.issue)) return run;
  if (!old.plan) return { ...run, phase: { kind: "briefing" } };
  return openUnits({ ...planned(run, planOf(old.plan)), phase: { kind: "units" } });
}

function step(run: OldRun, event: Stored, fold: Fold): Run {
  if (event.kind === "started") return run;
  // Revisions were counted differently: the run takes the published one, and a restart adds one.
  if (event.kind === "published") return { ...fold(run, event), revision: event.revision };
  if (event.kind === "resumed") return revised(fold(run, event));
  if (run.phase.kind === "failed") return isCurrent(event) ? fold(run, event) : run;
  const reading = (more: Partial<Format1>) => ({ ...run, format1: { ...run.format1, ...more } });
  switch (event.kind) {
    case "sampled":
      return sampled(run, event);
    case "surveyed":
      return settled(run, (key) => key.startsWith("survey/"));
    case "probed":
      return settled(run, (key) => key.startsWith(`probe/${event.unit}/`));
    case "verified": {
      const after = settled(run, (key) => key.startsWith(`verify/${event.unit}/`));
      const ofClass = "class" in event && event.class !== null;
      return ofClass ? checked(after, event) : fold(elected(after, event), event);
    }
    case "measured":
    case "pushed":
    case "displaced":
      return fold(elected(run, event), event);
    case "merged":
      return fold(mergeable(run, event.unit), event);
    case "rejected": {
      const retry = run.format1.retry + (run.phase.kind === "approval" ? 1 : 0);
      return fold(reading({ retry }), event);
    }
    case "retried":
      return fold(reading({ halted: [] }), event);
    case "faltered": {
      const unit = event.lasting && event.unit !== undefined ? [event.unit] : [];
      return fold(reading({ halted: [...run.format1.halted, ...unit] }), event);
    }
    default:
      return fold(run, event);
  }
}

/** A merge is a fact, whatever the unit was doing. */
function mergeable(run: Run, unit: number): Run {
  const kind = run.units[unit]?.phase.kind;
  if (kind === "elected" || kind === "merged") return run;
  return withUnit(run, unit, (state) => ({ ...state, phase: electedPhase(null) }));
}

const settled = (run: OldRun, isSettled: (key: string) => boolean): OldRun => ({
  ...run,
  retries: new Map([...run.retries].filter(([key]) => !isSettled(key))),
});

function sampled(before: OldRun, event: OldSampled): Run {
  const { poll, votes, microUsd, tokens } = event;
  const spoiled = { ...before.spend.spoiled };
  for (const flag of votes.flatMap((vote) => vote.spoiled?.[0] ?? [])) {
    spoiled[flag] = (spoiled[flag] ?? 0) + 1;
  }
  const spend = {
    ...before.spend,
    spoiled,
    spent: before.spend.spent + microUsd,
    tokens: before.spend.tokens + tokens,
    samples: before.spend.samples + votes.length,
    calls: before.spend.calls + Math.max(1, votes.length),
  };
  const prefix = poll.kind === "step" ? `sample/${poll.unit}.` : "sample/";
  const run = settled(
    { ...before, spend },
    (key) => key.startsWith(prefix) && votes.some(({ n }) => key.endsWith(`/${n}`)),
  );
  const paid = (after: Run, unit: number): Run => withUnit(after, unit, (s) => charged(s, event));
  if (poll.kind === "locate") return run;
  if (poll.kind === "step") return paid(voted(run, poll, votes), poll.unit);
  if (poll.unit) return paid(replanning(run, poll, votes), poll.unit.index);
  return planning(run, poll, votes);
}
