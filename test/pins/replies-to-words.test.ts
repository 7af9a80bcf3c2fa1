// What Quorum replies to a maintainer's own words and reviews.
import { expect, it } from "vitest";
import type { Run } from "../../src/core/run/state.ts";
import {
  heldReply,
  messageProblem,
  messageReply,
  resultTexts,
} from "../../src/core/messages/report.ts";
import type { Message } from "../../src/core/messages/run/state.ts";
import { flagsText, type Remark } from "../../src/core/review-comments/prompts.ts";
import { remarkReply } from "../../src/core/review-comments/report.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { commit, maintainer, opened, planOf, plus } from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const working = opened(planOf(unit("u1")));
const planned: Run = { ...working, phase: { kind: "approval" } };
const stopped = plus(working, { kind: "stopped", at: 0, by: maintainer });
const words = { text: "Shout", on: 7, isAddressed: true };
const demand = { of: "code", says: "Write it in capitals." } as const;

const reply = (run: Run, more: Partial<Message>) =>
  messageReply(run, { ...words, key: "k", by: maintainer, ...more }, "read");

const pushedFor = (more: Partial<Remark>, notes = {}) =>
  remarkReply(
    working,
    { key: "k", by: "ann", text: "Shout", ...more },
    { kind: "pushed", head: commit("a"), paths: ["a.js"], notes: { k: "Done.", ...notes } },
  );

it("keeps the replies to words and reviews", async () => {
  const texts = titled({
    "a demand before the approval": reply(planned, { reading: { demand }, route: "solvers" }),
    "a demand for a new plan": reply(planned, { reading: { demand }, route: "plan" }),
    "an edit of the issue": reply(working, { reading: { demand }, source: "issueEdit" }),
    "a wish to approve": reply(planned, { reading: { wish: "approve" } }),
    "a wish to merge": reply(working, { reading: { wish: "merge" } }),
    "unread, and passed on": reply(working, {
      reading: { failure: "it is down", demand: { of: "code", says: "" } },
    }),
    "unread, and left out": reply(working, { reading: { failure: "it is down" } }),
    "words for a stopped run": heldReply(stopped),
    "too many words": messageProblem(working, { ...words, text: "a".repeat(8001) }),
    "a stop": resultTexts.stopped,
    "a confirmation": resultTexts.kept,
    "a commit for a request": pushedFor({ summary: demand.says }),
    "a commit for an answer": pushedFor({ answers: [{ decision: "Lower.", answer: "Upper." }] }),
    "a commit for a review that decides": pushedFor({}, { "answer of k to Lower.": "Upper." }),
    "a red flag for the corrector": flagsText([{ flags: ["build-file"], warned: [] }]),
  });
  await expect(texts).toMatchFileSnapshot("replies-to-words.txt");
});
