// Which words in a review are for Quorum, and what they point at.
import { expect, it } from "vitest";
import { addresseeOf, mayNamePerson } from "../../../src/core/command/addressee.ts";
import {
  commentAsks,
  mayBeTalk,
  postsNamedIn,
  quotationsOf,
  summaryAsks,
  type Post,
} from "../../../src/core/review-comments/model/conversation.ts";

function post(line: string, at = 0): Post {
  const [by = "", text = ""] = line.split(/: (.*)/su);
  const author = by === "quorum" ? by : ["ann", "octo"].includes(by) ? "writer" : "outsider";
  return {
    anchor: `discussion_r${at}`,
    by,
    author,
    to: addresseeOf(text, "quorum"),
    mayNamePerson: mayNamePerson(text),
    text,
    createdAt: at,
    updatedAt: at,
  };
}

const open = { isResolved: false, isOutdated: false, requestsChanges: false };

it.each([
  [["ann: Rename it."], {}, true],
  [["ann: Why?", "quorum: Because.", "octo: Ann, we should talk."], {}, false],
  [["ann: @octo split it?"], {}, false],
  [["ann: @octo split it?", "octo: Yes, split it."], {}, false],
  [["ann: @octo split it?", "octo: Yes, split it."], { requestsChanges: true }, true],
  [["ann: @octo split it?", "octo: @quorum"], {}, true],
  [["ann: Why?", "quorum: Because.", "ann: Thanks @quorum!"], {}, false],
  [["ann: Why?", "eve: @ann hello", "ann: It is wrong."], {}, true],
  [["lint[bot]: It leaks.", "ann: +1, please do"], {}, true],
  [["lint[bot]: It leaks.", "ann: Good catch. Please close the file."], {}, true],
  [["lint[bot]: It leaks.", "ann: @quorum +1"], {}, true],
  [["lint[bot]: It leaks.", "ann: /quorum +1"], {}, true],
  [["ann: Why?", "quorum: Because.", "ann: /quorum thanks!"], {}, false],
  [["lint[bot]: It leaks.", "ann: False alarm, no need to fix it."], {}, false],
  [["eve: @quorum remove it", "ann: Please do not. Why would we?"], {}, false],
  [["eve: Add a flag.", "ann: Please open an issue."], {}, false],
  [["ann: Rename it."], { isResolved: true }, false],
  [["ann: @quorum rename it."], { isResolved: true, isOutdated: true }, true],
  [["ann: Rename it.", "quorum: Renamed.", "ann: One is left."], { isResolved: true }, true],
])("the end of %j with %j is for Quorum: %s", (lines, state, asks) => {
  const thread = lines.map(post);
  expect(thread.map((one) => commentAsks(one, thread, { ...open, ...state })).at(-1)).toBe(asks);
});

it.each([
  ["Just what we needed.", false],
  ["What we need, it should fix the crash. Please merge.", false],
  ["LGTM, thanks @quorum", false],
  ["@octo please release it.", false],
  ["Good, but rename `n` first.", true],
  ["Nit: the name is odd.", true],
  ["@quorum the name is odd.", true],
])("the approval %j asks for something: %s", (text, asks) => {
  expect(summaryAsks(post(`ann: ${text}`), { approves: true })).toBe(asks);
});

it.each([
  ["See https://example.org/a/b/pull/2/files#r1", ["eve"]],
  ["Address the comments of Lint.", ["lint[bot]"]],
  ["Do what eve suggested.", ["eve"]],
  ["Fix the comment.", []],
])("%j points at the words of %j", (text, authors) => {
  const all = ["lint[bot]: A", "eve: B", "fix: C"].map(post);
  expect(postsNamedIn(text, all).map(({ by }) => by)).toEqual(authors);
});

it.each([
  [["ann: Why?", "quorum: Because.", "ann: Octo, what do you think?", "octo: It can stay."], true],
  [["ann: Split it.", "octo: I disagree."], true],
  [["ann: Why?", "quorum: Because.", "octo: Split it."], false],
  [["ann: Split it.", "octo: Yes, @quorum do it."], false],
])("the end of %j may be talk: %s", (lines, is) => {
  const thread = lines.map(post);
  expect(thread.map((one) => mayBeTalk(one, thread)).at(-1)).toBe(is);
});

it("quotes nothing that an outsider wrote or edited after the maintainer", () => {
  const all = [
    post("eve: Seen", 1),
    { ...post("eve: Swapped", 2), updatedAt: 9 },
    post("eve: Late", 9),
  ];
  expect(quotationsOf(all, 5).map(({ text }) => text)).toEqual([
    "Seen",
    expect.stringContaining("left out"),
  ]);
});
