// The setup agent in runs: when it is asked, what it costs, and that a repository pays once.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { parseRunId } from "../../../src/core/run/names.ts";
import type { Started } from "../../../src/core/run/started.ts";
import { NotLoaded } from "../../../src/engine/journal/fold.ts";
import { openSetups } from "../../../src/features/setup-agent/engine/known-setups.ts";
import { shortfallIn } from "../../../src/features/setup-agent/model.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { minute, stage, type Stage } from "../../engine/stage.ts";
import { inner, parted } from "../child-runs/parted.ts";
import { files, looksThenAnswers, needy, rightRecipe } from "./needy.ts";

const givesUp = ["ANSWER\ngiveUp: The tests need https://api.example.com: allow it."];

/** Starts another run, on a base with these changes. */
function start(one: Stage, issue: number, changes = {}, terms: Partial<Started> = {}) {
  const run = parseRunId(`${terms.repository?.id ?? 1}/${issue}-abcd`);
  assert(run !== null, "the id is valid");
  const head = one.github.commit(treeOf({ ...files, ...changes }), [], "person");
  const own = { run, at: one.time.now(), base: { branch: "main", head } };
  const started = { ...one.started, ...own, issue: { ...one.started.issue, number: issue } };
  void one.engine().start({ ...started, ...terms });
  return () => one.engine().read(run) ?? expect.unreachable();
}

/** The same in a new process, to its end. */
async function again(...given: Parameters<typeof start>) {
  const [one] = given;
  await Promise.all([one.journal.flush(), one.time.run(() => false, elapsed(one) + 100)]);
  one.die();
  await one.time.run(() => false, elapsed(one) + 2000);
  const read = start(...given);
  await one.play(10 * minute);
  return read();
}

const elapsed = (one: Stage): number => one.time.now() - one.started.at;

async function played(...given: Parameters<typeof needy>) {
  const scene = needy(...given);
  const one = stage(scene.play);
  await one.play();
  return { ...scene, one };
}

