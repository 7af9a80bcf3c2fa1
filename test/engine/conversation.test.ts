// A sample of several model calls: each is paid for by itself, none twice, and none after a stop.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { sampleKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { openConversations } from "../../src/engine/loop/conversations.ts";
import { registerSecrets } from "../../src/engine/secrets.ts";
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
        const { saved, ...unsaved } = place;
        const done = Number(await saved?.load());
        for (const [n, user] of (action.task.role === "brief" ? ["a", "b", "c"] : []).entries()) {
          if (n < done) continue;
          await call({ about, system: "", user, outputTokensMax: 10 });
          await saved?.save(`${n + 1}`);
        }
        return usual.sample(action, unsaved, async () => ({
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
        if (fails(asked)) return { kind: "failed", because: "503", retryAfterMs: null };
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

describe("a saved conversation", () => {
  const keysOf = (one: Stage) => one.journal.conversations.keys(one.started.run);

  it("is continued by the next process, and each call is counted once", async () => {
    const { one, asked, reach } = talking({ commitMs: 20 });
    await reach("abc");
    await one.play(100);
    one.die();
    await one.play();
    expect(asked()).toBe("abcc");
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, spend: { calls: 3, spent: 21 } });
  });

  it("outlasts a stop and a restart, and is removed with its answer", async () => {
    const { one, asked, reach } = talking({ commitMs: 20 });
    await reach("ab");
    await Promise.all([tell(one, "stopped"), one.play(minute)]);
    one.die();
    await one.play(minute);
    expect(keysOf(one)).toEqual(["sample/run/1/brief.0/0"]);
    void tell(one, "retried");
    await one.time.run(() => samplesOf(one).length > 0, 10 * minute);
    expect([asked(), keysOf(one)]).toEqual(["abc", []]);
  });

  it("is removed when its sample is not due any more", async () => {
    const { one, reach } = talking();
    await reach("ab");
    one.journal.conversations.save(one.started.run, "sample/run/7/brief.0/0", "1");
    void one.journal.flush();
    await one.play(10);
    one.die();
    await one.play(1100);
    expect(keysOf(one)).toEqual(["sample/run/1/brief.0/0"]);
  });

  it("of the final editor outlasts the work on a unit", async () => {
    const one = stage();
    await one.play(1);
    await one.time.run(() => one.run().phase.kind === "units", 10 * minute);
    one.journal.conversations.save(one.started.run, "describe/final/abc", "1");
    void one.journal.flush();
    await one.play(10);
    one.die();
    await one.play(1100);
    expect(keysOf(one)).toContain("describe/final/abc");
  });

  it("is kept in memory, with one warning, while the store fails", async () => {
    const save = (): never => {
      throw new Error("no space left on device");
    };
    const { one, asked } = talking(
      { journal: (inner) => ({ ...inner, conversations: { ...inner.conversations, save } }) },
      (calls) => calls === "abc",
    );
    await one.play();
    expect([asked(), one.run().phase.kind]).toEqual(["abcc", "done"]);
    expect(one.logged.filter((line) => line.includes("conversations"))).toHaveLength(1);
  });

  it("is not stored with a secret of the process, and is not changed by that", async () => {
    const { journal, started } = stage();
    journal.append(started.run, 0, [started]);
    registerSecrets(["the-operators-own-key"]);
    const silent = { debug() {}, info() {}, warn() {}, error() {} };
    const saved = openConversations(journal.conversations, started.run, silent).of("key");
    await saved.save('["a"]');
    await saved.save('["a","the-operators-own-key"]');
    expect(await journal.conversations.load(started.run, "key")).toBe('["a"]');
    expect(await saved.load()).toBe('["a","the-operators-own-key"]');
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
