// The calls of a tiny Python repository's tests are recorded and varied in the real sandbox.
import { spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { assert } from "../../../src/core/kernel.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { variation } from "../../../src/languages/python/scripts.ts";
import { variedMark, type ProbeJob } from "../../../src/languages/scripts.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";

const source = (side: 0 | 1) => `import os
def mean(items): return sum(items) / ${["max(1, len(items))", "len(items)"][side]}
def _mean(items): return sum(items) / ${["max(1, len(items))", "len(items)"][side]}
def lenient(items): return items[0]${["", " if items else None"][side]}
def token(is_long): return os.urandom(${8 + side})
def save(name): return open(name, "w").write("a" * ${side})
def wait(is_patient=False):
    while is_patient and ${side}: pass
def stop(is_hard=False):
    if is_hard and ${side}: os._exit(1)
def strict(is_odd):
    if is_odd and ${side}: raise ValueError("odd")
def _need(holds):
    if not holds: raise KeyError()
def tested(is_on): ${["pass", "_need(is_on)"][side]}
def untested(is_on): ${["pass", "_need(is_on)"][side]}
def width(tag): ${["return 1", `return int(tag[5:]) if tag[:5] == "span" + "=" else 1`][side]}
class Diary:
    def __init__(self): self.days = []
    def add(self, day): self.days.append(day)
    def last(self, is_short=False): return str(self.days[-1])[is_short * ${side}:]
`;

const tests = `import datetime, unittest, shop
class Test(unittest.TestCase):
    def test_calls(self):
        for function in shop.mean, shop._mean, shop.lenient: function([4, 8])
        shop.token(True), shop.save("a"), shop.wait(), shop.stop(), shop.strict(False)
        shop.tested(True), shop.untested(True), shop.width("span=1")
        diary = shop.Diary()
        diary.add(datetime.date(2020, 5, 6))
        diary.last()
    def test_fails(self): self.fail()
`;
const added = `    def test_odd(self): self.assertRaises(ValueError, shop.strict, True)
    def test_off(self): self.assertRaises(KeyError, shop.tested, False)
`;

const base = treeOf({ "src/shop/__init__.py": source(0), "test_shop.py": tests });
const head = treeOf({ "src/shop/__init__.py": source(1), "test_shop.py": tests + added });
const lines = new Map([...head.keys()].slice(0, 1).map((path) => [path, [2, 15, 16]]));
const change = { base, head, lines };

const difference = z.object({ setup: z.string(), call: z.string(), isExpected: z.boolean() });
const canRun = isolates && spawnSync("/usr/bin/python3", ["-c", "import hypothesis"]).status === 0;

const sandbox = canRun ? await opened({ slots: 1 }) : null;
afterAll(() => sandbox?.close());

async function run(job: ProbeJob | null) {
  assert(sandbox !== null && job !== null, "calls were recorded");
  return finished(await sandbox.run({ ...job, limitMs: 150_000 }));
}

/** Only the base's tests are recorded. The first file is the changed source. */
async function varyEarlierCalls(base: Tree, head: Tree): Promise<string> {
  const own = { base, head, lines: new Map([...head.keys()].slice(0, 1).map((p) => [p, [1]])) };
  const tests = await run(variation.record({ tree: base, command: "python3 -m unittest" }, own));
  return (await run(variation.vary(head, own, ["", tests.output], 10_000))).output;
}

it("has no job where nothing was recorded", () => {
  expect(variation.vary(head, change, ["OK\n"], 1000)).toBeNull();
});

describe.skipIf(!canRun)("a change in Python (needs python3-hypothesis)", () => {
  let suite: Awaited<ReturnType<typeof run>>;
  let found: readonly z.infer<typeof difference>[];
  const about = (name: string) => found.filter(({ call }) => call.includes(`.${name}(`));

  beforeAll(async () => {
    const command = "PYTHONPATH=$PWD/src python3 -m unittest -v";
    suite = await run(variation.record({ tree: head, command }, change));
    const { code, output } = await run(variation.vary(head, change, [suite.output], 30_000));
    assert(code === 0, output);
    const [, ...rows] = output.trim().split("\n");
    found = rows.map((row) => difference.parse(JSON.parse(row.slice(variedMark.length))));
  }, 200_000);

  it("keeps the results and the exit code of the tests", () => {
    expect(suite.code).toBe(1);
    expect(suite.output).toMatch(/Ran 4 tests.*\n\nFAILED \(failures=1\)\n/u);
  });

  it.each([
    ["throws", "mean", "shop.mean([])"],
    ["hangs", "wait", "shop.wait(is_patient=True)"],
    ["crashes", "stop", "shop.stop(is_hard=True)"],
  ])("finds a call that now %s", (_, name, call) => {
    expect(about(name)).toMatchObject([{ call, isExpected: false }]);
  });

  it("expects the failure that a new test asks for", () => {
    expect(about("strict")).toMatchObject([{ isExpected: true }]);
  });

  it("does not take one tested refusal of a shared helper for all of them", () => {
    expect([about("tested"), about("untested")]).toMatchObject([
      [{ isExpected: true }],
      [{ isExpected: false }],
    ]);
  });

  it("tries the calls of the base's tests, and expects none of their failures", async () => {
    const side = (body: string, call: string) =>
      treeOf({
        "a.py": `def f(items): return ${body}\n`,
        "test_a.py": `import a, unittest\nclass T(unittest.TestCase):\n  def test(_): ${call}\n`,
      });
    const output = await varyEarlierCalls(
      side("items and items[0]", "a.f([])"),
      side("items[0]", "pass"),
    );
    expect(output).toContain('"call": "a.f([])", "isExpected": false');
  }, 100_000);

  it("does not judge the renaming of a submodule's function", async () => {
    const side = (name: string) =>
      treeOf({
        "a/b.py": `def ${name}(): return 1\n`,
        "a/__init__.py": "",
        "test_a.py": `import a.b, unittest as u\nclass T(u.TestCase):\n def test(_): a.b.${name}()`,
      });
    const output = await varyEarlierCalls(side("f"), side("g"));
    expect(output).toContain('"call": "a.b.f()", "isExpected": null');
  }, 100_000);

  it("does not take a word in a text for an option that the base lacks", () => {
    expect(about("width").map(({ call }) => call)).toContainEqual(expect.stringContaining("span="));
  });

  it("builds a method's receiver, and shrinks its values", () => {
    expect(about("last")[0]).toMatchObject({
      setup: "import datetime\nimport shop",
      call: "diary1 = shop.Diary(); diary1.add(datetime.date(1, 1, 1)); diary1.last(is_short=True)",
    });
  });

  it.each([
    ["private names", "_mean"],
    ["inputs that the base refuses", "lenient"],
    ["noise", "token"],
    ["calls that write files", "save"],
  ])("leaves out %s", (_, name) => {
    expect(about(name)).toEqual([]);
  });
});
