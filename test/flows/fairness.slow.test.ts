// A repository with 500 labelled issues, and the first issue of another in its installation.
import { afterEach, expect, it } from "vitest";
import { defaultPacing, makeRateLimit } from "../../src/adapters/github/api/rate-limit.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { localLimits } from "../../src/engine/limits/local.ts";
import { settings as modelSettings } from "../adapters/models/questions.ts";
import { oneUnit } from "./held.ts";
import { modelOf, name, settings, stage, tearDown } from "./stage.ts";
import { minute, virtualTime } from "./virtual.ts";

afterEach(tearDown);

/** The App with GitHub's real pacing, and a model that answers one call at a time, in 5 s. */
async function app() {
  let delivered = (): Promise<void> => Promise.resolve();
  const time = virtualTime(() => delivered());
  const { clock } = time;
  const instant = modelOf(() => "right");
  const model = openModel(modelSettings({ QUORUM_MODEL_CONCURRENCY: "1" }), clock, null).sentTo({
    ...instant,
    async sample(prompt, draw) {
      await new Promise<void>((resolve) => clock.at(clock.now() + 5000, resolve));
      return await instant.sample(prompt, draw);
    },
  });
  const edge = { pacing: defaultPacing, limits: localLimits(clock) };
  const s = await stage({ plan: oneUnit, model, time, edge, trustsForge: true });
  const rateLimit = makeRateLimit(clock, edge.pacing, edge.limits, s.installation);
  const { admin } = s.forge;
  delivered = () => admin.settled();

  async function label(repository: string): Promise<void> {
    const issue = await admin.createIssue(repository, "octo", { title: "Do it", body: "Please." });
    await admin.labelIssue(repository, "octo", issue, "quorum:auto");
  }

  /** Labels a new repository's first issue. @returns whether its pull request is ready. */
  async function newcomer(short: string): Promise<() => boolean> {
    const draft = { owner: "octo", name: short, private: false, defaultBranch: "main" };
    const id = await admin.createRepository(draft);
    const ci = "on: pull_request\njobs: {test: {steps: [{run: check}]}}\n";
    const files = { ".github/quorum.yml": settings, ".github/workflows/ci.yml": ci };
    await admin.pushDirectory(`octo/${short}`, files, "One");
    await admin.install("quorum", [`octo/${short}`]);
    await label(`octo/${short}`);
    return () =>
      s.engine
        .live()
        .some((run) => run.started.repository?.id === id && run.phase.kind === "review");
  }

  return { s, time, rateLimit, label, newcomer };
}

it("gives another repository's first issue its pull request within minutes", async () => {
  const { s, time, rateLimit, label, newcomer } = await app();
  // So that the backlog uses up the hour's writes while the other repository needs its own.
  const earlier = 270;
  for (let n = 0; n < earlier; n += 1) void rateLimit.write(() => Promise.resolve());
  await time.pass(earlier * 1000);
  // More than the 50 open runs, the 130 writes left and the dispatcher's 256 deliveries together.
  for (let n = 0; n < 500; n += 1) await label(name);
  await time.pass(10_000);

  await time.within(6 * minute, await newcomer("second"));
  expect(s.engine.live().filter((run) => run.phase.kind !== "review")).toHaveLength(50);
  const writes = earlier + s.edge.figures().writes;
  expect(writes).toBeGreaterThan(400);
  expect(writes).toBeLessThanOrEqual(440);

  // Waiting writes and calls end only while the clock moves.
  let isStopped = false;
  void Promise.all([s.edge.drain(), s.engine.stop()]).then(() => (isStopped = true));
  await time.within(10 * minute, () => isStopped);
}, 600_000);
