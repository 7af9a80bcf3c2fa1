// Which tests run between the whole suite on the base and that on the winner, and what decides
// when a run of only some of them would refuse an answer.
import { describe, expect, it, vi } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { endJobsOfPatch, testBesideVote } from "../../../src/engine/actions/election.ts";
import type { SandboxedContext } from "../../../src/engine/agents/assignment.ts";
import { countFailures, runsTests } from "../../../src/engine/agents/solving/postponed-try.ts";
import { testFilesFor } from "../../../src/engine/agents/solving/code.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import type { StyleTool } from "../../../src/languages/style.ts";
import { until } from "../../until.ts";
import { repository as sourcesOf, syntax } from "../../core/context/repository.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { unit } from "../../core/run/facts.ts";
import {
  agents,
  append,
  ask,
  coding,
  examining,
  fenced,
  imports,
  patchOf,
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

function filesOfTry(tests: readonly string[], namedTests: readonly string[], state = {}) {
  const { place } = repository();
  const context: SandboxedContext = {
    ...place,
    run: { ...place.run, units: place.run.units.map((one) => ({ ...one, ...state })) },
    index: 0,
    unit: { ...unit("u1"), tests },
    syntax,
    room: 0,
    read: async (_, make) => make(sourcesOf({})),
  };
  const after = treeAfterEdits(place.tree, patchOf(swap(right)).edits);
  return testFilesFor(after, undefined, { ...context, namedTests });
}

it("adds the existing test files that the brief or the author names", async () => {
  const near = (await filesOfTry([], [])) ?? [];
  expect(await filesOfTry([slow], [])).toEqual([...near, slow]);
  expect(await filesOfTry([], [`./${slow}::waits`, source, "none"])).toEqual([...near, slow]);
});

it("runs all tests in a later attempt only if tries have missed a failure", async () => {
  const evidence = ["no solution won"];
  expect(await filesOfTry([], [], { evidence })).toContain(suite);
  expect(await filesOfTry([], [], { evidence, missed: { diff: "", attempt: 2 } })).toBeNull();
});

function withStyle(run: Run, style: readonly StyleTool[]): Run {
  const { findings } = run.baseTests;
  assert(findings !== undefined, "the base was tested");
  return withBaseFindings(run, { ...findings, style });
}

describe("a solver that has run the tests itself", () => {
  const steps = Array.from({ length: 45 }, (_, i) => `export const step${i} = ${i};`).join("\n");
  const working = [
    `EDIT\n${solution}@@ ${source} append\n${fenced(steps)}`,
    `SHELL\n${fenced("npm test")}`,
  ];

  it("gets its try only when the examiner takes it", async () => {
    const { place, jobs } = repository();
    const { answer } = await ask(place, solving, ...working, "ANSWER as it is");
    assert(answer.kind === "code", "the answer counts");
    expect([answer.suite?.isPostponed, jobs]).toEqual([true, []]);
    const { answer: taken } = await ask(place, examining(answer), "ANSWER as it is");
    expect(taken).toMatchObject({
      suite: { red: true, cases: [away] },
      examination: { isCorrected: false },
    });
    expect(taken).not.toHaveProperty("suite.isPostponed");
  });

  it("is formatted at once, and linted with that try", async () => {
    const { place } = repository();
    const tool = { name: "tidy", source: "", extensions: null, probe: ":" };
    const style = [{ ...tool, format: "tidy-format", lint: "tidy-lint" }];
    const command = vi.fn<typeof place.sandbox.command>(place.sandbox.command);
    const run = withStyle(place.run, style);
    const styled = { ...place, run, sandbox: { ...place.sandbox, command } };
    const used = () =>
      new Set(command.mock.calls.flatMap(([job]) => job.command.match(/tidy-\w+/gu) ?? []));
    const { answer } = await ask(styled, solving, ...working, "ANSWER as it is");
    assert(answer.kind === "code", "the answer counts");
    expect([...used()]).toEqual(["tidy-format"]);
    await ask(styled, examining(answer), "ANSWER as it is");
    expect([...used()]).toEqual(["tidy-format", "tidy-lint"]);
  });

  it("gets that try beside the examiner's calls", async () => {
    const { place } = repository();
    const { answer } = await ask(place, solving, ...working, "ANSWER as it is");
    assert(answer.kind === "code", "the answer counts");
    const command = vi.fn<typeof place.sandbox.command>(place.sandbox.command);
    const tests: typeof place.sandbox.tests = async (...job) => {
      await until("a call runs", () => command.mock.calls.length > 0);
      return place.sandbox.tests(...job);
    };
    const waiting = { ...place, sandbox: { ...place.sandbox, command, tests } };
    const replies = ["ANSWER\nalso: Math.round(-0.5)", "ANSWER as it is"];
    const { answer: taken } = await ask(waiting, examining(answer), ...replies);
    expect(taken).toMatchObject({ suite: { red: true } });
  });

  it.each([
    [true, { flag: "format", tried: { suite: { red: true, cases: [away] } } }],
    [false, { flag: "check", cause: expect.stringContaining("rounds halves up") }],
  ])(
    "gets its try once both examiners have failed the form; it passes: %s",
    async (passes, last) => {
      const { place, jobs } = repository(
        (title, run) => passes || title !== "rounds halves up" || !run.isFixed || !!run.workspace,
      );
      const { answer } = await ask(place, solving, ...working, "ANSWER as it is");
      assert(answer.kind === "code", "the answer counts");
      await ask(place, examining(answer), "Hm.");
      expect(jobs).toEqual([]);
      expect((await ask(place, { ...examining(answer), n: 1 }, "Hm.")).answer).toMatchObject(last);
    },
  );

  describe("and then an examiner that has too", () => {
    const objection = "ANSWER\nfault: It is wrong.\ncall: round(-2.5)\nquote: should be -3";
    const output = `${rowMark}input "round(-2.5)"\n${rowMark}result "-2"\n`;
    const showsMinusTwo = async () => ({ kind: "finished", code: 0, output, ms: 1 }) as const;
    const failsInTry: Parameters<typeof repository>[0] = (title, { isFixed, workspace, tree }) =>
      title !== "rounds halves up" ||
      !isFixed ||
      !!workspace ||
      textAt(tree, pathAt(source))?.includes("+ 0") === true;

    async function examined(resultOf?: Parameters<typeof repository>[0]) {
      const { place, ...rest } = repository(resultOf);
      const { answer } = await ask(place, solving, ...working, "ANSWER as it is");
      assert(answer.kind === "code", "the answer counts");
      const replies = [`SHELL\n${fenced("npm test")}`, "ANSWER as it is"];
      const { answer: patch } = await ask(place, examining(answer), ...replies);
      assert(patch.kind === "code", "the examination counts");
      return { place, patch, ...rest };
    }

    it("leave the tests to the voter's approval", async () => {
      const { place, patch, jobs } = await examined();
      expect([patch.suite?.isPostponed, jobs]).toEqual([true, []]);
      const replies = ["TASKS\nRound a price.", "ANSWER\nIt works.\napprove"];
      const { answer, told } = await ask(place, votingOn(patch), ...replies);
      expect(told).toEqual([expect.stringMatching(/^<results /u)]);
      expect(answer).toMatchObject({
        edits: patch.edits,
        suite: { red: true, cases: [away] },
        examination: { isCorrected: false },
      });
      expect(answer).not.toHaveProperty("suite.isPostponed");
    });

    it.each([
      ["leave them to the voter after a corrector that has too", true, true],
      ["have them run for a corrector that has not", false, undefined],
    ])("%s", async (_, runsTests, isPostponed) => {
      const { place, patch, jobs } = await examined();
      const correcting = { ...examining(patch), purpose: "correct" } as const;
      const shell = runsTests ? [`SHELL\n${fenced("npm test")}`] : [];
      const replies = [`EDIT\n${swap(`${right} + 0`, right)}`, ...shell, "ANSWER as it is"];
      const { answer } = await ask(place, correcting, ...replies);
      assert(answer.kind === "code", "the correction counts");
      expect([answer.suite?.isPostponed, jobs.length === 0]).toEqual([isPostponed, runsTests]);
    });

    it("have all of them run while the voter works", async () => {
      const [usual, early] = [await examined(), await examined()];
      await ask(usual.place, votingOn(usual.patch), "ANSWER\napprove");
      const count = usual.jobs.length;
      await expect(ask(early.place, votingOn(early.patch), new Error("gone"))).rejects.toThrow(
        "gone",
      );
      await until("the jobs have begun", () => early.jobs.length === count);
      await ask(early.place, votingOn(early.patch), "ANSWER\napprove");
      expect(early.jobs).toHaveLength(count);
    });

    it("leave a failure to the voter, whose correction stops the earlier tests", async () => {
      const { place, patch, jobs } = await examined(failsInTry);
      const replies = ["ANSWER\napprove", swap(`${right} + 0`, right)];
      const { answer, told } = await ask(place, votingOn(patch), ...replies);
      expect(told[0]).toContain("rounds halves up");
      expect(answer).toMatchObject({ suite: { red: true }, examination: { isCorrected: true } });
      expect(jobs.find(({ isFixed }) => isFixed)?.signal?.aborted).toBe(true);
    });

    it.each([
      ["an approval", "ANSWER\napprove"],
      ["an objection", objection],
    ])("let no vote count while the tests fail, not even %s", async (_, reply) => {
      const { place, patch } = await examined(failsInTry);
      const { answer } = await ask(place, votingOn(patch), reply, "ANSWER as it is");
      expect(answer).toMatchObject({ kind: "spoiled", flag: "check" });
    });

    it("have them run after a voter who fails, so that the patch can be a draft", async () => {
      const { place, patch } = await examined();
      const { answer } = await ask(place, votingOn(patch), "Hm.");
      expect(answer).toMatchObject({ kind: "spoiled", tried: { suite: { red: true } } });
      expect(answer).not.toHaveProperty("tried.suite.isPostponed");
    });

    it("do not count an objection whose correction fails as a vote", async () => {
      const { place, patch } = await examined(
        (_title, { tree }) => !textAt(tree, pathAt(source))?.includes("+ 1"),
      );
      const probed = { ...place, sandbox: { ...place.sandbox, command: showsMinusTwo } };
      const reply = `${objection}\n${swap(`${right} + 1`, right)}`;
      const { answer } = await ask(probed, votingOn(patch), reply, "ANSWER as it is");
      expect(answer).toMatchObject({
        kind: "spoiled",
        cause: "its correction did not pass the try",
        handover: { marks: [{ says: "It is wrong." }] },
      });
    });

    it("still leave the linters to the examiner", async () => {
      const { place } = repository();
      const style = [{ name: "tidy", source: "", extensions: null, probe: ":", lint: "tidy-lint" }];
      const command = vi.fn<typeof place.sandbox.command>(place.sandbox.command);
      const run = withStyle(place.run, style);
      const styled = { ...place, run, sandbox: { ...place.sandbox, command } };
      const { answer } = await ask(styled, solving, ...working, "ANSWER as it is");
      assert(answer.kind === "code", "the answer counts");
      const replies = [`SHELL\n${fenced("npm test")}`, "ANSWER as it is"];
      const { answer: patch } = await ask(styled, examining(answer), ...replies);
      expect(patch).toHaveProperty("suite.isPostponed");
      expect(command.mock.calls.some(([job]) => job.command.includes("tidy-lint"))).toBe(true);
    });
  });

  it("has the tests that it names run then", async () => {
    const { place, wholeRuns } = repository(
      (title, run) => title !== "waits" || !run.isFixed || !!run.workspace,
    );
    const { answer } = await ask(place, solving, ...working, `ANSWER\naffects: ${slow}`);
    assert(answer.kind === "code" && wholeRuns() === 0, "the answer counts without a try");
    expect((await ask(place, examining(answer), "ANSWER as it is")).told[0]).toContain("waits");
  });

  it.each([
    ["2 failed, 30 passed in 1s", 2],
    ["# pass 3\n# fail 0", 0],
    ["FAIL\texample.com/lib", 1],
  ])("has seen the failures in %j", (output, count) => {
    expect(countFailures(output)).toBe(count);
  });

  it("cannot hide a test that passes only in its workspace", async () => {
    const { place } = repository(
      (title, { isFixed, workspace }) => title !== "rounds halves up" || !isFixed || !!workspace,
    );
    const { answer } = await ask(place, solving, ...working, "ANSWER as it is");
    assert(answer.kind === "code", "the answer counts");
    const examined = await ask(place, examining(answer), "ANSWER as it is");
    expect(examined.told[0]).toContain("rounds halves up");
    expect(examined.answer.kind).toBe("spoiled");
  });

  it.each([
    ["changed code afterwards", swap(`${right} + 0`, right), true],
    ["saw them fail", "ANSWER as it is", false],
  ])("is tried at once if it %s", async (_, reply, passInWorkspace) => {
    const { place } = repository((_title, { workspace }) => !workspace || passInWorkspace);
    const { answer } = await ask(place, solving, ...working, reply);
    expect(answer).toMatchObject({ suite: { red: true } });
  });

  it.each([
    ["cd lib && python3 -m pytest -q | tail", true],
    ["cat > a.py <<'EOF'\nx = 1\nEOF\ngo test ./...", true],
    ["cat > test_a.py <<'EOF'\nimport pytest\nEOF", false],
    ["grep -rn pytest .", false],
  ])("is told by its command %j: %s", (command, expected) => {
    expect(runsTests(command)).toBe(expected);
  });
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
