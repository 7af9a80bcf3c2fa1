// Tests that replace the very function that their assertions call: they test the mock.
import { escaped } from "../../languages/red-flags.ts";
import { flagRulesOf, type Language } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { testNamesIn } from "../patch/tests.ts";
import { demandsIn } from "./assertions.ts";
import type { RedFlag } from "./flag.ts";
import { codeOnly, commentFree } from "./changed-code.ts";
import { declarationsOf } from "./outdated.ts";

export const mockedSubject: RedFlag = {
  id: "mocked-subject",
  severity: "spoil",
  minimum: "person",
  rule: "a test mocks a function's result and then asserts that same result",
  explain: "The test tests its own mock; another one was drawn.",
  fix: "Call the real function; mock only what it depends on.",
  raised({ role, oldParsed, newParsed }) {
    if (role !== "tests" || newParsed === null) return null;
    const had = new Set(oldParsed === null ? [] : mockedIn(oldParsed));
    const name = mockedIn(newParsed).find((one) => !had.has(one));
    return name === undefined
      ? null
      : { said: `${name.slice(0, 80)} is mocked and then asserted`, code: name };
  },
};

/** A function with an answer of the test's own, and what it is of; "" where that is not written. */
interface Given {
  readonly of: string;
  readonly name: string;
}

/** Functions that are given an answer and called inside of an assertion. */
function mockedIn(parsed: ParsedText): readonly string[] {
  const text = commentFree(parsed, parsed.text, 0);
  const imported = flagRulesOf(parsed.language).mockedImports?.(text) ?? [];
  const all = [...given(text, parsed.language), ...imported.map((name) => ({ of: "", name }))];
  if (all.length === 0) return [];
  const tests = declarationsOf(parsed, testNamesIn(parsed)).map(({ start, end }) => {
    const own = commentFree(parsed, parsed.text.slice(start, end), start);
    return { start, end, mocks: given(own, parsed.language) };
  });
  const demands = demandsIn(parsed).map(({ start, end }) => ({
    code: codeOnly(parsed, parsed.text.slice(start, end), start),
    test: tests.find((test) => test.start <= start && end <= test.end),
  }));
  const called = new Set<string>();
  for (const one of all) {
    const shape = callOf(one, text, parsed.language);
    // A mock that only tests set up does not reach other tests.
    const count = (mocks: readonly Given[]) => mocks.filter(({ name }) => name === one.name).length;
    const shared = count(all) > count(tests.flatMap(({ mocks }) => mocks));
    const reached = demands.filter(({ test }) => shared || !test || count(test.mocks) > 0);
    if (reached.some(({ code }) => shape.test(code))) called.add(one.name);
  }
  return [...called];
}

/** What stands for all objects of a class: whichever the call is of. */
const any = /^(?:[A-Z]|prototype$|any_instance|instance$)/;

/**
 * A call of a mock. Of another object it is another function: what is tested is often called as
 * what it passes its calls on to. A bare name may come from the module that was changed.
 */
function callOf({ of, name }: Given, text: string, language: Language): RegExp {
  const called = flagRulesOf(language).hasOptionalParentheses ? "(?![\\w:=])" : "\\s*\\(";
  const bare = `(?<![\\w:$"'.])${name}${called}`;
  if (of === "" || any.test(of)) return new RegExp(`(?<![\\w:$"'])${name}${called}`);
  const own = `(?<![\\w$])${escaped(of)}\\s*(?:\\.|->|::)\\s*${name}${called}`;
  const module = new RegExp(`\\b(?:import|from)\\b[^\\n;]*\\b${escaped(of)}\\b`).test(text);
  return new RegExp(module ? `${own}|${bare}` : own);
}

const given = (text: string, language: Language): readonly Given[] =>
  flagRulesOf(language).mocks.flatMap((way) =>
    [...text.matchAll(new RegExp(way.source, "g"))].map(({ groups }) => ({
      of: groups?.["of"] ?? "",
      name: groups?.["name"] ?? "",
    })),
  );
