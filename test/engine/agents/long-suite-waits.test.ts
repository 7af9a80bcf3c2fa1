// How long agents wait for Quorum's tests where the suite takes eight minutes. The sandbox and its
// clock are simulated: it has two slots, and each of the 100 test files takes five seconds.
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { Solution } from "../../../src/core/election/election.ts";
import { assert, digest } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt, type Tree } from "../../../src/core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { agents, ask, coding, examining, fenced, swap, workplace } from "./workplace.ts";

const [source, helper, own] = ["app/pins.py", "tests/helpers.py", "tests/test_pins.py"];
const golden = "tests/golden/saved.txt";
const testFile = (name: string) =>
  `from app import pins\nfrom tests.helpers import make\n\ndef test_${name}():\n    make()\n`;
const others = Array.from({ length: 99 }, (_, i) => `view${String(i).padStart(2, "0")}`);
const files = {
  [source]: "def order(rows):\n    return rows\n",
  [helper]: "def make():\n    return 1\n",
  [golden]: "1\n",
  [own]: `${testFile("keep")}\ndef test_later():\n    make()\n`,
  ...Object.fromEntries(others.map((name) => [`tests/test_${name}.py`, testFile(name)])),
  "tests/test_view98.py": `${testFile("view98")}# It reads saved.txt.\n`,
};
const fileMs = 5000;
/** Where a suite has this file, its one test takes as long as 80 others. */
const pictures = "tests/test_a_picture.py";
const msOf = (path: string) => (path === pictures ? 80 * fileMs : fileMs);

const append = (path: string, text: string) => `@@ ${path} append\n${fenced(text)}`;
const code = swap("return sorted(rows)", "return rows", source);
const newTest = append(own, "def test_first():\n    assert pins.order([2, 1]) == [1, 2]");
const helperEdit = append(helper, "def make_pinned():\n    return 2");
const solving = { ...coding, withTests: true } as const;

const has = (tree: Tree, path: string, text: string) => textAt(tree, pathAt(path))?.includes(text);
const isFixed = (tree: Tree) => has(tree, source, "sorted") === true;
const testFilesIn = (tree: Tree) => [...tree.keys()].filter((one) => one.startsWith("tests/test_"));

type Fails = (name: string, tree: Tree) => boolean | "crashes";

function pytest({ tree }: SandboxJob, fails: Fails): SandboxOutcome {
  if (testFilesIn(tree).some((path) => fails(path.slice(6, -3), tree) === "crashes"))
    return { kind: "finished", code: 3, output: "Segmentation fault", ms: 1 };
  const cases = testFilesIn(tree).flatMap((path) =>
    (textAt(tree, path)?.match(/(?<=^def )test\w+/gmu) ?? []).map((name) => {
      const isRed = /control/u.test(name) || (name === "test_first" && !isFixed(tree));
      const result = isRed || fails(name, tree) ? "<failure/>" : "";
      const [group, time] = [path.slice(0, -3).replace("/", "."), `time="${msOf(path) / 1000}"`];
      return `<testcase classname="${group}" name="${name}" ${time}>${result}</testcase>`;
    }),
  );
  const failures = cases.filter((one) => one.includes("<failure")).length;
  const totals = `name="pytest" tests="${cases.length}" failures="${failures}"`;
  const suite = `<testsuites><testsuite ${totals}>${cases.join("")}</testsuite></testsuites>`;
  const output = `<?xml version="1.0" encoding="utf-8"?>${suite}`;
  return { kind: "finished", code: Math.sign(failures), output, ms: 1 };
}

