// Which tests run between the whole suite on the base and that on the winner: those that an
// agent names, or else its own files.
import { describe, expect, it } from "vitest";
import type { Answer } from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { plantedFault } from "../../../src/core/verify/test-report.ts";
import { endJobsOfPatch, testBesideVote } from "../../../src/engine/actions/election.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import { until } from "../../until.ts";
import { pathAt } from "../../core/patch/trees.ts";
import {
  agents,
  append,
  ask,
  coding,
  examining,
  fenced,
  imports,
  probing,
  right,
  source,
  suite,
  swap,
  testCase,
  votingOn,
  workplace,
} from "./workplace.ts";

const slow = "test/slow.test.mjs";
const away = "goes away from zero";
const solving = { ...coding, withTests: true } as const;
const solution = swap(right) + append(testCase(away, -2.5, -3));

interface Circumstances extends SandboxJob {
  readonly isFixed: boolean;
  readonly isWhole: boolean;
}

/** Null leaves the test out of the report, and "crash" ends the run without one. */
type Result = boolean | null | "crash" | "hang";

/** A suite of 30 seconds, with a slow file that imports nothing and others that import all. */
function repository(
  resultOf: (title: string, run: Circumstances) => Result = () => true,
  baseMs = 30_000,
  more: Readonly<Record<string, string>> = {},
) {
  const jobs: Circumstances[] = [];
  async function runTests(job: SandboxJob) {
    const isFixed = textAt(job.tree, pathAt(source))?.includes("Math.sign") === true;
    const named: readonly string[] = job.command.match(/test\/\S+\.mjs/gu) ?? [];
    const files = [...job.tree].filter(([path]) =>
      named[0] ? named.includes(path) : path.endsWith(".test.mjs"),
    );
    const run = { ...job, isFixed, isWhole: files.some(([path]) => path === slow) };
    if (job.command.startsWith("node --test")) jobs.push(run);
    const isBroken = files.some(([, { content }]) => content === plantedFault);
    if (isBroken || files.length < named.length)
      return { kind: "finished", code: 1, output: "It does not load.", ms: 1 } as const;
    const results = files
      .flatMap(([, { content }]) => [...String(content).matchAll(/^test\("(.+?)"/gmu)])
      .map(([, title = ""]) => {
        const fails = title === "quorum control" || (title === away && !isFixed);
        return [title, fails ? false : resultOf(title, run)] as const;
      })
      .filter(([, result]) => result !== null);
    const group = job.command.includes("--grouped") ? "all " : "";
    const lines = results.map(
      ([title, ok], i) => `${ok ? "" : "not "}ok ${i + 1} - ${group}${title}`,
    );
    if (results.some(([, result]) => result === "hang"))
      return { kind: "limit", which: "wall", output: "", ms: 1 } as const;
    const crashes = results.some(([, result]) => result === "crash");
    const output = crashes
      ? "ok 1 - a\nboom"
      : [...lines, `1..${lines.length}`, "# duration_ms 1"].join("\n");
    const code = results.every(([, result]) => result === true) ? 0 : 1;
    const isQuiet = job.command.includes("--quiet");
    return { kind: "finished", code, output: isQuiet ? "Done." : output, ms: 1 } as const;
  }
  const others = Array.from({ length: 9 }, (_, i) => [
    `test/other${i}.test.mjs`,
    imports + testCase(`other ${i}`, i, i),
  ]);
  const files = { ...Object.fromEntries(others), [slow]: 'test("waits", wait);\n' };
  const plain = workplace({ files: { ...files, ...more } });
  const time = { baseMs, limitMs: 600_000 };
  const test = { command: "node --test", source: "", build: null, time };
  const counts = { passed: 11, failed: 0, skipped: 0 };
  const run = withBaseFindings(plain.run, { test, counts, red: [], lines: [], warnings: [] });
  const sandboxOf = openRunSandboxes({ run: runTests });
  const sandboxUntil = (signal?: AbortSignal) => sandboxOf(run, () => {}, signal);
  const wholeRuns = () => jobs.filter(({ isWhole }) => isWhole).length;
  const place = { ...plain, run, sandbox: sandboxUntil() };
  function verify(winner: Answer) {
    assert(winner.kind === "code" && winner.suite !== undefined, "the winner has tests");
    const { edits, cases: names, testCommand } = winner.suite;
    const tree = treeAfterEdits(place.tree, [...winner.edits, ...edits]);
    const elected = { paths: edits.map(({ path }) => path), names };
    const candidate = { base: place.tree, tree, elected, testCommand, outdated: [], runs: 3 };
    return judgeWithinLimit(run, candidate, place.sandbox);
  }
  return { place, jobs, wholeRuns, sandboxUntil, verify };
}

const naming = (command: string) => `ANSWER\nsummary: It rounds.\nrun tests: ${command}\n`;
const own = `node --test ${suite}`;
const newFile = (path: string) => `@@ ${path} new\n${fenced(imports + testCase(away, -2.5, -3))}`;

it.each([
  ["no command", "ANSWER\n"],
  ["a command", naming(own)],
  ["a command that prints no names", naming(`${own} --quiet`)],
  ["a command that prints other names", naming(`${own} --grouped`)],
  ["the whole suite", naming("node --test")],
])("runs the whole suite only on the base and the winner if agents name %s", async (_, head) => {
  const { place, wholeRuns, verify } = repository();
  const other = swap(`${right} + 0`) + append(testCase(away, -3.5, -4));
  const asked = await Promise.all([solution, other].map((one) => ask(place, solving, head + one)));
  expect(asked.flatMap(({ told }) => told)).toEqual([]);
  const [first, second] = asked.map(({ answer }) => answer);
  assert(first?.kind === "code" && second?.kind === "code", "both answers count");
  const correction = swap(`${right} + 0.0`, right);
  const { answer } = await ask(place, examining(first, second), correction, "ANSWER as it is");
  expect(answer).toMatchObject({ suite: { red: true }, examination: { isCorrected: true } });
  expect(wholeRuns()).toBe(0);
  expect(await verify(answer)).toMatchObject({
    verdict: "passed",
    own: { names: [away], runs: 3 },
  });
  expect(wholeRuns()).toBe(2);
});

describe("the command that an agent names", () => {
  const breaksOther: Parameters<typeof repository>[0] = (title, { isFixed }) =>
    title !== "other 3" || !isFixed;

  it("is asked for, stays out of the summary, and has a short limit", async () => {
    const { place, jobs } = repository(() => true, 500_000);
    const { answer, seen } = await ask(place, solving, naming(`\`${own}\``) + solution);
    expect(seen[0]).toContain("run tests: COMMAND");
    expect(answer).toMatchObject({ summary: "It rounds.", suite: { testCommand: own } });
    expect(new Set(jobs.map((job) => `${job.command} ${job.limitMs}`))).toEqual(
      new Set([`${own} 120000`]),
    );
  });

  it("shows an old test that the code breaks", async () => {
    const { place } = repository(breaksOther);
    const reply = naming(`${own} test/other3.test.mjs`) + solution;
    const { answer, told } = await ask(place, solving, reply, "ANSWER as it is");
    expect([answer.kind, told[0]]).toEqual(["spoiled", expect.stringContaining("other 3")]);
  });

  it("leaves any other old test to the verification", async () => {
    const { place, verify } = repository(breaksOther);
    const { answer } = await ask(place, solving, naming(own) + solution);
    expect(await verify(answer)).toMatchObject({
      verdict: "failed",
      because: expect.stringContaining("other 3"),
      missed: true,
    });
  });

  it("is replaced by a reviewer's, even without an edit", async () => {
    const { place } = repository(breaksOther);
    const { answer } = await ask(place, solving, naming(own) + solution);
    assert(answer.kind === "code", "the answer counts");
    const reply = naming(`${own} test/other3.test.mjs`);
    const { told, seen } = await ask(place, examining(answer), reply, "ANSWER as it is");
    expect(seen[0]).toContain(`run tests: ${own}`);
    expect(told[0]).toContain("other 3");
  });

  it("cannot leave out an old test that its author has rewritten", async () => {
    const { place } = repository(breaksOther);
    const rewritten = swap("round(3.1)", "round(3)", "test/other3.test.mjs");
    const { told } = await ask(
      place,
      solving,
      naming(own) + solution + rewritten,
      "ANSWER as it is",
    );
    expect(told[0]).toContain("other 3");
  });

  it.each(["", " --quiet"])("may run a new file%s", async (option) => {
    const { place, verify } = repository();
    const path = "test/away.test.mjs";
    const reply = naming(`node --test ${path}${option}`) + swap(right) + newFile(path);
    const { answer, told } = await ask(place, solving, reply);
    expect([answer, told]).toMatchObject([{ suite: { red: true } }, []]);
    expect((await verify(answer)).verdict).toBe("passed");
  });

  it("does not pass a new file that the suite never runs", async () => {
    const { place, verify } = repository();
    const path = "test/away.mjs";
    const reply = naming(`node --test ${path}`) + swap(right) + newFile(path);
    const { because } = await verify((await ask(place, solving, reply)).answer);
    expect(because).toContain("none of the new tests");
  });

  it("shows nothing by an exit code that does not depend on the edited tests", async () => {
    const { place } = repository((title, { isFixed }) => title !== "other 3" || isFixed);
    const reply = naming("node --test test/other3.test.mjs --quiet") + solution;
    const { answer, told } = await ask(place, solving, reply, "ANSWER as it is");
    expect(told[0]).toContain("even if your test files are broken");
    expect(answer).toMatchObject({ suite: { red: false } });
  });

  it("can be narrowed after it has met the limit", async () => {
    const { place } = repository((title) => title !== "other 3" || "hang");
    const replies = [naming(`${own} test/other3.test.mjs`) + solution, naming(own)];
    const { answer, told } = await ask(place, solving, ...replies);
    expect(told).toEqual([expect.stringMatching(/did not end in time[^]*run tests:/u)]);
    expect(answer).toMatchObject({ suite: { red: true, testCommand: own } });
  });

  it("counts against code that makes it hang", async () => {
    const { place } = repository((_, { isFixed }) => !isFixed || "hang");
    const { answer } = await ask(place, solving, naming(own) + solution, "ANSWER as it is");
    expect(answer).toMatchObject({ kind: "spoiled", cause: "the tests did not end in time" });
  });
});

it("asks for a command, and refuses nothing, where no file runs without the others", async () => {
  const { place, wholeRuns, verify } = repository((_, { isWhole }) => isWhole || "crash");
  const { answer, told } = await ask(place, solving, solution, "ANSWER as it is");
  assert(answer.kind === "code", "the answer counts");
  expect(told).toEqual([expect.stringContaining("run tests:")]);
  const examined = await ask(place, examining(answer), "ANSWER as it is");
  expect([examined.answer, wholeRuns()]).toMatchObject([{ suite: { red: false } }, 0]);
  const judged = await verify(examined.answer);
  expect([judged, wholeRuns()]).toMatchObject([{ verdict: "passed", own: { runs: 1 } }, 2]);
});

it.each([
  [30_000, false, 0],
  [900, true, 3],
])("runs a suite of %i ms that cannot be divided in a try: %s", async (baseMs, red, count) => {
  const { place, jobs } = repository(() => true, baseMs);
  const tree = new Map([...place.tree].filter(([path]) => [source, suite].includes(path)));
  const { answer } = await ask({ ...place, tree }, solving, solution, "ANSWER as it is");
  expect(answer).toMatchObject({ kind: "code", suite: { red } });
  expect(jobs.filter(({ tree: one }) => one !== tree)).toHaveLength(count);
});

it("tries a solution whose tests have never run when the examiner takes it", async () => {
  const { place } = repository();
  const { answer } = await ask({ ...place, sandbox: null }, solving, solution);
  assert(answer.kind === "code" && answer.suite?.red === false, "the answer is untried");
  const { answer: taken } = await ask(place, examining(answer), "ANSWER as it is");
  expect(taken).toMatchObject({ suite: { red: true, cases: [away] } });
});

it("does not hold a test against an author that fails only beside other jobs", async () => {
  const { place, jobs } = repository(
    (title, { isFixed, isExclusive }) =>
      title !== "rounds halves up" || !isFixed || isExclusive === true,
  );
  expect((await ask(place, solving, solution)).told).toEqual([]);
  expect(jobs.filter(({ isExclusive, isWhole }) => isExclusive && isWhole)).toEqual([]);
});

it("repeats alone a run that its runner gives up beside other jobs", async () => {
  const { place, wholeRuns } = repository(
    (_, { isFixed, isExclusive }) => !isFixed || isExclusive === true || "crash",
  );
  expect([(await ask(place, solving, solution)).told, wholeRuns()]).toEqual([[], 0]);
});

it("says whose a failing test is, and names one that failed before as nobody's", async () => {
  const { place } = repository((title, { isFixed, tree }) => {
    const hasNewTest = textAt(tree, pathAt(suite))?.includes(away);
    return title !== "rounds halves up" || !(isFixed && hasNewTest);
  });
  const { told } = await ask(place, solving, solution, "ANSWER as it is");
  expect(told[0]).toMatch(/These tests existed before.*\nrounds halves up/u);
  expect(told[0]).not.toContain("Your new tests");

  const red = repository((title) => title !== "rounds halves up");
  expect((await ask(red.place, solving, solution)).told).toEqual([]);
});

it("runs the tests anew for `ANSWER again`, but not the whole suite on the base", async () => {
  let failuresLeft = 1;
  const { place, wholeRuns } = repository((title) => title !== away || (failuresLeft -= 1) < 0);
  const { answer, told } = await ask(place, solving, solution, "ANSWER again");
  expect(told).toEqual([expect.stringMatching(/Your new tests fail[^]*`ANSWER again`/u)]);
  expect([answer.kind, failuresLeft, wholeRuns()]).toEqual(["code", -1, 0]);
});

it("runs only a part of a quick suite for a change that imports cannot trace", async () => {
  const { place, wholeRuns } = repository(() => true, 900);
  const data = "@@ src/modes.json new\n```\n[]\n```\n";
  const { answer } = await ask(place, solving, solution + data, "ANSWER as it is");
  expect([answer.kind, wholeRuns()]).toEqual(["code", 0]);
});

describe("the tests beside a vote", () => {
  const approval = { kind: "vote", objections: [], rare: [] } as const;

  /** The suite on both sides, one repeat of the new tests, and the control. */
  const jobCount = 4;

  async function voting() {
    const { place, jobs, sandboxUntil } = repository();
    const { answer: patch } = await ask(place, solving, solution);
    assert(patch.kind === "code" && patch.suite !== undefined, "the answer counts");
    jobs.length = 0;
    const context = { ...place, agents, sandboxUntil, signal: new AbortController().signal };
    const vote = (answer: Awaited<ReturnType<typeof testBesideVote>>) =>
      testBesideVote({ unit: 0, base: place.tree, patch }, context, async () => {
        await until("all jobs have begun", () => jobs.length === jobCount);
        return answer;
      });
    const tree = treeAfterEdits(place.tree, [...patch.edits, ...patch.suite.edits]);
    return { place, jobs, vote, tree, patch, context };
  }

  it("run once for all voters, and leave the verification nothing to run", async () => {
    const { place, jobs, vote, tree } = await voting();
    await Promise.all([vote(approval), vote(approval)]);
    const elected = { paths: [pathAt(suite)], names: [away] };
    const candidate = { base: place.tree, tree, elected, outdated: [], runs: 3 };
    const affected = await agents.affected?.(place.tree, tree);
    const { verdict } = await judgeWithinLimit(place.run, candidate, place.sandbox, affected);
    expect([verdict, jobs.length, jobs[1]?.signal?.aborted]).toEqual(["passed", jobCount, false]);
  });

  it("end before a later voter's correction is tried", async () => {
    const { place, jobs, vote, patch, context } = await voting();
    await vote(approval);
    const stoppedInTry = new Set<boolean | undefined>();
    const chosenTests: typeof place.sandbox.chosenTests = (...job) => {
      stoppedInTry.add(jobs[0]?.signal?.aborted);
      return place.sandbox.chosenTests(...job);
    };
    const onCorrection = () => endJobsOfPatch(0, context);
    const later = { ...place, sandbox: { ...place.sandbox, chosenTests }, onCorrection };
    await ask(later, votingOn(patch), swap(`${right} + 0`, right), "ANSWER as it is");
    expect([...stoppedInTry]).toEqual([true]);
  });

  it("end with the first objection", async () => {
    const { jobs, vote } = await voting();
    const objection = { says: "", quote: "", call: null, should: "", isRegression: false };
    await vote({ ...approval, objections: [objection] });
    expect(jobs[0]?.signal?.aborted).toBe(true);
  });
});

describe("probes", () => {
  /** Each run of a probe gives this result, with the number of the run in place of `N`. */
  async function probed(result: string, ...replies: readonly string[]) {
    const probes: SandboxJob[] = [];
    const { place } = repository();
    const run = async (job: SandboxJob) => {
      const text = result.replace("N", String(probes.push(job)));
      const output = `${rowMark}input "load()"\n${rowMark}result "${text}"\n${rowMark}end ""\n`;
      return { kind: "finished", code: 0, output, ms: 1 } as const;
    };
    const own = openRunSandboxes({ run })(place.run, () => {});
    const forget: typeof own.forget = (which) => {
      for (const one of [own, place.sandbox]) one.forget(which);
    };
    const sandbox = { ...place.sandbox, command: own.command, forget };
    const { answer: patch } = await ask(place, solving, solution);
    assert(patch.kind === "code", "the answer counts");
    const asked = await ask({ ...place, sandbox }, examining(patch), probing("load()"), ...replies);
    return { ...asked, probes };
  }

  it.each(["throws OSError: /tmp/tmpab_12N", "throws OSError: tmpab_12N.py"])(
    "show no change where both sides give %j",
    async (result) => {
      const { answer } = await probed(result, "ANSWER as it is");
      expect(answer).toMatchObject({ examination: { comparison: { changed: [], unchanged: 1 } } });
    },
  );

  it("do not run anew for `ANSWER again`", async () => {
    const [usual, again] = [
      await probed("1", "ANSWER as it is"),
      await probed("1", "ANSWER again"),
    ];
    expect([again.answer.kind, again.probes.length]).toEqual(["code", usual.probes.length]);
  });
});
