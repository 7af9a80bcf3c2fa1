// The election that changes an elected patch: one corrector, and a vote in proportion.
import { describe, expect, it } from "vitest";
import type { Task } from "../../../src/core/election/election.ts";
import { blockingIn } from "../../../src/core/election/findings.ts";
import type { Revision } from "../../../src/core/election/revision.ts";
import { code, decision, examined, tests } from "../run/answers.ts";
import { play, rolesIn, spoiling, winner, type World } from "./world.ts";

const won = winner({ code: ["new crash"], repair: "new" });
const lost = winner({ code: ["new crash"], repair: "new crash" });
const repair: Revision = { won, purpose: "repair", mayStartOver: true };

const revising = (revision: Partial<Revision> = {}, more: Partial<World> = {}): World => ({
  code: ["new"],
  repair: "other",
  ...more,
  rules: { ...more.rules, revises: { ...repair, ...revision } },
});

describe("a revision", () => {
  it.each(["repair", "review", "revise"] as const)(
    "to %s keeps the tests and the faults",
    (purpose) => {
      expect(rolesIn(revising({ purpose }))).toBe("examine vote");
      expect(winner(revising({ purpose }))).toMatchObject({
        key: "other",
        samples: 2,
        tests: won.tests,
        examined: { findings: [{ before: "crash", status: "corrected" }] },
      });
    },
  );

  it.each([
    ["the patch had lost its vote", revising({ won: lost })],
    ["it drops work", revising({}, { found: { dropsWork: true } })],
    ["the settings name a panel", revising({}, { rules: { approvalsMin: 2 } })],
    [
      "it gives up a test",
      revising(
        { won: { ...won, cases: ["hard"] } },
        {
          answer: ({ role }) =>
            role === "examine"
              ? examined({ ...code("other"), suite: tests("easy") }, {})
              : undefined,
        },
      ),
    ],
  ])("needs the full lead if %s", (_, world) => {
    expect(winner(world)).toMatchObject({ key: "other", votes: 2 });
  });

  it("gets another voter if the first has corrected a fault", () => {
    const world = revising(
      {},
      { answer: ({ role }) => (role === "examine" ? examined(code("wrong"), {}) : undefined) },
    );
    expect(
      play(world)
        .asked("vote")
        .map(({ patch }) => patch.key),
    ).toEqual(["wrong", "other"]);
  });

  it.each([
    [40, 1],
    [41, 2],
  ])("that takes an unvoted patch to %i lines needs %i approvals", (lines, votes) => {
    const unvoted = winner({ code: ["new"] });
    expect(unvoted.examined?.isVotedOn).toBe(false);
    const answer = (task: Task) =>
      task.role === "examine"
        ? examined({ ...task.versions[0], ...code("other"), lines }, {})
        : undefined;
    expect(winner(revising({ won: unvoted }, { answer })).votes).toBe(votes);
  });

  it("keeps the flag of a lost vote while its objection stands", () => {
    const found = { findings: blockingIn(lost.examined) };
    expect(winner(revising({ won: lost }, { found })).flags).toEqual(["regression"]);
    expect(winner(revising({ won: lost })).flags).toEqual([]);
  });

  it("that a reviewer asked for and nobody makes does not elect the old patch again", () => {
    const { end } = play(revising({ mayStartOver: false }, { repair: "-no form" }));
    expect(end).toMatchObject({ cause: "no agent made the change: no form" });
  });

  it("goes to solvers after two correctors have failed", () => {
    const world = revising({}, { repair: "-no form" });
    expect(rolesIn(world)).toBe("examine examine code code examine");
    expect(winner(world)).toMatchObject({ key: "new", examined: { findings: [] } });
  });

  it("keeps the listed decisions even if nobody examines the new solutions", () => {
    const listed = [decision("It rounds up.")];
    const world = revising({}, { answer: spoiling("examine"), rules: { listed } });
    expect(winner(world).examined?.decisions).toMatchObject([
      { says: "It rounds up.", isOutdated: true },
    ]);
  });
});

describe("a corrector", () => {
  const pastOf = (world: World) =>
    play(world)
      .asked("examine")
      .map(({ findings }) => findings?.map(({ call }) => call?.input));

  it.each([{ won }, { won: null, merged: [won] }])(
    "is told the faults that earlier elections have corrected",
    (revision) => {
      expect(pastOf(revising(revision))).toEqual([["f(1)"]]);
    },
  );
});
