// Answers to the open points of a plan, on the forge.
import { expect, it } from "vitest";
import { refusedMark } from "../../src/adapters/github/trigger/reply.ts";
import { phrases } from "../pins/phrases.ts";
import { fruit, planning } from "./planning.ts";
import type { Scene } from "./stage.ts";

const withPoint = (word: string): string =>
  fruit(word, `open: Which ${word}.\nlikely: The ${word} are fresh.\nor: The ${word} are dried.`);

async function waiting() {
  const s = await planning(() => ["apples", "pears", "plums"].map(withPoint).join(""));
  return { ...s, answers: () => s.now().answeredQuestions.map(({ answer }) => answer) };
}

it.each(["/quorum approve 1b 3: only ripe ones", "/quorum approve\n1b\n3: only ripe ones"])(
  "takes the answers in %j, and says them back",
  async (comment) => {
    const s = await waiting();
    expect(await s.say(comment)).toMatch(
      /- \*\*1b\*\* Which apples\..* are dried\.\n- \*\*3\*\* Which plums\..* only ripe ones\./u,
    );
    expect(s.answers()).toEqual([
      "The apples are dried.",
      "only ripe ones",
      "The pears are fresh.",
    ]);
    expect(s.now().phase.kind).not.toBe("approval");
  },
);

it("takes answers before the approval, by numbers that an edit of the plan keeps", async () => {
  const s = await waiting();
  await s.say("/quorum drop u1\n/quorum merge u2 u3\n/quorum choose 3b");
  expect([s.now().phase.kind, ...s.answers()]).toEqual(["approval", "The plums are dried."]);
  expect((await s.shown()).match(/(?<=\*\*)\da(?=\*\*)/gu)).toEqual(["2a"]);
  expect(await s.say("/quorum choose 1: red")).toContain(`1 ${phrases.droppedPoint}`);
  expect((await s.comments(s.number)).map(({ body }) => body)).toContainEqual(
    expect.stringMatching(/^<!-- quorum:answer [^]*\*\*3b\*\* Which plums\..* are dried/u),
  );
  await s.say("/quorum approve 3a");
  expect(s.answers()).toEqual(["The plums are fresh.", "The pears are fresh."]);
});

it("approves nothing with a wrong answer, or for somebody without write access", async () => {
  const s = await waiting();
  for (const reply of ["1b 7b", "1d", "once we have the 3d support", "if it takes under 5s"])
    expect(await s.say(`/quorum approve ${reply}`)).toContain(refusedMark);
  for (const verb of ["approve", "choose"]) await s.say(`/quorum ${verb} 1b`, "eve");
  expect([s.now().phase.kind, ...s.answers()]).toEqual(["approval"]);
});

const readingWords = (scene: Scene = {}) =>
  planning(
    ({ about, user }) =>
      about.task.role === "message" && user.includes("1b") ? "choose: 1b" : withPoint("apples"),
    scene,
  );

it("takes answers in words once the pull request lists the point", async () => {
  const s = await readingWords();
  await s.say("/quorum approve", "ann", 500);
  await s.say("Dry the apples.");
  const [remark] = s.now().remarks?.rounds[0]?.remarks ?? [];
  expect(remark?.answers).toMatchObject([{ answer: "The apples are dried." }]);
});

it("takes answers in words that are read after the approval", async () => {
  // No pull request can be opened, so none lists the point.
  const s = await readingWords({
    sending: async (body) => {
      if (body.includes('"draft":')) throw new Error("no connection");
    },
  });
  await s.say("/quorum approve", "ann", 500);
  await s.say("Dry the apples.");
  expect(s.now().phase.kind).not.toBe("approval");
  expect(s.now().messages).toMatchObject([
    { reading: { demand: { says: "Which apples. The apples are dried." } } },
  ]);
});
