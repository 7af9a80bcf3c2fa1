// Answers to decisions, as people type them.
import { expect, it } from "vitest";
import {
  answerText,
  changesNothing,
  isOnlyAnswers,
  readAnswers,
} from "../../../src/core/decisions/model.ts";
import { answersText } from "../../../src/core/decisions/report/understood.ts";
import { decision } from "../run/answers.ts";

const minute = decision("minute", { others: ["month", "metre"] });
const both = [minute, decision("even", { others: ["up"] })];

/** Each answer as `decision=answer`, or the refusal. */
function read(reply: string, decisions: Parameters<typeof readAnswers>[1] = both) {
  const got = readAnswers(reply, decisions);
  return got.ok ? got.value.map((one) => `${one.decision ?? ""}=${one.answer}`) : got.error;
}

it.each([
  "1b 2b",
  "1B, 2B.",
  "1b and 2b please",
  "1b; 2b",
  "1 b 2 b",
  "1: b\r\n2: b",
  "1. b\n2) b",
  "- 1b\n- 2b",
  "`1b` **2b**",
  "1(b) #2b",
  "1b 2b, thanks!",
  "1b 2b!",
  "1. b please\n2: b, thanks",
  "1b 2b\n\nOn Monday, Quorum wrote:\n> 1c",
  "1b 2b\n-- \nAnn, 1a Main Street",
  "> 1. minute\n1b\n> 2. even\n2b",
  "1B, 2 b",
  "#1 -> b, #2 => b",
  "1 → b; 2=b",
  "option b for 1, b for decision 2",
  "Decision 1: b. Decision 2: option B",
  "1 and 2: b",
  "1, 2: b",
  "1-2: b",
  "b for 1 and 2",
  "1b2b",
  "1b\n--\n2b",
  "1b,2b",
  "I'd go with 1b and 2b",
  "Let's do 1b + 2b 👍",
  "For 1, use b. For 2, b.",
  "Thanks! 1b, 2b, rest is fine",
  "1b and 2b, keep the rest as is",
  "１Ｂ、２：ｂ",
  "①b ②b",
  "~~1c~~ 1b 2b",
  "1b 2b 1b",
  "1. 1b\n2. 2b",
  "> 1. minute\n\nb\n\n> 2. even\n> - [ ] **2b:** up\n\nB please",
  "- [x] **1b:** month\n- [ ] **1c:** metre\n- [x] **2b:** up",
])("reads two options in %j", (reply) => {
  expect(read(reply)).toEqual(["minute=month", "even=up"]);
});

it.each([
  ["1c", ["minute=metre"]],
  ["1a 2b", ["even=up", "minute=minute"]],
  ["1: keep\n2b", ["even=up", "minute=minute"]],
  ["2: a list", ["even=a list"]],
  ["1: I want an error", ["minute=I want an error"]],
  ["1b 2: away from 0", ["minute=month", "even=away from 0"]],
  ["1: throw; say why; 2b", ["minute=throw; say why", "even=up"]],
  ["1: round up, 2b", ["minute=round up", "even=up"]],
  ["1b because cron does", ["minute=month", "=because cron does"]],
  ["1: b, because cron does", ["minute=month", "=because cron does"]],
  ["1m is a month", ["=1m is a month"]],
  ["1 a month", ["=1 a month"]],
  ["2.5 gives 3", ["=2.5 gives 3"]],
  ["Round up.\nAlso below zero.", ["=Round up.\nAlso below zero."]],
  ["keep 1, 2b", ["even=up", "minute=minute"]],
  ["1 is fine, but 2b", ["even=up", "minute=minute"]],
  ["keep 1 and 2: b", ["even=up", "minute=minute"]],
  ["1: 5, 2b", ["minute=5", "even=up"]],
  ["1: c++", ["minute=c++"]],
  ["1: ok, but throw on null", ["minute=ok, but throw on null"]],
  ["1b, and add a test", ["minute=month", "=add a test"]],
  ["1. 2b", ["even=up"]],
  ["keep 2 digits", ["=keep 2 digits"]],
  ["1: keep the sign", ["minute=keep the sign"]],
  ["1: a.length", ["minute=a.length"]],
  ["1: `null`", ["minute=`null`"]],
  ["1: 0", ["minute=0"]],
  ["1: -1", ["minute=-1"]],
  ["2: a 2d array", ["even=a 2d array"]],
  ["1: `size(1b)` throws", ["minute=`size(1b)` throws"]],
  ["１：全角（Ａ）", ["minute=全角（Ａ）"]],
  ["1 and 2: throw", ["minute=throw", "even=throw"]],
  ["decision 2 should throw", ["even=should throw"]],
  ["> 2. even\n\nRound down.", ["even=Round down."]],
  ["1: b but only in cron", ["minute=month", "=but only in cron"]],
])("reads %j as %j", (reply, answers) => {
  expect(read(reply)).toEqual(answers);
});

