// Which checkout steps before Quorum's are refused.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { findUnsafeCheckout } from "../../src/action/unsafe-checkout.ts";
import { renderWorkflow, workflowPath } from "../../src/cli/init/workflow.ts";
import { write } from "../cli/halves.ts";

const withSteps = (steps: string): string =>
  renderWorkflow({ action: "octo/quorum@v1" }).replace(
    "    steps:\n",
    () => `    steps:\n${steps.replace(/^/gmu, "      ")}\n`,
  );

function problemOf(workflow: string | null, folder = ""): string | null {
  const workspace = mkdtempSync(join(tmpdir(), "quorum-workspace-"));
  onTestFinished(() => rmSync(workspace, { recursive: true }));
  if (workflow !== null) write(workspace, { [join(folder, workflowPath)]: workflow });
  return findUnsafeCheckout({
    GITHUB_WORKSPACE: workspace,
    GITHUB_WORKFLOW_REF: `octo/hello/${workflowPath}@refs/heads/main`,
    GITHUB_REPOSITORY: "octo/hello",
    GITHUB_JOB: "quorum",
  });
}

const checkout = "- uses: actions/checkout@v7";

it.each([
  checkout,
  `${checkout}\n  with: { persist-credentials: false }`,
  `${checkout}\n  with: { ref: "\${{ github.head_ref }}" }`,
  `${checkout}\n  with: { repository: "\${{ github.repository }}" }`,
  `${checkout}\n  with: { repository: "\${{ github.event.pull_request.head.repo.full_name }}" }`,
  `${checkout}\n  with: { repository: Octo/hello }`,
])("refuses a checkout that would take a pull request's code: %s", (steps) => {
  expect(problemOf(withSteps(steps))).toContain("Add `ref: ");
});

it("accepts the steps that the docs show, a named branch, and no checkout", () => {
  const docs = readFileSync("docs/dependencies.md", "utf8");
  const [shown = checkout] = /- uses: actions\/checkout[^`]+(?=\n```)/u.exec(docs) ?? [];
  expect(problemOf(withSteps(shown))).toBeNull();
  expect(problemOf(withSteps(`${checkout}\n  with: { ref: main }`))).toBeNull();
  expect(problemOf(null)).toBeNull();
});

it("accepts any checkout in a workflow that no pull request starts", () => {
  expect(problemOf(withSteps(checkout).replace(/^ {2}pull_request.*\n/gmu, ""))).toBeNull();
});

it("refuses such a checkout where only the closing of a pull request starts the workflow", () => {
  const workflow = withSteps(checkout).replace(/^ {2}pull_request_review.*\n/mu, "");
  expect(problemOf(workflow)).toContain("Add `ref: ");
});

it("refuses such a checkout into a folder, and accepts that of another repository", () => {
  const intoFolder = withSteps(`${checkout}\n  with: { path: project }`);
  expect(problemOf(intoFolder, "project")).toContain("Add `ref: ");
  for (const other of ["octo/tools", '"${{ github.repository_owner }}/tools"']) {
    expect(problemOf(withSteps(`${checkout}\n  with: { repository: ${other} }`))).toBeNull();
  }
});
