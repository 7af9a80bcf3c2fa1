// Runs on the local GitHub whose CI has skipped and neutral checks and jobs behind `needs:`.
import { afterEach, expect, it } from "vitest";
import { permissions } from "../../src/adapters/github/app-manifest.ts";
import { until } from "../until.ts";
import { done, oneUnit } from "./held.ts";
import { name, settings, stage, tearDown, type Scene, type Stage } from "./stage.ts";

afterEach(tearDown);

const steps = "steps: [{run: check}]";
const chain = `build: {${steps}}, test: {needs: build, ${steps}}`;

function withJobs(jobs: string, scene: Scene = {}) {
  const files = {
    ".github/workflows/ci.yml": `name: CI\non: pull_request\njobs: {${jobs}}\n`,
    ".github/quorum.yml": `${settings}merge: {into: base}\n`,
  };
  return stage({ plan: oneUnit, files, ...scene });
}

async function start(s: Stage): Promise<number> {
  await s.forge.admin.setPermission(name, "eve", "write");
  return await s.labelled();
}

const looks = (s: Stage) => s.events.filter((event) => event.kind === "pullPolled");

/** The first reading that found no check run missing or unfinished. */
async function settled(s: Stage) {
  const find = () =>
    looks(s).find((l) => l.ci !== "pending" || l.confirmAt || l.because.includes("workflow"));
  await until("the checks have ended", () => find() !== undefined);
  return find();
}

it("merges with skipped and neutral checks, beside a suite that stays queued", async () => {
  const s = await withJobs(`test: {${steps}}, lint: {${steps}}, ship: {if: false}`, {
    ci: async (job) => ({ conclusion: job.name === "lint" ? "neutral" : "success", output: "" }),
  });
  const hook = { events: [], webhookUrl: null, webhookSecret: "" };
  await s.forge.admin.createApp({ slug: "idle", permissions: { checks: "write" }, ...hook });
  await s.forge.admin.install("idle", [name]);
  const issue = await start(s);
  await until("CI has a verdict", () => looks(s).some((look) => look.ci !== "pending"));
  const because = expect.stringMatching(/test.*ship.*skipped.*lint.*neutral/u);
  expect(looks(s).at(-1)).toMatchObject({ ci: "green", because });
  await done(s, issue);
  expect(await s.head("main")).not.toBe(s.run(issue).started.base.head);
});

it("does not merge while a job behind needs has no check run", async () => {
  const held = Promise.withResolvers<void>();
  const s = await withJobs(chain, { starting: () => held.promise });
  const issue = await start(s);
  expect(await settled(s)).toMatchObject({
    ci: "pending",
    because: expect.stringContaining("workflow CI"),
  });
  expect(await s.head("main")).toBe(s.run(issue).started.base.head);
  held.resolve();
  await done(s, issue);
  expect(looks(s).at(-1)).toMatchObject({
    ci: "green",
    because: expect.stringContaining("build, test"),
  });
});

it("reads the checks twice until the installation accepts actions: read", async () => {
  const s = await withJobs(`test: {${steps}}`);
  const { admin } = s.forge;
  const { actions: _, ...accepted } = permissions;
  await admin.setPermissions(s.installation, accepted);
  await admin.settled();
  const issue = await start(s);
  const because = expect.stringMatching(/\btest\b/u);
  const first = await settled(s);
  expect(first).toMatchObject({ ci: "pending", because, confirmAt: expect.any(Number) });
  await done(s, issue);
  expect(s.logged).toEqual([]);

  const ref = s.run(issue).started.repository;
  if (!ref || !first) throw new Error("no repository or reading");
  const branch = (await s.pulls())[0]?.head.ref ?? "";
  const certain = async () => (await s.edge.repository(ref).upcoming(first.head, branch)).certain;
  expect(await certain()).toBe(false);
  await admin.setPermissions(s.installation, permissions);
  await until("workflow runs are read", certain);
});
