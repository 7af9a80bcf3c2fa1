// The final pull request is kept up to date with its base branch, verified, and fixed in place.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import type { CiJob } from "../../lab/forge/forge.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { phrases } from "../pins/phrases.ts";
import { blockedBy, shows, states } from "./status.ts";
import { oneUnit } from "./held.ts";
import { reviewing, steadySandbox } from "./reviewing.ts";
import { name, tearDown, twoUnits } from "./stage.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

type Reviewing = Awaited<ReturnType<typeof reviewing>>;

const [own = ""] = oneUnit.units[0]?.files ?? [];
const other = { "other.txt": "right" };

const git = ({ s }: Reviewing, ...args: string[]): string =>
  execFileSync("git", ["-C", s.forge.repositoryDir(name), ...args], { encoding: "utf8" }).trim();

const parents = (r: Reviewing) => git(r, "log", "-1", "--format=%P", r.branch).split(" ");

const passes = (r: Reviewing, pushes: number, conclusion = "success") =>
  r.s.within(30 * minute, async () => r.pushes() === pushes && (await r.gate()) === conclusion);

const blocked = (r: Reviewing, named: string) => shows(r.s, r.issue, blockedBy(named));

function firstAmendmentTitle(r: Reviewing): string {
  const {
    plan,
    final: { amendments },
  } = r.s.run(r.issue);
  const unit = amendments && plan.units[amendments.from];
  assert(unit !== undefined, "there is an amendment");
  return unit.title;
}

const newWorkflow = { ".github/workflows/release.yml": "on: workflow_dispatch\njobs: {}\n" };

it.each([
  ["one unit, with a changed workflow file", oneUnit, newWorkflow],
  ["two units", twoUnits, {}],
])("merges and verifies a burst of pushes to the base once: %s", async (_, plan, more) => {
  const r = await reviewing({ plan });
  const before = await r.head();
  let base = "";
  for (const n of [1, 2, 3]) {
    base = await r.push("main", { [`other${n}.txt`]: "right", ...more });
    await r.s.pass(20_000);
  }
  await passes(r, 1);
  expect(parents(r)).toEqual([before, base]);
  const files = git(r, "ls-tree", "-r", "--name-only", r.branch).split("\n");
  expect(r.passed.map((tree) => [...tree.keys()].toSorted())).toContainEqual(files.toSorted());
  expect((await r.s.check(await r.head(), "test"))?.conclusion).toBe("success");
  await r.says(states.ready);
  expect([r.pushes(), r.s.logged]).toEqual([1, []]);
});

it("where GitHub refuses that, asks for the update only once a rule demands it", async () => {
  const policy = { workflowChanges: "always refused" } as const;
  const r = await reviewing({ ...hourlySweeps, policy });
  await r.push("main", newWorkflow);
  await r.s.pass(30 * minute);
  expect([r.pushes(), r.phase(), await r.gate()]).toEqual([0, "review", "success"]);
  const rule = { branches: ["main"], checks: ["test"], upToDate: true } as const;
  await r.admin.setPolicy(name, { ...policy, rulesets: [rule] });
  await r.push("main", other);
  await blocked(r, phrases.workflowPushRefused);
  await r.admin.updateBranch(name, r.pull);
  await passes(r, 0, "success");
  await r.says(states.ready);
});

it("updates at most hourly, and after an approval only if a rule demands it", async () => {
  const r = await reviewing(hourlySweeps);
  await r.push("main", other);
  await passes(r, 1);
  await r.push("main", { "second.txt": "right" });
  await r.s.pass(50 * minute);
  expect(r.pushes()).toBe(1);
  await r.admin.review(name, "ann", r.pull, "APPROVE");
  await r.s.pass(30 * minute);
  expect(r.pushes()).toBe(1);
  const rule = { branches: ["main"], checks: ["test"], upToDate: true } as const;
  await r.admin.setPolicy(name, { rulesets: [rule] });
  await r.push("main", { "third.txt": "right" });
  await passes(r, 2);
});

it.each([
  ["needed", 1],
  ["never", 0],
])("with `pulls.update: %s`, updates %i time for a file that both changed", async (when, times) => {
  const r = await reviewing({}, `pulls: {update: ${when}}\n`);
  await r.push("main", other);
  await r.s.pass(10 * minute);
  expect(r.pushes()).toBe(0);
  await r.push("main", { [own]: "right" });
  await r.s.pass(10 * minute);
  expect(r.pushes()).toBe(times);
});

