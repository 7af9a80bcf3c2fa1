// A finished issue that no longer fits the run branch gets a new child run, which begins with the
// finished work and its corrector, and has neither a brief nor solvers.
import type { Brief, Unit } from "../brief/brief.ts";
import type { Winner } from "../election/outcome.ts";
import type { Repair } from "./started.ts";
import type { Run } from "./state.ts";
import { winnerOf } from "./unit/state.ts";
import { askedIn } from "../review-comments/run/remarks.ts";
import { approvedPackagesOf, withApprovedPackages } from "../../features/new-packages/run.ts";

/** Null where some of the work is no agent's patch: a new project's files, or a further run's. */
export function repairOf(finished: Run, cause: string): Repair | null {
  const { plan, units, requirements, answeredQuestions: settled, remarks } = finished;
  const winners = units.flatMap((state) => winnerOf(state) ?? []);
  const [first, last] = [plan.units[0], winners.at(-1)];
  if (!first || !last || winners.length < units.filter(({ skipped }) => !skipped).length)
    return null;
  const all = <T>(of: (one: Unit) => readonly T[] | undefined) => [
    ...new Set(plan.units.flatMap((one) => of(one) ?? [])),
  ];
  const packages = all((one) => one.packages);
  const unit = {
    ...first,
    ...(plan.units[1] && { title: finished.started.issue.title }),
    files: all(({ files }) => files),
    tests: all(({ tests }) => tests),
    outdated: all(({ outdated }) => outdated),
    ...(packages[0] && { packages }),
    requirements: requirements.map(({ id }) => id),
  };
  const rounds = (remarks?.rounds ?? []).flatMap((one) =>
    one.state === "settled" && one.outcome.kind === "pushed"
      ? { ...askedIn(one), unit: 0, outcome: one.outcome, replied: one.replied }
      : [],
  );
  const won = winners.reduce(joinWinners);
  const approvedPackages = approvedPackagesOf(finished);
  return { cause, unit, requirements, won, rounds, settled, approvedPackages };
}

const joinWinners = (a: Winner, b: Winner): Winner => ({
  ...b,
  code: [...a.code, ...b.code],
  tests: [...a.tests, ...b.tests],
  cases: [...a.cases, ...b.cases],
  diff: `${a.diff}\n${b.diff}`,
  lines: a.lines + b.lines,
  outdated: [...(a.outdated ?? []), ...(b.outdated ?? [])],
  limitations: [...(a.limitations ?? []), ...(b.limitations ?? [])],
  ...(a.examined &&
    b.examined && {
      examined: {
        ...b.examined,
        decisions: [...a.examined.decisions, ...b.examined.decisions],
        remote: [...a.examined.remote, ...b.examined.remote],
      },
    }),
});

/** What people have decided and approved for the finished work holds. */
export function beginRepair(run: Run, { settled, approvedPackages, ...repair }: Repair): Run {
  const rounds = repair.rounds.map((one) => ({ ...one, state: "settled" as const }));
  const remarks = rounds[0] && { remarks: { seen: [], gathering: [], rounds } };
  return { ...withApprovedPackages(run, approvedPackages), answeredQuestions: settled, ...remarks };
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
  return { ...run, units: [{ ...state, failed: { won: repairs.won }, evidence: [repairs.cause] }] };
}
