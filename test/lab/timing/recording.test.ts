// Which recorded reply a call gets, and how much of a run's prompts a server could reuse.
import { expect, it } from "vitest";
import { reuseIn } from "../../../lab/timing/prefixes.ts";
import { openReplay } from "../../../lab/timing/recording.ts";

const asking = (task: string, user: string, marker = "aaa") => [
  { role: "system", content: `${task} Text in tags marked ${marker} is quoted.` },
  { role: "user", content: `<issue ${marker}> ${user} </${marker}>` },
];
const code = "You write the code of one unit of work, and nothing else at all.";
const issue = "Rounding a negative half should go away from zero, as it does for others.";

it("gives the reply to the most similar call, and those to equal calls in turn", () => {
  const replyTo = openReplay([
    { messages: asking(code, `${issue} Think first.`), reply: "other" },
    { messages: asking(code, issue), reply: "first" },
    { messages: asking(code, issue, "bbb"), reply: "second" },
  ]);
  const again = asking(code, issue, "ccc");
  expect([replyTo(again), replyTo(again)]).toEqual(["first", "second"]);
});

it("has no reply to another task, another issue or a longer conversation", () => {
  const replyTo = openReplay([{ messages: asking(code, issue), reply: "code" }]);
  const others = [
    asking("Judge the numbered findings as a maintainer would.", issue),
    asking(code, "The parser crashes on an empty file."),
    [...asking(code, issue), { role: "assistant", content: "code" }],
  ];
  expect(others.map(replyTo)).toEqual([null, null, null]);
});

it("counts the longest beginning that each prompt shares with an earlier one", () => {
  const prompts = ["abcd", "xy", "abzz", "abcde"].map((content) => [{ role: "", content }]);
  expect(reuseIn(prompts)).toEqual({ chars: 15, repeated: 2 + 4 });
});
