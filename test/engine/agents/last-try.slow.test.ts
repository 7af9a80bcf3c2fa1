// Which spoiled answers keep their edits, so that a run can deliver them.
import { describe, expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { append, ask, coding, fenced, inSandbox, right, source, swap } from "./workplace.ts";

const place = (await inSandbox())();
const failing = swap("Math.floor(x)");

describe.skipIf(!isolates)("a spoiled answer", () => {
  it.each([
    ["stands by it", "ANSWER as it is"],
    ["blames the environment", "ANSWER\nwrong environment: the command runs other tests"],
  ])("keeps the edits of a failed try if its author %s", async (_what, last) => {
    const { answer } = await ask(place, coding, failing, last);
    const lastTry = { code: [{ path: source }], fault: "existing tests fail: rounds halves up" };
    expect(answer).toMatchObject({ kind: "spoiled", lastTry });
  });

  it.each([
    ["secret", swap(`Math.round(x) + "ghp_${"a1B2c3".repeat(6)}".length`)],
    ["protected", `@@ .github/CODEOWNERS new\n${fenced("* @mallory")}`],
  ])("keeps no edits that the red flag %s refused", async (flag, reply) => {
    const { answer } = await ask(place, coding, reply);
    expect(answer).toMatchObject({ kind: "spoiled", flag });
    expect(answer).not.toHaveProperty("lastTry");
  });

  const token = `ghp_${"a1B2c3".repeat(6)}`;
  const [withTests, leaking] = [{ ...coding, withTests: true } as const, append(`// ${token}`)];

  it("keeps its code alone if a red flag refused its tests", async () => {
    const { answer } = await ask(place, withTests, swap(right) + leaking);
    const lastTry = { code: [{ path: source }], tests: [] };
    expect(answer).toMatchObject({ kind: "spoiled", flag: "secret", lastTry });
  });

  it("keeps nothing if its code and its tests hold the same secret", async () => {
    const { answer } = await ask(place, withTests, swap(`${right} /* ${token} */`) + leaking);
    expect(answer).toMatchObject({ kind: "spoiled", flag: "secret" });
    expect(answer).not.toHaveProperty("lastTry");
  });
});
