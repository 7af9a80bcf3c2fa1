// Work that reaches no branch: edits that Quorum may not push, and answers that a red flag refuses.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Answer } from "../../../src/core/election/election.ts";
import { remedyOf } from "../../../src/core/report/blocked.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { answered, opened, planOf, plus, stateOf, unit } from "../../core/run/facts.ts";
import { ask, coding, fenced, right, source, swap, workplace } from "./workplace.ts";

const path = ".github/workflows/ci.yml";
const files = { [path]: `# ${"wide ".repeat(100)}\non: push\njobs: {}` };
const steps = "# A step.\n".repeat(600);
const edit = swap(`on: push\n${steps.trimEnd()}`, "on: push", path);

/** The workflow after `git apply`. */
function applied(patch: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-patch-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  writeFileSync(join(cwd, path), files[path]);
  execFileSync("git", ["apply"], { cwd, input: `${patch}\n` });
  return readFileSync(join(cwd, path), "utf8");
}

const wanted = files[path].replace("jobs", `${steps}jobs`);

/** A run whose solvers all give this answer. */
const haltedBy = (answer: Answer) =>
  plus(
    opened(planOf(unit("u1"))),
    ...[0, 1, 2, 3].map((n) => answered({ unit: 0, attempt: 1 }, "code", n, answer)),
  );

it("hands over a long edit of a planned workflow as a patch that applies", async () => {
  const place = workplace({ files, unit: { files: [source, path] } });
  const { answer } = await ask(place, coding, `ANSWER\n${swap(right)}${edit}`, "ANSWER as it is");
  expect(applied(("withheld" in answer && answer.withheld) || "")).toBe(wanted);
});

it("only refuses one that neither the plan nor the issue calls for", async () => {
  const replies = [`ANSWER\n${swap(right)}${edit}`, "ANSWER as it is"];
  const { answer } = await ask(workplace({ files }), coding, ...replies);
  expect([answer.kind, "withheld" in answer]).toEqual(["code", false]);
});

it("halts with the patch where the plan has nothing else", async () => {
  const place = workplace({ files, unit: { files: [path] } });
  const { answer, told } = await ask(place, coding, `ANSWER\n${edit}`);
  const run = haltedBy(answer);
  const { phase } = stateOf(run, 0);
  expect([told, applied((phase.kind === "blocked" && phase.draft) || "")]).toEqual([[], wanted]);
  expect(remedyOf(run, 0)).toContain("git apply");
});

it("halts with the flag as the cause, and with the whole answer that it refused", async () => {
  const test = `@@ test/more.test.js new\n${fenced("const kept = 1;")}`;
  const reply = `ANSWER\n${swap(right)}@@ src/new.mjs new\n${fenced("debugger;")}${test}`;
  const task = { ...coding, withTests: true } as const;
  const { answer } = await ask(workplace(), task, reply, "ANSWER as it is");
  const status = statusComment(haltedBy(answer));
  for (const part of ["`breakpoint` refused", "+debugger;", right, "+const kept = 1;"])
    expect(status).toContain(part);
  expect(status).not.toContain("`test:`");
});
