// The vote key of a change of several files.
import { describe, expect, it } from "vitest";
import { voteKey } from "../../../src/core/patch/vote-key.ts";
import { syntax } from "../red-flags/reading.ts";
import { changesOf, treeOf } from "./trees.ts";

const tree = treeOf({ "a.js": "f(1);", "b.js": "g(1);" });
const key = (files: Record<string, string | null>) => voteKey(tree, changesOf(files), syntax);

describe("the key of several files", () => {
  it("ignores their order, layout and comments", () => {
    expect(key({ "a.js": "f(2)", c: "c" })).toBe(
      key({ c: "c", "b.js": "g(1) // g", "a.js": "f( 2 );" }),
    );
  });

  it("tells paths, deletions and plain texts apart", () => {
    const changes = [{}, { "a.js": "" }, { "b.js": "" }, { "a.js": null }, { c: "" }, { c: " " }];
    expect(new Set(changes.map(key)).size).toBe(changes.length);
  });

  it("reads the functions of C beside what a macro makes unreadable", () => {
    const c = (body: string) =>
      key({ "a.c": `int g(void) { EACH(x in y) }\nint f(int a) {${body}}\n` });
    expect(c("return a + 1;")).toBe(c("\n return a+1;"));
    expect(c("return a + 1;")).not.toBe(c("return a + 2;"));
  });
});
