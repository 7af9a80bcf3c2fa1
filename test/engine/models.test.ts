// Several models: turns, a next one where one is down, and votes that say which one answered.
import { describe, expect, it } from "vitest";
import type { RoleTask } from "../../src/core/election/election.ts";
import type { Sample } from "../../src/core/prompts/prompt.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { drawFor, strataOf } from "../../src/engine/agents/draws.ts";
import { pastOf } from "../../src/features/cost-estimate/run/past-runs.ts";
import { code } from "../core/run/answers.ts";
import { fold, startedWith } from "../core/run/facts.ts";
import { examining } from "./agents/workplace.ts";
import { payingForCode } from "./paying.ts";
import { stage, type Stage } from "./stage.ts";

const names = ["big", "small"];
const models = names.map((name) => ({ name, weight: 1 }));
const terms = { models, strata: strataOf(2) };

function drawOf(
  run: Run,
  n: number,
  configured: readonly string[],
  role: RoleTask = { role: "tests" },
) {
  const task = { ...role, round: 0, n };
  const action = {
    kind: "sample",
    unit: 0,
    attempt: 1,
    onto: run.started.base.head,
    task,
  } as const;
  const { how, model } = drawFor(run, action, configured);
  return { ...how, ofRun: model };
}

/** A run on two models; the sample of each call is what `says` makes of it. */
async function playedOn(says: (model: number) => Sample | null) {
  const asked: number[] = [];
  const events: Event[] = [];
  const one: Stage = stage({
    terms,
    agents: payingForCode,
    model: (inner) => ({
      costMax: () => 10,
      async sample(prompt, draw) {
        asked.push(draw.model);
        return says(draw.model) ?? (await inner.sample(prompt, draw));
      },
    }),
    watch: (event) => void events.push(event),
  });
  await one.play();
  const votes = events.flatMap((e) => (e.kind === "answered" ? [e.sample] : []));
  return { one, asked, votes };
}

describe("a run on two models", () => {
  it("asks them by turns, and its votes name them", async () => {
    const { one, asked, votes } = await playedOn(() => null);
    expect(one.run().phase.kind).toBe("done");
    expect(new Set(asked)).toEqual(new Set([0, 1]));
    // The first model examines, so the second one votes.
    expect(votes.map(({ role }) => role)).toContain("vote");
    for (const { role, model, n } of votes) expect(model).toBe(role === "vote" ? 1 : n % 2);
  });

  it("asks the other one after a sample failed twice, and records who answered", async () => {
    const busy: Sample = { kind: "failed", because: "503", retryAfterMs: null };
    const { one, asked, votes } = await playedOn((model) => (model === 1 ? busy : null));
    expect(one.run().phase.kind).toBe("done");
    expect(asked.filter((model) => model === 1).length).toBe(4);
    const paid = votes.filter(({ role }) => role === "code");
    expect(paid.map(({ model }) => model)).toEqual([0, 0, 0, 0]);
    expect(one.violations()).toEqual([]);
  });

  it("leaves a model out whose key is refused, and continues with the other", async () => {
    const refused: Sample = {
      kind: "failed",
      because: "small: 401",
      retryAfterMs: null,
      lasting: true,
    };
    const { one, asked } = await playedOn((model) => (model === 1 ? refused : null));
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, models: { down: [1] } });
    expect(asked.filter((model) => model === 1).length).toBeLessThanOrEqual(2);
  });

  it("waits for a person when every model is refused", async () => {
    const because = "401";
    const refused: Sample = { kind: "failed", because, retryAfterMs: null, lasting: true };
    const { one } = await playedOn(() => refused);
    expect(one.run().phase).toMatchObject({ kind: "blocked", cause: because });
  });
});

describe("an open run whose models are no longer configured", () => {
  it.each([
    [[], "`new`, `other`"],
    [["other", "big"], "`other`"],
  ])("goes on with those that `models: %j` selects, and says so once", async (selected, named) => {
    let configured = names;
    const events: Event[] = [];
    const one = stage({
      terms,
      config: { models: selected },
      agents: (agents) => ({ ...payingForCode(agents), models: configured }),
      watch: (event) => void events.push(event),
    });
    while (!events.some(({ kind }) => kind === "merged")) await one.play(1000);
    configured = ["new", "other"];
    one.die();
    await one.play();
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 2 });
    expect(events.filter(({ kind }) => kind === "modelsReplaced")).toHaveLength(1);
    expect(one.github.comments.map(({ body }) => body).join()).toContain(
      `\`big\`, \`small\` are no longer configured, so the run goes on with ${named}.`,
    );
    expect(pastOf(one.run())).toEqual([]);
    expect(one.violations()).toEqual([]);
  });
});

