// What people get to judge a change by, on the forge: isolation, risk, the export and a dry run.
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { findingsMarkdown } from "../../src/core/report/evidence.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { noModelText } from "../../src/features/risk/report.ts";
import { riskOf } from "../../src/features/risk/run.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { book, issue as text, rightCode } from "../cli/halves.ts";
import { quorum } from "../cli/quorum.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { expectIn, needsPerson, shown } from "./held.ts";
import { bookOf, halves } from "./scripted.ts";
import { name, openForge, openServer, stage, tearDown, type Stage } from "./stage.ts";
import { nodeTest } from "./thrift.ts";
import { minute, virtualStage } from "./virtual.ts";

const run = promisify(execFile);

function folder(): string {
  const dir = mkdtempSync(join(tmpdir(), "quorum-evidence-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

const project = (check: string) => ({
  ".github/quorum.yml": `vote: {scripts: 0}\nlimits: {testRuns: 1}\ntest: ${nodeTest}\n`,
  "package.json": JSON.stringify({ type: "module" }),
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "test/base.test.js": `import { strict as assert } from "node:assert";
import { it } from "node:test";
it("the base", async () => { ${check} });
`,
});

const labelled = (s: Stage) => s.labelled("quorum:auto", text);

/** The issue, solved by real agents in the real sandbox, until it is gated or blocked. */
async function solved(
  sandbox: Sandbox,
  { check = "", journalFile = ":memory:", begin = labelled, wrong = "" },
) {
  const syntax = await openSyntax();
  const answers = parseBook(book([rightCode], wrong));
  assert(answers.ok, "the book parses");
  const model = openBook({ book: answers.value, seed: 1 });
  const prompts: string[] = [];
  const s = await stage({
    sandbox,
    journalFile,
    files: project(check),
    speed: 10,
    agents: openAgents(syntax, machineTimeSlices(), ["book"]),
    model: {
      ...model,
      sample(prompt, ...more) {
        prompts.push(JSON.stringify(prompt));
        return model.sample(prompt, ...more);
      },
    },
  });
  const issue = await begin(s);
  const isBlocked = () => s.run(issue).units[0]?.phase.kind === "blocked";
  await until("it is decided", () => gateOf(s) !== undefined || isBlocked());
  return { s, issue, prompts };
}

const gateOf = (s: Stage) => s.events.findLast((event) => event.kind === "gatePosted")?.conclusion;

/** An issue with words that agents must not read, which is edited once its run has started. */
async function withAsides(s: Stage): Promise<number> {
  const { admin } = s.forge;
  const body = `${text}<!-- HIDDEN -->`;
  const issue = await admin.createIssue(name, "ann", { title: "Round", body });
  await admin.comment(name, "eve", issue, "STRANGER");
  await admin.comment(name, "octo", issue, "MAINTAINER");
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  await until("the run starts", () => s.events.length > 0);
  await admin.editIssue(name, "eve", issue, { body: `${text}LATER` });
  return issue;
}

describe.runIf(isolates)("with the real sandbox", () => {
  let [dir, journal] = ["", ""];
  let sandbox: Awaited<ReturnType<typeof opened>>;
  let s: Stage, issue: number, prompts: readonly string[];

  beforeAll(async () => {
    vi.stubEnv("OPENAI_API_KEY", "sk-only-for-the-app");
    dir = mkdtempSync(join(tmpdir(), "quorum-evidence-"));
    journal = join(dir, "journal.db");
    sandbox = await opened();
    const { made, url } = await openServer();
    const check = `await assert.rejects(fetch("${url}"));
    assert.doesNotMatch(JSON.stringify(process.env), /only-for-the-app|ghs_/);`;
    const begin = async (staged: Stage) => {
      made.edge = staged.edge;
      expect((await fetch(url)).status).toBe(405);
      return await withAsides(staged);
    };
    ({ s, issue, prompts } = await solved(sandbox, { check, begin, journalFile: journal }));
  });

  afterAll(async () => {
    vi.unstubAllEnvs();
    await tearDown();
    await sandbox.end();
    rmSync(dir, { recursive: true, force: true });
  });

  it("runs a repository's code without the network and without secrets", async () => {
    const seen = await shown(s, issue, ({ baseTests }) => baseTests.findings !== undefined);
    expect(seen.run.baseTests.findings?.counts).toMatchObject({ passed: 1, failed: 0 });
    expectIn(seen.status, findingsMarkdown(seen.run));
  });

  it("shows agents no hidden text, stranger's comment or later edit", () => {
    expect(prompts.join()).toContain("MAINTAINER");
    expect(prompts.join()).not.toMatch(/HIDDEN|STRANGER|LATER/);
  });

  it("says that a short history gives no model of the risk", async () => {
    const risk = riskOf(s.run(issue));
    assert(typeof risk === "object" && risk.kind === "none", "no model was fitted");
    expect(["short", "few changes"]).toContain(risk.cause);
    await expect.poll(() => s.evidence(0)).toContain(noModelText(risk));
  });

  it("exports a run's evidence while the App is running", async () => {
    const out = join(dir, "out");
    const id = s.run(issue).started.run;
    const audit = () => quorum(["audit", "--journal", journal, "--run", id, "--out", out]);
    expect(await audit()).toMatchObject({ code: 0, err: "" });

    const read = (file: string): string => readFileSync(join(out, file), "utf8");
    const [pull] = await s.pulls();
    expect(JSON.parse(read("summary.json"))).toMatchObject({
      startedBy: { login: "ann" },
      units: [{ pull: pull?.number, head: pull?.head.sha, winner: { diff: "unit-1.diff" } }],
    });
    expect(read("unit-1.diff")).toContain("src/round.js");
    expect(read("report.md")).toMatch(/\bann\b[^]*\n## .+\n\n- \d{4}-/);
    const events = read("events.jsonl").trimEnd().split("\n");
    expect(events.map((line): unknown => JSON.parse(line))).toEqual(
      s.events.slice(0, events.length),
    );
    expect((await run("sha256sum", ["-c", "SHA256SUMS"], { cwd: out })).stdout).toContain("md: OK");
    expect(await audit()).toMatchObject({
      code: 1,
      err: expect.stringContaining(phrases.folderNotEmpty),
    });
  });

  it("has other agents review a change that all authors and tests accept", async () => {
    const other = await solved(sandbox, { wrong: "Math.sign(x) * Math.ceil(Math.abs(x))" });
    const { status } = await shown(other.s, other.issue, needsPerson);
    // A book of format 1 has no call with which its voters could show the fault.
    expectIn(status, [phrases.votesTooFew, phrases.objectionUnproved]);
    expect(await other.s.pulls()).toMatchObject([{ draft: true, merged_at: null }]);
  });
});

it.runIf(isolates)("makes a dry run in a clone, without a request to GitHub", async () => {
  onTestFinished(tearDown);
  const { forge } = await openForge({ files: project("") });
  const dir = folder();
  const [clone, issue, answers] = [join(dir, "clone"), join(dir, "i.md"), join(dir, "book.yml")];
  await run("git", ["clone", "--quiet", forge.repositoryDir(name), clone]);
  await run("git", ["remote", "set-url", "origin", `${forge.url}/${name}.git`], { cwd: clone });
  writeFileSync(issue, text);
  writeFileSync(answers, bookOf(halves));
  const before = forge.admin.requests().length;
  const args = [
    "--repo",
    clone,
    "--issue",
    issue,
    "--answers",
    answers,
    "--keep",
    join(dir, "kept"),
  ];
  const ended = await quorum(["run", ...args], { GITHUB_API_URL: forge.url });
  expect(ended).toMatchObject({
    code: 0,
    out: expect.stringContaining(phrases.readyToMerge),
  });
  expect(forge.admin.requests()).toHaveLength(before);
  expect((await run("git", ["status", "--porcelain"], { cwd: clone })).stdout).toBe("");
});

it("explains a refusal in words that the troubleshooting page lists", async () => {
  onTestFinished(tearDown);
  const page = readFileSync(join(import.meta.dirname, "../../docs/troubleshooting.md"), "utf8");
  const s = await virtualStage({ bare: true, files: { "README.md": "no CI\n" } });
  const issue = await s.forge.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.pass(minute);
  const said = (await s.forge.admin.comments(name, issue)).join("\n");
  const listed = [...page.matchAll(/^\| `([^`…]{20,})` \|/gm)].map(([, message = ""]) => message);
  expect(listed.filter((message) => said.includes(message))).not.toEqual([]);
});
