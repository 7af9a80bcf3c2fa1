// The result of a vote in the terminal.
import { expect, it } from "vitest";
import { undecided, type VoteResult } from "../../../src/features/vote/model/result.ts";
import { voteText } from "../../../src/features/vote/report/terminal.ts";

const page = (cell: string) => `"<html><body><table class='prices'>${cell}</table></body></html>"`;
const given = (text: string, isWrong = false) => ({ text, isWrong });

const setup = ["const cart = new Cart();", "cart.add(1);"];

const result: VoteResult = {
  ...undecided(""),
  verdict: "elected",
  winner: "b",
  because: null,
  candidates: [
    {
      name: "a",
      standing: "refused",
      reasons: ["pad('a  b') is wrong", "second fault"],
      flags: [],
    },
    { name: "gone", standing: "left out", reasons: ["it changes no code"], flags: [] },
    { name: "b", standing: "winner", reasons: [], flags: [] },
  ],
  rows: [
    { setup: [], call: 'pad("a")', today: '"a"', results: [given('"a "'), null, given('"a  "')] },
    {
      setup,
      call: "render(cart)",
      today: page("<td>"),
      results: [given(page("<td>"), true), null, given(page("<th>"))],
    },
    { setup, call: "cart.size", today: "0", results: [null, null, given("1")] },
  ],
  offer: { on: "b", repairs: [], testsOf: ["a"], diff: "", branch: "x", repository: "/tmp/a b" },
};

it("shows where long results differ, keeps their spaces, and gives one fault of a loser", () => {
  expect(voteText(result)).toMatchInlineSnapshot(`
    "                  today                             a           b
    pad("a")          "a"                               "a "        "a  "
    [1] render(cart)  …ices'><td></table></body></htm…  ✗ as today  …ices'><th></table></body></htm…
    [2] cart.size     0                                 ?           1

    [1] const cart = new Cart();
        cart.add(1);
        render(cart)
          today, a: "<html><body><table class='prices'><td></table></body></html>"
          b: "<html><body><table class='prices'><th></table></body></html>"
    [2] (after the set-up of [1])
        cart.size

    a is refused:
      pad('a  b') is wrong
    gone is left out:
      it changes no code
    b wins.

    A branch has b with the tests of a:
      git fetch '/tmp/a b' x:x

    Winner: b"
  `);
});
