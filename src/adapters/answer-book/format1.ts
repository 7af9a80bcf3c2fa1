// Format 1 of the answer book, and its conversion to format 2: plans become briefs, and the steps
// of a unit one patch.
import { z } from "zod";
import { parsePath } from "../../core/tree.ts";
import { usableShare, type Book, type BookAnswer, type BookEntry, type UnitEntry } from "./book.ts";
import { answer, head, line, ownOdds, share, text } from "./format.ts";
import type { SymbolTarget } from "./format1-symbols.ts";
import { entryOf, totalWeight, type BookProblem, type ReportProblem } from "./resolve.ts";

// What is written: requirements and plans as JSON, and one text for each step.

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

type Written1 = z.output<typeof format1>;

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

type Requirement1 = z.output<typeof requirement>;
type Node = z.output<typeof node>;

const requirements = z.object({ requirements: z.array(requirement) });
const plan = z.object({ units: z.array(node) });

/** The requirements in an answer's JSON; none where it has another shape. */
const requirementsIn = (json: string): readonly Requirement1[] =>
  requirements.safeParse(JSON.parse(json)).data?.requirements ?? [];

/** The units and parts in an answer's JSON; none where it has another shape. */
const nodesIn = (json: string): readonly Node[] =>
  plan.safeParse(JSON.parse(json)).data?.units ?? [];

interface Step {
  readonly place: string;
  readonly unit: string | undefined;
  readonly entry: BookEntry;
}

/** Converts the book. The result is of no use if any mistake was reported. */
export function migrateFormat1(written: Written1, report: ReportProblem): Book {
  const { odds, choice } = written;
  const json = (entry: NonNullable<Written1["plan"]>, ...at: BookProblem["at"]): BookEntry =>
    entryOf(entry, odds, at, report, "json");
  const requirements = written.requirements && json(written.requirements, "requirements");
  const plan = written.plan && json(written.plan, "plan");
  const parts = new Map(written.parts.map((one, i) => [one.part, json(one, "parts", i)]));
  const replans = new Map(written.replans.map((one, i) => [one.unit, json(one, "replans", i)]));
  const steps = stepsOf(written, report);
  const brief = requirements && plan ? briefsOf(requirements, plan) : null;
  const anew = new Map([...replans].map(([id, entry]) => [id, innerBriefsOf(entry, brief)]));
  const leaves = leavesOf(plan, parts);
  // Format 1 names units by their ids in the run, where a part's units took the part's place.
  const planned = [plan, ...parts.values()]
    .flatMap(plansIn)
    .flat()
    .map((node) => {
      const at = parts.size === 0 ? -1 : leaves.findIndex(({ title }) => title === node.title);
      return unitOf(node, at < 0 ? [node.id] : [`u${at + 1}`, node.id], steps, anew);
    });
  const replanned = [...replans].flatMap(([id, entry]) =>
    plansIn(entry).flatMap((nodes) =>
      nodes.map((node, i) => unitOf(node, [i === 0 ? id : `u${leaves.length + i}`], steps, anew)),
    ),
  );
  return {
    format: 1,
    odds,
    choice,
    brief,
    parts: new Map([...parts].map(([title, entry]) => [title, innerBriefsOf(entry, brief)])),
    units: [...planned, ...replanned],
  };
}

const plansIn = (entry: BookEntry | undefined): readonly (readonly Node[])[] =>
  entry ? [...entry.right, ...entry.wrong].map(({ text }) => nodesIn(text)) : [];

/** The units of the first right plan, with every part replaced by its own. */
const leavesOf = (
  plan: BookEntry | undefined,
  parts: ReadonlyMap<string, BookEntry>,
): readonly Node[] =>
  (plansIn(plan)[0] ?? []).flatMap((node) => {
    if (node.part === undefined) return [node];
    const others = new Map([...parts].filter(([title]) => title !== node.title));
    return leavesOf(parts.get(node.title), others);
  });

function unitOf(
  node: Node,
  ids: readonly string[],
  steps: readonly Step[],
  replans: ReadonlyMap<string, BookEntry>,
): UnitEntry {
  const own = node.steps.map(({ kind, target }) => {
    const here = steps.filter(({ place }) => place === placeOf(target));
    const [step] = [...ids, undefined].flatMap((id) => here.filter(({ unit }) => unit === id));
    return { kind, target, entry: step?.entry };
  });
  const entries = (of: string): readonly BookEntry[] =>
    own.flatMap(({ kind, target, entry }) => (kind === of && entry ? { ...entry, target } : []));
  const missing = own.find(({ entry }) => !entry);
  return {
    titles: [node.title],
    does: doesOf(node),
    ...(missing ? { missing: placeOf(missing.target) } : {}),
    brief: replans.get(ids[0] ?? "") ?? null,
    code: entries("code"),
    tests: entries("test"),
    amend: entries("test"),
    scripts: [],
    results: new Map(),
  };
}

const stepsOf = (written: Written1, report: ReportProblem): readonly Step[] =>
  written.steps.map((step, i) => {
    const { place, unit } = step;
    if (written.steps.findIndex((one) => one.place === place && one.unit === unit) < i) {
      const whom = unit === undefined ? "" : ` for unit ${unit}`;
      report(["steps", i, "place"], `"${place}"${whom} is answered twice; keep one entry`);
    }
    const entry = entryOf(step, written.odds, ["steps", i], report, "text");
    const side = (name: "right" | "wrong") =>
      entry[name].map((answer, j): BookAnswer => {
        const statements = step[name][j]?.imports ?? step.imports;
        const imports = (["remove", "add"] as const).flatMap((op) =>
          statements[op].map((statement) => ({ op, statement })),
        );
        return { ...answer, imports };
      });
    return { place, unit, entry: { ...entry, right: side("right"), wrong: side("wrong") } };
  });

