// The choice of slow files for a change, and their shards.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { readChanges } from "../../scripts/slow-tests/changes.ts";
import { budgetSeconds, chooseFiles, core } from "../../scripts/slow-tests/choose.ts";
import { dealShards, readDurations } from "../../scripts/slow-tests/durations.ts";
import { inFolder } from "../adapters/sandbox/host.ts";
import { git, repository, write } from "../cli/halves.ts";

const fillers = Array.from({ length: 60 }, (_, i) => `test/${i}.slow.test.ts`);
const [queue, ledger] = ["test/flows/merging.slow.test.ts", "test/cli/money.slow.test.ts"];
const project = {
  durations: new Map([...core, ...fillers, queue, ledger].map((file) => [file, 50])),
  texts: new Map([
    ...fillers.map((file) => [file, "expect(await stage())"] as const),
    [queue, "expect(await stage()).toBe('dequeued')"],
    [ledger, "expect(await stage()).toBe('overdrawn')"],
    ["src/a.ts", "await stage('dequeued')"],
    ["src/b.ts", "await stage('overdrawn')"],
  ]),
};
const choose = (weights: Readonly<Record<string, number>>, turn = "a") =>
  chooseFiles(project, { since: "", weights: new Map(Object.entries(weights)), turn });

describe("the choice", () => {
  it.each([
    [{ "src/a.ts": 1 }, [queue]],
    [{ "src/a.ts": 0.2, "src/b.ts": 1 }, [ledger, queue]],
    [{ "src/a.ts": 0.3, "src/merging.ts": 0.3, [ledger]: 0.3 }, [ledger, queue]],
    [{ "src/deleted/money.ts": 1 }, [ledger]],
  ])("for %j begins with %j", (weights, first) => {
    expect(choose(weights).near.slice(0, first.length)).toEqual(first);
  });

  it.each([[[]], [["src/a.ts"]], [[...project.texts.keys()]]])(
    "has the core and a rotating share, fills the budget, and names all others (%#)",
    (changed) => {
      const { leftOut, ...chosen } = choose(Object.fromEntries(changed.map((file) => [file, 1])));
      const all = Object.values(chosen).flat();
      expect(chosen.core).toEqual(core);
      expect(chosen.rotating).not.toEqual([]);
      expect(all.length * 50).toBe(budgetSeconds);
      expect([...all, ...leftOut].toSorted()).toEqual([...project.durations.keys()].toSorted());
    },
  );

  it("is the same for one commit, and reaches every file over many", () => {
    expect(choose({})).toEqual(choose({}));
    const met = Array.from({ length: 100 }, (_, turn) => choose({}, String(turn)).rotating);
    expect(new Set(met.flat())).toEqual(new Set([...fillers, queue, ledger]));
  });

  it("has a core that exists, and that leaves most of the time to the change", () => {
    const durations = readDurations();
    const seconds = core.reduce((sum, file) => sum + (durations.get(file) ?? Infinity), 0);
    expect(seconds).toBeLessThan(budgetSeconds / 3);
  });
});

it("gives each file to one shard, and each shard as much work", () => {
  expect(dealShards([1, 9, 2, 5, 4, 3], (seconds) => seconds, 2)).toEqual([
    [9, 3],
    [5, 4, 2, 1],
  ]);
});

describe("the changes", () => {
  function commit(folder: string, files: Readonly<Record<string, string>>): void {
    write(folder, files);
    git(folder, "add", "-A");
    git(folder, "-c", "user.name=ann", "-c", "user.email=ann@example.com", "commit", "-qm", "More");
  }
  const weightsIn = (folder: string, base?: string) =>
    Object.fromEntries(readChanges(folder, base).weights);

  it("count less with their age, unless there is a base or an upstream to compare with", () =>
    inFolder(0o700, async (folder) => {
      repository(folder, { "first.ts": "" });
      commit(folder, { "older.ts": "" });
      git(folder, "branch", "published");
      commit(folder, { "newer.ts": "", "é b.ts": "" });
      commit(folder, { "docs/page.md": "" });
      const byAge = { "newer.ts": 0.5, "é b.ts": 0.5, "older.ts": 0.25 };
      expect(weightsIn(folder)).toEqual(byAge);
      expect(weightsIn(folder, "0".repeat(40))).toEqual(byAge);
      expect(weightsIn(folder, "published")).toEqual({ "newer.ts": 0.5, "é b.ts": 0.5 });
      git(folder, "branch", "-q", "--set-upstream-to", "published");
      write(folder, { "first.ts": "edited", "untracked.ts": "" });
      expect(Object.keys(weightsIn(folder)).toSorted()).toEqual([
        "first.ts",
        "newer.ts",
        "untracked.ts",
        "é b.ts",
      ]);
    }));

  it("are none without history or without git", () =>
    inFolder(0o700, async (folder) => {
      repository(folder, { "first.ts": "" });
      expect(weightsIn(folder)).toEqual({});
      rmSync(join(folder, ".git"), { recursive: true });
      expect(weightsIn(folder)).toEqual({});
    }));
});
