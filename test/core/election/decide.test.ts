// A unit's election at default settings: votes count for behaviour, and ballots judge results.
import { describe, expect, it } from "vitest";
import type { Mark, Task } from "../../../src/core/election/election.ts";
import { code, patch, spoiled, tests } from "../run/facts.ts";
import { play, winner, type World } from "./world.ts";

const spoiling = (role: Task["role"]) => (task: Task) =>
  task.role === role ? spoiled("no form") : undefined;
const containing = (text: string): unknown => expect.stringContaining(text);

describe("votes", () => {
  it("take nine samples where all agree, and observe each text once", () => {
    const { end, tasks, election } = play({ code: ["new"] });
    expect(tasks.map(({ role }) => role).join(" ")).toBe(
      "code code code tests tests script script review review",
    );
    expect(election.observations.map(({ of }) => of)).toEqual(["today", "new"]);
    const changed = [{ input: "f(0)", today: "old", after: "new", kind: "asked" }];
    expect(end).toMatchObject({ won: { changed, unchanged: 2, read: false, flags: [] } });
  });

  it.each([
    ["texts that behave alike", ["new#1", "new#2", "new#3"]],
    ["results that are equally good", ["new a", "new b", "new c"]],
    ["results that differ between runs", ["new ?", "new old", "new old ?"]],
  ])("are unanimous for %s", (_, texts) => {
    expect(winner({ code: texts })).toMatchObject({ votes: 3, runnerUp: 0, samples: 3 });
  });

  it("need a lead of five after dissent", () => {
    const won = winner({ code: ["other", ...Array.from({ length: 9 }, () => "new")] });
    expect(won).toMatchObject({ key: "new", votes: 6, runnerUp: 1, disagreed: [0] });
  });

  it("do not count where a sample is spoiled or misses, however many agree", () => {
    expect(winner({ code: ["-a", "new"] })).toMatchObject({ votes: 3, samples: 6 });
    const won = winner({ code: ["wrong", "wrong", "new", "new", "new"] });
    expect(won).toMatchObject({ key: "new", votes: 3, caught: [containing("gives `wrong`")] });
  });

  it("elect the smallest text that changes every file which most change", () => {
    const edits = [...patch("a").edits, ...patch("b", "b.txt").edits];
    const texts = [
      code("new#0"),
      code("new#1", { edits, lines: 9 }),
      code("new#2", { edits, lines: 5 }),
    ];
    const answer = ({ role, n }: Task) => (role === "code" ? texts[n] : undefined);
    expect(winner({ code: [], answer }).key).toBe("new#2");
  });
});

describe("a refused result", () => {
  it("loses against the one version without it, and its input becomes a test", () => {
    const { end, asked } = play({ code: ["new crash", "new crash", "new"] });
    expect(end).toMatchObject({ won: { key: "new", flags: [], cases: ["amend0 works"] } });
    expect(asked("repair")).toEqual([]);
    expect(asked("amend")).toMatchObject([{ keep: [{ input: "f(1)", result: "old" }], wrong: [] }]);
  });

  it("loses against a version with more objections, if those were outvoted", () => {
    const judge: World["judge"] = (one, ballot) => {
      if (one.kind !== "result") return undefined;
      if (one.result === "crash") return ballot < 2 ? "breaks" : "fine";
      return one.result === "odd" && ballot === 0 ? "breaks" : undefined;
    };
    const won = winner({ code: ["a crash", "a crash", "odd odd odd"], judge });
    expect(won).toMatchObject({ key: "odd odd odd", flags: [] });
  });

  it("that all share is repaired, and only new findings go to ballots again", () => {
    const { end, asked } = play({ code: ["new crash"], repair: "new safe" });
    expect(end).toMatchObject({ won: { key: "new safe", repaired: true, flags: [], votes: 3 } });
    expect(asked("review").at(-1)).toMatchObject({
      findings: [{ result: "safe" }, { kind: "version" }],
    });
  });

  it.each(["-no", "new crash", "wrong", "new crash crash"])(
    "is flagged after the repair %s",
    (repair) => {
      const { end, asked } = play({ code: ["new crash"], repair });
      const changed = [{ kind: "asked" }, { kind: "refused", why: "it breaks" }];
      expect(end).toMatchObject({ won: { key: "new crash", flags: ["regression"], changed } });
      expect(asked("repair")).toHaveLength(1);
    },
  );

  it("that misses the issue gives its repair one vote, and later authors are told", () => {
    const { end, asked } = play({
      code: ["wrong", "wrong", "wrong", "new", "new"],
      repair: "new#r",
    });
    expect(end).toMatchObject({ won: { votes: 3, samples: 5 } });
    expect(asked("code").at(-1)).toMatchObject({ refused: [{ input: "f(0)", result: "wrong" }] });
  });

  it.each<[readonly Mark["verdict"][], string]>([
    [["fine", "fine"], "also"],
    [["breaks", "fine", "fine"], "doubted"],
    [["fine", "breaks", "breaks"], "refused"],
  ])("takes a majority: %j is shown as %s", (said, kind) => {
    const { end, asked } = play({
      code: ["new x"],
      judge: (one, n) => (one.kind === "result" && one.result === "x" ? said[n] : undefined),
    });
    expect(end).toMatchObject({ won: { changed: [{}, { kind }] } });
    expect(asked("review")).toHaveLength(said.length);
  });
});

