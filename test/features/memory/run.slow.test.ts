// What a backlog remembers from issue to issue, and what its final pull request makes of that.
import { expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { changesNothing, readAnswers } from "../../../src/core/decisions/model.ts";
import { followUpOf } from "../../../src/core/decisions/run/follow-up.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import type { Examination } from "../../../src/core/election/examination.ts";
import { findingsIn } from "../../../src/core/report/review-notes.ts";
import { pointsOf, type EarlierIssue } from "../../../src/features/memory/model.ts";
import { claim } from "../../core/run/answers.ts";
import { backlogStage } from "../backlog/backlog.ts";
import { minute } from "../../engine/stage.ts";
import { choice } from "../../core/decisions/facts.ts";
import { overrulingBacklog } from "./story.ts";

it("gives an issue those that are done, and stores none in its journal", async () => {
  const { a, b, c, recalled, ...one } = await overrulingBacklog();
  expect(recalled.get(c)).toEqual([]);
  expect(recalled.get(b)).toMatchObject([{ number: a, isNeeded: true }, { number: c }]);
  expect(recalled.get(b)?.[0]?.points.slice(3)).toMatchObject([
    { id: `${a}.4`, says: `Guess 4 of ${a}.` },
    { id: `${a}.5`, by: one.said().by.login, says: "Which word? Answer: right" },
  ]);
  expect(JSON.stringify(one.child(b))).not.toContain(`Guess 4 of ${a}`);
});

it("lists the decisions that stand, and shows that a person was overruled", async () => {
  const { a, c, ...one } = await overrulingBacklog();
  const { body } = finalPull(one.run());
  // Offers have shown those of the third issue, and then those of the first.
  expect(body).toContain(`4. (#${c}) Guess 4 of ${c}.`);
  expect(body).toContain(`5. (#${a}) No longer open: Guess 1 of ${a}.`);
  expect(body).toContain(`6. (#${a}) After a later change, “Guess 2 of ${a}” may no`);
  expect(body).toContain(`7. (#${a}) Guess 3 of ${a}.`);
  expect(body).toContain(`overrules what ann decided in issue ${a}`);
});

it("keeps a guess that a later issue has reversed, with its number and a way back", async () => {
  const { a, ...one } = await overrulingBacklog();
  const says = `An agent has overruled “Guess 4 of ${a}”, citing a later issue: “Unit u2”.`;
  const decisions = listedDecisions(one.run());
  expect(decisions[7]).toMatchObject({ says, issue: a });
  const back = [{ decision: says, answer: `Guess 4 of ${a}.` }];
  expect(readAnswers("8a", decisions)).toEqual({ ok: true, value: back });
  expect(readAnswers("8b", decisions)).toEqual({ ok: false, error: changesNothing });
});

it("does not blame the base for what an issue finds in the code before it", async () => {
  const findings = [{ ...claim("It is slow.", "f()"), status: "old" as const }];
  const one = backlogStage({
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const answer = await usual.sample(action, place, call);
        if (answer.kind !== "code" || !answer.examination) return answer;
        return { ...answer, examination: { ...answer.examination, findings } };
      },
    }),
  });
  await one.play(60 * minute);
  expect(fullEvidence(one.run())).toContain("Bugs that an issue found in earlier code");
});

it("no longer lists a rare fault that a later issue has fixed", async () => {
  const rare = (n: number) => ({ ...claim(`Fault ${n}.`, `f(${n})`), status: "rare" as const });
  const changed = (n: number) => ({ id: `${one.a}.f${n}`, quote: "", result: "1" });
  const recalled = new Map<number, readonly EarlierIssue[]>();
  const one = backlogStage({
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const { number } = place.run.started.issue;
        recalled.set(number, place.earlier ?? []);
        const answer = await usual.sample(action, place, call);
        if (answer.kind !== "code" || !answer.examination) return answer;
        const found: Partial<Examination> = {
          ...(number === one.a && { findings: [1, 2, 3].map(rare) }),
          ...(number === one.b && { overruled: [changed(1), { ...changed(2), stillHolds: true }] }),
        };
        return { ...answer, examination: { ...answer.examination, ...found } };
      },
    }),
  });
  await one.play(60 * minute);
  expect(recalled.get(one.b)?.[0]?.faults?.[2]).toMatchObject({ id: `${one.a}.f3` });
  expect(findingsIn(one.run()).map(({ says, call }) => [says, call?.result])).toEqual([
    [`In issue ${one.a}: Fault 2.`, "1"],
    [`In issue ${one.a}: Fault 3.`, "0"],
  ]);
  expect(finalPull(one.run()).body).toContain("2 rare faults not corrected");
});

it("carries out answers at the end with the same memory, also after a crash", async () => {
  const { a, b, c, recalled, ...one } = await overrulingBacklog();
  const before = listedDecisions(one.run()).map(({ says }) => says);
  one.die();
  await one.play(minute);
  const read = readOverruling(one.run(), choice("7: Say more, 4b", one.said()));
  assert(read?.ok === true, JSON.stringify(read));
  await one.tell(read.value);
  expect(recalled.get(7)?.map(({ isNeeded }) => isNeeded)).toEqual([true, false, true]);
  expect(pointsOf(recalled.get(7) ?? []).flatMap(({ id, by }) => (by ? id : []))).toEqual([
    `${a}.3`,
    `${c}.4`,
  ]);
  const after = listedDecisions(one.run());
  expect(after.map(({ says }) => says)).toEqual(before);
  expect(after[3]).toMatchObject({ issue: c, answer: `Not: Guess 4 of ${c}.` });
  expect(followUpOf(one.run(), [], choice("10b"))).toMatchObject({
    value: { earlier: [a, b, c].map((number) => ({ number })) },
  });
});
