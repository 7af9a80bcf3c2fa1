// What the rewriting of tests must leave as it is, and how it ends tests of other runners.
import { expect, it } from "vitest";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { supportOf, type Language } from "../../src/languages/table.ts";
import type { TestPlace } from "../../src/languages/varied-tests.ts";

const syntax = await openSyntax();

/** The result must be valid code. */
function rewrite(language: Language, text: string) {
  const [parsed, { variation }] = [syntax.parse(language, text), supportOf(language)];
  assert(parsed !== null && variation !== undefined, "the language has tests that can be varied");
  const places: TestPlace[] = [];
  const code = variation.rewrite(parsed, (place) => places.push(place));
  expect(syntax.parse(language, code)?.errors).toEqual([]);
  const textsOf = (wanted: TestPlace["kind"]) =>
    places.flatMap(({ kind, start, end }) => (kind === wanted ? text.slice(start, end) : []));
  return { code, tests: textsOf("test"), results: textsOf("result") };
}

it.each([
  ["expect(f(1)).toEqual(g(2));", ["f(1)"]],
  ["await expect(f(1)).rejects.toThrow();", ["f(1)"]],
  ["expect(() => f(1)).toThrow();", ["f(1)"]],
  ["f(1).should.equal(2);", ["f(1)"]],
  ["t.deepEqual(f(1), expected);", ["f(1)"]],
  ["st['throws'](function () { f(1); });", ["function () { f(1); }", "f(1)"]],
  ["expect((await get(1)).status).toBe(200);", ["(await get(1)).status", "(await get(1))"]],
  ["return request(app).get('/').expect(200);", ["request(app).get('/').expect(200)"]],
])("observes in `%s` %j", (body, results) => {
  expect(rewrite("typescript", `it("a", async () => { ${body} });`).results).toEqual(results);
});

it.each([
  "await waitFor(() => expect(f).toHaveBeenCalled());",
  'vi.mock("./a", () => ({ f: g(1) }));',
])("leaves `%s` as it is", (body) => {
  expect(rewrite("javascript", `it("a", async () => { ${body} });`).code).toContain(body);
});

it.each(["cb", "after(2, done)"])("keeps the callback %s that sends a request", (callback) => {
  const { code } = rewrite("javascript", `it("a", (done) => { get().expect(200, ${callback}); });`);
  expect(code).toContain(".expect(200, ");
});

it("keeps of an assertion that is skipped only its own counters", () => {
  const body = "await assert.rejects(retry(i++, () => n++));";
  expect(rewrite("javascript", `it("a", async () => { ${body} });`).code).toContain(" : (i++));");
});

it("keeps a runner's settings in the first comment", () => {
  const settings = "/** @runner-setting a */\n";
  const { code } = rewrite("javascript", `${settings}it("a", () => {});`);
  expect(code.startsWith(`${settings}/* eslint-disable */`)).toBe(true);
});

it("waits for the end that a test of tape announces", () => {
  const { code } = rewrite("javascript", 'test("a", (t) => { f(() => { t.end(); }); });');
  expect(code).toMatch(/\(\$done\) => .*\{ \$done\(\); \}.*t\.end && t\.end\(\)/u);
});

it.each([
  ["(t) => { t.plan(1); t.test('b', () => {}); }", true],
  ["(t) => { t.plan(1); t.test('b', () => {}); t.end(); }", false],
  ["async (t) => { t.plan(1); t.test('b', () => {}); }", false],
])("ends the group `%s`, which loses its plan: %s", (group, isEnded) => {
  const { code } = rewrite("javascript", `test("a", ${group});`);
  expect([code.includes("t.plan("), code.includes("t.end && t.end()")]).toEqual([false, isEnded]);
});

it("takes a script's checks for tests, but not a helper's preparations", () => {
  const text = "function check() { assert(f()); }\nfunction prepare() {}\nprepare();\ncheck();";
  expect(rewrite("javascript", text).tests).toEqual(["check();"]);
});

it.each([
  ["assert f(1) == expected, 'why'", ["f(1)"]],
  ["assert 'a' in f(1) and not g()", ["f(1)", "g()"]],
  ["pd.testing.assert_frame_equal(f(1), want)", ["f(1)"]],
  ["send.assert_called_once_with(1)", ["send"]],
  ["with pytest.raises(KeyError, match='a') as error: f(1)", ["f(1)"]],
  ["self.assertRaises(KeyError, f, 1)", ["self.assertRaises(KeyError, f, 1)"]],
])("observes in `%s` %j", (body, results) => {
  expect(rewrite("python", `def test_a():\n    ${body}\n`).results).toEqual(results);
});

it("takes no fixture for a test, and keeps future imports first", () => {
  const start = '"""Tests."""\nfrom __future__ import annotations\n';
  const fixture = '@pytest.fixture(\n    scope="module",\n)\ndef test_client():\n    return f(1)\n';
  const { code, tests } = rewrite("python", `${start}${fixture}def test_a(): pass\n`);
  expect([code.startsWith(start), tests]).toEqual([true, ["def test_a(): pass"]]);
});
