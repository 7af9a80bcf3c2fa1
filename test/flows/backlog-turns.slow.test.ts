// What people and limits do to a backlog while it is worked through.
import { afterEach, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { hasBecomeReady, isFinalOffered } from "../../src/core/pull-request/state.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Model } from "../../src/engine/ports.ts";
import { neededText, rivalText } from "../../src/features/backlog/model.ts";
import { issues } from "../core/assembly-line/line.ts";
import { firstIsUnclear } from "../features/backlog/backlog.ts";
import { phrases } from "../pins/phrases.ts";
import { closedBy, failingMerges, fileBacklog, proposeFix } from "./backlog.ts";
import { steadySandbox } from "./reviewing.ts";
import { modelOf, name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const plan = issues(3);
const usual = modelOf(() => "right");

/** Its parts are #1 to #3, and the parent is #4. */
async function filed(scene: Scene = {}) {
  const s = await virtualStage({ plan, ...scene });
  const [{ admin }, b] = [s.forge, await fileBacklog(s.forge)];
  const final = async () => (await s.pulls()).find(({ head }) => head.ref.startsWith("quorum/4-"));
  return {
    ...b,
    s,
    admin,
    final,
    write: (issue: number, body: string) => admin.editIssue(name, "ann", issue, { body }),
    file: () => admin.createIssue(name, "ann", { title: "Another", body: "Later." }),
    async start() {
      await admin.labelIssue(name, "ann", b.parent, "quorum:auto");
      await s.within(minute, () => s.events.length > 0);
    },
    async finish() {
      await s.within(120 * minute, () => hasBecomeReady(s.run(b.parent)));
      await s.pass(5 * minute);
      const body = (await final())?.body ?? "";
      const begun = s.events.flatMap((one) => (one.kind === "childNamed" ? one.issue : []));
      return { begun, closes: closedBy(body), body };
    },
  };
}

type Filed = Awaited<ReturnType<typeof filed>>;
type Deed = (b: Filed) => Promise<unknown>;

/** People act while the solvers of #1 are at work. */
async function changedMidway(change: Deed, prepare: Deed = (b) => b.attach()) {
  const released = Promise.withResolvers<void>();
  let isSolving = false;
  const sample: Model["sample"] = async (prompt, ...rest) => {
    if (prompt.about.task.role === "code") {
      isSolving = true;
      await released.promise;
    }
    return await usual.sample(prompt, ...rest);
  };
  const b = await filed({ model: { ...usual, sample } });
  await prepare(b);
  await b.start();
  await b.s.within(10 * minute, () => isSolving);
  await change(b);
  released.resolve();
  const result = await b.finish();
  expect(b.s.logged).toEqual([]);
  return result;
}

async function proposeAsStranger({ admin }: Filed, issue: number) {
  await admin.pushCommit(name, "ann", { branch: "mine", message: "Work" }, { mine: "done" });
  const draft = { title: "Work", body: `Fixes #${issue}`, head: "mine", base: "main" };
  await admin.openPull(name, "eve", draft);
}

it.each<[string, Deed, string]>([
  ["moved to another parent", async (b) => b.move(2, await b.file()), phrases.partTakenOut],
  ["blocked from outside", async (b) => b.block(2, await b.file()), phrases.blockerOutside],
  ["said to need another", async (b) => b.write(2, `Requires #${await b.file()}`), "needs #5"],
  ["given a pull request", (b) => proposeFix(b.s.forge, 2), rivalText("#5")],
  ["given a stranger's pull request", (b) => proposeAsStranger(b, 2), rivalText("#5")],
])("pays nothing for an issue that is %s before its turn", async (_, change, because) => {
  const { begun, closes, body } = await changedMidway(change);
  expect([begun, closes.filter((one) => one !== 4)]).toEqual([
    [1, 3],
    [1, 3],
  ]);
  expect(body).toContain(because);
  expect(closes.includes(4)).toBe(because === phrases.partTakenOut);
});

it.each<[string, Deed]>([
  ["moved to another parent", async (b) => b.move(1, await b.file())],
  ["blocked from outside", async (b) => b.block(1, await b.file())],
  ["given a pull request", (b) => proposeFix(b.s.forge, 1)],
])("does not merge an issue that is %s during its work", async (_, change) => {
  const { closes } = await changedMidway(change);
  expect(closes.filter((one) => one !== 4)).toEqual([2, 3]);
});

it("keeps work that has begun beside a stranger's pull request, and names that", async () => {
  const { closes, body } = await changedMidway((b) => proposeAsStranger(b, 1));
  expect(closes).toEqual([4, 1, 2, 3]);
  expect(body).toContain(rivalText("#5"));
});

it("keeps the last issue of a task list from which the others are removed", async () => {
  const { begun, closes } = await changedMidway(
    (b) => b.write(4, "- [ ] #1\n- [ ] ~~#2~~"),
    (b) => b.write(4, "- [ ] #1\n- [ ] #2\n- [ ] #3"),
  );
  expect([begun, closes]).toEqual([[1], [4, 1]]);
});

it.each<[string, Deed, number[]]>([
  ["a new mark", (b) => b.block(2, 3), [1, 3, 2]],
  ["an edit", (b) => b.write(2, "Do it.\n\nBlocked by #3"), [1, 3, 2]],
  ["a writer's comment", (b) => b.admin.comment(name, "ann", 2, "After #3."), [1, 3, 2]],
  ["no stranger's comment", (b) => b.admin.comment(name, "eve", 2, "After #3."), [1, 2, 3]],
  ["only half of a cycle", (b) => Promise.all([b.block(2, 3), b.write(3, "Needs #2")]), [1, 3, 2]],
])("orders the remaining issues by %s", async (_, change, order) => {
  const { begun, closes } = await changedMidway(change);
  expect([begun, closes]).toEqual([order, [4, 1, 2, 3]]);
});

it.each([
  [true, [3]],
  [false, []],
])("goes on without a closed blocker if that was lifted: %s", async (isLifted, rest) => {
  const { closes, body } = await changedMidway(
    async (b) => {
      if (isLifted) await b.unblock(3, 1);
      await b.abandon(1);
    },
    (b) => b.attach().then(() => b.block(3, 1)),
  );
  expect(closes.filter((one) => one !== 4)).toEqual([2, ...rest]);
  expect(body.includes(neededText(1))).toBe(!isLifted);
});

it("says so if the blocker of an issue that is left out is lifted", async () => {
  const { closes, body } = await changedMidway(
    (b) => b.unblock(2, 5),
    (b) => b.attach().then(async () => b.block(2, await b.file())),
  );
  expect(closes).toEqual([1, 3]);
  expect(body).toMatch(/#2: .*unblocked/u);
  expect(body).not.toContain(phrases.blockerOutside);
});

it("begins an issue when its halted blocker is lifted", async () => {
  const { s, ...b } = await filed({ agents: firstIsUnclear(simulatedAgents({ plan })) });
  await b.attach([1, 2]);
  await b.block(2, 1);
  await b.start();
  await s.pass(20 * minute);
  expect(s.run(4).merged).toBe(0);
  await b.unblock(2, 1);
  await s.within(30 * minute, () => s.run(4).merged === 1);
});

it("plans by the words of the issues, and without one that has a pull request", async () => {
  const b = await filed();
  await b.attach();
  await b.write(1, "Do it.\n\nDepends on #3. Needs #4, #99.");
  await proposeFix(b.s.forge, 2);
  await b.start();
  expect(b.s.run(4).started.backlog).toMatchObject({
    issues: [{ needs: [] }, { issue: { number: 1 }, needs: [3] }],
    leftOut: [{ part: 2, because: rivalText("#5") }],
  });
});

it("names the day's limit, offers the finished issue, and goes on the next day", async () => {
  let isSpent = true;
  const because = "today's budget is used up";
  const sample: Model["sample"] = async (prompt, ...rest) => {
    if (!isSpent || prompt.about.part !== "Unit u2") return await usual.sample(prompt, ...rest);
    return { kind: "failed", because, retryAfterMs: 90 * minute };
  };
  const { s, ...b } = await filed({ model: { ...usual, sample } });
  await b.attach([1, 2]);
  await b.start();
  await s.within(30 * minute, () => isFinalOffered(s.run(4)));
  await s.pass(5 * minute);
  expect((await s.status(4))?.body).toContain(because);
  expect(closedBy((await b.final())?.body)).toEqual([1]);
  isSpent = false;
  expect((await b.finish()).closes).toEqual([4, 1, 2]);
  expect((await s.status(4))?.body).not.toContain(because);
});

it("warns of GitHub's limit while it can still write", async () => {
  const { faults, end } = failingMerges();
  const { s, ...b } = await filed({ faults, repository: { isShortOfWrites: () => true } });
  await b.attach();
  await b.start();
  const warns = async () => (await s.status(4))?.body.includes("rate limit") === true;
  await s.within(10 * minute, warns);
  end();
  await b.finish();
  expect(await warns()).toBe(false);
});

it("tests each issue by its own project, and the merge with the base by all", async () => {
  const [steady, jobs] = [steadySandbox(), [] as string[]];
  const sandbox: Sandbox = {
    run(job) {
      const command = /check-\w+/u.exec(job.command)?.[0];
      const setup = job.setup?.match(/build-\w+/u)?.[0];
      if (command) jobs.push(`${command} after ${setup} in ${job.project?.folder}`);
      return steady.run(job);
    },
  };
  const projects =
    "{api: {path: api, test: check-api, setup: build-api}, web: {path: web, test: check-web}}";
  const files = {
    "api/a.txt": "right",
    "web/a.txt": "right",
    ".github/quorum.yml": `${settings}test: check-all\nsetup: build-all\nprojects: ${projects}\n`,
  };
  const { s, admin, ...b } = await filed({ sandbox, files });
  await b.attach();
  await admin.labelIssue(name, "ann", 1, "project:api");
  await b.write(2, "Change web/a.txt.");
  await admin.labelIssue(name, "ann", 3, "project:app");
  await b.start();
  const { closes, body } = await b.finish();
  expect(closes).toEqual([1, 2]);
  expect(body).toMatch(/#3: .*its project, app/u);
  expect(body).toContain("check-web");
  expect([1, 2].map((n) => s.run(n).started.project?.name)).toEqual(["api", "web"]);
  const both = new Set(["check-api after build-api in api", "check-web after build-all in web"]);
  expect(new Set(jobs.splice(0))).toEqual(both);
  await admin.pushDirectory(name, { "more.txt": "right" }, "More");
  await s.within(30 * minute, () => s.events.some(({ kind }) => kind === "finalVerified"));
  expect(new Set(jobs)).toEqual(both);
});
