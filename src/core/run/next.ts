// Everything that should be under way now, asked of the state alone; [] means waiting or done.
import type { Instant, Sha } from "../kernel.ts";
import { gate } from "../gate/gate.ts";
import { actions, keyOf, type Action, type Due, type Timed } from "./action.ts";
import { decideBrief } from "../election/briefing.ts";
import type { Election } from "../election/election.ts";
import { childActions, childClosings, childOrders } from "./children/parent.ts";
import type { ElectionRef } from "./event.ts";
import { beforeUpgrade } from "./format1/upgrade.ts";
import { branchUnmeasured } from "./branch/measures.ts";
import { resultOf } from "./unit/transitions.ts";
import { usesSandbox, unitContext } from "./unit/plan.ts";
import { conclusionOf, inputOf, unmeasured, verdictOf } from "./unit/verdict.ts";
import type { Retry } from "./outside-error.ts";
import type { ElectedPhase, Run, UnitState } from "./state.ts";

const retryFirstMs = 1000;
const retryMaxMs = 300_000;
const unclearPauseMs = 5000;

/** A part of the run whose actions can be asked for alone: the run itself, or one unit. */
export type Place = "run" | number;

/** Actions whose time has come. */
export function next(run: Run, now: Instant): readonly Action[] {
  return allDue(run)
    .filter((d) => d.due <= now)
    .map((d) => d.action);
}

/** When to ask again if nobody calls; null = only an event can change the answer. */
export function wakeAt(run: Run, now: Instant): Instant | null {
  const later = allDue(run).filter((d) => d.due > now && d.due < Infinity);
  return later.length === 0 ? null : Math.min(...later.map((d) => d.due));
}

/** All actions of all places, each with its time. */
export function allDue(run: Run): readonly Due[] {
  return [...dueIn(run, "run"), ...run.active.flatMap((i) => dueIn(run, i))];
}

/** The actions of one place. */
export function dueIn(run: Run, place: Place): readonly Due[] {
  const usual = place === "run" ? runActions(run) : unitActions(run, place);
  const timed = run.format1 ? beforeUpgrade(run, place, usual) : usual;
  return timed.map(([action, from]) => {
    const key = keyOf(action);
    return { action, key, due: Math.max(from, heldUntil(run, action, key)) };
  });
}

/** Retries and restarts hold an action back: pure arithmetic, no sleeping loop. */
function heldUntil(run: Run, action: Action, key: string): Instant {
  const { quietMs } = run.started.pace;
  const writes = actions[action.kind].access === "write";
  const restarted = run.resumedAt !== null && writes ? run.resumedAt + quietMs : 0;
  const held = action.kind === "merge" ? Math.max(restarted, run.mergesHeldUntil) : restarted;
  const falter = run.retries.size > 0 ? run.retries.get(key) : undefined;
  return falter ? Math.max(held, retryAt(falter, quietMs)) : held;
}

/**
 * Doubling waits from 1 s to 5 min; at least what was asked for, and the quiet time when
 * unknown. Infinity where only somebody else can help: then a call or a retry asks again.
 */
export function retryAt(falter: Retry, quietMs: number): Instant {
  if (falter.lasting) return Infinity;
  const backoff = Math.min(retryMaxMs, retryFirstMs * 2 ** (falter.times - 1));
  const quiet = falter.outcome === "unknown" ? quietMs : 0;
  return falter.at + Math.max(backoff, quiet, falter.retryAfterMs ?? 0);
}