describe("an election without a winner", () => {
  it.each([
    [["-a test fails"], "a test fails", null],
    [["wrong#1", "wrong#2", "wrong#3"], "`f(0)` gives `wrong`: it misses", "+wrong#1"],
  ])("stops at the third sample with one cause: %j", (texts, why, draft) => {
    const cause = `3 of 3 answers failed because ${why}`;
    expect(play({ code: texts }).end).toEqual({ kind: "blocked", cause, draft, question: null });
  });

  it("keeps the draft of an answer that failed its try", () => {
    const { end } = play({ code: [], answer: () => ({ ...spoiled(), draft: "+x" }) });
    expect(end).toMatchObject({ draft: "+x" });
  });

  it.each([
    [
      ["new", "other"],
      ["new (", "other (", "old (as today"],
    ],
    [["unclear"], ["unclear (3 of 3", "old (as today"]],
  ])("asks the question that decides between %j", (texts, options) => {
    const question = { text: containing("`f(0)`"), options: options.map(containing) };
    expect(play({ code: texts }).end).toMatchObject({ question, draft: `+${texts[0]}` });
  });

  it.each(["tests", "review"] as const)("names the cause where no %s can be used", (role) => {
    const { end, asked } = play({ code: ["new"], answer: spoiling(role) });
    expect(end).toMatchObject({ cause: containing("no form"), draft: "+new" });
    expect(asked(role)).toHaveLength(3);
  });
});

describe("a failing case", () => {
  const ruled = (verdict: Mark["verdict"], more: Partial<World> = {}): World => ({
    code: ["new"],
    fails: (version) => (version === "new" ? "assertion:\n1 is not 2" : undefined),
    judge: ({ kind }) => (kind === "case" ? verdict : undefined),
    ...more,
  });

  it("that is wrong is taken out, even if both authors wrote it", () => {
    const { end, asked } = play(ruled("fine"));
    expect(asked("amend")).toMatchObject([{ wrong: [{ name: "a case" }] }]);
    expect(end).toMatchObject({ won: { key: "new", cases: ["amend0 works"] } });
    expect(play(ruled("fine", { answer: spoiling("amend") })).end.kind).toBe("blocked");
  });

  it("needs no amendment where the other author's tests pass", () => {
    const fails = (_: string, suite: string) => (suite === "tests0" ? "no" : undefined);
    expect(winner(ruled("fine", { fails })).cases).toEqual(["tests1 works"]);
  });

  it("that is right puts the code out, and is not shown to later authors", () => {
    const { end, asked } = play(ruled("misses", { code: ["new", "new#2"] }));
    expect(end).toMatchObject({ won: { key: "new#2", samples: 6 } });
    expect(JSON.stringify(asked("code"))).not.toContain("a case");
  });

  it("goes to a person where ballots are divided", () => {
    expect(play(ruled("open")).end).toMatchObject({ question: { text: containing("1 is not 2") } });
  });

  it("is judged for each value that versions give, wherever their stacks point", () => {
    const errors = ["got 1\n    at f (a.js:1:1)", "got 2", "got 1\n    at g (a.js:7:1)"];
    const fails = (version: string, suite: string) =>
      suite === "tests0" ? `assertion:\n${errors[Number(version.at(-1))]}` : undefined;
    const [task] = play({ code: ["new#0", "new#1", "new#2"], fails }).asked("review");
    const cases = task?.role === "review" && task.findings.filter(({ kind }) => kind === "case");
    expect(cases).toMatchObject([{ versions: ["new#0", "new#2"] }, { versions: ["new#1"] }]);
  });
});

describe("a change that nothing shows", () => {
  it("is read by ballots, and marked", () => {
    const answer = ({ role }: Task) => (role === "tests" ? tests("t", { red: false }) : undefined);
    const { end, asked } = play({ code: ["old"], answer });
    expect(end).toMatchObject({ won: { read: true } });
    expect(asked("review")).toHaveLength(2);
  });

  it("is not accepted by silence", () => {
    const answer: World["answer"] = ({ role }) =>
      role === "review" ? { kind: role, marks: [] } : undefined;
    const { end, election } = play({
      code: ["new"],
      answer,
      rules: { observes: false, scripts: 0 },
    });
    expect(end.kind).toBe("blocked");
    expect(election.observations).toEqual([]);
  });
});

describe("a result that stays as today", () => {
  it.each([
    ["needs a verdict in the brief's examples", 0, true],
    ["needs none in an agent's script", 1, false],
  ])("%s", (_, script, required) => {
    const { tasks } = play({ code: ["new"], script });
    const findings = tasks.flatMap((task) => (task.role === "review" ? task.findings : []));
    expect(findings).toContainEqual(expect.objectContaining({ input: "f(1)", required }));
  });
});
