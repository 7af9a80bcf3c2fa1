// From the issue to the pull request where tests have no names, do not exist, or take too long.
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import type { Sandbox, SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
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
jobs: {test: {runs-on: ubuntu-latest, steps: [{run: ${run}}]}}\n`,
});

async function started(script: Script, scene: Scene, wrap = (inner: Sandbox) => inner) {
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const files = { "round.mjs": rounding, ".github/quorum.yml": quick, ...scene.files };
  const s = await scripted(script, { ...scene, files, bare: true, sandbox: wrap(sandbox) });
  // With `merge.into: base`, only the issue of somebody with write access goes on unapproved.
  const issue = await s.forge.admin.createIssue(name, "ann", { title: "Halves", body: request });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  return { s, issue, ...(await s.gated()) };
}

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
    const { s, conclusion, gate, body, evidence } = await started(script, { files });
    expect(s.shown("code")).toContain("round(2.5) is not 3");
    expect(conclusion).toBe("success");
    expect(gate).toContain("the test command passed on this exact tree");
    expect(body).toContain("Evidence: an exit code.");
    expect(evidence).toContain("With the new tests it fails on the old code");
  });

  it("accepts no tests that are green without the change", async () => {
    const script = { unit, code, tests: adding("1 1") };
    await expect(started(script, { files: detected })).rejects.toThrow(/no agent wrote usable/u);
  });

  it("asks a person about code that comes without tests", async () => {
    const script = { unit: "files: round.mjs\ntests: none", code };
    const { conclusion, gate } = await started(script, { files: detected });
    expect(conclusion).toBe("action_required");
    expect(gate).toContain("no new test fails on the old code");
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
    const { s, issue, number, conclusion, gate, body } = await started(script, {
      files,
      ci: passingCi,
    });
    expect(s.shown("code")).toMatch(/checks fail with your edits.*not built/u);
    expect(s.shown("code")).not.toContain("Write the unit's tests");
    expect([s.shown("tests"), s.shown("brief")]).toEqual([
      "[]",
      expect.stringContaining("has no tests"),
    ]);
    expect([conclusion, gate]).toEqual([
      "action_required",
      expect.stringContaining("an approving review is needed: the repository has no tests"),
    ]);
    expect(body).toContain("Evidence: build and comparison only.");
    expect(body).toContain("`npm run build` passes");
    const status = (await s.status(issue))?.body;
    expect(status).toContain("build and comparison only");
    expect(status).toContain("is not used, because on the base it ended with exit code 3");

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
    const { s, conclusion, gate, body } = await started(script, { files });
    expect(s.shown("code")).toContain("The test command fails on today's code");
    expect(conclusion).toBe("action_required");
    expect(gate).toContain("review is needed: the test command fails on the base");
    expect(body).toContain("Evidence: build and comparison only. The test command fails on the");
    expect(body).toContain("on the base: it ended with exit code 1: the year is wrong");
  });
});

describe.runIf(isolates)("a suite that takes longer than the limit", () => {
  const testOf = (title: string, check: string) =>
    `import assert from "node:assert";\nimport { test } from "node:test";\n` +
    `import * as it from "../${title}.mjs";\n\ntest("${title}", () => assert(${check}));\n`;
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
    const { s, late, conclusion, gate, evidence } = await slow({ files }, wrongAtFirst);
    expect(late).toHaveLength(1);
    expect(s.shown("code")).toMatch(/Existing tests fail with your edits:\\n[^"]*round/u);
    expect(s.shown("code")).toContain("more than 600 seconds, and a shell command is stopped");
    expect(conclusion).toBe("action_required");
    expect(gate).toContain("only some tests ran, and no CI runs the rest");
    expect(evidence).toMatch(/2 of 13 test files ran:\n.*halves\.test\.mjs.*\n.*round\.test\.mjs/u);
  });

  it("leaves the rest to a workflow that runs tests", async () => {
    const scene = { files: { ...configured, ...workflow("npm test") }, ci: passingCi };
    const { conclusion, gate, body } = await slow(scene);
    expect([conclusion, gate]).toEqual(["success", expect.stringContaining("CI on the exact")]);
    expect(body).toContain("CI must pass the rest");
  });

  it("does not count on a workflow that runs none", async () => {
    const scene = { files: { ...configured, ...workflow("npm run lint") }, ci: passingCi };
    expect((await slow(scene)).conclusion).toBe("action_required");
  });
});
