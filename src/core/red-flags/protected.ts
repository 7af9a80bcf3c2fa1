// A change to files that steer tools, people's rights or the build.
import { runsScript } from "./commands.ts";
import { isBuildFile, isOffLimits, isTestPath } from "./paths.ts";
import type { RedFlag } from "./flag.ts";
import { atFirstChange } from "./flagged-line.ts";

export const protectedFiles: RedFlag = {
  id: "protected",
  severity: "spoil",
  rule:
    "a changed file controls CI, dependencies, tools, code ownership or agents, and is no build " +
    "file that the brief names",
  explain: "The answer changed a protected file; Quorum never does. A person can, in a commit.",
  fix: "Remove your edits of this file and do without them.",
  raised: ({ path, planned }) => (isOffLimits(path, planned) ? `${path} is protected` : null),
};

export const buildFile: RedFlag = {
  id: "build-file",
  severity: "person",
  rule:
    "a changed file is a Makefile, a part of one, a justfile, a Taskfile, a Rakefile, or a " +
    "script outside the tests that the test command runs",
  explain:
    "A build file changed, and it can decide how the tests are built and run. They ran with the " +
    "new one; please check that it still runs them as before.",
  raised(reading) {
    const { path, before, testCommand } = reading;
    if (isBuildFile(path)) return atFirstChange(`${path} is a build file`, reading);
    const runsTests = runsScript(testCommand ?? "", path) && !isTestPath(path, before);
    return runsTests ? atFirstChange(`${path} runs the tests`, reading) : null;
  },
};
