// A change to files that steer tools, people's rights or the build.
import { protectedPath } from "../paths.ts";
import type { RedFlag } from "../flag.ts";

export const protectedFiles: RedFlag = {
  id: "protected",
  severity: "spoil",
  rule: "a changed file controls CI, dependencies, tools, code ownership or agents",
  explain: "The answer changed a protected file; Quorum never does. A person can, in a commit.",
  fix: "Remove your edits of this file and do without them.",
  raised: ({ path }) => (protectedPath(path) ? `${path} is protected` : null),
};
