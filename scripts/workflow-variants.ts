// For the linters: every kind of workflow that `quorum init` writes, and the manual's for a check.
import { packageText } from "../src/core/package-files.ts";
import { renderWorkflow, unpublishedAction } from "../src/cli/init/workflow.ts";

const settings = {
  labels: { plan: "bot's turn: #1", auto: '"go" }} \\ 🚀' },
  inputs: { model: "a,b", "base-url": "https://llm.example/v1" },
  env: { QUORUM_DAY_USD: "3" },
};

export const workflowVariants = new Map<string, string>();
for (const usesApp of [false, true]) {
  for (const hasOtherCi of [false, true]) {
    const name = `${usesApp ? "app" : "token"}${hasOtherCi ? "-other-ci" : ""}`;
    const options = { action: unpublishedAction, usesApp, hasOtherCi };
    workflowVariants.set(`${name}.yml`, renderWorkflow(options));
    workflowVariants.set(`${name}-settings.yml`, renderWorkflow({ ...options, ...settings }));
  }
}
const oidc = ["openai", "anthropic"] as const;
workflowVariants.set("oidc.yml", renderWorkflow({ action: unpublishedAction, oidc }));

export const checkWorkflow =
  /^on: pull_request\n[^`]+/mu.exec(packageText("docs/ci.md"))?.[0] ?? "";
