// Which results put a version out, which are judged again, and what is kept with the winner.
import { describe, expect, it } from "vitest";
import { unsteady } from "../../../src/core/comparison/script-output.ts";
import type { Mark, Task } from "../../../src/core/election/election.ts";
import { code, tests } from "../run/facts.ts";
import { play, winner, type World } from "./world.ts";

const containing = (text: string): unknown => expect.stringContaining(text);

describe("a missed result", () => {
  it("is an edge case beside twice as many right ones: repaired, or else shown", () => {
    const world = { code: ["new new wrong"] };
    expect(winner(world)).toMatchObject({ votes: 3, flags: ["unmet"] });
    expect(winner({ ...world, repair: "new new new" })).toMatchObject({
      samples: 3,
      repaired: true,
      flags: [],
    });
  });

  it.each<World>([{ code: ["new wrong"] }, { code: ["new new wrong"], script: 0 }])(
    "puts the version out beside fewer, or in an example: %j",
    (world) => {
      expect(play(world).end).toMatchObject({ cause: containing("gives `wrong`") });
    },
  );

  it("does not hide that versions with an edge case are divided", () => {
    const { end } = play({ code: ["new new wrong", "other new wrong"] });
    expect(end).toMatchObject({ question: { text: containing("f(0)") } });
  });

  it("in the first batch does not count against later authors once a version works", () => {
    expect(winner({ code: ["wrong", "wrong", "new", "wrong", "new", "new"] }).samples).toBe(6);
    const { end } = play({ code: ["new", ...Array.from({ length: 11 }, () => "wrong")] });
    expect(end).toMatchObject({ cause: containing("6 of 7") });
  });

  it("of the best draft is named beside the common cause", () => {
    const { end } = play({ code: ["wrong", "-no build", "-no build"] });
    expect(end).toMatchObject({ cause: expect.stringMatching(/no build.*gives `wrong`/u) });
  });
});

it("puts a version out for a test that it breaks", () => {
  const { end } = play({
    code: ["new"],
    fails: () => "1 is not 2",
    judge: ({ kind }) => (kind === "case" ? "breaks" : undefined),
  });
  expect(end.kind).toBe("blocked");
});

it("judges a result again beside its rival, so that a successful repair wins", () => {
  const answer = (task: Task) => {
    if (task.role !== "review" || task.versions.length < 2) return undefined;
    const marks = task.findings.map(
      ({ id }) => ({ finding: id, verdict: "fine", why: "" }) as const,
    );
    return { kind: "review", marks } as const;
  };
  const won = winner({ code: ["new crash"], repair: "other", answer });
  expect(won).toMatchObject({ key: "other", repaired: true, flags: [], votes: 3 });
});

it("ranks a late text that no ballot read below a longer one that they did", () => {
  const answer = ({ role, n }: Task) =>
    role === "code" && n === 0 ? code("new#read", { lines: 50 }) : undefined;
  expect(winner({ code: ["", "-a", "-b", "new#late", "new#late"], answer }).key).toBe("new#read");
});

describe("a result that differs between two runs", () => {
  it("is judged where it is steady today", () => {
    const judge: World["judge"] = (one) =>
      one.kind === "result" && one.result === unsteady ? "breaks" : undefined;
    const won = winner({ code: ["new ?", "new ?", "new"], judge });
    expect(won).toMatchObject({ key: "new", caught: [containing(unsteady)] });
  });

  it.each(["?", "throws", "panics"])("is ignored where today's is %s", (was) => {
    expect(winner({ code: ["new ?"], today: `old ${was}` }).changed).toHaveLength(1);
  });

  it("does not become a test", () => {
    expect(play({ code: ["new ?", "new crash"] }).asked("amend")).toEqual([]);
  });
});

