// An examiner takes a version, probes and corrects it. Only what the sandbox confirms is kept.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { blockingIn, correctedIn } from "../../../src/core/election/findings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { examinationTexts } from "../../../src/core/prompts/examine.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { decision, examined, having, tests } from "../../core/run/answers.ts";
import { choose, single } from "../../core/decisions/facts.ts";
import {
  append,
  ask,
  examining,
  fenced,
  imports,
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
const containing = (text: string): unknown => expect.stringContaining(text);
const asItIs = "ANSWER as it is";
const answering = (...lines: readonly string[]) =>
  ["ANSWER", `setup: ${setup}`, ...lines].join("\n");

/** It meets the issue's example, but turns -1.2 into -2. */
const floor = "x < 0 ? Math.floor(x) : Math.round(x)";
const [good, faulty] = [patchOf(swap(right)), patchOf(swap(floor))];
const correction = swap(right, floor);
const fault = "fault: Negative numbers were floored.\ncall: round(-1.2)";
const corrected = { before: "-2", call: { input: "round(-1.2)", result: "-1" } };
const away = append(testCase("goes away from zero", -2.5, -3));

const callOf = (input: string, result: string) => ({
  input,
  result,
  setup: [],
  script: script(input),
});
const floored = { says: "Floored.", quote: "", call: callOf("round(-1.2)", "-2") };
const regression = { ...floored, should: "-1", isRegression: true };
const correcting = votingOn(faulty, { objections: [regression] });

async function examine(...given: Parameters<typeof ask>) {
  const { answer, told, prompts } = await ask(...given);
  assert(answer.kind === "code" && answer.examination !== undefined, told.join("\n"));
  return { ...answer.examination, answer, told, prompts };
}

describe.skipIf(!isolates)("an examiner's version", () => {
  it("is the one that its answer takes, and a rival that breaks a call is named", async () => {
    const reply = `${probing("round(-1.2)", "round(4)")}ANSWER\ntake: B`;
    expect(await examine(place, examining(faulty, good), reply)).toMatchObject({
      answer: { edits: good.edits },
      taken: good.key,
      isCorrected: false,
      told: [],
      comparison: {
        changed: [{ input: "round(-2.5)", today: "-2", after: "-3", kind: "asked" }],
        unchanged: 2,
        differences: 1,
        worse: [{ key: faulty.key, line: "`round(-1.2)` gives `-2`, not `-1`" }],
      },
    });
  });

  it("is what its shell sees, without its edits of another version", async () => {
    const shell = (command: string) => `SHELL\n${fenced(command)}`;
    const { told, answer, isCorrected } = await examine(
      place,
      examining(faulty, good),
      shell(`echo "// mine" >> ${source}; cat ${source}`),
      `TAKE\n${fenced("B")}${shell(`cat ${source}`)}`,
      asItIs,
    );
    expect(told).toEqual([containing(floor), containing(right)]);
    expect(told[1]).not.toContain("// mine");
    expect([answer.edits, isCorrected]).toEqual([good.edits, false]);
  });

  it("goes back if a correction fails an existing test", async () => {
    expect(await ask(place, examining(good), swap("x", right), asItIs)).toMatchObject({
      answer: { kind: "spoiled", flag: "check" },
      told: [containing("rounds halves up")],
    });
  });

  it("is tried with the test files that a line `affects:` names", async () => {
    const far = "test/far.test.mjs";
    // No import leads from this file to the source.
    const text =
      imports.replace(/import \{ round.*/u, 'import fs from "node:fs";') +
      `test("is far", () => assert(!fs.readFileSync("${source}").includes("floor")));\n`;
    const wide = sandboxed({ files: { [far]: text } });
    const task = { ...examining(good), withTests: true };
    const toldAfter = async (line: string) =>
      (await ask(wide, task, `ANSWER\n${line}\n${swap(floor, right)}${away}`, asItIs)).told;
    expect(await toldAfter("")).toEqual([]);
    expect(await toldAfter(`affects: ${far}`)).toEqual([containing("is far")]);
  });

  it("goes back if its tests drop an existing one", async () => {
    const skipping = patchOf(swap("test.skip(", "test(", suite) + away);
    const task = examining({
      ...good,
      suite: tests("t", { ...skipping, flags: ["test-weakened"] }),
    });
    expect(await ask(place, task, asItIs, swap("test(", "test.skip(", suite))).toMatchObject({
      answer: { suite: { flags: [] } },
      told: [containing("rounds halves up")],
    });
  });

  it("goes back without tests, where the unit has some", async () => {
    const task = { ...examining(good), withTests: true };
    expect(await examine(place, task, asItIs, away)).toMatchObject({
      answer: { suite: { red: true, cases: ["goes away from zero"] } },
      isCorrected: true,
      told: [containing("no usable tests")],
    });
  });
});

describe.skipIf(!isolates)("a probe", () => {
  it("runs on today's code, each version and the examiner's edits", async () => {
    const reply = `EDIT\n${correction}${probing("round(-1.2)", "round(4)")}`;
    const { told } = await examine(place, examining(faulty, good), reply, asItIs);
    expect(told[0]).toContain("round(-1.2)\n  today B yours: -1\n  A: -2\n");
  });

  it("that does not run goes back with its error, and is not kept", async () => {
    const broken = `${probing("round(1")}${asItIs}`;
    expect(await examine(place, examining(good), broken, asItIs)).toMatchObject({
      told: [containing("SyntaxError")],
      probes: [],
    });
  });

  it("is asked for once", async () => {
    const usual = sandboxed({ config: { vote: defaultConfig.vote } });
    const { told } = await examine(usual, examining(good), asItIs);
    expect(told).toEqual([containing(examinationTexts.unprobed)]);
  });

  it("is missed where no row was compared", async () => {
    const bare = sandboxed({ config: { vote: defaultConfig.vote }, unit: { requirements: [] } });
    const after = async (reply: string) =>
      (await examine(bare, examining(good), reply)).isUncompared;
    expect(await after(asItIs)).toBe(true);
    expect(await after(probing("round(4)") + asItIs)).toBeUndefined();
  });

  it("is compared even as the fourth", async () => {
    const probes = [4, 4.1, 4.2, -1.2].map((x) => probing(`round(${x})`));
    const { comparison } = await examine(place, examining(faulty), ...probes, asItIs);
    expect(comparison.changed.map(({ input }) => input)).toContain("round(-1.2)");
  });

  it("shows a side effect, a long call and a slowdown, but no unsteady row", async () => {
    const waits = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, x > 5 ? 900 : 0)";
    const long = `round(-1.5, "${"word ".repeat(100)}", { last: true })`;
    const probe = probing("round(-0.5)", long, "round(9)", "String(process.hrtime.bigint())");
    const task = examining(patchOf(swap(`(${waits}, ${right})`)));
    const { comparison } = await examine(place, task, `${probe}ANSWER\nalso: round(-0.5)`);
    expect(comparison.changed).toMatchObject([
      { input: "round(-2.5)", kind: "asked" },
      { input: "round(-0.5)", kind: "also" },
      { input: long, after: "-2" },
      { input: "round(9)", after: containing("ten times as long") },
    ]);
  });

  it("reports the changed lines that it leaves out, except in generated files", async () => {
    const built = `@@ lib/a.mjs new\n${fenced("export function f() {\n  return 1;\n}")}`;
    const guarded = patchOf(swap(`x === 0\n    ? 0\n    : ${right}`) + built);
    const paths = guarded.edits.slice(1).map(({ path }) => path);
    const generation = { regenerated: [{ command: "make", paths }], stale: [], drifting: [] };
    const unreached = async (version: typeof guarded, probe: string) =>
      (await examine(place, examining(version), probe + asItIs)).comparison.unreached;
    expect(await unreached({ ...guarded, generation }, "")).toEqual([`${source}:3`]);
    expect(await unreached(guarded, probing("round(0)"))).toEqual([containing("lib/a.mjs")]);
  });

  it("tells the examiner of a call that its correction makes fail", async () => {
    const edit = swap("Math.sign(x.valueOf())", "Math.sign(x)");
    const reply = `${probing("round(null)")}ANSWER\n${edit}`;
    const { told } = await examine(place, examining(good), reply, asItIs);
    expect(told).toEqual([expect.stringMatching(/round\(null\)\n {2}today: 0\n {2}now: throws/u)]);
  });
});

describe.skipIf(!isolates)("a claim", () => {
  it("keeps its helper when a later answer defines another of that name", async () => {
    const first = answering(
      "setup: const n = 1;",
      "remote: Rare.",
      "call: round(n)",
      "decision: Open.",
    );
    const second = answering(
      "setup: const n = 2;",
      "decision: Open.",
      "call: round(+n)",
      "or: Other.",
    );
    expect(await examine(place, examining(good), first, second)).toMatchObject({
      findings: [{ call: { result: "1" }, status: "rare" }],
      decisions: [{ call: { result: "2" } }],
    });
  });

  it("of a fault is run before and after the correction, and needs a test", async () => {
    const task = examining({ ...faulty, suite: tests("t", patchOf(away)) });
    const pin = append(testCase("rounds to the nearest", -1.2, -1));
    expect(await examine(place, task, answering(fault, correction), pin)).toMatchObject({
      answer: { suite: { cases: ["goes away from zero", "rounds to the nearest"] } },
      told: [containing("your own edits of src/round.mjs are undone")],
      findings: [{ ...corrected, status: "corrected" }],
      isCorrected: true,
      hasUnshownFault: false,
    });
    expect((await examine(place, task, answering(fault, correction, pin))).told).toEqual([]);
    const skipped = pin.replace('nearest"', 'nearest", { skip: !process.env.ONLINE }');
    expect((await examine(place, task, answering(fault, correction, skipped))).told).toEqual([]);
  });

  it.each([
    ["nothing is corrected", "round(-1.2)", ""],
    ["its result stays", "round(4)", correction],
    ["its call is mistyped", "ruond(-1.2)", correction],
    ["its result is unsteady", "Math.random()", correction],
  ])("of a fault is dropped after one reminder if %s", async (_, call, edits) => {
    const reply = answering("fault: It is wrong.", `call: ${call}`, edits);
    expect(await examine(place, examining(faulty), reply, asItIs)).toMatchObject({
      told: [containing(`${call} gives`)],
      findings: [],
      hasUnshownFault: true,
    });
  });

  it("of a decision needs a call and another reading, and quotes only the issue", async () => {
    const reply = answering(
      "decision: Floored.\ncall: round(-1.2)\nor: nearest\nquote: should be -3",
      "decision: Kept.\ncall: round(4)\nor: a text\nquote: integers stay integers",
      "decision: Alone.\ncall: round(5)",
      "decision: Unshown.\nor: shown",
    );
    expect(await examine(place, examining(faulty, good), reply, asItIs)).toMatchObject({
      told: [expect.stringMatching(/Alone[^]*Unshown/u)],
      decisions: [
        { call: { result: "-2" }, others: ["nearest"], quote: "should be -3", isDisputed: true },
        { call: { result: "4" }, quote: "", isDisputed: false },
      ],
    });
  });

  it("that was left is corrected if an edit changes its result, and else stays", async () => {
    const results = { "round(-1.2)": "-2", "round(4)": "4" };
    const objections = Object.entries(results).map(([input, result]) => {
      const call = callOf(input, result);
      return { says: "Wrong.", quote: "", call, should: "", isRegression: false };
    });
    const task = votingOn(faulty, { objections });
    expect(await examine(place, task, correction)).toMatchObject({
      findings: [
        { ...objections[1], status: "blocking" },
        { ...corrected, status: "corrected" },
      ],
    });
  });
});

describe.skipIf(!isolates)("a voter with leads", () => {
  it("meets an objection with a new crash only if that asks for an error", async () => {
    const crash = swap("x.floor.it", "Math.floor(x)");
    expect(await examine(place, correcting, crash, asItIs)).toMatchObject({
      findings: [{ call: { result: containing("throws TypeError") }, status: "blocking" }],
    });
    const asking = votingOn(faulty, { objections: [{ ...regression, should: "throws" }] });
    expect(correctedIn(await examine(place, asking, crash, asItIs))).toHaveLength(1);
  });

  it.each([
    [
      "-7",
      {
        findings: [
          expect.toSatisfy(({ status, wanted }) => status === "corrected" && wanted !== "-7"),
        ],
      },
    ],
    ["null", { findings: [{ should: "null", call: { result: "-7" }, status: "blocking" }] }],
    ["a number near it", { findings: [{ wanted: "a number near it", status: "corrected" }] }],
  ])("changes a result to -7 that should be %s", async (should, found) => {
    const task = votingOn(faulty, { objections: [{ ...regression, should, isRegression: false }] });
    expect(await examine(place, task, swap("-7", "Math.floor(x)"), asItIs)).toMatchObject(found);
  });

  it("ends a regression with today's result, also if words give the right one", async () => {
    const task = votingOn(faulty, {
      objections: [{ ...regression, should: "It is not floored." }],
    });
    expect(await examine(place, task, correction)).toMatchObject({
      findings: [{ ...corrected, status: "corrected" }],
    });
    const other = await examine(place, task, swap("-7", "Math.floor(x)"), asItIs);
    expect(blockingIn(other)).toHaveLength(1);
  });

  it("does not warn of a rare crash that its edit has ended", async () => {
    const crashing = "x < -1e9 ? x.y.z : " + right;
    const claim = "fault: It crashes.\ncall: round(-1e10)\nrare: Too low.\nshould: It works.";
    const reply = answering(claim, swap(right, crashing));
    expect(await examine(place, examining(patchOf(swap(crashing))), reply)).toMatchObject({
      findings: [{ before: containing("throws TypeError"), isRare: true, status: "corrected" }],
      told: [],
    });
  });

  it("cannot keep a regression from the next voters", async () => {
    const { answer } = await examine(place, correcting, swap("0 > x", "x < 0"));
    const { seen } = await ask(place, votingOn(answer), "ANSWER\napprove");
    expect(seen[0]).toContain("round(-1.2)\n  today: -1\n  now: -2");
  });

  it("lists its own decisions first, and none whose result it has changed", async () => {
    const decisions = [
      decision("Floored.", floored),
      decision("Kept.", { call: callOf("round(4)", "4") }),
    ];
    const task = { ...correcting, patch: examined(faulty, { decisions }) };
    const reply = answering("decision: Nearest.\ncall: round(-1.3)\nor: floored", correction);
    const done = await examine(place, task, reply);
    expect(done.decisions.map(({ says }) => says)).toEqual(["Nearest.", "Kept."]);
  });
});

describe.skipIf(!isolates)("a reviser", () => {
  const found = {
    decisions: [decision("Floored.", floored)],
    findings: having("blocking", [regression]),
  };
  const { remarks } = choose(single(found), "1b");
  assert(remarks !== undefined, "the answer is recorded");
  const rounds = remarks.rounds.map((round) => {
    assert(round.state === "working" && !!round.before.won, "it starts from the pushed winner");
    const { before } = round;
    const won = { ...round.before.won, code: faulty.edits, tests: [] };
    return { ...round, before: { ...before, won } };
  });
  const overruled = { ...place, run: { ...place.run, remarks: { ...remarks, rounds } } };
  const task = { ...examining(faulty), purpose: "revise" } as const;

  it("is told of an answer that it has not carried out, and keeps old objections", async () => {
    expect(await examine(overruled, task, swap("0 > x", "x < 0"), asItIs)).toMatchObject({
      told: [expect.stringMatching(/overruled[^]*round\(-1.2\) gives -2/u)],
      findings: [{ ...regression, status: "blocking" }],
    });
  });

  it("outdates the decision whose answer it carries out", async () => {
    expect(await examine(overruled, task, correction)).toMatchObject({
      told: [],
      decisions: [{ call: { result: "-1" }, isOutdated: true }],
    });
  });
});

describe("an examiner without a sandbox", () => {
  it("corrects and decides without calls", async () => {
    const reply = answering(fault, "decision: Zero keeps its sign.\nor: not", correction);
    const done = await examine(workplace(), examining(faulty, good), reply);
    expect(done).toMatchObject({
      told: [],
      findings: [{ call: null, status: "corrected" }],
      decisions: [{ call: null }],
    });
    expect(done.prompts[0]?.tools).toBeUndefined();
  });

  it.each(["Looks fine.", "ANSWER\ntake: C"])("is asked again after %j", async (reply) => {
    const done = await examine(workplace(), examining(faulty, good), reply, "ANSWER\ntake: B");
    expect([done.told.length, done.taken]).toEqual([1, good.key]);
  });
});

it.skipIf(!isolates)(
  "keeps an examiner's decisions when it corrects only their setup",
  async () => {
    const claim = "decision: Zero keeps its sign.\ncall: round(-0.2)\nor: It is 0.";
    const first = `${probing("round(4)")}ANSWER\n${claim}`;
    const { decisions, told } = await examine(place, examining(good), first, answering());
    expect(told).toEqual([containing("ReferenceError")]);
    expect(decisions).toMatchObject([{ call: { input: "round(-0.2)", setup: [setup] } }]);
  },
);

describe.skipIf(!isolates)("a surprise for today's callers", () => {
  const surprising = answering(
    "surprise: Negative fractions now round down.\ncall: round(-1.2)\nquote: should be -3",
    "surprise: Whole numbers change too.\ncall: round(4)",
  );

  it("is kept only if its call changes, and only while it does", async () => {
    const { answer, surprises } = await examine(place, examining(faulty), surprising);
    expect(surprises).toMatchObject([{ before: "-1", call: { result: "-2" } }]);
    const again = votingOn(answer);
    expect((await examine(place, again, swap("0 > x", "x < 0"))).surprises).toEqual(surprises);
    expect((await examine(place, again, correction)).surprises).toBeUndefined();
  });

  it.each([
    ["surprise: It rounds down.", floor],
    ["remote: It rounds down.", floor],
    ["fault: It rounds down.\nrare: Nobody does that.\nshould: -1", floor],
    ["decision: It throws.\nor: It gives -1.", `x === -1.2 ? x.toFixed(-1) : ${right}`],
  ])("is a regression without the issue's words, also as %j", async (named, code) => {
    const reply = answering(named, "call: round(-1.2)");
    const done = await examine(place, examining(patchOf(swap(code))), reply, asItIs);
    expect(done).toMatchObject({
      told: [containing("list each as a surprise")],
      findings: [{ isRegression: true, call: { input: "round(-1.2)" }, status: "blocking" }],
    });
    expect(done.surprises).toBeUndefined();
  });

  it("needs no special case if two agents find that only an odd value shows it", async () => {
    const large = { ...faulty, lines: 100 };
    const rare = "rare: Nobody does that.\nshould: as today";
    const listing = answering("fault: It rounds down.", "call: round(-1.2)", rare);
    const { findings } = await examine(place, examining(large), listing, asItIs);
    expect(findings).toMatchObject([{ call: { input: "round(-1.2)" }, status: "doubted" }]);
    const agreeing = answering("approve", "fault: It rounds down.", "call: F1", rare);
    const voted = await examine(place, votingOn(large, { findings }), agreeing, agreeing);
    expect(voted.findings).toMatchObject([{ call: { input: "round(-1.2)" }, status: "rare" }]);
  });

  it("can be withdrawn by a word only if it has no call", async () => {
    const { answer, surprises = [], ...rest } = await examine(place, examining(faulty), surprising);
    const unrun = { says: "Logs are longer.", quote: "", call: null, before: "" };
    const patch = { ...answer, examination: { ...rest, surprises: [...surprises, unrun] } };
    const reply = `${asItIs}\nlifted: Logs are longer.\nlifted: Negative fractions now round down.`;
    const after = await examine(place, votingOn(patch), reply);
    expect(after.surprises).toEqual(surprises);
  });

  it("is asked for where a call that needs a helper now fails", async () => {
    const throwing = patchOf(swap(`x === 7 ? x.toFixed(-1) : ${right}`));
    const reply = answering("setup: const odd = () => round(7);", "also: odd()");
    const stated = "ANSWER\nsurprise: Seven now throws.\ncall: odd()\nquote: should be -3";
    expect(await examine(place, examining(throwing), reply, stated)).toMatchObject({
      told: [containing("add a line `surprise:`")],
      surprises: [{ says: "Seven now throws.", before: "7" }],
    });
  });
});

it.skipIf(!isolates)("records the new tests that are skipped here", async () => {
  const skipped = append(
    'test("needs redis", { skip: !process.env.REDIS }, () => assert(round(1)));\n',
  );
  const task = { ...examining(good), withTests: true };
  const { answer } = await examine(place, task, away + skipped, asItIs);
  expect(answer.suite?.skipped).toEqual(["needs redis"]);
});
