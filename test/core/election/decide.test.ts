// The examination of a unit's solutions, the vote on that patch, and the record of the winner.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { countUnit } from "../../../src/core/election/decide.ts";
import type { Solution } from "../../../src/core/election/election.ts";
import {
  approves,
  claim,
  code,
  compared,
  decision,
  examined,
  objects,
  spoiled,
  tests,
} from "../run/answers.ts";
import { play, rolesIn, rules, rulesUnder, spoiling, winner, type World } from "./world.ts";

const writing = (more: Partial<Solution>): World => ({
  code: [],
  answer: ({ role }) => (role === "code" ? { ...code("new"), ...more } : undefined),
});
const asked = { input: "f(0)", today: "old", after: "new", kind: "asked", why: "" } as const;
const departure = { call: "f(0)", today: "old", result: "new", expected: "other" };
const outdated = ["old case"];

describe("a small fix", () => {
  it("on which the solutions agree is done after its examination", () => {
    const world = { code: ["new", "new#2"] };
    expect(rolesIn(world)).toBe("code code examine");
    expect(winner(world)).toMatchObject({
      votes: 2,
      runnerUp: 0,
      changed: [asked],
      read: false,
      flags: [],
      examined: { isComplete: true, isVotedOn: false },
    });
  });

  it.each<[string, Partial<World>]>([
    ["it has more than 40 lines", writing({ lines: 41 })],
    ["the solutions give different results", { code: ["new", "other"] }],
    ["no call shows what two solutions change", { code: ["old", "old#2"] }],
    ["only one solution passed its try", { code: ["new", "-a", "-a", "-a"] }],
    ["it has a side effect", { code: ["new side"] }],
    [
      "a call now fails",
      { found: { comparison: compared({ changed: [{ ...asked, after: "throws Error" }] }) } },
    ],
    ["it contradicts an example", { found: { comparison: compared({ departures: [departure] }) } }],
    ["the examiner corrected it", { found: { isCorrected: true } }],
    ["no row was compared", { found: { isUncompared: true } }],
    ["a claimed fault did not show", { found: { hasUnshownFault: true } }],
    ["its code rewrites a test", writing({ outdated })],
    ["its suite rewrites a test", writing({ suite: tests("own", { outdated }) })],
  ])("is voted on if %s", (_, world) => {
    expect(rolesIn({ code: ["new"], ...world })).toMatch(/ examine vote vote$/u);
  });

  it.each([
    [1, 2],
    [5, 3],
  ])("under a setting of %d ballots needs %d approvals", (ballots, votes) => {
    const panel = rulesUnder({ vote: { ...defaultConfig.vote, ballots } });
    expect(play({ code: ["new"], rules: panel }).asked("vote")).toHaveLength(votes);
  });
});

describe("an objection", () => {
  /** Only the second voter of the first round objects. */
  const doubted: World = {
    code: ["new side"],
    answer: ({ role, round, n }) =>
      role === "vote" && round === 0 && n === 1 ? objects("Odd.") : undefined,
  };

  it("takes another voter's limitation to the corrector, who may lift it", () => {
    const votes = [{ ...approves, limitations: ["It is odd."] }, objects("Odd.")];
    const { end, asked: of } = play({
      ...doubted,
      answer({ role, round, n }) {
        if (role === "vote" && round === 0) return votes[n];
        const corrects = role === "examine" && round === 1;
        return corrects ? examined(code("new safe"), { isCorrected: true }) : undefined;
      },
    });
    expect(of("examine")[1]?.versions[0]?.limitations).toEqual(["It is odd."]);
    expect(end).toMatchObject({ won: { key: "new safe" } });
    expect(end).not.toHaveProperty("won.limitations");
  });

  it("goes to a corrector once, and fresh voters judge the corrected patch", () => {
    const { end, asked, election } = play({ code: ["new crash"], repair: "new safe" });
    expect(asked("examine")).toMatchObject([
      { purpose: "compare" },
      { purpose: "correct", objections: [{ says: "It gives crash." }] },
    ]);
    expect(asked("vote").map(({ patch, corrector }) => `${patch.key} by ${corrector}`)).toEqual([
      "new crash by 0",
      "new crash by 0",
      "new safe by 1",
      "new safe by 1",
    ]);
    expect(end).toMatchObject({
      won: { key: "new safe", repaired: true, flags: [], votes: 2, runnerUp: 0, objections: [] },
    });
    expect(end).toHaveProperty("won.examined.faults.0.before", "crash");
    expect(countUnit(election, rules).count).toMatchObject({
      leader: "new safe",
      faults: ["It gives crash: `f(1)` gives `crash`"],
    });
  });

  it("that is corrected voids the approvals before it", () => {
    const world = { ...doubted, repair: "new" };
    expect(rolesIn(world)).toBe("code code examine vote vote examine vote vote");
    expect(winner(world)).toMatchObject({ votes: 2, runnerUp: 0 });
  });

  it("that the corrector dismisses must be outvoted, and is still shown", () => {
    expect(winner(doubted)).toMatchObject({
      votes: 3,
      runnerUp: 1,
      flags: [],
      repaired: false,
      objections: ["Odd: `f(0)` gives `0`"],
    });
  });

  it("to a regression is still shown if the corrector calls it remote", () => {
    const dismissed = objects("Odd.", { isRegression: true }).objections;
    expect(winner({ ...doubted, found: { dismissed, remote: [claim("Rare.")] } })).toMatchObject({
      objections: ["Odd: `f(0)` gives `0`"],
      examined: { remote: [] },
    });
  });

  it("that becomes a decision is shown only as that", () => {
    const decisions = [decision("Zero stays.")];
    expect(winner({ ...doubted, found: { decisions } })).toMatchObject({
      objections: [],
      examined: { decisions },
    });
  });

  it.each([
    ["new crash", "new crash", "regression"],
    ["new crash", "-no form", "regression"],
    ["new crash", "new wrong", "unmet"],
    ["wrong", "wrong", "unmet"],
  ])("to %j that stands after the correction %j raises the flag %s", (text, repair, flag) => {
    expect(winner({ code: [text], repair })).toMatchObject({
      votes: 0,
      flags: [flag],
      objections: [expect.stringContaining("It gives")],
    });
  });

  it("is left to a person after three corrections", () => {
    const { end, asked } = play({ code: ["crash"], found: { isCorrected: true } });
    expect(asked("examine").filter(({ purpose }) => purpose === "correct")).toHaveLength(3);
    expect(end).toMatchObject({ won: { flags: ["regression"], votes: 0, runnerUp: 2 } });
  });
});

