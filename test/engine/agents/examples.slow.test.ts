// What code does is measured, never claimed: a brief's examples and commands.
import { describe, expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  coding,
  fenced,
  inSandbox,
  observe,
  patchOf,
  right,
  setup,
  source,
  swap,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const place = sandboxed();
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
const rounding = (x: number) =>
  `node -e 'import("./src/round.mjs").then(({ round }) => console.log(round(${x})))'`;
const withExamples = (...results: readonly (string | null)[]) => ({
  brief: { requirements: results.map((today) => ({ example: today && { today } })) },
});

describe.skipIf(!isolates)("a brief", () => {
  it("is written with today's code in view, and with commands run on it", async () => {
    const { answer, told, seen } = await ask(
      place,
      briefing,
      `SHELL\n${fenced(rounding(41.6))}`,
      brief,
    );
    expect(seen[0]).toContain("Math.round(x)");
    expect(told).toEqual([expect.stringContaining("\n42\n")]);
    expect(answer).toMatchObject(withExamples("-2", "3"));
  });

  const holds = (command: string) => `kind: holds\ncommand: ${command}\nreply: It does.`;

  it("that says the issue holds goes back until its command works, and quotes it", async () => {
    const replies = [holds(""), holds("cat nothing"), holds(rounding(41.6))];
    const { answer, told } = await ask(place, briefing, ...replies);
    expect(told).toEqual([
      expect.stringContaining("No command"),
      expect.stringContaining("nothing"),
    ]);
    expect(answer).toMatchObject({ brief: { reply: expect.stringMatching(/41\.6.*\n {4}42$/u) } });
  });

  it("takes nothing in its author's workspace as evidence", async () => {
    const replies = [`SHELL\n${fenced("echo yes > proof")}`, holds("cat proof"), "ANSWER as it is"];
    expect((await ask(place, briefing, ...replies)).answer).toMatchObject({
      brief: { reply: expect.stringContaining("read, not run") },
    });
  });

  it("hands on what its author found out", async () => {
    const text = brief.replace("must:", "facts: Only money.mjs calls it.\nmust:");
    const { answer } = await ask(place, briefing, text);
    const [unit] =
      answer.kind === "brief" && answer.brief.kind === "change" ? answer.brief.units : [];
    const { seen } = await ask(sandboxed({ unit: { facts: unit?.facts ?? "" } }), coding, "");
    expect(seen[0]).toContain("Only money.mjs calls it.");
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

  it("keeps a call for which a parser throws its own SyntaxError", async () => {
    const text = brief.replace("round(-2.5)", 'round(JSON.parse("{"))');
    expect(await ask(place, briefing, text)).toMatchObject({
      answer: { brief: { requirements: [{ example: { today: containing("SyntaxError") } }, {}] } },
      told: [],
    });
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

it.skipIf(!isolates)("runs the brief's examples on an answer that is to be counted", async () => {
  const { cells } = await observe(place, {
    version: patchOf(swap(right)),
    scripts: [],
    suites: [],
  });
  expect(cells).toMatchObject([{ input: "round(-2.5)", result: "-3" }]);
});