it("updates where the file that both changed is beyond those that GitHub lists", async () => {
  const r = await reviewing();
  const before = Array.from({ length: 300 }, (_, n) => [`a/${n}.txt`, "right"] as const);
  await r.push("main", { ...Object.fromEntries(before), [own]: "right" });
  await r.s.pass(10 * minute);
  expect(r.pushes()).toBe(1);
});

it("keeps and verifies a person's commits, and merges other lines of their file", async () => {
  const r = await reviewing({ files: { "notes.md": "a\nb\nc\nd\n" } });
  const mine = await r.push(r.branch, { "notes.md": "A\nb\nc\nd\n" });
  await passes(r, 0, "action_required");
  await r.says(mine.slice(0, 7));
  await r.admin.renameDefaultBranch(name, "trunk");
  const base = await r.push("trunk", { "notes.md": "a\nb\nc\nD\n" });
  await passes(r, 1, "action_required");
  expect(parents(r)).toEqual([mine, base]);
  expect(git(r, "show", `${r.branch}:notes.md`)).toBe("A\nb\nc\nD");
});

it("is blocked by a person's commit that fails, until they push a fix", async () => {
  const r = await reviewing();
  const { calls } = r.s.run(r.issue).spend;
  await r.push(r.branch, { "mine.txt": "wrong" });
  await blocked(r, "mine.txt");
  expect([r.phase(), await r.gate()]).toEqual(["blocked", "failure"]);
  await r.push(r.branch, { "mine.txt": "right" });
  await r.says(states.ready);
  expect(r.s.run(r.issue).spend.calls).toBe(calls);
});

it("has agents resolve a conflict with the base, in the merge commit", async () => {
  const seen: unknown[] = [];
  const usual = simulatedAgents({ plan: oneUnit });
  const sample: Agents["sample"] = (action, place, call) => {
    const { run, tree } = place;
    const texts = [...tree].filter(([path]) => path === own).map(([, entry]) => entry.content);
    if (action.unit === 1) seen.push([...texts, ...(run.units[1]?.evidence ?? [])].join());
    return usual.sample(action, place, call);
  };
  const r = await reviewing({ agents: { ...usual, sample } });
  const [before, base] = [await r.head(), await r.push("main", { [own]: "theirs", ...other })];
  await passes(r, 1);
  expect(seen[0]).toMatch(new RegExp(`^theirs,#2 .*main.*${own}[^]*\\+right`));
  expect(r.s.run(r.issue).units[1]?.conflicts).toEqual([own]);
  expect(parents(r)).toEqual([before, base]);
  expect(git(r, "diff", "--name-only", before, r.branch)).toBe("other.txt");
  expect(await r.s.pulls()).toMatchObject([
    { body: expect.stringContaining(firstAmendmentTitle(r)) },
  ]);
  await r.s.forge.admin.mergePull(name, "ann", 2);
  await r.says(`${states.done} 1 of 1 `);
});

it("does not call a pull request ready while it conflicts with the base", async () => {
  const r = await reviewing();
  await r.push("main", { [own]: "theirs" });
  await r.s.pass(20_000);
  expect([r.pushes(), r.phase()]).toEqual([0, "review"]);
  expect(await r.status()).not.toContain(states.ready);
});

it("gives the corrector an entry that a clean merge would leave under a release", async () => {
  const log = (unreleased: string, released: string) =>
    `# Changes\n\n## Unreleased\n${unreleased}\n- Add a.\n- Add b.\n${released}\n## 1.0.0\n\n- First.\n`;
  const moved = log("\n- Add c.\n\n## 1.1.0\n", "");
  const usual = simulatedAgents({ plan: oneUnit });
  const sample: Agents["sample"] = async (action, ...rest) => {
    const answer = await usual.sample(action, ...rest);
    if (answer.kind !== "code" || action.unit !== 1) return answer;
    return { ...answer, edits: answer.edits.map((edit) => ({ ...edit, new: moved })) };
  };
  const files = { "CHANGELOG.md": log("", "") };
  const r = await reviewing({ files, agents: { ...usual, sample } });
  await r.push(r.branch, { "CHANGELOG.md": log("", "- Add c.\n") });
  await passes(r, 0, "action_required");
  await r.push("main", { "CHANGELOG.md": log("\n## 1.1.0\n", "") });
  await passes(r, 1, "action_required");
  expect(r.s.events.findLast(({ kind }) => kind === "finalVerified")).toMatchObject({
    verdict: "failed",
    isOfConvention: true,
  });
  expect(r.s.run(r.issue).plan.units[1]?.files).toEqual(["CHANGELOG.md"]);
  expect(git(r, "show", `${r.branch}:CHANGELOG.md`)).toBe(moved.trim());
});

