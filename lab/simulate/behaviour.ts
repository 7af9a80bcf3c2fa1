// What simulated code does, and what ballots say of it. A version is one word, which is its key.
import {
  todayKey,
  type Cell,
  type FailingCase,
  type Mark,
  type Observation,
  type ObservationTask,
} from "../../src/core/election/election.ts";
import { isBranchVersion } from "../../src/features/whole-program/model/conformance-round.ts";

/** Texts that do what the issue asks for. */
export const isRight = (text: unknown): boolean => text === "right" || text === "reworded";

/** The results of all scripts and tests on one version. */
export function observation(
  { version, scripts, suites }: ObservationTask,
  unsteady: boolean,
): Observation {
  const of = version?.key ?? todayKey;
  const said = [todayKey, "wrong", "misread", "otherwise"].includes(of) ? of : "right";
  const cells = scripts.flatMap((_, i): Cell[] => [
    { script: i + 1, input: "say()", result: said },
    { script: i + 1, input: "say(null)", result: of === "regression" ? "throws" : "nothing" },
    { script: i + 1, input: "now()", result: unsteady ? null : "noon" },
  ]);
  const runs = suites.map(({ key, edits }) => {
    const expected = isRight(key) ? "right" : key;
    const passes = said === expected || (said === "otherwise" && isRight(key));
    const failed = passes ? [] : [{ name: `says ${expected}`, error: `it says ${said}` }];
    return { suite: key, passed: passes ? edits.map(({ path }) => path) : [], failed };
  });
  const survey = { readings: [], readme: [], leftovers: [] };
  return { of, cells, suites: runs, ...(isBranchVersion(of) && { survey }) };
}

/** One ballot's mark; one that errs says the opposite. */
export function markOn({ id, suite }: FailingCase, errs: boolean): Mark {
  const verdict = isRight(suite) === errs ? "fine" : "misses";
  return { finding: id, verdict, why: verdict === "fine" ? "" : "by the issue's words" };
}
