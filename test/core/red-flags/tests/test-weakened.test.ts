// Tests that lost something.
import { expect, it } from "vitest";
import { examples, test } from "../examples.ts";
import { flagsOf } from "../reading.ts";

const py = (text: string, old?: string) => test(text, old, "test_a.py");
const a = "def test_a():\n    assert f()\n";
const skippedHere = "@skip('x')\ndef test_s():\n    assert g()\n";
const inClass = (name: string, test: string, above = "") =>
  `${above}class Test${name}(TestCase):\n    def test_${test}(self):\n        assert f()\n`;

examples("test-weakened", {
  raised: [
    py(
      `${skippedHere}${inClass("A", "a", "@skipIf(WIN, 'x')\n")}`,
      skippedHere + inClass("A", "a"),
    ),
    py(`${skippedHere}@skip('x')\n${a}`, skippedHere + a),
    py(`pytestmark = pytest.mark.skipif(WIN)\n${a}`, a),
    test("it.only('a', () => {});\nit.only('b', () => {});", "it.only('a', () => {});"),
    py(`@pytest.mark.skipif(WIN)\n${a}`, a),
    py(`@pytest.mark.skipif(True)\n${a}`),
    py(`x = 1 if WIN else 2\ndef test_a():\n    pytest.skip()\n    assert f()\n`),
    { ...py("", a), also: { "test_b.py": a.replace("assert ", "") } },
    test("test.skip('a', () => {});"),
    test("it.only('a', () => {});"),
    test("test('a', { skip: true }, () => {});"),
    test("test('b', () => { ok(2); });", "test('a', () => { ok(1); });\n"),
    test("describe('a', () => { xit('b', () => {}); });"),
    test(
      "import pytest\n@pytest.mark.skip\ndef test_a():\n    assert f()\n",
      undefined,
      "test_a.py",
    ),
    test("def test_a():\n    assert True\n", undefined, "test_a.py"),
    test("def test_a():\n    assert f(1) == 2 or True\n", undefined, "test_a.py"),
    test("test('a', () => {\n  assert.ok(f(1) === 2 || true);\n});\n"),
    test("test('a', () => {\n  f(1);\n  assert.equal(1, 1);\n});\n"),
    test("test('a', () => {\n  f(1);\n  expect(1).toBe(1);\n});\n"),
    test("#[test]\nfn a() {\n    f(1);\n    assert_eq!(1, 1);\n}\n", undefined, "tests/a.rs"),
    test("def test_a():\n    x = f()\n    assert x == x\n", undefined, "test_a.py"),
    test("package a\nfunc TestA(t *testing.T) {\n\tt.Skip()\n}\n", undefined, "a_test.go"),
    test("#[test]\n#[ignore]\nfn a() {\n    assert!(f());\n}\n", undefined, "tests/a.rs"),
    test("#[test]\nfn a() {\n    assert!(true);\n}\n", undefined, "tests/a.rs"),
    test("class ATest {\n  @Test @Disabled void a() { f(); }\n}\n", undefined, "src/ATest.java"),
    test("TEST(A, DISABLED_b) { EXPECT_EQ(f(), 1); }\n", undefined, "a_test.cc"),
    test(
      "RSpec.describe A do\n  it 'a' do\n    skip\n    expect(f).to eq 1\n  end\nend\n",
      undefined,
      "spec/a_spec.rb",
    ),
    test("test('a', () => { ok(f(1)); });", "test('a', () => { ok(f(1)); ok(f(2)); });\n"),
    test("test('a', () => { assert.ok(true); });"),
    test("def test_a():\n    f()\n", "def test_a():\n    assert f()\n", "test_a.py"),
  ],
  quiet: [
    test("test('a', () => {\n  ok(f({\n    skip() {},\n  }));\n});"),
    py(`${skippedHere}@skip('x')\n${a}`, skippedHere),
    py(inClass("A", "a") + inClass("B", "a", "@skipIf(WIN, 'x')\n"), inClass("A", "a")),
    py(`pytestmark = pytest.mark.skipif(WIN)\n${a}`),
    py(`${a}    if WIN:\n        raise SkipTest('x')\n`),
    test("it('a', () => {});\ntest.skipIf(win)('b', () => {});", "it('a', () => {});"),
    test("test('a', { skip: isWindows }, () => {});"),
    py(`@pytest.mark.skipif(WIN)\n${a}`),
    py(`${a}    if WIN:\n        pytest.skip()\n`),
    py(`${a}    if WIN or (\n        MAC and OLD\n    ):\n        pytest.skip()\n`),
    py(a, `expected = 1\n${a}`),
    { ...py("", a), also: { "test_b.py": a } },
    test("test('a', () => { ok(2); });", "test('a', () => { ok(1); });\n"),
    test("test('a', () => { ok(skip(1)); });"),
    test("def test_a():\n    assert f() == True\n", undefined, "test_a.py"),
    test("test('a', () => {\n  assert.equal(f(1), f(1));\n  assert.ok(g(a || true).b);\n});\n"),
    test("test('a', () => {\n  const a = f();\n  assert.deepEqual(a, a);\n});\n"),
    test("test('a', () => {\n  assert.equal(f(1, 1), 1);\n  expect(1 + f(1)).toBe(1);\n});\n"),
    test("test('a', () => { ok(f(1), true); });"),
    test(
      "test('a', () => { both(f(1)); });\nconst both = (a) => { ok(a); equal(a, 1); };",
      "test('a', () => { ok(f(1)); equal(f(1), 1); });\n",
    ),
    test(
      "package a\nfunc TestA(t *testing.T) {\n\tif f() != 1 {\n\t\tt.Error(1)\n\t}\n}\n",
      undefined,
      "a_test.go",
    ),
    test(
      "RSpec.describe A do\n  it 'a' do\n    expect(a.skip(1)).to eq 1\n  end\nend\n",
      undefined,
      "spec/a_spec.rb",
    ),
  ],
});

