// The vote on an examined patch: voters correct it in turn, until it has their lead.
import { describe, expect, it } from "vitest";
import { configSchema } from "../../../src/core/config/settings.ts";
import { countUnit, decideUnit } from "../../../src/core/election/decide.ts";
import type { Answer, DrawnSample, Solution } from "../../../src/core/election/election.ts";
import type { Examination } from "../../../src/core/election/examination.ts";
import { assert } from "../../../src/core/kernel.ts";
import {
  approves,
  claim,
  code,
  decision,
  examined,
  fault,
  having,
  objects,
  spoiled,
  tests,
} from "../run/answers.ts";
import { play, rules, rulesUnder, winner, type World } from "./world.ts";

type Voter = (patch: Solution, n: number) => Answer;

const correcting =
  (more: { isRare?: true } = {}): Voter =>
  (patch, n) =>
    examined(
      { ...patch, key: `${patch.key}+` },
      {
        isCorrected: true,
        findings: [{ ...fault(`Fault ${n}.`, `f(${n})`), ...more, status: "corrected" }],
      },
    );
const [ordinary, rare] = [correcting(), correcting({ isRare: true })];
const threeRare: Voter = (patch) =>
  examined(patch, {
    isCorrected: true,
    findings: having(
      "corrected",
      [1, 2, 3].map((n) => ({ ...fault(`Fault ${n}.`, `f(${n})`), isRare: true })),
    ),
  });
const reporting =
  (found: Partial<Examination>): Voter =>
  (patch) =>
    examined(patch, found);
const odd = objects("Odd.");
const mark = { ...claim("It should be 2.", "f(2)"), status: "doubted" } as const;
const broken = objects("Broken.", { isRegression: true });

/** These voters come first, and all later ones approve. */
function voting(voters: readonly Voter[], lines = 100): World {
  return {
    code: [],
    answer(task) {
      if (task.role === "code") return code("new", { lines });
      return task.role === "vote" ? (voters[task.n]?.(task.patch, task.n) ?? approves) : undefined;
    },
    ...(lines > 40 && { found: { isDeep: true } }),
    rules: { withTests: false, approvalsMin: 1 },
  };
}

/** `S` is a search of the whole patch, and `c` a check of a correction. */
const votesIn = (world: World): string =>
  play(world)
    .asked("vote")
    .map(({ onlyChecks }) => (onlyChecks ? "c" : "S"))
    .join("");

