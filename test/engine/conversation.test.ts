// A sample of several model calls: each is paid for by itself, none twice, and none after a stop.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../src/core/config/config.ts";
import { sampleKey } from "../../src/core/run/action-table.ts";
import type { Event } from "../../src/core/run/event.ts";
import { maintainer } from "../core/run/facts.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

const eventsOf = (one: Stage): Event[] => [...one.journal.read(one.started.run)].flat();
const samplesOf = (one: Stage): string[] =>
  eventsOf(one).flatMap((e) => (e.kind === "answered" ? [sampleKey(e, e.sample)] : []));

/** The brief takes the calls a, b and c, each for 7 of at most 10 millionths; the rest is free. */
function talking(play: Play = {}, fails: (asked: string) => boolean = () => false) {
  let asked = "";
  const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
  const one = stage({
    ...play,
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const about = { task: action.task, unit: null, part: null, tree: place.tree };
        for (const user of action.task.role === "brief" ? ["a", "b", "c"] : []) {
          await call({ about, system: "", user, outputTokensMax: 10 });
        }
        return usual.sample(action, place, async () => ({
          kind: "answered",
          text: "right",
          finish: "stop",
          usage,
        }));
      },
    }),
    model: (inner) => ({
      ...inner,
      async sample(prompt, draw) {
        asked += prompt.user;
        if (fails(asked)) return { kind: "faltered", because: "503", retryAfterMs: null };
        return inner.sample(prompt, draw);
      },
    }),
  });
  const reach = async (calls: string): Promise<void> => {
    await one.play(0);
    await one.time.run(() => asked === calls, minute);
  };
  return { one, asked: () => asked, reach };
}

const tell = (one: Stage, kind: "stopped" | "retried") =>
  one.engine().tell(one.started.run, { kind, at: one.time.now(), by: maintainer });

describe("a conversation", () => {
  it("ends before its next call when the run is stopped; a retry continues there", async () => {
    const { one, asked, reach } = talking();
    await reach("ab");
    await Promise.all([tell(one, "stopped"), one.play(minute)]);
    expect(asked()).toBe("ab");
    expect(one.run().spend).toMatchObject({ calls: 2, spent: 14, samples: 0 });
    await Promise.all([tell(one, "retried"), one.play()]);
    expect(asked()).toBe("abc");
    expect(one.run().phase.kind).toBe("done");
  });

  it("ends before its next call when the process stops, and its cost is kept", async () => {
    const { one, asked, reach } = talking();
    await reach("a");
    await Promise.all([one.engine().stop(), one.play(2 * minute)]);
    one.journal.crash();
    expect(asked()).toBe("a");
    expect(eventsOf(one).filter(({ kind }) => kind === "called")).toMatchObject([{ microUsd: 7 }]);
  });

  it("does not buy earlier replies again after a call failed", async () => {
    const { one, asked } = talking({}, (calls) => ["ab", "abbc"].includes(calls));
    await one.play();
    expect(asked()).toBe("abbcc");
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, spend: { calls: 3, spent: 21 } });
  });

  it.each([
    [16, "a", "blocked"],
    [23, "ab", "blocked"],
    [24, "abc", "done"],
  ])("reserves money call by call: %d millionths pay for %s", async (microUsd, calls, phase) => {
    const budget = { ...defaultConfig.budget, runUsd: microUsd / 1e6 };
    const { one, asked } = talking({ config: { budget } });
    await one.play(60 * minute);
    expect([asked(), one.run().phase.kind]).toEqual([calls, phase]);
  });
});

describe("a sample", () => {
  it("is recorded once, although the run is stopped and retried during its last call", async () => {
    const { one, asked, reach } = talking();
    await reach("abc");
    await Promise.all([tell(one, "stopped"), tell(one, "retried"), one.play()]);
    expect(asked()).toBe("abc");
    expect(samplesOf(one).filter((key) => key.includes("brief"))).toHaveLength(1);
  });

  it.each([17, 23, 31])("is recorded once, although the process dies every %d calls", async (n) => {
    const whole = stage();
    await whole.play();
    const one = stage({ dies: (call) => (call % n === 0 ? "after" : null), commitMs: 20 });
    await one.play();
    expect(one.deaths()).toBeGreaterThan(1);
    expect(samplesOf(one).toSorted()).toEqual(samplesOf(whole).toSorted());
    expect(one.run().spend.samples).toBe(whole.run().spend.samples);
  });
});
