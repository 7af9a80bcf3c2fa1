// The story of a final pull request: updated, amended after red CI, closed and opened again.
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
