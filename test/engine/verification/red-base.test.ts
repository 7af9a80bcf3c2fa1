// A test command that fails on the base ends a run only where the code cannot run at all.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { verdictOf } from "../../../src/core/pull-request/record.ts";
import { evidenceLines, findingLines } from "../../../src/core/report/evidence.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, stage, type Play } from "../stage.ts";

const ended = (output: string, code: number) =>
  ({ kind: "finished", code, output, ms: 1 }) as const;
const tap = (line: string) => `TAP version 13\n${line} 1 - a\n1..1\n`;
const base = treeOf({ "a.zig": "", "tests/a.zig": "", Makefile: "all:\n\tzig build\n" });

/** The configured command is `test`, and the build is `make all`. */
async function played(output: string, code: number, play: Play = {}, buildCode = 0) {
  const one = stage({
    plan: planOf(unit("u1")),
    base,
    sandbox: () => ({
      async run({ command }) {
        if (/\btest\b/u.test(command)) return ended(output, code);
        return ended("", command.includes("make all") ? buildCode : 0);
      },
    }),
    ...play,
  });
  await one.play(20 * minute);
  return one.run();
}

describe("a run goes on with the build, and needs a review,", () => {
  it.each([
    ["a suite that has only an exit code is red", "greeting differs", "greeting differs"],
    ["all tests pass, and the command fails", `${tap("ok")}Error: low coverage`, "low coverage"],
    ["the only test fails", tap("not ok"), "0 of 1 pass"],
  ])("if %s", async (_, output, cause) => {
    const run = await played(output, 1);
    expect(run.baseTests.findings?.test).toMatchObject({ shown: "make all", isBuildOnly: true });
    expect(run.units[0]?.pull).not.toBeNull();
    expect(JSON.stringify(verdictOf(run, 0))).toContain(
      "an approving review is needed: the test command fails on the base",
    );
    for (const lines of [
      evidenceLines(run),
      run.baseTests.findings ? findingLines(run.baseTests.findings) : [],
    ]) {
      expect(lines.join("\n")).toContain("The test command fails on the base");
      expect(lines.join("\n")).toContain(cause);
      expect(lines.join("\n")).not.toMatch(/has no tests|no tests exist/u);
    }
  });

  it("and with the comparison alone if tests pass, but the build does not", async () => {
    const run = await played(tap("ok"), 1, {}, 2);
    expect(run.baseTests.findings?.test).toMatchObject({ shown: "", isBuildOnly: true });
  });
});

describe("a run fails before its first model call", () => {
  const failed = {
    phase: { kind: "failed" },
    baseTests: { kind: "unusable" },
    spend: { calls: 0 },
  };

  it.each([
    ["sh: 1: tset: not found", 127],
    ["", 126],
    ['npm error Missing script: "tset"', 1],
    ["make: *** No rule to make target 'tset'.  Stop.", 2],
    ["sh: 0: cannot open tset.sh: No such file", 2],
    ["pytest: error: unrecognized arguments: --fast", 4],
    ["ModuleNotFoundError: No module named 'yaml'", 1],
    [`Error: Cannot find package 'absent'\n${tap("not ok")}`, 1],
    ["SyntaxError: Unexpected token ')'", 1],
  ])("if the command says `%s` with exit code %d", async (output, code) => {
    expect(await played(output, code)).toMatchObject(failed);
  });

  it("if neither a test nor the build passes", async () => {
    expect(await played("it differs", 1, {}, 2)).toMatchObject(failed);
  });
});
