// Units and their outcomes, for the tests of this folder.
import { diffOf } from "../../../src/core/patch/diff.ts";
import { runId } from "../../../src/core/run/names.ts";
import { parsePath, type Tree } from "../../../src/core/tree.ts";
import type { UnitOutcome } from "../../../src/features/outcomes/run/counts.ts";
import type { RunRecord, UnitRecord } from "../../../src/features/outcomes/run/unit-record.ts";

export const day = 86_400_000;

/** The diff that an election records for a change of one file. */
export function diffText(name: string, before: string, after: string): string {
  const path = parsePath(name);
  if (path === null) throw new Error(`${name} is no path`);
  const tree: Tree = new Map(before ? [[path, { mode: "100644", content: before }]] : []);
  return diffOf(tree, [{ path, entry: { mode: "100644", content: after } }]);
}

const repository = { installation: 1, id: 7, owner: "octo", name: "hello" };

export const run: RunRecord = {
  run: runId(repository, 1, "aaaa"),
  repository,
  parent: null,
  parts: [],
  branch: "main",
  pull: 2,
  startedAt: 0,
  lastAt: 0,
  mergedAt: null,
  units: [],
  spoiled: [],
};

export const unit: UnitRecord = {
  id: "u1",
  title: "Add",
  kinds: ["unanimous"],
  vote: { lead: 3, agreed: ["a", "a", "a"], disagreed: [] },
  diff: new Map(),
  flags: [],
  stoppedBy: [],
  asked: false,
  correction: null,
  mergedAt: null,
};

/** Units that were merged on day 0, and stayed. */
export const outcomes = (
  n: number,
  own: Partial<UnitRecord> = {},
  fate: Partial<UnitOutcome> = {},
) =>
  Array.from({ length: n }, (): UnitOutcome => {
    const merged = { mergedAt: 0, isSeen: true, later: null };
    return { unit: { ...unit, ...own }, run, root: run, ...merged, ...fate };
  });

const by = { sha: "a".repeat(40), at: day, message: 'Revert "Add"', isMerge: false };
export const reverted = { later: { kind: "reverted", by } } as const;
