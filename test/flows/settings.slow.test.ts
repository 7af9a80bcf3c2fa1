// Settings on the forge: the account's fallback, presets, and the check on a pull request.
import { afterEach, expect, it } from "vitest";
import { expectLeast } from "./least.ts";
import { name, openServer, settings, tearDown } from "./stage.ts";
import { minute, virtualStage, type VirtualStage } from "./virtual.ts";

afterEach(tearDown);

const ci = { ".github/workflows/ci.yml": "on: pull_request\njobs: {test: {steps: [{run: a}]}}\n" };
const shared = "octo/.github";
const path = ".github/quorum.yml";

async function share(s: VirtualStage, files: Record<string, string>, isPrivate = false) {
  const draft = { owner: "octo", name: ".github", private: isPrivate, defaultBranch: "main" };
  await s.forge.admin.createRepository(draft);
  await s.forge.admin.pushDirectory(shared, files, "Share");
}

async function started(s: VirtualStage) {
  const issue = await s.forge.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(minute);
  return issue;
}

/** @returns the head of a new pull request with these files. */
async function proposed(s: VirtualStage, files: Record<string, string | null>, where = name) {
  const { admin } = s.forge;
  const head = await admin.pushCommit(where, "octo", { branch: "tune", message: "Tune" }, files);
  await admin.openPull(where, "octo", { title: "Tune", head: "tune", base: "main" });
  await s.pass(minute);
  return head;
}

it.each([
  ["public", false, false, 2],
  ["private, with the app installed on it", true, true, 2],
  ["private, without the app", true, false, 20],
])("falls back to the account's .github repository: %s", async (_, isPrivate, isIn, runUsd) => {
  const s = await virtualStage({ bare: true, files: ci });
  await share(s, { [path]: "budget: {runUsd: 2}\n" }, isPrivate);
  if (isIn) await s.forge.admin.install("quorum", [shared]);
  expect(s.run(await started(s)).started.config.budget.runUsd).toBe(runUsd);
  expect(s.logged).toEqual([]);
  if (isIn) expectLeast(s.forge, "shared");
});

it("extends a preset, and takes settings only from the default branch", async () => {
  const s = await virtualStage({ files: { [path]: `extends: frugal\n${settings}` } });
  await share(s, { ".github/quorum/frugal.yml": "budget: {runUsd: 1}\n" });
  await proposed(s, { [path]: "budget: {runUsd: 100}\n" });
  const { config } = s.run(await started(s)).started;
  expect(config).toMatchObject({ budget: { runUsd: 1 }, vote: { unanimous: 2 } });
});

it("starts no run with a mistake in the account's file, and names that file", async () => {
  const s = await virtualStage({ bare: true, files: ci });
  await share(s, { [path]: "budgte: {}\n" });
  const [reply] = await s.comments(await started(s));
  expect(reply?.body).toMatch(/`\.github:\.github\/quorum\.yml`[^]*budgte/u);
  expect(s.events).toEqual([]);
});

it("names misplaced settings and overlong instructions in its comments", async () => {
  const files = {
    ...ci,
    ".github/quorum.YML": "budget: {runUsd: 2}\n",
    "AGENTS.md": "Be kind. ".repeat(8000),
  };
  const s = await virtualStage({ bare: true, files });
  const issue = await started(s);
  const said = (await s.comments(issue)).map(({ body }) => body).join("\n");
  expect(said).toContain("`.github/quorum.YML`");
  expect(said).toMatch(/`AGENTS\.md`.*`limits\.contextTokensMax`/u);
  expect(s.run(issue).started.config.budget.runUsd).not.toBe(2);
  await s.forge.admin.comment(name, "ann", issue, "/quorum config");
  await s.pass(minute);
  expect((await s.comments(issue)).at(-1)?.body).toMatch(/`\.github\/quorum\.YML`[^]*<details>/u);
});

it.each([".github/Quorum.yml", "quorum.yml"])(
  "names %s in the account's repository",
  async (file) => {
    const s = await virtualStage({ bare: true, files: ci });
    await share(s, { [file]: "budget: {runUsd: 2}\n" });
    expect(s.run(await started(s)).started.notes).toEqual([
      expect.stringContaining(`\`.github:${file}\``),
    ]);
    expect(s.logged).toEqual([]);
  },
);

it.each([".github/quorum.YML", "quorum.yml"])("warns a pull request that adds %s", async (file) => {
  const s = await virtualStage({ bare: true, files: ci });
  const head = await proposed(s, { [file]: "budget: {runUsd: 2}\n" });
  expect(await s.check(head, "quorum/settings")).toMatchObject({
    conclusion: "neutral",
    output: { summary: expect.stringContaining(`\`${file}\``) },
  });
});

it("checks settings on the pull request that changes them, and names the nearest key", async () => {
  const s = await virtualStage();
  const wrong = await proposed(s, { [path]: "budget: {runUds: 2}\n" });
  expect(await s.check(wrong, "quorum/settings")).toMatchObject({
    conclusion: "failure",
    output: { summary: expect.stringMatching(/"budget\.runUds".*"runUsd"/u) },
  });
  const fix = { [path]: "budget: {runUsd: 2}\n" };
  const right = await s.forge.admin.pushCommit(
    name,
    "ann",
    { branch: "tune", message: "Fix" },
    fix,
  );
  await s.pass(minute);
  expect(await s.check(right, "quorum/settings")).toMatchObject({
    conclusion: "success",
    output: { summary: expect.stringContaining(path) },
  });
});

it("posts no check on a pull request that leaves the settings alone", async () => {
  const s = await virtualStage();
  expect(await s.check(await proposed(s, { "a.txt": "a" }), "quorum/settings")).toBeNull();
});

it("says what applies after a pull request deletes the file", async () => {
  const s = await virtualStage();
  await share(s, { [path]: "budget: {runUsd: 2}\n" });
  const check = await s.check(await proposed(s, { [path]: null }), "quorum/settings");
  expect(check?.conclusion).toBe("success");
  expect(check?.output.summary).toContain("`.github:.github/quorum.yml`");
});

it("checks a preset on a pull request in the .github repository", async () => {
  const s = await virtualStage();
  await share(s, { "README.md": "ours\n" });
  await s.forge.admin.install("quorum", [shared]);
  const head = await proposed(s, { ".github/quorum/strict.yml": "extends: absent\n" }, shared);
  const response = await fetch(`${s.forge.url}/repos/${shared}/commits/${head}/check-runs`);
  expect(await response.json()).toMatchObject({
    check_runs: expect.arrayContaining([
      expect.objectContaining({ name: "quorum/settings", conclusion: "failure" }),
    ]),
  });
});

it("serves the JSON Schema to editors", async () => {
  const { made, url } = await openServer();
  made.edge = (await virtualStage()).edge;
  const response = await fetch(new URL("/quorum.schema.json", url));
  expect(await response.json()).toHaveProperty("properties.budget.properties.runUsd.default", 20);
});
