// A bug costs one step: the run leaves it out, or halts and goes on from there after a retry.
import { describe, expect, it } from "vitest";
import { memoryJournal } from "../../lab/simulate/journal.ts";
import { unit } from "../../lab/simulate/plans.ts";
import type { ActionKind } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { Run } from "../../src/core/run/state.ts";
import { openHistory } from "../../src/features/cost-estimate/engine.ts";
import { maintainer, planOf } from "../core/run/facts.ts";
import { enlarged, files } from "../core/editor/editing.ts";
import { withEditor } from "../flows/editor.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

const eventsOf = (one: Stage): Event[] => [...one.journal.read(one.started.run)].flat();
const statusOf = (one: Stage) => one.github.comments[0]?.body;
const retry = (one: Stage) =>
  one.engine().tell(one.started.run, { kind: "retried", at: one.time.now(), by: maintainer });

/** Actions of this kind throw, after they have done their work. */
function withBug(kind: ActionKind, play: Play = {}, timesMax = Infinity) {
  const bug = { timesLeft: timesMax };
  const one = stage({
    ...play,
    async around(_, action, work) {
      const result = await work();
      if (action.kind !== kind || (bug.timesLeft -= 1) < 0) return result;
      throw new RangeError("planted");
    },
  });
  return { one, bug };
}

async function withoutBug() {
  const one = stage();
  await one.play();
  return one;
}

describe("a bug in a step that the run needs", () => {
  const kinds = ["sample", "decide", "verify", "push", "open", "merge", "openFinal"] as const;

  it.each(kinds)("halts it at %s, and a later version goes on from there", async (kind) => {
    const { one, bug } = withBug(kind);
    await one.play(60 * minute);
    expect(one.run().phase).toMatchObject({ kind: "blocked", isBug: true });
    expect(statusOf(one)).toMatch(/met a bug in Quorum: planted.*\/quorum retry/su);

    bug.timesLeft = 0;
    one.die();
    await one.play(minute);
    void retry(one);
    await one.play();
    const usual = await withoutBug();
    expect(one.summary()).toMatchObject({ phase: { kind: "done" }, files: usual.summary().files });
    expect(one.run().spend.calls).toBe(usual.run().spend.calls);
    expect(one.violations()).toEqual([]);
  });

  it("leaves no pass on a gate whose verdict it could not record", async () => {
    const { one } = withBug("postGate");
    await one.play(60 * minute);
    expect(one.github.gates.at(-1)).toMatchObject({ passes: false });
    expect(one.run().merged).toBe(0);
  });

  it("needs nobody if it does not recur", async () => {
    const { one } = withBug("open", {}, 1);
    await one.play();
    expect(one.summary()).toEqual((await withoutBug()).summary());
    expect(one.logged).toContain("a bug");
  });
});

describe("a bug in a step that the run can do without", () => {
  const large = { plan: planOf({ ...unit("u1"), files }) };

  it.each<[ActionKind, Play, RegExp]>([
    ["describe", { agents: withEditor }, /may be incomplete.*planted/u],
    ["edit", { ...large, agents: enlarged }, /not split into commits.*planted/u],
  ])("leaves out %s, and the pull request says so", async (kind, play, note) => {
    const { one } = withBug(kind, play);
    await one.play();
    expect(one.run().phase.kind).toBe("done");
    expect(one.github.pulls.find(({ base }) => base === "main")?.written).toMatch(note);
  });

  it("leaves a short status in the place of the comment", async () => {
    const { one } = withBug("publish");
    await one.play();
    expect(one.run().phase.kind).toBe("done");
    expect(one.github.comments).toHaveLength(1);
    expect(statusOf(one)).toMatch(/cannot be shown.*planted/u);
  });

  it("leaves no failure standing once the history is left unread", async () => {
    const { one } = withBug("learnRisk", { terms: { risk: "due" } });
    await one.play();
    expect(one.logged).toContain("a bug");
    expect([one.run().phase.kind, one.run().retries.size]).toEqual(["done", 0]);
  });

  it("costs only the estimate where that cannot be computed", async () => {
    const one = stage({ terms: { unitCosts: JSON.parse("[null]") } });
    await one.play();
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, forecast: null });
  });

  it("keeps a past run that cannot be read out of the estimate", async () => {
    const [past, journal] = [await withoutBug(), memoryJournal(async () => {})];
    journal.append(past.started.run, 0, [past.started, JSON.parse('{"kind":"melted","at":3}')]);
    journal.end(past.started.run);
    await journal.flush();
    expect(openHistory(past.journal)()).toHaveLength(1);
    expect(openHistory(journal)()).toEqual([]);
  });
});

describe("a bug outside any action", () => {
  it("halts the run, which then only says so, and goes on after a retry", async () => {
    let isFixed = false;
    const one = stage({
      watch(event) {
        if (event.kind === "pushed" && !isFixed) throw new Error("planted");
      },
    });
    await one.play(30 * minute);
    expect(one.run().phase).toMatchObject({ kind: "blocked", isBug: true });
    expect(statusOf(one)).toMatch(/journal met a bug in Quorum: planted/u);
    expect(one.github.pulls).toEqual([]);
    expect(one.run()).toEqual(eventsOf(one).reduce<Run | null>(evolve, null));

    isFixed = true;
    void retry(one);
    await one.play();
    expect(one.run().phase.kind).toBe("done");
    expect(one.violations()).toEqual([]);
  });

  it("takes no command while the state lacks an event of the journal", async () => {
    const one = stage();
    await one.play(10_000);
    void one.engine().tell(one.started.run, JSON.parse('{"kind":"melted","at":3}'));
    await one.play(10 * minute);
    expect(statusOf(one)).toMatch(/met a bug in Quorum/u);
    expect(one.engine().unreadable(one.started.run)).toMatch(/melted/u);
    expect(await retry(one)).toBe(false);
  });
});
