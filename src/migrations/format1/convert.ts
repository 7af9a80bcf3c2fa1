// Folds a journal of format 1 into today's run until the event `upgraded`, and upgrades the run.
import { issueRefusal } from "../../core/brief/issue.ts";
import { defaultConfig, withCaps, type Config } from "../../core/config/settings.ts";
import type { TimedAction } from "../../core/run/action.ts";
import { beginRun, stopRuleOf } from "../../core/run/begin.ts";
import { restartBriefing } from "../../core/run/elected-brief.ts";
import type { Event } from "../../core/run/event.ts";
import { emptyChoice, isOver, type Format1, type Phase, type Run } from "../../core/run/state.ts";
import { chargeUnit } from "../../core/run/unit/attempts.ts";
import {
  markStatusStale,
  startReadyUnits,
  withUnit,
  withUnitPlan,
} from "../../core/run/unit/plan.ts";
import { electedPhase, type UnitState } from "../../core/run/unit/state.ts";
import {
  isCurrent,
  planOf,
  startedOf,
  upgradedPanels,
  type OldSampled,
  type OldStarted,
  type StoredEvent,
} from "./stored.ts";
import { countPlanVotes, type OldRun } from "./plan.ts";
import { countReplanVotes, countStepVotes, markAttemptElected, recordClassCheck } from "./units.ts";

/** Today's fold, which reads the events that both formats share. */
type Fold = (run: Run | null, event: Event) => Run;

/** The run after an event of either format. Throws where the event fits neither. */
export function readStored(run: Run | null, event: StoredEvent, fold: Fold): Run {
  if (run?.format1) {
    const after = applyOldEvent({ ...run, format1: run.format1 }, event, fold);
    return { ...after, at: Math.max(run.at, event.at) };
  }
  if (isCurrent(event)) return fold(run, event);
  if (event.kind === "started") return run ?? beginOldRun(event);
  throw new Error(`the event ${event.kind} belongs to a run of format 1`);
}

function beginOldRun(old: OldStarted): Run {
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
  const fresh = beginRun(startedOf(old));
  const head = old.repository === null ? old.base.head : null;
  const run = { ...fresh, format1, branch: { ...fresh.branch, head } };
  // Today's limits on an issue apply from the upgrade on.
  if (run.phase.kind === "failed" && run.phase.because !== issueRefusal(old.issue)) return run;
  if (!old.plan) return { ...run, phase: { kind: "briefing" } };
  return startReadyUnits({ ...withUnitPlan(run, planOf(old.plan)), phase: { kind: "units" } });
}

