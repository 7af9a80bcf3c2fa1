// Elections among solutions that each read the issue for themselves.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Finding, Mark } from "../../../src/core/election/election.ts";
import { electionRulesOf } from "../../../src/core/run/unit/count.ts";
import { code, opened, planOf, sandboxed, spoiled, tests, unit } from "../run/facts.ts";
import { play, winner, type World } from "./world.ts";

function rulesOf(ballots: number | null = null) {
  const plan = planOf({ ...unit("u1"), tests: ["test/a.test.js"] });
  const config = { ...sandboxed.config, vote: { ...defaultConfig.vote, ballots } };
  const issue = { number: 7, title: "Say more", body: "`f( 0 )` should be new." };
  return electionRulesOf(opened(plan, { ...sandboxed, strata: 4, config, issue }), 0);
}

/** Solution n brings the suite `suite n`. */
const worldOf = (world: World): World => ({
  rules: rulesOf(),
  ...world,
  answer: (task) =>
    world.answer?.(task) ??
    (task.role === "code"
      ? { ...code(world.code[task.n % world.code.length] ?? ""), suite: tests(`suite ${task.n}`) }
      : undefined),
});

const ballotsIn = (world: World): number => play(worldOf(world)).asked("review").length;
const isOn = (result: string) => (one: Finding) => one.kind === "result" && one.result === result;

describe("a first ballot that objects to nothing", () => {
  it.each<[string, World, number]>([
    ["the issue's own example", { code: ["new"], script: 0 }, 1],
    ["calls that fail today", { code: ["new new old"], today: "throws throws old" }, 1],
    ["an example that only the brief has", { code: ["new new"], script: 0 }, 2],
    ["another working call", { code: ["new"] }, 2],
    ["an example that now fails", { code: ["throws"], script: 0 }, 2],
    ["a working call, under a setting of one", { code: ["new"], rules: rulesOf(1) }, 1],
    ["a failure, under a setting of one", { code: ["throws"], rules: rulesOf(1) }, 2],
  ])("on a change of %s is joined by others or not", (_, world, ballots) => {
    expect(ballotsIn(world)).toBe(ballots);
  });

  it("is not alone on a failure under a setting of one where tests are rewritten", () => {
    const outdated = ["old case"];
    const answer: World["answer"] = ({ role }) =>
      role === "code"
        ? { ...code("throws"), outdated, suite: { ...tests("a"), outdated } }
        : undefined;
    expect(ballotsIn({ code: ["throws"], rules: rulesOf(1), answer })).toBe(2);
  });

  it("does not let a crash through that the others see", () => {
    const judge: World["judge"] = (one, n) => (n > 0 && isOn("throws")(one) ? "breaks" : undefined);
    const world = { code: ["new throws"], repair: "new old", judge };
    expect(winner(worldOf(world))).toMatchObject({ key: "new old", repaired: true, flags: [] });
  });
});

it.each([
  ["new new wrong", ["unmet"]],
  ["new new crash", ["regression"]],
])("flags a winner %j that could not be repaired", (version, flags) => {
  expect(winner(worldOf({ code: [version] })).flags).toEqual(flags);
});

