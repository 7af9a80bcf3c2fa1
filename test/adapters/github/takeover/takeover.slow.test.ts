// Runs that jobs of the Action start and the App finishes, and both at work in one repository.
import { expect, it } from "vitest";
import { unit } from "../../../../lab/simulate/plans.ts";
import { yieldToApp } from "../../../../src/adapters/github/action/why-job-does-nothing.ts";
import { dayOf } from "../../../../src/engine/stores.ts";
import { planOf } from "../../../core/run/facts.ts";
import { childPart, inner } from "../../../features/child-runs/parted.ts";
import { name, settings, twoUnits } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { jobStage, schedule, type JobStage } from "../action/stage.ts";
import { expectDone, installApp, smallStage, talk, withWorkflow } from "./stage.ts";

const jobs = "github-actions[bot]";
const hasRef = (s: JobStage): boolean => s.git("for-each-ref", "refs/quorum") !== "";
const budgeted = { files: { ".github/quorum.yml": `${settings}budget: {repositoryDayUsd: 9}\n` } };

it("finishes a run that waits for approval, and repeats nothing that jobs did", async () => {
  const s = await jobStage(budgeted);
  const issue = await s.labelled();
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum run");
  await s.job();
  const closed = await s.admin.createIssue(name, "eve", {
    title: "Long",
    body: "Long. ".repeat(6000),
  });
  await s.admin.labelIssue(name, "ann", closed, "quorum");
  await s.pass(minute);
  await s.job();
  const before = [await s.comments(issue), await s.comments(closed)];

  const app = await installApp(s, { plan: twoUnits, triesOut: true });
  const { runs } = app.start();
  await s.pass(11 * minute);
  expect(runs.runsOf(s.id, issue).map(({ standing }) => standing)).toEqual(["live", "over"]);
  expect(runs.live()[0]?.repository.installation).toBe(app.installation);
  expect(await s.comments(issue)).toHaveLength(before[0]?.length ?? 0);
  expect(await s.comments(closed)).toEqual(before[1]);
  expect([...app.ledger]).toEqual([[`${dayOf(s.clock.now())} repository ${s.id}`, s.calls.length]]);

  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.within(30 * minute, () => runs.runsOf(s.id, issue)[0]?.standing === "review");
  await s.pass(minute);
  expect((await s.pulls()).map((pull) => pull.merged_at !== null)).toEqual([true, true, false]);
  const statuses = (await s.comments(issue)).filter(({ body }) => body.includes("quorum:status"));
  expect(statuses.map(({ user }) => user.login)).toEqual([jobs, jobs]);
  expect(statuses[1]?.body).toContain("ready for review ·");
  expect(app.logged).toEqual([]);
});

it("ends a job in the middle of its work, and acts only after its lease", async () => {
  const scene = { plan: planOf(childPart("u1"), unit("u2", ["u1"])), inner };
  const s = await jobStage(scene);
  const issue = await s.labelled("quorum:auto");
  const job = s.start(s.last(), { callMs: 15_000 });
  await s.within(10 * minute, () => s.events.some(({ kind }) => kind === "childStarted"));
  const app = await installApp(s, scene);
  const { inbox } = app.start();
  await s.admin.comment(name, "ann", issue, "/quorum status");
  expect(await job.ended()).toBe("replaced");
  expect(app.journal.all()).toEqual([]);
  await expectDone(s, issue, [true, true, true, true, false]);

  const writers = s.admin
    .requests()
    .filter(({ method, path }) => method !== "GET" && path.startsWith("/repos/"))
    .map(({ by }) => by === "quorum");
  expect(writers.indexOf(true)).toBeGreaterThan(writers.lastIndexOf(false));
  expect(await talk(s, issue)).toEqual([`${jobs} status`, expect.stringMatching(/ answer$/)]);
  expect(await s.subIssues(issue)).toHaveLength(1);
  expect(inbox.figures()).toEqual({ waiting: 0, dead: 0 });
});

it("continues a run that waits for CI without any event, in the job's pull request", async () => {
  const s = await jobStage();
  const issue = await s.labelled("quorum:auto");
  await s.job();
  await s.approveCi();
  const app = await installApp(s, { plan: twoUnits });
  app.start();
  await expectDone(s, issue, [true, true, false]);
  const authors = (await s.pulls()).map(({ user }) => user.login);
  expect(authors).toEqual([jobs, "quorum[bot]", "quorum[bot]"]);
  expect(app.events.filter(({ kind }) => kind === "manualCommitsRead")).toEqual([]);
  expect(app.logged).toEqual([]);
});

it("carries out, in order, what no job saw before the App was installed", async () => {
  const s = await smallStage();
  const issue = await s.labelled();
  await s.job();
  for (const verb of ["stop", "retry", "approve"]) {
    await s.pass(2000);
    await s.admin.comment(name, "ann", issue, `/quorum ${verb}`);
  }
  (await installApp(s)).start();
  await expectDone(s, issue);
  expect(await talk(s, issue)).toEqual([`${jobs} status`]);
  const commands = (await s.comments(issue)).filter(({ user }) => user.login === "ann");
  expect(await Promise.all(commands.map(({ id }) => s.answer(issue, id)))).toEqual(
    Array(3).fill("Done"),
  );
});

