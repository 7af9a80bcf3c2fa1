// The review risk from a long history: in the App, in the Action and in a local run.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import type { Model } from "../../src/engine/ports.ts";
import { largeOnesFixed, writeHistory } from "../adapters/git/past.ts";
import { jobStage } from "../adapters/github/action/stage.ts";
import { isolates } from "../adapters/sandbox/opened.ts";
import { committed, issue } from "../cli/halves.ts";
import { quorum } from "../cli/quorum.ts";
import { planOf } from "../core/run/facts.ts";
import { bookOf, halves } from "./scripted.ts";
import { modelOf, name, tearDown } from "./stage.ts";
import { nodeTest } from "./thrift.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const plan = planOf({ ...unit("u1"), files: ["one.js", "two.js"] });
const shown = /\d+\w\w percentile.*\b\d lines?\b.*AUC 0\.9\d\b/;

it("is in the gate's check of the App", async () => {
  // These agents take no time, and a run does not wait for the history.
  const [read, quick] = [Promise.withResolvers<void>(), modelOf(() => "right")];
  const sample: Model["sample"] = (...all) => read.promise.then(() => quick.sample(...all));
  const s = await virtualStage({ plan, model: { ...quick, sample } });
  writeHistory(s.forge.repositoryDir(name), largeOnesFixed);
  const number = await s.forge.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", number, "quorum:auto");
  await s.within(minute, () => s.events.some(({ kind }) => kind === "riskLearned"));
  read.resolve();
  await s.within(10 * minute, async () => (await s.evidence(0)) !== "");
  expect(await s.evidence(0)).toMatch(shown);
  expect(s.logged).toEqual([]);
});

it("is in the gate's check of the Action", async () => {
  const s = await jobStage({ plan });
  writeHistory(s.forge.repositoryDir(name), largeOnesFixed);
  await s.labelled("quorum:auto");
  await s.job();
  expect(await s.evidence(0)).toMatch(shown);
  expect(s.logged).toEqual([]);
});

it.runIf(isolates)("is in the summary of a local run", async () => {
  const dir = mkdtempSync(join(tmpdir(), "quorum-risk-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const [repo, text, answers] = [join(dir, "repo"), join(dir, "i.md"), join(dir, "book.yml")];
  execFileSync("git", ["init", "--quiet", "--initial-branch=main", repo]);
  const files = {
    "package.json": JSON.stringify({ type: "module" }),
    "src/round.js": committed["src/round.js"] ?? "",
    ".github/quorum.yml": `vote: {scripts: 0}\nlimits: {testRuns: 1}\ntest: ${nodeTest}\n`,
  };
  writeHistory(join(repo, ".git"), [{ day: 0, message: "Start", files }, ...largeOnesFixed]);
  execFileSync("git", ["-C", repo, "reset", "--quiet", "--hard"]);
  writeFileSync(text, issue);
  writeFileSync(answers, bookOf(halves));
  const args = ["--repo", repo, "--issue", text, "--answers", answers, "--keep", join(dir, "kept")];
  expect(await quorum(["run", ...args])).toMatchObject({ code: 0 });
  expect(readFileSync(join(dir, "kept/evidence.md"), "utf8")).toMatch(shown);
});
