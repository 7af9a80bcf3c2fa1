// Red flags are counted from the events of both journal formats.
import { expect, it } from "vitest";
import { noFlagging, samplesIn, withSample } from "../../../lab/flags/count.ts";
import { todaysEvents } from "../../../src/engine/journal/edge.ts";
import { code, spoiled } from "../../core/run/answers.ts";
import { answered, fold, branchOpened, startedWith } from "../../core/run/facts.ts";
import { asStored, storedEventsOf } from "../../golden/golden.ts";

const models = ["big", "small"].map((name) => ({ name, weight: 1 }));
const run = fold(startedWith({ models, strata: 2 }));
const poll = { kind: "locate", of: "files" } as const;

it("counts how often each flag spoiled or marked a sample", () => {
  const answers = [
    spoiled("", "stub"),
    code("a", { flags: ["large"], warned: ["stub"] }),
    code("a"),
  ];
  const events = answers.map((one, n) => answered({ unit: 0, attempt: 1 }, "code", n, one));
  const samples = [branchOpened, ...events].flatMap((event) => samplesIn(event, run));
  const flags = new Map([
    ["stub", { spoiled: 1, marked: 1 }],
    ["large", { spoiled: 0, marked: 1 }],
  ]);
  expect(samples.reduce(withSample, noFlagging)).toEqual({ samples: 3, valid: 2, flags });
});

it("gives a vote of format 1 to the model that answered", () => {
  const votes = [
    { n: 1, spoiled: ["stub", "debug"] },
    { n: 3, class: "a", warned: ["debug"], model: 0 },
  ];
  const sampled = { kind: "sampled", at: 0, poll, votes, microUsd: 0, tokens: 0 };
  const stored = [{ ...storedEventsOf("format1/done")[0], models, strata: 2 }, sampled].map(
    asStored,
  );
  expect([...todaysEvents([stored])].flatMap((event) => samplesIn(event, run))).toEqual([
    { model: "small", spoiled: ["stub", "debug"], marked: [] },
    { model: "big", spoiled: [], marked: ["debug"] },
  ]);
});
