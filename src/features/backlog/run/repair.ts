// What the corrector of a finished issue begins with, if that no longer fits the run branch.
import type { Unit } from "../../../core/brief/brief.ts";
import { settleFindings, withStatus } from "../../../core/election/findings.ts";
import type { Winner } from "../../../core/election/outcome.ts";
import { askedIn } from "../../../core/review-comments/run/remarks.ts";
import type { Repair } from "../../../core/run/started.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { approvedPackagesOf } from "../../new-packages/run.ts";

const postponed = {
  cause: "Nothing has failed. The pull request was full, so this patch comes in the next one.",
  isIntact: true,
} as const;

/**
 * Null where some of the work is no agent's patch: a new project's files, or a further run's.
 * @param cause absent for work that was only postponed.
 */
export function repairOf(finished: Run, cause?: string): Repair | null {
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
  const why = cause === undefined ? postponed : { cause };
  return { ...why, unit, requirements, won, rounds, settled, approvedPackages };
}

const joinWinners = (a: Winner, b: Winner): Winner => ({
  ...b,
  code: [...a.code, ...b.code],
  tests: [...a.tests, ...b.tests],
  cases: [...a.cases, ...b.cases],
  diff: `${a.diff}\n${b.diff}`,
  lines: a.lines + b.lines,
  outdated: [...(a.outdated ?? []), ...(b.outdated ?? [])],
  ...((a.unread ?? b.unread) && { unread: [...(a.unread ?? []), ...(b.unread ?? [])] }),
  limitations: [...(a.limitations ?? []), ...(b.limitations ?? [])],
  ...(a.examined &&
    b.examined && {
      examined: {
        ...b.examined,
        decisions: [...a.examined.decisions, ...b.examined.decisions],
        findings: settleFindings([
          ...withStatus(a.examined.findings, "rare", "doubted", "old"),
          ...b.examined.findings,
        ]),
      },
    }),
});
