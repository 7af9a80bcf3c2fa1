// Whatever is learned, and however mining goes, a run does the same.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { runId } from "../../../src/core/run/names.ts";
import { OutsideError, type PastReader } from "../../../src/engine/ports.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";
import { alarming, soothing } from "./models.ts";

const plan = planOf(
  { ...unit("u1"), files: ["one.js"] },
  { ...unit("u2", ["u1"]), files: ["two.js"] },
);

/** Everything that happened but for the mining, with its time. */
async function played(play: Play) {
  const events: Event[] = [];
  const one = stage({ plan, ...play, watch: (event) => void events.push(event) });
  await one.play(60 * minute);
  return { one, events: events.filter(({ kind }) => !["started", "riskLearned"].includes(kind)) };
}

const reading = (landed: PastReader["landed"]): Play => ({
  terms: { risk: "due" },
  repository: (inner) => ({
    ...inner,
    past: { landed, isShallow: async () => false, files: async () => new Map() },
  }),
});

describe.each<[string, Play, string]>([
  ["merges", {}, "merged"],
  ["is divided", { odds: { wrong: 0.4, hidden: 0.2, spoiled: 0.1, failed: 0 } }, "answered"],
  ["has red CI", { green: () => false }, "pullPolled"],
  ["waits for an approval", { terms: { mode: "plan" } }, "published"],
  ["merges into the base branch", { config: { merge: { into: "base" } } }, "gatePosted"],
])("a run that %s", (_, play, kind) => {
  it("draws, gates, asks and merges the same for any model", async () => {
    const without = await played(play);
    expect(without.events.map((event) => event.kind)).toContain(kind);
    for (const risk of [alarming, soothing]) {
      const { one, events } = await played({ ...play, terms: { ...play.terms, risk } });
      expect(events).toEqual(without.events);
      expect(one.run().rule).toEqual(without.one.run().rule);
    }
  });
});

it.each<[string, PastReader["landed"]]>([
  ["is refused", () => Promise.reject(new OutsideError("403", { outcome: "none", lasting: true }))],
  ["is malformed", () => Promise.reject(new RangeError("out of bounds"))],
  ["never arrives", () => new Promise(() => {})],
])("is neither held up nor failed by a history that %s", async (how, landed) => {
  const { one, events } = await played(reading(landed));
  expect(events).toEqual((await played({})).events);
  expect(one.run().phase.kind).toBe("done");
  const words = how === "never arrives" ? /still being read|limits/ : /could not be read/;
  expect(fullEvidence(one.run())).toMatch(words);
});

it("gives up on a history after a minute", async () => {
  const hanging = reading(() => new Promise(() => {}));
  const one = stage({ ...hanging, terms: { risk: "due", mode: "plan" } });
  await one.play(minute - 1000);
  expect(one.run().features.risk).toBeUndefined();
  await one.play(2000);
  expect(one.run().features.risk).toEqual({ kind: "none", cause: "limit" });
});

it("mines a branch once a day, and not again after a restart of the run", async () => {
  let times = 0;
  const counting = reading(async () => ((times += 1), { commits: [], cut: null }));
  const one = stage({ ...counting, terms: { risk: "due", mode: "plan" } });
  const another = async (issue: number) => {
    const run = runId({ installation: 1, id: 1, owner: "octo", name: "hello" }, issue, "aaaa");
    void one
      .engine()
      .start({ ...one.started, run, issue: { ...one.started.issue, number: issue } });
    await one.play(minute);
    return one.engine().read(run)?.features.risk;
  };
  await one.play(minute);
  expect([await another(8), times]).toEqual([one.run().features.risk, 1]);
  one.time.at(one.time.now() + 24 * 60 * minute, () => {});
  await one.play(24 * 60 * minute);
  await another(9);
  expect(times).toBe(2);
  one.die();
  await one.play(minute);
  expect(times).toBe(2);
});
