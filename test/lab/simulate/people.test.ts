// The simulated maintainer of the Action writes only answers that a run accepts.
import { expect, it } from "vitest";
import { wantedCommand } from "../../../lab/simulate/action/people.ts";
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { choiceProblem } from "../../../src/core/report/command-replies.ts";
import { allQuestions, routeAnswer } from "../../../src/core/run/question.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { minute, stage } from "../../engine/stage.ts";
import { childPart } from "../../features/child-runs/parted.ts";

it("names the question that they answer while two parts both ask", async () => {
  const partIn = (folder: string) =>
    simulatedAgents({ plan: planOf(unit("u1", [], 1, folder)), unclear: true });
  const one = stage({
    plan: planOf(
      ...["u1", "u2"].map((id) => ({ ...childPart(id), files: [id], tests: [`test/${id}`] })),
    ),
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        const { parent, issue } = place.run.started;
        return (parent ? partIn(`part${issue.number}`) : usual).sample(action, place, call);
      },
    }),
  });
  await one.play(10 * minute);
  expect(allQuestions(one.run())).toHaveLength(2);
  for (const expected of [`choose ${allQuestions(one.run())[0]?.id} A`, "choose A"]) {
    const family = one.journal.all().flatMap((id) => one.engine().read(id) ?? []);
    expect(wantedCommand(one.run(), family)).toBe(expected);
    const text = expected.replace("choose ", "");
    expect(choiceProblem(one.run(), text)).toBeNull();
    const chosen = { kind: "chosen", at: one.time.now(), by: maintainer, unit: null } as const;
    void one.engine().tell(one.started.run, routeAnswer(one.run(), { ...chosen, text }));
    await one.play(10 * minute);
  }
  expect(one.run().phase.kind).toBe("done");
});
