// Finds a step of Quorum's job that checks out something other than the default branch.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { parseWorkflow } from "../adapters/github/trigger/workflow-filters.ts";
import { readOrEmpty } from "../adapters/read-limited.ts";

const defaultBranch = "${{ github.event.repository.default_branch }}";

/**
 * For a pull request's events, `actions/checkout` takes its merge commit, and an install step then
 * runs what agents wrote. Every job looks for that, so such a workflow gets no pull request.
 * Source: GitHub docs, "Events that trigger workflows".
 * @returns what to change; null if nothing, or if the file is not in the workspace.
 */
export function findUnsafeCheckout(env: NodeJS.ProcessEnv): string | null {
  const [path] = /\.github\/workflows\/[^/@]+(?=@)/u.exec(env["GITHUB_WORKFLOW_REF"] ?? "") ?? [];
  const workspace = env["GITHUB_WORKSPACE"];
  const workflow = path && workspace ? parseWorkflow(findText(workspace, path)) : null;
  if (
    !workflow ||
    !/"pull_request(?:_review(?:_comment)?|_target)?"/u.test(JSON.stringify(workflow.on ?? ""))
  ) {
    return null;
  }
  const isUnsafe = workflow.jobs[env["GITHUB_JOB"] ?? ""]?.steps.some(
    ({ uses, with: { ref, repository } }) =>
      /^actions\/checkout@/iu.test(uses) && isOwnRepository(repository, env) && !isFixed(ref),
  );
  return isUnsafe
    ? `The checkout step in \`${path}\` would take a pull request's code, which later steps ` +
        `could run beside your secrets. Add \`ref: ${defaultBranch}\` under its \`with:\`.`
    : null;
}

/** Naming the workflow's own repository is the same as naming none. */
function isOwnRepository(repository: unknown, env: NodeJS.ProcessEnv): boolean {
  if (typeof repository !== "string") return true;
  const name = repository.replaceAll(" ", "").toLowerCase();
  const isFromEvent = /^\$\{\{github\.(?:repository|event\.[\w.]+\.full_name)\}\}$/u.test(name);
  return isFromEvent || name === env["GITHUB_REPOSITORY"]?.toLowerCase();
}

/** The default branch, or a branch that no event chooses. */
const isFixed = (ref: unknown): boolean =>
  typeof ref === "string" &&
  (/^[^$]+$/u.test(ref) || ref.replaceAll(" ", "") === defaultBranch.replaceAll(" ", ""));

/** A checkout step with `path:` puts the repository into a folder of the workspace. */
function findText(workspace: string, path: string): string {
  const folders = existsSync(workspace) ? readdirSync(workspace) : [];
  return ["", ...folders].map((one) => readOrEmpty(join(workspace, one, path))).find(Boolean) ?? "";
}