function runActions(run: Run): Timed[] {
  const list: Timed[] = [];
  const { phase, started } = run;
  const live = phase.kind === "units" || phase.kind === "closing";
  const opens = live && (run.branch.head === null || run.branch.lost);
  const untried = run.baseTests === "due" && run.branch.head === null;
  if (untried && (phase.kind === "briefing" || opens)) list.push([{ kind: "testBase" }, 0]);
  if (phase.kind === "briefing" && !untried) {
    const { attempt, election } = run.briefing;
    const onto = run.branch.head ?? started.base.head;
    list.push(...briefActions(run, election, { unit: null, attempt, onto }));
  }
  if (started.repository === null) return list;
  list.push(...childOrders(run));
  if (live) list.push(...childClosings(run));
  if (opens && !untried) {
    list.push([{ kind: "openBranch", at: run.branch.head ?? started.base.head }, 0]);
  } else if (live && run.branch.head !== null && started.config.merge.into === "line") {
    list.push(...branchActions(run, run.branch.head));
  }
  const seen = run.published?.revision ?? 0;
  if (seen < run.revision) {
    const from = run.published ? run.published.at + started.pace.publishMs : 0;
    list.push([{ kind: "publish", revision: run.revision }, from]);
  }
  return list;
}

function briefActions(
  run: Run,
  election: Election,
  poll: ElectionRef & { readonly onto: Sha },
): Timed[] {
  const result = decideBrief(election, run.started.config.vote);
  if (result.kind !== "open") return [];
  return result.tasks.map((task) => [{ kind: "sample", ...poll, task }, 0]);
}

/** The early draft that carries CI where units' pull requests start none, and the final one. */
function branchActions(run: Run, head: Sha): Timed[] {
  const { phase, started, final, branchCi } = run;
  const carriesCi = started.ciRoute === "line";
  if (phase.kind === "units") {
    const early = carriesCi && final === null && run.merged > 0;
    return early ? [[{ kind: "openFinal", draft: true, head }, 0]] : [];
  }
  if (phase.kind !== "closing") return [];
  if (carriesCi) {
    if (final === null) return [[{ kind: "openFinal", draft: true, head }, 0]];
    if (branchCi?.head !== head || branchCi.ci !== "green") {
      const from = branchCi?.head === head ? nextLookAt(run, branchCi) : 0;
      return [[{ kind: "pollBranch", head }, from]];
    }
  }
  if (branchUnmeasured(run, head)) return [[{ kind: "measureBranch", head }, 0]];
  return [[{ kind: "openFinal", draft: false, head }, 0]];
}

function unitActions(run: Run, i: number): Timed[] {
  const state = run.units[i];
  if (state && run.single && run.phase.kind === "stopped") return lookOnCall(i, state);
  if (!state || run.phase.kind !== "units") return [];
  const { phase } = state;
  if (state.takeover && (phase.kind === "voting" || phase.kind === "elected")) {
    const { head: onto, lost } = run.branch;
    return onto && !lost ? [[{ kind: "takeOver", unit: i, attempt: state.attempt, onto }, 0]] : [];
  }
  if (phase.kind === "voting") return votingActions(run, i, state);
  if (phase.kind === "child") return childActions(run, i, state);
  if (phase.kind === "briefing") {
    return briefActions(run, phase.election, { unit: i, attempt: state.attempt, onto: phase.onto });
  }
  if (phase.kind !== "elected" || run.branch.head === null || run.branch.lost) return [];
  return electedActions(run, i, state, phase, run.branch.head);
}

/** A merge by hand closes the issue, which stops the run; the merge's own webhook then ends it. */
function lookOnCall(i: number, { phase, pull }: UnitState): Timed[] {
  if (phase.kind !== "elected" || phase.push === null || pull === null) return [];
  return [[{ kind: "pollPull", unit: i, head: phase.push.head }, Infinity]];
}

function votingActions(run: Run, i: number, state: UnitState): Timed[] {
  const { phase, attempt } = state;
  if (phase.kind !== "voting") return [];
  const result = resultOf(phase.election, unitContext(run, i));
  if (result.kind !== "open") return [];
  const poll = { unit: i, attempt, onto: phase.onto };
  return [
    ...result.tasks.map((task): Timed => [{ kind: "sample", ...poll, task }, 0]),
    ...result.observing.map((observing): Timed => [{ kind: "observe", ...poll, observing }, 0]),
  ];
}

const unclearUntil = (state: UnitState): Instant =>
  state.inconclusive ? state.inconclusive.at + unclearPauseMs * state.inconclusive.times : 0;

