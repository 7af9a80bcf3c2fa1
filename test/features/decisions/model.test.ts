// Answers to decisions, as people type them.
import { expect, it } from "vitest";
import { answerText, readAnswers } from "../../../src/features/decisions/model.ts";
import { decision } from "../../core/run/answers.ts";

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
])("reads two options in %j", (reply) => {
  expect(read(reply)).toEqual(["minute=month", "even=up"]);
});

it.each([
  ["1c", ["minute=metre"]],
  ["1a 2b", ["even=up"]],
  ["1: keep\n2b", ["even=up"]],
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
