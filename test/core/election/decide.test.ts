// The examination of a unit's solutions, and the record of the winner.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Solution } from "../../../src/core/election/election.ts";
import {
  approves,
  claim,
  code,
  compared,
  examined,
  having,
  objects,
  spoiled,
  tests,
} from "../run/answers.ts";
import { play, rolesIn, rulesUnder, spoiling, winner, type World } from "./world.ts";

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
    [
      "the examiner left a doubt",
      { found: { findings: [{ ...claim("Odd."), status: "doubted" }] } },
    ],
    [
      "the examiner left a fault",
      { found: { findings: having("blocking", objects("Odd.").objections) } },
    ],
    [
      "the examiner stated a limitation",
      {
        answer: ({ role }) =>
          role === "examine" ? examined(code("new", { limitations: ["No weeks."] })) : undefined,
      },
    ],
    ["its code rewrites a test", writing({ outdated })],
    ["its suite rewrites a test", writing({ suite: tests("own", { outdated }) })],
  ])("is voted on if %s", (_, world) => {
    expect(rolesIn({ code: ["new"], ...world })).toMatch(/ examine vote vote$/u);
  });

  it("needs no vote for a rare fault, which is listed", () => {
    const world = { code: ["new"], found: { findings: having("rare", [claim("Rare.")]) } };
    expect(winner(world).examined).toMatchObject({ isVotedOn: false, ...world.found });
  });

  it.each([
    [1, 2],
    [5, 3],
  ])("under a setting of %d ballots needs %d approvals", (ballots, votes) => {
    const panel = rulesUnder({ vote: { ...defaultConfig.vote, ballots } });
    expect(play({ code: ["new"], rules: panel }).asked("vote")).toHaveLength(votes);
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

  it("of voters between usable ones do not end the election", () => {
    const answer: World["answer"] = ({ role, n }) =>
      role === "vote" && n % 3 !== 2 ? spoiled() : undefined;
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
      found: { findings: [{ ...huge, status: "rare" }] },
      answer: ({ role }) => (role === "vote" ? { ...approves, rare: [tiny, huge] } : undefined),
    });
    expect(won).toMatchObject({
      votes: 2,
      flags: [],
      examined: { findings: having("rare", [huge, tiny]) },
    });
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
