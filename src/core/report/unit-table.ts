// The units of a run as a markdown table and as a Mermaid graph; both stay within a size.
import { finalStandingOf } from "../pull-request/record.ts";
import {
  hasBecomeReady,
  isAmendment,
  isFinalClosed,
  isFinalMerged,
  isSingle,
} from "../pull-request/state.ts";
import type { Run } from "../run/state.ts";
import { parkedBehind } from "../assembly-line/waiting.ts";
import { winnerOf, type UnitState } from "../run/unit/state.ts";
import { ciHasReported } from "../run/unit/terms.ts";
import { fitLines, neutral } from "./markdown.ts";
import { many, scoreText } from "./numbers.ts";
import { delayOf } from "./waits.ts";

const graphUnitsMax = 80;
const graphEdgesMax = 200;

export interface RankedUnit {
  /** Index into the plan's units. */
  readonly unit: number;
  readonly risk: string;
}

/** The units for a reviewer, with a heading. */
export const reviewTable = (run: Run, order: readonly RankedUnit[] | null): string =>
  `**Units**${order ? ", highest risk first" : ""}\n\n${unitTable(run, 14_000, order)}`;

/** @param charsMax the most characters that the table may take. */
export function unitTable(
  run: Run,
  charsMax: number,
  order: readonly RankedUnit[] | null = null,
): string {
  const states = run.units;
  const rows = run.plan.units.map((unit, i) => {
    const state = states[i];
    const won = winnerOf(state);
    const needs = unit.needs.slice(0, 8).map((id) => neutral(id, 12));
    const more = unit.needs.length > 8 ? ` +${unit.needs.length - 8}` : "";
    const pull = state?.pull ? `#${state.pull}` : "";
    const cells = [
      neutral(unit.id, 12),
      neutral(unit.title, 80),
      needs.join(", ") + more,
      stageText(run, i),
      won ? scoreText(won) : "",
      evidenceText(run, state),
      pull,
    ];
    return `| ${cells.join(" | ")} |`;
  });
  const head = [
    `| unit | title | needs | state | votes | CI | PR |${order ? " risk |" : ""}`,
    `|---|---|---|---|---|---|---|${order ? "---|" : ""}`,
  ];
  const rest = (left: number): string => `| … | ${many(left, "more unit")} | | | | | |`;
  // A comment that led to no change was never a part of the plan.
  const listed = rows.filter((_, i) => !states[i]?.skipped || !isAmendment(run, i));
  const shown = order?.map(({ unit, risk }) => `${rows[unit]} ${risk} |`) ?? listed;
  return [...head, ...fitLines(shown, charsMax - 200, rest)].join("\n");
}

/** Whether the only pull request has a later commit, which has not passed yet. */
const isCheckedAgain = (run: Run): boolean =>
  isSingle(run) &&
  run.phase.kind === "review" &&
  ["waiting", "unapproved", "failed"].includes(finalStandingOf(run));

const mayBeMergedNow = (run: Run): boolean =>
  run.phase.kind === "review" && finalStandingOf(run) === "passed";

/** What CI, or the sandbox where CI does not gate units, said about the unit's head. */
function evidenceText(run: Run, state: UnitState | undefined): string {
  const phase = state?.phase;
  if (state?.skipped) return "";
  if (phase?.kind === "merged" && isCheckedAgain(run)) return "";
  if (phase?.kind === "merged") return ciHasReported(run) ? "green" : "sandbox";
  if (phase?.kind !== "elected") return "";
  if (!ciHasReported(run)) return phase.verifiedOnto === null ? "" : "sandbox";
  return phase.status?.ci ?? "";
}

const colours = [
  "classDef waiting fill:lightgray,color:black",
  "classDef voting fill:lightblue,color:black",
  "classDef elected fill:khaki,color:black",
  "classDef merged fill:palegreen,color:black",
  "classDef blocked fill:lightsalmon,color:black",
];

/** The DAG, coloured by state, or one sentence when it is too large to read as a picture. */
export function unitGraph(run: Run): string {
  const { units } = run.plan;
  const edges = units.reduce((sum, unit) => sum + unit.needs.length, 0);
  if (units.length > graphUnitsMax || edges > graphEdgesMax) {
    return `A graph of ${many(units.length, "unit")} and ${edges} edges is too large to draw.`;
  }
  const states = run.units;
  const look = (i: number): string => {
    const kind = states[i]?.phase.kind ?? "waiting";
    return kind === "child" || kind === "briefing" ? "voting" : kind;
  };
  const nodeOf = new Map(units.map((unit, i) => [unit.id, `n${i}`]));
  const nodes = units.map((unit, i) => {
    const label = `${unit.id} ${unit.title}`.replace(/[^\p{L}\p{N} .,_-]+/gu, " ").slice(0, 60);
    return `n${i}["${label.trim()}"]:::${look(i)}`;
  });
  const arrows = units.flatMap((unit, i) =>
    unit.needs.flatMap((id) => {
      const from = nodeOf.get(id);
      return from === undefined ? [] : [`${from} --> n${i}`];
    }),
  );
  return ["```mermaid", "graph LR", ...nodes, ...arrows, ...colours, "```"].join("\n");
}

/** Where a unit stands, in one or two words for a table. */
export function stageText(run: Run, i: number): string {
  const phase = run.units[i]?.phase;
  const delay = delayOf(run, i);
  if (delay) return delay.stage;
  if (phase?.kind !== "elected" && parkedBehind(run, i) !== null) return "waiting";
  switch (phase?.kind) {
    case "blocked":
      return phase.question ? "has a question" : "blocked";
    case "briefing":
      return "new plan";
    case "merged":
      if (run.units[i]?.skipped) return "skipped";
      if (isFinalMerged(run)) return "merged";
      if (!isSingle(run) || phase.commit !== phase.head) return "merged";
      if (run.started.parent) return "verified";
      if (isFinalClosed(run)) return "closed";
      return hasBecomeReady(run) && !mayBeMergedNow(run) ? "pull request" : "ready to merge";
    case "child": {
      const child = run.units[i]?.child ?? null;
      if (child === null) return "child run";
      const { merged = 0, units = 0, standing = "working" } = child.view ?? {};
      const so = units > 0 ? `, ${merged} of ${units} merged` : "";
      return `child run in #${child.issue}${so}${standing === "waiting" ? ", waiting" : ""}`;
    }
    case "elected":
      if (run.units[i]?.deferred?.queued) return "in the merge queue";
      return phase.push === null ? "elected" : "pull request";
    case "voting":
      return "in progress";
    default:
      return phase?.kind ?? "";
  }
}
