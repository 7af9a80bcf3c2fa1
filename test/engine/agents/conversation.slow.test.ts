// An agent's conversation where nothing is run: look-ups, replies out of form, and its limits.
import { describe, expect, it } from "vitest";
import { editForm } from "../../../src/core/patch/format.ts";
import { tooLong } from "../../../src/engine/agents/agents.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { answered, patch, plus, tests } from "../../core/run/facts.ts";
import {
  append,
  ask,
  coding,
  examining,
  fenced,
  patchOf,
  right,
  setup,
  source,
  swap,
  testCase,
  usage,
  votingOn,
  heldToPlan,
  workplace,
} from "./workplace.ts";

const place = workplace();
const newCase = append(testCase("goes away from zero", -2.5, -3));

describe("an agent", () => {
  it("sees the code that it changes, and looks up the rest", async () => {
    const { answer, seen, told } = await ask(
      place,
      coding,
      "SYMBOL currency",
      `ANSWER\n${swap(right)}`,
    );
    expect(seen[0]).toContain("return Math.round(x);");
    expect(seen[0]).not.toContain("zloty");
    expect(told).toEqual([expect.stringContaining("zloty")]);
    expect(answer).toMatchObject({ kind: "code", flags: [], diff: expect.stringContaining(right) });
  });

  it("is warned and then stopped when it repeats itself", async () => {
    const { answer, told } = await ask(place, coding, "READ src/money.mjs");
    expect(answer).toMatchObject({ kind: "spoiled", flag: "format" });
    const results = told.filter((one) => one.includes("zloty"));
    expect(results.map((one) => one.includes("repeating yourself"))).toEqual([false, true, true]);
  });

  const lookUps = Array.from({ length: 12 }, (_, i) => `FIND word${i}`);

  it("may look up different things for as long as it needs", async () => {
    const { answer, told } = await ask(place, coding, ...lookUps, swap(right));
    expect([answer.kind, told.length]).toEqual(["code", 12]);
  });

  it("keeps to a number of replies that the settings state", async () => {
    const { told } = await ask(workplace({ limits: { repliesMax: 6 } }), coding, ...lookUps);
    expect(told.filter((one) => one.includes("No matches"))).toHaveLength(3);
  });

  it("gets one last question with the form after two replies out of form", async () => {
    const cut = { kind: "answered", text: swap("x"), finish: "length", usage } as const;
    const { answer, told } = await ask(place, coding, "Sure!", cut, swap(right));
    expect(told.map((one) => one.includes(editForm))).toEqual([false, true]);
    expect(answer).toMatchObject({ edits: [{ new: right }] });
    expect(await ask(place, coding, "ANSWER as it is")).toMatchObject({
      answer: { flag: "format" },
      prompts: { length: 3 },
    });
  });

  it("still sees all of a long change that it has to send again", async () => {
    const long = `${"// work\n".repeat(500)}>>>>>>> new`;
    const { prompts } = await ask(place, coding, `ANSWER\n${long}`, swap(right));
    expect(prompts[1]?.turns?.[0]?.reply).toContain(long);
  });

  it("sees a document that only the unit's words name", async () => {
    const files = { "NEWS.md": "Halves used to round up.\n", "FAQ.md": "Why zloty?\n" };
    const named = workplace({ files, unit: { does: "Mention it in NEWS.md." } });
    const { seen } = await ask(named, coding, swap(right));
    expect(seen[0]).toContain("Halves used to round up.");
    expect(seen[0]).not.toContain("Why zloty?");
  });

  it("is not asked again after a refusal", async () => {
    expect(await ask(place, coding, { kind: "refused", text: "No.", usage })).toMatchObject({
      answer: { flag: "refusal" },
      told: [],
    });
  });

  it("fixes a syntax error on top of its edits, which look-ups show, or starts anew", async () => {
    const onTop = await ask(place, coding, swap("(x +"), `READ ${source}`, swap(right, "(x +"));
    expect(onTop.told[1]).toContain("return (x +;");
    const { answer } = await ask(place, coding, swap("(x +"), `ANSWER anew\n${swap(right)}`);
    expect(onTop.answer).toEqual({ ...answer, edits: [expect.anything(), expect.anything()] });
  });

  it.each([
    ["syntax", coding, swap("(x +")],
    ["format", coding, swap(right, "not in the file")],
    ["protected", coding, `@@ .github/workflows/ci.yml new\n${fenced("on: push")}`],
    ["test-touched", coding, newCase],
    ["test-touched", { role: "tests" }, swap(right)],
  ] as const)("cannot insist on an answer with the flag %s", async (flag, task, reply) => {
    expect((await ask(place, task, reply, "ANSWER as it is")).answer).toMatchObject({
      kind: "spoiled",
      flag,
    });
  });

  it("may keep its code without the tests that it wrote as well", async () => {
    const { answer } = await ask(place, coding, swap(right) + newCase, "ANSWER as it is");
    expect(answer).toMatchObject({ kind: "code", edits: [{ path: source }] });
  });

  it("sees only the code and new tests that it has to judge, also by looking", async () => {
    const [winner, suite] = [patchOf(swap(right)), tests("t", patchOf(newCase))];
    const poll = { unit: 0, attempt: 1 };
    const run = plus(
      place.run,
      answered(poll, "code", 1, { kind: "code", ...winner }),
      answered(poll, "tests", 0, suite),
    );
    const sees = async (task: Parameters<typeof ask>[1]) => {
      const { seen } = await ask({ ...place, run }, task, "FIND Math\nFIND test(");
      return [right, "goes away"].map((text) => seen.join().includes(text));
    };
    expect(await sees(coding)).toEqual([false, false]);
    expect(await sees({ role: "tests" })).toEqual([false, false]);
    expect(await sees(examining(winner))).toEqual([true, false]);
    expect(await sees(votingOn({ ...winner, suite }))).toEqual([true, true]);
  });

  it("examines and votes without the results that the brief expects", async () => {
    const example = { setup, call: "round(1)", expected: "zebra", today: "1" };
    const requirements = place.run.requirements.map((one) => ({ ...one, example }));
    const where = { ...place, run: { ...place.run, requirements } };
    for (const task of [examining(patch("a")), votingOn(patch("a"))])
      expect((await ask(where, task)).seen[0]).not.toContain("zebra");
    expect((await ask(where, coding)).seen[0]).not.toContain("zebra");
    expect((await ask(heldToPlan(where), coding)).seen[0]).toContain("zebra");
  });

  it("writes a brief with the test command in view", async () => {
    const { seen } = await ask(place, { role: "brief", faults: [] });
    expect(seen[0]).toContain(place.run.started.config.test);
  });

  it.each([
    [1, place],
    [2, workplace({ unit: { tests: [] } })],
  ])("makes %i versions of two comments, by whether the unit has tests", async (count, where) => {
    const keys = ["one", "two"].map(async (word) => {
      const { answer } = await ask(where, coding, swap(`/* ${word} */ ${right}`));
      return answer.kind === "code" && answer.key;
    });
    expect(new Set(await Promise.all(keys)).size).toBe(count);
  });

  it.each([0, 1])("approves the brief that ballot %i was shown under that letter", async (n) => {
    const briefs = ["first", "second"].map((reply) => ({ kind: "answer", reply }) as const);
    const { answer, prompts } = await ask(place, { role: "approval", briefs, n }, "approve: A");
    expect(prompts[0]?.about.task).toMatchObject({ briefs: [briefs[n], briefs[1 - n]] });
    expect(answer).toMatchObject({ briefs: [{ approved: n === 0 }, { approved: n === 1 }] });
  });
});

