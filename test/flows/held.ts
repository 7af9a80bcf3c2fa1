// A run that is held where its first pull request waits for CI until the test lets CI go on.
import { unit } from "../../lab/simulate/plans.ts";
import { planOf } from "../core/run/facts.ts";
import { until } from "../until.ts";
import { stage, type Scene, type Stage } from "./stage.ts";

export const oneUnit = planOf(unit("u1"));

export const phase = (s: Stage, issue: number) => s.run(issue).phase.kind;

/** Waits until the run's work is done: its pull request is ready for review, or all is merged. */
export const done = (s: Stage, issue: number) =>
  until(`run on #${issue} is done`, () => ["review", "done"].includes(phase(s, issue)));

/** Waits until the first unit is merged, for tests to which the later ones add nothing. */
export const firstMerged = (s: Stage, issue: number) =>
  until(
    `a unit of #${issue} is merged`,
    async () => s.run(issue).merged > 0 && (await s.pulls()).some((one) => one.merged_at),
  );

/** @returns the stage, the issue, the unit's pull request, and what lets CI report success. */
export async function held(scene: Scene = {}) {
  const ci = Promise.withResolvers<void>();
  const wait = async () => {
    await ci.promise;
    return { conclusion: "success", output: "ok" } as const;
  };
  const s = await stage({ ci: wait, ...scene });
  const issue = await s.labelled();
  await until("the unit is proposed", async () => (await s.pulls()).length > 0);
  const [pull] = await s.pulls();
  if (!pull) throw new Error("no pull request");
  return { s, issue, pull, admin: s.forge.admin, release: () => ci.resolve() };
}
