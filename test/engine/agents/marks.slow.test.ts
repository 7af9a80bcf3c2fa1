// What an agent has seen reaches the next one, who must settle it. False alarms reach nobody.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  examining,
  fenced,
  inSandbox,
  patchOf,
  probing,
  right,
  script,
  setup,
  swap,
  together,
  votingOn,
  withStore,
} from "./workplace.ts";

const placeOf = await inSandbox();
const place = placeOf({ config: { test: together } });
const ceil = "x < 0 ? Math.ceil(x) : Math.round(x)";
const task = votingOn(patchOf(swap(ceil)));
const [approve, correction] = ["ANSWER\napprove", swap(right, ceil)];
const search = [
  probing("round(1)"),
  probing("round(2)", "round(-2.5)"),
  "MARK #3 It should be -3.",
];
const call = { input: "round(-2.5)", result: "-2" };
const mark = { says: "It should be -3.", call, status: "doubted" } as const;
const lead = { ...mark, quote: "", call: { ...call, setup: [], script: script(call.input) } };

describe.skipIf(!isolates)("a marked row", () => {
  it.each([
    ["approves", approve, { examination: { findings: [mark] }, handover: { setup } }],
    [
      "is spoiled",
      "I have no idea.",
      { kind: "spoiled", handover: { marks: [{ says: mark.says, call }] } },
    ],
    ["lifts it", `${approve}\nlifted: ${mark.says}`, { examination: { findings: [mark] } }],
    ["edits something else", swap("0 > x", "x < 0"), { examination: { findings: [mark] } }],
    [
      "makes it crash",
      swap("x.toFixed(-1)", "Math.ceil(x)"),
      { examination: { findings: [{ status: "doubted" }] } },
    ],
  ])("stays if its agent %s", async (_, reply, answer) => {
    expect(
      (await ask(place, task, ...search, reply, reply.startsWith("@@") ? approve : reply)).answer,
    ).toMatchObject(answer);
  });

  it("is settled by a correction", async () => {
    expect((await ask(place, task, ...search, correction)).answer).toMatchObject({
      examination: { findings: [] },
      handover: { marks: [] },
    });
  });

  it("stays if it is marked again after a wrong correction", async () => {
    const again = `EDIT\n${swap("-1", "Math.ceil(x)")}\n${probing(call.input)}MARK #4 Still wrong.`;
    expect((await ask(place, task, ...search, again, approve)).answer).toMatchObject({
      examination: {
        findings: [{ says: "Still wrong.", call: { result: "-1" }, status: "doubted" }],
      },
    });
  });

  it("survives a crash", async () => {
    const stored = withStore(place);
    await expect(ask(stored, task, ...search, new Error("killed"))).rejects.toThrow("killed");
    expect((await ask(stored, task, approve)).answer).toMatchObject({
      examination: { findings: [mark] },
    });
  });

  it("can be a line of the answer, with or without a row", async () => {
    const reply = `${approve}\nmark: #1 ${mark.says}\nmark: A million calls are slow.`;
    expect((await ask(place, task, probing(call.input), reply)).answer).toMatchObject({
      examination: { findings: [mark, { call: null, status: "doubted" }] },
    });
  });

  it.each([
    ["lifted: F1 Halves may go up.", { lifted: [{ call }] }],
    ["lifted: L1 A saved conversation has this name.", { lifted: [{ call }] }],
    [
      "fault: Halves go up.\ncall: F1\nquote: should be -3",
      { findings: [{ call, status: "blocking" }] },
    ],
    ["old: Halves go up.\ncall: F1", { findings: [{ call, status: "old" }] }],
  ])("must be settled by the next voter, as with %j", async (lines, examination) => {
    const led = votingOn(task.patch, { findings: [lead] });
    expect(await ask(place, led, approve, `${approve}\n${lines}`)).toMatchObject({
      told: [expect.stringContaining(`F1: ${mark.says}`)],
      answer: { examination },
    });
  });
});

