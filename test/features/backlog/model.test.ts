// Which task lists are backlogs, and the order of their issues.
import { expect, it } from "vitest";
import {
  arrangeBacklog,
  byTitles,
  openTasksIn,
  withoutIssueTasks,
} from "../../../src/features/backlog/model.ts";

const part = (number: number, ...needs: number[]) => ({
  issue: { number, title: "Title", body: "" },
  needs,
});

it.each([
  ["- [ ] #2\r\n- [x] #3\r\n* [ ] #4 Parser", [2, 4]],
  ["1. [ ] Parser (#2)\n2. [ ] Printer: #3\n3. [ ] Release", [2, 3, "Release"]],
  [
    "- [ ] https://github.com/a/b/issues/2\n- [ ] [Printer](https://github.com/a/b/issues/3)",
    [2, 3],
  ],
  ["- [ ] #2\n    - [ ] a/b#3", [2, 3]],
  ["```[tasklist]\n- [ ] #2\n- [ ] #3\n```", [2, 3]],
  ["- [ ] Keep the fix of #2\n- [ ] Do not break #3", []],
  ["- [ ] #2\n- [ ] #3\n- [ ] Add a flag\n- [ ] Document it", []],
  ["- [ ] Parser #2\n- [ ] Printer https://github.com/a/b/issues/3", [2, 3]],
  [
    "- [ ] Parser (#2) @ann\n- [ ] Printer ([#3](https://x.test/3))\n- [ ] Step 3: #4 filter",
    [2, 3, 4],
  ],
  ["- [ ] #2\n- [ ] Handle edge case #3", []],
  ["- [ ] #2\n- [ ] No printer #3", []],
  ["- [ ] #2\n- [ ] Case 1: #3 stays fixed", []],
  ["- [ ] #2", []],
  ["- #2\n- #3", []],
  ["```\n- [ ] #2\n- [ ] #3\n```", []],
  ["<!--\n- [ ] #2\n- [ ] #3\n-->", []],
])("reads %j as the parts %j", (body, parts) => {
  const names = byTitles([
    { number: 2, title: "Write the parser" },
    { number: 3, title: "Printer" },
  ]);
  expect(openTasksIn(body, names).map(({ text, target }) => target?.number ?? text)).toEqual(parts);
});

it("shows agents the parent's text without its list", () => {
  expect(withoutIssueTasks("Use Go.\n- [ ] #2\n- [x] #3\n- [ ] Tag")).toBe("Use Go.\n- [ ] Tag");
});

it("orders by dependencies, and otherwise as listed", () => {
  expect(arrangeBacklog([part(5, 3), part(4), part(3), part(2)], [])).toMatchObject({
    value: { issues: [part(4), part(3), part(5, 3), part(2)] },
  });
});

it("leaves out what is too long, and all that needs it", () => {
  const long = { issue: { number: 2, title: "", body: "word ".repeat(8000) }, needs: [] };
  expect(arrangeBacklog([long, part(3, 2), part(4, 3), part(5)], [])).toMatchObject({
    value: {
      issues: [part(5)],
      leftOut: [
        { part: 2, because: "it is too long to read" },
        { part: 3, because: "it needs #2, which is left out" },
        { part: 4, because: "it needs #3, which is left out" },
      ],
    },
  });
});

it.each([
  ["a cycle: #3 needs #4, which needs #3.", [part(2, 3), part(3, 4), part(4, 3)]],
  ["more than 100 open parts", Array.from({ length: 101 }, (_, i) => part(i + 1))],
  ["none of its parts can be worked on (#2: it needs #9", [part(2, 9)]],
])("refuses with the words %j", (words, parts) => {
  expect(arrangeBacklog(parts, [])).toEqual({ ok: false, error: expect.stringContaining(words) });
});
