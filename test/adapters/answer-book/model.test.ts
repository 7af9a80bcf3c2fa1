// The book as a model: what it draws in each role, read by the readers of real replies.
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { openBook } from "../../../src/adapters/answer-book/model.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import type { Finding, Patch, RoleTask } from "../../../src/core/election/election.ts";
import type { Result } from "../../../src/core/kernel.ts";
import { readEdits } from "../../../src/core/patch/format.ts";
import { readResultBallot } from "../../../src/core/prompts/ballot.ts";
import { readApproval } from "../../../src/core/prompts/brief.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { readReply } from "../../../src/core/prompts/tools.ts";
import { withContract } from "../../../src/features/contracts/model/brief.ts";
import { treeOf } from "../sandbox/job.ts";
import { syntax } from "./prompts.ts";
import { bookOf, documented } from "./stage.ts";

function value<T>(result: Result<T, string>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const never = { right: 0, wrong: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 };
const written = {
  ...parse(documented),
  odds: { ...never, right: 1 },
  choice: { other: 0, none: 0 },
};
const briefText: string = written.brief.right[0].text;
const brief = value(readBrief(briefText, []));
const [entry] = bookOf(written).units;
const [right = "", other = "", wrong = ""] = (entry?.code ?? [])
  .flatMap((one) => [...one.right, ...one.wrong])
  .map(({ text }) => text);
const tree = treeOf({ "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n" });
const code: RoleTask = { role: "code", refused: [], scripts: [] };
const seeds = Array.from({ length: 400 }, (_, i) => i);

function asker(task: RoleTask, more = {}, turns: Prompt["turns"] = [], seed = 1) {
  const model = openBook({ book: bookOf({ ...written, ...more }), seed, syntax });
  const unit = task.role !== "approval" && brief.kind === "change" ? brief.units[0] : null;
  const about = { task: { ...task, round: 0, n: 0 }, unit: unit ?? null, part: null, tree };
  const prompt = { about, system: "s", user: "u", turns, outputTokensMax: 500 };
  return async (n: number) => {
    const sample = await model.sample(prompt, { model: 0, variant: 0, temperature: 0, seed: n });
    if (sample.kind === "faltered") throw new Error(sample.because);
    return sample;
  };
}

const many = (...asked: Parameters<typeof asker>) => Promise.all(seeds.map(asker(...asked)));

it("a ballot knows a right brief whatever its try noted about contracts", async () => {
  if (brief.kind !== "change") throw new Error("the book's brief is a change");
  const requirements = brief.requirements.map((one) => withContract(one, null, "Left out."));
  const { text } = await asker({ role: "approval", briefs: [{ ...brief, requirements }] })(0);
  expect(text).toContain("approve: A");
});

describe("the scripts of a unit", () => {
  const imported = 'import { round } from "./src/round.js";';
  const scripts = [1, 2].map((n) => `${imported}\nshow(() => round(${n}));\n`);
  const more = { units: [{ ...written.units[0], scripts }] };
  const linesOf = async (isAlone: boolean, turns: Prompt["turns"] = []) => {
    const { text } = await asker({ role: "script", versions: [], isAlone }, more, turns)(0);
    return text.split("\n").filter((line) => line.includes("round"));
  };
  const first = [imported, "show(() => round(1));"];

  it("are handed in as one by a single author, with a shared import once", async () => {
    expect(await linesOf(true)).toEqual([...first, "show(() => round(2));"]);
  });

  it("stay apart among several authors, and once they have failed as one", async () => {
    expect(await linesOf(false)).toEqual(first);
    expect(await linesOf(true, [{ reply: "ANSWER\nboth", feedback: "It fails." }])).toEqual(first);
  });
});

describe("replies", () => {
  const mixed = { odds: { ...never, right: 4, wrong: 1 } };

  it("depend on the seeds and not on the order of calls", async () => {
    const backwards = await Promise.all(seeds.toReversed().map(asker(code, mixed)));
    expect(await many(code, mixed)).toEqual(backwards.toReversed());
    expect(await many(code, mixed, [], 2)).not.toEqual(backwards.toReversed());
  });

  it("follow the odds, with right texts drawn evenly", async () => {
    const all = await many(code, mixed);
    const share = (of: string) => all.filter(({ text }) => text === `ANSWER\n${of}`).length / 400;
    expect([right, other, wrong].map(share)).toEqual(
      [0.4, 0.4, 0.2].map((n) => expect.closeTo(n, 1)),
    );
  });

  it("cost nothing, count tokens, and do not tell which are right", async () => {
    const usage = { inputTokens: 1, outputTokens: expect.any(Number), microUsd: 0 };
    const text = expect.not.stringContaining("positive halves");
    for (const one of await many(code, mixed)) {
      expect(one).toEqual({ kind: "answered", text, finish: "stop", usage });
    }
  });

  const mostly = (kind: string) => ({ odds: { ...never, [kind]: 1 } });

  it.each([
    ["truncated", { flag: "truncation" }],
    ["overlong", { flag: "length" }],
    ["refusing", { flag: "refusal" }],
    ["looking", { lines: ["LIST .", "READ src/round.js#round"] }],
  ])("that are %s are read as such", async (kind, reply) => {
    expect(readReply(await asker(code, mostly(kind))(0), 500)).toMatchObject(reply);
  });

  it("that are misformatted hold no edit and no ballot", async () => {
    for (const { text } of await many(code, mostly("misformatted"))) {
      expect(value(readEdits(text))).toEqual([]);
    }
    for (const { text } of await many(
      { role: "approval", briefs: [brief] },
      mostly("misformatted"),
    )) {
      expect(readApproval(text, 1).ok).toBe(false);
    }
  });

  it.each([
    ["as it is", right],
    ["anew", wrong],
  ])("after a failed try say: %s", async (mode, tried) => {
    const sample = await asker(code, {}, [{ reply: `ANSWER\n${tried}`, feedback: "" }])(0);
    expect(readReply(sample, 500)).toMatchObject({ mode });
  });

  it("refuse by name what has no entry", async () => {
    const text = expect.stringContaining('no entry for the unit "Round halves away from zero"');
    expect(await asker(code, { units: [] })(0)).toMatchObject({ kind: "refused", text });
  });
});

describe("ballots", () => {
  const texts = ["up", "downwards", "down"].map((word) => briefText.replace("down", word));
  const task: RoleTask = {
    role: "approval",
    briefs: texts.map((text) => value(readBrief(text, []))),
  };
  const two = { brief: { right: texts.slice(1).map((text) => ({ text })) } };

  it("approve all right briefs alike", async () => {
    const good = { approved: true, covered: 1 };
    const { text } = await asker(task, two)(0);
    expect(value(readApproval(text, 3))).toMatchObject([{ approved: false }, good, good]);
  });

  it("err as often as the odds say", async () => {
    const all = await many(task, { ...two, choice: { right: 6, other: 3, none: 1 } });
    const share = (end: string) => all.filter(({ text }) => text.endsWith(end)).length / 400;
    expect(share("approve: B C")).toBeCloseTo(0.6, 1);
    expect(share("approve: none")).toBeCloseTo(0.1, 1);
  });

  it("judge results, cases and versions by what the book calls right", async () => {
    const patch = (key: string, text = ""): Patch => ({
      key,
      edits: value(readEdits(text)),
      diff: "",
      lines: 1,
      flags: [],
      warned: [],
    });
    const of = (version: string) => ({ id: "", versions: [version], required: true });
    const row = (version: string, input: string, today: string, result: string): Finding => ({
      ...of(version),
      kind: "result",
      row: input,
      script: 1,
      input,
      today,
      result,
    });
    const failing = (suite: string): Finding => ({
      ...of("bad"),
      kind: "case",
      suite,
      name: "",
      error: "",
    });
    const table: [Finding, string | undefined][] = [
      [row("bad", "round(-2.5)", "-2", "-3"), "asked"],
      [row("bad", "round(-2.5)", "-2", "-2"), "misses"],
      [row("bad", "round(2.5)", "3", "2"), "breaks"],
      [row("good", "round(0.5)", "1", "1"), "fine"],
      [row("bad", "round(0.5)", "1", "0"), "breaks"],
      [row("bad", "round(1.5)", "2", "1"), "fine"],
      [failing("right"), "misses"],
      [failing("wrong"), "fine"],
      [{ ...of("good"), kind: "version" }, "fine"],
      [{ ...of("bad"), kind: "version" }, "misses"],
      [{ ...of("bad"), kind: "version", required: false }, undefined],
    ];
    const findings = table.map(([one], i) => ({ ...one, id: `${i}` }));
    const versions = [patch("bad", wrong), patch("good", other)];
    const suites = [patch("right", entry?.tests[0]?.right[0]?.text), patch("wrong")];
    const { text } = await asker({ role: "review", versions, suites, scripts: [], findings })(0);
    const marks = value(readResultBallot(text, findings));
    const verdicts = findings.map(({ id }) => marks.find((one) => one.finding === id)?.verdict);
    expect(verdicts).toEqual(table.map(([, verdict]) => verdict));
  });
});
