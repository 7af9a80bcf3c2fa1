// A run whose second attempt an earlier release had given to solvers, just before the upgrade.
import { unit } from "../../lab/simulate/plans.ts";
import { planOf } from "../core/run/facts.ts";
import { stage } from "./stage.ts";

/** `loaded` collects the saved conversations that agents find after the upgrade. */
export async function upgradedSolvers() {
  const loaded: string[] = [];
  const one = stage({
    plan: planOf(unit("u1")),
    green: (_branch, n) => n > 1,
    commitMs: 1,
    agents: (usual) => ({
      ...usual,
      async sample(action, { saved, ...place }, call) {
        if (action.attempt === 2 && one.deaths() === 0) await new Promise(() => {});
        const json = await saved?.load();
        if (json) loaded.push(json);
        return usual.sample(action, place, call);
      },
    }),
  });
  await one.play(600_000);
  for (const n of [0, 1])
    one.journal.conversations.save(one.started.run, `sample/0/2/code.0/${n}`, `solver ${n}`);
  await Promise.all([one.journal.flush(), one.play(100)]);
  one.die();
  return { one, loaded };
}
