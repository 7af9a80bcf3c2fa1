// What a finished round does to the plan. The conformance unit waits for the units that it adds,
// runs again, and is elected only when none of its tests fails.
import type { Unit } from "../../../core/brief/brief.ts";
import type { Round, Winner } from "../../../core/election/outcome.ts";
import { digest } from "../../../core/kernel.ts";
import { withFeatureState, type Run } from "../../../core/run/state.ts";
import {
  markStatusStale,
  startReadyUnits,
  withUnitAndStatus,
  withUnitPlan,
} from "../../../core/run/unit/plan.ts";
import { blockedPhase, electedPhase, type UnitPhase } from "../../../core/run/unit/state.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { followUpUnits } from "./closing-units.ts";

/** Rounds of added units before a person is asked. Each answer or retry allows one more. */
const roundsMax = 3;

export function concludeRound(before: Run, i: number, last: Round): Run {
  const { roundsLeft = roundsMax, upheld = [], rejected = [] } = before.features.wholeProgram ?? {};
  const whole = {
    last,
    roundsLeft,
    upheld: [...new Map([...upheld, ...last.upheld].map((one) => [one.name, one])).values()],
    rejected: [...rejected, ...last.rejected],
  };
  const leaving = (left: number): Run =>
    withFeatureState(before, "wholeProgram", { ...whole, roundsLeft: left });
  const run = leaving(roundsLeft);
  const added = roundsLeft > 0 ? followUpUnits(run, last) : [];
  if (added.length > 0) return waitForUnits(leaving(roundsLeft - 1), i, added);
  const phase = phaseAfter(last);
  const after = phase.kind === "blocked" ? leaving(Math.max(1, roundsLeft)) : run;
  return withUnitAndStatus(after, i, (state) => ({ ...state, phase }));
}

function phaseAfter({ upheld, stuck, suites }: Round): UnitPhase {
  if (upheld.length > 0) {
    const names = shortList(upheld.map(({ name }) => name));
    const question = {
      text: `These conformance tests still fail: ${names}. Are they right?`,
      options: ["They are right: fix the code", "They are wrong: correct or remove them"],
    };
    return { ...blockedPhase(`conformance tests still fail after fixes: ${names}`), question };
  }
  if (stuck[0]) return blockedPhase(stuck[0]);
  const all = suites.filter((one) => one !== null);
  const won: Winner = {
    changed: [],
    unchanged: 0,
    caught: [],
    objections: [],
    code: [],
    diff: "",
    lines: 0,
    votes: 0,
    runnerUp: 0,
    samples: 0,
    versions: 0,
    agreed: [],
    disagreed: [],
    repaired: false,
    departs: false,
    read: false,
    key: digest(all.map(({ key }) => key).join()),
    tests: all.flatMap(({ edits }) => edits),
    cases: all.flatMap(({ cases }) => cases),
    flags: [...new Set(all.flatMap(({ flags }) => flags))],
    warned: [...new Set(all.flatMap(({ warned }) => warned))],
  };
  return electedPhase(won);
}

/** It also waits for the README, whose examples the added units may outdate. */
function waitForUnits(run: Run, i: number, added: readonly Unit[]): Run {
  const [unit, state] = [run.plan.units[i], run.units[i]];
  if (!unit || !state) return run;
  const active = run.active.filter((j) => j !== i);
  const awaited = [...active.flatMap((j) => run.plan.units[j] ?? []), ...added];
  const needs = [...unit.needs, ...awaited.map(({ id }) => id)];
  const units = [...run.plan.units.with(i, { ...unit, needs }), ...added];
  const states = run.units.with(i, {
    ...state,
    attempt: state.attempt + 1,
    attemptsMax: state.attemptsMax + 1,
    phase: { kind: "waiting", missing: awaited.length },
  });
  return startReadyUnits(
    markStatusStale(withUnitPlan({ ...run, active }, { ...run.plan, units }, states)),
  );
}
