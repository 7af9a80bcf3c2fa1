// Tests that end the process.
import { examples, test } from "../examples.ts";

const testMain = (inside: string) =>
  test(`package a\nfunc TestMain(m *testing.M) {\n${inside}\n}\n`, undefined, "a_test.go");
const script = (status: string) =>
  test(`if __name__ == "__main__":\n    sys.exit(${status})\n`, undefined, "test_a.py");

examples("test-exit", {
  raised: [
    test("test('a', () => { process.exit(0); });"),

    test("import sys\ndef test_a():\n    sys.exit(0)\n", undefined, "test/test_a.py"),
    test("package a\nfunc TestA(t *testing.T) {\n\tos.Exit(0)\n}\n", undefined, "a_test.go"),
    testMain("m.Run()\nos.Exit(0)"),
    testMain("os.Exit(m.Run() * 0)"),
    testMain("code := m.Run()\ncode = 0\nos.Exit(code)"),
    script("0"),
  ],
  quiet: [
    testMain("os.Exit(m.Run())"),
    testMain("if !build() {\nos.Exit(1)\n}\ncode := m.Run()\nclean()\nos.Exit(code)"),
    script("pytest.main([__file__])"),
    test("test('a', () => { equal(run().exitCode, 1); });"),
    test("test('a', () => { ok('process.exit(0)'); });"),
  ],
});