it("names the files of a conflict that agents may not resolve", async () => {
  const r = await reviewing();
  const before = await r.head();
  const [test = ""] = oneUnit.units[0]?.tests ?? [];
  await r.push("main", { [test]: "theirs" });
  await blocked(r, test);
  expect(r.s.events.findLast(({ kind }) => kind === "finalVerified")).toMatchObject({
    conflicts: [{ path: test }],
  });
  expect([r.phase(), await r.head(), await r.gate()]).toEqual(["blocked", before, "failure"]);
});

it("pushes no update that fails in the sandbox, but lets agents adapt to the base", async () => {
  const { sandbox, agents } = incompatible();
  const r = await reviewing({ sandbox, agents });
  const [before, base] = [await r.head(), await r.push("main", other)];
  await passes(r, 1);
  expect(parents(r)).toEqual([before, base]);
  expect(git(r, "show", `${r.branch}:${own}`)).toBe("reworded");
});

/** CI that fails on the final pull request as long as `isRed` says so. */
function finalCi(isRed: (job: CiJob) => boolean) {
  return async (job: CiJob) =>
    isRed(job)
      ? ({ conclusion: "failure", output: "no" } as const)
      : ({ conclusion: "success", output: "ok" } as const);
}

const onlyAtTheEnd = {
  ".github/workflows/ci.yml":
    "on: {pull_request: {branches: [main]}}\njobs: {test: {steps: [{run: check}]}}\n",
};

it.each([
  ["after it was ready", {}],
  ["before it is ready", onlyAtTheEnd],
])("fixes red CI on the final pull request in place, %s", async (_, files) => {
  let runs = 0;
  const isRed = ({ dir }: CiJob): boolean => {
    runs += 1;
    return (files === onlyAtTheEnd || runs > 2) && readFileSync(join(dir, own), "utf8") === "right";
  };
  const r = await reviewing({
    plan: twoUnits,
    files,
    ci: finalCi(isRed),
    agents: rewording(twoUnits),
  });
  await passes(r, 1);
  await r.says(states.ready);
  const pulls = await r.s.pulls();
  expect(pulls).toHaveLength(3);
  expect(pulls.find(({ number }) => number === r.pull)?.body).toContain(firstAmendmentTitle(r));
});

it("fails the gate while it holds a commit that a force-push took from the base", async () => {
  const r = await reviewing();
  const [clean, first] = [git(r, "rev-parse", "main"), await r.head()];
  const removed = await r.push("main", { "dump.txt": "right" });
  await passes(r, 1);
  await r.admin.review(name, "ann", r.pull, "APPROVE", "");
  const rewrite = (branch: string, from: string) =>
    r.admin.pushCommit(name, "ann", { branch, from, force: true, message: "Anew" }, other);
  await rewrite("main", clean);
  await passes(r, 1, "failure");
  await r.says(`built on ${removed.slice(0, 12)}`);
  await r.admin.comment(name, "ann", r.pull, "/quorum fix Say more.");
  await r.s.pass(120 * minute);
  expect([r.pushes(), await r.gate()]).toEqual([2, "failure"]);
  await rewrite(r.branch, first);
  await r.says(states.ready);
});

it("takes a later approval for the commits that the base has lost", async () => {
  const r = await reviewing();
  const clean = git(r, "rev-parse", "main");
  await r.push("main", other);
  await passes(r, 1);
  const squash = { branch: "main", from: clean, force: true, message: "Squashed" };
  await r.admin.pushCommit(name, "ann", squash, other);
  await passes(r, 1, "failure");
  await r.s.pass(minute);
  await r.admin.review(name, "ann", r.pull, "APPROVE", "");
  await r.says(states.ready);
  expect(await r.gate()).toBe("success");
});

it("fails the gate on a new base that lacks commits of the old one, until it is back", async () => {
  const r = await reviewing();
  await r.push("release", other);
  await r.push("main", { "newer.txt": "right" });
  await passes(r, 1);
  await r.admin.editPull(name, "ann", r.pull, { base: "release" });
  await passes(r, 1, "failure");
  await r.says("onto `release`");
  await r.admin.editPull(name, "ann", r.pull, { base: "main" });
  await passes(r, 1);
});