describe("a run whose tests detection cannot run", () => {
  it("goes on with the agent's recipe, and shows what that cost", async () => {
    const statuses: string[] = [];
    const { one, prompts } = await played(looksThenAnswers, {
      watch: (_, run) => statuses.push(statusComment(run)),
    });
    expect(one.run().phase.kind).toBe("done");
    expect(one.run().baseTests.findings).toMatchObject({
      recipe: { source: "a setup agent", env: { MODE: "test" } },
      test: { command: "node --test --test-reporter=tap", source: "a setup agent" },
    });
    expect(prompts[0]?.user).toContain("Error: MODE is wrong");
    expect(statuses.join()).toMatch(/a setup agent is finding out how to run the tests/i);
    expect(statuses.at(-1)).toContain("for the setup agent: $0.02 for 220 tokens in 2 calls");
  });

  it("shows the agent nothing of the issue", async () => {
    const issue = {
      number: 7,
      title: "Zebra",
      body: "Zebra",
      comments: [{ by: "a", body: "Zebra" }],
    };
    const { prompts, jobs } = await played(looksThenAnswers, { terms: { issue } });
    expect(prompts).toHaveLength(2);
    expect(JSON.stringify([prompts, jobs.filter((job) => job.workspace)])).not.toContain("Zebra");
  });

  it("gives its child runs the recipe", async () => {
    const { one, prompts } = await played(looksThenAnswers, {
      plan: parted,
      inner,
    });
    expect([one.run().phase.kind, prompts.length]).toEqual(["done", 2]);
    const child = one.journal.all().map((id) => one.engine().read(id))[0];
    expect(child?.started.parent).toBeDefined();
    expect(child?.baseTests.findings?.recipe).toEqual(one.run().baseTests.findings?.recipe);
  });

  it("names the cause and what the agent found out, if it gives up", async () => {
    const { one } = await played(givesUp, { terms: { ciRoute: "none" } });
    const { phase } = one.run();
    expect(phase.kind === "failed" && phase.because).toMatch(
      /MODE is wrong.*found no recipe either.*https:\/\/api\.example\.com: allow it/s,
    );
  });

  it("keeps the best recipe of an agent that never answers", async () => {
    const { one } = await played([`TRY\n\`\`\`\n${rightRecipe}\n\`\`\``, "SHELL\n```\nls\n```"]);
    expect(one.run().baseTests.findings?.recipe?.env).toEqual({ MODE: "test" });
  });

  it("buys no reply twice after a crash, and counts each", async () => {
    const { play, prompts, jobs } = needy();
    const one = stage({ ...play, commitMs: 20 });
    while (!jobs.some(({ command }) => command === "cat package.json")) await one.play(50);
    await one.play(100);
    one.die();
    await one.play();
    expect(prompts.map(({ turns = [] }) => turns.length)).toEqual([0, 1]);
    expect(one.run().features.setupAgent?.spend).toEqual({
      microUsd: 20_000,
      tokens: 220,
      calls: 2,
    });
  });

  it("ends the agent at half of the budget, and lets it try again with a higher one", async () => {
    const looks = [1, 2, 3, 4, 5].map((n) => `SHELL\n\`\`\`\necho ${n}\n\`\`\``);
    const budget = { ...defaultConfig.budget, runUsd: 0.05 };
    const replies = [...looks.slice(0, 3), ...givesUp];
    const { one, prompts } = await played(replies, {
      config: { budget },
      terms: { ciRoute: "none" },
    });
    expect(
      prompts.at(-1)?.turns?.map(({ feedback }) => /One reply is left/.test(feedback)),
    ).toEqual([false, false, true]);
    await again(one, 8);
    expect(prompts).toHaveLength(4);
    replies.splice(0, 4, ...looksThenAnswers);
    const config = { ...one.started.config, budget: defaultConfig.budget };
    expect((await again(one, 9, {}, { config })).baseTests.findings?.recipe?.env).toEqual({
      MODE: "test",
    });
  });
});

describe("no agent is asked", () => {
  it.each([
    ["if detection works", { mode: undefined }, {}],
    ["while a registry is down", { isOutage: true }, {}],
    ["if the settings have a recipe", {}, { config: { recipe: { env: { MODE: "other" } } } }],
  ])("%s", async (_, facts, more) => {
    const { play, prompts, needs, jobs } = needy(looksThenAnswers, more);
    Object.assign(needs, facts);
    await stage(play).play(10 * minute);
    expect([prompts.length, jobs.length > 0]).toEqual([0, true]);
  });

  it("in a run without a setup agent", async () => {
    const { play, prompts } = needy();
    const one = stage({ ...play, terms: { detectsTests: true, ciRoute: "none" } });
    await one.play();
    expect([prompts.length, one.run().baseTests.kind]).toEqual([0, "unusable"]);
  });

  it.each([
    [{ passed: 2, failed: 1, skipped: 0 }, null],
    [{ passed: 986, failed: 14, skipped: 0 }, null],
    [{ passed: 1971, failed: 0, skipped: 82 }, null],
    [{ passed: 25, failed: 10, skipped: 15 }, null],
    [{ passed: 30, failed: 20, skipped: 0 }, "20 of 50 tests fail on the base"],
    [{ passed: 20, failed: 0, skipped: 30 }, "30 of 50 tests are skipped on the base"],
  ])("where the main suite runs: %o", (counts, shortfall) => {
    expect(shortfallIn(counts)).toBe(shortfall);
  });
});