describe("a draw", () => {
  const run = fold(startedWith(terms));

  it("follows a model's name, wherever the operator's list has it now", () => {
    const turned = [...names].reverse();
    expect(drawOf(run, 0, names)).toMatchObject({ model: 0, variant: 0 });
    expect(drawOf(run, 0, turned)).toMatchObject({ model: 1, variant: 0 });
    expect(drawOf(run, 0, turned).ofRun).toBe(0);
  });

  it("goes to the next of the run's models where one is not configured any more", () => {
    expect(drawOf(run, 1, ["other", "big"])).toMatchObject({ model: 1, ofRun: 0 });
  });

  it.each([
    [0, [], [1, 1]],
    [1, [], [0, 0]],
    [null, [], [0, 1]],
    [0, [1], [0, 0]],
  ])(
    "gives a correction by %j, with %j down, to the voters %j",
    (corrector, modelsDown, wanted) => {
      const voting = { role: "vote", patch: code("a"), corrector } as const;
      const drawn = [0, 1].map(
        (n) => drawOf({ ...run, models: { down: modelsDown } }, n, names, voting).model,
      );
      expect(drawn).toEqual(wanted);
    },
  );

  it.each([
    [{ roles: { review: "big" } }, 1],
    [{ roles: { code: "small" } }, 1],
    [{ roles: { code: "small", review: "big" }, shortPrompts: true }, 0],
  ] as const)("gives the examination under %j to model %i", (config, model) => {
    const own = fold(startedWith({ ...terms, config }));
    expect(drawOf(own, 0, names, examining(code("a")))).toMatchObject({ model, effort: "high" });
  });

  it("has the reasoning effort of its role", () => {
    expect(drawOf(run, 0, names).effort).toBe("medium");
  });

  it("has the effort that the settings choose for its role", () => {
    const own = fold(startedWith({ ...terms, config: { effort: { code: "max", review: "low" } } }));
    expect(drawOf(own, 0, names, examining(code("a")))).toMatchObject({
      effort: "max",
      isEffortChosen: true,
    });
  });

  it("is awaited only where it replies to a person", () => {
    const awaited = (["compare", "review"] as const).map(
      (purpose) => drawOf(run, 0, names, { ...examining(code("a")), purpose }).isAwaited,
    );
    expect(awaited).toEqual([undefined, true]);
  });

  it("has a seed of its own for each sample", () => {
    const seeds = Array.from({ length: 32 }, (_, n) => drawOf(run, n, names).seed);
    expect(new Set(seeds).size).toBe(32);
  });

  it("lets each model and each prompt variant meet every temperature", () => {
    const drawn = Array.from({ length: 32 }, (_, n) => drawOf(run, n, names));
    const ladder = [0.2, 0.4, 0.6, 0.8];
    for (const model of [0, 1]) {
      const own = drawn.filter((one) => one.model === model);
      expect(own.slice(0, 4).map((one) => one.temperature)).toEqual(ladder);
      for (const variant of ladder.keys()) {
        const met = own.filter((one) => one.variant === variant).map((one) => one.temperature);
        expect(new Set(met)).toEqual(new Set(ladder));
      }
    }
  });

  it("differs between the ballots of a check, until failures leave them all one model", () => {
    const failure = {
      kind: "actionFailed",
      at: 0,
      key: "checkPull",
      because: "",
      outcome: "none",
    } as const;
    const down: Event = { ...failure, retryAfterMs: null, lasting: false, model: 1 };
    const agents = (failures: number) => {
      const failed = fold(startedWith(terms), ...Array.from({ length: failures }, () => down));
      return ["vote 1", "examination 1"].map(
        (n) => drawFor(failed, { kind: "checkPull" }, names, n).model,
      );
    };
    expect([0, 2, 4, 6].map((failures) => agents(failures).join())).toEqual([
      "1,0",
      "0,1",
      "0,0",
      "1,1",
    ]);
  });

  it("stays with its number's model while only money is waited for", () => {
    const key = "sample/0/1/tests.0/1";
    const waits = { kind: "actionFailed", at: 0, key, because: "", outcome: "none" } as const;
    const money: Event = { ...waits, retryAfterMs: null, lasting: false };
    const busy: Event = { ...money, model: 1 };
    const drawn = (...events: readonly Event[]) =>
      drawOf(fold(startedWith(terms), ...events), 1, names).model;
    expect(drawn(money, money, busy)).toBe(1);
    expect(drawn(money, busy, busy)).toBe(0);
  });
});