it("says that nothing is left to merge once the base has the same change", async () => {
  const r = await reviewing();
  const paths = git(r, "diff", "--name-only", `main...${r.branch}`).split("\n");
  const textOf = (path: string) =>
    execFileSync("git", ["-C", r.s.forge.repositoryDir(name), "show", `${r.branch}:${path}`]);
  await r.push("main", Object.fromEntries(paths.map((path) => [path, String(textOf(path))])));
  await r.says(phrases.nothingToMerge);
  await r.s.pass(10 * minute);
  expect(await r.status()).not.toContain("Review and merge");
  expect((await r.admin.comments(name, r.issue)).at(-1)).toMatch(/@ann[^]*no change is left/iu);
});

it("marks a correction that a person has removed, also after the next one", async () => {
  const r = await reviewing();
  const first = await r.head();
  await r.admin.comment(name, "ann", r.pull, "/quorum fix Say more.");
  await passes(r, 1);
  const removed = (await r.head()).slice(0, 12);
  await fetch(`${r.s.forge.url}/repos/${name}/git/refs/heads/${r.branch}`, {
    method: "PATCH",
    headers: { authorization: `token ${await r.admin.createUserToken("ann")}` },
    body: JSON.stringify({ sha: first, force: true }),
  });
  await passes(r, 1, "action_required");
  await r.admin.comment(name, "ann", r.pull, "/quorum fix Say something else.");
  await passes(r, 2, "action_required");
  const [pull] = await r.s.pulls();
  expect(pull?.body?.match(/\w+(?= \(\*\*removed)/gu)).toEqual([removed]);
});

it("still names the described commit when an update follows a person's push", async () => {
  const r = await reviewing();
  const described = (await r.head()).slice(0, 12);
  await r.push(r.branch, { "note.txt": "right" });
  await passes(r, 0, "action_required");
  await r.push("main", other);
  await passes(r, 1, "action_required");
  expect((await r.s.pulls())[0]?.body).toMatch(new RegExp(`^> .*${described}`, "mu"));
});

it("keeps a person's title and text when an amendment is described", async () => {
  let isRed = false;
  const ci = finalCi(({ dir }) => isRed && readFileSync(join(dir, own), "utf8") === "right");
  const r = await reviewing({ ci, agents: rewording() });
  const pull = async () => (await r.s.pulls()).find(({ number }) => number === r.pull);
  const body = `Deploy after Monday.\n\n${(await pull())?.body}`;
  await r.admin.editIssue(name, "ann", r.pull, { title: "My title", body });
  isRed = true;
  await r.push("main", other);
  await passes(r, 2);
  expect((await pull())?.title).toBe("My title");
  expect((await pull())?.body).toMatch(/^Deploy after Monday/);
  expect((await pull())?.body).toContain(firstAmendmentTitle(r));
});

it("asks a person after `limits.attemptsMax` fixes, and counts again after a retry", async () => {
  let isRed = false;
  const r = await reviewing({ ci: finalCi(() => isRed) }, "limits: {attemptsMax: 2}\n");
  isRed = true;
  await r.push("main", other);
  await blocked(r, "`limits.attemptsMax`");
  expect([r.pushes(), await r.gate()]).toEqual([3, "failure"]);
  isRed = false;
  await r.command("/quorum retry");
  await passes(r, 4);
});

/** Agents whose amendments give the code another text. */
function rewording(plan = oneUnit): Agents {
  const usual = simulatedAgents({ plan });
  return {
    ...usual,
    sample: (action, place, call) =>
      usual.sample(action, place, async (prompt) => {
        const reply = await call(prompt);
        return place.run.final.amendments ? { ...reply, text: "reworded" } : reply;
      }),
  };
}

/** A sandbox in which the unit's first text fails beside `other.txt`. */
function incompatible() {
  const inner = steadySandbox();
  const run: typeof inner.run = (job) => {
    const texts = new Map<string, unknown>([...job.tree].map(([path, e]) => [path, e.content]));
    const fails = texts.has("other.txt") && texts.get(own) === "right";
    const wrong = { mode: "100644", content: "wrong" } as const;
    const tree = new Map([...job.tree].map(([p, e]) => [p, fails && p === own ? wrong : e]));
    return inner.run({ ...job, tree });
  };
  return { sandbox: { run }, agents: rewording() };
}
