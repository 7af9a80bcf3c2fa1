// A campaign of faulty worlds: every kind of fault happens, and no promise is broken.
import { describe, expect, it } from "vitest";
import { campaign } from "../../../lab/simulate/campaign.ts";
import { troubles } from "../../../lab/simulate/plans.ts";

const paths = [
  "amendment",
  "answered",
  "backlog",
  "decision",
  "doubts gathered",
  "early solution",
  "flag approved",
  "follow-up",
  "new brief",
  "objection",
  "overruled",
  "repair",
  "single unit",
  "split",
];

const kinds = [
  ...troubles.map((trouble) => `unit: ${trouble}`),
  "answer hidden",
  "answer reworded",
  "answer spoiled",
  "answer wrong",
  "api 5xx",
  "api answer lost",
  "api rate limit",
  "base moved",
  "changes requested",
  "choice doubled",
  "ci flaked",
  "crash",
  "crash in a long sample",
  "editor corrects its steps",
  "editor gives no answer",
  "editor has a failing step",
  "editor is refused",
  "editor is refused a description",
  "editor keeps failing steps",
  "editor leaves a fact out",
  "editor orders well",
  "editor tells a fact when reminded",
  "editor tells all facts",
  "editor writes no description",
  "measure missed",
  "model failed",
  "person approved",
  "person asked for a change",
  "person asked again",
  "person chose",
  "person closed",
  "person deleted a request",
  "person let pass",
  "person merged",
  "person overruled",
  "person pushed",
  "person re-ran CI",
  "person retried",
  "person retried a request",
  "person reworded",
  "person stopped",
  "person ticked",
  "person took a request back",
  "person waived a request",
  "person wrote",
  "plan approved",
  "reply bought again",
  "sandbox unavailable",
  "series pushed",
  "stranger ticked",
  "webhook doubled",
  "webhook late",
  "webhook lost",
  "webhook reordered",
  "webhook while down",
  "wording corrected",
];

describe("a campaign of 33 worlds", () => {
  it("meets every kind of fault and breaks no promise", async () => {
    // These bring what is rare, such as a waived measurement and a mere question.
    const rare = [24, 33, 41, 104, 84, 44, 42, 48, 192];
    // In these, an issue is stopped, dropped, closed or edited while others are built on it.
    const onLine = [30, 45, 77, 78, 173];
    const seeds = [...Array.from({ length: 19 }, (_, i) => i + 1), ...rare, ...onLine];
    const report = await campaign(seeds, null, () => performance.now());
    expect(report.violations).toEqual([]);
    expect(Object.keys(report.faults).filter((kind) => !kinds.includes(kind))).toEqual([]);
    for (const kind of kinds) expect(report.faults[kind] ?? 0, kind).toBeGreaterThan(0);
    expect(report).toMatchObject({ seeds: 33, crashes: report.faults["crash"] });
    expect(report.units).toBeGreaterThanOrEqual(28 * 5);
    expect(Object.keys(report.paths).toSorted()).toEqual(paths);
    expect(Object.values(report.reached)).not.toContain(0);
    expect(report.children).toBeGreaterThan(10);
  });

  it("tells a wrong plan, which the margin is there for, from a broken promise", async () => {
    const report = await campaign([38], null, () => performance.now());
    expect(report).toMatchObject({ violations: [], wrongPlans: 1, units: 1 });
    const others = await campaign([1, 2, 3], null, () => performance.now());
    expect(others.wrongPlans).toBe(0);
  });

  it("merges each unit once also where one was planned anew", async () => {
    const report = await campaign([5, 6, 21], null, () => performance.now());
    expect(report.paths["split"]).toBe(3);
    expect(report.violations).toEqual([]);
  });

  it("replies once to a tick with several deliveries, although an answer is lost", async () => {
    expect((await campaign([547, 619, 699], null, () => 0)).violations).toEqual([]);
  });

  it("passes no head whose description a stop has interrupted", async () => {
    expect((await campaign([1548, 1947], null, () => 0)).violations).toEqual([]);
  });

  it("does not repeat a reply of unknown outcome when a person asks for a retry", async () => {
    expect((await campaign([950_748], null, () => 0)).violations).toEqual([]);
  });

  it("declines an answer that meets a person's commit, and does not call it needless", async () => {
    expect((await campaign([723], null, () => 0)).violations).toEqual([]);
  });

  it("names the seed of a violation", async () => {
    const report = await campaign([3], "comment without a look", () => performance.now());
    expect(report.violations[0]).toMatchObject({ seed: 3 });
  });
});
