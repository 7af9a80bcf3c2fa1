// The default election: the fewest agents that can decide, and more of them only after dissent.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { countUnit, decideUnit } from "../../../src/core/election/decide.ts";
import { emptyElection, findingsOf } from "../../../src/core/election/election.ts";
import { code, spoiled, tests } from "../run/facts.ts";
import { play, rulesUnder, winner, type World } from "./world.ts";

const { vote } = defaultConfig;
const rules = rulesUnder({ vote });

/** A changed call that works today is never left to one ballot. */
const today = "throws";

/** Solution n brings the suite `suite n`, except those that are listed as bare. */
const lean = (world: World, bare: readonly number[] = []): World => ({
  rules,
  answer: ({ role, n }) =>
    role === "code" && !bare.includes(n)
      ? { ...code(world.code[n % world.code.length] ?? ""), suite: tests(`suite ${n}`) }
      : undefined,
  ...world,
});

const rolesIn = (world: World): string =>
  play(world)
    .tasks.map(({ role }) => role)
    .join(" ");

describe("by default", () => {
  it("two solutions with tests are asked for side by side", () => {
    const solution = { role: "code", withTests: true };
    expect(decideUnit(emptyElection, rules)).toMatchObject({ tasks: [solution, solution] });
  });

  it("two that agree, one script and one ballot decide on a call that fails today", () => {
    const world = lean({ code: ["new", "new#2"], today });
    expect(rolesIn(world)).toBe("code code script review");
    expect(winner(world)).toMatchObject({ votes: 2, runnerUp: 0 });
  });

  it.each([1, 0])("equal code under an old and a new key agrees, with %d scripts", (scripts) => {
    const world = lean({ code: ["new#k1:v5", "new#k1:v6"], today, rules: { ...rules, scripts } });
    expect(play(world).asked("review")).toHaveLength(1);
    expect(winner(world)).toMatchObject({ votes: 2, runnerUp: 0, samples: 2 });
  });

  it("ends as soon as two authors object to the brief", () => {
    const objection = { ...spoiled("the interface cannot work"), objects: true } as const;
    const answer: World["answer"] = ({ role }) => (role === "code" ? objection : undefined);
    const { asked, end } = play(lean({ code: ["new"], answer }));
    expect(end).toMatchObject({ kind: "blocked", cause: "the interface cannot work" });
    expect(asked("code")).toHaveLength(2);
  });

  it("disagreement buys solutions until one class leads by two", () => {
    const won = winner(lean({ code: ["new", "other", "new#2", "new#3"] }));
    expect(won).toMatchObject({ votes: 3, runnerUp: 1, samples: 4 });
  });

  it.each<[string, World, number]>([
    ["results differ", { code: ["new", "new wrong", "new"] }, 2],
    ["a case fails", { code: ["new"], fails: (_, suite) => (suite === "suite 1" ? "no" : "") }, 2],
    ["the first objects", { code: ["new"], judge: (_, n) => (n === 0 ? "breaks" : undefined) }, 3],
  ])("the panel is asked where %s", (_, world, ballots) => {
    const { asked, end } = play(lean({ ...world, today }));
    expect(asked("review").filter(({ round }) => round === 0)).toHaveLength(ballots);
    expect(end.kind).toBe("elected");
  });

  it.each([
    ["new", 1],
    ["other", 2],
  ])(
    "where the brief expects %s of a result that is new, ballots number %d",
    (expected, ballots) => {
      const examples = [{ setup: "", call: "f(0)", expected, today }];
      const { asked } = play(
        lean({ code: ["new"], today, script: 0, rules: { ...rules, examples } }),
      );
      expect(asked("review")).toHaveLength(ballots);
    },
  );

  it("a repair is not left to one ballot, and its cause is remembered", () => {
    const { asked, election } = play(lean({ code: ["new crash"], repair: "new new" }));
    expect(asked("review").map(({ round }) => round)).toEqual([0, 0, 1, 1]);
    expect(countUnit(election, rules).count.faults).toEqual(["`f(1)` gives `crash`: it breaks"]);
  });
});

it("lets no ballot accept another result than the one that a person chose", () => {
  const { election, end } = play(lean({ code: ["new"] }));
  expect(end.kind).toBe("elected");
  const versions = election.samples.flatMap(({ answer }) => (answer.kind === "code" ? answer : []));
  const changed = findingsOf(election, versions.slice(0, 1), false).flatMap((one) =>
    one.kind === "result" && one.result !== one.today ? one : [],
  );
  const chosen = Object.fromEntries(changed.map(({ row, today }) => [row, today]));
  expect(decideUnit({ ...election, chosen }, rules)).toMatchObject({
    tasks: [{ role: "repair", refused: changed.map(({ row }) => ({ row, verdict: "misses" })) }],
  });
});

it("goes on where one author's tests pass, whenever two others blame the environment", () => {
  const blaming = { ...spoiled("no cmake", "declined"), blamesEnvironment: true } as const;
  const usual = lean({ code: ["-slip", "", "", "new", "new"] }, [0]);
  const world: World = {
    ...usual,
    answer: (task) =>
      task.role === "code" && [1, 2].includes(task.n) ? blaming : usual.answer?.(task),
  };
  expect([[1], [0]].map((order) => play(world, order).end.kind)).toEqual(["elected", "elected"]);
});