const nextLookAt = (run: Run, last: { at: number; confirmAt?: number }): number =>
  last.confirmAt ?? last.at + run.started.pace.lookMs;

function electedActions(
  run: Run,
  i: number,
  state: UnitState,
  phase: ElectedPhase,
  line: Sha,
): Timed[] {
  const { push } = phase;
  const { attempt } = state;
  const stale = push !== null && push.onto !== line;
  const rebuilding = stale && (turnOf(run) === i || phase.verifiedOnto === line);
  if (push === null || rebuilding) {
    if (push === null && !mayOpen(run, i)) return [];
    if (usesSandbox(run) && phase.verifiedOnto !== line) {
      return [[{ kind: "verify", unit: i, attempt, onto: line }, unclearUntil(state)]];
    }
    if (unmeasured(run, i, line)) return [[{ kind: "measure", unit: i, attempt, onto: line }, 0]];
    return [[{ kind: "push", unit: i, attempt, onto: line }, 0]];
  }
  if (state.pull === null || state.describedAttempt !== attempt) {
    return [[{ kind: "open", unit: i, head: push.head }, 0]];
  }
  const list: Timed[] = [];
  if (!stale && unmeasured(run, i, line)) {
    list.push([{ kind: "measure", unit: i, attempt, onto: line }, 0]);
  }
  const verdict = verdictOf(run, i);
  const conclusion = conclusionOf(verdict);
  if (conclusion !== null && state.gatePosted !== `${push.head}:${conclusion}`) {
    list.push([{ kind: "postGate", unit: i, head: push.head, conclusion }, 0]);
  }
  if (verdict.kind === "open" && run.single) return list;
  if (verdict.kind === "open" && turnOf(run) === i) {
    return [...list, [{ kind: "merge", unit: i, pass: verdict.pass }, 0]];
  }
  const from = phase.status ? nextLookAt(run, phase.status) : 0;
  return [...list, [{ kind: "pollPull", unit: i, head: push.head }, from]];
}

/** Units are pushed in plan order while fewer than `openPullsMax` are out. */
function mayOpen(run: Run, i: number): boolean {
  let room = run.started.config.limits.openPullsMax;
  const queue: number[] = [];
  for (const j of run.active) {
    const phase = run.units[j]?.phase;
    if (phase?.kind !== "elected") continue;
    if (phase.push === null) queue.push(j);
    else room -= 1;
  }
  return queue.indexOf(i) < room && queue.includes(i);
}

/**
 * One unit at a time may merge or be rebuilt: the first that was opened, one that is current before
 * one that must be rebuilt. While CI looks at a current one, nobody else is rebuilt in vain.
 */
export function turnOf(run: Run): number | null {
  let stale: number | null = null;
  let contested = false;
  for (const j of inOpeningOrder(run)) {
    const state = run.units[j];
    if (state?.phase.kind !== "elected" || !state.phase.push) continue;
    const { onto } = state.phase.push;
    const current = onto === run.branch.head;
    // What is asked of a stale one beyond its tests is asked again, of the tree it is rebuilt into.
    const later = current ? {} : { measures: [], toAccept: [] };
    const verdict = gate({ ...inputOf(run, j), targetHead: onto, verifiedOnto: onto, ...later });
    if (verdict.kind === "open" && current) return j;
    if (verdict.kind === "open") stale ??= j;
    else if (current && verdict.kind === "waiting" && conclusionOf(verdict) === null)
      contested = true;
  }
  return contested ? null : stale;
}

function inOpeningOrder(run: Run): readonly number[] {
  const pullOf = (j: number): number => run.units[j]?.pull ?? Infinity;
  const opened = run.active.filter((j) => pullOf(j) < Infinity);
  return opened.sort((a, b) => pullOf(a) - pullOf(b));
}

/** What keeps the run from moving by itself, in the order a person should read it. */
export function blockedUnits(
  run: Run,
): readonly { readonly unit: number; readonly cause: string }[] {
  return run.units.flatMap((state, unit) =>
    state.phase.kind === "blocked" ? [{ unit, cause: state.phase.cause }] : [],
  );
}