describe("a repository pays once", () => {
  it("for a recipe: after a restart, one run of the suite precedes the brief", async () => {
    const { one, prompts, jobs } = await played();
    const before = jobs.length;
    const second = await again(one, 8, { "src/b.js": "export const b = 2;\n" });
    expect([prompts.length, second.features.setupAgent?.spend]).toEqual([2, undefined]);
    expect(second.baseTests.findings?.recipe).toEqual(one.run().baseTests.findings?.recipe);
    const onBase = jobs.slice(before).filter(({ tree }) => tree.size === 4);
    expect(onBase.map(({ command }) => command)).toEqual(["node --test --test-reporter=tap"]);
  });

  it("for a failure, until a manifest changes", async () => {
    const { one, prompts } = await played(givesUp, { terms: { ciRoute: "none" } });
    const second = await again(one, 8, { "src/b.js": "" });
    expect([prompts.length, second.phase]).toEqual([1, one.run().phase]);
    await again(one, 9, { "package-lock.json": "{}" });
    expect(prompts).toHaveLength(2);
  });

  it("also after a manifest changed, unless the old recipe no longer works", async () => {
    const replies = [...looksThenAnswers];
    const { one, prompts, needs } = await played(replies);
    const second = await again(one, 8, { "package-lock.json": "{}" });
    expect([prompts.length, second.baseTests.findings?.recipe?.env]).toEqual([2, { MODE: "test" }]);
    needs.mode = "ci";
    replies.splice(0, 2, "ANSWER\nenv: {MODE: ci}");
    const third = await again(one, 9, { "package-lock.json": "{ }" });
    expect([prompts.length, third.baseTests.findings?.recipe?.env]).toEqual([3, { MODE: "ci" }]);
    expect(prompts[2]?.user).toMatch(/worked for an earlier commit.*MODE: test/s);
  });

  it("when the code of its base is broken for a while", async () => {
    const { one, prompts } = await played(looksThenAnswers, { terms: { ciRoute: "none" } });
    const broken = await again(one, 8, { "src/a.js": ") a planted fault (\n" });
    expect([prompts.length, broken.baseTests.kind]).toEqual([2, "unusable"]);
    expect((await again(one, 9)).baseTests.findings?.recipe?.env).toEqual({ MODE: "test" });
    expect(prompts).toHaveLength(2);
  });

  it("for runs that start together", async () => {
    const { play, prompts } = needy();
    const one = stage(play);
    const runs = [start(one, 8), start(one, 9, { "src/b.js": "" })];
    await one.play(10 * minute);
    expect(prompts).toHaveLength(2);
    expect(runs.map((read) => read().baseTests.findings?.recipe?.source)).toEqual([
      "a setup agent",
      "a setup agent",
    ]);
  });

  it("and another repository for itself", async () => {
    const { one, prompts } = await played();
    await again(one, 8, {}, { repository: { installation: 1, id: 2, owner: "o", name: "other" } });
    expect(prompts).toHaveLength(4);
  });

  it("where ended runs must be loaded first, and a forged result counts for nothing", async () => {
    const { one } = await played();
    const events = [...one.journal.read(one.started.run)].flat();
    const read = (stored: readonly Event[]) => {
      let isLoaded = false;
      const load = () => Promise.resolve().then(() => void (isLoaded = true));
      const journal = {
        all: () => [one.started.run],
        *read() {
          if (!isLoaded) throw new NotLoaded(one.started.run, load());
          yield stored;
        },
      };
      return openSetups(journal).of(1).read();
    };
    expect(await read(events)).toEqual([one.run().features.setupAgent?.setup]);
    const forged = JSON.stringify(events).replaceAll('"MODE"', '"LD_PRELOAD"');
    expect(await read(JSON.parse(forged))).toEqual([]);
    const imported = events.map((event) =>
      event.kind === "started" ? ({ ...event, imported: true } as const) : event,
    );
    expect(await read(imported)).toEqual([]);
  });

  it("but not through an imported run, whose base anybody may have chosen", async () => {
    const { one, prompts } = await played(looksThenAnswers, { terms: { imported: true } });
    const { imported: _, ...own } = one.started;
    start({ ...one, started: own }, 8);
    await one.play(10 * minute);
    expect(prompts).toHaveLength(4);
  });
});
