// The protections that each model can do without, in the order of their numbers there.

export interface Protection {
  readonly name: string;
  /** What SPIN must find without it: a fault of the model, or `stuck` for the liveness property. */
  readonly fault: string;
  /** How the step begins at which the real code must leave that counter-example. */
  readonly refusedAt: string;
}

const ofRun: readonly Protection[] = [
  { name: "approval", fault: "unapproved", refusedAt: "begin openBranch" },
  { name: "dependency order", fault: "outOfOrder", refusedAt: "begin verify" },
  { name: "vote margin", fault: "unelected", refusedAt: "vote forA" },
  { name: "spoiling of ballots", fault: "unelected", refusedAt: "vote spoiled" },
  { name: "verification", fault: "unverified", refusedAt: "begin push" },
  { name: "verification on a new base", fault: "unverified", refusedAt: "begin push" },
  { name: "green CI", fault: "notGreen", refusedAt: "begin success" },
  { name: "CI on the exact head", fault: "notGreen", refusedAt: "record pushed" },
  { name: "expected head of a merge", fault: "unverified", refusedAt: "perform merge" },
  { name: "expected base of a merge", fault: "unverified", refusedAt: "perform merge" },
  { name: "expected head of a push", fault: "commitDropped", refusedAt: "perform push" },
  { name: "finding a lost pull request", fault: "secondPull", refusedAt: "perform open" },
  { name: "finding a lost merge", fault: "secondMerge", refusedAt: "perform merge" },
  { name: "finding a lost push", fault: "ownPushDisowned", refusedAt: "perform push" },
  { name: "finding an outdated push", fault: "ownPushDisowned", refusedAt: "record failed" },
  { name: "stop", fault: "afterStop", refusedAt: "begin" },
  { name: "keys of commands", fault: "afterStop", refusedAt: "retryAgain" },
  { name: "polling", fault: "stuck", refusedAt: "" },
];

const ofFinal: readonly Protection[] = [
  { name: "verification of a person's push", fault: "unverified", refusedAt: "perform gateFinal" },
  { name: "green CI at the final gate", fault: "notGreen", refusedAt: "perform gateFinal" },
  { name: "requests for changes", fault: "overruled", refusedAt: "perform gateFinal" },
  { name: "required approvals", fault: "unapproved", refusedAt: "start" },
  { name: "verification of an update", fault: "untried", refusedAt: "begin pushFinal" },
  { name: "expected head of an update", fault: "commitDropped", refusedAt: "perform pushFinal" },
  { name: "forgetting an unsure gate", fault: "unapproved", refusedAt: "restart" },
];

export const protections = { run: ofRun, final: ofFinal };
