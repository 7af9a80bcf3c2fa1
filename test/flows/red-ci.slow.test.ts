// Red CI on the forge: logs reach the next attempt, and only a change's own failure buys one.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import type { CiJob, CiResult } from "../../lab/forge/forge.ts";
import { isAmendment } from "../../src/core/pull-request/state.ts";
import { neutral } from "../../src/core/report/markdown.ts";
import { openPrompts } from "../../src/core/text/templates.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { redCiOf } from "../../src/features/red-ci/run.ts";
import { phrases } from "../pins/phrases.ts";
import { expectLeast } from "./least.ts";
import { failure, mendingStage, oneUnit } from "./mending.ts";
import { otherCi } from "./other-ci.ts";
import { name, settings, tearDown, twoUnits } from "./stage.ts";
import { states } from "./status.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const passed: CiResult = { conclusion: "success", output: "ok" };
const onBoth = {
  ".github/workflows/ci.yml":
    "on: {push: {branches: [main]}, pull_request: {}}\njobs: {test: {steps: [{run: check}]}}\n",
};

/** CI that ends so on the first commit that it sees, in so many attempts. */
function onFirst(result: CiResult, attempts = Infinity) {
  let first: string | undefined;
  return async ({ sha, attempt }: CiJob): Promise<CiResult> =>
    sha === (first ??= sha) && attempt <= attempts ? result : passed;
}

type Mending = Awaited<ReturnType<typeof mendingStage>>;

/** Waits until the status comment has its notes on CI. @returns their lines. */
async function noted(s: Mending): Promise<readonly string[]> {
  await s.within(60 * minute, () => ciNotes(s.run(1)).length > 0);
  const notes = ciNotes(s.run(1)).join();
  await s.says(notes);
  return notes.split("\n").slice(1);
}

/** Waits until the status comment says why the check `test` of #2 is excused, and what to do. */
async function excused(s: Mending, kind: "base" | "interrupted"): Promise<string> {
  const poll = () =>
    s.run(1).final.ready
      ? s.run(1).final.ci
      : s.events.findLast((one) => one.kind === "pullPolled");
  await s.within(60 * minute, () => poll()?.excused?.kind === kind);
  const because = poll()?.because ?? "";
  expect(because).toMatch(kind === "base" ? /^test .* main\b/u : /: test /u);
  const status = await s.says(neutral(because));
  expect(status).toContain(excuseAsk(s.run(1), poll()?.excused ?? { kind, of: "" }, 2));
  return status;
}

const token = `ghp_${"a1B2".repeat(9)}`;
const noise = "ok 1 - passes\n".repeat(50_000);
const fault = `\u001B[31mnot ok 2 - rounds half up\u001B[0m\n  want 3, with ${token}\n`;
const output = noise + fault + noise.slice(0, 28_000);

it("gives the failing job's log to the corrector, and says why it was needed", async () => {
  const s = await mendingStage({ plan: twoUnits, ci: onFirst(failure(output)) });
  await s.begin();
  await s.finished();
  const told = s.prompts.filter(({ user }) => user.includes(`<${phrases.ciLogSection} `));
  expect(new Set(told.map(({ about }) => about.task.role))).toEqual(new Set(["examine", "vote"]));
  const { user = "", system } = told.find(({ about }) => about.task.role === "examine") ?? {};
  expect(user).toContain("\nnot ok 2 - rounds half up\n  want 3, with ghp_[redacted]\n");
  expect(user).toMatch(/<the patch \S+>\n[^<]*right/u);
  expect(system).toContain(openPrompts("src/core/prompts/examine.yaml")("repair"));
  expect(user).not.toMatch(/\d\dT\d\d:|Runner Image|test: failure test/u);
  expect(user.length).toBeLessThan(10_000);
  expect(JSON.stringify(s.events)).not.toContain(token);
  expect(await noted(s)).toEqual([expect.stringMatching(/^- u1 .*not ok 2 - rounds half up/u)]);
  const gate = await s.check((await s.pulls())[0]?.head.sha ?? "", "quorum/gate");
  expect(gate?.output.text).toContain("not ok 2 - rounds half up");
  expect(s.sent().filter((one) => one.includes("rerun"))).toEqual([]);
});

it.each(["has expired", "may not be read"])("makes the attempt if the log %s", async (why) => {
  const s = await mendingStage({
    ci: onFirst(failure("not ok")),
    wrap: (send) => async (url, init) => {
      if (typeof url === "string" && url.endsWith("/logs")) await s.admin.expireLogs(name);
      // GitHub's description has no 410.
      return await (typeof url === "string" && url.endsWith("/logs") ? fetch : send)(url, init);
    },
    ...(why === "may not be read" && { permissions: { actions: undefined } }),
  });
  await s.begin();
  await s.finished();
  expect(s.read("examine")).toMatch(/ [\da-f]{12}: test: failure/u);
  expect(s.read("examine")).not.toContain("not ok");
  const asked = s.admin.requests().filter(({ path }) => path.endsWith("/logs"));
  expect([...new Set(asked.map(({ status }) => status))]).toEqual(
    why === "has expired" ? [410] : [],
  );
});

const unlessFixed = async ({ dir }: CiJob): Promise<CiResult> =>
  existsSync(join(dir, "fix")) ? passed : failure("not ok 1 - unrelated");

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("waits while the check fails on the base too, and takes in its fix: %s", async (_, plan) => {
  const s = await mendingStage({ ...hourlySweeps, plan, files: onBoth, ci: unlessFixed });
  await s.begin();
  await excused(s, "base");
  await s.pass(70 * minute);
  await s.admin.pushCommit(name, "ann", { branch: "main", message: "Fix CI" }, { fix: "1\n" });
  await s.finished();
  expect(s.run(1).units.map(({ attempt }) => attempt)).toEqual(plan.units.map(() => 1));
  expect(await s.files((await s.pulls())[0]?.head.sha ?? "")).toContain("fix");
});

