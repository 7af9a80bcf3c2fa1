// A person's answer to the question of a run or of a unit.
import { describe, expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import { questionOf } from "../../../src/core/run/question.ts";
import { requirementsOf } from "../../../src/core/run/unit/terms.ts";
import { eventsOf } from "../../golden/golden.ts";
import {
  briefed,
  commit,
  failing,
  fold,
  line,
  maintainer,
  opened,
  planOf,
  plus,
  startedWith,
  stateOf,
  unit,
} from "./facts.ts";

const question = { text: "What should f(0) give?", options: ["zero", "an error"] };
const asking = { kind: "question", question } as const;
const chose = (i: number | null, text: string, key = "c1"): Event => ({
  kind: "chosen",
  at: 0,
  by: maintainer,
  unit: i,
  key,
  text,
});

describe("the question of a run", () => {
  const run = fold(startedWith(), briefed(asking));

  it.each([
    ["A", "zero"],
    [" (b) ", "an error"],
    ["B.", "an error"],
    ["A warning", "A warning"],
  ])("is answered by %j", (text, answer) => {
    expect(questionOf(run)).toEqual({ unit: null, question });
    const after = plus(run, chose(null, text));
    expect(after).toMatchObject({
      phase: { kind: "briefing" },
      briefing: { attempt: 2 },
      answeredQuestions: [{ answer }],
    });
    expect(questionOf(after)).toBeNull();
  });

  it("stays open after a letter of no option, no words, or an answer for a unit", () => {
    expect(plus(run, chose(null, "C"), chose(null, " "), chose(0, "A"))).toBe(run);
  });

  it("is not answered by a second delivery of the answer before", () => {
    const again = plus(run, chose(null, "A"), briefed(asking, { attempt: 2 }));
    expect(plus(again, chose(null, "A"))).toBe(again);
    expect(plus(again, chose(null, "A", "c2")).answeredQuestions).toHaveLength(2);
  });
});

describe("the questions of units", () => {
  it("come one at a time, and an answer becomes a requirement of the unit that asked", () => {
    const start = opened(planOf(unit("u1"), unit("u2")), { vote: { replan: true } });
    const run = plus(start, ...[0, 1].flatMap((i) => [failing(i), briefed(asking, { unit: i })]));
    const after = plus(run, chose(0, "B"));
    expect([run, after].map((one) => questionOf(one)?.unit)).toEqual([0, 1]);
    expect(requirementsOf(after, 0).at(-1)).toMatchObject({
      id: "R2",
      says: expect.stringContaining("an error"),
    });
    expect(requirementsOf(after, 1)).toHaveLength(1);
    expect(stateOf(after, 0)).toMatchObject({ attempt: 2, phase: { kind: "voting" } });
  });
});

describe("the solutions that led to a question", () => {
  const events = eventsOf("chosen-among-solutions");
  const at = events.findIndex(({ kind }) => kind === "chosen");
  const rolesAfter = (text: string, more = {}): readonly string[] => {
    const answer = { ...chose(0, text), ...more };
    const { phase } = stateOf(fold(...events.slice(0, at), answer), 0);
    return phase.kind === "voting" ? phase.election.samples.map(({ role }) => role) : ["none"];
  };

  it("are judged again after a letter, without their ballots", () => {
    expect(rolesAfter("A", { keepsSolutions: true })).toEqual(["tests", "code", "code", "script"]);
  });

  it("are kept on their own tree where the unit ran ahead of the run branch", () => {
    const asked = fold(...events.slice(0, at));
    const [state, onto] = [stateOf(asked, 0), asked.branch.head ?? line];
    const ahead = {
      attempt: state.attempt,
      stack: { onto, patches: [] },
      head: commit("9"),
      units: [],
    };
    const branch = { ...asked.branch, head: ahead.head };
    const run = { ...asked, branch, units: asked.units.with(0, { ...state, ahead }) };
    const answer = { ...chose(0, "A"), keepsSolutions: true } as const;
    const after = stateOf(plus(run, answer), 0);
    expect(after).toMatchObject({ phase: { onto }, ahead: { attempt: after.attempt } });
    expect(after.phase).toHaveProperty("election.samples.length", 4);
  });

  it("are written anew after a person's own words", () => {
    expect(rolesAfter("Throw an error.", { keepsSolutions: true })).toEqual([]);
  });
});
