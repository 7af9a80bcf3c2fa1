// Nothing is drawn before the test command has named its tests on the base.
import { describe, expect, it } from "vitest";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { commandsOf } from "../../../src/core/run/test-commands.ts";
import { usesSandbox } from "../../../src/core/run/unit/terms.ts";
import { fold, opened, planOf, plus, sandboxed, startedWith, unit } from "./facts.ts";

const one = planOf(unit("u1"));
const keys = (run: Run): string[] => allDueActions(run).map((due) => due.key);

describe("a run that verifies in a sandbox", () => {
  const baseTested = { kind: "baseTested", at: 0, because: null, tests: 3 } as const;

  it("runs the test command on the base before briefs are proposed", () => {
    const run = fold(startedWith(sandboxed));
    expect(keys(run)).toEqual(["testBase", "publish"]);
    expect(keys(plus(run, baseTested))).toContain("sample/run/1/brief.0/0");
    expect(keys(plus(run, baseTested))).not.toContain("testBase");
  });

  it("ends with the reason when the command names no tests", () => {
    const run = plus(fold(startedWith(sandboxed)), { ...baseTested, because: "no names" });
    expect(run.phase).toEqual({ kind: "failed", because: "no names" });
    expect(keys(run)).toEqual(["publish"]);
  });

  it("continues when it was begun before the base was tested", () => {
    expect(keys(opened(one, sandboxed))).not.toContain("testBase");
    expect(keys(opened(one, sandboxed))).toContain("sample/0/1/code.0/0");
  });

  it("does not test the base where no sandbox stands behind it", () => {
    expect(keys(fold(startedWith()))).not.toContain("testBase");
    expect(keys(fold(startedWith({ ...sandboxed, repository: null })))).not.toContain("testBase");
  });
});

describe("a run without a configured test command", () => {
  const detecting = { sandboxed: true, detectsTests: true, ciRoute: "units" } as const;
  const none = { kind: "baseTested", at: 0, because: "none was found", tests: 0 } as const;

  it("uses and shows the detected one", () => {
    const build = { command: "make", source: "Makefile" };
    const test = { command: "make test", source: "Makefile", build };
    const counts = { passed: 2, failed: 1, skipped: 0 };
    const findings = { test, counts, red: ["@old"], lines: [], warnings: [] };
    const run = plus(fold(startedWith(detecting)), { ...none, because: null, tests: 3, findings });
    expect(commandsOf(run)).toEqual({ test: "make test", setup: "make", shown: "make test" });
    expect(statusComment(run)).toContain("Tests on the base: 2 passed, 1 failed (make test)");
    expect(statusComment(run)).toContain("already failing: @&#8203;old");
  });

  it("continues with CI alone if none is found, and says so", () => {
    const run = plus(fold(startedWith({ ...detecting, pushUnverified: true })), none);
    expect([run.phase.kind, usesSandbox(run)]).toEqual(["briefing", false]);
    expect(statusComment(run)).toContain("**CI alone verifies this run:** none was found");
  });

  it.each([
    [{ pushUnverified: false }, /QUORUM_PUSH_UNVERIFIED=1/],
    [{ ciRoute: "final" }, /^none was found$/],
    [{ ciRoute: "none" }, /^none was found$/],
  ] as const)("fails instead with %j", (terms, because) => {
    const run = plus(fold(startedWith({ ...detecting, ...terms })), none);
    expect(run.phase).toEqual({ kind: "failed", because: expect.stringMatching(because) });
  });
});