it.each([
  ["b", "a letter needs its number"],
  ["1b 3b", "there is no decision 3; the last is 2"],
  ["0b", "there is no decision 0"],
  ["2c", "decision 2 has no option c; its last is b"],
  ["1b 1c", "decision 1 is answered twice"],
  ["1a", "does that already"],
  ["Thanks!", "does that already"],
])("refuses all of %j: %s", (reply, why) => {
  expect(read(reply)).toEqual(expect.stringContaining(why));
});

it.each(["b", "(B)", "b."])("takes the bare letter %j for the only decision", (reply) => {
  expect(read(reply, [minute])).toEqual(["minute=month"]);
});

it("takes `a` once the first reading no longer holds, and no answer twice", () => {
  const overruled = [{ ...minute, answer: "month" }];
  expect(read("1a", overruled)).toEqual(["minute=minute"]);
  expect(read("1a", [{ ...minute, isOutdated: true }])).toEqual(["minute=minute"]);
  expect(read("1b", overruled)).toBe("the change does that already");
});

it("tells an agent the decision, its call, and the words of the option", () => {
  const got = readAnswers("1b", both);
  expect(got.ok && got.value.map(answerText).join()).toMatch(/minute\n.*f\(0\)\n.*month$/u);
});

it.each([
  "not 1b",
  "1b - too risky",
  "1b: I disagree",
  "1b, that would break callers, so keep it",
  "1: throw an error 2: return null",
  "1b?",
  "1b？",
  "1b or 1c",
  "1b/c",
  "1b, c",
  "1bc",
  "1: b or c",
  "1: not b",
  "maybe 1b",
  "1b is wrong",
  "1b: no",
  "1b 👎",
  "don't do 1b",
  "anything but 1b",
  "1b if it is cheap",
  "1b, unless it is slow",
  "1b, I don't want that",
  "What does 1b mean?",
  "1: no",
  "2",
  "1b, 2",
  "2b, not 1",
  "1: like 1b, but throw",
  "1: why?",
  "the second option",
  "all b",
  "> - [ ] **1b:** month\n\nyes",
  "> - [ ] **1b:** month\n\nagreed",
  "> - [ ] **1b:** month\n\nthis one",
  "1: throw, 2: round down",
  "1b - what would that cost?",
])("asks what %j means, and changes nothing", (reply) => {
  expect(read(reply)).toEqual(expect.stringContaining("Which do you mean?"));
  expect(isOnlyAnswers(reply)).toBe(false);
});

it.each(["undo 1", "I take back 1b", "revert decision 1, please", "back to 1a"])(
  "takes an answer back with %j",
  (reply) => {
    expect(read(reply, [{ ...minute, answer: "month" }])).toEqual(["minute=minute"]);
    expect(isOnlyAnswers(reply)).toBe(true);
  },
);

it("keeps the answer that stands, and takes back no other", () => {
  const overruled = [{ ...minute, answer: "month" }];
  expect(read("keep 1", overruled)).toBe(changesNothing);
  expect(read("undo 1c", overruled)).toBe("there is no answer 1c to take back");
});

it("says back each answer with its number", () => {
  const got = readAnswers("c for 1\n2: Round down\nAdd a test!", both);
  expect(got.ok && answersText(got.value, both)).toBe(
    "**1c** metre. **2** Round down. Also, in your words: Add a test!",
  );
});

it("lists many answers in their order, and those that are kept by number", () => {
  const all = Array.from({ length: 15 }, (_, i) => decision(`d${i}`, { others: ["up"] }));
  const kept = "5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15.";
  const got = readAnswers(`4b 1b 2b\n3: Down\nKeep: ${kept}`, all);
  expect(got.ok && answersText(got.value, all)).toBe(
    `15 answers.\n- **1b** up.\n- **2b** up.\n- **3** Down.\n- **4b** up.\n- Confirmed: ${kept}`,
  );
});