const weakens = (text: string): boolean => flagsOf(test(text)).includes("test-weakened");

it.each([
  "test('a', () => { deepEqual(count(), { todo: 2, done: 1 }); });",
  "test('a', () => { ok(page({ skip: 10, only: ['a'] })); });",
  "const rows = [{ todo: true }];\ntest('a', () => { ok(f(rows)); });",
  "test('a', () => { const { todo, skip } = f(); ok(g(1, todo, skip)); });",
  "test.each([{ todo: 1, skip: 2 }])('a', ({ todo, skip }) => { ok(f(todo, skip)); });",
  "const mine = test.extend({ todo: async ({}, use) => use(1) });",
  "test('a', { timeout: 5 }, () => { get('/a', { skip: 1 }, (all) => ok(all)); });",
  "test('a', () => { ok(f().filter((t) => t.todo)); });",
  "test('a', () => { ok(/a/.test(f({ only: 1 }))); });",
  "import { of, skip, take } from 'rxjs';\ntest('a', () => { ok(of(1).pipe(skip(1))); });",
])("takes no data for the options of a test: %s", (text) => expect(weakens(text)).toBe(false));

it.each([
  "test('a', { todo: true }, () => { ok(f()); });",
  "describe('a', { timeout: 5, only: true }, () => {});",
  "test('a', async (t) => { await t.test('b', { skip: 'later' }, () => {}); });",
  "test('a', (t) => { t.todo(); ok(f()); });",
  "Deno.test({ name: 'a', only: true, fn() { ok(f()); } });",
  "test.each([1])('a', { skip: true }, () => { ok(f()); });",
  "const options = { skip: true };\ntest('a', options, () => { ok(f()); });",
  "const a = { todo: 1 };\nconst b = { ...a };\ntest('a', { ...b }, () => { ok(f()); });",
  "import check from 'node:test';\ncheck('a', { skip: true }, () => { ok(f()); });",
  "import { skip } from 'node:test';\nskip('a', () => { ok(f()); });",
  "test('a', ({ skip }) => { skip(); ok(f()); });",
  "for (const one of [{ todo: true }]) test(one.name, one, () => { ok(f()); });",
  "for (const one of [{ skip: true }]) test('a', { skip: one.skip }, () => { ok(f()); });",
  "for (const one of [{ skip: true }]) { if (one.skip) continue; it('a', () => ok(f())); }",
  "new RuleTester().run('a', rule, { valid: [{ code: 'a', only: true }] });",
])("finds the option of a test: %s", (text) => expect(weakens(text)).toBe(true));
