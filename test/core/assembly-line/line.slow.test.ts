// The assembly line, for the issues of a backlog and for the units of a plan.
import { describe, expect, it } from "vitest";
import { asPart, unit } from "../../../lab/simulate/plans.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Answer } from "../../../src/core/election/election.ts";
import { ok } from "../../../src/core/kernel.ts";
import { totalSpendOf } from "../../../src/core/run/spend.ts";
import { partsText } from "../../../src/features/child-runs/report.ts";
import { minute } from "../../engine/stage.ts";
import { inner } from "../../features/child-runs/parted.ts";
import { planOf } from "../run/facts.ts";
import {
  chain,
  issues,
  lineOfIssues,
  lineOfUnits,
  stuckMerges,
  withEdits,
  type Turn,
} from "./line.ts";

const create = (path: string, text: string) => ({ kind: "create", path, text });
const isFirstExaminer = ({ of, task }: Turn): boolean => of === "u1" && task.role === "examine";
const isCorrector = ({ task }: Turn): boolean =>
  task.role === "examine" && task.purpose === "repair";
const failedTry: Answer = { kind: "spoiled", flag: "check", cause: "an existing test fails" };

describe.each([
  ["the issues of a backlog", lineOfIssues, issues],
  ["the units of a plan", lineOfUnits, chain],
] as const)("%s", (_name, line, plan) => {
  it("are solved on each other's patches, four at a time, and merged in order", async () => {
    const one = line({ plan: plan(6) });
    await one.play(9 * minute);
    expect(one.run()).toMatchObject({ merged: 0, active: [0, 1, 2, 3] });
    expect(one.turnsOf("u4", "examine")).toHaveLength(1);
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(Math.max(...one.underWay)).toBe(4);
    for (const n of [2, 3, 4, 5, 6]) {
      const earlier = [1, 2, 3, 4, 5].slice(0, n - 1).map((k) => `u${k}/s1.txt`);
      const found = one.turnsOf(`u${n}`, "code").map(({ files }) => Object.keys(files));
      expect(found).not.toEqual([]);
      for (const paths of found) expect(paths).toEqual(expect.arrayContaining(earlier));
    }
    const merges = one.github.history.flatMap((step) => (step.kind === "merge" ? step.number : []));
    expect(merges).toEqual(one.run().units.map(({ pull }) => pull));
  });

  /** The first examiner rewords a file, while the second solver is still at work. */
  const corrected = (answer: (turn: Turn, usual: Answer) => Answer | undefined) =>
    line({
      plan: plan(2),
      minutesOf: ({ of, task }) => (of === "u2" && task.role === "code" ? 5 : 1),
      answer: (turn, usual) =>
        isFirstExaminer(turn)
          ? withEdits(usual, create("u1/s1.txt", "reworded"))
          : answer(turn, usual),
    });

  it("get earlier corrections before they are examined", async () => {
    const one = corrected(() => undefined);
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(one.turnsOf("u2", "code")[0]?.files["u1/s1.txt"]).toBe("right");
    expect(one.turnsOf("u2", "examine").map(({ files }) => files["u1/s1.txt"])).toEqual([
      "reworded",
    ]);
  });

  it("leave a conflict with a correction to the corrector, and are not solved again", async () => {
    const touch = { kind: "replace", path: "u1/s1.txt", old: "right", new: "right, too" };
    const one = corrected((turn, usual) =>
      turn.of === "u2" && !isCorrector(turn)
        ? withEdits(usual, create("u2/s1.txt", "right"), touch)
        : undefined,
    );
    await one.play();
    expect(one.violations()).toEqual([]);
    const examiners = one.turnsOf("u2", "examine");
    expect(examiners.map(({ files }) => files["u1/s1.txt"])).toEqual(["right", "reworded"]);
    expect(examiners.map(isCorrector)).toEqual([false, true]);
    const solvers = one.turnsOf("u2", "code");
    expect(solvers.map(({ files }) => files["u1/s1.txt"])).not.toContain("reworded");
    expect(one.files()).toMatchObject({ "u1/s1.txt": "reworded", "u2/s1.txt": "right" });
  });

  it("take it for a conflict if a file that they delete is corrected", async () => {
    const one = line({
      plan: plan(2),
      minutesOf: ({ of, task }) => (of === "u2" && task.role === "code" ? 5 : 1),
      answer(turn, usual) {
        const notes = create("notes.md", isFirstExaminer(turn) ? "corrected" : "faulty");
        if (turn.of === "u1") return withEdits(usual, create("u1/s1.txt", "right"), notes);
        const split = [{ kind: "delete", path: "notes.md" }, create("first-half.md", "faulty")];
        return isCorrector(turn) ? usual : withEdits(usual, create("u2/s1.txt", "right"), ...split);
      },
    });
    await one.play();
    expect(one.turnsOf("u2", "examine").map(isCorrector)).toEqual([false, true]);
    expect(one.files()).toMatchObject({ "notes.md": "corrected" });
  });

  it("wait for the examiner's choice between different solutions", async () => {
    const one = line({ plan: plan(2), troubles: { "Unit u1": "ambiguous" } });
    await one.play(9 * minute);
    expect(one.turnsOf("u1", "examine")).toHaveLength(1);
    expect(one.run().active).toEqual([0]);
  });

  it("are fewer at a time after one was planned again", async () => {
    const one = line({
      plan: plan(4),
      troubles: { "Unit u1": "too hard" },
      config: { vote: defaultConfig.vote },
    });
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(Math.max(...one.underWay)).toBe(2);
  });

  it("lose nothing in a crash with three under way", async () => {
    const calm = line({ plan: plan(3) });
    await calm.play();
    const one = line({ plan: plan(3) });
    await one.play(8 * minute);
    expect(one.run().active).toHaveLength(3);
    one.die();
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(one.files()).toEqual(calm.files());
    expect(totalSpendOf(one.run().spend)).toEqual(totalSpendOf(calm.run().spend));
  });
});