describe("a voter's correction", () => {
  it("goes to the next voter, and to no examiner", () => {
    const { end, asked, election } = play({ code: ["new crash"], repair: "new safe" });
    expect(asked("examine")).toHaveLength(1);
    expect(asked("vote").map(({ patch, history }) => [patch.key, history?.before?.key])).toEqual([
      ["new crash", undefined],
      ["new safe", "new crash"],
    ]);
    expect(end).toMatchObject({
      won: { key: "new safe", repaired: true, flags: [], votes: 1, runnerUp: 0, objections: [] },
    });
    expect(countUnit(election, rules).count).toMatchObject({
      leader: "new safe",
      faults: ["It gives crash: `f(1)` gives `crash`"],
    });
  });

  it("is not voted on by the model that made it", () => {
    const asked = play(voting([() => approves, ordinary], 40)).asked("vote");
    expect(asked.map(({ corrector }) => corrector)).toEqual([0, 0, 1]);
  });

  it.each<[string, readonly Voter[], number, string]>([
    ["a search that finds nothing ends the vote", [], 41, "S"],
    ["a small fix is searched briefly, and so twice", [], 40, "SS"],
    ["a rare fault buys no search", [rare], 9000, "Sc"],
    ["an ordinary fault buys another search", [ordinary], 500, "SS"],
    ["nor do three rare ones", [threeRare], 500, "Sc"],
    ["a small fix is searched only twice", [ordinary, ordinary], 40, "SSc"],
    ["one voter checks the last correction", [ordinary, ordinary], 500, "SSc"],
  ])("takes the votes that it needs: %s", (_, voters, lines, expected) => {
    expect(votesIn(voting(voters, lines))).toBe(expected);
    expect(winner(voting(voters, lines)).flags).toEqual([]);
  });

  it.each([
    [{ rule: { ...rules.rule, lead: 3 } }, 3],
    [{ approvalsMin: 2 }, 2],
    [rulesUnder({ vote: configSchema.parse({ vote: { lead: 2 } }).vote }), 2],
  ])("needs the whole lead again where the settings have raised it", (raised, votes) => {
    expect(winner({ ...voting([ordinary]), rules: raised })).toMatchObject({ votes });
    expect(winner({ ...voting([]), rules: raised })).toMatchObject({ votes });
  });

  it("is shown to each voter who checks it, where the settings ask for several", () => {
    const voters = [() => approves, () => approves, ordinary];
    const world = { ...voting(voters), rules: { rule: { ...rules.rule, lead: 3 } } };
    const checks = play(world).asked("vote").slice(4);
    expect(checks.map(({ history }) => history?.before?.key)).toEqual(["new", "new"]);
  });

  it("gets two searches, and a third after a fault, if its examination was not deep", () => {
    expect(votesIn({ ...voting([]), found: {} })).toBe("SS");
    expect(votesIn({ ...voting([() => approves, ordinary]), found: {} })).toBe("SSS");
  });

  it("holds the gate if `vote.votesMax` leaves too few votes", () => {
    const world = {
      ...voting([() => odd]),
      rules: { rule: { ...rules.rule, unanimous: 1, strataMin: 1, lead: 1, capVotes: 1 } },
    };
    expect([votesIn(world), winner(world).flags]).toEqual(["S", ["unmet", "unsettled"]]);
  });

  it("is not called corrected once another agent shows that its call is still wrong", () => {
    const { examined: report } = winner(voting([ordinary, () => odd]));
    expect(report).toMatchObject({ findings: having("blocking", odd.objections) });
  });

  it("is no longer listed once another voter has undone it as a decision", () => {
    const undone = decision("It throws.", claim("It throws.", "f(0)", "throws TypeError"));
    const { examined: report } = winner(voting([ordinary, reporting({ decisions: [undone] })]));
    expect(report).toMatchObject({ findings: [], decisions: [undone] });
  });
});

