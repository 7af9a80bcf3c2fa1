// Format 1 of the answer book: requirements and plans as JSON, and one text for each step.
import { z } from "zod";
import { parsePath } from "../../core/tree.ts";
import { answer, head, line, ownOdds, share, text } from "./format.ts";

const statements = z.array(line).max(20).default([]);
const imports = z.strictObject({ add: statements, remove: statements });

const right = answer.extend({
  json: z.record(z.string(), z.json()).optional(),
  imports: imports.optional(),
});

const entry = z.strictObject({
  odds: ownOdds.optional(),
  right: z.array(right).min(1).max(50),
  wrong: z
    .array(right.extend({ why: line, visible: z.boolean().optional() }))
    .max(50)
    .default([]),
});

const step = entry.extend({
  place: line,
  unit: line.optional(),
  imports: imports.prefault({}),
  probes: z
    .array(z.strictObject({ text, weight: share.optional() }))
    .max(50)
    .optional(),
});

export const format1 = z.strictObject({
  book: z.literal(1),
  ...head,
  requirements: entry.optional(),
  plan: entry.optional(),
  parts: z
    .array(entry.extend({ part: line }))
    .max(300)
    .default([]),
  replans: z
    .array(entry.extend({ unit: line }))
    .max(300)
    .default([]),
  steps: z.array(step).max(5000).default([]),
});

export type Written1 = z.output<typeof format1>;

const words = z.string().transform((value) => value.replace(/\s+/gu, " ").trim());

const requirement = z.object({
  id: z.string(),
  ears: words,
  quote: words,
  priority: z.string(),
  acceptance: z.preprocess(
    (value) => (typeof value === "string" ? [{ expected: value }] : value),
    z.array(z.object({ method: z.string().default("test"), expected: words })),
  ),
  measure: z.object({ metric: words, op: words, value: z.number() }).nullish(),
});

const path = z.string().transform((value, context) => {
  const parsed = parsePath(value);
  if (parsed === null) context.addIssue("not a path");
  return parsed ?? z.NEVER;
});

const target = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("symbol"), path, symbol: words, ordinal: z.number().default(0) }),
  z.object({ kind: z.literal("addition"), path, symbol: words }),
  z.object({ kind: z.literal("file"), path }),
]);

const node = z.object({
  id: z.string(),
  title: words,
  requirements: z.array(z.string()),
  needs: z.array(z.string()).default([]),
  steps: z.array(z.object({ kind: z.enum(["code", "test"]), target, task: words })).default([]),
  part: words.optional(),
});

export type Requirement1 = z.output<typeof requirement>;
export type Node = z.output<typeof node>;

const requirements = z.object({ requirements: z.array(requirement) });
const plan = z.object({ units: z.array(node) });

/** The requirements in an answer's JSON; none where it has another shape. */
export const requirementsIn = (json: string): readonly Requirement1[] =>
  requirements.safeParse(JSON.parse(json)).data?.requirements ?? [];

/** The units and parts in an answer's JSON; none where it has another shape. */
export const nodesIn = (json: string): readonly Node[] =>
  plan.safeParse(JSON.parse(json)).data?.units ?? [];