describe("a backlog", () => {
  it("shows what each issue under way is doing", async () => {
    const one = lineOfIssues({
      plan: issues(3),
      minutesOf: (turn) => (isFirstExaminer(turn) ? 30 : 0),
      repository: stuckMerges,
    });
    await one.play(20 * minute);
    expect(one.status()).toMatch(new RegExp(`#${one.a} .*: in progress \\(.*examining`, "u"));
    expect(one.turnsOf("u1", "vote")).toEqual([]);
    expect(one.turnsOf("u2", "vote")).not.toEqual([]);
    await one.play(60 * minute);
    expect(one.status()).toMatch(new RegExp(`#${one.b} .*: goes on when #${one.a} is`, "u"));
    expect(one.status()).toMatch(new RegExp(`#${one.c} .*: goes on when #${one.b} is`, "u"));
    expect([one.status(), ...partsText(one.run())].join()).not.toContain("needs you");
    expect(one.github.pulls).toHaveLength(1);
  });

  it("never says that an issue needs a person at the moment when its turn comes", async () => {
    const shown: string[] = [];
    const one = lineOfIssues({
      plan: issues(3),
      minutesOf: (turn) => (isFirstExaminer(turn) ? 30 : 0),
      watch: (_, run) => void shown.push(...partsText(run)),
    });
    await one.play(90 * minute);
    expect(shown.join()).toContain("goes on when");
    expect(shown.join()).not.toContain("needs you");
  });

  it("tells a solver of the unmerged issues in its code", async () => {
    const one = lineOfIssues({ plan: issues(3) });
    await one.play(9 * minute);
    const [solver] = one.turnsOf("u3", "code");
    expect(solver?.place.earlier?.map(({ number }) => number)).toEqual([one.a, one.b]);
  });

  it("carries work over to the run branch when the issue below it is dropped", async () => {
    const one = lineOfIssues({ plan: issues(3) });
    await one.play(9 * minute);
    const solved = one.turnsOf("u2", "code").length;
    await one.tell({ kind: "planEdited", ...one.said(), verb: "drop", units: [`u${one.a}`] });
    await one.play();
    expect(one.run().phase.kind).toBe("done");
    expect(Object.keys(one.files()).filter((path) => path.startsWith("u"))).toEqual([
      "u2/s1.txt",
      "u3/s1.txt",
    ]);
    expect(one.turnsOf("u2", "code")).toHaveLength(solved);
  });

  /** Somebody stops the first issue while it is examined. */
  async function halted(needs: (first: number) => readonly number[]) {
    const one = lineOfIssues({
      plan: issues(2),
      agents: (usual) => ({ ...usual, findNeeds: async () => ok(needs(one.a)) }),
    });
    await one.play(9 * minute);
    const first = one.child(one.a)?.started.run;
    await one.tell({ kind: "stopped", ...one.said() }, first);
    return { one, retry: () => one.tell({ kind: "retried", ...one.said() }, first) };
  }

  it("merges an issue without the halted one below it, if it does not need that", async () => {
    const { one, retry } = await halted(() => []);
    expect(one.phases()).toEqual(["child", "merged"]);
    expect(Object.keys(one.files())).not.toContain("u1/s1.txt");
    await retry();
    await one.play();
    expect(one.violations()).toEqual([]);
  });

  it("keeps an issue waiting that needs the halted one, and solves it only once", async () => {
    const { one, retry } = await halted((first) => [first]);
    const solved = one.turnsOf("u2", "code").length;
    expect(one.phases()).toEqual(["child", "child"]);
    expect(one.status()).toContain(`goes on when #${one.a} is merged`);
    expect(one.child(one.b)?.delivery).toBeUndefined();
    await retry();
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(one.turnsOf("u2", "code")).toHaveLength(solved);
  });

  it("reads an issue again at its turn, if it needed no change beside unmerged work", async () => {
    const holds: Answer = { kind: "brief", brief: { kind: "holds", reply: "The first did it." } };
    const one = lineOfIssues({
      plan: issues(2),
      answer({ of, task, files }, usual) {
        if (of !== "u2" || !("u1/s1.txt" in files)) return usual;
        const approval = { approved: true, covered: 1, fault: "" };
        if (task.role === "brief") return holds;
        return task.role === "approval"
          ? { kind: "approval", briefs: task.briefs.map(() => approval) }
          : usual;
      },
    });
    await one.play(9 * minute);
    expect(one.status()).toContain(`goes on when #${one.a} is merged`);
    await one.tell({ kind: "planEdited", ...one.said(), verb: "drop", units: [`u${one.a}`] });
    await one.play();
    expect(one.files()).toHaveProperty(["u2/s1.txt"]);
  });

  it("plans on the run branch if a question is answered after the issue's turn", async () => {
    const question = { text: "Which word?", options: ["right", "correct"] };
    const one = lineOfIssues({
      plan: issues(2),
      answer: ({ of, task, place }) =>
        of === "u2" && task.role === "brief" && !place.run.answeredQuestions[0]
          ? { kind: "brief", brief: { kind: "question", question } }
          : undefined,
    });
    await one.play(9 * minute);
    await one.tell({ kind: "planEdited", ...one.said(), verb: "drop", units: [`u${one.a}`] });
    await one.tell({ kind: "chosen", ...one.said(), issue: one.b, unit: null, text: "A" });
    const briefs = one.turnsOf("u2", "brief").map(({ files }) => "u1/s1.txt" in files);
    expect([briefs[0], briefs.at(-1)]).toEqual([true, false]);
  });

  it("never moves an issue to code that lacks one which has overtaken", async () => {
    const one = lineOfIssues({
      plan: issues(3),
      minutesOf: ({ of, task }) =>
        of === "u3" && task.role === "code" ? 25 : task.role === "examine" ? 10 : 0,
    });
    await one.play(9 * minute);
    await one.tell({ kind: "stopped", ...one.said() }, one.child(one.a)?.started.run);
    expect(one.phases().slice(0, 2)).toEqual(["child", "merged"]);
    expect(one.turnsOf("u3", "examine")[0]?.files).toHaveProperty(["u2/s1.txt"]);
  });

  it("opens the branch of an issue with several units only at its turn", async () => {
    const one = lineOfIssues({ plan: planOf(unit("u1"), asPart(unit("u2"))), inner });
    await one.play(9 * minute);
    expect(one.child(one.b)).toMatchObject({ phase: { kind: "units" }, branch: { head: null } });
    await one.play();
    expect(one.violations()).toEqual([]);
    expect(one.child(one.b)?.started.base.head).toBe(one.github.pulls[0]?.mergeCommit);
  });

  it("pushes nothing of an issue that fails before the one below it is merged", async () => {
    const one = lineOfIssues({
      plan: issues(2),
      minutesOf: (turn) => (isFirstExaminer(turn) ? 30 : 0),
      answer: ({ of, task }) => (of === "u2" && task.role === "examine" ? failedTry : undefined),
    });
    await one.play(20 * minute);
    expect(one.turnsOf("u2", "examine")).not.toEqual([]);
    expect(one.github.pulls).toEqual([]);
  });

  it("finishes as many issues with a small budget as it would one after another", async () => {
    const whole = lineOfIssues({ plan: issues(1) });
    await whole.play();
    const { microUsd } = totalSpendOf(whole.run().spend);
    for (const affordable of [1, 2, 3]) {
      const runUsd = ((affordable + 0.6) * microUsd) / 1e6;
      const config = { budget: { ...defaultConfig.budget, runUsd } };
      const one = lineOfIssues({ plan: issues(5), config });
      await one.play(120 * minute);
      expect(one.run().merged).toBe(affordable);
      expect(one.status()).toContain("/quorum budget");
      await one.tell({ kind: "budgetRaised", ...one.said(), limit: "runUsd", amount: 5 });
      await one.play();
      expect(one.violations()).toEqual([]);
    }
  });
});
