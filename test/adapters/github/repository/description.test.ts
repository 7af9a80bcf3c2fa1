// What stays of a person's edits when Quorum rewrites a pull request's title and description.
import { expect, it } from "vitest";
import {
  mergeDescriptions,
  stampedBody,
} from "../../../../src/adapters/github/repository/pull-description-edits.ts";

const first = { title: "Old", body: "Part of #1.\n\n- [ ] I agree\n\nCost: 1\n\nUndo" };
const second = { title: "New", body: "Fixes #1.\n\n- [ ] I agree\n\nCost: 2\n\nUndo" };
const shown = (body: string) => body.replace(/\n\n<!--.*/u, "").split("\n\n");

it("replaces all that nobody edited", () => {
  const there = { ...first, body: stampedBody(first).replaceAll("\n", "\r\n") };
  const after = mergeDescriptions(there, second);
  expect([after.title, shown(after.body)]).toEqual(["New", shown(second.body)]);
  expect(mergeDescriptions(after, second)).toEqual(after);
});

it("keeps a person's title, paragraphs, ticks and removals, also the next time", () => {
  const edited = stampedBody(first).replace("[ ]", "[x]").replace("\n\nUndo", "");
  const once = mergeDescriptions({ title: "Mine", body: `Note\n\n${edited}\n\nThanks` }, second);
  const twice = mergeDescriptions(once, { ...second, body: second.body.replace("2", "3") });
  expect(twice.title).toBe("Mine");
  expect(shown(twice.body)).toEqual(["Note", "Fixes #1.", "- [x] I agree", "Cost: 3", "Thanks"]);
});

it("leaves a description that a person replaced, and rewrites an earlier version's", () => {
  const replaced = { title: "Mine", body: "All mine" };
  expect(mergeDescriptions(replaced, second)).toEqual(replaced);
  const earlier = { title: "Old", body: "<summary>Machine-readable summary</summary>" };
  expect(mergeDescriptions(earlier, second)).toEqual({ title: "New", body: stampedBody(second) });
});

it("says which version holds where both have changed a paragraph, and only once", () => {
  const there = { ...first, body: stampedBody(first).replace("Cost: 1", "Price: 1") };
  const once = mergeDescriptions(there, second);
  const twice = mergeDescriptions(once, { ...second, body: second.body.replace("2", "3") });
  const note = expect.stringContaining("The text below holds");
  expect(shown(twice.body).slice(2)).toEqual(["Price: 1", note, "Cost: 3", "Undo"]);
  expect(mergeDescriptions(there, first).body).toBe(there.body);
});

it("keeps each box as a person has set it, and follows its own facts in the others", () => {
  const boxes = (marks: string) => ({
    title: "Boxes",
    body: ["Tests pass", "Docs added", "Lint passes"]
      .map((one, n) => `- [${marks[n]}] ${one}`)
      .join("\n"),
  });
  const edited = stampedBody(boxes(" xx"))
    .replace("[ ] Tests", "[x] Tests")
    .replace("[x] Docs", "[ ] Docs");
  const once = mergeDescriptions({ title: "Boxes", body: edited }, boxes(" x "));
  expect(shown(mergeDescriptions(once, boxes(" x ")).body)).toEqual([boxes("x  ").body]);
});
