// From the issue to the pull request where tests have no names, do not exist, or take too long.
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { checksSection } from "../../src/core/prompts/weak-evidence.ts";
import { conditionNames } from "../../src/core/pull-request/gate.ts";
import { pullRequestOf } from "../../src/core/pull-request/record.ts";
import { evidenceLines, weakerEvidenceOf } from "../../src/core/report/evidence.ts";
import type { Run } from "../../src/core/run/state.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { ciRunsTheRest } from "../../src/core/run/unit/terms.ts";
import { openPrompts } from "../../src/core/text/templates.ts";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { testLimitMs } from "../../src/core/verify/time-limits.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { edit, fix, quick as votes, request, rounding, scripted, type Script } from "./scripted.ts";
import { name, tearDown, type Scene } from "./stage.ts";
import { nodeTest } from "./thrift.ts";

afterEach(tearDown);

const quick = `${votes}limits: {testRuns: 1}\n`;
const code = fix("round.mjs");
const floor = edit("round.mjs", "Math.round(x)", "Math.floor(x)");
const wrongAtFirst = { first: `ANSWER\n${floor}`, later: `ANSWER anew\n${code}` };
const workflow = (run: string) => ({
  ".github/workflows/ci.yml": `on: pull_request
jobs: {test: {steps: [{run: ${run}}], runs-on: ubuntu-latest}}\n`,
});

async function started(script: Script, scene: Scene, wrap = (inner: Sandbox) => inner) {
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const files = { "round.mjs": rounding, ".github/quorum.yml": quick, ...scene.files };
  const s = await scripted(script, { ...scene, files, bare: true, sandbox: wrap(sandbox) });
  // With `merge.into: base`, only the issue of somebody with write access goes on unapproved.
  const issue = await s.forge.admin.createIssue(name, "ann", { title: "Halves", body: request });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  const pull = await s.gated();
  return { s, issue, run: s.run(issue), ...pull };
}

/** The gate asks for a review, and the weak evidence is its only reason. */
function expectWeak({ run, conclusion, gate }: Awaited<ReturnType<typeof started>>): void {
  const { flags } = pullRequestOf(run, 0);
  expect([conclusion, winnerOf(run.units[0])?.flags]).toEqual(["action_required", []]);
  expect(flags).toHaveLength(1);
  expect(gate).toContain(flags[0]);
}

const evidenceOf = (run: Run): string => String(evidenceLines(run)[0]);

/** As it stands in the JSON of the prompts. */
const escaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** What agents are told about the test command. */
const checksOf = ({ baseTests: { findings }, started: { config } }: Run): string =>
  escaped(checksSection(findings?.test, testLimitMs(config.limits, findings?.test))[1]);

const passingCi = async () => ({ conclusion: "success", output: "" }) as const;

