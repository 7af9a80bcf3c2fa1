// Reading in turns makes what reading at once makes, and reads each text once.
import { expect, it } from "vitest";
import type { Skim, Syntax } from "../../../src/core/patch/syntax-port.ts";
import { parseInSlices, withoutPauses } from "../../../src/engine/tree/indexes.ts";
import type { Language } from "../../../src/languages/table.ts";

const texts = ["one", "two", "three", "four", "one"];

function counting(givesUp = false): { readonly syntax: Syntax; readonly read: string[] } {
  const read: string[] = [];
  const skim = (_: Language, text: string): Skim | null => {
    read.push(text);
    const symbol = { name: text, kind: "function", start: 0, end: 1 } as const;
    return givesUp ? null : { symbols: [{ ...symbol, exported: true, signature: text }], uses: [] };
  };
  const syntax = { languageOf: () => null, parse: () => null, skim, names: () => null };
  return { syntax, read };
}

const named = (syntax: Syntax): readonly string[] =>
  texts.map((text) => syntax.skim("c", text)?.symbols[0]?.name ?? "-");

it("makes the same, text by text, where others wait all the time", async () => {
  const { syntax, read } = counting();
  let passed = 0;
  const counted = { due: () => true, pass: async (): Promise<void> => void (passed += 1) };
  expect(await parseInSlices(syntax, counted, named)).toEqual(texts);
  expect([passed, read]).toEqual([3, texts.slice(0, 4)]);
});

const busy = { due: () => true, pass: () => Promise.resolve() };

it("does not start again for each text", async () => {
  let calls = 0;
  await parseInSlices(counting().syntax, busy, (all) => [(calls += 1), named(all)]);
  expect(calls).toBe(2);
});

it("does not count a text that was asked for only because of a pause", async () => {
  const make = (all: Syntax) => [
    all.skim("c", "one"),
    all.skim("c", "two") ?? all.skim("c", "six"),
    all.skim("c", "ten"),
  ];
  const made = await parseInSlices(counting().syntax, busy, make, 9);
  expect(made.map((one) => one?.symbols[0]?.name)).toEqual(["one", "two", "ten"]);
});

it("tells languages apart", async () => {
  const { syntax, read } = counting();
  await parseInSlices(syntax, withoutPauses, (all) => [all.skim("c", "a"), all.skim("cpp", "a")]);
  expect(read).toEqual(["a", "a"]);
});

it("reads no more than its limit, a text that is given up counting as a long one", async () => {
  expect(await parseInSlices(counting().syntax, withoutPauses, named, 8)).toEqual([
    "one",
    "two",
    "-",
    "-",
    "one",
  ]);
  const { syntax, read } = counting(true);
  await parseInSlices(syntax, withoutPauses, named, 1_500_000);
  expect(read).toEqual(["one", "two"]);
});