it("asks a person to take in the base's fix where history must be linear", async () => {
  const s = await mendingStage({
    ...hourlySweeps,
    plan: twoUnits,
    files: onBoth,
    ci: unlessFixed,
    policy: { rulesets: [{ branches: "all", linearHistory: true }] },
  });
  await s.begin();
  await excused(s, "base");
  const commits = () => s.sent().filter((one) => one.endsWith("/git/commits")).length;
  const before = commits();
  await s.admin.pushCommit(name, "ann", { branch: "main", message: "Fix CI" }, { fix: "1\n" });
  expect(await s.says(phrases.updateByHand)).toMatch(/ main\b.*\/quorum retry/u);
  expect(commits()).toBe(before);
});

it("asks a person to take in a fix whose merge would leave an entry under a release", async () => {
  const log = (unreleased: string, released: string) =>
    `# Changes\n\n## Unreleased\n${unreleased}\n- Add a.\n- Add b.\n${released}\n## 1.0.0\n\n- First.\n`;
  const files = { ...onBoth, "CHANGELOG.md": log("", "") };
  const s = await mendingStage({ ...hourlySweeps, plan: twoUnits, files, ci: unlessFixed });
  await s.begin();
  await excused(s, "base");
  const push = (branch: string, changed: Record<string, string>) =>
    s.admin.pushCommit(name, "ann", { branch, message: "By hand" }, changed);
  await push(s.run(1).branch.name, { "CHANGELOG.md": log("", "- Add c.\n") });
  await s.pass(10 * minute);
  await push("main", { "CHANGELOG.md": log("\n## 1.1.0\n", ""), fix: "1\n" });
  await s.says(phrases.updateByHand);
  expect(await s.files(s.run(1).branch.head ?? "")).not.toContain("fix");
});

it("mends the final pull request with the log, but not for a base that broke", async () => {
  const s = await mendingStage({ files: onBoth });
  const pushToMain = (file: string) =>
    s.admin.pushCommit(name, "ann", { branch: "main", message: "More" }, { [file]: "1\n" });
  await s.begin();
  await s.says(states.ready);
  await s.admin.disturbCi(name, () => failure("not ok 1 - unrelated"));
  await pushToMain("broken.md");
  expect(await excused(s, "base")).toContain(states.needsPerson);
  expect(s.run(1).units).toHaveLength(1);

  let left = 1;
  await s.admin.disturbCi(name, ({ branch }) =>
    branch !== "main" && (left -= 1) >= 0 ? failure("a\nnot ok 2 - own") : null,
  );
  await pushToMain("fix.md");
  expect(await noted(s)).toEqual([expect.stringMatching(/^- u2 .*not ok 2 - own/u)]);
  expect(isAmendment(s.run(1), 1)).toBe(true);
  await s.says(states.ready);
  expect(s.read("examine")).toMatch(
    new RegExp(`<${phrases.ciLogSection} \\S+>\n.* test:\nRun check\na\n`, "u"),
  );
});

it.each([
  ["is cancelled", { conclusion: "cancelled", output: "" }],
  ["loses its runner", failure(`##[error]The ${phrases.runnerLost}.`)],
] as const)("holds no election for a job that %s, and continues after a re-run", async (_, end) => {
  const s = await mendingStage({ ...hourlySweeps, ci: onFirst(end, 1) });
  await s.begin();
  await excused(s, "interrupted");
  const asked = s.prompts.length;
  await s.pass(70 * minute);
  await s.admin.rerunFailedJobs(name, "ann", (await s.pulls())[0]?.head.sha ?? "");
  await s.within(minute, () => s.run(1).merged === 1);
  expect(s.prompts).toHaveLength(asked);
  expect(s.sent().filter((one) => one.endsWith("/logs"))).toHaveLength(1);
});

it("re-runs a failed job, and shows it as flaky when the same commit passes", async () => {
  const s = await mendingStage({
    ci: onFirst(failure("no"), 1),
    permissions: { actions: "write" },
  });
  await s.begin();
  await s.finished();
  expect(await noted(s)).toEqual([expect.stringContaining(" test ")]);
  expect(redCiOf(s.run(1)).reruns).toMatchObject([{ checks: ["test"], state: "passed" }]);
  expectLeast(s.forge, "rerun");
  expect(s.run(1).units[0]?.attempt).toBe(1);
});

it.each([0, 2])("re-runs a job that keeps failing %i times, as set", async (reruns) => {
  const s = await mendingStage({
    files: { ".github/quorum.yml": `${settings}checks: {reruns: ${reruns}}\n` },
    ci: onFirst(failure("no")),
    permissions: { actions: "write" },
  });
  await s.begin();
  await s.finished();
  expect(s.sent().filter((one) => one.endsWith("/rerun-failed-jobs"))).toHaveLength(reruns);
  expect(await noted(s)).toEqual([expect.stringMatching(/^- u1 /u)]);
});

it("tells agents what another CI system reported, once", async () => {
  const workflow = { ".github/workflows/ci.yml": "on: pull_request\njobs: {}\n" };
  const s = await mendingStage({ files: workflow });
  const ci = await otherCi(s);
  await s.begin();
  await s.within(10 * minute, async () => (await s.pulls()).length > 0);
  const output = { title: "autofix: failure", summary: "2 files differ" };
  await ci.check((await s.pulls())[0]?.head.sha ?? "", "autofix", "failure", output);
  expect(await noted(s)).toEqual([expect.stringMatching(/^- u1 /u)]);
  expect(s.read("examine")).toContain(": autofix: failure 2 files differ");
});
