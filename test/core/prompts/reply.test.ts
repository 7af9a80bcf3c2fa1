// What a reply is, and what becomes of edits over several replies.
import { describe, expect, it } from "vitest";
import type { Edit } from "../../../src/core/patch/edit.ts";
import { extendEdits, extendOrRestartEdits } from "../../../src/core/prompts/draft.ts";
import { readReply, type AnsweredSample } from "../../../src/core/prompts/tools.ts";
import { pathAt, treeOf } from "../patch/trees.ts";

const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
const said = (text: string) => ({ kind: "answered", text, finish: "stop", usage }) as const;
const read = (text: string) => readReply(said(text), 100);

describe("a reply", () => {
  it.each([
    "ANSWER\nfine: 1",
    "Notes.\r\n\r\n**ANSWER:**\r\nfine: 1",
    "## ANSWER\n\nfine: 1",
    "ANSWER: fine: 1",
    "```text\nANSWER\nfine: 1\n```",
    "Notes.\n```\nANSWER\nfine: 1\n```",
    "READ a.js\nANSWER\nfine: 1",
    "fine: 1",
  ])("is an answer: %j", (text) => {
    const reply = read(text);
    expect(reply.kind === "answer" && reply.body.trim()).toBe("fine: 1");
  });

  it("keeps its own fence after notes with code", () => {
    expect(read("```\nx\n```\nANSWER\n```\ny\n```")).toMatchObject({ body: "```\ny\n```" });
  });

  it.each([
    ["`ANSWER as it is`", "as it is"],
    ["ANSWER: as it is.", "as it is"],
    ["ANSWER\nas it is", "as it is"],
    ["ANSWER anew\nx", "anew"],
  ])("has a mode: %j", (text, mode) => {
    expect(read(text)).toMatchObject({ mode });
  });

  it("may be requests", () => {
    expect(read("I need more.\n- `READ a.js`")).toEqual({ kind: "requests", lines: ["READ a.js"] });
  });

  it("is no request where its edits hold such words", () => {
    const text = "@@ Dockerfile new\n```\nRUN make\n```\n@@ a.txt new\n```\nREAD me\n```";
    expect(read(text)).toMatchObject({ kind: "answer", body: text });
  });

  it.each<[string, AnsweredSample]>([
    ["refusal", { kind: "refused", text: "No.", usage }],
    ["filter", { ...said("ANSWER"), finish: "filter" }],
    ["truncation", { ...said("ANSWER\nfine: 1"), finish: "length" }],
    ["empty", said(" \n")],
    ["length", said("x".repeat(801))],
  ])("is spoiled by %s", (flag, sample) => {
    expect(readReply(sample, 100)).toMatchObject({ kind: "spoiled", flag });
  });
});

describe("further edits", () => {
  const tree = treeOf({ "a.txt": "one\ntwo\n" });
  const swap = (old: string, to: string): Edit => ({
    kind: "replace",
    path: pathAt("a.txt"),
    old,
    new: to,
  });
  const create = (text: string): Edit => ({ kind: "create", path: pathAt("b.txt"), text });
  const [first, second] = [swap("one", "1"), swap("two", "2")];

  it.each([
    ["go on top", [first], [swap("1", "I")], [first, swap("1", "I")], 0],
    ["are not applied twice", [first], [first, second], [first, second], 0],
    [
      "start over where they fit only the original",
      [first],
      [swap("one", "I")],
      [swap("one", "I")],
      0,
    ],
    [
      "replace a file that is created again",
      [create("x"), first],
      [create("y")],
      [first, create("y")],
      0,
    ],
    ["stay where another does not apply", [], [swap("three", "3"), second], [second], 1],
  ])("%s", (_, earlier, fresh, edits, length) => {
    const draft = extendOrRestartEdits(tree, earlier, fresh, () => null);
    expect([draft.edits, draft.errors.length]).toEqual([edits, length]);
  });

  it("never reach a forbidden file", () => {
    expect(extendEdits(tree, [], [first], () => "no")).toEqual({ edits: [], errors: ["no"] });
  });
});
