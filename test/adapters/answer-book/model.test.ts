// The book as a model: what it draws in each role, read by the readers of real replies.
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { openBook } from "../../../src/adapters/answer-book/model.ts";
import { treeAfter } from "../../../src/adapters/answer-book/patches.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import type { Patch, RoleTask, Solution } from "../../../src/core/election/election.ts";
import type { Result } from "../../../src/core/kernel.ts";
import { readEdits } from "../../../src/core/patch/format.ts";
import { readApproval } from "../../../src/core/prompts/brief.ts";
import { readClaims } from "../../../src/core/prompts/examine.ts";
import { splitOverview } from "../../../src/core/prompts/overview.ts";
import { describeTask, editTask, type Prompt } from "../../../src/core/prompts/prompt.ts";
import { readReply } from "../../../src/core/prompts/tools.ts";
import { withContract } from "../../../src/features/contracts/model/brief.ts";
import { readDescription } from "../../../src/core/editor/model/description.ts";
import { numberedText, numberLines } from "../../../src/core/editor/model/numbered-patch.ts";
import { describerQuestion, readCommits } from "../../../src/core/editor/prompts.ts";
import { treeOf } from "../sandbox/job.ts";
import { bookOf, documented, textIn } from "./stage.ts";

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
const [right = "", other = "", wrong = ""] = [entry?.code.right, entry?.code.wrong]
  .flatMap((answers) => answers ?? [])
  .map(({ text }) => text);
const tree = treeOf({ "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n" });
const code: RoleTask = { role: "code" };
const seeds = Array.from({ length: 400 }, (_, i) => i);

