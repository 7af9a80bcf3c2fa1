// A book of format 1 in today's terms: plans become briefs, and the steps of a unit one patch.
import type { Answer, Book, Entry, UnitEntry } from "./book.ts";
import { entryOf, type Problem, type Report } from "./resolve.ts";
import { briefsOf, doesOf, innerBriefsOf, placeOf } from "./briefs.ts";
import { nodesIn, type Node, type Written1 } from "./format1-format.ts";

interface Step {
  readonly place: string;
  readonly unit: string | undefined;
  readonly entry: Entry;
}

/** The book, which is of no use if any mistake was reported. */
export function migrate(written: Written1, report: Report): Book {
  const { odds, choice } = written;
  const json = (entry: NonNullable<Written1["plan"]>, ...at: Problem["at"]): Entry =>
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

const plansIn = (entry: Entry | undefined): readonly (readonly Node[])[] =>
  entry ? [...entry.right, ...entry.wrong].map(({ text }) => nodesIn(text)) : [];

/** The units of the first right plan, with every part replaced by its own. */
const leavesOf = (plan: Entry | undefined, parts: ReadonlyMap<string, Entry>): readonly Node[] =>
  (plansIn(plan)[0] ?? []).flatMap((node) => {
    if (node.part === undefined) return [node];
    const others = new Map([...parts].filter(([title]) => title !== node.title));
    return leavesOf(parts.get(node.title), others);
  });

function unitOf(
  node: Node,
  ids: readonly string[],
  steps: readonly Step[],
  replans: ReadonlyMap<string, Entry>,
): UnitEntry {
  const own = node.steps.map(({ kind, target }) => {
    const here = steps.filter(({ place }) => place === placeOf(target));
    const [step] = [...ids, undefined].flatMap((id) => here.filter(({ unit }) => unit === id));
    return { kind, target, entry: step?.entry };
  });
  const entries = (of: string): readonly Entry[] =>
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

const stepsOf = (written: Written1, report: Report): readonly Step[] =>
  written.steps.map((step, i) => {
    const { place, unit } = step;
    if (written.steps.findIndex((one) => one.place === place && one.unit === unit) < i) {
      const whom = unit === undefined ? "" : ` for unit ${unit}`;
      report(["steps", i, "place"], `"${place}"${whom} is answered twice; keep one entry`);
    }
    const entry = entryOf(step, written.odds, ["steps", i], report, "text");
    const side = (name: "right" | "wrong") =>
      entry[name].map((answer, j): Answer => {
        const statements = step[name][j]?.imports ?? step.imports;
        const imports = (["remove", "add"] as const).flatMap((op) =>
          statements[op].map((statement) => ({ op, statement })),
        );
        return { ...answer, imports };
      });
    return { place, unit, entry: { ...entry, right: side("right"), wrong: side("wrong") } };
  });
