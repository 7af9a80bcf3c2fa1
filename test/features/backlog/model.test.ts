// Which task lists are backlogs, and the order of their issues.
import { expect, it } from "vitest";
import {
  arrangeBacklog,
  byTitles,
  openTasksIn,
  statedNeeds,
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

const isHere = (repository: string): boolean => repository === "a/b";

it.each([
  ["Do it.\n\nDepends on #3", [3]],
  ["Blocked by #3, #4 and #5.", [3, 4, 5]],
  ["**Requires:** #3 (the parser), #4", [3, 4]],
  ["Add filters (after #3)", [3]],
  ["Add it. This issue also depends on issue #3, whose parser it uses.", [3]],
  ["- Must be done after #3\n- #4 is related", [3]],
  ["### Dependencies\n\n- [ ] #3 Parser\n- [ ] #4\n\nSee #5", [3, 4]],
  ["Blocked by https://github.com/a/b/issues/3, c/d#4", [3]],
  ["Needs [the parser](https://github.com/a/b/issues/3)", [3]],
  ["#2 depends on #3", [3]],
  ["Blocked by #3 and #4.\n\nNo longer blocked by #3.", [4]],
  ["It does not depend on #3.", []],
  ["#5 depends on #3", []],
  ["It broke after #3. Related to #4. Blocks #5.", []],
  ["Requires Node 20, see #3", []],
  ["> Depends on #3\n\n```\nDepends on #4\n```\n<!-- Depends on #5 -->", []],
  ["Depends on #2", []],
])("reads %j in #2 as the needs %j", (text, needs) => {
  expect(statedNeeds(2, { own: [text], parent: "" }, isHere)).toEqual(needs);
});

it.each([
  ["- [ ] #2 (depends on #3)\n- [ ] #3 (after #4)", [3]],
  ["- [ ] #2 Filters - blocked by #3", [3]],
  ["Depends on #9.\n\n#2 requires #3.\n#21 requires #4.", [3]],
])("reads %j in the parent of #2 as the needs %j", (parent, needs) => {
  expect(statedNeeds(2, { own: [], parent }, isHere)).toEqual(needs);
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