describe("two solutions that differ", () => {
  it.each([
    ["ballots accept both results", ["new plain", "new terse"], "new plain"],
    ["the issue asks for one of them", ["new plain", "new new"], "new new"],
  ])("decide without a third if %s", (_, versions, key) => {
    expect(winner(worldOf({ code: versions }))).toMatchObject({ key, samples: 2, votes: 2 });
  });

  it("let one without a fault win against one whose results ballots only prefer", () => {
    const world = { code: ["new new crash", "new plain old"], repair: "new new crash#2" };
    expect(winner(worldOf(world))).toMatchObject({ key: "new plain old", flags: [] });
  });

  it("let the ballots' reading decide where results do not", () => {
    const answer: World["answer"] = (task) => {
      if (task.role !== "review") return undefined;
      const marks = task.findings.map(({ id, kind, versions }): Mark => {
        const place = kind === "version" && { place: versions.includes("new#2") ? 1 : 2 };
        return { finding: id, verdict: "fine", why: "", ...place };
      });
      return { kind: "review", marks };
    };
    const world = { code: ["new", "new#2"], answer };
    expect(winner(worldOf(world)).key).toBe("new#2");
  });

  const failsForeign: World["fails"] = (version, suite) =>
    (version === "new") === (suite === "suite 0") ? undefined : "Cannot find module";

  it("decide without a third if neither's tests load on the other, and keep their own", () => {
    const { end, asked } = play(worldOf({ code: ["new", "new#2"], fails: failsForeign }));
    expect(end).toMatchObject({ won: { key: "new", samples: 2, cases: ["suite 0 works"] } });
    expect(asked("amend")).toEqual([]);
  });

  it("retire a test that the winner's code rewrites, although the suite is another's", () => {
    const outdated = ["old case"];
    const answer: World["answer"] = ({ role }) =>
      role === "code" ? { ...code("new"), outdated, suite: tests("own") } : undefined;
    const world = { code: ["new"], today: "throws", answer };
    expect([winner(worldOf(world)).outdated, ballotsIn(world)]).toEqual([outdated, 2]);
  });

  it("keep an existing test that only the loser calls outdated", () => {
    const outdated = ["old case"];
    const solutions = [
      { ...code("new"), suite: { ...tests("own"), red: false } },
      { ...code("new#2"), flags: ["large"], outdated, suite: { ...tests("rival"), outdated } },
    ];
    const answer: World["answer"] = ({ role, n }) => (role === "code" ? solutions[n] : undefined);
    const won = winner(worldOf({ code: ["new"], answer }));
    expect([won.key, won.cases, won.outdated]).toEqual(["new", ["own works"], undefined]);
  });

  it("ask a person if ballots leave open whether the loser rightly fails a test", () => {
    const world: World = {
      code: ["new", "new#2"],
      fails: (version, suite) => (version === "new#2" && suite === "suite 0" ? "1 != 2" : ""),
      judge: (one) => (one.kind === "case" ? "open" : undefined),
    };
    expect(play(worldOf(world)).end).toMatchObject({
      kind: "blocked",
      question: { text: expect.stringContaining("1 != 2") },
    });
  });

  it("are not blocked by a suite that cannot be corrected, if another passes", () => {
    const world: World = {
      code: ["new"],
      fails: (_, suite) => (suite === "suite 0" ? "another wording" : undefined),
      answer({ role, n }) {
        if (role === "amend") return spoiled("no answer");
        const suite = { ...tests(`suite ${n}`), red: n === 0 };
        return role === "code" ? { ...code("new"), suite } : undefined;
      },
    };
    expect(winner(worldOf(world))).toMatchObject({ cases: ["suite 1 works"], read: true });
  });
});

describe("what one ballot notices that the issue does not ask for", () => {
  const noticing = (isNoticed: (one: Finding) => boolean, world: World): World =>
    worldOf({
      ...world,
      answer(task) {
        if (task.role !== "review" || task.n > 0) return undefined;
        const marks = task.findings.map((one): Mark => {
          const mark = { finding: one.id, verdict: "fine", why: "" } as const;
          return isNoticed(one) ? { ...mark, why: "it also filters", isChoice: true } : mark;
        });
        return { kind: "review", marks };
      },
    });

  it("gets a second ballot, and is listed although that one overlooks it", () => {
    const world = noticing(({ kind }) => kind === "version", { code: ["new"], script: 0 });
    expect(play(world).asked("review").length).toBeGreaterThan(1);
    expect(winner(world).choices).toEqual(["it also filters"]);
  });

  it("is listed with its call", () => {
    expect(winner(noticing(isOn("less"), { code: ["new less"] })).choices).toEqual([
      "`f(1)` gives `less`: it also filters",
    ]);
  });

  it("is listed where only a test shows it", () => {
    const fails: World["fails"] = (version, suite) =>
      version === "new#2" && suite === "suite 0" ? "no" : undefined;
    const world = noticing(({ kind }) => kind === "case", { code: ["new", "new#2"], fails });
    expect(winner(world).choices).toEqual([
      'another solution fails the test "a case", and this one does not: it also filters',
    ]);
  });

  it("makes a version yield to one without it", () => {
    const isFirst = (one: Finding) => one.kind === "version" && one.versions.includes("new");
    const won = winner(noticing(isFirst, { code: ["new", "new#2"] }));
    expect([won.key, won.choices]).toEqual(["new#2", undefined]);
  });
});
