// Which events start a workflow. Source: GitHub docs, "Events that trigger workflows".
import { z } from "zod";
import { matches } from "../ci/glob.ts";
import type { Emitted } from "../listeners.ts";
import type { Triggers } from "./workflow.ts";

const dispatches = ["repository_dispatch", "workflow_dispatch"];
/** For these, GitHub takes the workflow file from the default branch. */
const known = [
  ...dispatches,
  ..."issues issue_comment workflow_run check_suite status schedule".split(" "),
  // Its webhook, which starts `pull_request_target`.
  "pull_request",
  // Except for this one; see reviewedIn().
  "pull_request_review",
];

const payloadSchema = z.object({
  action: z.string().default(""),
  workflow_run: z
    .object({ id: z.number(), name: z.string(), head_branch: z.string().nullable() })
    .optional(),
  check_suite: z.object({ app: z.object({ slug: z.string() }) }).optional(),
});

/** The workflow run that a `workflow_run` event is about. */
export const endedRunOf = ({ payload }: Emitted) => payloadSchema.parse(payload).workflow_run?.id;

const side = z.object({ ref: z.string(), sha: z.string() });
const reviewSchema = z.object({ pull_request: z.object({ head: side, base: side }) });

/** A review's workflow comes from the merge of its pull request, and is shown on its head. */
export const reviewedIn = ({ name, payload }: Emitted) =>
  name === "pull_request_review" ? reviewSchema.parse(payload).pull_request : null;

/** The event of a workflow that a webhook starts. `pull_request` itself is left to CI. */
export const eventOf = (webhook: string): string =>
  webhook === "pull_request" ? "pull_request_target" : webhook;

/** Such as `issues.labeled`. */
export function nameOf({ name, payload }: Emitted): string {
  const { action } = payloadSchema.parse(payload);
  return action === "" ? name : `${name}.${action}`;
}

/** Whether any workflow could be started by this. */
export function canStart({ name, payload, byWorkflowToken }: Emitted): boolean {
  if (!known.includes(name) || (byWorkflowToken && !dispatches.includes(name))) return false;
  const { action, check_suite: suite } = payloadSchema.parse(payload);
  return name !== "check_suite" || (action === "completed" && suite?.app.slug !== "github-actions");
}

/** Whether it passes a workflow's `on:`. */
export function isWanted(on: Triggers, { name, payload }: Emitted): boolean {
  const filter = on[eventOf(name)];
  if (filter === undefined) return false;
  const { action, workflow_run: run } = payloadSchema.parse(payload);
  if (filter?.types && !filter.types.includes(action)) return false;
  if (run === undefined) return true;
  const branch = run.head_branch ?? "";
  return (
    matches(filter?.workflows ?? [], run.name) &&
    matches(filter?.branches ?? ["**"], branch) &&
    !matches(filter?.["branches-ignore"] ?? [], branch)
  );
}