describe("what an agent lists and leaves", () => {
  const huge = having("rare", [claim("Huge.", "f(1e99)")]);

  it.each<[string, Voter]>([
    ["a rare fault", reporting({ findings: huge })],
    ["a marked result", () => ({ ...approves, handover: { marks: [mark], setup: "" } })],
    ["a limitation", (patch) => examined({ ...patch, limitations: ["No weeks."] })],
  ])("is listed, and buys no voter, if it is %s", (_, last) => {
    const { examined: report, limitations = [], flags } = winner(voting([last]));
    expect([...(report?.findings ?? []), ...limitations]).toHaveLength(1);
    expect([votesIn(voting([last])), flags]).toEqual(["S", []]);
  });

  it("gets one more voter if it changes what works, but not if it is an old bug", () => {
    const old = having("old", [claim("Old.")]);
    expect(votesIn(voting([reporting({ surprises: [fault("Zero.")] })]))).toBe("Sc");
    const world = voting([reporting({ findings: old })]);
    expect([votesIn(world), winner(world).examined?.findings]).toEqual(["S", old]);
  });

  it("reaches the next voter from a spoiled one, with the setup of its probes", () => {
    const handover = { marks: [mark], setup: "mock()" };
    const world = voting([() => ({ kind: "spoiled", flag: "format", cause: "", handover })]);
    expect(play(world).asked("vote")[1]?.history).toMatchObject({
      findings: [{ says: mark.says, status: "doubted" }],
      setup: "mock()",
    });
    expect(winner(world).examined?.findings).toEqual([mark]);
  });

  it("is no longer listed once another voter has lifted it", () => {
    const world = voting([reporting({ findings: [mark] }), reporting({ lifted: [mark] })], 40);
    expect(winner(world).examined?.findings).toEqual([]);
  });

  it("is no longer listed once the voter who checks a correction has lifted it", () => {
    const world = voting(
      [reporting({ findings: [mark] }), () => ({ ...approves, lifted: [mark] })],
      40,
    );
    expect(winner(world).examined?.findings).toEqual([]);
  });

  it("is no longer listed once it is corrected", () => {
    const faults = [{ ...fault("Huge.", "f(1e99)"), isRare: true } as const];
    const world = voting(
      [
        reporting({ findings: huge }),
        reporting({ isCorrected: true, findings: having("corrected", faults) }),
      ],
      40,
    );
    expect(winner(world).examined).toMatchObject({ findings: having("corrected", faults) });
  });

  it.each([
    [odd, "unmet"],
    [broken, "regression"],
  ])("holds the gate if it is a fault, however many approve", (vote, flag) => {
    const world = voting([() => vote]);
    expect(play(world).asked("vote")[1]?.history?.findings).toMatchObject(vote.objections);
    expect(winner(world)).toMatchObject({
      votes: 1,
      flags: [flag],
      objections: [expect.stringContaining("`f(0)` gives `0`")],
    });
  });

  it("holds the gate if the examiner has left it", () => {
    const found = { findings: having("blocking", odd.objections) };
    expect(winner({ code: ["new"], found })).toMatchObject({ votes: 2, flags: ["unmet"] });
  });

  it.each([
    [
      "a fault called rare",
      odd,
      { findings: [...having("blocking", odd.objections), ...having("rare", [claim("Rare.")])] },
      ["unmet"],
    ],
    ["a fault called a decision", odd, { decisions: [decision("Zero.")] }, []],
    ["a regression called a decision", broken, { decisions: [decision("Zero.")] }, ["regression"]],
    [
      "a regression that the issue demands",
      broken,
      { surprises: [{ ...fault("Zero."), quote: "zero" }] },
      [],
    ],
  ])("is settled or not by the next voter: %s", (_, vote, found, flags) => {
    const next = reporting({ findings: having("blocking", vote.objections), ...found });
    const findings = flags.map(() => ({ status: "blocking" }));
    expect(winner(voting([() => vote, next]))).toMatchObject({ flags, examined: { findings } });
  });
});

describe("an ordinary fault that a searcher leaves", () => {
  function stepsWith(voters: readonly Voter[], corrector: Voter) {
    const world = voting(voters);
    const { tasks, end } = play({
      ...world,
      answer: (task) =>
        task.role === "examine" && task.purpose === "correct" && task.versions[0]
          ? corrector(task.versions[0], 0)
          : world.answer?.(task),
    });
    return { steps: tasks.filter(({ role }) => role !== "code").slice(1), end };
  }

  it("goes to a corrector, whose patch is searched", () => {
    expect(stepsWith([() => odd], ordinary)).toMatchObject({
      steps: [
        { role: "vote" },
        { purpose: "correct", objections: odd.objections },
        { role: "vote", n: 1, patch: { key: "new+" } },
      ],
      end: { won: { key: "new+", flags: [] } },
    });
  });

  it("is only checked after the second search", () => {
    const { steps } = stepsWith([ordinary, () => odd], ordinary);
    expect(steps.slice(2).map((one) => [one.role, "onlyChecks" in one])).toEqual([
      ["examine", false],
      ["vote", true],
    ]);
  });

  it("can also come from the voter who checks a correction, and sends it back", () => {
    const { steps, end } = stepsWith([rare, () => broken], ordinary);
    expect(steps.map((one) => ("onlyChecks" in one ? "check" : one.role)).join()).toBe(
      "vote,check,examine,vote",
    );
    expect(end).toMatchObject({ won: { key: "new++", flags: [] } });
  });

  it("goes to the second corrector if a voter refuses what the first made of it", () => {
    const { steps, end } = stepsWith([() => odd, () => odd], ordinary);
    expect(steps.map(({ role }) => role).join()).toBe("vote,examine,vote,examine,vote");
    expect(end).toMatchObject({ won: { key: "new++", flags: [] } });
  });

  it("is no approval when a voter repeats it", () => {
    expect(winner(voting([() => odd, () => odd]))).toMatchObject({ votes: 0, flags: ["unmet"] });
  });

  it("holds the gate if two correctors fail", () => {
    const { steps, end } = stepsWith([() => odd], () => spoiled("tests fail", "check"));
    expect(steps.filter(({ role }) => role === "examine")).toHaveLength(2);
    expect(end).toMatchObject({ won: { key: "new", flags: ["unmet"] } });
  });
});

