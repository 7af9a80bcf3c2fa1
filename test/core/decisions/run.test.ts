// Decisions keep their numbers, and can be overruled wherever a pull request lists them.
import { describe, expect, it } from "vitest";
import { commandRefusalOf } from "../../../src/core/report/command-replies.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { countElection } from "../../../src/core/run/unit/count.ts";
import { disputedDecisions, listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { decisionsText } from "../../../src/core/review-comments/prompts.ts";
import * as story from "../report/story.ts";
import { decision } from "../run/answers.ts";
import {
  answered,
  commit,
  pullPolled,
  maintainer,
  merged,
  next,
  opened,
  passed,
  planOf,
  plus,
  pulled,
  spoiled,
  stateOf,
  unit,
  type Settings,
} from "../run/facts.ts";
import { choice, choose, even, minute, propose, revision, single } from "./facts.ts";

const two = planOf(unit("u1"), unit("u2"));

/** Both units are merged, and the final pull request is ready. */
function gathered(settings: Settings, lists = [[minute], [even]]): Run {
  const run = lists.reduce(
    (before, decisions, i) => {
      const head = commit(String(i + 2));
      return plus(propose(before, i, { decisions }), merged(i, head, head));
    },
    opened(two, settings),
  );
  return plus(run, { kind: "finalOpened", at: 0, pull: 9, draft: false });
}

const gated = (settings: Settings) => plus(single(undefined, settings), passed(0, commit("2")));
const readingsIn = (run: Run) => listedDecisions(run).map(({ says, answer }) => answer ?? says);
const tasksIn = (run: Run) =>
  next(run, 0).flatMap((one) => (one.kind === "sample" ? one.task : []));
const revising = [{ role: "examine", purpose: "revise" }];

describe("an answer", () => {
  const [follows, reopens] = [{ follows: true }, { reopens: true }] as const;

  it.each([
    ["before the gate", () => single(), "units", {}, 0],
    ["on the only unit, in review", () => gated(follows), "review", {}, 1],
    ["on the final pull request", () => gathered(follows), "review", {}, 2],
    ["to a finished local run", () => gated({}), "done", reopens, 0],
    ["to a finished local plan", () => gathered({}), "done", reopens, 2],
  ])("%s goes to one agent, and is listed once it is pushed", (_, start, phase, more, i) => {
    const before = start();
    expect(before.phase.kind).toBe(phase);
    const run = choose(before, "2b", more);
    expect(tasksIn(run)).toMatchObject(revising);
    expect(readingsIn(run)).toEqual([minute.says, even.says]);
    expect(readingsIn(plus(run, revision(run, i)))).toEqual([minute.says, "They go up."]);
  });

  const working = choose(single(), "1b");

  it("shares the next correction with those that wait, unless it is taken back", () => {
    const roundsIn = ({ remarks }: Run) =>
      remarks?.rounds.map((round) =>
        round.remarks.flatMap(({ answers = [] }) => answers.map((one) => one.answer)),
      );
    const waiting = choose(working, "2b");
    expect(roundsIn(choose(waiting, "1: a mile"))).toEqual([
      ["one month"],
      ["They go up.", "a mile"],
    ]);
    expect(roundsIn(choose(waiting, "2: down"))).toEqual([["one month"], ["down"]]);
    expect(roundsIn(choose(waiting, "undo 2"))).toEqual([["one month"]]);
    expect(listedDecisions(waiting).map(({ pending }) => pending)).toEqual([
      "one month",
      "They go up.",
    ]);
  });

  it("holds the gate until the new commit is green", () => {
    const passes = (run: Run) =>
      next(run, 0).some((one) => one.kind === "postGate" && one.conclusion === "success");
    const revised = plus(working, revision(working, 0), pulled(0));
    const green = plus(revised, pullPolled(0, commit("f"), "green"));
    expect([single(), working, revised, green].map(passes)).toEqual([true, false, false, true]);
  });

  it.each([
    ["2b", ["one month", "They go up."]],
    ["1a", [minute.says, even.says]],
  ])("%s that comes while another is carried out gets the next round", (text, readings) => {
    const run = plus(choose(working, text), revision(working, 0));
    expect(tasksIn(run)).toMatchObject(revising);
    expect(readingsIn(plus(run, revision(run, 0)))).toEqual(readings);
  });

  it("gets a commit that says what it is for", () => {
    const elected = plus(working, revision(working, 0).slice(0, -1));
    expect(commitMessage(elected, 0)).toMatch(/^Change the decisions that were overruled\n/u);
  });

  it("is not reported as carried out if the unit's merge overtook it", () => {
    const asked = choose(propose(opened(two), 0, { decisions: [minute] }), "1b");
    const run = plus(asked, revision(asked, 0).slice(0, -1), merged(0, commit("2"), commit("2")));
    const because: unknown = expect.stringContaining("it was merged first");
    expect(run.remarks?.rounds).toMatchObject([{ outcome: { kind: "declined", because } }]);
  });

  it("that is delivered twice starts one round", () => {
    const read = readOverruling(single(), choice("1b"));
    expect(read?.ok && plus(working, read.value)).toBe(working);
  });

  it("that no agent carries out is not listed, and is tried again on request", () => {
    const failures = [0, 1].map((n) => answered({ unit: 0, attempt: 2 }, "examine", n, spoiled()));
    const blocked = plus(working, failures);
    expect(stateOf(blocked, 0).phase.kind).toBe("blocked");
    expect(readingsIn(blocked)).toEqual([minute.says, even.says]);
    const retried = plus(blocked, { kind: "retried", at: 0, by: maintainer });
    for (const run of [retried, choose(blocked, "1: thirty days")]) {
      expect(countElection(run, 0)?.outcome).toMatchObject({ tasks: revising });
    }
  });

  const sideBySide = propose(propose(opened(two), 0, { decisions: [minute] }), 1, {
    decisions: [even],
  });

  it("on a unit's pull request goes by the numbers there", () => {
    expect(readOverruling(sideBySide, choice("1b", { pull: 101 }))).toMatchObject({
      value: { answers: [{ decision: even.says }] },
    });
  });

  it.each([
    ["before any winner", () => opened(two), /has listed no decision/u],
    ["on the issue of two pull requests", () => sideBySide, /#100 or #101/u],
    ["while stopped", () => plus(single(), { kind: "stopped", at: 0, by: maintainer }), /retry/u],
    [
      "after a failure",
      () => plus(single(), { kind: "failed", at: 0, because: "bug" }),
      /^Nothing/u,
    ],
    ["after the end on GitHub", () => gated({}), /^Nothing/u],
  ])("%s is refused", (_, start, reply) => {
    expect(commandRefusalOf(start(), choice("1b"))).toMatch(reply);
  });

  it.each(["A", "1: all rows"])("%j to an open question is left to that", (text) => {
    expect(readOverruling(story.told(story.asking), choice(text))).toBeNull();
  });
});

describe("the decisions of a plan", () => {
  it("are all listed: each unit's first before any second, disputed ones ahead", () => {
    const lists = ["a", "b"].map((name) =>
      [1, 2, 3, 4, 5].map((n) => decision(`${name}${n}`, { isDisputed: `${name}${n}` === "b2" })),
    );
    expect(readingsIn(gathered({}, lists)).join(" ")).toBe("a1 b1 b2 a2 a3 b3 a4 b4 a5 b5");
  });

  it("keep their numbers when a revision lists them in another order, and adds one", () => {
    const run = choose(gathered({}), "1b", { reopens: true });
    const later = [decision("New.", { isDisputed: true }), even, minute];
    const after = plus(run, revision(run, 2, later), merged(2, commit("f"), commit("f")));
    expect(readingsIn(after)).toEqual(["one month", even.says, "New."]);
  });

  it("hold a merge only into the base branch, while disputed and unanswered", () => {
    const decisions = [{ ...minute, isDisputed: true }, even];
    const intoBase = propose(opened(two, { config: { merge: { into: "base" } } }), 0, {
      decisions,
    });
    expect(disputedDecisions(intoBase, 0)).toEqual(decisions.slice(0, 1));
    expect(disputedDecisions(propose(opened(two), 0, { decisions }), 0)).toEqual([]);
    const run = choose(intoBase, "1b");
    expect(disputedDecisions(plus(run, revision(run, 0, decisions)), 0)).toEqual([]);
  });
});

describe("what agents are shown of a decision", () => {
  const statesIn = (run: Run) => decisionsText(listedDecisions(run, 0)).match(/^\D.*/gmu);

  it("tells an answer that waits from one that is carried out", () => {
    const chosen = choose(single({ decisions: [minute] }), "1b");
    expect(statesIn(chosen)).toEqual([
      "As last pushed: 1a",
      "Chosen since by a maintainer, and not pushed yet: 1b",
    ]);
    const revised = plus(chosen, ...revision(chosen, 0, [minute]));
    expect(statesIn(revised)).toEqual(["As last pushed: 1b"]);
  });

  it("does not say that a first reading holds after the code has changed", () => {
    const run = single({ decisions: [{ ...minute, isOutdated: true }] });
    expect(statesIn(run)).toEqual([expect.stringContaining("may no longer hold")]);
  });
});
