// The text form of contracts: what is read, what is printed, and how mistakes are named.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { rangesOf, type InputDomain } from "../../../src/features/contracts/model/contract.ts";
import {
  contractText,
  readContract,
} from "../../../src/features/contracts/model/parse-and-write.ts";
import { contractInstructions } from "../../../src/features/contracts/prompts.ts";

const start = "function: src/a.ts#f\n";
const clean = `${start}input s: string 0..5 of "a-z"
input n: integer -1..3
requires: s !== 'a'
ensures: result <= n`;

function printed(text: string): string {
  const read = readContract(text);
  return read.ok ? contractText(read.value) : read.error;
}

it.each([
  ["CRLF and a byte order mark", `\uFEFF${clean.replaceAll("\n", "\r\n")}\r\n`],
  ["smart quotes", clean.replace('"a-z"', "“a-z”").replace("'a'", "‘a’")],
  ["typographic signs", clean.replace("<= ", "≤\u00a0").replace("-1..3", "−1…3")],
  ["a code fence", `\`\`\`contract\n${clean}\n\`\`\``],
  ["a quotation", clean.replace(/^/gmu, "> ")],
  ["a list with code spans", clean.replace(/^(\w+): (.*)/gmu, "$1: `$2`").replace(/^/gmu, "- ")],
  ["indentation", clean.replaceAll("\n", "\n  ")],
  ["capitals and other names", clean.replace("ensures", "Ensure").replace("integer", "int")],
  ["a path with ./ and a colon", clean.replace("src/a.ts#f", "./src/a.ts:f")],
  ["inputs on one line", clean.replace("input s", "inputs: s").replace("\ninput n", ", n")],
  ["a block", clean.replace("input s", "inputs:\n  s").replace("input n", "  n")],
  ["a continued line", clean.replace("result <=", "result\n  <=")],
  ["a list of conditions", clean.replace("ensures: ", "ensures:\n  - ")],
  ["a comment", `# Why\n${clean}`],
])("reads the same contract with %s", (_, text) => expect(printed(text)).toBe(clean));

it("keeps typographic characters in quoted text, and the indentation of a setup", () => {
  const text = `${start}setup:\n  def g(x):\n    input: int = x\ninput s: boolean\nensures: "“…”" in s`;
  expect(printed(text)).toBe(text);
  expect(readContract(text)).toMatchObject({ value: { setup: "def g(x):\n  input: int = x" } });
});

it.each([
  ["integer", "integer -1000000..1000000"],
  ["float 0..", "number 0..1000000"],
  ["number[-0.5..1e3]", "number -0.5..1000"],
  ["string 3", "string 3..3"],
  ["array of bool", "list 0..10 of boolean"],
  ["'a' | 1 | None", 'one of "a" | 1 | null'],
  ['{ a: one of 1, 2, "b-c"?: true }', '{ a: one of 1 | 2, "b-c": optional one of true }'],
])("writes out %s", (type, full) =>
  expect(printed(`${start}input x: ${type}\nensures: true`)).toContain(`input x: ${full}\n`),
);

it.each([
  ["input x: integer\nensures: true", "names no function"],
  ["function: f", "Line 1: `f` is not a file and a function"],
  ["function: ../a.ts#f", "is not a file and a function"],
  [`${start}${start}`, "Line 2: a contract has only one `function:`"],
  [`${start}ensures: true`, "has no input"],
  [`${start}input x: boolean`, "demands nothing"],
  [`${start}ensurse: true`, "Line 2: `ensurse: true` is not a line of a contract. Start it with"],
  [`${start}input x integer`, "Write `input NAME: TYPE`"],
  [`${start}input x: integr`, "Line 2: expected a type such as `integer`, but found `integr`"],
  [`${start}input x: integer 5..1`, "the range 5..1 is empty"],
  [`${start}input x: integer 1-5`, "expected a range such as `1..5`"],
  [`${start}input x: integer 0..1.5`, "needs whole numbers"],
  [`${start}input x: list 0..5000 of boolean`, "is not within 0..1000"],
  [`${start}input x: list 3`, "expected `of`"],
  [`${start}input x: string of "z-a"`, "runs backwards"],
  [`${start}input x: string of "\\d"`, "is not an escape"],
  [`${start}input x: string of "a`, "is not closed"],
  [`${start}input x: { a: boolean`, "expected `}`, but nothing follows"],
  [`${start}input x: ${"(".repeat(999)}`, "nested 6 deep"],
  [`${start}input result: boolean`, "the name `result` is taken"],
  [`${start}input x: boolean\ninput x: boolean`, "Line 3: the name `x` is taken"],
  [`${start}input x: boolean\nthrows: RangeError`, "`RangeError` is not a condition"],
  ["x".repeat(5000), "at most 4000 characters"],
])("names the mistake %#", (text, message) => expect(printed(text)).toContain(message));

it("takes a hyphen that makes no range for itself", () => {
  const ranges = rangesOf("a-cb-/-").map(({ min, max }) => String.fromCodePoint(min, max));
  expect(ranges).toEqual(["ac", "bb", "--", "//", "--"]);
});

it("gives an example in its instructions that it reads as it is", () => {
  const example = contractInstructions.split("\n").slice(1, 8).join("\n");
  expect(printed(example)).toBe(example);
});

const range = fc.tuple(fc.nat(9), fc.nat(9)).map(([min, more]) => ({ min, max: min + more }));
const text = fc.string({ unit: "binary", maxLength: 4 });
const { domain } = fc.letrec<{ domain: InputDomain }>((tie) => ({
  domain: fc.oneof(
    { maxDepth: 3 },
    range.map((ends): InputDomain => ({ kind: "integer", ...ends })),
    fc.double({ min: 1e-300, max: 1e300, noNaN: true }).map((max): InputDomain => {
      return { kind: "number", min: -max, max };
    }),
    fc.tuple(range, text).map(([ends, more]): InputDomain => {
      return { kind: "string", ...ends, alphabet: `a-z"\\${more.replaceAll("-", "")}` };
    }),
    fc
      .array(fc.oneof(text, fc.integer(), fc.boolean(), fc.constant(null)), { minLength: 1 })
      .map((of): InputDomain => ({ kind: "choice", of })),
    fc
      .tuple(range, tie("domain"))
      .map(([ends, of]): InputDomain => ({ kind: "list", ...ends, of })),
    fc.tuple(text, tie("domain"), tie("domain")).map(([name, first, of]): InputDomain => {
      const second = { name: `b${name}`, domain: { kind: "optional", of } } as const;
      return { kind: "record", fields: [{ name: "a", domain: first }, second] };
    }),
  ),
}));

it("reads back what it prints", async () => {
  const read = readContract(clean);
  await fc.assert(
    fc.property(domain, (one) => {
      if (!read.ok) throw new Error(read.error);
      const contract = { ...read.value, inputs: [{ name: "x", domain: one }] };
      expect(readContract(contractText(contract))).toEqual({ ok: true, value: contract });
    }),
  );
});
