// Files that the parser gives up on through no fault of the answer.
import { expect, it, onTestFinished, vi } from "vitest";
import { decodeContent, treeLimits } from "../../../../src/engine/tree/size-limits.ts";
import { examples, f, file, test } from "../examples.ts";
import { flagsOf } from "../reading.ts";

const deep = `${"[".repeat(700)}${"]".repeat(700)};`;
const long = `// ${"a ".repeat(25_000)}\n`;
const grown = (old: string, more: string) => file("a.js", old + more, { files: { "a.js": old } });

examples("unparsed", { raised: [grown(deep, f), grown(long, deep)], quiet: [grown(f, deep)] });
examples("syntax", { raised: [grown(f, deep)], quiet: [grown(deep, f)] });

it("reads a test file of 600 KB like any other", () => {
  // On any machine, each parse seems to take a second, which only a long text may.
  const usage = vi.spyOn(process, "threadCpuUsage").mockReturnValue({ user: 1e6, system: 0 });
  onTestFinished(() => usage.mockRestore());
  const one = (n: number) =>
    `def test_${n}():\n    """${"Words. ".repeat(80)}"""\n    assert f(${n})\n`;
  const old = Array.from({ length: 1000 }, (_, n) => one(n)).join("");
  expect(decodeContent(Buffer.from(old), treeLimits).content).toBeTypeOf("string");
  expect(flagsOf(test(old + one(1000), old, "test_a.py"))).toEqual([]);
  expect(flagsOf(test(old.replace(one(5), ""), old, "test_a.py"))).toEqual(["test-weakened"]);
});