describe("a conversation", () => {
  const long = Array.from({ length: 900 }, (_, i) => `line ${i} of a text that goes on`).join("\n");
  const small = workplace({
    files: { "a.txt": long },
    unit: { context: ["a.txt 1-900"], lines: 99 },
    limits: { contextTokensMax: 4000 },
  });
  const charsMax = 4000 * 3.6;
  const longest = ({ seen }: { readonly seen: readonly string[] }) =>
    Math.max(...seen.map(({ length }) => length));
  const overflow = new OutsideError("too long", { outcome: "none", lasting: true, cause: tooLong });

  it.each([
    ["look-ups", "READ a.txt 1-400\nREAD a.txt 401-900"],
    ["long notes", `${long.slice(0, 12_000)}\nANSWER\n${swap("(x +")}`],
  ])("stays within its limit with %s", async (_, reply) => {
    for (const one of [small, heldToPlan(small)])
      expect(longest(await ask(one, coding, reply))).toBeLessThanOrEqual(charsMax);
  });

  const reads = Array.from({ length: 9 }, (_, i) => `READ a.txt ${i * 100 + 1}-${i * 100 + 99}`);

  it("only grows at its end", async () => {
    const { seen } = await ask(workplace({ files: { "a.txt": long } }), coding, ...reads, "");
    expect(seen.slice(1, 10).map((text, i) => text.startsWith(seen[i] ?? "?"))).not.toContain(
      false,
    );
  });

  it("says so when the model's window is full, and goes on with its edits", async () => {
    const narrow = { ...workplace({ files: { "a.txt": long } }), windowTokens: 8000 };
    const asked = await ask(narrow, coding, swap("(x +"), ...reads, swap(right, "(x +"));
    expect(longest(asked)).toBeLessThanOrEqual(charsMax);
    expect(asked.told.join()).toContain("Your context was full");
    expect(asked.answer).toMatchObject({ kind: "code", diff: expect.stringContaining(right) });
  });

  it("stays within its limit with long tests to examine", async () => {
    const version = {
      ...patchOf(swap(right)),
      suite: tests("t", { ...patchOf(newCase), diff: long }),
    };
    const asked = await ask(small, examining(version), swap("-x", right));
    expect(longest(asked)).toBeLessThanOrEqual(charsMax);
  });

  it("shows the code that changes before the code around it", async () => {
    const own = long.slice(0, 14_000).replaceAll("goes on", "changes");
    const unit = { files: ["b.txt 1-420"], context: ["a.txt 1-900"] };
    const { seen } = await ask(workplace({ files: { "a.txt": long, "b.txt": own }, unit }), coding);
    expect(seen[0]?.split("that changes").length).toBeGreaterThan(400);
  });

  const guided = (files: Record<string, string>) =>
    workplace({
      files: { "a.txt": long + long, ...files },
      limits: { contextTokensMax: 24_000 },
      unit: { context: ["a.txt"], lines: 99 },
    });
  const rules = long.replaceAll("goes on", "rules");

  it("gets a long AGENTS.md whole, and as much code as without it", async () => {
    const [bare] = (await ask(guided({}), coding)).seen;
    const [shown] = (await ask(guided({ "AGENTS.md": rules }), coding)).seen;
    expect(shown).toContain(rules);
    expect(shown?.split("goes on").length).toBe(bare?.split("goes on").length);
  });

  it("keeps AGENTS.md whole where other sections are cut, and in half the room", async () => {
    const version = {
      ...patchOf(swap(right)),
      suite: tests("t", { ...patchOf(newCase), diff: long.repeat(4) }),
    };
    const { seen } = await ask(
      guided({ "AGENTS.md": rules }),
      examining(version),
      overflow,
      swap("-x", right),
    );
    expect(seen[0]).toContain("left out for lack of room");
    expect(seen.slice(0, 2).map((text) => text.includes(rules))).toEqual([true, true]);
  });

  it.each([
    [coding, ["Source rule.", "Test rule.", "Top rule."]],
    [{ role: "tests" }, ["Source rule.", "Test rule.", "Top rule."]],
    [{ role: "brief", faults: [] }, ["Top rule."]],
  ] as const)("gets the instructions for the files that it works on: %j", async (role, wanted) => {
    const files = {
      "AGENTS.md": "Top rule.",
      "src/AGENTS.md": "Source rule.",
      "test/AGENTS.md": "Test rule.",
      "web/AGENTS.md": "Web rule.",
    };
    const [shown = ""] = (await ask(workplace({ files }), role)).seen;
    expect(shown.slice(0, shown.indexOf("<issue")).match(/\w+ rule\./gu)).toEqual(wanted);
  });

  it("starts over in half the room where the prompt does not fit the model", async () => {
    const { answer, seen } = await ask(small, coding, overflow, swap(right));
    const half = workplace({
      files: { "a.txt": long },
      unit: { context: ["a.txt 1-900"], lines: 99 },
      limits: { contextTokensMax: 2000 },
    });
    expect(seen[1]).toBe((await ask(half, coding, swap(right))).seen[0]);
    expect(seen[1]).toContain("goes on");
    expect(seen[1]).not.toBe(seen[0]);
    expect(answer.kind).toBe("code");
  });

  it("lets other errors through, and that one where nothing fits", async () => {
    const down = new OutsideError("503", { outcome: "none" });
    await expect(ask(place, coding, down, swap(right))).rejects.toBe(down);
    await expect(ask(place, coding, overflow)).rejects.toBe(overflow);
  });
});