it("sends a job's unsent reply without carrying the command out again", async () => {
  const s = await smallStage();
  const issue = await s.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  const job = s.start(s.last(), {
    wrap: (send) => async (url, init) =>
      typeof init?.body === "string" && init.body.includes("quorum:answer")
        ? new Response(null, { status: 502 })
        : await send(url, init),
  });
  await s.pass(20_000);
  await s.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(minute);
  job.freeze();
  const app = await installApp(s);
  const { engine } = app.start();
  await s.pass(10 * minute);
  expect((await s.comments(issue)).at(-1)?.body).toContain("No run is in progress");
  expect(engine.live().map(({ phase }) => phase.kind)).toEqual(["approval"]);
});

it.each([
  ["the App", 0, 5000],
  ["neither", 0, 0],
  ["the job", 30_000, 0],
])("starts one run for a label that reaches both, %s first", async (_, appMs, jobMs) => {
  const s = await smallStage(withWorkflow);
  const app = await installApp(s, {
    wrap: (send) => async (url, init) =>
      s.clock.now() < appAt ? new Response(null, { status: 502 }) : await send(url, init),
  });
  let appAt = 0;
  app.start();
  await s.pass(minute);
  appAt = s.clock.now() + appMs;
  const issue = await s.labelled("quorum:auto");
  const label = s.last();
  if (jobMs > 0) await s.pass(jobMs);
  const job = s.start(label, { callMs: 5 * minute });
  await expectDone(s, issue);
  expect(await job.ended()).toMatch(appMs > 0 ? /replaced/ : /app|replaced/);
  expect([...s.events, ...app.events].filter(({ kind }) => kind === "started")).toHaveLength(1);
  expect(await talk(s, issue)).toEqual([expect.stringMatching(/ status$/)]);
});

it("has the workflow say once that the App works, and lets it work again as it says", async () => {
  const s = await smallStage(withWorkflow);
  const app = await installApp(s);
  const process = app.start();
  const issue = await s.labelled("quorum:auto");
  const label = s.last();
  await expectDone(s, issue);
  await s.admin.comment(name, "ann", issue, "/quorum help");
  const notices = [schedule, label, s.last(), label].map(async (event) =>
    yieldToApp(await s.connect(event), s.clock),
  );
  await s.pass(6 * minute);
  for (const notice of notices) expect(await notice).toContain("git push origin :refs/quorum/");
  expect((await talk(s, issue)).toSorted()).toEqual([
    `${jobs} workflow:app`,
    "quorum[bot] answer",
    "quorum[bot] status",
  ]);

  process.kill();
  s.git("update-ref", "-d", "refs/quorum/journal");
  const next = await s.labelled();
  expect(await s.job()).toBe("idle");
  expect(await talk(s, next)).toEqual([`${jobs} status`]);
  expect(await talk(s, issue)).toHaveLength(3);

  const { runs } = app.start();
  await s.pass(11 * minute);
  expect(runs.live().map((run) => run.issue)).toEqual([issue, next]);
  expect(await talk(s, next)).toEqual([`${jobs} status`]);
});

it("keeps its own run when a workflow is added and a job is faster", async () => {
  const s = await smallStage();
  const app = await installApp(s);
  const first = app.start();
  const issue = await s.labelled();
  await s.pass(2 * minute);
  first.kill();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.job();
  expect((await s.comments(issue)).at(-1)?.body).toContain("No run is in progress");
  app.start();
  await expectDone(s, issue);
});

it.each(["works", "fails"])(
  "writes no ref without the workflow, when Git's list %s",
  async (how) => {
    const s = await smallStage();
    const app = await installApp(s, {
      wrap: (send) => async (url, init) =>
        how === "fails" && typeof init?.body === "string" && init.body.includes("ls-refs")
          ? new Response(null, { status: 502 })
          : await send(url, init),
    });
    app.start();
    const issue = await s.labelled();
    await s.pass(minute);
    await s.admin.comment(name, "ann", issue, "/quorum approve");
    await s.within(1000, () => app.events.some(({ kind }) => kind === "approved"));
    await expectDone(s, issue);
    expect([hasRef(s), app.logged]).toEqual([false, []]);
  },
);

it("keeps one status comment when a workflow changes its token", async () => {
  const s = await smallStage();
  const app = await installApp(s);
  app.start().kill();
  const issue = await s.labelled();
  await s.job(s.last(), { app: app.credentials });
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  await s.job();
  expect(await talk(s, issue)).toEqual(["quorum[bot] status"]);
  expect((await s.status(issue))?.body).toMatch(/stopped/i);
});

it("survives its death at every step of a takeover", async () => {
  const s = await smallStage(budgeted);
  const issue = await s.labelled();
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  const app = await installApp(s);
  const deaths: string[] = [];
  // Each process dies at the first step that none has died at, until one gets through.
  for (let isAlive = false; !isAlive;) {
    const met: string[] = [];
    const process = app.start((step) => {
      met.push(step);
      const path = met.join(", ");
      return !deaths.includes(path) && deaths.push(path) > 0;
    });
    await s.pass(minute);
    isAlive = !process.isDead() && met.length === 0;
    process.kill();
  }
  const steps = new Set(deaths.map((path) => path.replace(/.*(?:before|after) /, "")));
  expect([...steps].toSorted()).toEqual(["a flush", "a record", "the claim", "the ledger"]);
  app.start();
  await expectDone(s, issue);
  expect(await talk(s, issue)).toEqual([`${jobs} status`]);
  expect([...app.ledger.values()]).toEqual([s.calls.length]);
});
