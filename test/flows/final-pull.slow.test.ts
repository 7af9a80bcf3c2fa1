// A run follows its final pull request until that is merged or closed.
import { once } from "node:events";
import { afterEach, expect, it } from "vitest";
import { asksOf, headlineOf } from "../../src/core/report/headline.ts";
import { unitTable } from "../../src/core/report/unit-table.ts";
import { finalProgress } from "../../src/core/final-pull-request/report.ts";
import { phrases } from "../pins/phrases.ts";
import { closedBy } from "./backlog.ts";
import { expectIn, held, inPhase, isReady, needsPerson, oneUnit, shown } from "./held.ts";
import { reviewing } from "./reviewing.ts";
import { modelOf, name, tearDown, twoUnits } from "./stage.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const red = async () => ({ conclusion: "failure", output: "" }) as const;

it.each([
  ["merge", oneUnit],
  ["squash", twoUnits],
] as const)("is done when a person merges by %s, and says so", async (method, plan) => {
  const { s, admin, issue, pull } = await reviewing({ plan });
  const ready = await shown(s, issue, isReady);
  const ask = asksOf(ready.run)[0]?.ask ?? "";
  expect(ask).toContain(`#${pull}`);
  expectIn(ready.status, [finalProgress(ready.run) ?? ""]);
  await admin.mergePull(name, "ann", pull, method);
  const { run, status } = await shown(s, issue, inPhase("done"));
  expect(run.final).toMatchObject({ number: pull, stage: "merged" });
  for (const words of [ask, phrases.readyToMerge]) expect(status).not.toContain(words);
  await s.pass(minute);
  expect([s.engine.live(), s.logged]).toEqual([[], []]);
});

it("never says that it was stopped when only the issue's webhook tells of the merge", async () => {
  const bodies: string[] = [];
  const { s, admin, issue, pull } = await reviewing({
    faults: { delivery: ({ event }) => (event === "issues" ? null : { kind: "lost" }) },
    sending: async (body) => void bodies.push(body),
  });
  await admin.mergePull(name, "ann", pull);
  const { run } = await shown(s, issue, inPhase("done"));
  const phase = { kind: "stopped", by: "", cause: "", resume: { kind: "review" } } as const;
  const { state } = headlineOf({ ...run, phase });
  expect(bodies.filter((body) => body.includes(state))).toEqual([]);
});

it("is done when a person merges a pull request that is blocked by red CI", async () => {
  const { s, issue, pull, admin, release } = await held({ plan: oneUnit, ci: red });
  release();
  await shown(s, issue, needsPerson);
  await admin.mergePull(name, "ann", pull.number);
  await shown(s, issue, inPhase("done"));
});

it("is done when a person merges while agents are amending it, and drops their work", async () => {
  let isRed = false;
  const usual = modelOf(() => "right");
  const { s, admin, issue, pull, push, pushes, phase } = await reviewing({
    ci: async () => ({ conclusion: isRed ? "failure" : "success", output: "" }),
    model: {
      ...usual,
      async sample(prompt, draw, ended) {
        if (isRed && ended) await once(ended, "abort");
        return await usual.sample(prompt, draw);
      },
    },
  });
  isRed = true;
  await push("main", { "other.txt": "right" });
  await s.within(5 * minute, () => phase() === "units");
  await admin.mergePull(name, "ann", pull);
  await shown(s, issue, inPhase("done"));
  expect(pushes()).toBe(1);
});

it("counts towards the next run's cost estimate while it waits for its merge", async () => {
  const { s } = await reviewing();
  const next = await s.labelled();
  await s.pass(minute);
  expect(s.run(next).started.unitCosts).toHaveLength(1);
});

it("outlasts an outage of GitHub without asking for a retry", async () => {
  let isDown = false;
  const { s, admin, issue, pull, phase } = await reviewing({
    wrap: (send) => async (url, init) =>
      isDown ? Response.json({ message: "Bad gateway" }, { status: 502 }) : await send(url, init),
  });
  isDown = true;
  await s.pass(60 * minute);
  expect(phase()).toBe("review");
  isDown = false;
  await admin.mergePull(name, "ann", pull, "rebase");
  await shown(s, issue, inPhase("done"));
});

it("stops when its pull request is closed, and resumes on reopening or a retry", async () => {
  const { s, admin, issue, pull, branch, command, gate } = await reviewing();
  await admin.closePull(name, "ann", pull);
  const { run, status } = await shown(s, issue, inPhase("stopped"));
  expect(run).toMatchObject({ phase: { closedPull: pull }, final: { polled: { isClosed: true } } });
  expect(status).toContain(unitTable(run, 8000));
  // Nothing is asked of somebody who closed it.
  for (const words of [phrases.needsYou, phrases.readyToMerge]) expect(status).not.toContain(words);
  await admin.reopenIssue(name, "ann", pull);
  await shown(s, issue, isReady);
  await admin.closePull(name, "ann", pull);
  await shown(s, issue, inPhase("stopped"));
  await admin.deleteBranch(name, "ann", branch);
  await command("/quorum retry");
  await shown(s, issue, isReady);
  expect((await s.pulls()).filter(({ state }) => state === "open")).toHaveLength(1);
  expect(await gate()).toBe("success");
});

it("leaves its pull request alone after a stop, and catches up after a retry", async () => {
  const { s, issue, branch, push, pushes, command, gate } = await reviewing();
  await command("/quorum stop");
  await shown(s, issue, inPhase("stopped"));
  await push("main", { "other.txt": "right" });
  await push(branch, { "mine.txt": "right" });
  await s.pass(20 * minute);
  expect([pushes(), await gate()]).toEqual([0, "action_required"]);
  await command("/quorum retry");
  await s.within(20 * minute, () => pushes() === 1);
});

it("takes an approval from after a stop in place of the missing checks", async () => {
  const { s, admin, issue, pull, branch, push, command, gate } = await reviewing();
  await command("/quorum stop");
  await shown(s, issue, inPhase("stopped"));
  await push(branch, { "mine.txt": "wrong" });
  await s.pass(5 * minute);
  expect(await gate()).toBe("action_required");
  await admin.review(name, "ann", pull, "APPROVE");
  await s.within(20 * minute, async () => (await gate()) === "success");
});

it("passes a person's commit once it is verified and approved", async () => {
  const { s, admin, pull, branch, push, gate } = await reviewing();
  await push(branch, { "mine.txt": "right" });
  await s.pass(10 * minute);
  expect(await gate()).toBe("action_required");
  await admin.review(name, "ann", pull, "APPROVE");
  await s.within(20 * minute, async () => (await gate()) === "success");
});

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("does not close its issue once a person has reverted the first of %s", async (_, plan) => {
  const { s, admin, issue, pull, branch } = await reviewing({ plan });
  const closed = async () => closedBy((await s.pulls()).find((one) => one.number === pull)?.body);
  expect(await closed()).toEqual([issue]);
  await admin.pushCommit(name, "ann", { branch, message: "Revert" }, { "u1/s1.txt": null });
  await s.pass(10 * minute);
  expect(await closed()).toEqual([]);
});

it("polls a pull request that nobody touches less and less, and writes nothing", async () => {
  const { s, issue } = await reviewing(hourlySweeps);
  const from = s.events.length;
  await s.pass(24 * 60 * minute);
  const kinds = s.events.slice(from).map(({ kind }) => kind);
  expect(new Set(kinds)).toEqual(new Set(["finalPolled"]));
  expect(kinds.length).toBeLessThan(10);
  // The status, and the mention from when it became ready.
  expect(await s.comments(issue)).toHaveLength(2);
});
