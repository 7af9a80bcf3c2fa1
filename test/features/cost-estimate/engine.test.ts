// The history that a new run starts from: ended runs only, each read once.
import { describe, expect, it } from "vitest";
import { runId } from "../../../src/core/run/names.ts";
import { openHistory } from "../../../src/features/cost-estimate/engine.ts";
import { payingForCode } from "../../engine/paying.ts";
import { stage } from "../../engine/stage.ts";

const models = [{ name: "big", weight: 1 }];

describe("the history", () => {
  it("is that of runs that ended, whose journals are read once", async () => {
    const one = stage({ agents: payingForCode, terms: { models, strata: 4 } });
    let read = 0;
    const history = openHistory({
      all: () => one.journal.all(),
      live: () => one.journal.live(),
      read(run) {
        read += 1;
        return one.journal.read(run);
      },
    });
    await one.play(1000);
    expect(one.journal.live().length).toBe(1);
    expect(history()).toEqual([]);
    await one.play();
    expect(history()).toMatchObject([{ unitCost: { microUsd: 14 } }]);
    expect(history()[0]?.models).toEqual([{ name: "big", right: 4, wrong: 0 }]);
    expect(read).toBe(1);
  });

  it("leaves out imported runs, however many are newer", async () => {
    const one = stage({ agents: payingForCode, terms: { models, strata: 4 } });
    await one.play();
    const [events = []] = one.journal.all().map((id) => [...one.journal.read(id)].flat());
    for (let issue = 100; issue < 301; issue += 1) {
      const run = runId({ installation: 1, id: 9, owner: "o", name: "n" }, issue, "abcd");
      const copy = events.map((event) =>
        event.kind === "started" ? { ...event, run, imported: true as const } : event,
      );
      one.journal.append(run, 0, copy);
      one.journal.end(run);
    }
    expect(openHistory(one.journal)()).toHaveLength(1);
  });
});
