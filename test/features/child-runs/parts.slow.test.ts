// Parts that work at the same time: their limits, their budget, and how people reach them.
import { expect, it } from "vitest";
import { simulatedAgents } from "../../../lab/simulate/agents.ts";
import { unit, type Problem } from "../../../lab/simulate/plans.ts";
import type { Unit } from "../../../src/core/brief/brief.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { choiceProblem, whyInapplicable } from "../../../src/core/report/command-replies.ts";
import { headlineOf } from "../../../src/core/report/headline.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { allQuestions, routeAnswer } from "../../../src/core/run/question.ts";
import { areChildrenIdle } from "../../../src/features/child-runs/report.ts";
import { belongsToOthers } from "../../../src/features/child-runs/run/parallel-parts.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { minute, stage, type Play, type Stage } from "../../engine/stage.ts";
import { childPart } from "./parted.ts";

const part = (id: string, folder: string, lines = 100): Unit => ({
  ...childPart(id),
  title: folder,
  files: [folder],
  tests: [`test/${folder}`],
  lines,
});

/** Parts a and b, each with parts x and y of two units. @param problems by the part's folder. */
const tree = (play: Play = {}, problems: Record<string, Partial<Problem>> = {}): Stage =>
  stage({
    plan: planOf(part("u1", "a"), part("u2", "b")),
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        const { parent } = place.run.started;
        if (!parent) return usual.sample(action, place, call);
        const { title, depth } = parent;
        const plan =
          depth === 1
            ? planOf(part("u1", `${title}/x`), part("u2", `${title}/y`))
            : planOf(unit("u1", [], 1, `${title}/1`), unit("u2", [], 1, `${title}/2`));
        return simulatedAgents({ plan, ...problems[title] }).sample(action, place, call);
      },
    }),
    ...play,
  });

const sent = (one: Stage) => ({ at: one.time.now(), by: maintainer });
const tell = (one: Stage, event: Event, run = one.started.run) =>
  Promise.all([one.engine().tell(run, event), one.play(2)]);
const isIdle = (one: Stage): boolean =>
  headlineOf(one.run()).state !== "working" &&
  areChildrenIdle(one.run(), (id) => one.engine().read(id));

function runOf(one: Stage, title: string) {
  const runs = one.journal.all().flatMap((id) => one.engine().read(id) ?? []);
  const run = runs.find(({ started }) => started.parent?.title === title);
  if (!run) throw new Error(`there is no part ${title}`);
  return run;
}

async function finish(one: Stage): Promise<void> {
  await one.play(60 * minute);
  expect(one.run().phase).toEqual({ kind: "done" });
  expect(one.summary().files).toHaveLength(16);
  expect(one.violations()).toEqual([]);
}

it.each([
  [32, 4],
  [5, 2],
  [1, 1],
])("%d samples in flight let %d parts work", async (samples, parts) => {
  const most = { calls: 0, parts: 0 };
  let calls = 0;
  const one: Stage = tree({
    config: { limits: { ...defaultConfig.limits, samplesInFlightMax: samples } },
    model: (model) => ({
      ...model,
      sample(...asked) {
        const leaves = one
          .engine()
          .live()
          .filter((run) => run.started.parent?.depth === 2 && run.phase.kind !== "done");
        most.parts = Math.max(most.parts, leaves.length);
        most.calls = Math.max(most.calls, (calls += 1));
        return model.sample(...asked).finally(() => (calls -= 1));
      },
    }),
  });
  await finish(one);
  expect(most.parts).toBe(parts);
  expect(most.calls).toBeLessThanOrEqual(samples);
});

it("one approval covers parts, which keep to their folders and read the issue once", async () => {
  const one = tree({ terms: { mode: "plan" } });
  await one.play(minute);
  expect(one.run().phase.kind).toBe("approval");
  await tell(one, { kind: "approved", ...sent(one) });
  await finish(one);
  const leaf = runOf(one, "a/x");
  const paths = ["a/x/new.txt", "test/a/x/new.txt", "a/xy.txt", "a/y/new.txt", "new.txt"];
  expect(paths.map((path) => belongsToOthers(leaf, path))).toEqual([
    false,
    false,
    true,
    true,
    true,
  ]);
  expect(leaf.started.issue.body.match(/The issue that all of it is for: .*/gu)).toEqual([
    "The issue that all of it is for: Title",
  ]);
});