/** The sections of a style job: formatter, linter, whether it fixed nothing, linter, each file. */
function lint({ tree, command }: SandboxJob, text: string): SandboxOutcome {
  const complaint = has(tree, source, text) ? `${source}:2: E1 bad` : "";
  const texts = [...command.matchAll(/^\(cat '?\.\/([\w/.]+)/gmu)].map(
    ([, path = ""]) => textAt(tree, pathAt(path)) ?? "",
  );
  const output = ["", "", complaint, "same", "", ...texts]
    .map((one) => `${one}\n${digest("section")} ${Number(one !== "" && one === complaint)}\n`)
    .join("");
  return { kind: "finished", code: 0, output, ms: 1 };
}

/** Two slots. An exclusive job needs both, and jobs start in the order of their arrival. */
function openMachine() {
  const waiting: { slots: number; ms: number; end: () => void }[] = [];
  let running: { slots: number; endsAt: number; end: () => void }[] = [];
  let now = 0;
  function advance(): void {
    const free = () => running.reduce((left, { slots }) => left - slots, 2);
    for (let next = waiting[0]; next && next.slots <= free(); next = waiting[0]) {
      running.push({ ...next, endsAt: now + next.ms });
      waiting.shift();
    }
    if (running.length > 0) now = Math.min(...running.map(({ endsAt }) => endsAt));
    for (const { endsAt, end } of running) if (endsAt === now) end();
    running = running.filter(({ endsAt }) => endsAt > now);
  }
  return {
    work: (ms: number, isExclusive = false) =>
      new Promise<void>((end) => void waiting.push({ slots: isExclusive ? 2 : 1, ms, end })),
    async time<T>(work: Promise<T>) {
      const [start, ended] = [now, work.then(() => true)];
      while (!(await Promise.race([ended, setImmediate(false)]))) advance();
      return { ...(await work), seconds: (now - start) / 1000 };
    },
  };
}

interface Circumstances {
  readonly fails?: Fails;
  readonly hasPictures?: boolean;
  /** A linter complains of each line with this text. */
  readonly linted?: string;
  /** The suite exceeds its limit, so a verification runs 20 files of it. */
  readonly isTooLong?: boolean;
  readonly limits?: { readonly repliesMax: number };
  /** What the unit's earlier attempt has left. */
  readonly state?: object;
  /** The process has started after the base's suite ran. */
  readonly hasRestarted?: boolean;
}

async function repository(given: Circumstances = {}) {
  const { fails = () => false, limits = {}, state, hasRestarted } = given;
  const [machine, jobs] = [openMachine(), [] as SandboxJob[]];
  async function runJob(job: SandboxJob): Promise<SandboxOutcome> {
    if (job.command.includes("tidy-lint")) return lint(job, given.linted ?? "");
    if (job.command !== "pytest") return { kind: "finished", code: 0, output: "", ms: 1 };
    jobs.push(job);
    const ms = testFilesIn(job.tree).reduce((sum, path) => sum + msOf(path), 0);
    await machine.work(ms, job.isExclusive);
    return pytest(job, fails);
  }
  const all = { ...files, ...(given.hasPictures && { [pictures]: testFile("picture") }) };
  const plain = workplace({ files: all, limits, unit: { files: [source], tests: [own] } });
  const time = { baseMs: 100 * fileMs, limitMs: 600_000 };
  const part = { charsMax: 20 * testFile("view00").length, isInWorkflows: false };
  const test = {
    command: "pytest",
    source: "",
    build: null,
    time,
    ...(given.isTooLong && { part }),
  };
  const counts = { passed: 100, failed: 0, skipped: 0 };
  const linter = { name: "tidy", source: "", extensions: null, probe: ":", lint: "tidy-lint" };
  const found = { test, counts, red: [], lines: [], warnings: [] };
  const tested = withBaseFindings(plain.run, { ...found, style: given.linted ? [linter] : [] });
  const run = { ...tested, units: tested.units.map((one) => ({ ...one, ...state })) };
  let counted = 0;
  const sandbox = openRunSandboxes({ run: runJob })(run, () => (counted += 1));
  if (!hasRestarted) await machine.time(sandbox.tests(plain.tree, 1, "base"));
  [jobs.length, counted] = [0, 0];
  const place = { ...plain, run, sandbox };

  async function verify({ edits, suite }: Solution) {
    assert(suite !== undefined, "the winner has tests");
    const [base, paths] = [place.tree, suite.edits.map(({ path }) => path)];
    const tree = treeAfterEdits(base, [...edits, ...suite.edits]);
    const elected = { paths, names: suite.cases };
    const candidate = { base, tree, elected, outdated: [], runs: 3, authored: paths };
    const affected = await agents.affected?.(base, tree);
    return machine.time(judgeWithinLimit(run, candidate, sandbox, affected));
  }
  return {
    jobs,
    verify,
    work: machine.work,
    ask: (task: Parameters<typeof ask>[1], ...replies: string[]) =>
      machine.time(ask(place, task, ...replies)),
    /** Runs of more than half of the suite, and the number that the status shows. */
    wholeRuns: () => [jobs.filter(({ tree }) => testFilesIn(tree).length > 50).length, counted],
  };
}

async function solved(...given: Parameters<typeof repository>) {
  const project = await repository(...given);
  const { answer, ...asked } = await project.ask(solving, code + newTest + helperEdit);
  assert(answer.kind === "code", "the answer counts");
  return { ...project, ...asked, answer };
}

it("runs the whole suite only in the verification, with an edited helper and without", async () => {
  const project = await solved();
  expect([project.told, project.answer.suite?.red]).toEqual([[], true]);
  const correction = swap("return sorted(rows, key=int)", "return sorted(rows)", source);
  const examined = await project.ask(examining(project.answer), correction, "ANSWER as it is");
  assert(examined.answer.kind === "code", "the examination counts");
  const { verdict } = await project.verify(examined.answer);
  expect([verdict, project.wholeRuns()]).toEqual(["passed", [2, 2]]);
  expect(Math.max(project.seconds, examined.seconds)).toBeLessThan(60);
});

it("leaves a large patch to the next agent, even if its author has run no test", async () => {
  const project = await repository();
  const large = append(source, Array.from({ length: 50 }, (_, i) => `ROW_${i} = ${i}`).join("\n"));
  const { answer } = await project.ask(solving, code + large + newTest);
  expect([answer, project.jobs]).toMatchObject([{ suite: { isPostponed: true } }, []]);
});

const missed = { missed: true, evidence: ["tests/test_view90.py > test_view90 fails"] };

it.each<[string, Circumstances, string]>([
  ["edits conftest.py", {}, `@@ tests/conftest.py new\n${fenced("ROWS = 2")}`],
  ["adds data that no test names", {}, `@@ tests/rows.json new\n${fenced("[]")}`],
  ["calls a test outdated that does not exist", {}, `outdated: test_gone\n${newTest}`],
  ["names 30 test files", {}, `affects: ${others.map((one) => `tests/test_${one}.py`).join()}\n`],
  ["names a file that takes minutes", { hasPictures: true }, `affects: ${pictures}\n${newTest}`],
  ["follows a failure that tries have missed", { state: missed }, newTest],
  ["works on a suite that exceeds its limit", { isTooLong: true }, newTest],
  ["works in a process that has not tested the base", { hasRestarted: true }, newTest],
  [
    "meets a test that needs the other files",
    { fails: (name, tree) => name === "test_keep" && testFilesIn(tree).length < 100 },
    newTest,
  ],
])("keeps a solver waiting for less than a minute that %s", async (_, circumstances, tests) => {
  const project = await repository(circumstances);
  const { answer, seconds } = await project.ask(solving, tests + code, "ANSWER as it is");
  expect([answer.kind, project.wholeRuns()]).toEqual(["code", [0, 0]]);
  expect(seconds).toBeLessThan(60);
});

const breaks =
  (broken: string): Fails =>
  (name, tree) =>
    name === broken && isFixed(tree);

it("repeats a failure without waiting for the end of another patch's suite", async () => {
  const project = await repository({ fails: breaks("test_keep") });
  void project.work(100 * fileMs);
  const { told, seconds } = await project.ask(solving, code + newTest, "ANSWER as it is");
  expect(told[0]).toContain("test_keep");
  expect(seconds).toBeLessThan(60);
});

it("tries the file in which the last winner has failed", async () => {
  const project = await repository({ fails: breaks("test_view90"), state: missed });
  const { told } = await project.ask(solving, code + newTest, "ANSWER as it is");
  expect(told[0]).toContain("test_view90");
});

it("tries the reader of an edited fixture without that edit", async () => {
  const project = await repository({
    fails: (name, tree) => name === "test_view98" && isFixed(tree) !== has(tree, golden, "2"),
  });
  const reply = code + newTest + append(golden, "2");
  expect((await project.ask(solving, reply, "ANSWER as it is")).told[0]).toContain("test_view98");
});

it.each([
  [true, "test_view85"],
  ["crashes", "do not run to their end"],
] as const)("fails a winner whose edit of the helper hides a failure: %s", async (how, words) => {
  const project = await solved({
    fails: (name, tree) =>
      breaks("test_view85")(name, tree) && !has(tree, helper, "make_pinned") && how,
  });
  expect(await project.verify(project.answer)).toMatchObject({
    verdict: "failed",
    because: expect.stringContaining(words),
    missed: true,
  });
});

it.each([false, true])(
  "fails a winner whose helper hides that of an untouched case; in a part: %s",
  async (isTooLong) => {
    const project = await solved({
      isTooLong,
      fails: (name, tree) => breaks("test_later")(name, tree) && !has(tree, helper, "make_pinned"),
    });
    expect(project.told).toEqual([]);
    const { verdict, because } = await project.verify(project.answer);
    expect([verdict, because]).toEqual(["failed", expect.stringContaining("test_later")]);
  },
);

describe("an examiner whose claim cannot be confirmed", () => {
  const claim = "ANSWER\ndecision: Pinned rows come first.\n";
  const reply = claim + swap("return sorted(rows, key=int)", "return sorted(rows)", source);

  it("hears that before any test runs, and its next answer is tried", async () => {
    const project = await solved({
      fails: (name, tree) => name === "test_keep" && has(tree, source, "key=int") === true,
    });
    const { told } = await project.ask(examining(project.answer), reply, "ANSWER as it is");
    expect(told.slice(0, 2)).toEqual([
      expect.stringMatching(/^(?![^]*test_keep)[^]*Pinned rows come first/u),
      expect.stringContaining("test_keep"),
    ]);
  });

  it.each([
    ["hears it only once", {}, 1],
    ["has its answer tried at once if it has no other reply", { limits: { repliesMax: 1 } }, 0],
  ])("%s", async (_, circumstances, count) => {
    const project = await solved(circumstances);
    const { answer, told } = await project.ask(examining(project.answer), reply, "ANSWER as it is");
    expect(answer).toMatchObject({ suite: { red: true }, examination: { isCorrected: true } });
    expect(told).toHaveLength(count);
  });
});

it("tells an examiner what the linter says before any test runs, and then tries it", async () => {
  const project = await solved({
    linted: "key=int",
    fails: (name, tree) => name === "test_keep" && has(tree, source, "key=int") === true,
  });
  const reply = swap("return sorted(rows, key=int)", "return sorted(rows)", source);
  const { told } = await project.ask(examining(project.answer), reply, "ANSWER as it is");
  expect(told.slice(0, 2)).toEqual([
    expect.stringMatching(/^(?![^]*test_keep)[^]*E1 bad/u),
    expect.stringContaining("test_keep"),
  ]);
});