describe("unusable answers", () => {
  it("of two examiners put the first solution to the vote", () => {
    const world = { code: ["new", "other"], answer: spoiling("examine") };
    expect(rolesIn(world)).toBe("code code examine examine vote vote");
    expect(winner(world)).toMatchObject({ key: "new", examined: { isComplete: false } });
  });

  it("of two examiners put no solution to the vote that Quorum has not tried", () => {
    const patch = { key: "new", edits: [], diff: "+new", lines: 1, flags: [], warned: [] };
    const suite = { ...patch, kind: "tests", red: false, cases: [], isPostponed: true } as const;
    const answer: World["answer"] = ({ role }) =>
      role === "code"
        ? { ...patch, kind: "code", suite }
        : role === "examine"
          ? spoiled()
          : undefined;
    const { end } = play({ code: ["new"], answer });
    expect(end).toMatchObject({ cause: "no examination was usable: it is malformed" });

    const tried = { ...patch, key: "tried" };
    const withTry: World["answer"] = (task, ...rest) =>
      task.role === "examine" && task.n === 1
        ? { kind: "spoiled", flag: "format", cause: "", tried }
        : answer(task, ...rest);
    expect(winner({ code: ["new"], answer: withTry })).toMatchObject({
      key: "tried",
      votes: 2,
      examined: { isComplete: false },
    });
  });

  it("of two examiners are not hidden by a later correction", () => {
    const answer: World["answer"] = ({ role, round }) =>
      role === "examine" && round === 0 ? spoiled() : undefined;
    expect(winner({ code: ["crash"], repair: "new", answer })).toMatchObject({
      key: "new",
      examined: { isComplete: false },
    });
  });

  it("of examiners who fail their tries leave only a draft", () => {
    const answer: World["answer"] = ({ role }) =>
      role === "examine" ? spoiled("a test fails", "check") : undefined;
    const cause = "no agent could correct the best solution: a test fails";
    expect(play({ code: ["new"], answer }).end).toMatchObject({ cause, draft: "+new" });
  });

  it("of voters beside a usable one do not end the election", () => {
    const answer: World["answer"] = ({ role, round, n }) =>
      role === "vote" && round === 0 && n > 0 ? spoiled() : undefined;
    expect(winner({ code: ["new side"], answer })).toMatchObject({ votes: 2, flags: [] });
  });

  it("of voters approve nothing", () => {
    const { end } = play({ code: ["new side"], answer: spoiling("vote") });
    expect(end).toMatchObject({ cause: "too few usable votes: no form", draft: "+new side" });
  });
});

describe("a winner", () => {
  it("is the version that the examiner took, with its own tests, and names worse ones", () => {
    const comparison = compared({ worse: [{ key: "crash", line: "it crashes" }] });
    const answer: World["answer"] = (task) =>
      task.role === "examine" && task.versions[1]
        ? examined(task.versions[1], { comparison })
        : undefined;
    expect(winner({ code: ["crash", "new"], answer })).toMatchObject({
      key: "new",
      cases: ["suite 1 works"],
      agreed: [0],
      disagreed: [0],
      caught: ["it crashes"],
    });
  });

  it("keeps the summary, the outdated tests, and the flags of code and tests", () => {
    const account = { summary: "It was wrong.", outdated };
    const suite = tests("t", { flags: ["stub"] });
    expect(winner(writing({ ...account, flags: ["large"], suite }))).toMatchObject({
      ...account,
      flags: ["large", "stub"],
    });
  });

  it("keeps the examples that it contradicts, and the lines that no call ran", () => {
    const noted = { departures: [departure], unreached: ["a.js:3"] };
    const found = { comparison: compared(noted) };
    expect(winner({ code: ["new"], found })).toMatchObject({ ...noted, departs: true });
  });

  it("lists each remote fault once, and wins without their correction", () => {
    const [huge, tiny] = [claim("Huge.", "f(1e99)"), claim("Tiny.", "f(1e-99)")];
    const won = winner({
      code: ["new side"],
      found: { remote: [huge] },
      answer: ({ role }) => (role === "vote" ? { ...approves, remote: [tiny, huge] } : undefined),
    });
    expect(won).toMatchObject({ votes: 2, flags: [], examined: { remote: [huge, tiny] } });
  });

  it("counts as read where its tests pass without it, whatever calls show", () => {
    expect(winner(writing({ suite: tests("t", { red: false }) })).read).toBe(true);
  });

  it.each([
    ["new", false],
    ["harmless", true],
  ])("without tests and with the result %s counts as read: %s", (text, read) => {
    expect(winner({ code: [text], rules: { withTests: false } }).read).toBe(read);
  });
});
