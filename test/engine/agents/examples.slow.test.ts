// What code does is measured, never claimed: a brief's examples, commands, and scripts on versions.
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
  script,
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

  describe("that leaves a changed line out", () => {
    const guarded = patchOf(swap(`x === 0\n    ? 0\n    : ${right}`));
    const asked = { role: "script", versions: [version, guarded] } as const;
    const narrow = script("round(1)");
    const wide = script("round(1)", "round(0)");

    it.each([
      ["is replaced by one that runs it", fenced(wide), wide],
      ["stays if the next runs no more", fenced(script("round(2)")), narrow],
      ["stays if no caller can reach the line", "none", narrow],
    ])("%s", async (_, reply, text) => {
      expect(await ask(place, asked, fenced(narrow), reply)).toMatchObject({
        answer: { text },
        told: [containing(`version B, ${source}\n3: ? 0\n`)],
      });
    });

    it("is reported with the version, where no other script runs the line", async () => {
      const unreached = async (scripts: readonly string[]) =>
        (await observe(place, { version: guarded, scripts, suites: [] })).unreached;
      expect(await unreached([narrow])).toEqual([`${source}:3`]);
      expect(await unreached([narrow, wide])).toBeUndefined();
    });
  });

  it("shows a version's tenfold slowdown as a result of its own", async () => {
    const waits = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, x > 5 ? 900 : 0)";
    const slow = patchOf(swap(`(${waits}, Math.round(x))`));
    const scripts = [script("round(1)", "round(9)")];
    const { cells } = await observe(place, { version: slow, scripts, suites: [] });
    expect(cells.map(({ result }) => result)).toEqual(["-2", "1", containing("ten times as long")]);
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
