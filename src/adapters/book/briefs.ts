// Requirements and plans of format 1 as briefs. An answer that was unusable stays unusable.
import { usableShare, type Answer, type Entry } from "./book.ts";
import type { Target } from "./format1-symbols.ts";
import { nodesIn, requirementsIn, type Node, type Requirement1 } from "./format1-format.ts";

/** `src/a.ts#f` or `src/a.ts`, as an entry under `steps` names it. */
export function placeOf(target: Target): string {
  if (target.kind === "file") return target.path;
  const ordinal = target.kind === "symbol" && target.ordinal > 0 ? `#${target.ordinal}` : "";
  return `${target.path}#${target.symbol}${ordinal}`;
}

/** What a brief says that the node builds. A code fence would swallow the lines after it. */
export const doesOf = ({ part, steps }: Node): string =>
  unfenced(part ?? steps.map(({ target, task }) => `${placeOf(target)}: ${task}`).join(" "))
    .slice(0, 5000)
    .trim();

const unfenced = (text: string): string => text.replace(/`{3,}/gu, "`");

/** Every pair of requirements and plan is a brief, which is right if both are. */
export function briefsOf(requirements: Entry, plan: Entry): Entry {
  const pairs = weighted(requirements).flatMap((a) =>
    weighted(plan).map((b) => ({
      text: briefOf(requirementsIn(a.text), nodesIn(b.text)),
      weight: a.weight * b.weight,
      right: a.right && b.right,
    })),
  );
  const [right, wrong] = [pairs.filter((one) => one.right), pairs.filter((one) => !one.right)];
  const { odds } = usableShare(plan.odds) < usableShare(requirements.odds) ? plan : requirements;
  const usable = odds.right + odds.wrong;
  const retry = { right: usable * total(right), wrong: usable * total(wrong) };
  return { odds: { ...odds, ...retry }, retry, right, wrong };
}

const total = (answers: readonly Answer[]): number => answers.reduce((n, a) => n + a.weight, 0);

/** All answers, each with its probability as its weight. */
const weighted = (entry: Entry) =>
  (["right", "wrong"] as const).flatMap((side) => {
    const share = entry.odds[side] / (entry.odds.right + entry.odds.wrong || 1);
    return entry[side].map(({ text, weight }) => ({
      text,
      weight: (share * weight) / (total(entry[side]) || 1),
      right: side === "right",
    }));
  });

/**
 * Plans of a part or of a failed unit as briefs. The run numbers requirements anew, so each unit
 * covers all that it is given.
 * @param top the briefs of the whole run.
 */
export function innerBriefsOf(plan: Entry, top: Entry | null): Entry {
  const counts = (top?.right ?? []).map(({ text }) => text.split("\nmust: ").length - 1);
  const ids = Array.from({ length: Math.max(0, ...counts) }, (_, i) => `R${i + 1}`);
  const brief = ({ text, weight }: Answer): Answer => ({
    text: unitsText(ordered(nodesIn(text)), () => [`covers: ${ids.join(" ")}`]),
    weight,
  });
  return { ...plan, right: plan.right.map(brief), wrong: plan.wrong.map(brief) };
}

function briefOf(requirements: readonly Requirement1[], plan: readonly Node[]): string {
  const nodes = ordered(plan);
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
  ].map(unfenced);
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
function ordered(nodes: readonly Node[]): readonly Node[] {
  const next = nodes.find(({ needs }) => !nodes.some(({ id }) => needs.includes(id)));
  return next ? [next, ...ordered(nodes.filter((one) => one !== next))] : nodes;
}
