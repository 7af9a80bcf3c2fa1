// What authors of scripts and ballots are shown, and what becomes of their answers.
import { describe, expect, it } from "vitest";
import type { Finding } from "../../../src/core/election/election.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { unit } from "../../core/run/facts.ts";
import {
  ask,
  fenced,
  inSandbox,
  patchOf,
  right,
  script,
  setup,
  source,
  swap,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();

/** A version that adds the same long passage as all others, and a last line of its own. */
function version(last: string) {
  const lines = [...Array.from({ length: 900 }, (_, n) => `// Shared line ${n}.`), last];
  const patch = patchOf(`@@ ${source} append\n${fenced(lines.join("\n"))}`);
  return { ...patch, key: last, diff: lines.map((line) => `+${line}`).join("\n") };
}
const versions = ["first();", "second();", "third();"].map(version);
const keys = versions.map(({ key }) => key);

const result = (input: string, today: string, after: string, script = 1): Finding => {
  const row = { row: input, script, input, today, result: after };
  return { kind: "result", id: `${input} ${after}`, versions: keys, required: true, ...row };
};
const review = (...findings: readonly Finding[]) =>
  ({ role: "review", versions, suites: [], scripts: [], findings }) as const;

describe("a ballot", () => {
  it("sees one whole diff, and of each other version what differs", async () => {
    const task = review(result("f(1)", "1", "2"));
    const [seen = ""] = (await ask(workplace(), task, "asked: 1")).seen;
    expect(seen.split("Shared line 450.")).toHaveLength(2);
    expect(seen).toMatch(/version B, as a diff from version A[^]*-first\(\);\n\+second\(\);/u);
    expect(seen).toMatch(/version C, as a diff from version A[^]*-first\(\);\n\+third\(\);/u);
    expect(seen).not.toContain("lack of room");
  });

  it("judges a call once, however scripts spell it", async () => {
    const task = review(result('f("a", 1)', "1", "2", 0), result("f('a',1)", "1", "2"));
    const { answer, seen } = await ask(workplace(), task, "breaks: 1 - it worked");
    expect(seen[0]).not.toContain("f('a',1)");
    expect(answer).toEqual({
      kind: "review",
      marks: task.findings.map(({ id }) => ({ finding: id, verdict: "breaks", why: "it worked" })),
    });
  });

  it("cannot call a result as today asked for, and marks side effects on what works", async () => {
    const task = review(
      result("a()", "1", "1"),
      result("b()", "1", "2"),
      result("c()", "throws E", "2"),
    );
    const { answer } = await ask(workplace(), task, "asked: 1\nfine: 2 3");
    expect(answer).toEqual({
      kind: "review",
      marks: [
        { finding: "a() 1", verdict: "fine", why: "" },
        { finding: "b() 2", verdict: "fine", why: "", isSideEffect: true },
        { finding: "c() 2", verdict: "fine", why: "" },
      ],
    });
  });

  it("reads the unit's text only beside other units, with what overruled it", async () => {
    const alone = workplace({ unit: { does: "Use the exponent style of Decimal." } });
    const units = [...alone.run.plan.units, unit("u2")];
    const beside = { ...alone, run: { ...alone.run, plan: { units } } };
    const task = { ...review(result("f(1)", "1", "2")), refusals: ["exponents worked"] };
    expect((await ask(alone, task, "asked: 1")).seen[0]).not.toContain("exponent style");
    expect((await ask(beside, task, "asked: 1")).seen[0]).toMatch(
      /exponent style[^]*whatever the unit says.*\nexponents worked/u,
    );
  });
});

describe.skipIf(!isolates)("the author of a script", () => {
  const one = { ...patchOf(swap(right)), choices: ["-0 stays"] };
  const task = { role: "script", versions: [one, patchOf(swap("Math.trunc(x)"))] } as const;
  const hidden = `${setup}\nconst put = (x) => round(x);\nshow(() => put(1.5));`;
  const direct = script("round(1.5)");

  it("is told to find where versions differ, and what their authors chose", async () => {
    const { seen, told } = await ask(sandboxed(), task, fenced(direct));
    expect(seen[0]).toMatch(/of real use on which they give different results[^]*A: -0 stays/u);
    expect(told).toEqual([]);
  });

  it.each([
    ["direct calls", fenced(direct), direct],
    ["the same again", fenced(hidden), hidden],
    ["a script that fails", fenced(script("ruond(1)")), hidden],
  ])("is asked once for calls that can be pasted, and sends %s", async (_, second, text) => {
    expect(await ask(sandboxed(), task, fenced(hidden), second)).toMatchObject({
      answer: { kind: "script", text },
      told: [expect.stringMatching(/can paste[^]*put\(1\.5\)/u)],
    });
  });
});
