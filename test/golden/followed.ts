// Stories of a final pull request: updated, amended, closed and opened again, or left as it is.
import { withReviewBot } from "../../lab/simulate/inspections.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { maintainer } from "../core/run/facts.ts";
import { pushOnto } from "../engine/pushing.ts";
import { minute, stage, type Stage } from "../engine/stage.ts";

export async function followed(): Promise<Stage> {
  const plan = { units: [unit("u1")] };
  const one = stage({ plan, terms: { follows: true }, green: (_, n) => n !== 2 });
  const pass = async (): Promise<void> => {
    await one.play(3000);
    one.engine().wake();
    await one.play(10 * minute);
  };
  await one.play(5 * minute);
  pushOnto(one, "main");
  await pass();
  for (const pull of one.github.pulls) pull.state = "closed";
  await pass();
  void one.engine().tell(one.started.run, { kind: "retried", at: one.time.now(), by: maintainer });
  await pass();
  pushOnto(one, one.run().branch.name, { "mine.txt": "right" });
  await pass();
  return one;
}

/** CI fails once, a review bot finds something in each commit, and the base branch moves. */
export async function inspected(): Promise<Stage> {
  const one: Stage = stage({
    plan: { units: [unit("u1")] },
    terms: { follows: true },
    green: (_, n) => n !== 1,
    agents: (usual) => ({ ...usual, related: async () => "+ the same, once more" }),
    repository: (usual) => withReviewBot(usual, () => one.github),
  });
  await one.play(30 * minute);
  pushOnto(one, "main");
  one.engine().wake();
  await one.play(30 * minute);
  return one;
}

/** A requested change fails in every attempt, and an approval waives it. */
export async function waived(): Promise<Stage> {
  let approvedAt: number | undefined;
  const one = stage({
    plan: { units: [unit("u1")] },
    terms: { follows: true },
    agents: (usual) => ({
      ...usual,
      sample: async (action, place, call) =>
        action.unit === 1
          ? { kind: "spoiled", flag: "check", cause: "an existing test fails" }
          : await usual.sample(action, place, call),
    }),
    repository: (usual) => ({
      ...usual,
      pull: async (number) => ({
        ...(await usual.pull(number)),
        ...(approvedAt && { approvedAt, approvedBy: ["ann"] }),
      }),
    }),
  });
  await one.play(20 * minute);
  const request = { at: one.time.now(), by: maintainer, text: "Do the impossible." };
  void one.engine().tell(one.started.run, { kind: "fixRequested", ...request });
  await one.play(20 * minute);
  approvedAt = one.time.now();
  one.engine().wake();
  await one.play(20 * minute);
  return one;
}
