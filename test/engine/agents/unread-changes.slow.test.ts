// What no examiner or voter was shown of a patch, and what an examiner says that it leaves.
import { describe, expect, it } from "vitest";
import type { Answer, Solution } from "../../../src/core/election/election.ts";
import { blockingIn } from "../../../src/core/election/findings.ts";
import { winnerFrom } from "../../../src/core/election/winner.ts";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { diffOf } from "../../../src/core/patch/diff.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { tests } from "../../core/run/answers.ts";
import { ask, examining, fenced, patchOf, right, swap, votingOn, workplace } from "./workplace.ts";

const asItIs = "ANSWER as it is";
const textOf = (name: string, lines: number) =>
  Array.from({ length: lines }, (_, i) => `${name} ${i} ${"x".repeat(90)}\n`).join("");
const create = (path: string, lines: number) => `@@ ${path} new\n${fenced(textOf(path, lines))}`;
const unreadOf = (answer: Answer) => ("unread" in answer ? answer.unread : undefined);
const [short, long] = [
  patchOf(create("a.txt", 5)),
  patchOf(create("a.txt", 5) + create("b.txt", 1500)),
];

describe("the unread files of a patch", () => {
  it("are none if the examiner was shown all of it", async () => {
    expect(unreadOf((await ask(workplace(), examining(short), asItIs)).answer)).toEqual([]);
  });

  it("are those at the end of a diff that was cut, for a voter too", async () => {
    for (const task of [examining(long), votingOn(long)]) {
      const { answer, seen } = await ask(workplace(), task, asItIs);
      expect(seen.join()).not.toContain("b.txt 1499");
      expect(unreadOf(answer)).toEqual(["b.txt"]);
    }
  });

  it("follow the model's window", async () => {
    const task = examining(patchOf(create("a.txt", 300)));
    const small = workplace({ limits: { contextTokensMax: 8000 } });
    expect(unreadOf((await ask(workplace(), task, asItIs)).answer)).toEqual([]);
    expect(unreadOf((await ask(small, task, asItIs)).answer)).toEqual(["a.txt"]);
  });

  it("leave out what an earlier agent has read", async () => {
    const { answer } = await ask(workplace(), votingOn({ ...long, unread: [] }), asItIs);
    expect(unreadOf(answer)).toEqual([]);
  });

  it("leave out a diff from another version, and the examiner's own lines", async () => {
    const other = patchOf(create("a.txt", 50) + swap(right));
    const task = examining(patchOf(create("a.txt", 50)), other);
    const { answer, seen } = await ask(workplace(), task, `ANSWER\ntake: B\n${create("c.txt", 3)}`);
    expect(seen[0]).toContain("as a diff from version A");
    expect(unreadOf(answer)).toEqual([]);
  });

  it("leave out code and files that have only moved", async () => {
    const files = { "old.txt": textOf("new.txt", 900), "whole.txt": textOf("whole", 1500) };
    const [from, path] = [pathAt("whole.txt"), pathAt("moved.txt")];
    const block = patchOf(`@@ old.txt delete\n${create("new.txt", 900)}`);
    const move = [
      { kind: "copy", from, path },
      { kind: "delete", path: from },
    ] as const;
    const task = examining({ ...block, edits: [...block.edits, ...move] });
    const { answer, seen } = await ask(workplace({ files }), task, asItIs);
    expect(seen[0]).toContain("[moved with the next");
    expect(unreadOf(answer)).toEqual([]);
  });

  it("include a correction that its checker was shown only in part", async () => {
    const before = { ...long, unread: [] };
    const unreadAfter = async (lines: number) => {
      const edits = [...long.edits, ...patchOf(create("c.txt", lines)).edits];
      const patch = { ...long, key: "corrected", edits, unread: ["c.txt"] };
      const task = { ...votingOn(patch, { before }), onlyChecks: true } as const;
      return unreadOf((await ask(workplace(), task, "ANSWER\napprove")).answer);
    };
    expect([await unreadAfter(10), await unreadAfter(1600)]).toEqual([[], ["c.txt"]]);
  });

  it("include tests", async () => {
    const unreadWith = async (lines: number) => {
      const { edits } = patchOf(create("test/data.txt", lines));
      const { tree } = workplace();
      const diff = diffOf(tree, changesBetween(tree, treeAfterEdits(tree, edits)));
      const version = { ...short, suite: { ...tests("data"), edits, diff } };
      return unreadOf((await ask(workplace(), examining(version), asItIs)).answer);
    };
    expect([await unreadWith(100), await unreadWith(6000)]).toEqual([[], ["test/data.txt"]]);
  });

  it("leave out the code and tests that an earlier release has examined", async () => {
    const { answer } = await ask(workplace(), examining(short), asItIs);
    assert(answer.kind === "code" && answer.examination !== undefined, "it is examined");
    const suite = { ...tests("data"), edits: patchOf(create("test/data.txt", 5)).edits };
    const stored = { ...long, suite, examination: answer.examination };
    expect(unreadOf((await ask(workplace(), votingOn(stored), asItIs)).answer)).toEqual([]);
  });

  it("hold the winner's gate, and are named", () => {
    const winner = (patch: Solution) =>
      winnerFrom({ samples: [], observations: [] }, { patch, findings: [] }, { observes: true });
    expect(winner({ ...long, unread: [] }).flags).toEqual([]);
    expect(winner({ ...long, unread: ["b.txt"] })).toMatchObject({
      flags: ["unread"],
      flagged: [{ id: "unread", path: "b.txt" }],
    });
  });
});

describe("what an examiner leaves", () => {
  async function blockingAfter(lines: string) {
    const { answer } = await ask(workplace(), examining(short), `ANSWER\n${lines}`);
    assert(answer.kind === "code", "the answer counts");
    return blockingIn(answer.examination).map(({ says }) => says);
  }

  it("blocks without a call", async () => {
    expect(await blockingAfter("undone: a.html has the old name.\nsilenced: debt.json")).toEqual([
      "Left undone: a.html has the old name.",
      "A check says less: debt.json",
    ]);
  });

  it("is nothing if it says so", async () => {
    expect(await blockingAfter("undone: Nothing.\nsilenced: none found")).toEqual([]);
  });
});
