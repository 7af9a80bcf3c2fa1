// A verification in a quick suite from which no file can be left out.
import type { Candidate, RunTests } from "../../../src/engine/verification/suite-run.ts";
import { judgeCandidate } from "../../../src/engine/verification/verify-winner.ts";

export const judgeByAllTests = (candidate: Candidate, tests: RunTests) =>
  judgeCandidate(candidate, tests, [{ kind: "all", run: tests }]);
