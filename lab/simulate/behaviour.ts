// What simulated code does. A version is one word, which is its key.
import {
  todayKey,
  type Cell,
  type Observation,
  type ObservationTask,
} from "../../src/core/election/election.ts";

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
  return { of, cells, suites: runs };
}
