// A story with a voter's objection, its correction, and a decision that a maintainer overrules.
import { defaultConfig } from "../../src/core/config/settings.ts";
import { assert } from "../../src/core/kernel.ts";
import { currentRules } from "../../src/core/run/started.ts";
import { readOverruling } from "../../src/features/decisions/run/overrule.ts";
import { examined } from "../core/run/answers.ts";
import { minute, stage, type Stage } from "../engine/stage.ts";
import { choice } from "../features/decisions/facts.ts";

export async function overruled(): Promise<Stage> {
  const one = stage({
    troubles: { "Unit u1": "regression", "Unit u2": "ambiguous" },
    config: { vote: defaultConfig.vote },
    terms: { ...currentRules, follows: true },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const [{ unit, task }, answer] = [action, await usual.sample(action, place, call)];
        const overlooked =
          unit === 0 && task.role === "examine" && task.round === 0 && task.versions[0];
        return overlooked ? examined(overlooked, { hasUnshownFault: true }) : answer;
      },
    }),
  });
  await one.play(20 * minute);
  const read = readOverruling(one.run(), choice("1b", { at: one.time.now() }));
  assert(read?.ok === true, "the final pull request lists a decision");
  void one.engine().tell(one.started.run, read.value);
  await one.play(20 * minute);
  return one;
}
