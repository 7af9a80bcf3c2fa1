// An agent's edits, as its text and its commands change them by turns: none is lost or doubled.
import { describe, expect, it } from "vitest";
import { applyEdits } from "../../../src/core/patch/apply.ts";
import type { Change } from "../../../src/core/tree.ts";
import { openDraft, type AgentDraft } from "../../../src/engine/agents/workspace.ts";
import { changesOf, pathAt, treeOf } from "../../core/patch/trees.ts";

const opened = () => openDraft(treeOf({ "a.txt": "one\ntwo\n", "b.txt": "old\n" }));
const swap = (old: string, to: string): string =>
  `@@ a.txt\n<<<<<<< old\n${old}\n=======\n${to}\n>>>>>>> new\n`;
const filesOf = (draft: AgentDraft) =>
  Object.fromEntries([...draft.tree()].map(([path, { content }]) => [path, content]));
const binary = (name: string, bytes: number, mode: "100644" | "100755"): Change => ({
  path: pathAt(name),
  entry: { mode, content: new Uint8Array(bytes).fill(255) },
});

describe("an edit", () => {
  it("is applied again after it was taken back", () => {
    const draft = opened();
    const texts = [swap("one", "1"), swap("1", "one"), swap("one", "1")];
    expect(texts.map((text) => draft.applyText(text))).toEqual([null, null, null]);
    expect(filesOf(draft)["a.txt"]).toBe("1\ntwo\n");
  });

  it("is not applied twice after a command has changed another file", () => {
    const [draft, append] = [opened(), "@@ a.txt append\n```\nthree\n```"];
    draft.applyText(append);
    const once = filesOf(draft)["a.txt"];
    draft.adopt(changesOf({ "b.txt": "new\n" }));
    draft.applyText(append);
    expect(filesOf(draft)).toEqual({ "a.txt": once, "b.txt": "new\n" });
  });

  it("that writes a file anew keeps what others change in it meanwhile", () => {
    const draft = opened();
    draft.applyText("@@ a.txt delete\n@@ a.txt new\n```\n1\ntwo\n```");
    const reviewed = treeOf({ "a.txt": "one\ntwo\nthree\n" });
    expect(applyEdits(reviewed, draft.solution("", []))).toMatchObject({
      value: [{ entry: { content: "1\ntwo\nthree\n" } }],
    });
  });

  it("that fits only the original file does not throw the work of commands away", () => {
    const draft = opened();
    draft.adopt(changesOf({ "a.txt": "1\ntwo\n", "b.txt": "new\n" }));
    expect(draft.applyText(swap("one", "I") + swap("two", "II"))).toContain("could not be applied");
    expect(filesOf(draft)).toEqual({ "a.txt": "1\nII\n", "b.txt": "new\n" });
  });
});

describe("what commands leave", () => {
  it("is undone where it is too large, and the rest is kept", () => {
    const draft = opened();
    const changes = [binary("x.db", 1_000_000, "100644"), ...changesOf({ "b.txt": "new\n" })];
    expect(draft.adopt(changes)).toEqual([]);
    const more = [binary("y.db", 1_000_000, "100644"), ...changesOf({ "c.txt": "more\n" })];
    expect(draft.adopt(more)).toEqual([expect.stringMatching(/^y\.db .* too large/u)]);
    expect(Object.keys(filesOf(draft)).sort()).toEqual(["a.txt", "b.txt", "c.txt", "x.db"]);
  });

  it("is a move, even if one command copies and another deletes", () => {
    const draft = opened();
    draft.adopt(changesOf({ "c.txt": "old\n" }));
    draft.adopt(changesOf({ "b.txt": null }));
    expect(draft.edits().map(({ kind }) => kind)).toEqual(["copy", "delete"]);
  });

  it("is no part of a solution if it is a compiled program that the unit does not list", () => {
    const draft = opened();
    draft.adopt([binary("demo", 9, "100755"), binary("logo.png", 9, "100644")]);
    const pathsWith = (planned: string) =>
      draft.solution("Give demo a logo", [planned]).map(({ path }) => path);
    expect(pathsWith("a.txt")).toEqual(["logo.png"]);
    expect(pathsWith("demo")).toEqual(["demo", "logo.png"]);
  });
});
