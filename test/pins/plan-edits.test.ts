// What people read when they edit a plan, answer its open points or edit its issue.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { commandRefusalOf } from "../../src/core/report/command-replies.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import { withBriefing } from "../../src/core/run/state.ts";
import { lateBlockersText } from "../../src/features/blockers/report.ts";
import { approvalProblem } from "../../src/features/new-packages/report.ts";
import { notedText } from "../../src/core/open-points/report.ts";
import type { PlanEdit } from "../../src/core/plan-edits/model.ts";
import { droppedList, planningNotes } from "../../src/core/plan-edits/report.ts";
import { briefed, fold, maintainer, planOf, plus, startedWith } from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const topic = "Which plums.";
const plums = { ...unit("u3"), requirements: ["R2"], open: [topic] };
const run = fold(
  startedWith({ mode: "plan" }),
  briefed(planOf(unit("u1"), unit("u2", ["u1"]), plums)),
);
const sent = { at: 1, by: maintainer };
const edit = (verb: PlanEdit["verb"], ...units: readonly string[]) =>
  ({ kind: "planEdited", ...sent, verb, units }) as const;
const dropped = plus(run, edit("drop", "u3"));

const splitInto = (...ids: readonly string[]) =>
  plus(run, edit("split", "u3"), briefed(planOf(...ids.map((id) => unit(id))), { attempt: 2 }));

it("keeps the texts about edits of a plan", async () => {
  const planAnswers = [{ topic, answer: "only ripe ones" }];
  const texts = titled({
    "dropping a unit that is needed": commandRefusalOf(run, edit("drop", "u1")),
    "dropping an unknown unit": commandRefusalOf(run, edit("drop", "u7")),
    "an impossible order": commandRefusalOf(run, edit("reorder", "u2", "u1")),
    "a dropped unit": droppedList(dropped),
    "the issue in its pull request": finalPull(dropped).body.match(/^.*#7.*/mu)?.[0],
    "a split": planningNotes(splitInto("u1", "u2")),
    "no split": planningNotes(splitInto("u1")),
    "an answer": notedText(run, { kind: "chosen", ...sent, unit: null, text: "", planAnswers }),
    "an approval of an unknown package": approvalProblem(run, ["it"]),
    "an approval after a new blocker": lateBlockersText([{ issue: 2, standing: "open" }]),
    "a stranger's late edit": planningNotes(withBriefing(run, { unreadEdit: "late" })),
  });
  await expect(texts).toMatchFileSnapshot("plan-edits.txt");
});