describe("the tests that solutions bring", () => {
  const divided = { code: ["new", "other", "new#2", "new#3", "new#4"] };

  it("all run on all code, also on code that came before them", () => {
    const { observations } = play(lean(divided)).election;
    const runs = observations.flatMap(({ of, suites }) => (of === "today" ? [] : [suites.length]));
    expect(runs).toEqual([4, 4, 4, 4]);
  });

  it("can put an earlier solution out, without a new question to earlier ballots", () => {
    const world = lean({
      ...divided,
      fails: (version, suite) => (version === "new" && suite === "suite 2" ? "no" : undefined),
      judge: (one) => (one.kind === "case" ? "misses" : undefined),
    });
    fc.assert(
      fc.property(fc.array(fc.nat(9), { minLength: 1 }), (order) => {
        const { end, asked } = play(world, order);
        expect(end).toMatchObject({ won: { key: "new#2", votes: 3, runnerUp: 1, samples: 5 } });
        const rounds = asked("review").flatMap((task) =>
          "findings" in task && task.findings.some(({ kind }) => kind === "case") ? task.round : [],
        );
        expect(rounds).toEqual([1, 1]);
      }),
      { numRuns: 20 },
    );
  });

  it("do not bring a version that was read before the ballots again", () => {
    const { asked } = play(
      lean({
        ...divided,
        fails: (version, suite) => (version === "new" && suite === "suite 2" ? "no" : undefined),
        judge: (one) => (one.kind === "case" ? "misses" : undefined),
      }),
    );
    const shown = asked("review").flatMap((task) =>
      task.role === "review" && task.round === 1 ? task.versions.map(({ key }) => key) : [],
    );
    expect(new Set(shown)).toEqual(new Set(["new#2", "new#3"]));
  });

  it("are merged with their own code where they are as good as others", () => {
    const world = lean({ code: ["new#2", "new"] });
    const flagged: World = {
      ...world,
      answer(task) {
        const answer = world.answer?.(task);
        return answer?.kind === "code" && task.n === 0 ? { ...answer, flags: ["stub"] } : answer;
      },
    };
    expect(winner(flagged)).toMatchObject({ key: "new", cases: ["suite 1 works"] });
    const fails = (_: string, suite: string) => (suite === "suite 1" ? "no" : undefined);
    expect(winner({ ...flagged, fails })).toMatchObject({ key: "new", cases: ["suite 0 works"] });
  });

  it("make a separate author needless, unless nobody brings any", () => {
    expect(rolesIn(lean({ code: ["new"], today }, [0]))).toBe("code code script review");
    expect(rolesIn(lean({ code: ["new"], today }, [0, 1]))).toBe("code code tests script review");
  });
});

describe("written settings", () => {
  it.each([
    [{ vote: { ...vote, testAuthors: 2 } }, "code code tests tests"],
    [{ vote, roles: { tests: "other" } }, "code code tests"],
    [{ vote, shortPrompts: true }, "code code tests"],
  ])("keep authors of tests apart: %#", (config, roles) => {
    const first = decideUnit(emptyElection, rulesUnder(config));
    const tasks = first.kind === "open" ? first.tasks : [];
    expect(tasks.map(({ role }) => role).join(" ")).toBe(roles);
    expect(tasks.filter((task) => "withTests" in task)).toEqual([]);
  });

  it("of three ballots need two of them", () => {
    const world = lean({ code: ["new"], rules: rulesUnder({ vote: { ...vote, ballots: 3 } }) });
    expect(rolesIn(world)).toBe("code code script review review");
  });
});

describe("where ballots call one result asked for and accept another", () => {
  const differing = ["new plain", "new new", "new plain#2", "new plain#3"];

  it("the election takes the version with that result, and lists the other", () => {
    const won = winner(lean({ code: differing }));
    expect(won).toMatchObject({ key: "new new", samples: 2, votes: 2 });
    expect(won.open).toEqual([{ input: "f(1)", chosen: "new", others: ["plain"] }]);
  });

  it("the election buys more votes if both results are asked for", () => {
    const won = winner(lean({ code: ["new", "other", "new#2", "new#3"] }));
    expect(won).toMatchObject({ samples: 4, votes: 3, runnerUp: 1 });
  });

  it("the election buys more votes if a ballot objects to the result", () => {
    const judge: World["judge"] = (one, ballot) =>
      ballot === 0 && one.kind === "result" && one.input === "f(1)" && one.result === "new"
        ? "breaks"
        : undefined;
    const won = winner(lean({ code: differing, judge }));
    expect(won).toMatchObject({ key: "new plain", samples: 4 });
  });

  it("a side effect does not hand the win to the version that does less", () => {
    const won = winner(lean({ code: ["new old old", "new new plain"] }));
    expect(won).toMatchObject({ key: "new new plain", samples: 2 });
  });

  it("a regression in the fuller version hands the win to the other", () => {
    const world = { code: ["new old old", "new new crash"], repair: "new new old" };
    expect(winner(lean(world))).toMatchObject({ key: "new old old", samples: 2, flags: [] });
  });

  it.each([
    ["each version has half of what is asked for", ["new new old", "new old new"]],
    ["the fuller version is out", ["new old old", "wrong new old"]],
    ["another row stays divided", ["new new old", "other old old"]],
  ])("the election buys more votes if %s", (_, first) => {
    const later = [1, 2, 3, 4].map((n) => `new new new#${n}`);
    const won = winner(lean({ code: [...first, ...later] }));
    expect(won.key).toMatch(/^new new new/u);
  });
});
