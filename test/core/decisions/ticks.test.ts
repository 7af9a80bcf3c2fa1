// What a history of ticks means.
import { expect, it } from "vitest";
import { withFinal } from "../../../src/core/pull-request/state.ts";
import type { ListedDecision } from "../../../src/core/decisions/model.ts";
import { boxesIn, boxName, boxOf, showsBoxes } from "../../../src/core/decisions/run/boxes.ts";
import { readTicks, seriesIn } from "../../../src/core/decisions/run/ticks.ts";
import { decision } from "../run/answers.ts";
import { single } from "./facts.ts";

const minute = decision("minute", { others: ["month", "metre"] });
const ann = { id: 1, login: "ann" };
const boxes = (ticked: string) =>
  Object.fromEntries(["b", "c"].map((one) => [boxName(minute, 0, one), ticked.includes(one)]));

/** @param versions the ticked letters after each edit, a minute apart. `!` marks a stranger's. */
function meaningOf(versions: readonly string[], since: Partial<ListedDecision> = {}, shown = {}) {
  const edits = versions.map((one, i) => ({
    by: one.includes("!") ? null : ann,
    at: i * 60_000,
    before: boxes(versions[i - 1] ?? ""),
    after: boxes(one),
  }));
  const last = seriesIn(edits, 30_000).at(-1);
  const read = last && readTicks(last, [{ ...minute, ...shown }], [{ ...minute, ...since }]);
  return read?.questions[0] ?? read?.text ?? "";
}

it.each([
  ["a later tick replaces an answer", ["b", "bc"], { answer: "month" }, "1c"],
  ["unticking takes an answer back", ["b", ""], { answer: "month" }, "1a"],
  ["unticking a replaced answer is tidying", ["b", "bc", "c"], { answer: "metre" }, ""],
  ["so is unticking a stranger's box", ["b!", ""], {}, ""],
  ["a stranger takes nothing back", ["b", "!"], { answer: "month" }, ""],
  ["a stranger's tick does not remain as the answer", ["b!", "bc", "b"], { answer: "metre" }, "1a"],
  ["a tick yields to a later command", ["b"], { answer: "metre", answeredAt: 1000 }, ""],
])("%s", (_, versions, since, text) => {
  expect(meaningOf(versions, since)).toBe(text);
});

it("goes back to the own words that the description shows", () => {
  expect(meaningOf(["b", ""], { answer: "month" }, { answer: "mile" })).toBe("1: mile");
});

it("chooses nothing by a box whose option has changed", () => {
  expect(meaningOf(["b"], { others: ["mile"] })).toContain("**1b** belongs to no current decision");
});

it("shows an answer in progress as ticked, and reads no quoted box", () => {
  const [b, c] = ["b", "c"].map((one) => `   - ${boxOf({ ...minute, pending: "metre" }, 0, one)}`);
  expect(boxesIn(`${b}\r\n${c}\r\n> ${b?.replace("[ ]", "[x]")}`)).toEqual(boxes("c"));
});

it("shows boxes only where ticks reach Quorum", () => {
  const run = single();
  const heard = { ...run, started: { ...run.started, hearsTicks: true } } as const;
  const all = [
    showsBoxes(run),
    showsBoxes(heard, 0),
    showsBoxes(withFinal(heard, { isOfOnlyUnit: false }), 0),
  ];
  expect(all).toEqual([false, true, false]);
});