it("elects no patch whose tests are still postponed", () => {
  const suite = tests("own", { isPostponed: true });
  const { end } = play(voting([(patch) => examined({ ...patch, suite })]));
  expect(end).toMatchObject({ kind: "blocked", cause: "no voter had the patch tested" });
});

describe("an excuse for a fault", () => {
  const excused = {
    findings: having("blocking", odd.objections),
    decisions: [decision("Zero stays.")],
  };

  it("is shown to another voter, and stands if that one approves", () => {
    const world = voting([reporting(excused)]);
    expect(play(world).asked("vote")[1]).toMatchObject({
      onlyChecks: true,
      history: { findings: [{ says: "Odd.", status: "excused" }] },
    });
    expect(winner(world)).toMatchObject({ flags: [], examined: { decisions: excused.decisions } });
  });

  it("holds the gate if that voter objects again", () => {
    expect(winner(voting([reporting(excused), () => odd])).flags).toEqual(["unmet"]);
  });

  it("must be newer than the fault", () => {
    const world = voting([reporting({ decisions: excused.decisions }), reporting(excused)], 40);
    expect(winner(world).flags).toEqual(["unmet"]);
  });
});

describe("an election that was open under the earlier rule", () => {
  const { samples } = play({ ...voting([]), found: {} }).election;
  const begun = samples.filter(({ role }) => role !== "vote");
  const patch = begun.at(-1)?.answer;
  assert(patch?.kind === "code", "the patch is examined");
  const vote = (round: number, n: number, answer: Answer) =>
    ({ role: "vote", round, n, model: 0, answer }) as const;
  const after = (...later: readonly DrawnSample[]) =>
    decideUnit({ samples: [...begun, ...later], observations: [] }, { ...rules, withTests: false });

  it("gives the objections that wait to a corrector", () => {
    expect(after(vote(0, 0, approves), vote(0, 1, odd))).toMatchObject({
      tasks: [{ role: "examine", round: 1, objections: odd.objections }],
    });
  });

  it("has the late correction of a voter checked", () => {
    const [first, second] = [rare(patch, 0), rare({ ...patch, key: "new+" }, 1)];
    expect(after(vote(0, 0, approves), vote(0, 1, first), vote(0, 2, second))).toMatchObject({
      tasks: [{ n: 3, onlyChecks: true, patch: { key: "new++" } }],
    });
  });

  it("asks nobody for a seat before one that has voted", () => {
    expect(after(vote(0, 1, approves))).toMatchObject({ tasks: [{ round: 0, n: 2 }] });
  });

  it("counts from the examiner's correction", () => {
    const corrected = { ...vote(1, 0, ordinary(patch, 0)), role: "examine" } as const;
    const earlier = [vote(0, 0, approves), vote(0, 1, odd), corrected];
    expect(after(...earlier)).toMatchObject({
      tasks: [{ round: 1, n: 2, patch: { key: "new+" } }],
    });
    expect(after(...earlier, vote(1, 0, approves), vote(1, 1, approves))).toMatchObject({
      won: { key: "new+", votes: 2, flags: [] },
    });
  });
});
