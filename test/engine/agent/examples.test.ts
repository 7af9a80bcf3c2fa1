// What code does is measured, never claimed: a brief's examples, RUN, and scripts on versions.
import { describe, expect, it } from "vitest";
import { isolates } from "../../sandbox/opened.ts";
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

const place = (await inSandbox())();
const containing = (text: string): unknown => expect.stringContaining(text);
const briefing = { role: "brief", faults: [] } as const;
const brief = `ANSWER
setup: ${setup}
unit: Round away from zero
does: Change round.
files: ${source}#round
must: Negative halves go down.
quote: should be -3
call: round(-2.5)
gives: -3
stays: Positive halves go up.
call: round(2.5)
`;
const withExamples = (...results: readonly (string | null)[]) => ({
  brief: { requirements: results.map((today) => ({ example: today && { today } })) },
});

describe.skipIf(!isolates)("a brief", () => {
  it("is written with today's code in view, and with scripts run on it", async () => {
    const { answer, told, seen } = await ask(
      place,
      briefing,
      `RUN\n${fenced(script("round(41.6)"))}`,
      brief,
    );
    expect(seen[0]).toContain("Math.round(x)");
    expect(told).toEqual([expect.stringMatching(/round\(41\.6\).* 42/u)]);
    expect(answer).toMatchObject(withExamples("-2", "3"));
  });

  it.each([
    ["a mistyped call", brief.replace("round(2.5)", "ruond(2.5)"), "ruond", ["-2", null]],
    ["a mistyped demand", brief.replace("round(-2.5)", "ruond(-2.5)"), "ruond", [null, "3"]],
    ["a wrong import", brief.replace("./src/round", "./lib/round"), "lib/round", [null, null]],
    [
      "an outdated test that does not exist",
      `${brief}outdated: halves go up`,
      "rounds halves up",
      ["-2", "3"],
    ],
  ])("goes back for %s, and keeps only examples that ran", async (_, text, named, results) => {
    const { answer, told } = await ask(place, briefing, text, "ANSWER as it is");
    expect(told).toEqual([containing(named)]);
    expect(answer).toMatchObject(withExamples(...results));
  });

  it("goes back for a call that is no expression", async () => {
    const { told } = await ask(
      place,
      briefing,
      brief.replace("round(-2.5)", "round of -2.5"),
      brief,
    );
    expect(told).toEqual([containing("SyntaxError")]);
  });

  it("keeps the example of a module that it creates", async () => {
    const text = brief.replaceAll(source, "src/new.mjs").replace(/stays:[^]*/u, "");
    const requirements = [{ example: { today: containing("new.mjs") } }];
    expect(await ask(place, briefing, text)).toMatchObject({
      answer: { brief: { requirements } },
      told: [],
    });
  });

  it("has parts only while a further level of child runs is allowed", async () => {
    const part = brief.replace("unit:", "part:");
    const kinds = [0, 1].map(
      async (runDepthMax) =>
        (await ask(workplace({ limits: { runDepthMax } }), briefing, part)).answer.kind,
    );
    expect(await Promise.all(kinds)).toEqual(["spoiled", "brief"]);
  });

  it("has no examples without a sandbox", async () => {
    expect((await ask(workplace(), briefing, brief)).answer).toMatchObject(
      withExamples(null, null),
    );
  });

  it("whose examples hold already goes back, and may become a reply", async () => {
    const { answer } = await ask(
      place,
      briefing,
      brief.replace("gives: -3", "gives: -2"),
      "kind: holds\nreply: It does.",
    );
    const reply = expect.stringMatching(/^It does\.[^]*round\(-2\.5\) gives -2/u);
    expect(answer).toMatchObject({ brief: { kind: "holds", reply } });
  });

  it("answers a support question in one call", async () => {
    const asked = await ask(place, briefing, "ANSWER\nkind: answer\nreply: Use round.");
    expect(asked).toMatchObject({ answer: { brief: { kind: "answer" } }, told: [] });
  });
});

describe.skipIf(!isolates)("a script", () => {
  const version = patchOf(swap(right));
  const task = { role: "script", versions: [version] } as const;

  it("goes back where its own calls are wrong", async () => {
    const text = script("round(null)");
    expect(await ask(place, task, fenced(script("ruond(1)")), fenced(text))).toMatchObject({
      answer: { text },
      told: [containing("ruond")],
    });
  });

  it("costs no call where the unit changes no code", async () => {
    const { run } = workplace({ unit: { files: ["README.md"] } });
    expect(await ask({ ...place, run }, task)).toMatchObject({ answer: { text: "" }, prompts: [] });
  });

  it("runs on today's code and on a version; unsteady rows have no result", async () => {
    const scripts = ["", script("round(-1.5)", "String(process.hrtime.bigint())")];
    const columns = [null, version].map(async (one) => {
      const { cells } = await observe(place, { version: one, scripts, suites: [] });
      return cells.map((cell) => `${cell.script} ${cell.result}`);
    });
    expect(await Promise.all(columns)).toEqual([
      ["0 -2", "2 -1", "2 null"],
      ["0 -3", "2 -2", "2 null"],
    ]);
  });
});
