// A backlog in virtual time, whose issues are the units of a plan.
import { backlogOf, fileParts } from "../../../lab/simulate/backlog.ts";
import { hub } from "../../../lab/simulate/hub.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";

/** The second issue needs the first, and the third needs none. */
export const threeIssues = planOf(unit("u1"), unit("u2", ["u1"]), unit("u3"));

export function backlogStage({ plan = threeIssues, ...play }: Play = {}) {
  const listed = hub(0);
  const [a = 0, b = 0, c = 0] = fileParts(listed, 7, plan).map(({ number }) => number);
  const terms = { ...backlogOf(listed, 7), ...play.terms };
  const one = stage({ ...play, plan, terms });
  one.github.issues.push(...listed.issues);
  return {
    ...one,
    a,
    b,
    c,
    said: () => ({ at: one.time.now(), by: maintainer }),
    async tell(event: Event, run = one.started.run) {
      void one.engine().tell(run, event);
      await one.play(30 * minute);
    },
    close(number: number) {
      const part = listed.issues.find((issue) => issue.number === number)?.part;
      assert(part !== undefined, `#${number} is a part`);
      part.closedAt = one.time.now();
    },
    status: () => one.github.comments.find(({ issue }) => issue === 7)?.body ?? "",
  };
}

/** The first issue cannot be planned before a person answers. */
export const firstIsUnclear: NonNullable<Play["agents"]> = (usual) => ({
  ...usual,
  async sample(action, place, call) {
    const answer = await usual.sample(action, place, call);
    const { started, answeredQuestions: decisions } = place.run;
    if (answer.kind !== "brief" || started.issue.title !== "Unit u1" || decisions[0]) return answer;
    const question = { text: "Which word?", options: ["right", "correct"] };
    return { kind: "brief", brief: { kind: "question", question } };
  },
});

/** Its list is replaced before the approval, its first issue halts, and its last one is closed. */
export async function eventfulBacklog() {
  const one = backlogStage({ agents: firstIsUnclear, terms: { mode: "plan" } });
  await one.play(minute);
  const leftOut = [{ part: "Announce it", because: "it is no issue" }];
  const backlog = { issues: one.started.backlog?.issues ?? [], leftOut };
  await one.tell({ kind: "backlogReplaced", at: one.time.now(), backlog });
  one.close(one.c);
  await one.tell({ kind: "approved", ...one.said() });
  await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
  return one;
}

/** After the approval, somebody says that the second issue needs the third, and not the first. */
export async function reorderedBacklog() {
  const one = backlogStage();
  const part = one.github.issues.find(({ number }) => number === one.b)?.part;
  Object.assign(part ?? {}, { needs: [one.c] });
  await one.play(60 * minute);
  return one;
}