function applyOldEvent(run: OldRun, event: StoredEvent, fold: Fold): Run {
  if (event.kind === "started") return run;
  // Revisions were counted differently: the run takes the published one, and a restart adds one.
  if (event.kind === "published") {
    const after = fold(run, event);
    return { ...after, status: { ...after.status, revision: event.revision } };
  }
  if (event.kind === "resumed") return markStatusStale(fold(run, event));
  if (run.phase.kind === "failed") return isCurrent(event) ? fold(run, event) : run;
  const reading = (more: Partial<Format1>) => ({ ...run, format1: { ...run.format1, ...more } });
  switch (event.kind) {
    case "sampled":
      return recordOldSamples(run, event);
    case "surveyed":
      return clearRetries(run, (key) => key.startsWith("survey/"));
    case "probed":
      return clearRetries(run, (key) => key.startsWith(`probe/${event.unit}/`));
    case "verified": {
      const after = clearRetries(run, (key) => key.startsWith(`verify/${event.unit}/`));
      const ofClass = "class" in event && event.class !== null;
      return ofClass
        ? recordClassCheck(after, event)
        : fold(markAttemptElected(after, event), event);
    }
    case "measured":
    case "pushed":
    case "displaced":
      return fold(markAttemptElected(run, event), event);
    case "merged":
      return fold(makeMergeable(run, event.unit), event);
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
function makeMergeable(run: Run, unit: number): Run {
  const kind = run.units[unit]?.phase.kind;
  if (kind === "elected" || kind === "merged") return run;
  return withUnit(run, unit, (state) => ({ ...state, phase: electedPhase(null) }));
}

const clearRetries = (run: OldRun, isSettled: (key: string) => boolean): OldRun => ({
  ...run,
  retries: new Map([...run.retries].filter(([key]) => !isSettled(key))),
});

function recordOldSamples(before: OldRun, event: OldSampled): Run {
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
  const run = clearRetries(
    { ...before, spend },
    (key) => key.startsWith(prefix) && votes.some(({ n }) => key.endsWith(`/${n}`)),
  );
  const paid = (after: Run, unit: number): Run =>
    withUnit(after, unit, (s) => chargeUnit(s, event));
  if (poll.kind === "locate") return run;
  if (poll.kind === "step") return paid(countStepVotes(run, poll, votes), poll.unit);
  if (poll.unit) return paid(countReplanVotes(run, poll, votes), poll.unit.index);
  return countPlanVotes(run, poll, votes);
}

// The upgrade of an unfinished run: merged units stay, and a new brief covers the rest.

/**
 * What a run of format 1 does instead of its usual actions. One that waits for a retry is left as
 * it is, and a child run is ended by the upgrade of its parent.
 */
export function actionsBeforeUpgrade(
  run: Run,
  place: "run" | number,
  usual: readonly TimedAction[],
): TimedAction[] {
  const only = (...kinds: string[]): TimedAction[] =>
    usual.filter(([{ kind }]) => kinds.includes(kind));
  if (isOver(run) || isBlocked(run)) return only("publish", "tellChild", "pollChild");
  if (place !== "run" || run.started.parent) return only("publish", "tellChild");
  // The run branch may exist without its event; a run of one unit would then fail to push to it.
  const opening = only("openBranch");
  return opening.length > 0 ? opening : [[{ kind: "upgrade" }, 0]];
}

function isBlocked({ phase, active, units }: Run): boolean {
  const waits = (state: UnitState | undefined): boolean =>
    state?.phase.kind === "blocked" || state?.child?.view?.standing === "waiting";
  if (phase.kind === "blocked" || phase.kind === "stopped") return true;
  return active.length > 0 && active.every((i) => waits(units[i]));
}

/** The run after `upgraded`. Its old plan stays until the new brief replaces what is unmerged. */
export function applyFormatUpgrade(before: Run): Run {
  const { format1, ...rest } = before;
  if (!format1) return before;
  const spend = { ...rest.spend, granted: rest.spend.children };
  const started = { ...rest.started, config: withNewDefaults(rest.started.config) };
  const run = markStatusStale({
    ...rest,
    started,
    rule: stopRuleOf(started),
    spend,
    retries: new Map(),
  });
  if (isOver(run) || (run.merged > 0 && run.merged === run.units.length)) return run;
  const waiting = { phase: { kind: "waiting", missing: 0 }, pull: null, child: null } as const;
  const states = run.units.map((state) =>
    state.phase.kind === "merged" ? state : { ...state, ...waiting, dropped: [] },
  );
  const after = withUnitPlan({ ...run, active: [], phase: phaseOf(run) }, run.plan, states);
  const titles = run.plan.units.flatMap(({ title }, i) =>
    states[i]?.phase.kind === "merged" ? [title] : [],
  );
  const note = `These parts of the issue are merged; cover only what is left: ${titles.join("; ")}`;
  return restartBriefing(after, titles.length > 0 ? note : undefined);
}

/**
 * A journal does not say which settings were set, so a value that equals its old default is taken
 * as unset and gets today's default.
 */
function withNewDefaults(config: Config): Config {
  const chosen = <T>(value: T, oldDefault: T) => (value === oldDefault ? undefined : value);
  const { vote, limits } = config;
  return {
    ...config,
    vote: withCaps({
      ...vote,
      proposals: chosen(vote.proposals, 5) ?? upgradedPanels.proposals,
      votesMax: chosen(vote.votesMax, 40),
      samplesMax: chosen(vote.samplesMax, 100),
      failuresDissent: chosen(vote.failuresDissent, true) ?? defaultConfig.vote.failuresDissent,
    }),
    limits: {
      ...limits,
      outputTokensMax: chosen(limits.outputTokensMax, 4000) ?? defaultConfig.limits.outputTokensMax,
    },
  };
}

function phaseOf({ phase, started }: Run): Phase {
  const because = started.repository
    ? issueRefusal(started.issue)
    : "this version of Quorum cannot continue a run without a repository";
  if (because) return { kind: "failed", because };
  const resume = { kind: "briefing" } as const;
  return "resume" in phase ? { ...phase, resume } : resume;
}