it.each([
  ["runUsd", "microUsd", 1e-6],
  ["runTokens", "tokens", 1],
] as const)(
  "an underestimated part gets more of %s, until the top run has none",
  async (limit, measure, scale) => {
    const plan = planOf(part("u1", "a", 1), part("u2", "b", 999));
    const free = tree({ plan });
    await finish(free);
    const needed = free.run().spend.children[measure] * scale;
    const amount = needed * 1.5;
    const within = (total: number) =>
      tree({ plan, config: { budget: { ...defaultConfig.budget, [limit]: total } } });
    const enough = within(amount);
    await finish(enough);
    expect(runOf(enough, "a").started.config.budget[limit]).toBeLessThan(amount / 1000);

    const short = within(needed / 2);
    await short.play(30 * minute);
    expect(isIdle(short)).toBe(true);
    expect(short.run().spend.children[measure] * scale).toBeLessThan(needed / 2);
    expect(statusComment(short.run())).toMatch(/`\/quorum budget \d/u);
    await tell(short, { kind: "budgetRaised", ...sent(short), limit, amount });
    expect(isIdle(short)).toBe(false);
    await finish(short);
  },
);

it("questions are answered on the top issue, across a crash, while others finish", async () => {
  const one = tree({}, { "a/x": { unclear: true }, "b/y": { unclear: true } });
  await one.play(10 * minute);
  expect(isIdle(one)).toBe(true);
  const ids = allQuestions(one.run()).map(({ id }) => id);
  const comment = one.github.comments.find(({ issue }) => issue === 7)?.body;
  expect(comment).toContain("**Parts:** 4 of about 8 units merged · 2 parts not split yet");
  expect(comment).toMatch(/^- #\d+ a: needs you, 2 of 4 units.*\n {2}- #\d+ a\/x: needs you/mu);
  expect(choiceProblem(one.run(), "A")).toContain("several questions are open");
  for (const [i, id] of ids.toReversed().entries()) {
    const text = `${id} ${"AB"[i]}`;
    expect(comment).toContain(`/quorum choose ${id}`);
    expect(choiceProblem(one.run(), text)).toBeNull();
    await tell(one, routeAnswer(one.run(), { kind: "chosen", ...sent(one), unit: null, text }));
    expect(choiceProblem(one.run(), text)).toContain("Nothing was done");
    expect(isIdle(one)).toBe(false);
  }
  one.die();
  await finish(one);
  expect(runOf(one, "b/y").answeredQuestions).toMatchObject([{ answer: "right" }]);
  expect(runOf(one, "a/x").answeredQuestions).toMatchObject([{ answer: "correct" }]);
});

it("a part that must wait for one with a question leaves the run idle", async () => {
  const one = tree({ plan: planOf(part("u1", "a"), childPart("u2")) }, { a: { unclear: true } });
  await one.play(5 * minute);
  expect(one.github.issues).toHaveLength(1);
  expect(isIdle(one)).toBe(true);
});

it("stop and retry on the top issue reach every level", async () => {
  const one = tree();
  while (one.journal.all().length < 7) await one.play(1000);
  await tell(one, { kind: "stopped", ...sent(one) });
  await one.play(minute);
  expect(
    one
      .engine()
      .live()
      .map(({ phase }) => phase.kind),
  ).toEqual(Array(7).fill("stopped"));
  await tell(one, { kind: "retried", ...sent(one) });
  await one.play(1000);
  const { run, issue } = runOf(one, "b/x").started;
  await tell(one, { kind: "stopped", ...sent(one) }, run);
  await one.play(10 * minute);
  expect(statusComment(one.run())).toContain(`issue ${issue.number}: stopped by maintainer`);
  expect(whyInapplicable(one.run(), "retried")).toBeNull();
  await tell(one, { kind: "retried", ...sent(one) });
  await finish(one);
});

it.each([
  [[], 1],
  [["u1"], 2],
])("a later part that needs %j starts from commit %d", async (needs, bases) => {
  const one = tree({
    plan: planOf(part("u1", "a"), { ...part("u2", "b"), needs }),
    config: { limits: { ...defaultConfig.limits, samplesInFlightMax: 4 } },
  });
  await finish(one);
  const heads = ["a", "b"].map((title) => runOf(one, title).started.base.head);
  expect(new Set(heads).size).toBe(bases);
});
