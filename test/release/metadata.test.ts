// action.yml and the workflows of `quorum init`, checked by GitHub's own parser and schemas.
import { existsSync, readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { checkWorkflow, workflowVariants } from "../../scripts/workflow-variants.ts";
import { releaseTag } from "../../src/cli/init/workflow.ts";

// GitHub's parser imports JSON without the attribute that Node demands.
const hooks = registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context);
    return found.url.endsWith(".json") ? { ...found, importAttributes: { type: "json" } } : found;
  },
});
const { convertWorkflowTemplate, NoOperationTraceWriter, parseWorkflow } =
  await import("@actions/workflow-parser");
const { parseAction } = await import("@actions/workflow-parser/actions/action-parser");
const { convertActionTemplate } = await import("@actions/workflow-parser/actions/action-template");
hooks.deregister();

const metadata = readFileSync("action.yml", "utf8");

function actionErrors(content: string): readonly string[] {
  const { context, value } = parseAction(
    { name: "action.yml", content },
    new NoOperationTraceWriter(),
  );
  if (value) convertActionTemplate(context, value);
  return context.errors.getErrors().map((error) => error.message);
}

async function workflowErrors(content: string): Promise<readonly string[]> {
  const { context, value } = parseWorkflow(
    { name: "quorum.yml", content },
    new NoOperationTraceWriter(),
  );
  if (value) await convertWorkflowTemplate(context, value);
  return context.errors.getErrors().map((error) => error.message);
}

it.each([".", "check"])("accepts %s/action.yml, whose entry exists", (folder) => {
  const text = readFileSync(`${folder}/action.yml`, "utf8");
  expect(actionErrors(text)).toEqual([]);
  expect(existsSync(`${folder}/${parse(text).runs.main}`)).toBe(true);
});

it("accepts the README's check, which has six lines, only reads, and needs no secret", async () => {
  expect(await workflowErrors(checkWorkflow)).toEqual([]);
  expect(checkWorkflow.trim().split("\n")).toHaveLength(6);
  const { permissions, jobs } = parse(checkWorkflow);
  expect(permissions).toEqual({ contents: "read" });
  expect(jobs.check.steps.at(-1)).toEqual({ uses: `<owner>/quorum/check@${releaseTag}` });
});

it.each([
  ["using: node24", "using: node23"],
  ["main:", "mian:"],
  ["github.token", "secrets.GITHUB_TOKEN"],
])("rejects action.yml with %s replaced by %s", (right, wrong) => {
  expect(actionErrors(metadata.replace(right, wrong))).not.toEqual([]);
});

it.each([...workflowVariants])("accepts %s, but not with a mistake", async (_, text) => {
  expect(await workflowErrors(text)).toEqual([]);
  expect(await workflowErrors(text.replace("contains(", "has("))).not.toEqual([]);
});
