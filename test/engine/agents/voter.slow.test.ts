// A voter approves a patch or corrects it, and a fault counts only if Quorum can reproduce it.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { blockingIn, correctedIn } from "../../../src/core/election/findings.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { approves, compared, examined, having, tests } from "../../core/run/answers.ts";
import {
  append,
  ask,
  fenced,
  inSandbox,
  patchOf,
  probing,
  right,
  script,
  setup,
  source,
  suite,
  swap,
  testCase,
  together,
  votingOn,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();
const place = sandboxed({ config: { test: together } });
/** It misses the issue's example, and changes the result for -1.7. */
const ceil = "x < 0 ? Math.ceil(x) : Math.round(x)";
const task = votingOn(patchOf(swap(ceil)));
const objecting = (lines: string) => `ANSWER\nsetup: ${setup}\nfault: It is wrong.\n${lines}`;
const quote = "quote: should be -3";

const [asItIs, correction] = ["ANSWER as it is", swap(right, ceil)];
const halves = `call: round(-2.5)\n${quote}`;

describe.skipIf(!isolates)("a voter who corrects", () => {
  it.each([
    ["", undefined],
    ["rare: Nobody rounds halves.\n", true],
  ])("has its fault confirmed by the call's two results, with %j", async (line, isRare) => {
    const { answer, told } = await ask(place, task, objecting(`${line}${halves}\n${correction}`));
    expect([told, answer]).toMatchObject([
      [],
      {
        examination: { findings: [{ before: "-2", call: { result: "-3" }, status: "corrected" }] },
      },
    ]);
    expect(answer.kind === "code" && correctedIn(answer.examination)[0]?.isRare).toBe(isRare);
  });

  it("can edit with its shell, and then only approve", async () => {
    const edit = `SHELL\n${fenced(`sed -i 's/x < 0/0 > x/' ${source}`)}`;
    expect((await ask(place, task, edit, "ANSWER\napprove")).answer).toMatchObject({
      diff: expect.stringContaining("0 > x"),
      examination: { isCorrected: true, findings: [] },
    });
  });

  it("is told if no test pins its correction", async () => {
    const own = tests("t", patchOf(append(testCase("rounds up", -1.7, -1))));
    const tested = votingOn({ ...task.patch, suite: own });
    const narrow = swap(`x === -2.5 ? -3 : ${ceil}`, ceil);
    const pinned = append(testCase("goes away from zero", -2.5, -3));
    const { told, answer } = await ask(place, tested, objecting(`${halves}\n${narrow}`), pinned);
    expect(told).toEqual([expect.stringContaining("Add a test")]);
    expect(answer).toMatchObject({ suite: { diff: expect.stringContaining("goes away") } });
  });

  it.each([
    ["adds to them", append(testCase("keeps four", 4, 4)), true],
    ["rewrites one", swap("round(5), 5", "round(4), 4", suite), false],
  ])("has tests that failed today tried again only if it must: it %s", async (_, edit, red) => {
    // This case passes today, so only a skipped try leaves it red.
    const known = tests("t", { ...patchOf(append(testCase("same", 4, 4))), cases: ["same"] });
    const { answer } = await ask(place, votingOn({ ...task.patch, suite: known }), edit, asItIs);
    expect(answer).toMatchObject({ suite: { red } });
  });

  it("leaves its fault to a corrector if the correction never passes the tests", async () => {
    const { answer } = await ask(place, task, objecting(`${halves}\n${swap("-3", ceil)}`), asItIs);
    expect(answer).toMatchObject({ kind: "vote", objections: [{ call: { result: "-2" } }] });
  });

  it("has found a decision if it undoes an earlier correction", async () => {
    const call = { input: "round(-1.7)", setup: [], script: script("round(-1.7)"), result: "-1" };
    const faults = [{ says: "It went down.", quote: "", call, before: "-2" }];
    const reply = objecting(`call: round(-1.7)\n${correction}`);
    expect(
      await ask(
        place,
        votingOn(task.patch, { findings: having("corrected", faults) }),
        reply,
        asItIs,
      ),
    ).toMatchObject({
      told: [expect.stringContaining("as a decision")],
      answer: {
        examination: {
          findings: [],
          decisions: [
            { call: { result: "-2" }, isDisputed: true, others: [expect.stringContaining("`-1`")] },
          ],
        },
      },
    });
  });

  it("adds no second decision for a point of the plan", async () => {
    const deciding = (x: number) =>
      `ANSWER\nsetup: ${setup}\ndecision: ${x} goes up.\ncall: round(${x})\nor: Down.\npoint: 1a`;
    const { answer } = await ask(place, task, `${deciding(1.5)}\n${correction}`, asItIs);
    const voting = votingOn(answer.kind === "code" ? answer : task.patch);
    expect((await ask(place, voting, deciding(0.5), asItIs)).answer).toMatchObject({
      examination: { decisions: [{ says: "1.5 goes up." }] },
    });
  });

  const five = { input: "round(5)", setup: [], script: script("round(5)"), result: "5" };
  const said = { says: "Five changed.", quote: "" };
  const forFive = (result: string) => swap(`x === 5 ? ${result} : ${ceil}`, ceil);
  const seven = patchOf(swap(`x === 5 ? 7 : ${ceil}`));
  const regression = { ...said, call: { ...five, result: "7" }, should: "5", isRegression: true };

  it.each([
    [
      "brings it back",
      votingOn(task.patch, {
        findings: [{ ...said, call: five, before: "7", status: "corrected" }],
      }),
      forFive("7"),
    ],
    [
      "calls a new crash a correction",
      task,
      objecting(`call: round(5)\n${forFive("x.toFixed(-1)")}`),
    ],
    [
      "gives it another wrong result",
      votingOn(seven, { objections: [regression] }),
      swap("? 8", "? 7"),
    ],
    [
      "fails to correct a rare one",
      votingOn(seven),
      objecting(`call: round(5)\nrare: yes\n${swap("-3", ceil)}`),
    ],
  ])("leaves a regression if it %s", async (_, given, reply) => {
    const { answer } = await ask(place, given, reply, asItIs);
    const left =
      answer.kind === "code"
        ? blockingIn(answer.examination)
        : answer.kind === "vote" && answer.objections;
    expect(left).toMatchObject([{ call: { input: "round(5)" }, isRegression: true }]);
  });

  it.each([
    ["", { before: "5" }],
    ["rare: Nobody rounds five.", { before: "5", isRare: true }],
  ])("can list a regression again as a change that is demanded, with %j", async (line, found) => {
    const surprise = `ANSWER\nsurprise: Five is seven.\ncall: round(5)\n${quote}\n${line}`;
    const first = objecting("call: round(5)\nshould: 5");
    expect((await ask(place, votingOn(seven), first, surprise)).answer).toMatchObject({
      examination: { findings: [], surprises: [found] },
    });
  });

  it("corrects a rare fault without naming it", async () => {
    const call = { input: "round(-2.5)", setup: [], script: script("round(-2.5)"), result: "-2" };
    const led = votingOn(task.patch, {
      findings: [{ says: "Halves go up.", quote: "", call, status: "rare" }],
    });
    expect((await ask(place, led, correction)).answer).toMatchObject({
      examination: { findings: [{ says: "Halves go up.", isRare: true, status: "corrected" }] },
    });
  });
});

describe.skipIf(!isolates)("a voter who changes nothing", () => {
  it("probes today's code and the patch, and can leave a rare fault", async () => {
    const vote = objecting(`${halves}\nrare: Nobody rounds halves.\nshould: -3`);
    expect(await ask(place, task, probing("round(-1.7)"), vote)).toMatchObject({
      told: [expect.stringContaining("round(-1.7)\n  today: -2\n  A: -1")],
      answer: { examination: { findings: [{ call: { result: "-2" }, status: "rare" }] } },
    });
  });

  it.each([
    ["breaks what works today", "call: round(-1.7)\nshould: -2", "-1", true],
    ["contradicts the issue", `call: round(-2.5)\nshould: -3\n${quote}`, "-2", false],
    ["gives another type", `call: round(4)\nshould: "4"\n${quote}`, "4", false],
    ["gives another nesting", `call: [round(4)]\nshould: [[4]]\n${quote}`, "4", false],
    ["makes a command fail anew", `call: $ grep ceil ${source} && (exit 3)`, "code 3", false],
    ["is a command", `call: $ grep -o 'Math.[a-z]*' ${source}`, "Math.ceil", true],
  ])("leaves a fault if its call %s", async (_, lines, result, isRegression) => {
    const call = { result: expect.stringContaining(result) };
    expect(await ask(place, task, objecting(lines), asItIs)).toMatchObject({
      told: isRegression ? [expect.stringContaining("Correct them")] : [],
      answer: { examination: { findings: [{ call, isRegression, status: "blocking" }] } },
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
    expect(answer).toMatchObject({
      examination: { findings: [{ call: { result: "2" }, status: "blocking" }] },
    });
  });

  it.each([
    ["const half = 0.5;", "const half = 2.5;", "half"],
    ["function half() { return 0.5; }", "function half() { return 2.5; }", "half()"],
    ["const all = [];\nsetup: all.push(0.5);", "const all = [2.5];", "all.at(-1)"],
  ])("gives each call the helper above it, after %j", async (first, second, value) => {
    const claims = [first, second].map(
      (one, i) => `setup: ${one}\nremote: Rare.\ncall: round(${value}, ${i})`,
    );
    const { answer } = await ask(
      place,
      task,
      `ANSWER\napprove\nsetup: ${setup}\n${claims.join("\n")}`,
    );
    expect(answer).toMatchObject({
      examination: {
        findings: [
          { call: { result: "1" }, status: "rare" },
          { call: { result: "3" }, status: "rare" },
        ],
      },
    });
  });

  it("is shown the import of a file that exists, whatever the brief has planned", async () => {
    const planned = sandboxed({ unit: { files: ["src/planned.mjs", source] } });
    const { seen } = await ask(planned, task, "ANSWER\napprove");
    expect(seen[0]).toContain(`setup: ${setup}`);
  });

  it("approves after a dropped objection only by saying so", async () => {
    const after = async (reply: string) => (await ask(place, task, objecting(""), reply)).answer;
    expect(await after("ANSWER\napprove")).toMatchObject({ examination: { findings: [] } });
    expect(await after("ANSWER as it is")).toMatchObject({ kind: "spoiled" });
  });
});

describe.skipIf(!isolates)("the voter of more than a small fix", () => {
  const rare = { says: "Huge numbers lose digits.", quote: "", call: null };
  const large = votingOn({ ...task.patch, lines: 41 }, { findings: [{ ...rare, status: "rare" }] });
  const tasks = "TASKS\nRound a price.";
  const done = `setup: ${setup}\ntask: A price is rounded.\ncall: round(-2.5)\ntask: So is a sum.`;

  it("sees the patch and its findings only after it has written down its tasks", async () => {
    const { seen, told } = await ask(place, large, tasks, "ANSWER\napprove");
    for (const text of [ceil, rare.says]) {
      expect(seen[0]).not.toContain(text);
      expect(told[0]).toContain(text);
    }
  });

  it("is shown them and sent back once, if it answers without tasks", async () => {
    const { told, answer } = await ask(place, large, "ANSWER\napprove");
    expect([told, answer]).toMatchObject([[expect.stringContaining(rare.says)], approves]);
  });

  it("does not approve by listing tasks", async () => {
    const { answer } = await ask(place, large, tasks, "ANSWER\ntask: It crashes.\napprove: no");
    expect(answer).toMatchObject({ kind: "spoiled" });
  });

  it("leaves an ordinary fault without a quote if its correction fails the tests", async () => {
    const reply = objecting(`call: round(-2.5)\nshould: -3\n${swap("-3", ceil)}`);
    expect((await ask(place, large, tasks, reply, asItIs)).answer).toMatchObject({
      objections: [{ call: { result: "-2" }, quote: "" }],
    });
  });

  it("sees the patch at once where it cannot run the program", async () => {
    expect((await ask(workplace(), large, "ANSWER\napprove")).seen[0]).toContain(ceil);
  });

  it("has its tasks recorded, and is not sent back after a correction", async () => {
    const reply = `ANSWER\n${done}\nfault: Halves go up.\n${halves}\n${correction}`;
    expect(await ask(place, large, tasks, reply)).toMatchObject({
      told: { length: 1 },
      answer: { examination: { tasks: [{ call: { result: "-3" } }, { call: null }] } },
    });
  });

  it("is told the tasks of an earlier voter, and drops one that its edit outdates", async () => {
    const { answer: first } = await ask(place, large, tasks, `ANSWER\napprove\n${done}`);
    assert(first.kind === "code", "a vote with tasks is an examination");
    const { seen, answer } = await ask(place, votingOn({ ...first, lines: 41 }), tasks, correction);
    expect(seen[0]).toContain("A price is rounded.");
    expect(answer).toMatchObject({ examination: { tasks: [{ says: "So is a sum." }] } });
  });

  const stamped = '"made at " + process.hrtime.bigint()';
  it.each([
    [stamped, '"made at …"', { result: '"made at …"' }],
    [stamped, '"made at 1234567890"', { result: '"made at …"' }],
    ["Math.random()", "0.5", null],
  ])("keeps an earlier task whose call %s gave %s", async (input, result, call) => {
    const earlier = { script: `show(() => ${input});`, setup: [], input, result };
    const first = examined(large.patch, { tasks: [{ says: "A", quote: "", call: earlier }] });
    const voting = votingOn(first);
    const { answer } = await ask(place, voting, tasks, correction);
    expect(answer).toMatchObject({ examination: { tasks: [{ says: "A", call }] } });
  });
});

describe.skipIf(!isolates)("a voter who checks a correction", () => {
  const checking = {
    ...votingOn(task.patch, { before: patchOf(swap("x")) }),
    onlyChecks: true,
  } as const;

  it("adds nothing to the patch, and only lists a rare fault", async () => {
    const reply = `ANSWER\napprove\nsetup: ${setup}\nfault: Up.\n${halves}\nrare: yes\n${correction}`;
    const { answer, prompts } = await ask(place, checking, reply);
    expect(answer).toMatchObject({ kind: "vote", objections: [], rare: [{ says: "Up." }] });
    expect(prompts[0]?.tools?.map(({ name }) => name)).toEqual(["shell", "probe", "answer"]);
  });

  it("sends it back with a fault that reproduces", async () => {
    expect((await ask(place, checking, objecting(`${halves}\nshould: -3`))).answer).toMatchObject({
      kind: "vote",
      objections: [{ call: { result: "-2" } }],
    });
  });

  it("lifts a doubt, but no other finding", async () => {
    const doubt = { says: "Halves go up.", quote: "", call: null };
    const findings = [
      { ...doubt, status: "doubted" },
      { ...doubt, says: "Huge values are cut.", status: "rare" },
    ] as const;
    const history = { ...checking.history, findings };
    const reply = "ANSWER\napprove\nlifted: F1 and F2, which are cured";
    const { seen, answer } = await ask(place, { ...checking, history }, reply);
    expect(seen[0]).toContain("`lifted: F1 and why`");
    expect(answer).toMatchObject({ kind: "vote", objections: [], rare: [], lifted: [doubt] });
  });

  it("sees what a call gave before the correction", async () => {
    const { told } = await ask(place, checking, probing("round(-2.5)"), "ANSWER\napprove");
    expect(told[0]).toMatch(/uncorrected.*-2\.5/u);
  });

  it("can refuse an excuse by its number", async () => {
    const call = { input: "round(-2.5)", setup: [], script: script("round(-2.5)"), result: "-2" };
    const excused = { says: "Up.", quote: "should be -3", call, should: "-3", isRegression: false };
    const history = { ...checking.history, findings: [{ ...excused, status: "excused" } as const] };
    const { seen, answer } = await ask(place, { ...checking, history }, objecting("call: F1"));
    expect(seen[0]).toContain("F1, excused: Up.");
    expect(answer).toMatchObject({ objections: [{ call, quote: excused.quote }] });
  });
});

it("tells a voter what was wanted of a result that nobody has confirmed", async () => {
  const call = { input: "round(9)", setup: [], script: script("round(9)"), result: "-7" };
  const faults = [{ says: "It is far off.", quote: "", call, before: "0", wanted: "near nine" }];
  const { seen } = await ask(
    workplace(),
    votingOn(task.patch, { findings: having("corrected", faults) }),
    "ANSWER\napprove",
  );
  expect(seen[0]).toContain("call: round(9)\ngives: -7\nshould: near nine");
  expect(seen[0]).not.toContain("must stay so");
});

it("shows a voter the setup of earlier probes, and only one call of a new flag", async () => {
  const changed = ["1", "2", "3"].map(
    (after) => ({ input: `run(${after})`, today: "''", after, kind: "asked", why: "" }) as const,
  );
  const patch = examined(task.patch, { comparison: compared({ changed }) });
  const [seen] = (
    await ask(workplace(), votingOn(patch, { setup: 'mock("obsidian");' }), "ANSWER\napprove")
  ).seen;
  expect(seen).toContain('mock("obsidian");\n');
  expect(seen).toMatch(/^<examples of calls that fail.*\nrun\(1\)\n.*\n.*\n<\//mu);
  expect(seen).not.toContain("run(2)");
});

it.each([
  ["ANSWER\napprove", approves],
  [
    objecting("call: round(1)"),
    { examination: { findings: [{ says: "It is wrong.", call: null, status: "blocking" }] } },
  ],
  [
    "ANSWER\n1. fault: It is wrong.",
    { examination: { findings: [{ says: "It is wrong.", status: "blocking" }] } },
  ],
  ["ANSWER\nI do not approve.", { flag: "format" }],
  ["ANSWER\napprove: no", { flag: "format" }],
])("reads the vote %j without a sandbox", async (reply, answer) => {
  expect((await ask(workplace(), task, reply)).answer).toMatchObject(answer);
});

it.each([
  ["", 1],
  ["lifted: Halves go up.\n", 0],
])("keeps a fault without a call after an edit with %j %i times", async (line, length) => {
  const lead = { says: "Halves go up.", quote: "", call: null, should: "", isRegression: false };
  const led = votingOn(task.patch, { objections: [lead] });
  const { answer } = await ask(workplace(), led, `ANSWER\n${line}${correction}`);
  expect(answer.kind === "code" && blockingIn(answer.examination)).toHaveLength(length);
});
