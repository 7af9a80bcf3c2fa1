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

it("shows where long results differ, keeps their spaces", () => {
  expect(voteText(result)).toMatchInlineSnapshot(`
    "[1] const cart = new Cart();
        cart.add(1);
        render(cart)
          today, a: "<html><body><table class='prices'><td></table></body></html>"
          b: "<html><body><table class='prices'><th></table></body></html>"
    [2] (after the set-up of [1])
        cart.size

                      today                             a           b
    pad("a")          "a"                               "a "        "a  "
    [1] render(cart)  …ices'><td></table></body></htm…  ✗ as today  …ices'><th></table></body></htm…
    [2] cart.size     0                                 ?           1

    a is refused:
      pad('a  b') is wrong
      second fault
    gone is left out:
      it changes no code
    b wins.

    A branch has b with the tests of a:
      git fetch '/tmp/a b' x:x

    Winner: b"
  `);
});

it("names the evidence, and tells long calls apart", () => {
  const call = (text: string) => `new Parser({ trim: true, strict: false }).parse("${text}").rows`;
  const results = [given("1"), given("1")];
  const text = voteText({
    ...result,
    offer: null,
    evidence: { tests: 12, isJudged: true },
    candidates: [
      { name: "a", standing: "equal", reasons: [], flags: [], lines: 9 },
      { name: "b", standing: "winner", reasons: [], flags: [], lines: 1 },
    ],
    rows: ["x,y", ""].map((input) => ({ setup: [], call: call(input), today: "0", results })),
  });
  expect(text).toMatch(/\n\[1\] ….*parse\("x,y"\)\.rows +0 +1 +1\n\[2\] ….*parse\(""\)/u);
  expect(text).toContain("b (1 line) wins.");
  expect(text).toContain("12 existing tests passed on the best candidate. A model examined");
});

it("heads the columns with file names where whole paths do not fit", () => {
  const folder = "/home/somebody/projects/attempts/of/today/";
  const candidates = result.candidates.map((one) => ({ ...one, name: folder + one.name }));
  expect(voteText({ ...result, candidates })).toMatch(/^ +today +a +b$/mu);
});

it("says when no row puts a candidate behind the winner", () => {
  const shared = { reasons: ["Empty carts crash."], flags: [] };
  const candidates = [
    { ...shared, name: "a", standing: "behind" },
    { ...shared, name: "b", standing: "winner" },
    { ...shared, name: "c", standing: "behind" },
  ] as const;
  const rows = [{ setup, call: "f()", today: "0", results: [given("1"), given("1"), given("2")] }];
  expect(voteText({ ...result, candidates, rows })).toContain(
    "a gives the same results as the winner in the table.\n" +
      "b wins, but:\n  Empty carts crash.\nc is not chosen:\n  Empty carts crash.",
  );
});

it("labels a call of several lines with its last statement", () => {
  const call = "rows = []\ntable(\n    rows, 2,\n)";
  const rows = [{ setup: [], call, today: "0", results: [given("1"), null, given("2")] }];
  expect(voteText({ ...result, rows })).toContain("[1] table( rows, 2, )  0");
});
