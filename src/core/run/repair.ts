// A finished issue that no longer fits the run branch gets a new child run, which begins with the
// finished work and its corrector, and has neither a brief nor solvers.
import type { Brief } from "../brief/brief.ts";
import type { Repair } from "./started.ts";
import type { Run } from "./state.ts";

/** What people have decided for the finished work holds. */
export function beginRepair(run: Run, { settled, ...repair }: Repair): Run {
  const rounds = repair.rounds.map((one) => ({ ...one, state: "settled" as const }));
  const remarks = rounds[0] && { remarks: { seen: [], gathering: [], rounds } };
  return { ...run, answeredQuestions: settled, ...remarks };
}

/** Null for any other run. */
export function briefToRepair({ started: { repairs }, briefing }: Run): Brief | null {
  if (!repairs || briefing.attempt > 1) return null;
  return { kind: "change", units: [repairs.unit], requirements: repairs.requirements };
}

/** The only unit begins as if the finished work had just failed in it. */
export function withWorkToRepair(run: Run): Run {
  const [{ repairs }, [state]] = [run.started, run.units];
  if (!repairs || !state || run.briefing.attempt > 1) return run;
  const { won, cause, isIntact } = repairs;
  const why = isIntact
    ? { failed: { won, displacedBy: cause } }
    : { failed: { won }, evidence: [cause] };
  return { ...run, units: [{ ...state, ...why }] };
}
