// A workflow file of one job, as far as the forge can run it. Any other key is an error.
import { parseDocument } from "yaml";
import { z } from "zod";
import { no, ok, type Result } from "../../../src/core/kernel.ts";

const scalar = z.union([z.string(), z.number(), z.boolean()]).transform(String);
const texts = z.record(z.string(), scalar).default({});
const list = z.union([z.string().transform((one) => [one]), z.array(z.string())]).optional();

const trigger = z
  .looseObject({ types: list, workflows: list, branches: list, "branches-ignore": list })
  // `schedule` is a list of times, and an event without filters has no value.
  .or(z.union([z.array(z.object({ cron: z.string() })), z.null()]).transform(() => null));

const on = z.preprocess(
  (value) =>
    typeof value === "string" || Array.isArray(value)
      ? Object.fromEntries([value].flat().map((name) => [name, null]))
      : value,
  z.record(z.string(), trigger),
);

const concurrency = z
  .preprocess(
    (value) => (typeof value === "string" ? { group: value } : value),
    z.strictObject({
      group: z.string(),
      queue: z.enum(["single", "max"]).default("single"),
      "cancel-in-progress": z.boolean().default(false),
    }),
  )
  .refine(
    (one) => !(one.queue === "max" && one["cancel-in-progress"]),
    "`queue: max` cannot be combined with `cancel-in-progress: true`",
  );

const shared = {
  name: z.string().optional(),
  env: texts,
  permissions: z.record(z.string(), z.enum(["read", "write", "none"])).optional(),
  concurrency: concurrency.optional(),
};

const step = z.strictObject({
  id: z.string().optional(),
  name: z.string().optional(),
  if: scalar.default("success()"),
  uses: z.string().optional(),
  with: texts,
  env: texts,
  run: z.string().optional(),
  shell: z.string().optional(),
  "working-directory": z.string().optional(),
});

const job = z.strictObject({
  ...shared,
  if: scalar.default("success()"),
  "runs-on": z.string(),
  /** Source of the default: GitHub docs, "Workflow syntax". */
  "timeout-minutes": z.number().positive().default(360),
  steps: z.array(step).min(1),
});

const workflow = z.strictObject({
  ...shared,
  "run-name": z.string().optional(),
  on,
  jobs: z.record(z.string(), job),
});

export type Concurrency = z.output<typeof concurrency>;
export type Step = z.output<typeof step>;
export type Triggers = z.output<typeof on>;

export interface Workflow extends Omit<z.output<typeof workflow>, "jobs" | "name"> {
  readonly path: string;
  readonly name: string;
  readonly job: z.output<typeof job> & { readonly key: string };
}

/** @returns the workflow, or what is wrong with the file. */
export function readWorkflow(path: string, text: string): Result<Workflow, string> {
  const document = parseDocument(text);
  const [syntax] = document.errors;
  if (syntax) return no(syntax.message);
  const read = workflow.safeParse(document.toJS());
  if (!read.success) return no(z.prettifyError(read.error));
  const { jobs, name = path, ...rest } = read.data;
  const [first, second] = Object.entries(jobs);
  if (!first || second) return no("The forge runs only workflows with exactly one job.");
  return ok({ ...rest, path, name, job: { ...first[1], key: first[0] } });
}
