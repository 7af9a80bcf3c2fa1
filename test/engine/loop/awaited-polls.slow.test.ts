// A webhook is heard only once the polls that it asks for are durable, so a stop cannot lose it.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { GitHubNews } from "../../../src/core/run/snapshot.ts";
import { OutsideError, type Repository } from "../../../src/engine/ports.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, stage, type Play, type Stage } from "../stage.ts";

const eventsOf = (one: Stage): Event[] => [...one.journal.read(one.started.run)].flat();
const isPassed = (one: Stage) => one.github.gates.at(-1)?.passes;

async function inReview(play: Play = {}): Promise<Stage> {
  const one = stage({ plan: planOf(unit("u1")), terms: { follows: true }, ...play });
  await one.play(30 * minute);
  expect([one.run().phase.kind, isPassed(one)]).toEqual(["review", true]);
  return one;
}

function hear(one: Stage, news: GitHubNews) {
  const webhook = { isHeard: false };
  void one
    .engine()
    .hear({ repositoryId: 1 }, news)
    .then(() => (webhook.isHeard = true));
  return webhook;
}

function requestChanges(one: Stage) {
  const [pull] = one.github.pulls;
  pull?.changesRequestedBy.push("ann");
  return hear(one, { pull: pull?.number ?? 0 });
}

describe.each([
  ["loaded", {}],
  ["dormant", { loadedMax: 0 }],
])("a review for a %s run", (_, play) => {
  it("survives a crash from the moment that it is heard", async () => {
    const one = await inReview(play);
    const webhook = requestChanges(one);
    await one.time.run(() => webhook.isHeard, 31 * minute);
    expect(webhook.isHeard).toBe(true);
    one.die();
    await one.play(minute);
    expect(isPassed(one)).toBe(false);
  });

  it("is never heard by an engine that stops first", async () => {
    const one = await inReview(play);
    const before = requestChanges(one);
    void one.engine().stop();
    const after = requestChanges(one);
    await one.play(minute);
    expect([before.isHeard, after.isHeard]).toEqual([false, false]);
  });

  it("waits while GitHub or the journal fails", async () => {
    let isDown = false;
    const failure = new OutsideError("503", { outcome: "none" });
    const repository = (inner: Repository): Repository => ({
      ...inner,
      pull: (number) => (isDown ? Promise.reject(failure) : inner.pull(number)),
    });
    const one = await inReview({ ...play, repository });
    isDown = true;
    const webhook = requestChanges(one);
    await one.play(10_000);
    isDown = false;
    one.journal.full(true);
    await one.play(minute);
    expect(webhook.isHeard).toBe(false);
    one.journal.full(false);
    await one.play(minute);
    expect([webhook.isHeard, isPassed(one)]).toEqual([true, false]);
  });

  it("is heard at once if it concerns another pull request, and a restart polls none", async () => {
    const one = await inReview(play);
    const pulls = () => one.calls.filter((call) => call === "pull").length;
    const [before, webhook] = [pulls(), hear(one, { pull: 999 })];
    await Promise.all([one.journal.flush(), one.play(10)]);
    expect(webhook.isHeard).toBe(true);
    one.die();
    await one.play(minute);
    expect(pulls()).toBe(before);
  });
});

it("reads a review before a merge that a restart has held up", async () => {
  const one = stage();
  void one.engine().start(one.started);
  await one.time.run(() => eventsOf(one).some(({ kind }) => kind === "gatePosted"), 30 * minute);
  const flushed = one.journal.flush().then(() => one.die());
  await Promise.all([flushed, one.play(2000)]);
  const webhook = requestChanges(one);
  await one.play(minute);
  expect([webhook.isHeard, one.run().merged, isPassed(one)]).toEqual([true, 0, false]);
});

it("counts the checks whose webhooks the previous process has heard", async () => {
  const running = { app: "ci", status: "in_progress", conclusion: null, url: null } as const;
  const checks = async () => ["lint", "test"].map((name) => ({ ...running, name, summary: "" }));
  const one = stage({ repository: (inner) => ({ ...inner, checks }) });
  await one.play(20 * minute);
  const polls = () => eventsOf(one).filter((event) => event.kind === "pullPolled");
  const [before, head = ""] = [polls().length, polls().at(-1)?.head];
  hear(one, { head, ci: { state: "passed", check: "lint" } });
  await Promise.all([one.journal.flush(), one.play(5000)]);
  one.die();
  await one.play(5000);
  expect(polls()).toHaveLength(before);
  hear(one, { head, ci: { state: "passed", check: "test" } });
  await one.play(5000);
  expect(polls()).toHaveLength(before + 1);
});
