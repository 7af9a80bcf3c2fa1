// The output of `doctor`.
import { describe, expect, it } from "vitest";
import {
  doctorRowOf,
  doctorSubjects,
  isRepeatedRow,
  readinessLines,
  readinessOf,
  type DoctorFinding,
} from "../../../../src/core/report/terminal/doctor.ts";

type States = Readonly<Partial<Record<DoctorFinding["name"], DoctorFinding["state"]>>>;

/** Everything good but what is told. */
const found = (states: States): readonly DoctorFinding[] =>
  doctorSubjects.map((name) => ({
    name,
    state: states[name] ?? "good",
    lines: [`${name} was seen`],
  }));

const ready = (states: States) =>
  Object.fromEntries(readinessOf(found(states)).map((one) => [one.purpose, one.ready]));

describe("what a machine is ready for", () => {
  it.each<[States, object]>([
    [{}, { demo: true, run: true, start: true }],
    [
      { "GitHub App": "unset", model: "unset" },
      { demo: true, run: true, start: false },
    ],
    [{ "GitHub App": "bad" }, { demo: true, run: true, start: false }],
    [{ process: "bad" }, { demo: true, run: true, start: false }],
    [{ sandbox: "bad" }, { demo: true, run: false, start: true }],
    [
      { bubblewrap: "bad", sandbox: "bad" },
      { demo: true, run: false, start: true },
    ],
    [{ git: "bad" }, { demo: false, run: false, start: true }],
    [{ node: "bad" }, { demo: false, run: false, start: false }],
  ])("with %j is %j", (states, expected) => {
    expect(ready(states)).toEqual(expected);
  });

  it("is told in words, with what to see where it is not", () => {
    const states = { sandbox: "bad", model: "unset", "GitHub App": "unset" } as const;
    expect(readinessLines(found(states)).join("\n")).toMatchInlineSnapshot(`
      "ok   node
             node was seen
      ok   npm
             npm was seen
      ok   git
             git was seen
      ok   bubblewrap
             bubblewrap was seen
      BAD  sandbox
             sandbox was seen
      ok   conda-forge
             conda-forge was seen
      ok   state folder
             state folder was seen
      --   model
             model was seen
      --   GitHub App
             GitHub App was seen
      ok   process
             process was seen

      npm run demo: ready without isolation, and only with the sample's own answers
      npm run quorum -- run: not ready: see sandbox above
      npm start: not ready: see GitHub App, model above"
    `);
    expect(readinessOf(found({ model: "bad" })).map((one) => one.words)).toMatchInlineSnapshot(`
      [
        "npm run demo: ready, with the sample's answer book; no working model is configured",
        "npm run quorum -- run: ready with an answer book; no working model is configured",
        "npm start: not ready: see model above",
      ]
    `);
  });
});

it("takes a cached install for the one that was announced", () => {
  const announced = doctorRowOf("install: npm, from package.json");
  expect(isRepeatedRow(doctorRowOf("install: npm, from package.json (cached)"), announced)).toBe(
    true,
  );
  expect(isRepeatedRow(doctorRowOf("install: npm, from a/package.json"), announced)).toBe(false);
});
