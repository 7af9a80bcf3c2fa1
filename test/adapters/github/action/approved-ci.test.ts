// Which events prove that the end of approved CI starts a job.
import { expect, it } from "vitest";
import { endsApprovedCi } from "../../../../src/adapters/github/action/job.ts";
import { actionsApp } from "../../../../src/core/run/workflow-token.ts";

const approved = {
  id: 1,
  name: "CI",
  path: ".github/workflows/ci.yml",
  event: "pull_request",
  status: "completed",
  conclusion: "failure",
  run_attempt: 2,
  actor: { login: actionsApp.login },
};

it.each([
  ["CI that was approved", {}, true],
  ["a held run", { run_attempt: 1, conclusion: "action_required" }, false],
  ["a held run that expired, or took the gate's conclusion", { run_attempt: 1 }, false],
  ["CI for a person's push", { actor: { login: "ann" } }, false],
  ["Quorum's own run", { name: "Quorum", path: ".github/workflows/quorum.yml" }, false],
])("judges the end of %s", (_, change, isProof) => {
  expect(endsApprovedCi({ workflow_run: { ...approved, ...change } })).toBe(isProof);
});
