// The few fields of GitHub's answers that Quorum reads, as parsers; everything else is left alone.
// Source: GitHub's OpenAPI description, one schema per operation named in the callers.
import { z } from "zod";
import { parseSha, type Sha } from "../../../core/kernel.ts";
import { writtenText } from "./written-text.ts";

const shaText = z
  .string()
  .transform(parseSha)
  .pipe(z.custom<Sha>((parsed) => parsed !== null, "not a sha"));

const user = z
  .object({ id: z.number(), login: z.string(), type: z.string().optional() })
  .nullable();
const app = z.object({ id: z.number(), slug: z.string().optional() }).nullish();

export const anything = z.unknown();

export const reference = z.object({ object: z.object({ sha: shaText, type: z.string() }) });

export const commit = z.object({
  sha: shaText,
  message: z.string(),
  tree: z.object({ sha: shaText }),
  parents: z.array(z.object({ sha: shaText })),
});

export const object = z.object({ sha: shaText });

export const side = z.object({
  ref: z.string(),
  sha: shaText,
  repo: z.object({ id: z.number() }).nullable(),
});

export const pull = z.object({
  /** How many there are; lists leave it out. */
  review_comments: z.number().optional(),
  number: z.number().int(),
  node_id: z.string(),
  state: z.enum(["open", "closed"]),
  /** Title and body are not redacted, so that a rewrite keeps what people wrote. */
  title: z.string(),
  body: z.string().nullable(),
  draft: z.boolean().optional(),
  merged_at: z.string().nullable(),
  mergeable_state: z.string().optional(),
  stack: z.object({ base: z.object({ ref: z.string() }) }).nullish(),
  user: z.object({ login: z.string() }).nullish(),
  head: side,
  base: side,
});

export const pulls = z.array(pull);

export const merged = z.discriminatedUnion("merged", [
  z.object({ merged: z.literal(true), sha: shaText }),
  z.object({ merged: z.literal(false), message: z.string().default("not mergeable") }),
]);

export const review = z.object({
  id: z.number(),
  user,
  state: z.string(),
  commit_id: z.string().nullable(),
  body: writtenText.nullish(),
  submitted_at: z.string().nullish(),
});

const checkRun = z.object({
  id: z.number(),
  name: z.string(),
  status: z.string(),
  conclusion: z.string().nullable(),
  external_id: z.string().nullish(),
  html_url: z.string().nullish(),
  details_url: z.string().nullish(),
  app,
  check_suite: z.object({ id: z.number() }).nullish(),
  output: z
    .object({
      title: z.string().nullish(),
      summary: z.string().nullish(),
      text: z.string().nullish(),
      annotations_count: z.number().optional(),
    })
    .nullish(),
});
export type CheckRun = z.output<typeof checkRun>;

export const checkRuns = z
  .object({ check_runs: z.array(checkRun) })
  .transform((answer): readonly CheckRun[] => answer.check_runs);

const checkSuite = z.object({
  id: z.number(),
  status: z.string().nullable(),
  conclusion: z.string().nullish(),
  head_branch: z.string().nullish(),
  latest_check_runs_count: z.number(),
  app,
});
export type CheckSuite = z.output<typeof checkSuite>;

export const checkSuites = z
  .object({ check_suites: z.array(checkSuite) })
  .transform((answer) => answer.check_suites);

export const workflowRun = z.object({
  id: z.number(),
  name: z.string().nullish(),
  path: z.string(),
  event: z.string(),
  status: z.string().nullable(),
  conclusion: z.string().nullable(),
  check_suite_id: z.number().optional(),
  run_attempt: z.number().optional(),
  /** Who caused its first attempt. */
  actor: z.object({ login: z.string() }).nullish(),
  head_branch: z.string().nullish(),
  html_url: z.string().nullish(),
});
export type WorkflowRun = z.output<typeof workflowRun>;

export const workflowRuns = z
  .object({ workflow_runs: z.array(workflowRun) })
  .transform((answer) => answer.workflow_runs);

const status = z.object({
  id: z.number(),
  context: z.string(),
  state: z.string(),
  description: z.string().nullish(),
  target_url: z.string().nullish(),
});
export type Status = z.output<typeof status>;

export const combinedStatus = z
  .object({ statuses: z.array(status) })
  .transform((answer): readonly Status[] => answer.statuses);

export const created = z.object({ id: z.number() });

const labelName = z.union([z.string(), z.object({ name: z.string().nullish() })]);

export const issue = z
  .object({
    id: z.number(),
    state: z.enum(["open", "closed"]),
    labels: z.array(labelName),
    title: writtenText,
    body: writtenText.nullish(),
    updated_at: z.string(),
  })
  .transform(({ id, state, labels, title, body, updated_at: updated }) => ({
    id,
    state,
    title,
    body: body ?? "",
    updatedAt: Date.parse(updated),
    labels: labels.flatMap((one) => (typeof one === "string" ? one : (one.name ?? []))),
  }));

export const comment = z.object({
  id: z.number(),
  body: writtenText.nullish(),
  user,
  performed_via_github_app: app,
});
export type Comment = z.output<typeof comment>;

export const permission = z.object({
  permission: z.string(),
  role_name: z.string().optional(),
  user: z.object({ id: z.number() }).nullable(),
});
