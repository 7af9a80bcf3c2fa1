// What authors of scripts and ballots are shown, and what becomes of their answers.
import { describe, expect, it } from "vitest";
import { findingsOf, type Finding, type Patch } from "../../../src/core/election/election.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { unit } from "../../core/run/facts.ts";
import {
  ask,
  fenced,
  inSandbox,
  observe,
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
    expect(seen).toMatch(/version B, as a diff from version A[^]*-first\(\);\n904 \+second\(\);/u);
    expect(seen).toMatch(/version C, as a diff from version A[^]*-first\(\);\n904 \+third\(\);/u);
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

  it("sees no generated or minified file, but snapshots", async () => {
    const created = (path: string, text: string) => `@@ ${path} new\n${fenced(text)}`;
    const written = patchOf(
      swap(right) +
        created("lib/round.js", "generated();") +
        created("web/all.js", "minified();".repeat(600)) +
        created("test/round.snap", "snapshot"),
    );
    const paths = written.edits.map(({ path }) => path).filter((path) => /^lib|snap$/u.test(path));
    const generation = { regenerated: [{ command: "make", paths }], stale: [], drifting: [] };
    const task = { ...review(result("f(1)", "1", "2")), versions: [{ ...written, generation }] };
    const [seen = ""] = (await ask(workplace(), task, "asked: 1")).seen;
    expect(seen).toContain(
      `1  export function round(x) {\n  -  return Math.round(x);\n2 +  return`,
    );
    expect(seen).toMatch(/1 \+snapshot[^]*not shown: lib\/round.js, web\/all.js/u);
    expect(seen).not.toMatch(/generated\(|minified\(/u);
  });

  it("takes a wrong result of a new option for a miss, and of no other", async () => {
    const place = workplace({ files: { "src/old.mjs": "export const f = ({ digits }) => 1;" } });
    const issue = {
      number: 7,
      title: "Rounding",
      body: "Add the option `halfMode` beside `digits`.",
    };
    const run = { ...place.run, started: { ...place.run.started, issue } };
    const task = {
      ...review(result("f({ halfMode: 1 })", "1", "2"), result("f({ digits: 1 })", "1", "2")),
      versions: [{ ...patchOf(swap(right)), diff: "+use(halfMode, digits);" }],
    };
    const { answer, seen } = await ask({ ...place, run }, task, "breaks: 1 2 - it is wrong");
    expect(answer).toMatchObject({ marks: [{ verdict: "misses" }, { verdict: "breaks" }] });
    expect(seen[0]?.match(/ignores the new option \w+/gu)).toEqual([
      "ignores the new option halfMode",
    ]);
  });

  it("must say what it accepts that the issue does not ask for", async () => {
    const task = review(result("f(1)", "throws E", "2"));
    const { answer, told } = await ask(workplace(), task, "choice: 1", "choice: 1 - it is sorted");
    expect(told).toEqual([expect.stringContaining("has to say what was chosen")]);
    expect(answer).toMatchObject({
      marks: [{ verdict: "fine", why: "it is sorted", isChoice: true }],
    });
  });

  it.each([
    ["fine: 1 2", "fine"],
    ["asked: 1 2", "asked"],
  ])(
    "that asks for two results of one call is told so once, and says %j",
    async (reply, verdict) => {
      const rivals = ["a", "b"].map((text, i) => ({
        ...result("f(1)", "1", text),
        versions: keys.slice(i, i + 1),
      }));
      const { answer, told } = await ask(workplace(), review(...rivals), "asked: 1 2", reply);
      expect(told).toEqual([expect.stringContaining("cannot ask for each: 1 and 2")]);
      expect(answer).toMatchObject({ marks: [{ verdict }, { verdict }] });
    },
  );

  it("is told that the brief is only a reading, unless a person has approved it", async () => {
    const place = workplace();
    const approved = { ...place.run, started: { ...place.run.started, mode: "plan" } } as const;
    const task = review(result("f(1)", "1", "2"));
    const seenIn = async (run: typeof place.run) =>
      (await ask({ ...place, run }, task, "asked: 1")).seen[0];
    expect(await seenIn(place.run)).toContain("one agent's reading");
    expect(await seenIn(approved)).not.toContain("one agent's reading");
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
    [null, "No build runs before the script"],
    ["true", "`true` runs on each side before the script"],
  ])("is told whether a build runs: %j", async (build, words) => {
    const { seen } = await ask(sandboxed({ config: { setup: build } }), task, fenced(direct));
    expect(seen[0]).toContain(words);
  });

  it("is asked once to do without a file that only one version has", async () => {
    const own = patchOf(`${swap(right)}@@ src/half.mjs new\n${fenced("export const half = 1;")}`);
    const partial = `import { half } from "./src/half.mjs";\n${script("round(half)")}`;
    const versions = [own, patchOf(swap("Math.trunc(x)"))];
    expect(
      await ask(sandboxed(), { ...task, versions }, fenced(partial), fenced(direct)),
    ).toMatchObject({
      answer: { kind: "script", text: direct },
      told: [expect.stringMatching(/fails on version B[^]*does not prescribe/u)],
    });
  });

  it("need not reach the lines of generated files", async () => {
    const body = "export function f() {\n  return 1;\n}";
    const built = patchOf(`${swap(right)}@@ lib/a.mjs new\n${fenced(body)}`);
    const paths = built.edits.slice(1).map(({ path }) => path);
    const generation = { regenerated: [{ command: "make", paths }], stale: [], drifting: [] };
    const toldOf = async (only: Patch) =>
      (await ask(sandboxed(), { ...task, versions: [only] }, fenced(direct))).told;
    expect(await toldOf(built)).toEqual([expect.stringContaining("lib/a.mjs")]);
    expect(await toldOf({ ...built, generation })).toEqual([]);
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

it.skipIf(!isolates)("keeps the last argument of a long call for the ballots", async () => {
  const call = `round(-2.5, "${"word ".repeat(100)}", { last: true })`;
  const [place, one] = [sandboxed(), patchOf(swap(right))];
  const observations = await Promise.all(
    [null, one].map((side) =>
      observe(place, { version: side, scripts: [script(call)], suites: [] }),
    ),
  );
  const findings = findingsOf({ samples: [], observations }, [one], false);
  const { seen } = await ask(place, { ...review(...findings), versions: [one] }, "asked: 1 2");
  expect(seen[0]).toContain(`${call}\n  today: -2`);
});
