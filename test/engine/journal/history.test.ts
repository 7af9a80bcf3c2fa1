// The history that a new run starts from: ended runs only, each read once.
import { describe, expect, it } from "vitest";
import { noPast } from "../../../src/core/run/history/past.ts";
import { openHistory } from "../../../src/engine/journal/history.ts";
import { payingForCode } from "../paying.ts";
import { stage } from "../stage.ts";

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
    expect(history()).toEqual(noPast);
    await one.play();
    expect(history()).toMatchObject([{ unitCost: { microUsd: 14 } }]);
    expect(history()[0]?.models).toEqual([{ name: "big", right: 4, wrong: 0 }]);
    expect(read).toBe(1);
  });
});
