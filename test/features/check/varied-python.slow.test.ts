// The tests of tiny Python repositories are varied where they stand, in the real sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { checkingIn } from "./varying.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());
const check = checkingIn(sandbox);

const inPython = (source: string, tests: string) =>
  check("python3 -m unittest -v", {
    "shop.py": source,
    "test_shop.py":
      "import unittest\nfrom unittest import mock\nimport shop\n\n" +
      `class Shop(unittest.IsolatedAsyncioTestCase):\n${tests}`,
  });

describe.skipIf(!isolates)(`varied tests${needsBubblewrap}`, { timeout: 180_000 }, () => {
  it.each([
    ["a result", "assert await shop.wait()"],
    ["an error", "with self.assertRaises(TypeError): len(await shop.wait())"],
  ])("go on after a Python test that awaits %s forever", async (_, line) => {
    const { findings, crashes } = await inPython(
      "import asyncio, sys\nasync def wait():\n" +
        "    await asyncio.sleep(«0|99 * ('quorum_observe' in sys.modules)»)\n    return 1\n" +
        "def one():\n    return «1|2»\n",
      `    async def test_a(self):\n        ${line}\n` +
        "    def test_b(self):\n        import time; time.sleep(0.5)\n        assert shop.one()\n",
    );
    expect(crashes).toBeUndefined();
    expect(findings.map(({ after }) => after)).toContain("did not end in time");
  });

  it("accept a failure that a new row of an unedited test expects", async () => {
    const { found } = await inPython(
      "def size(text):\n    «if text == '': raise ValueError\n    »return len(text)\n",
      "    def test_size(self):\n        assert shop.size('a') == 1\n" +
        "    def test_refused(self):\n        for one in REFUSED:\n" +
        "            with self.assertRaises(Exception):\n                shop.size(one)\n" +
        "REFUSED = [None«, ''»]\n",
    );
    expect(found).toEqual([expect.stringMatching(/^asked: shop\.size/u)]);
  });

  it("name an error whose text cannot be made", async () => {
    const { findings, crashes } = await inPython(
      "class Odd(Exception):\n    def __str__(self):\n        return None\n" +
        "def size(text):\n    «if text == '': raise Odd()\n    »return len(text)\n",
      "    def test_size(self):\n        assert shop.size('a') == 1\n",
    );
    expect(crashes).toBeUndefined();
    expect(findings.map(({ after }) => after)).toContain("throws Odd");
  });

  it("compare what Python code prints", async () => {
    const { findings } = await inPython(
      "import warnings\ndef load():\n    «print('loaded')|pass\n    pass»\n" +
        "    warnings.warn('old')\n",
      "    def test_load(self):\n        shop.load()\n",
    );
    expect(findings).toMatchObject([
      { call: "shop.load()", before: 'prints "loaded\\n"', after: "prints nothing" },
    ]);
  });

  it("give a turn to a test that names the change, behind tests that use up the time", async () => {
    const slow = [1, 2, 3].map(
      (n) =>
        `    def test_a${n}(self):\n        import time; time.sleep(3.5 * ("_quorum" in globals()))\n`,
    );
    const { found } = await inPython(
      "def initial(text):\n    return text[«:1|0»]\n",
      `${slow.join("")}    def test_z(self):\n        assert shop.initial("ab") == "a"\n`,
    );
    expect(found).toEqual(['regression: shop.initial("")']);
  });

  it("compare a Python program that a test starts", async () => {
    const { verdict, coverage } = await inPython(
      "def main():\n    print(«2|1 + 1»)\n\nif __name__ == '__main__':\n    main()\n",
      "    def test_main(self):\n        import subprocess, sys\n" +
        "        assert subprocess.check_output([sys.executable, 'shop.py']) == b'2\\n'\n",
    );
    expect([verdict, coverage?.compared]).toEqual(["passed", 1]);
  });

  it("turn a declared switch that no test names, and rename the keys of data", async () => {
    const { found } = await inPython(
      "def total(n, exact=False):\n    «if exact: n = n[0]»\n    return n\n\n" +
        "def initials(stock):\n    return [key«[:1]|[0]» for key in stock]\n",
      "    def test_total(self):\n        assert shop.total(1) == 1\n" +
        "    def test_initials(self):\n        assert shop.initials({'hat': 1}) == ['h']\n",
    );
    expect(found).toEqual([
      expect.stringMatching(/^regression: shop\.initials\(\{"": \d\}\)$/u),
      expect.stringMatching(/^regression: shop\.total\(\d, exact=True\)$/u),
    ]);
  });

  it("work in Python, with mocks, enumerations, coroutines, hangs and refusals", async () => {
    const { findings, found } = await inPython(
      [
        "import enum, time\nTier = enum.Enum('Tier', 'FREE PRO TEAM')",
        "def fee(tier):\n    return «tier.value|{Tier.FREE: 1, Tier.PRO: 2}[tier]»",
        "async def first(api):\n    return «(api.search() or [0])|api.search()»[0]",
        "def wait(*, slowly=False):\n    «while slowly: time.sleep(1)»\n    return 1",
        "def strict(n):\n    «if n < 0: raise ValueError('negative')»\n    return 1\n",
      ].join("\n"),
      [
        "    def test_fee(self):\n        with self.subTest(): assert shop.fee(shop.Tier.FREE)",
        "    async def test_first(self):\n        api = mock.Mock()",
        "        api.search.return_value = [7]\n        assert await shop.first(api) == 7",
        "    def test_wait(self):\n        self.assertTrue(shop.wait(slowly=False))",
        "    def test_strict(self):\n        assert shop.strict(1) == 1",
        "«    def test_new(self):\n        with self.assertRaises(ValueError):",
        "            shop.strict(-1)»\n",
      ].join("\n"),
    );
    expect(found).toEqual([
      "asked: shop.strict(-1)",
      "regression: await shop.first(api)",
      "regression: shop.fee(Tier.TEAM)",
      "regression: shop.wait(slowly=True)",
    ]);
    expect(findings.map(({ setup }) => setup)).toContain(
      "# Based on the test at test_shop.py:8\napi = mock.Mock()\napi.search.return_value = []",
    );
  });
});
