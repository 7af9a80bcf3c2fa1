// How an unfinished run of format 1 continues: merged units stay, and a new brief covers the rest.
import { issueRefusal } from "../../brief/issue.ts";
import { defaultConfig, withCaps, type Config } from "../../config/config.ts";
import { upgradedPanels } from "./convert.ts";
import type { Timed } from "../action.ts";
import { briefingAgain } from "../briefs.ts";
import { ruleOf } from "../begin.ts";
import { isOver, type Phase, type Run } from "../state.ts";
import type { UnitState } from "../unit/state.ts";
import { revised, planned } from "../unit/plan.ts";

/**
 * What a run of format 1 does instead of its usual actions. One that waits for a retry is left as
 * it is, and a child run is ended by the upgrade of its parent.
 */
export function beforeUpgrade(run: Run, place: "run" | number, usual: readonly Timed[]): Timed[] {
  const only = (...kinds: string[]): Timed[] => usual.filter(([{ kind }]) => kinds.includes(kind));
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
export function upgraded(before: Run): Run {
  const { format1, ...rest } = before;
  if (!format1) return before;
  const spend = { ...rest.spend, granted: rest.spend.children };
  const started = { ...rest.started, config: withNewDefaults(rest.started.config) };
  const run = revised({ ...rest, started, rule: ruleOf(started), spend, retries: new Map() });
  if (isOver(run) || (run.merged > 0 && run.merged === run.units.length)) return run;
  const waiting = { phase: { kind: "waiting", missing: 0 }, pull: null, child: null } as const;
  const states = run.units.map((state) =>
    state.phase.kind === "merged" ? state : { ...state, ...waiting, dropped: [] },
  );
  const after = planned({ ...run, active: [], phase: phaseOf(run) }, run.plan, states);
  const titles = run.plan.units.flatMap(({ title }, i) =>
    states[i]?.phase.kind === "merged" ? [title] : [],
  );
  const note = `These parts of the issue are merged; cover only what is left: ${titles.join("; ")}`;
  return briefingAgain(after, titles.length > 0 ? note : undefined);
}

/** A journal does not say which values were set, so one that equals its old default was not. */
function withNewDefaults(config: Config): Config {
  const chosen = <T>(value: T, oldDefault: T) => (value === oldDefault ? undefined : value);
  // Every old journal holds the retired keys, which would be reported as set.
  const {
    places: _p,
    runoff: _r,
    wrongMax: _w,
    probes: _b,
    shadowPercent: _s,
    ...vote
  } = config.vote;
  const { stepsPerUnitMax: _steps, planDepthMax: _depth, ...limits } = config.limits;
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
