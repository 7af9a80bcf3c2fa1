// The try of a unit whose work is tests, in the real sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import {
  append,
  ask,
  coding,
  fenced,
  imports,
  right,
  suite,
  swap,
  testCase,
  workplace,
} from "./workplace.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());
const benches = openRunSandboxes(sandbox);
const place = () => workplace({ benches, unit: { onlyTests: true, files: [suite], tests: [] } });

describe.skipIf(!isolates)(`tests alone${needsBubblewrap}`, () => {
  it.each([
    ["fail on today's code", append(testCase("down", 1.2, 2)), "these fail on today's code"],
    ["come with code", append(testCase("down", 1.2, 1)) + swap(right), "is not yours to change"],
    ["never run", `@@ test/other.mjs new\n${fenced("export {};")}`, "runs no new case"],
  ])("go back if they %s", async (_, edits, problem) => {
    const good = `ANSWER anew\n${append(testCase("down", 1.2, 1))}`;
    const done = await ask(place(), coding, `ANSWER\n${edits}`, good);
    expect(done.told).toEqual([expect.stringContaining(problem)]);
    expect(done.answer).toMatchObject({ kind: "code", newCases: [expect.stringMatching(/down$/)] });
  });

  it("may be a new file where the exit code is the evidence, if the command runs it", async () => {
    const named = place();
    const test = { command: "node --test test/*.test.mjs", source: "--test", build: null };
    const counts = { passed: 1, failed: 0, skipped: 0 };
    const findings = {
      test: { ...test, byExitCode: true },
      counts,
      red: [],
      lines: [],
      warnings: [],
    } as const;
    const run = withBaseFindings(named.run, findings);
    const plain = { ...named, run, sandbox: benches(run, () => {}) };
    const file = (path: string) =>
      `ANSWER anew\n@@ ${path} new\n${fenced(imports + testCase("down", 1.2, 1))}`;
    const done = await ask(plain, coding, file("test/down.mjs"), file("test/down.test.mjs"));
    expect(done.told).toEqual([expect.stringContaining("runs no new case")]);
    expect(done.answer).toMatchObject({ kind: "code", edits: [{ path: "test/down.test.mjs" }] });
  });
});
