// Which events start the workflow that `quorum init` writes, and which files are refused.
import { describe, expect, it } from "vitest";
import { canStart, isWanted } from "../../../../lab/forge/actions/triggers.ts";
import { readWorkflow } from "../../../../lab/forge/actions/workflow.ts";
import type { JsonObject } from "../../../../lab/forge/json.ts";
import { renderWorkflow } from "../../../../src/cli/init/workflow.ts";

const text = renderWorkflow({ action: "octo/quorum@v1", hasOtherCi: true });

function starts(name: string, payload: JsonObject, byWorkflowToken: boolean): boolean {
  const read = readWorkflow("quorum.yml", text);
  if (!read.ok) throw new Error(read.error);
  const event = { name, payload, byWorkflowToken, repository: "mira/garden" };
  return canStart(event) && isWanted(read.value.on, event);
}

const ci = (action: string, branch: string) => ({
  action,
  workflow_run: { id: 1, name: "build / test", head_branch: branch },
});
const suite = (slug: string) => ({ action: "completed", check_suite: { app: { slug } } });

describe("Quorum's workflow", () => {
  it.each<[string, JsonObject, boolean, boolean]>([
    ["issues", { action: "labeled" }, true, false],
    ["issues", { action: "opened" }, false, false],
    ["issue_comment", { action: "created" }, true, false],
    ["workflow_run", ci("completed", "quorum/1-abcd.u1-key"), true, false],
    ["workflow_run", ci("requested", "quorum/1-abcd"), false, false],
    ["workflow_run", ci("completed", "main"), false, false],
    ["check_suite", suite("circle"), true, false],
    ["check_suite", suite("github-actions"), false, false],
    ["pull_request_review", { action: "submitted" }, true, false],
    ["status", {}, true, false],
    ["repository_dispatch", { action: "quorum" }, true, true],
    ["repository_dispatch", { action: "deploy" }, false, false],
    ["workflow_dispatch", {}, true, true],
    ["schedule", {}, true, false],
    ["push", {}, false, false],
  ])("%s %j starts it: %s; from a workflow's token: %s", (name, payload, byPerson, byToken) => {
    expect(starts(name, payload, false)).toBe(byPerson);
    expect(starts(name, payload, true)).toBe(byToken);
  });

  it.each([
    ["    steps:", "    stepz:", "stepz"],
    [/concurrency: .*/, "concurrency: { group: a, queue: max, cancel-in-progress: true }", "queue"],
    ["jobs:", "jobs:\n  other: { runs-on: x, steps: [{ run: ls }] }", "one job"],
    ["jobs:", "jobs: [", "line"],
  ])("is refused with %s replaced by %j", (old, wrong, problem) => {
    const read = readWorkflow("quorum.yml", text.replace(old, wrong));
    expect(read).toEqual({ ok: false, error: expect.stringContaining(problem) });
  });
});
