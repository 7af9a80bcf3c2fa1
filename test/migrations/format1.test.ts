// Journals of format 1 read as they did then, and unfinished runs continue. The journals in
// format1/ were written by commit 59ebab2 and cannot be recorded again.
import { describe, expect, it } from "vitest";
import { headlineOf } from "../../src/core/report/headline.ts";
import { statusComment } from "../../src/core/report/status-comment.ts";
import { eventLine } from "../../src/core/report/terminal/live.ts";
import type { Event } from "../../src/core/run/event.ts";
import { raiseFormat, runAfter, stepsIn } from "../../src/engine/journal/edge.ts";
import { maintainer, startedWith } from "../core/run/facts.ts";
import type { Stage } from "../engine/stage.ts";
import { asStored, names, storedEventsOf } from "../golden/golden.ts";
import { takenUp } from "../golden/taken-up.ts";

const old = (name: string): readonly Event[] => storedEventsOf(`format1/${name}`);
const [done, half] = [old("done"), old("half-done")];

/** The journal with other fields in its first event. */
const begunWith = (events: readonly Event[], fields: object): readonly Event[] =>
  events.with(0, asStored({ ...events[0], ...fields }));

describe("a journal of format 1", () => {
  it.each(names("format1"))("can be replayed: %s", (name) => {
    const events = old(name);
    const told = [...stepsIn(events)].flatMap(({ event, run }) => eventLine(event, run) ?? []);
    expect(told.length).toBeGreaterThan(0.8 * events.length);
    expect([...told, statusComment(runAfter(events))].join("\n")).not.toMatch(/undefined|NaN/);
  });

  it("keeps its settings, and gets defaults for newer ones", () => {
    expect(runAfter(done).started.config.vote).toMatchObject({ unanimous: 2, ballots: 3 });
  });

  it("has events that a journal of today's format must not hold", () => {
    const votes = done.filter((event) => "votes" in event);
    expect(() => runAfter([startedWith(), ...votes])).toThrow("sampled");
  });

  it("keeps its merges if its issue is too long for a run of today, and cannot go on", () => {
    const issue = { number: 7, title: "Title", body: "Many words. ".repeat(20_000) };
    expect(runAfter(begunWith(done, { issue }))).toMatchObject({ merged: 2 });
    const raised = runAfter([...begunWith(half, { issue }), raiseFormat(0)]);
    expect(raised).toMatchObject({ merged: 1, phase: { kind: "failed" } });
  });
});

async function finished(...given: Parameters<typeof takenUp>): Promise<Stage> {
  const one = await takenUp(...given);
  await one.play();
  return one;
}

const pulls = ({ github }: Stage): readonly string[] =>
  github.pulls.map(({ branch, state }) => `${branch.split(".")[1] ?? "final"} ${state}`);

const count = ({ journal, started }: Stage, kind: Event["kind"]): number =>
  [...journal.read(started.run)].flat().filter((event) => event.kind === kind).length;

describe("an unfinished run of format 1", () => {
  const asPlanned = ["u1-unit-u1 merged", "u2-unit-u2 merged", "final open"];

  it("keeps what is merged and solves the rest again, wherever the process dies", async () => {
    for (let call = 0; call < 15; call += 1) {
      const one = await finished([half], { dies: (n) => (n === call ? "after" : null) });
      expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 2 });
      expect(one.run().units[1]).toMatchObject({ attempt: 2, phase: { won: { key: "right" } } });
      expect([pulls(one), count(one, "formatRaised")]).toEqual([asPlanned, 1]);
      expect(one.run()).toEqual(runAfter([...one.journal.read(one.started.run)].flat()));
    }
  });

  it("takes up a pull request that was opened and not recorded", async () => {
    expect(pulls(await finished([half.slice(0, -1)], {}, [half]))).toEqual(asPlanned);
  });

  it.each([
    [{}, { proposals: 2, votesMax: 9, samplesMax: 12, failuresDissent: false }],
    [{ lead: 20 }, { votesMax: 24, samplesMax: 27 }],
    [
      { votesMax: 30, proposals: 4 },
      { votesMax: 30, samplesMax: 33, proposals: 4 },
    ],
    [
      { lead: 39, samplesMax: 41 },
      { votesMax: 41, samplesMax: 41 },
    ],
  ])("gets today's defaults in place of the old ones, beside %j", (set, vote) => {
    const { config } = runAfter(half).started;
    const then = { ...config.vote, lead: 5, votesMax: 40, samplesMax: 100, ...set };
    const events = begunWith(half, { config: { ...config, vote: then } });
    expect(runAfter([...events, raiseFormat(0)])).toMatchObject({
      started: { config: { vote, limits: { outputTokensMax: 8000 } } },
      rule: { capVotes: vote.votesMax, samplesMax: vote.samplesMax, failuresDissent: false },
    });
  });

  it("adopts a pull request that turns out merged", async () => {
    const one = await finished([half], {}, [done]);
    expect([pulls(one), one.run().merged]).toEqual([asPlanned, 2]);
  });

  it("just closes when all units are merged", async () => {
    const merged = done.findLastIndex(({ kind }) => kind === "merged");
    const one = await finished([done.slice(0, merged + 1)]);
    expect([pulls(one), count(one, "called")]).toEqual([asPlanned, 0]);
  });

  it.each([
    ["stopped", [...half, { kind: "stopped", at: 0, by: maintainer }] as const],
    ["needs a person", old("no-agreement")],
  ])("is left as it is until a retry: %s", async (state, events) => {
    const one = await finished([events]);
    expect([headlineOf(one.run()).state, count(one, "called")]).toEqual([state, 0]);
    expect(pulls(one).join()).not.toContain("closed");
    const retried = { kind: "retried", at: one.time.now(), by: maintainer } as const;
    await Promise.all([one.engine().tell(one.started.run, retried), one.play()]);
    expect(one.run().phase.kind).toBe("done");
  });

  it("goes on with its child run", async () => {
    const one = await finished([old("parent"), old("child")]);
    const child = one.engine().read(runAfter(old("child")).started.run);
    expect([one.run().phase.kind, child?.phase.kind]).toEqual(["done", "done"]);
    expect(pulls(one).filter((pull) => pull.endsWith("open"))).toEqual(["final open"]);
    expect(one.run().spend.granted.microUsd).toBe(child?.spend.spent);
    expect(one.journal.live()).toEqual([]);
  });

  it("fails where it has no repository", async () => {
    const one = await finished([old("no-repository").slice(0, 2)]);
    expect(one.run().phase.kind).toBe("failed");
  });
});