function asker(task: RoleTask, more = {}, asked: Partial<Prompt> = {}, seed = 1) {
  const model = openBook({ book: bookOf({ ...written, ...more }), seed });
  const unit = task.role !== "approval" && brief.kind === "change" ? brief.units[0] : null;
  const about = { task: { ...task, round: 0, n: 0 }, unit: unit ?? null, part: null, tree };
  const prompt = { about, system: "s", user: "u", outputTokensMax: 500, ...asked };
  return async (n: number) => {
    const sample = await model.sample(prompt, { model: 0, variant: 0, temperature: 0, seed: n });
    if (sample.kind === "failed") throw new Error(sample.because);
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

describe("replies", () => {
  const mixed = { odds: { ...never, right: 4, wrong: 1 } };

  it("depend on the seeds and not on the order of calls", async () => {
    const backwards = await Promise.all(seeds.toReversed().map(asker(code, mixed)));
    expect(await many(code, mixed)).toEqual(backwards.toReversed());
    expect(await many(code, mixed, {}, 2)).not.toEqual(backwards.toReversed());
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
    const turns = [{ reply: `ANSWER\n${tried}`, feedback: "" }];
    const sample = await asker(code, {}, { turns })(0);
    expect(readReply(sample, 500)).toMatchObject({ mode });
  });

  it("refuse by name what has no entry", async () => {
    const text = expect.stringContaining('no entry for the unit "Round halves away from zero"');
    expect(await asker(code, { units: [] })(0)).toMatchObject({ kind: "refused", text });
  });
});

describe("an early solution", () => {
  const planned = brief.kind === "change" ? brief.units[0] : undefined;
  const unit = planned ? { ...planned, title: "The issue's title", does: "" } : null;
  const task = { role: "code", round: 0, n: 0 } as const;
  const decoy = { unit: "Other", code: { right: [{ text: wrong }] } };
  const own = { ...written.units[0], code: { right: [{ text: right }] } };
  const ofPart = { part: "Part", right: [{ text: briefText.replace(own.unit, "Other") }] };

  it.each([
    ["the unit that the brief names first", {}, null, right],
    ["the first unit of a part's brief", { parts: [ofPart] }, "Part", wrong],
    ["the first unit of a book without a brief", { brief: undefined }, null, wrong],
  ])("is the solution of %s", async (_, more, part, text) => {
    const ask = asker(
      code,
      { units: [decoy, own], ...more },
      { about: { task, unit, part, tree } },
    );
    expect((await ask(0)).text).toBe(`ANSWER\n${text}`);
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
});

function patchOf(text: string): Patch {
  return { key: text, edits: value(readEdits(text)), diff: "", lines: 1, flags: [], warned: [] };
}

const voting = (patch: Solution): RoleTask => ({ role: "vote", patch, corrector: null });
const examining = (...versions: Solution[]) =>
  ({
    role: "examine",
    purpose: "compare",
    versions,
    suites: [],
    objections: [],
    withTests: true,
  }) as const;

describe("the examiner", () => {
  it("takes a right version wherever it stands, and lists the decisions", async () => {
    const { text } = await asker(examining(patchOf(wrong), patchOf(other)))(0);
    expect(text).toMatch(/^ANSWER as it is\ntake: B\n/u);
    expect(readClaims(text).claims).toMatchObject([{ kind: "decision", others: ["It gives 0."] }]);
  });

  it("corrects a wrong version, and names its fault", async () => {
    const { text } = await asker(examining(patchOf(wrong)))(0);
    expect(text).toContain("fault: The solution rounded positive halves down.");
    expect(textIn(treeAfter(tree, wrong + text), "src/round.js")).toContain("Math.abs(x)");
  });

  it.each([
    ["code", wrong],
    ["tests alone", right],
  ])("corrects %s on top of formatted and generated edits, and voters approve", async (_, own) => {
    const added =
      "@@ src/round.js\n<<<<<<< old\nround(x) {\n=======\nround (x) {\n>>>>>>> new\n" +
      "@@ round.min.js new\n```\nround\n```\n";
    const tests = patchOf("@@ test/round.test.js new\n```\nwrong\n```");
    const suite = { ...tests, kind: "tests", red: true, cases: [] } as const;
    const { text } = await asker(examining({ ...patchOf(own + added), written: 1, suite }))(0);
    const whole = patchOf(own + added + text);
    const edits = whole.edits.filter(({ path }) => !path.startsWith("test/"));
    expect(text).toContain("negative halves are rounded down");
    expect((await asker(voting({ ...whole, edits }))(0)).text).toBe("ANSWER\napprove");
  });

  it("leaves an overlooked fault to the voters, but repairs it after a failure", async () => {
    const [unit] = written.units;
    const wrongs = [{ ...unit.code.wrong[0], overlooked: true }];
    const more = { units: [{ ...unit, code: { ...unit.code, wrong: wrongs } }] };
    const replyTo = async (task: RoleTask) => (await asker(task, more)(0)).text;
    const examination = examining(patchOf(wrong));
    expect(await replyTo(examination)).toMatch(/^ANSWER as it is\ntake: A\ndecision/u);
    expect(await replyTo(voting(patchOf(wrong)))).toMatch(/^ANSWER anew\nfault: .* rounded pos/u);
    expect(await replyTo({ ...examination, purpose: "repair" })).toMatch(/^ANSWER anew/u);
  });

  it("carries out only an answer whose edits are prepared", async () => {
    const task = { ...examining(patchOf(right)), purpose: "revise" } as const;
    const told = (answer: string) =>
      asker(task, {}, { user: `<review comments n>\n${answer}\n</n>\nIt gives 0.` })(0);
    const { text } = await told("It gives 0.");
    expect(text).toContain("x > -0.5");
    expect(await told("It throws.")).toMatchObject({ kind: "refused" });
  });
});

describe("voters", () => {
  it("correct a wrong patch, and list every result as its fault", async () => {
    const { text } = await asker(voting(patchOf(wrong)))(0);
    expect(readClaims(text).claims).toMatchObject([
      { kind: "fault", should: "" },
      { kind: "fault", should: "" },
    ]);
    expect(text).toContain("Math.abs(x)");
  });

  it.each([
    [0.6, right],
    [0.3, wrong],
  ])("err as often as the odds say (%f approve)", async (share, own) => {
    const all = await many(voting(patchOf(own)), { choice: { right: 6, other: 3, none: 1 } });
    expect(all.filter(({ text }) => text.endsWith("approve")).length / 400).toBeCloseTo(share, 1);
  });
});

describe("the editor", () => {
  const about = { task: editTask, unit: brief.kind === "change" ? (brief.units[0] ?? null) : null };
  const changes = [...treeOf({ "a1.js": "1\n2\n", "b.js": "1\n2\n3\n", "c.png": "\0" })].map(
    ([path, one]) => ({ path, entry: one }),
  );
  const user = numberedText(numberLines(tree, changes, []));
  const asked = { about: { ...about, part: null, tree }, user };

  it("gives each commit the numbers of those of its files that the patch has", async () => {
    const commits = "commit: Add b.js\nlines: b.js, c.png, d2.js\ncommit: Add a\nlines: a1.js\n";
    const { text } = await asker(code, { units: [{ ...written.units[0], commits }] }, asked)(0);
    expect(readCommits(text).map(({ subject, lines }) => `${subject}: ${lines.join(" ")}`)).toEqual(
      ["Add b.js: 3,5 6,6", "Add a: 1,2"],
    );
  });

  it("describes the work, with a row for each call that Quorum has run", async () => {
    const facts = ["f(1).x", "f(1)"].map((input, n) => {
      const call = { input, after: `${n}`, setup: [] };
      return { kind: "call", key: input, says: "", call } as const;
    });
    const question = {
      about: { ...asked.about, task: describeTask },
      user: describerQuestion([], facts, 100).sections[0]?.[1] ?? "",
    };
    const description = "It rounds.\nrow: f(1)\nrow: f(2)";
    const { text } = await asker(code, { description }, question)(0);
    expect(readDescription(splitOverview(text).overview, facts).text.parts).toEqual([
      "It rounds.",
      [{ label: "f(1)", after: "1" }],
    ]);
    expect(await asker(code, {}, question)(0)).toMatchObject({ kind: "refused" });
  });

  it("refuses where the book has no commits", async () => {
    expect(await asker(code, {}, asked)(0)).toMatchObject({ kind: "refused" });
  });
});