describe.skipIf(!isolates)("a fault", () => {
  const objections = [
    { says: "Halves go up.", quote: "", call: lead.call, should: "-3", isRegression: false },
  ];
  const led = votingOn(task.patch, { objections });

  it("is no old bug if today's code gives another result", async () => {
    const reply = `${approve}\nsetup: ${setup}\nold: It goes up.\ncall: round(-1.7)`;
    expect((await ask(place, task, reply)).answer).toMatchObject({
      examination: { findings: [{ status: "doubted" }] },
    });
  });

  it.each([
    ["keeps its result", swap("0 > x", "x < 0"), "blocking"],
    ["has become pointless", swap("x.toFixed(-1)", "Math.ceil(x)"), "doubted"],
  ])("that is lifted and whose call %s is never shown as corrected", async (_, edit, status) => {
    expect((await ask(place, led, `ANSWER\nlifted: F1\n${edit}`, approve)).answer).toMatchObject({
      examination: { findings: [{ status }] },
    });
  });

  it.each([
    ["fault", { findings: [{ quote: "should be -3", status: "blocking" }] }],
    ["decision", { decisions: [{ quote: "" }] }],
  ])("lends its quote only to a fault, as a %s shows", async (kind, examination) => {
    const quoted = votingOn(task.patch, { findings: [{ ...lead, quote: "should be -3" }] });
    const reply = `ANSWER\n${kind}: Halves go up.\ncall: F1\nor: They go down.`;
    expect((await ask(place, quoted, reply)).answer).toMatchObject({ examination });
  });

  it("is the only job of its corrector, who is reminded of it", async () => {
    const own = { ...examining(task.patch), purpose: "correct", objections } as const;
    expect(await ask(place, own, "ANSWER as it is", correction)).toMatchObject({
      told: [expect.stringContaining("F1: Halves go up.")],
      answer: {
        examination: { findings: [{ before: "-2", call: { result: "-3" }, status: "corrected" }] },
      },
    });
  });

  it("stays listed when its voter is sent back and names another", async () => {
    const found = (input: string) => `setup: ${setup}\nfault: ${input}\ncall: ${input}\n`;
    const first = `ANSWER\n${found("round(-2.5)")}${found("round(7)")}${correction}`;
    const { answer } = await ask(place, task, first, `ANSWER\n${found("round(-1.7)")}`);
    expect(answer).toMatchObject({
      examination: { findings: [{ status: "corrected" }, { status: "corrected" }] },
    });
  });

  it("that a corrector's own edit has brought is blocking, and not corrected", async () => {
    const own = { ...examining(task.patch), purpose: "correct" } as const;
    const lines = `setup: ${setup}\nfault: Five is six now.\ncall: round(5.2)\nshould: 5\n`;
    const edit = swap("x === 5.2 ? 6 : x < 0", "x < 0");
    expect(await ask(place, own, `ANSWER\n${lines}${edit}`, "ANSWER as it is")).toMatchObject({
      told: [expect.stringContaining("count as not corrected")],
      answer: {
        examination: { findings: [{ should: "5", isRegression: true, status: "blocking" }] },
      },
    });
  });

  it("is not called corrected while its voter lists the new result as wrong", async () => {
    const reply =
      "ANSWER\nfault: Still up.\ncall: F1\nrare: yes\nshould: -3\nquote: should be -3\n";
    const edit = swap("-1", "Math.ceil(x)");
    const { answer } = await ask(place, votingOn(task.patch, { findings: [lead] }), reply + edit);
    expect(answer).toMatchObject({
      examination: { findings: [{ says: "Still up.", status: "rare" }] },
    });
  });

  it("is rare if a comment corrects it", async () => {
    const edit = swap("  // Rounds.\n  return", "  return");
    const reply = `ANSWER\nfault: No comment.\ncall: $ grep -c // src/round.mjs\n${edit}`;
    expect((await ask(place, task, reply)).answer).toMatchObject({
      examination: { findings: [{ isRare: true, status: "corrected" }] },
    });
  });
});

describe.skipIf(!isolates)("an examiner", () => {
  it.each([
    [40, false],
    [41, true],
  ])("of %i lines is told to search deeply: %s", async (lines, isDeep) => {
    const own = examining({ ...task.patch, lines });
    const { seen, answer } = await ask(place, own, probing("round(1)"), "ANSWER as it is");
    expect(seen[0]?.includes("at least 60 calls")).toBe(isDeep);
    expect(answer.kind === "code" && answer.examination?.isDeep).toBe(isDeep || undefined);
  });

  it("is the last agent to be sent back for a red flag that it keeps", async () => {
    const config = { test: together, redFlags: { invisible: "person" } } as const;
    const flagging = placeOf({ config });
    const hidden = swap('"\u200B" && Math.ceil(x)', "Math.ceil(x)");
    const first = await ask(flagging, examining(task.patch), hidden, "ANSWER as it is");
    assert(first.answer.kind === "code", "the patch is examined");
    const second = await ask(flagging, votingOn(first.answer), swap("0 > x", "x < 0"), approve);
    expect(first.told.join()).toContain("invisible:");
    expect(second).toMatchObject({ told: [], answer: { flags: ["invisible"] } });
  });
});

describe.skipIf(!isolates)("no change for callers", () => {
  async function changedBy(code: string, row: string) {
    const patch = { ...patchOf(swap(code)), diff: `+${code}` };
    const probe = `PROBE\n${fenced(script("round(-2.5)", row))}`;
    const { answer } = await ask(place, examining(patch), probe, "ANSWER as it is");
    return (
      answer.kind === "code" &&
      answer.examination?.comparison.changed.flatMap(({ input, isNew }) => (isNew ? [] : input))
    );
  }

  it("is a row that measures time", async () => {
    const row = "{ const t = Date.now(); return [round(-2.5), Date.now() - t < 1e6]; }";
    expect(await changedBy(right, row)).toEqual(["round(-2.5)"]);
  });

  it.each([
    ["should", 1],
    ["unasked", 2],
  ])("is a refusal of the option %s only if the issue brings it", async (name, length) => {
    const code = `arguments[1]?.${name} ? x.toFixed(-1) : ${right}`;
    expect(await changedBy(code, `round(1, { ${name}: true })`)).toHaveLength(length);
  });
});