describe.runIf(isolates)("a test script that prints only totals", () => {
  const runner = `import { readFileSync } from "node:fs";
import { round } from "../round.mjs";
const rows = readFileSync("test/cases.txt", "utf8").trim().split("\\n").map((row) => row.split(" "));
const wrong = rows.filter(([x, y]) => round(Number(x)) !== Number(y));
for (const [x, y] of wrong) console.log(\`round(\${x}) is not \${y}\`);
console.log(\`\${rows.length - wrong.length} passed, \${wrong.length} failed\`);
process.exitCode = wrong.length;
`;
  const suite = { "test/run.mjs": runner, "test/cases.txt": "2.5 3\n" };
  const detected = { ...suite, Makefile: ".PHONY: test\ntest:\n\tnode test/run.mjs\n" };
  const adding = (row: string) => `@@ test/cases.txt append\n\`\`\`\n${row}\n\`\`\`\n`;
  const unit = "files: round.mjs\ntests: test/cases.txt";

  it.each([
    ["configured", { ...suite, ".github/quorum.yml": `${quick}test: node test/run.mjs\n` }],
    ["detected", detected],
  ])("counts by its exit code if it is %s, and refuses wrong code", async (_, files) => {
    const script = { unit, code, tests: adding("-2.5 -3"), ...wrongAtFirst };
    const { s, run, conclusion, gate, body, evidence } = await started(script, { files });
    expect(s.shown("code")).toContain("round(2.5) is not 3");
    expect(conclusion).toBe("success");
    expect(run.baseTests.findings?.test.byExitCode).toBe(true);
    expect(winnerOf(run.units[0])?.tests).toHaveLength(1);
    expect(winnerOf(run.units[0])?.read).toBeFalsy();
    expect(gate).toContain(
      `✅ ${conditionNames.verified}: ${pullRequestOf(run, 0).sandbox.checks}`,
    );
    expect(body).toContain(evidenceOf(run));
    expect(evidence).toContain(evidenceOf(run));
  });

  it("accepts no tests that are green without the change", async () => {
    const script = { unit, code, tests: adding("1 1") };
    await expect(started(script, { files: detected })).rejects.toThrow(phrases.noUsableTests);
  });

  it("asks a person about code that comes without tests", async () => {
    const script = { unit: "files: round.mjs\ntests: none", code };
    const result = await started(script, { files: detected });
    expectWeak(result);
    expect(result.run.baseTests.findings?.test.byExitCode).toBe(true);
    expect(winnerOf(result.run.units[0])?.tests).toEqual([]);
  });
});

describe.runIf(isolates)("a repository without tests", () => {
  const files = {
    "package.json": JSON.stringify({ scripts: { build: "node main.mjs", lint: "exit 3" } }),
    "main.mjs": 'import { round } from "./round.mjs";\nconsole.log(round(1));\n',
    ".github/quorum.yml": `${quick}merge: {into: base}\n`,
    ...workflow("npm run build"),
  };

  it("gets its build, and is merged only after a person's approval", async () => {
    const broken = fix("round.mjs", '  if (x > 0) throw new Error("not built");\n');
    const script = {
      unit: "files: round.mjs\ntests: test/round.test.mjs",
      code,
      first: `ANSWER\n${broken}`,
      later: `ANSWER anew\n${code}`,
    };
    const result = await started(script, { files, ci: passingCi });
    const { s, issue, run, number, body } = result;
    expect(run.baseTests.findings?.test.isBuildOnly).toBe(true);
    expect(run.baseTests.findings?.test.redBase).toBeUndefined();
    expect(s.shown("code")).toMatch(new RegExp(`${phrases.checksFail}.*not built`, "u"));
    const withTests = openPrompts("src/core/prompts/code.yaml")("withTests");
    expect(s.shown("code")).not.toContain(escaped(withTests));
    expect([s.shown("tests"), s.shown("brief")]).toEqual([
      "[]",
      expect.stringContaining(checksOf(run)),
    ]);
    expectWeak(result);
    expect(body).toContain(evidenceOf(run));
    expect(body).toContain("`npm run build`");
    const status = (await s.status(issue))?.body;
    expect(status).toContain(weakerEvidenceOf(run));
    expect(status).toMatch(/npm run lint.*\b3\b/u);

    const isMerged = async () => !!(await s.pulls())[0]?.merged_at;
    await until("CI has passed", () => {
      const phase = s.run(issue).units[0]?.phase;
      return phase?.kind === "elected" && phase.status?.ci === "green";
    });
    expect(await isMerged()).toBe(false);
    await s.forge.admin.review(name, "ann", number, "APPROVE");
    await until("it is merged", isMerged);
  });
});