describe("a winner", () => {
  const withTests =
    (more: Parameters<typeof tests>[1]) =>
    ({ role }: Task) =>
      role === "tests" ? tests("t", more) : undefined;

  it("lists what was caught once for each reason", () => {
    expect(winner({ code: ["new crash crash", "new"] }).caught).toHaveLength(1);
  });

  it("has the test names of its own run, not those on today's code", () => {
    expect(winner({ code: ["new"], answer: withTests({ cases: [] }) }).cases).toEqual(["t works"]);
  });

  it("counts as read where its tests pass without it, whatever scripts show", () => {
    expect(winner({ code: ["new"], answer: withTests({ red: false }) }).read).toBe(true);
  });

  it.each([
    ["new", false],
    ["harmless", true],
  ])("without tests and with the result %s counts as read: %s", (text, read) => {
    expect(winner({ code: [text], rules: { testAuthors: 0 } }).read).toBe(read);
  });

  it.each([
    ["'a'", '"a"', false],
    ["throwsTypeError:no", "throws TypeError", false],
    ["old", "", false],
    ["new", "", true],
    ["12", "1", true],
  ])("that gives %s where the brief says %j departs: %s", (result, expected, departs) => {
    const examples = [{ setup: "", call: "f( 0 )", expected, today: "old" }];
    const won = winner({ code: [result], script: 0, rules: { examples } });
    expect(won).toMatchObject({ departs, objections: [] });
    expect(won.departures).toEqual(
      departs ? [{ call: "f( 0 )", today: "old", result, expected }] : undefined,
    );
  });

  it("says of a departure that a ballot objected to it", () => {
    const examples = [{ setup: "", call: "f(0)", expected: "other", today: "old" }];
    const judge = (_: unknown, n: number) => (n === 0 ? "misses" : undefined);
    const won = winner({ code: ["new"], script: 0, rules: { examples }, judge });
    expect(won.departures).toMatchObject([{ result: "new", isDoubted: true }]);
  });

  it("keeps its author's account, and the lines that its calls need", () => {
    const account = { summary: "It was wrong.", choices: ["0 stays"] };
    const answer = ({ role }: Task) => {
      if (role === "script") return { kind: "script", text: "const f = g;\nconst h = 1;" } as const;
      return role === "code" ? code("new", account) : undefined;
    };
    const changed = [{ input: "f(0)", setup: ["const f = g;"] }];
    expect(winner({ code: [], answer })).toMatchObject({ ...account, changed });
  });

  it.each([
    [["new up", "new down"], [{ input: "f(1)", chosen: "up", others: ["down"] }]],
    [["new up", "new crash"], undefined],
    [["new panics:a", "new panics:b"], undefined],
  ])("of %j lists the results that ballots accepted beside its own", (texts, open) => {
    expect(winner({ code: texts }).open).toEqual(open);
  });

  it("lists no open decision for a result that it leaves as it is today", () => {
    const { changed, open } = winner({ code: ["new old", "new down"] });
    expect(changed).toMatchObject([{ input: "f(0)" }]);
    expect(open).toBeUndefined();
  });
});

describe("a side effect that ballots accept", () => {
  const judging = (more: Partial<Mark>) => (task: Task) => {
    if (task.role !== "review") return undefined;
    const marks = task.findings.map((one): Mark => {
      const result = one.kind === "result" ? one.result : "";
      const mark = {
        finding: one.id,
        verdict: result === "new" ? "asked" : "fine",
        why: "",
      } as const;
      return result === "side" ? { ...mark, ...more } : mark;
    });
    return { kind: "review", marks } as const;
  };
  const texts = ["new side", "new old"];

  it("loses to a version that leaves the result as it is", () => {
    expect(winner({ code: texts, answer: judging({ isSideEffect: true }) }).key).toBe("new old");
  });

  it("does not count where every version changes that result", () => {
    const answer = judging({ isSideEffect: true });
    expect(winner({ code: ["new side", "new else"], answer }).key).toBe("new side");
  });

  it("does not count in ballots that an earlier release stored", () => {
    expect(winner({ code: texts, answer: judging({}) }).key).toBe("new side");
  });
});
