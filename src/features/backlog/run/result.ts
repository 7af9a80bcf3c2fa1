// What a finished issue hands to its backlog. The parent planned none of it, but verifies it again
// whenever a branch moves, and so needs its packages, its test command and the tests it replaced.
import { codePathsOf } from "../../../core/brief/brief.ts";
import type { Sha } from "../../../core/kernel.ts";
import { withBaseFindings, withBaseOutcome } from "../../../core/run/base-tests.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { proofIn } from "../../../core/run/unit/terms.ts";
import type { Tree } from "../../../core/tree.ts";
import type { PreparedFile } from "../../new-packages/model.ts";
import { approvedPackagesOf, preparedFiles, withApprovedPackages } from "../../new-packages/run.ts";
import type { PartResult } from "./event.ts";
import { findOwnTests } from "./own-tests.ts";
import { hasWorkingTests } from "./parts.ts";

/** @param child a run that is done. */
export function resultOfPart(child: Run, base: Sha, baseBranch: Tree): PartResult {
  const { plan, units, baseTests } = child;
  const { findings } = baseTests;
  const approvedPackages = approvedPackagesOf(child);
  const winners = units.flatMap((state) => winnerOf(state) ?? []);
  const written = (kind: "code" | "tests") =>
    winners.flatMap((won) => won[kind].map(({ path }) => path));
  const test = plan.units.findLast((one) => one.test)?.test;
  const unit = {
    ...(test && { test }),
    files: [...new Set([...written("code"), ...plan.units.flatMap(codePathsOf)])],
    tests: [...new Set(written("tests"))],
    outdated: [...plan.units, ...winners].flatMap(({ outdated = [] }) => outdated),
    packages: plan.units.flatMap(({ packages = [] }) => packages),
  };
  const starter = plan.units[0]?.starter;
  const proof = proofIn(child);
  const summary = winners.flatMap((won) => won.summary ?? []).join(" ");
  const lifted = winners.flatMap((won) => won.lifted ?? []);
  const ownTests = findOwnTests(
    winners.flatMap(({ cases }) => cases),
    unit,
    baseBranch,
  );
  const terms = {
    ...(proof && {
      proof: {
        tests: proof.tests,
        red: proof.red ?? [],
        ...(proof.command && { command: proof.command }),
      },
    }),
    ...(summary && { summary }),
    ...(lifted[0] && { lifted }),
    ...(ownTests[0] && { ownTests }),
    ...(starter && { starter }),
    ...(findings && { findings }),
    ...(baseTests.kind === "ciOnly" && { ciOnly: baseTests.cause }),
  };
  const prepared = joinPreparedFiles(child);
  return { base, unit, prepared, approvedPackages, ...terms };
}

/** The last version of each file, in the place of what the first one replaced. */
function joinPreparedFiles(run: Run): readonly PreparedFile[] {
  const timeOf = (i: number): number => run.units[i]?.prepared?.at ?? 0;
  const all = [...run.units.keys()]
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .flatMap((i) => preparedFiles(run, i));
  return [...Map.groupBy(all, ({ path }) => path).values()].map((versions) =>
    versions.reduce((first, { entry }) => ({ ...first, entry })),
  );
}

/** The parent after a poll that found the child done; the same run after any other. */
export function adoptResult(
  before: Run,
  { at, unit: i, attempt, view }: EventOf<"childSeen">,
): Run {
  const [{ result }, planned, state] = [view, before.plan.units[i], before.units[i]];
  if (!result || !planned || state?.phase.kind !== "child" || state.omission) return before;
  const run = state.child?.project ? before : adoptTests(before, result);
  const { base: onto, prepared: files } = result;
  const made = { at, unit: i, attempt, onto, files, because: null };
  return {
    ...withApprovedPackages(run, result.approvedPackages),
    plan: { ...run.plan, units: run.plan.units.with(i, { ...planned, ...result.unit }) },
    units: run.units.with(i, { ...state, prepared: { kind: "filesPrepared", ...made } }),
  };
}

function adoptTests(run: Run, { findings, ciOnly }: PartResult): Run {
  if (!findings) return ciOnly ? withBaseOutcome(run, { kind: "ciOnly", cause: ciOnly }) : run;
  // The suite grows with each issue, and its time limit has to follow.
  const known = (hasWorkingTests(run) && run.baseTests.findings) || findings;
  // If an earlier issue has replaced the runner, the run's own base still needs the old one.
  const { command, time } = findings.test;
  const test =
    command === known.test.command ? findings.test : { ...known.test, ...(time && { time }) };
  const after = withBaseFindings(run, { ...known, test });
  return run.baseTests.kind === "ciOnly" ? withBaseOutcome(after, { kind: "usable" }) : after;
}
