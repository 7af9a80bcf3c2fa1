// How many solutions an election draws, which tests they get, and when it gives up.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { decideUnit } from "../../../src/core/election/decide.ts";
import { emptyElection, type Answer } from "../../../src/core/election/election.ts";
import { code, spoiled, tests } from "../run/facts.ts";
import { play, rolesIn, rules, rulesUnder, spoiling, winner, type World } from "./world.ts";

const { vote } = defaultConfig;

/** The first solvers give these answers. */
const solving = (...answers: readonly Answer[]): World => ({
  code: ["new"],
  answer: ({ role, n }) => (role === "code" ? answers[n] : undefined),
});
const versionsIn = (world: World) => play(world).asked("examine")[0]?.versions ?? [];
const keysIn = (world: World) => versionsIn(world).map(({ key }) => key);

describe("solutions", () => {
  it("are asked for side by side, each with its tests", () => {
    const solution = { role: "code", withTests: true };
    expect(decideUnit(emptyElection, rules)).toMatchObject({ tasks: [solution, solution] });
  });

  it("that differ go to the examiner without a third, and equal ones only once", () => {
    expect(keysIn({ code: ["new", "other", "third"] })).toEqual(["new", "other"]);
    expect(keysIn({ code: ["new"] })).toEqual(["new"]);
  });

  it("replace spoiled samples", () => {
    expect(winner({ code: ["-a", "new"] })).toMatchObject({ samples: 4, agreed: [0, 0] });
  });

  it("with a red flag come last", () => {
    expect(keysIn(solving(code("stub", { flags: ["stub"] })))).toEqual(["new", "stub"]);
  });

  it("number at most five before the examiner", () => {
    const many = rulesUnder({ vote: { ...vote, unanimous: 6, lead: 6, votesMax: 9 } });
    expect(keysIn({ code: ["a", "b", "c", "d", "e", "f"], rules: many })).toHaveLength(5);
  });
});

describe("an election without a solution", () => {
  it("stops once three samples have one cause, and keeps a draft", () => {
    const { end } = play({ code: [], answer: () => ({ ...spoiled("a test fails"), draft: "+x" }) });
    const cause = "4 of 4 answers failed because a test fails";
    expect(end).toEqual({ kind: "blocked", cause, draft: "+x", question: null });
  });

  it("ends as soon as two authors object to the brief", () => {
    const objection = { ...spoiled("the interface cannot work"), objects: true } as const;
    const { tasks, end } = play(solving(objection, objection));
    expect(end).toMatchObject({ kind: "blocked", cause: "the interface cannot work" });
    expect(tasks).toHaveLength(2);
  });

  it("ends where two blame the environment, unless another's tests pass", () => {
    const blaming = { ...spoiled("no cmake", "declined"), blamesEnvironment: true } as const;
    expect(play(solving(blaming, blaming)).end).toMatchObject({ blamesEnvironment: true });
    const world = solving(spoiled(), blaming, blaming);
    expect([[1], [0]].map((order) => play(world, order).end.kind)).toEqual(["elected", "elected"]);
  });
});

describe("tests", () => {
  it("stay with their own code, and are lent to a solution without any", () => {
    const suitesIn = (world: World) => versionsIn(world).map(({ suite }) => suite?.key);
    expect(suitesIn({ code: ["new", "other"] })).toEqual(["suite 0", "suite 1"]);
    expect(suitesIn(solving(code("bare")))).toEqual(["suite 1", "suite 1"]);
  });

  it("need a separate author only if nobody brings any", () => {
    expect(rolesIn(solving(code("new")))).toBe("code code examine");
    expect(rolesIn(solving(code("new"), code("new")))).toBe("code code tests examine");
  });

  it.each([
    [{ vote: { ...vote, testAuthors: 2 } }, "code code tests tests"],
    [{ roles: { tests: "other" } }, "code code tests"],
    [{ shortPrompts: true }, "code code tests"],
  ])("have authors of their own where the settings say so: %#", (config, roles) => {
    const first = decideUnit(emptyElection, rulesUnder(config));
    const tasks = first.kind === "open" ? first.tasks : [];
    expect(tasks.map(({ role }) => role).join(" ")).toBe(roles);
    expect(tasks.filter((task) => "withTests" in task)).toEqual([]);
  });

  const apart = { code: ["new"], rules: { testAuthors: 2, withTests: false } };

  it("that fail today join the solutions, and the examiner gets the others", () => {
    const { asked } = play({
      ...apart,
      answer: ({ role, n }) => (role === "tests" ? tests(`t${n}`, { red: n > 0 }) : undefined),
    });
    expect(asked("examine")).toMatchObject([
      { versions: [{ suite: { key: "t1" } }], suites: [{ key: "t0" }] },
    ]);
  });

  it("that nobody can write end the election with the cause and a draft", () => {
    const { end } = play({ ...apart, answer: spoiling("tests") });
    expect(end).toMatchObject({ cause: "no agent wrote usable tests: no form", draft: "+new" });
  });
});

describe("the answers of a small model", () => {
  const counted = rulesUnder({ shortPrompts: true });

  it("are drawn until those that behave alike lead, and these come first", () => {
    const world = { code: ["other", "new", "new#2", "new#3", "new#4"], rules: counted };
    expect(keysIn(world)).toEqual(["new", "new#2", "new#3", "other"]);
  });

  it("do not count where they fail the new tests, however many agree", () => {
    const fails = (version: string) => version === "wrong";
    const world = { code: ["wrong", "wrong", "new", "new"], rules: counted, fails };
    expect(keysIn(world)).toEqual(["new", "wrong"]);
  });
});
