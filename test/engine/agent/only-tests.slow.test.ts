// The try of a unit whose work is tests, in the real sandbox.
import { describe, expect, it } from "vitest";
import { isolates, needsBubblewrap } from "../../sandbox/opened.ts";
import { append, ask, coding, fenced, inSandbox, right, suite, swap } from "./workplace.ts";
import { testCase } from "./workplace.ts";

const sandboxed = await inSandbox();
const place = () => sandboxed({ unit: { onlyTests: true, files: [suite], tests: [] } });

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
});