describe.runIf(isolates)("a test script that is red on the base", () => {
  it("gives way to the build, and the pull request says why", async () => {
    const files = {
      "package.json": JSON.stringify({ scripts: { build: "node round.mjs" } }),
      "test/run.sh": 'echo "the year is wrong"; exit 1\n',
      ".github/quorum.yml": `${quick}test: sh test/run.sh\nrecipe: {env: {MODE: test}}\n`,
    };
    const script = { unit: "files: round.mjs\ntests: test/run.sh", code };
    const result = await started(script, { files });
    const { s, run, body } = result;
    expect(run.baseTests.findings?.test).toMatchObject({
      isBuildOnly: true,
      redBase: expect.stringMatching(/\b1\b.*the year is wrong/u),
    });
    expect(s.shown("code")).toContain(checksOf(run));
    expectWeak(result);
    expect(body).toContain(evidenceOf(run));
    expect(body).toContain(run.baseTests.findings?.test.redBase);
  });
});

describe.runIf(isolates)("a suite that takes longer than the limit", () => {
  const testOf = (title: string, check: string) =>
    `import { ok } from "node:assert";\nimport { test as one } from "node:test";\n` +
    `import * as it from "../${title}.mjs";\n\none("${title}", () => ok(${check}));\n`;
  const others = Array.from({ length: 11 }, (_, i) => [
    [`far${i}.mjs`, "export const one = 1;\n"],
    [`test/far${i}.test.mjs`, testOf(`far${i}`, "it.one")],
  ]);
  const files = {
    ...Object.fromEntries(others.flat()),
    "package.json": JSON.stringify({ scripts: { test: "node --test" } }),
    Makefile: "test:\n\tnode --test\n",
    "test/round.test.mjs": testOf("round", "it.round(2.5) === 3"),
  };
  // Without npm, which is most of a job's time, where it does not matter what is detected.
  const configured = { ...files, ".github/quorum.yml": `${quick}test: ${nodeTest}\n` };
  const script = {
    unit: "files: round.mjs\ntests: test/halves.test.mjs",
    code,
    tests: `@@ test/halves.test.mjs new\n\`\`\`\n${testOf("round", "it.round(-2.5) === -3").replace('"round"', '"halves"')}\`\`\`\n`,
  };

  /** Any job with most of the test files runs into its limit. */
  async function slow(scene: Scene, tries: Partial<Script> = {}) {
    const late: SandboxJob[] = [];
    const wrap = (inner: Sandbox): Sandbox => ({
      ...inner,
      async run(job) {
        const size = [...job.tree.keys()].filter((path) => path.startsWith("test/")).length;
        if (size < 8 || !/\btest\b/u.test(job.command)) return inner.run(job);
        late.push(job);
        return { kind: "limit", which: "wall", output: "", ms: job.limitMs };
      },
    });
    return { late, ...(await started({ ...script, ...tries }, scene, wrap)) };
  }

  it("is started once; then the affected tests run, and a person stands in for CI", async () => {
    const result = await slow({ files }, wrongAtFirst);
    const { s, run, late, evidence } = result;
    expect(late).toHaveLength(1);
    expect(s.shown("code")).toMatch(new RegExp(`${phrases.existingTestsFail}[^"]*round`, "u"));
    expect(run.baseTests.findings?.test).toMatchObject({ part: {}, time: { limitMs: 600_000 } });
    expect(s.shown("code")).toContain(checksOf(run));
    expectWeak(result);
    expect(ciRunsTheRest(run)).toBe(false);
    expect(evidence).toMatch(/2 of 13 .*\n.*halves\.test\.mjs.*\n.*round\.test\.mjs/u);
  });

  it("leaves the rest to a workflow that runs tests", async () => {
    const scene = { files: { ...configured, ...workflow("npm test") }, ci: passingCi };
    const { run, conclusion, gate, body } = await slow(scene);
    expect([conclusion, gate]).toEqual(["success", expect.stringContaining(conditionNames.ci)]);
    expect([run.baseTests.findings?.test.part?.isInWorkflows, ciRunsTheRest(run)]).toEqual([
      true,
      true,
    ]);
    expect(body).toContain(evidenceOf(run));
  });

  it("does not count on a workflow that runs none", async () => {
    const scene = { files: { ...configured, ...workflow("npm run lint") }, ci: passingCi };
    expect((await slow(scene)).conclusion).toBe("action_required");
  });
});
