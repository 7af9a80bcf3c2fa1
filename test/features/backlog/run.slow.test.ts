// Backlogs in virtual time: turns, halts, budgets, packages and crashes.
import { describe, expect, it } from "vitest";
import { buildBacklog } from "../../../lab/scale/backlog.ts";
import { asPart, unit } from "../../../lab/simulate/plans.ts";
import { terminalLog } from "../../../src/cli/terminal.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { commandRefusalOf } from "../../../src/core/report/command-replies.ts";
import { countUnfoldedWords } from "../../../src/core/report/medium.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { solvesWholeIssue } from "../../../src/core/run/early-solutions.ts";
import { budgetOf } from "../../../src/core/run/state.ts";
import { syntax } from "../../core/context/repository.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { wanted } from "../../core/run/answers.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute } from "../../engine/stage.ts";
import { inner } from "../child-runs/parted.ts";
import { backlogStage, firstIsUnclear } from "./backlog.ts";

type Stage = ReturnType<typeof backlogStage>;

const closedBy = (one: Stage): number[] =>
  [...finalPull(one.run()).body.matchAll(/fixes #(\d+)/giu)].map(([, number]) => Number(number));
const drop = (one: Stage, ...issues: number[]) =>
  ({ kind: "planEdited", ...one.said(), verb: "drop", units: issues.map((n) => `u${n}`) }) as const;

it("gives each issue an ordinary election on the latest code, and one pull request", async () => {
  const one = backlogStage();
  await one.play();
  expect(one.violations()).toEqual([]);
  expect(one.run().spend.calls).toBe(0);
  expect(one.github.pulls.map(({ state }) => state)).toEqual([
    "merged",
    "merged",
    "merged",
    "open",
  ]);
  expect(closedBy(one)).toEqual([7, one.a, one.b, one.c]);
  const last = one.child(one.c);
  expect(last?.started.base.head).toBe(one.github.pulls[1]?.mergeCommit);
  expect(last?.started).not.toHaveProperty("backlog");
  expect(last?.started.config.budget.runUsd).toBeGreaterThan(0.9 * budgetOf(one.run()).runUsd);
  expect(last && solvesWholeIssue(last, 0)).toBe(true);
});

it("lets an issue have several units", async () => {
  const one = backlogStage({ plan: planOf(asPart(unit("u1")), unit("u2")), inner });
  await one.play();
  expect(one.violations()).toEqual([]);
  expect(one.child(one.a)?.merged).toBe(inner.units.length);
});

describe("an issue that waits for an answer", () => {
  async function halted() {
    const one = backlogStage({ agents: firstIsUnclear });
    await one.play(30 * minute);
    return one;
  }

  it("holds up only what needs it, and leaves the budget to the others", async () => {
    const one = await halted();
    expect(one.run().units.map(({ phase }) => phase.kind)).toEqual(["child", "waiting", "merged"]);
    const [first = 0, third = 0] = [one.a, one.c].map(
      (n) => budgetOf(one.child(n) ?? one.run()).runUsd,
    );
    expect(third).toBeGreaterThan(first);
    expect(first + third).toBeLessThanOrEqual(budgetOf(one.run()).runUsd);
    expect(one.status()).toContain(`/quorum drop #${one.a}`);
    await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
    expect(one.violations()).toEqual([]);
    expect(closedBy(one)).toEqual([7, one.a, one.b, one.c]);
  });

  it("can be dropped with what needs it, and the parent then stays open", async () => {
    const one = await halted();
    expect(commandRefusalOf(one.run(), drop(one, one.c))).toContain("finished");
    expect(commandRefusalOf(one.run(), drop(one, one.a))).toBeNull();
    await one.tell(drop(one, one.a));
    expect(one.journal.live()).toEqual([]);
    expect(closedBy(one)).toEqual([one.c]);
    expect(finalPull(one.run()).body).toContain(`#${one.b}: it needs #${one.a}, which is left out`);
    expect(one.run().spend.granted).toEqual(one.run().spend.children);
  });
});

it("merges an issue of several units that has waited with what changed in its file", async () => {
  const base = treeOf({ "shared.md": "u1\n\n\n\n\nu2\n" });
  const [path] = base.keys();
  const one = backlogStage({
    base,
    inner,
    plan: planOf(asPart(unit("u1")), unit("u2")),
    sandbox: (usual) => ({
      run: (job) =>
        usual.run({ ...job, tree: new Map([...job.tree].filter(([at]) => at !== path)) }),
    }),
    agents: (usual) =>
      firstIsUnclear({
        ...usual,
        async sample(action, place, call) {
          const answer = await usual.sample(action, place, call);
          if (answer.kind !== "code" || action.unit !== 0 || !path) return answer;
          const old = place.run.started.issue.title.slice(-2);
          const others = answer.edits.filter((edit) => edit.path !== path);
          return { ...answer, edits: [...others, { kind: "replace", path, old, new: "done" }] };
        },
      }),
  });
  await one.play(30 * minute);
  await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
  expect(one.summary().files).toContainEqual([path, "done\n\n\n\n\ndone\n"]);
});

it("starts no issue beside an unsolved one after a stop and a retry", async () => {
  const one = backlogStage({ base: treeOf({ "test/old.txt": "right" }) });
  await one.play(7000);
  await one.tell({ kind: "stopped", ...one.said() });
  await one.tell({ kind: "retried", ...one.said() });
  expect(one.violations()).toEqual([]);
  const [first, second] = [one.child(one.a), one.child(one.b)];
  const start = second?.started.ahead?.stack?.patches[0]?.map(({ path }) => path);
  expect(start).toEqual(expect.arrayContaining([...(first?.plan.units[0]?.files ?? [])]));
});

it("asks for a higher budget without starting further issues", async () => {
  const budget = { ...defaultConfig.budget, runUsd: 0 };
  const one = backlogStage({ config: { budget } });
  await one.play(30 * minute);
  expect(one.status()).toContain("/quorum budget");
  expect(one.run().active).toEqual([0]);
  await one.tell({ kind: "budgetRaised", ...one.said(), limit: "runUsd", amount: 5 });
  expect(one.violations()).toEqual([]);
});

it("opens no pull request if no issue needs a change", async () => {
  const one = backlogStage({
    terms: { ciRoute: "final" },
    agents: (usual) => ({
      ...usual,
      async sample({ task }) {
        if (task.role !== "approval")
          return { kind: "brief", brief: { kind: "holds", reply: "So." } };
        const briefs = task.briefs.map(() => ({ approved: true, covered: 1, fault: "" }));
        return { kind: "approval", briefs };
      },
    }),
  });
  await one.play();
  expect(one.summary()).toMatchObject({ phase: { kind: "done" }, pulls: [] });
  expect(one.status()).toContain(`#${one.b}: it needs no change`);
});

it("takes the approval of a package on the parent, and names it in the end", async () => {
  const needy = { ...unit("u1"), packages: [wanted("b 2 in requirements.txt")] };
  const base = treeOf({ "requirements.txt": "a\n" });
  const one = backlogStage({ base, plan: planOf(needy, unit("u2")) });
  await one.play(30 * minute);
  expect(one.status()).toContain("/quorum approve b");
  const approval = { kind: "approved", ...one.said(), packages: ["b"] } as const;
  expect(commandRefusalOf(one.run(), approval)).toBeNull();
  await one.tell(approval);
  expect(one.violations()).toEqual([]);
  expect(finalPull(one.run()).body).toMatch(/New packages.*\n- `b 2.*approved by/u);
});

it("renews the parent's status during a long command of its child", async () => {
  const one = backlogStage({
    agents: (usual) => ({
      ...usual,
      sample: (_, place) => new Promise(() => place.onStep?.("runs make")),
    }),
  });
  await one.play(10 * minute);
  const before = one.status();
  await one.play(3 * minute);
  expect(one.status()).toContain("for an agent that runs make");
  expect(one.status()).not.toBe(before);
});

it("loses nothing and does nothing twice, wherever the process dies", async () => {
  const plan = planOf(unit("u1"), unit("u2"));
  const whole = backlogStage({ plan });
  await whole.play();
  const places = whole.calls.flatMap((name, i) => (/child|backlog|merge/u.test(name) ? i + 1 : []));
  for (const place of places) {
    const one = backlogStage({ plan, dies: (call) => (call === place ? "after" : null) });
    await one.play();
    expect([one.deaths(), one.violations(), one.summary()]).toEqual([1, [], whole.summary()]);
  }
});

it("shows a short plan for a hundred issues, with an estimate for all", async () => {
  const units = Array.from({ length: 100 }, (_, i) => unit(`u${i + 1}`));
  const unitCosts = [{ microUsd: 500_000, tokens: 1000, units: 1 }];
  const one = backlogStage({ plan: { units }, terms: { mode: "plan", unitCosts } });
  await one.play(minute);
  expect(countUnfoldedWords(one.status())).toBeLessThan(150);
  for (const words of ["Unit u100", "roughly $50.00", "reach its budget"])
    expect(one.status()).toContain(words);
  expect(one.status()).toContain("/quorum budget 125 and approve\n");
  await one.tell(drop(one, one.a, one.b));
  expect(one.status()).toContain("roughly $49.00");
});

// `npm run bench:backlog` works through 100.
it.each([
  { issues: 12, milestones: 1 },
  { issues: 58, milestones: 2 },
])(
  "works through $issues issues despite crashes, edits and a moving base",
  async ({ milestones, ...shape }) => {
    const setting = { ...shape, lines: 3, seed: 1, crashEvery: 3 };
    const { tops, counts, faults } = await buildBacklog(setting, syntax, terminalLog("error"));
    expect(Object.entries(faults).filter(([, count]) => count !== 0)).toEqual([]);
    expect(tops).toHaveLength(milestones);
    expect(counts.crashes).toBeGreaterThan(2);
    for (const text of tops.flatMap((run) => [statusComment(run), finalPull(run).body]))
      expect(countUnfoldedWords(text)).toBeLessThan(150);
  },
);
