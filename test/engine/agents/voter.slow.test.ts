// A voter approves a patch or objects to it, and an objection counts only if it reproduces.
import { describe, expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { approves } from "../../core/run/answers.ts";
import {
  ask,
  fenced,
  inSandbox,
  patchOf,
  probing,
  setup,
  source,
  swap,
  votingOn,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const place = sandboxed();
/** It misses the issue's example, and changes the result for -1.7. */
const task = votingOn(patchOf(swap("x < 0 ? Math.ceil(x) : Math.round(x)")));
const objecting = (lines: string) => `ANSWER\nsetup: ${setup}\nfault: It is wrong.\n${lines}`;
const quote = "quote: should be -3";

describe.skipIf(!isolates)("a voter", () => {
  it("probes today's code and the patch, and can approve with a remote fault", async () => {
    const vote = "ANSWER\napprove\nremote: Rare.\ncall: round(-1.7)\nremote: Without a call.";
    expect(await ask(place, task, probing("round(-1.7)"), vote)).toMatchObject({
      told: [expect.stringContaining("round(-1.7)\n  today: -2\n  patch: -1")],
      answer: { objections: [], remote: [{ says: "Rare.", call: { result: "-1" } }] },
    });
  });

  it.each([
    ["breaks what works today", "call: round(-1.7)\nshould: -2", "-1", true],
    ["contradicts the issue", `call: round(-2.5)\nshould: -3\n${quote}`, "-2", false],
    ["gives another type", `call: round(4)\nshould: "4"\n${quote}`, "4", false],
    ["gives another nesting", `call: [round(4)]\nshould: [[4]]\n${quote}`, "4", false],
    ["makes a command fail anew", `call: $ grep ceil ${source} && (exit 3)`, "code 3", false],
    ["is a command", `call: $ grep -o 'Math.[a-z]*' ${source}`, "Math.ceil", true],
  ])("objects with a call that %s", async (_, lines, result, isRegression) => {
    expect(await ask(place, task, objecting(lines))).toMatchObject({
      told: [],
      answer: { objections: [{ call: { result: expect.stringContaining(result) }, isRegression }] },
    });
  });

  it.each([
    [quote, "has no call"],
    [`call: round(-1.7)\nshould: -1\n${quote}`, "what you expect"],
    ["call: round(-2.5)\nshould: -3\nquote: halves go outwards", "quotes no words"],
    ["call: ruond(-2.5)\nshould: -3", "may be wrong"],
    [`call: $ round(-2.5)\nshould: -3\n${quote}`, "may be wrong"],
    [`call: $ echo 'open\nshould: -3\n${quote}`, "may be wrong"],
    [`call: Math.random()\nshould: -3\n${quote}`, "may be wrong"],
  ])("is told once that %j shows nothing, and is spoiled if it insists", async (lines, why) => {
    expect(await ask(place, task, objecting(lines))).toMatchObject({
      told: [expect.stringContaining(why)],
      answer: { kind: "spoiled", flag: "check" },
    });
  });

  it("repeats the statements of its setup, but not an import", async () => {
    const lines = [setup, "let n = 0;", "n += 1;", "n += 1;"].map((one) => `setup: ${one}\n`);
    const { answer } = await ask(
      place,
      task,
      objecting(`${lines.join("")}call: round(n)\n${quote}`),
    );
    expect(answer).toMatchObject({ objections: [{ call: { result: "2" } }] });
  });

  it.each([
    ["const half = 0.5;", "const half = 2.5;", "half"],
    ["function half() { return 0.5; }", "function half() { return 2.5; }", "half()"],
    ["const all = [];\nsetup: all.push(0.5);", "const all = [2.5];", "all.at(-1)"],
  ])("gives each call the helper above it, after %j", async (first, second, value) => {
    const claims = [first, second].map(
      (one) => `setup: ${one}\nremote: Rare.\ncall: round(${value})`,
    );
    const { answer } = await ask(
      place,
      task,
      `ANSWER\napprove\nsetup: ${setup}\n${claims.join("\n")}`,
    );
    expect(answer).toMatchObject({
      remote: [{ call: { result: "1" } }, { call: { result: "3" } }],
    });
  });

  it("is shown the import of a file that exists, whatever the brief has planned", async () => {
    const planned = sandboxed({ unit: { files: ["src/planned.mjs", source] } });
    const { seen } = await ask(planned, task, "ANSWER\napprove");
    expect(seen[0]).toContain(`setup: ${setup}`);
  });

  it("approves after a dropped objection only by saying so", async () => {
    const after = async (reply: string) => (await ask(place, task, objecting(""), reply)).answer;
    expect(await after("ANSWER\napprove")).toEqual(approves);
    expect(await after("ANSWER as it is")).toMatchObject({ kind: "spoiled" });
  });

  it("cannot show a fault by editing its workspace", async () => {
    const edit = `SHELL\n${fenced(`sed -i s/Math.round/-Math.abs/ ${source}; cat ${source}`)}`;
    expect(await ask(place, task, edit, objecting("call: round(4)\nshould: 4"))).toMatchObject({
      told: [expect.stringContaining("ceil(x) : -Math.abs"), expect.stringContaining("gives 4")],
      answer: { kind: "spoiled" },
    });
  });
});

it.each([
  ["ANSWER\napprove", approves],
  [objecting("call: round(1)"), { objections: [{ says: "It is wrong.", call: null }] }],
  ["ANSWER\n1. fault: It is wrong.", { objections: [{ says: "It is wrong." }] }],
  ["ANSWER\nI do not approve.", { flag: "format" }],
  ["ANSWER\napprove: no", { flag: "format" }],
])("reads the vote %j without a sandbox", async (reply, answer) => {
  expect((await ask(workplace(), task, reply)).answer).toMatchObject(answer);
});
