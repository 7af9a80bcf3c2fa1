// Which words of a comment are heard, and what they mean with and without a model.
import { expect, it } from "vitest";
import { wordsIn } from "../../../src/adapters/github/trigger/message.ts";
import { parseCommands } from "../../../src/core/command/parse.ts";
import { fallbackReadingOf, wishIn } from "../../../src/core/messages/model/fixed-rules.ts";
import { parseReading } from "../../../src/core/messages/prompts.ts";

it.each([
  "@acme-bot please rename it",
  "Could you rename it, @Acme-Bot?",
  "@acme-bot rename it",
  "@acme-bot\nrename it",
  "@acme-bot stop using var",
  "@acme-bot why not?",
  "@acme-bot merge it",
  "@acme-bot step back",
  "@acme-bot reject negative numbers",
  "@acme-bot choose a better name",
  "/quorum why did you do that?",
  "/quorum why not?",
  "/quorum rename it",
  "/quorum 请改名",
  "/quorum\nrename it",
  "/quorum stop using var",
  "/quorum step back",
  "/quorum check that 0 works",
  "/quorum run the linter too",
  "/quorum drop the flag",
  "/quorum help me understand this",
  "Hey /quorum, rename it",
  "Could you rename it, /quorum?",
  "/quorum rename n to count",
  "@acme-bot make this pass:\n```\n> f(1)\n```",
])("%j is no command, and is heard whole", (body) => {
  expect(parseCommands(body, "acme-bot")).toEqual([]);
  expect(wordsIn({ body, app: "acme-bot" })).toEqual({ text: body, isAddressed: true });
});

it.each([
  ["Never -0.\n/quorum approve\nNor NaN.", "Never -0.\nNor NaN."],
  ["/quorum approve\nNever -0.\n@bob can you review?", "Never -0."],
  ["A", "A"],
  ["/quorum choose B\nAnd never -0.", "And never -0."],
  ["> Delete it all\n\n@acme-bot is that right?<!-- hidden -->", "@acme-bot is that right?"],
])("hears in %j only %j", (body, text) =>
  expect(wordsIn({ body, app: "acme-bot" })?.text).toBe(text),
);

it.each([
  "Thanks!",
  "@acme-bot thanks 🎉",
  "/quorum thanks 🎉",
  "@bob can you rename it?",
  "> @acme-bot rename it",
  "Hi,\n/quorum stop\nThanks",
  "Looks good, go ahead\n/quorum approve",
  "/quorum fix rename it\nand test it",
])("hears nothing more in %j", (body) => expect(wordsIn({ body, app: "acme-bot" })).toBeNull());

it.each([
  ["looks good, go ahead", "approve"],
  ["LGTM", "approve"],
  ["@acme-bot please merge it", "merge"],
  ["@acme-bot try again", "retry"],
  ["/quorum try again", "retry"],
  ["don't go ahead", undefined],
  ["go ahead, but rename it", undefined],
])("takes %j for the wish %s", (text, wish) => expect(wishIn(text, true)).toBe(wish));

it.each([
  ["@acme-bot could you rename it?", true, false, true],
  ["@acme-bot why a loop?", true, true, false],
  ["Rename it.", false, true, true],
  ["Rename it.", false, false, false],
])(
  "without a model, %j (addressed %s, free %s) is passed on: %s",
  (text, isAddressed, isFree, is) => {
    expect("demand" in fallbackReadingOf({ text, on: 1, isAddressed }, "down", isFree)).toBe(is);
  },
);

it.each([
  ["nothing", {}],
  ["change: none\n**Reply:** Yes.\nReally.", { reply: "Yes.\nReally." }],
  ["choose: `1b`\nwish: approve.", { choice: "1b", wish: "approve" }],
  ["change: A.\nreword: B.", { demand: { of: "wording", says: "A. B." } }],
  ["approve", null],
  ["wish: approve\nwish: budget", { wish: "approve", otherWishes: ["budget"] }],
  ["wish: budget, stop", { wish: "stop", otherWishes: ["budget"] }],
  ["wish: deploy", null],
  ["kind: answer\nreply: Yes.", null],
])("reads the answer %j", (body, reading) => expect(parseReading(body)).toEqual(reading));