// Requirements and plans of format 1 as briefs. An answer that was unusable stays unusable.

/** `src/a.ts#f` or `src/a.ts`, as an entry under `steps` names it. */
function placeOf(target: SymbolTarget): string {
  if (target.kind === "file") return target.path;
  const ordinal = target.kind === "symbol" && target.ordinal > 0 ? `#${target.ordinal}` : "";
  return `${target.path}#${target.symbol}${ordinal}`;
}

/** What a brief says that the node builds. A code fence would swallow the lines after it. */
const doesOf = ({ part, steps }: Node): string =>
  withoutFences(part ?? steps.map(({ target, task }) => `${placeOf(target)}: ${task}`).join(" "))
    .slice(0, 5000)
    .trim();

const withoutFences = (text: string): string => text.replace(/`{3,}/gu, "`");

/** Every pair of requirements and plan is a brief, which is right if both are. */
function briefsOf(requirements: BookEntry, plan: BookEntry): BookEntry {
  const pairs = answersWithProbability(requirements).flatMap((a) =>
    answersWithProbability(plan).map((b) => ({
      text: briefOf(requirementsIn(a.text), nodesIn(b.text)),
      weight: a.weight * b.weight,
      right: a.right && b.right,
    })),
  );
  const [right, wrong] = [pairs.filter((one) => one.right), pairs.filter((one) => !one.right)];
  const { odds } = usableShare(plan.odds) < usableShare(requirements.odds) ? plan : requirements;
  const usable = odds.right + odds.wrong;
  const retry = { right: usable * totalWeight(right), wrong: usable * totalWeight(wrong) };
  return { odds: { ...odds, ...retry }, retry, right, wrong };
}

/** All answers, each with its probability as its weight. */
const answersWithProbability = (entry: BookEntry) =>
  (["right", "wrong"] as const).flatMap((side) => {
    const share = entry.odds[side] / (entry.odds.right + entry.odds.wrong || 1);
    return entry[side].map(({ text, weight }) => ({
      text,
      weight: (share * weight) / (totalWeight(entry[side]) || 1),
      right: side === "right",
    }));
  });

/**
 * Plans of a part or of a failed unit as briefs. The run numbers requirements anew, so each unit
 * covers all that it is given.
 * @param top the briefs of the whole run.
 */
function innerBriefsOf(plan: BookEntry, top: BookEntry | null): BookEntry {
  const counts = (top?.right ?? []).map(({ text }) => text.split("\nmust: ").length - 1);
  const ids = Array.from({ length: Math.max(0, ...counts) }, (_, i) => `R${i + 1}`);
  const brief = ({ text, weight }: BookAnswer): BookAnswer => ({
    text: unitsText(inDependencyOrder(nodesIn(text)), () => [`covers: ${ids.join(" ")}`]),
    weight,
  });
  return { ...plan, right: plan.right.map(brief), wrong: plan.wrong.map(brief) };
}

function briefOf(requirements: readonly Requirement1[], plan: readonly Node[]): string {
  const nodes = inDependencyOrder(plan);
  const lastFor = (id: string) => nodes.findLast((node) => node.requirements.includes(id));
  const left = requirements.find(({ id, priority }) => priority === "must" && !lastFor(id));
  if (left) return `The plan has no unit for ${left.id}.`;
  return unitsText(nodes, (node) =>
    requirements
      .filter(({ id }) => node.requirements.includes(id))
      .flatMap((one) => requirementLines(one, lastFor(one.id) === node)),
  );
}

function requirementLines(one: Requirement1, last: boolean): readonly string[] {
  const { ears, quote, acceptance, measure } = one;
  const read = acceptance.some(({ method }) => method === "proof" || method === "inspection");
  return [
    `must: ${[ears, ...acceptance.map(({ expected }) => expected)].join(" ")}`,
    `quote: ${quote}`,
    ...(last && read ? ["check: read"] : []),
    ...(last && measure ? [`measure: ${measure.metric} ${measure.op} ${measure.value}`] : []),
  ].map(withoutFences);
}

function unitsText(nodes: readonly Node[], more: (node: Node) => readonly string[]): string {
  const units = nodes.flatMap((node) => {
    const targets = (kind: string) => node.steps.flatMap((s) => (s.kind === kind ? s.target : []));
    const files = targets("code").map((t) =>
      t.kind === "symbol" ? `${t.path}#${t.symbol}` : t.path,
    );
    const tests = targets("test").map(({ path }) => path);
    const after = nodes.flatMap(({ id }, i) => (node.needs.includes(id) ? i + 1 : []));
    return [
      `${node.part === undefined ? "unit" : "part"}: ${node.title}`,
      `does: ${doesOf(node)}`,
      `files: ${[...new Set(files)].join(", ")}`,
      `tests: ${[...new Set(tests)].join(", ")}`,
      `after: ${after.join(" ")}`,
      ...more(node),
    ];
  });
  return ["kind: change", ...units].join("\n");
}

/** Each node after those that it needs; nodes in a cycle stay as they are. */
function inDependencyOrder(nodes: readonly Node[]): readonly Node[] {
  const next = nodes.find(({ needs }) => !nodes.some(({ id }) => needs.includes(id)));
  return next ? [next, ...inDependencyOrder(nodes.filter((one) => one !== next))] : nodes;
}
