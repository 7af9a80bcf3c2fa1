// The election of a brief: more than half approve it, and equally good ones never tie.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { letterOf } from "../../../src/core/brief/brief.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { decideBrief } from "../../../src/core/election/briefs.ts";
import {
  emptyElection,
  recordElectionEntry,
  type Answer,
  type Task,
} from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import { briefOf, planOf, unit } from "../run/answers.ts";
import { spoiled } from "../run/facts.ts";

/** A ballot names each brief that it approves, once for each demand covered; "-" is spoiled. */
function answerTo(task: Task, said = ""): Answer {
  if (task.role !== "approval")
    return { kind: "brief", brief: { kind: "answer", reply: letterOf(task.n) } };
  const briefs = task.briefs.map((_, i) => {
    const covered = said.split(letterOf(i)).length - 1;
    return { approved: covered > 0, covered, fault: covered > 0 ? "" : `${letterOf(i)} is off` };
  });
  return said === "-" ? spoiled("no form") : { kind: "approval", briefs };
}

function play(
  rounds: readonly (readonly string[])[],
  vote: Parameters<typeof decideBrief>[1] = { proposals: 2, ballots: 3 },
  pick = 0,
) {
  const tasks: Task[] = [];
  for (let election = emptyElection; ;) {
    const end = decideBrief(election, vote);
    if (end.kind !== "open") return { end, tasks };
    const task = end.tasks[pick % end.tasks.length];
    assert(task !== undefined && tasks.push(task) < 40, "an open election goes on, and ends");
    const answer = answerTo(task, rounds[task.round]?.[task.n]);
    election = recordElectionEntry(election, { ...task, model: 0, answer });
  }
}

const size = fc.integer({ min: 1, max: 6 });
const panels = fc.record({ proposals: size, ballots: size });

describe("the election of a brief", () => {
  it.each([
    [["AB", "AB"], "A"],
    [["ABB", "AB"], "B"],
    [["AAAAB", "B"], "B"],
    [["A", "B", "AB"], "A"],
    [["A", "B", "B"], "B"],
    [["-", "B", "-", "B"], "B"],
  ])("takes the ballots %j and elects %s", (ballots, reply) => {
    const { end, tasks } = play([ballots]);
    expect(end).toMatchObject({ kind: "elected", brief: { reply } });
    expect(tasks).toHaveLength(2 + ballots.length);
  });

  it.each([
    ["one approval", [["A"]], "brief approval"],
    ["two against one objection", [["", "A", "A"]], "brief approval approval approval"],
    [
      "two after a refusal",
      [
        ["", ""],
        ["A", "A"],
      ],
      "brief approval approval brief approval approval",
    ],
  ])("by default takes %s", (_, rounds, roles) => {
    const { end, tasks } = play(rounds, defaultConfig.vote);
    expect([end.kind, tasks.map(({ role }) => role).join(" ")]).toEqual(["elected", roles]);
  });

  it("never ties between equally good briefs", async () => {
    await fc.assert(
      fc.property(panels, (vote) => {
        const ballots = Array.from({ length: vote.ballots }, () => "ABCDEF");
        expect(play([ballots], vote).end).toMatchObject({ brief: { reply: "A" } });
      }),
    );
  });

  it("puts the faults into one more round, then asks a person", () => {
    const { end, tasks } = play([
      ["", ""],
      ["B", "B"],
    ]);
    expect(tasks[4]).toMatchObject({ role: "brief", round: 1, faults: ["A is off", "B is off"] });
    expect(end.kind).toBe("elected");
    expect(play([]).end).toMatchObject({ question: { text: expect.stringContaining("A is off") } });
  });

  it("ends with the cause after three unusable ballots or proposals", () => {
    const ended = { kind: "blocked", cause: expect.stringContaining("no form") };
    expect(play([["A", "-", "-", "-"]]).end).toMatchObject(ended);
    const sample = { role: "brief", round: 0, model: 0, answer: spoiled("no form") } as const;
    const samples = [0, 1, 2].map((n) => ({ ...sample, n }));
    expect(decideBrief({ samples, observations: [] }, { proposals: 2, ballots: 3 })).toMatchObject(
      ended,
    );
  });

  it("comes to the same in any order of arrival", async () => {
    const round = fc.array(fc.constantFrom("", "-", "A", "B", "ABB", "BC"));
    await fc.assert(
      fc.property(fc.tuple(round, round), panels, fc.nat(), (rounds, vote, pick) => {
        expect(play(rounds, vote, pick).end).toEqual(play(rounds, vote).end);
      }),
    );
  });
});

describe("a brief beside solvers who read the issue", () => {
  const plain = { ...unit("u1"), tests: ["test/a.test.js"] };
  it.each([
    ["needs no ballot for one ordinary unit", [plain], null, true, "elected"],
    ["needs one if authors follow it", [plain], null, false, "open"],
    ["needs one if the settings name a panel", [plain], 3, true, "open"],
    ["needs one to split the work", [plain, { ...plain, id: "u2" }], null, true, "open"],
    ["needs one to go without tests", [unit("u1")], null, true, "open"],
    ["needs one to outdate a test", [{ ...plain, outdated: ["a"] }], null, true, "open"],
    ["needs one to run a generator", [{ ...plain, generate: "make" }], null, true, "open"],
  ] as const)("%s", (_, units, ballots, isAside, kind) => {
    const answer = { kind: "brief", brief: briefOf(planOf(...units)) } as const;
    const election = recordElectionEntry(emptyElection, {
      role: "brief",
      round: 0,
      n: 0,
      model: 0,
      answer,
    });
    expect(decideBrief(election, { proposals: 1, ballots }, isAside).kind).toBe(kind);
  });
});
