// Look-ups are read from untidy replies, stay within their size and say how to continue.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { lookUp, readRequests, requestForm } from "../../../src/core/context/requests.ts";
import { repository } from "./repository.ts";
import { files, rows, shop, total } from "./shop.ts";

describe("readRequests", () => {
  it.each([
    ["```\r\nREAD a.js\r\nREAD a.js\r\n```", ["READ a.js"]],
    ["- `READ a.js#f` to see it\n2. **LIST** `src`", ["READ a.js#f", "LIST src"]],
    ["SYMBOL: f (its uses)\nLIST", ["SYMBOL f", "LIST ."]],
    ["FIND `a * b` IN `src`\nFIND if (a)", ["FIND a * b IN src", "FIND if (a)"]],
    ["README.md\nRead this.\nI will READ a.js\nFIND\nREAD = 1", []],
  ])("reads %j", (reply, expected) => {
    expect(readRequests(reply)).toEqual(expected);
  });

  it("takes eight at most, and is explained briefly", () => {
    expect(readRequests(rows(20, (i) => `READ ${i}.js`))).toHaveLength(8);
    expect(requestForm.length).toBeLessThan(270);
  });
});

describe("lookUp", () => {
  const cases = [
    ["READ src/cart.js#total", `--- src/cart.js 5-7\n${total}`],
    ["READ ./src/cart.js:5-7", `--- src/cart.js 5-7\n${total}`],
    ["READ src/cart.js 50-60", "has only 8 lines"],
    ["READ src/cart.js#sum", "has no symbol sum.\nOutline"],
    ["READ README.md#install", "## Install\nRun npm."],
    ["READ src/long.js", "step1 4-6"],
    ["READ src/tax.py#tax", "    return 2"],
    ["READ notes.ipynb", "[… line shortened by 2806 characters]"],
    ["READ lib/cart.js", "Nearest: src/cart.js"],
    ["READ ../a", "does not exist"],
    ["SYMBOL roundCents", "}\nUses of roundCents:\nsrc/cart.js\n2: roundCents,\n6: return"],
    ["SYMBOL Cart.total", `${total}\nUses`],
    ["SYMBOL round", "No definition of round was found.\nUses of round:\nnone"],
    ["FIND needle", "xxneedle"],
    ['FIND "total" IN src', "5: total(prices)"],
    ["FIND a.*b", "No matches"],
    ["LIST .", "src/\ntest/\nREADME.md"],
  ] as const;

  it.each(cases)("answers %s", (request, expected) => {
    expect(lookUp([request], shop, 2000)).toContain(expected);
  });

  it("finds source before tests before the rest, and text that holds IN", () => {
    expect(lookUp(["FIND total"], shop, 2000)).toMatch(/src\/cart.*test\/cart.*README/s);
    expect(lookUp(["FIND a IN b"], repository({ "q.sql": "a IN b" }), 99)).toContain("1: a IN b");
  });

  it("gives the room that small results leave to large ones", () => {
    const text = lookUp(["READ src/long.js 1-600", "READ src/cart.js"], shop, 3000);
    expect(text).toContain(total);
    expect(text.length).toBeGreaterThan(2950);
  });

  it.each([
    ["READ src/long.js 1-600", /^ {2}return/gm],
    ["FIND return IN src/long.js", /^\d+: /gm],
    ["LIST many", /^\d+\.txt/gm],
  ])("continues %s to its end, nothing twice", (first, row) => {
    const many = Array.from({ length: 200 }, (_, i) => [`many/${i}.txt`, ""]);
    const sources = repository({ ...files, ...Object.fromEntries(many) });
    const count = (request: string | undefined): number => {
      if (request === undefined) return 0;
      const text = lookUp(readRequests(request), sources, 900);
      return (text.match(row)?.length ?? 0) + count(/: (.*)\]$/.exec(text)?.[1]);
    };
    expect(count(first)).toBe(200);
  });

  it("never exceeds its size", async () => {
    const odd = fc.tuple(fc.constantFrom("READ ", "FIND ", "LIST ", "SYMBOL "), fc.string());
    const request = fc.oneof(
      fc.constantFrom(...cases.map(([one]) => one)),
      odd.map((parts) => parts.join("")),
    );
    await fc.assert(
      fc.property(fc.array(request, { maxLength: 8 }), fc.nat(3000), (requests, charsMax) => {
        expect(lookUp(requests, shop, charsMax).length).toBeLessThanOrEqual(charsMax);
      }),
    );
  });
});
