// A pull request for which every condition of the gate holds.
import { assert, type Sha } from "../../../src/core/kernel.ts";
import { evaluateGate, type Pass } from "../../../src/core/pull-request/gate.ts";
import type { MergeTerms, PullRequest } from "../../../src/core/pull-request/state.ts";

type Terms = MergeTerms & { readonly target: string };

export const passingPull = (
  number: number,
  head: Sha,
  { target, ...merge }: Terms,
): PullRequest => ({
  number,
  branch: "quorum/7-aaaa.u1",
  target,
  head,
  merge,
  isBehind: false,
  awaits: null,
  sandbox: { isUsed: true, checks: "named tests" },
  isVerified: true,
  needsCi: true,
  ci: { head, at: 0, ci: "green", because: "test succeeded" },
  approvedBy: [],
  changesRequestedBy: [],
  approvalsMin: 0,
  flags: [],
  toAccept: [],
});

export function passFor(number: number, head: Sha, merge: Terms): Pass {
  const verdict = evaluateGate(passingPull(number, head, merge), []);
  assert(verdict.kind === "open" && verdict.pass !== null, "the gate is open");
  return verdict.pass;
}
