// What an open election waits for, in a few words.
import { decideBrief } from "../election/briefs.ts";
import type { Election, Role } from "../election/election.ts";
import type { Open } from "../election/task.ts";
import { resultOf } from "../run/unit/transitions.ts";
import type { Run } from "../run/state.ts";
import { unitContext } from "../run/unit/plan.ts";
import { many } from "./numbers.ts";

/** What a sample of each role is called. */
export const sampleNames: Readonly<Record<Role, string>> = {
  reading: "reading",
  brief: "proposal",
  approval: "ballot",
  tests: "test suite",
  code: "solution",
  script: "comparison script",
  review: "review",
  repair: "fix",
  amend: "test update",
};

function pending({ tasks, observing }: Open): string {
  const samples = [...Map.groupBy(tasks, ({ role }) => role)].map(([role, { length }]) =>
    many(length, sampleNames[role]),
  );
  const runs = observing.length > 0 ? [many(observing.length, "sandbox run")] : [];
  return [...samples, ...runs].join(" and ");
}

/** `2 ballots`: what the election of a brief waits for. */
export function briefPending(run: Run, election: Election): string {
  const result = decideBrief(election, run.started.config.vote);
  return result.kind === "open" ? pending(result) : "the count";
}

/** Who the election of unit `i` waits for, and for what: `3 solutions and 2 test suites`. */
export function unitPending(run: Run, i: number, election: Election) {
  const result = resultOf(election, unitContext(run, i));
  if (result.kind !== "open") return { on: "agents", what: "the count" } as const;
  return { on: result.tasks.length > 0 ? "agents" : "sandbox", what: pending(result) } as const;
}
