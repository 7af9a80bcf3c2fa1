// One run through chained, skipped and neutral checks, a manual commit, and a stop during voting.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { afterEach, expect, it } from "vitest";
import type { Model } from "../../src/engine/ports.ts";
import { until } from "../until.ts";
import { done, isUnitBlocked, shown } from "./held.ts";
import { name, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const workflow = `name: CI
on: pull_request
jobs:
  build: {steps: [{run: check}]}
  lint: {needs: build, steps: [{run: check}]}
  test: {needs: lint, steps: [{run: check}]}
  ship: {needs: test, if: false}
`;

it("merges only complete CI, keeps a manual commit, and continues after a stop", async () => {
  const calls = { hold: true, open: 0 };
  const model: Model = {
    costMax: () => 1,
    async sample({ about }, _draw, signal) {
      if (calls.hold && about.unit?.id === "u2" && signal) {
        calls.open += 1;
        await once(signal, "abort");
        calls.open -= 1;
      }
      const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
      return { kind: "answered", text: "right", finish: "stop", usage };
    },
  };
  const laterJobs = Promise.withResolvers<void>();
  const s = await stage({
    model,
    files: { ".github/workflows/ci.yml": workflow },
    starting: () => laterJobs.promise,
    ci: async (job) => ({ conclusion: job.name === "lint" ? "neutral" : "success", output: "" }),
  });
  const looks = () => s.events.filter((event) => event.kind === "pullPolled");
  const issue = await s.labelled();
  await until("only build has ended", () => looks().some((l) => l.because.includes("workflow CI")));
  const [pull] = await s.pulls();
  if (!pull) throw new Error("no pull request");
  expect(pull.merged_at).toBeNull();

  const commit = { branch: pull.head.ref, message: "Add notes" };
  await s.forge.admin.pushCommit(name, "ann", commit, { "NOTES.md": "mine\n" });
  await shown(s, issue, isUnitBlocked);
  expect(s.events.find(({ kind }) => kind === "displaced")).toMatchObject({
    because: "branch moved",
  });
  laterJobs.resolve();
  await s.command("ann", issue, "/quorum retry");

  await until("the first unit is merged", () => s.run(issue).merged === 1);
  await until("the second unit calls the model", () => calls.open > 0);
  await s.command("ann", issue, "/quorum stop");
  expect(calls.open).toBe(0);
  expect(s.run(issue)).toMatchObject({ merged: 1, phase: { kind: "stopped" } });

  calls.hold = false;
  await s.command("ann", issue, "/quorum retry");
  await done(s, issue);
  const green = new Set(looks().flatMap((look) => (look.ci === "green" ? [look.because] : [])));
  expect([...green]).toEqual([expect.stringMatching(/build, test.*ship.*skipped.*lint.*neutral/u)]);
  const pulls = await s.pulls();
  expect(pulls.map((one) => one.merged_at !== null)).toEqual([true, false, true, false]);
  expect(pulls[1]?.head.ref).toMatch(/\.draft$/);
  expect(pulls[3]?.body).toMatch(/\bann\b.*\bu1\b.*Add notes/u);
  const show = ["-C", s.forge.repositoryDir(name), "show", `${pull.base.ref}:NOTES.md`];
  expect(execFileSync("git", show, { encoding: "utf8" })).toBe("mine\n");
});
