// The story of a contract that a person adds, that no answer meets, and that is corrected.
import { unit } from "../../lab/simulate/plans.ts";
import { contractResultMark } from "../../src/features/contracts/model/job.ts";
import { contractKey, hasContract } from "../../src/features/contracts/run/record.ts";
import { treeOf } from "../core/patch/trees.ts";
import { maintainer } from "../core/run/facts.ts";
import { minute, stage, type Stage } from "../engine/stage.ts";
import { breach, refusedBy, roundContract, roundText } from "../features/contracts/facts.ts";

const holds = { kind: "holds", library: "fast-check 4.10.2", seed: 1, tried: 40 };

export async function contracts(): Promise<Stage> {
  const one = stage({
    plan: { units: [unit("u1")] },
    base: treeOf({ [roundContract.path]: "right" }),
    config: { approval: "always" },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const answer = await usual.sample(action, place, call);
        const [contract = ""] = place.run.requirements.filter(hasContract).map(contractKey);
        if (answer.kind !== "code") return answer;
        if (action.attempt === 1) return refusedBy(breach({ contract }));
        return action.task.n === 0 ? { ...answer, breaches: [breach({ contract })] } : answer;
      },
    }),
    sandbox: (inner) => ({
      async run(job) {
        const outcome = await inner.run(job);
        return job.library
          ? { ...outcome, output: `${contractResultMark}${JSON.stringify(holds)}\n` }
          : outcome;
      },
    }),
  });
  for (const event of [
    { kind: "contractEdited", requirement: "R1", contract: roundContract },
    { kind: "approved" },
    { kind: "chosen", unit: 0, text: roundText.replace("-40", "1") },
  ] as const) {
    await one.play(5 * minute);
    void one.engine().tell(one.started.run, { ...event, by: maintainer, at: one.time.now() });
  }
  await one.play();
  return one;
}
