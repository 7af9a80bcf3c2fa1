// Results by requirement: which units answer for each requirement and what they showed.
import type { Requirement } from "../brief/requirement.ts";
import { reaches } from "../../features/measurements/model.ts";
import { asksPeople, measuringOf, readingsOf } from "../../features/measurements/run/unit.ts";
import { missedOnBranch, readingText } from "../../features/measurements/run/run-branch.ts";
import {
  isAboutReadme,
  measurements,
  runsScripts,
  verifiesWhole,
} from "../../features/whole-program/run/scope.ts";
import type { Proof, UnitState } from "../run/unit/state.ts";
import type { Run } from "../run/state.ts";
import { fit, neutral } from "./markdown.ts";
import { many, winnerOf } from "./numbers.ts";
import { ciHasReported } from "../run/unit/verdict.ts";

interface Row {
  readonly id: string;
  readonly must: boolean;
  readonly units: readonly number[];
  readonly result: string;
  /** Something was shown: what a person sees or a command measured counts as a test does. */
  readonly shown: boolean;
}

/**
 * A line for each requirement: its units with their pull requests, and what came of it; below,
 * whether a must is without a result.
 * @param ids of the requirements that are wanted. @param charsMax for the whole of it, above 500.
 */
export function traceTable(run: Run, ids: readonly string[], charsMax: number): string {
  const wanted = run.requirements.filter((r) => ids.includes(r.id));
  const rows = wanted.map((r) => rowOf(run, r));
  if (rows.length === 0) return "There are no requirements.";
  const lines = rows.map(({ id, must, units, result }) => {
    const kind = must ? "must" : "stays";
    const names = units.map((i) => named(run, i)).join(", ");
    return `| ${neutral(id, 20)} (${kind}) | ${names} | ${neutral(result, 200)} |`;
  });
  const head = ["| requirement | units | result |", "|---|---|---|"];
  const rest = (left: number): string => `| … | ${many(left, "more line")} | |`;
  const table = [...head, ...fit(lines, charsMax - 400, rest)].join("\n");
  return `${table}\n\n${newTests(run, rows)}${coverage(rows)}`;
}

/** Tests belong to units, not to requirements, so they are counted once. */
function newTests({ units }: Run, rows: readonly Row[]): string {
  const states = units.filter((_, i) => rows.some((row) => row.units.includes(i)));
  const proofs = states.flatMap((state) => proofOf(state) ?? []);
  const own = proofs.flatMap((proof) => proof.own).length;
  return proofs.length === 0 ? "" : `New tests: ${own || "none"}. `;
}

function coverage(rows: readonly Row[]): string {
  const open = rows.filter((row) => row.must && !row.shown).map((row) => row.id);
  if (open.length === 0) return "Every required behavior has a result.";
  const names = open.slice(0, 20).map((id) => neutral(id, 20));
  const more = open.length > 20 ? ` and ${open.length - 20} more` : "";
  return `No result yet for: ${names.join(", ")}${more}.`;
}

function named(run: Run, i: number): string {
  const pull = run.units[i]?.pull ?? null;
  const id = neutral(run.plan.units[i]?.id ?? "", 12);
  return pull === null ? id : `${id} (#${pull})`;
}

function rowOf(run: Run, r: Requirement): Row {
  const units = run.plan.units.flatMap((u, i) => (u.requirements.includes(r.id) ? [i] : []));
  const states = units.flatMap((i) => run.units[i] ?? []).filter(({ skipped }) => !skipped);
  const read = r.read || (r.kind === "must" && states.some((state) => winnerOf(state)?.read));
  const result = read || r.measure ? otherwise(run, r, states) : tested(run, states);
  return { id: r.id, must: r.kind === "must", units, ...result };
}

type Result = Pick<Row, "result" | "shown">;

function tested(run: Run, states: readonly UnitState[]): Result {
  const proofs = states.flatMap((state) => proofOf(state) ?? []);
  if (proofs.length > 0 && proofs.length === states.length) {
    const onlyProofs = proofs.every(({ tests, own, provers }) =>
      provers?.some(({ proved }) => tests === 0 || (proved.length > 0 && own.length === 0)),
    );
    return { result: onlyProofs ? "see what was proved" : "tests passed", shown: true };
  }
  if (states.length === 0 || !states.every(isMerged)) return { result: "not yet", shown: false };
  return { result: ciHasReported(run) ? "CI was green" : "merged", shown: true };
}

const proofOf = ({ phase }: UnitState): Proof | null =>
  phase.kind === "elected" || phase.kind === "merged" ? phase.proof : null;

const isMerged = ({ phase }: UnitState): boolean => phase.kind === "merged";

/** By a command of the settings, or by a person. */
function otherwise(run: Run, r: Requirement, states: readonly UnitState[]): Result {
  const merged = states.length > 0 && states.every(isMerged);
  const { measure } = r;
  const scripted = verifiesWhole(run) && measurements(run).find(({ id }) => id === r.id);
  if (scripted) return { result: scripted.text, shown: scripted.holds };
  if (verifiesWhole(run) && runsScripts(run) && isAboutReadme(r)) {
    return { result: merged ? "its examples ran" : "not yet", shown: merged };
  }
  if (measure === null || measuringOf(run, r) === null) {
    if (run.single || !asksPeople(run)) return { result: "check during review", shown: true };
    return { result: merged ? accepted : "awaiting review", shown: merged };
  }
  const bar = `${measure.metric} ${measure.op} ${measure.value}`;
  const onBranch = run.branchMeasured?.found.find((one) => one.requirement === r.id);
  const reading =
    onBranch ?? states.flatMap(readingsOf).findLast((one) => one.requirement === r.id);
  if (!reading) return { result: `${bar}: not measured yet`, shown: false };
  const { value } = reading;
  const holds = value !== null && reaches(value, measure);
  const words = `${bar}: ${readingText(reading)}${onBranch ? " on the run branch" : ""}`;
  if (holds) return { result: words, shown: true };
  const passedBy = run.branchMeasured?.passedBy ?? null;
  if (passedBy !== null) return { result: `${words}, ${passedBy} accepted it`, shown: true };
  const missed = !merged || missedOnBranch(run).some((line) => line.startsWith(`${r.id} `));
  return { result: `${words}, ${missed ? "missed" : accepted}`, shown: !missed };
}

const accepted = "accepted by a person when its unit was merged";
