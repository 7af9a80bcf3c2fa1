// Which tests run between the whole suite on the base and that on the winner, and what decides
// when a run of only some of them would refuse an answer.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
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
type Result = boolean | null | "crash";

/** A suite of 20 seconds, with a slow file that imports nothing and others that import all. */
function repository(
  resultOf: (title: string, run: Circumstances) => Result = () => true,
  baseMs = 20_000,
  more: Readonly<Record<string, string>> = {},
) {
  const jobs: Circumstances[] = [];
  async function runTests(job: SandboxJob) {
    const isFixed = textAt(job.tree, pathAt(source))?.includes("Math.sign") === true;
    const run = { ...job, isFixed, isWhole: job.tree.has(pathAt(slow)) };
    if (job.command.startsWith("node --test")) jobs.push(run);
    const results = [...job.tree.values()]
      .flatMap(({ content }) => [...String(content).matchAll(/^test\("(.+?)"/gmu)])
      .map(([, title = ""]) => {
        const fails = title === "quorum control" || (title === away && !isFixed);
        return [title, fails ? false : resultOf(title, run)] as const;
      })
      .filter(([, result]) => result !== null);
    const lines = results.map(([title, ok], i) => `${ok ? "" : "not "}ok ${i + 1} - ${title}`);
    const crashes = results.some(([, result]) => result === "crash");
    const output = crashes
      ? "ok 1 - a\nboom"
      : [...lines, `1..${lines.length}`, "# duration_ms 1"].join("\n");
    const code = results.every(([, result]) => result === true) ? 0 : 1;
    return { kind: "finished", code, output, ms: 1 } as const;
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
  return { place: { ...plain, run, sandbox: sandboxUntil() }, jobs, wholeRuns, sandboxUntil };
}

it("runs the whole suite twice for two solutions, their examination and the winner", async () => {
  const { place, jobs, wholeRuns } = repository();
  const other = swap(`${right} + 0`) + append(testCase(away, -3.5, -4));
  const asked = await Promise.all([solution, other].map((reply) => ask(place, solving, reply)));
  expect(asked.flatMap(({ told }) => told)).toEqual([]);
  const [first, second] = asked.map(({ answer }) => answer);
  assert(first?.kind === "code" && second?.kind === "code", "both answers count");
  assert(first.suite !== undefined && second.suite !== undefined, "both have tests");
  const { answer: examined } = await ask(place, examining(first, second), "ANSWER as it is");
  expect(examined).toMatchObject({ examination: { taken: first.key } });
  expect(wholeRuns()).toBe(1);

  const [base, tree] = [
    place.tree,
    treeAfterEdits(place.tree, [...first.edits, ...first.suite.edits]),
  ];
  const elected = { paths: [pathAt(suite)], names: [away] };
  const candidate = { base, tree, elected, outdated: [], runs: 3 };
  const affected = await agents.affected?.(base, tree);
  const judged = await judgeWithinLimit(place.run, candidate, place.sandbox, affected);
  expect([judged.verdict, wholeRuns()]).toEqual(["passed", 2]);
  const filesRun = jobs.filter(({ isWhole }) => !isWhole).map(({ tree }) => tree.size - 2);
  expect(Math.max(...filesRun)).toBeLessThanOrEqual(4);
});

it.each<[string, (title: string, run: Circumstances) => Result]>([
  ["does not build", (_, { isFixed, isWhole }) => (isFixed && !isWhole ? "crash" : true)],
  ["has no report on the base", (_, { isWhole }) => isWhole || "crash"],
  ["loses a test", (title, run) => run.isWhole || !run.isFixed || title === away || null],
  ["needs the other files", (_, { isWhole }) => isWhole],
])("lets the whole suite decide where a part %s", async (_, resultOf) => {
  expect(await ask(repository(resultOf).place, solving, solution)).toMatchObject({
    answer: { kind: "code", suite: { red: true } },
    told: [],
  });
});

it("lets the whole suite decide where a part runs no new case", async () => {
  const { place, wholeRuns } = repository(
    (title, { isWhole }) => title !== "keeps" || isWhole || null,
  );
  const { told } = await ask(
    place,
    { role: "tests" },
    append(testCase("keeps", 1, 1)),
    "ANSWER as it is",
  );
  expect([told, wholeRuns()]).toEqual([[expect.stringContaining("All your cases pass")], 2]);
});

it("does not hold a test against an author that fails only beside other jobs", async () => {
  const { place, jobs } = repository(
    (title, { isFixed, isExclusive }) =>
      title !== "rounds halves up" || !isFixed || isExclusive === true,
  );
  expect((await ask(place, solving, solution)).told).toEqual([]);
  expect(jobs.filter(({ isExclusive, isWhole }) => isExclusive && isWhole)).toEqual([]);
});

it("runs no whole suite for a test that fails beside other jobs on the base", async () => {
  const { place, wholeRuns } = repository(
    (title, { isWhole, isExclusive }) => title !== "rounds halves up" || isWhole || !!isExclusive,
  );
  expect([(await ask(place, solving, solution)).told, wholeRuns()]).toEqual([[], 1]);
});

it("repeats a test in its own file only, after the whole suite had to decide a try", async () => {
  const { place, jobs } = repository((title, { isFixed, isWhole }) => {
    if (title === "other 3") return !isFixed || !isWhole;
    return title === "rounds halves up" && isFixed && !isWhole ? "crash" : true;
  });
  expect((await ask(place, solving, solution)).told).toEqual([]);
  expect(jobs.filter((one) => one.isWhole && one.isExclusive)).toEqual([]);
});

it("repeats alone a run that its runner gives up beside other jobs", async () => {
  const { place, wholeRuns } = repository(
    (_, { isFixed, isExclusive }) => !isFixed || isExclusive === true || "crash",
  );
  expect([(await ask(place, solving, solution)).told, wholeRuns()]).toEqual([[], 1]);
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
  expect([answer.kind, failuresLeft, wholeRuns()]).toEqual(["code", -1, 1]);
});

it("runs only a part of a quick suite for a change that imports cannot trace", async () => {
  const { place, wholeRuns } = repository(() => true, 900);
  const data = "@@ src/modes.json new\n```\n[]\n```\n";
  const { answer } = await ask(place, solving, solution + data, "ANSWER as it is");
  expect([answer.kind, wholeRuns()]).toEqual(["code", 1]);
});

describe("the tests beside a vote", () => {
  const approval = { kind: "vote", objections: [], rare: [] } as const;

  async function voting() {
    const { place, jobs, sandboxUntil } = repository();
    const { answer: patch } = await ask(place, solving, solution);
    assert(patch.kind === "code" && patch.suite !== undefined, "the answer counts");
    jobs.length = 0;
    const context = { ...place, agents, sandboxUntil, signal: new AbortController().signal };
    const vote = (answer: Awaited<ReturnType<typeof testBesideVote>>) =>
      testBesideVote({ unit: 0, base: place.tree, patch }, context, async () => {
        await until("both jobs have begun", () => jobs.length === 2);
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
    expect([verdict, jobs.length, jobs[0]?.signal?.aborted]).toEqual(["passed", 2, false]);
  });

  it("end before a later voter's correction is tried", async () => {
    const { place, jobs, vote, patch, context } = await voting();
    await vote(approval);
    const stoppedInTry = new Set<boolean | undefined>();
    const tests: typeof place.sandbox.tests = (...job) => {
      stoppedInTry.add(jobs[0]?.signal?.aborted);
      return place.sandbox.tests(...job);
    };
    const onCorrection = () => endJobsOfPatch(0, context);
    const later = { ...place, sandbox: { ...place.sandbox, tests }, onCorrection };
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
