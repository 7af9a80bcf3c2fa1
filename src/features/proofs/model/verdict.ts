// The verdict on a change: from a prover's reports on the base and on the change, from the text of
// its files, and from the theorems that the unit has to prove.
import type { ProofRules } from "../../../core/red-flags/flag.ts";
import { parseStoredPath, textAt, type Path, type Tree } from "../../../core/tree.ts";
import {
  holdsProofs,
  isReadByProver,
  isSameName,
  wordsIn,
  type Prover,
  type ProverReport,
  type Theorem,
} from "./prover.ts";

export interface ProvedTheorem {
  readonly name: string;
  readonly path: string;
  readonly statement: string;
  /** Allowed axioms that it rests on. */
  readonly axioms: readonly string[];
}

/** What one prover has shown of a change. The journal keeps it. */
export interface ProverResult {
  readonly prover: string;
  readonly tool: string;
  /** Theorems that were not proved on the base, or have another proof now. */
  readonly proved: readonly ProvedTheorem[];
  /** How many others are proved, as on the base. */
  readonly kept: number;
  /** The first theorems that are not proved, and how many there are. */
  readonly open: readonly string[];
  readonly openCount: number;
}

export interface ProofRefusal {
  readonly kind: "failed" | "inconclusive";
  readonly because: string;
  /** The prover's errors. */
  readonly log?: string;
  /** The red flag that it amounts to. */
  readonly flag?: "proof-frozen" | "proof-escape";
}

interface Side {
  readonly theorems: readonly Theorem[];
  readonly report: ProverReport;
}

const openMax = 20;

/** What a theorem rests on that the settings do not allow; null if it was not accepted at all. */
function gapsOf({ settings }: Prover, { accepted }: ProverReport, name: string) {
  const isAllowed = (axiom: string): boolean =>
    !isSameName(axiom, name) && (settings.axioms ?? []).some((one) => isSameName(one, axiom));
  return accepted.get(name)?.assumes.filter((axiom) => !isAllowed(axiom)) ?? null;
}

/**
 * A goal, and a theorem whose proof changed, must be proved. No other theorem may be worse off.
 * Lemmas that the change adds are not frozen, so nothing is said about them.
 * @param goals full names.
 */
export function proofVerdict(
  prover: Prover,
  base: Side,
  { theorems, report }: Side,
  goals: readonly string[],
): ProofRefusal | ({ readonly kind: "passed" } & ProverResult) {
  const { tool, log } = report;
  const doubt = report.doubt ?? base.report.doubt;
  if (doubt !== null) return { kind: "inconclusive", because: doubt };
  if (report.errors !== null) return { kind: "failed", because: `${tool} rejects the files`, log };
  const [redefined] =
    [...(base.report.defined ?? [])].find(([name, was]) => report.defined?.get(name) !== was) ?? [];
  if (redefined !== undefined && base.report.errors === null)
    return changedMeaningRefusal(`the definition of ${redefined}`);
  const bodies = new Map(theorems.map(({ name, body }) => [name, body]));
  const frozen = new Map(base.theorems.map((one) => [one.name, one]));
  const [proved, open]: [ProvedTheorem[], string[]] = [[], []];
  const names = new Set([...frozen.keys(), ...base.report.accepted.keys()]);
  for (const name of names) {
    const [theorem, now] = [frozen.get(name), report.accepted.get(name)];
    const [had, has] = [gapsOf(prover, base.report, name), gapsOf(prover, report, name)];
    const isRewritten = theorem !== undefined && bodies.get(name) !== theorem.body;
    // A rewritten proof may keep the gaps that it had, unless it was the gap itself.
    const isGoal = goals.includes(name);
    const excused = (had ?? []).filter((gap) => !isGoal && !(isRewritten && isSameName(gap, name)));
    const gaps = has?.filter((gap) => !excused.includes(gap));
    if ((isGoal || isRewritten || had !== null) && gaps?.length !== 0)
      return unprovedRefusal(name, gaps ?? [], log);
    const meant = base.report.accepted.get(name)?.meaning;
    // Closing a section adds those of its hypotheses to a statement that the proof uses.
    if (meant !== undefined && !theorem?.inSection && now?.meaning !== meant)
      return changedMeaningRefusal(`the statement of ${name}`);
    if (!now || has?.length !== 0) open.push(name);
    else if (isRewritten || (base.report.errors === null && had?.length !== 0)) {
      const statement = theorem?.inSection ? now.meaning : (theorem?.statement ?? "");
      proved.push({ name, path: theorem?.path ?? "", statement, axioms: now.assumes });
    }
  }
  const counts = { kept: names.size - proved.length - open.length, openCount: open.length };
  const facts = { prover: prover.name, tool, proved, open: open.slice(0, openMax), ...counts };
  return { kind: "passed", ...facts };
}

function changedMeaningRefusal(what: string): ProofRefusal {
  const because = `${what} means something else than on the base`;
  return { kind: "failed", because, flag: "proof-frozen" };
}

function unprovedRefusal(name: string, gaps: readonly string[], log: string): ProofRefusal {
  if (gaps.length === 0 || gaps.some((gap) => isSameName(gap, name)))
    return { kind: "failed", because: `${name} is not proved`, log };
  const because = `${name} rests on unproved theorems or unlisted axioms: ${gaps.join(", ")}`;
  return { kind: "failed", because, flag: "proof-escape" };
}

// What a change does to a prover's files that it may not do, as far as their text shows it.

/** What a changed file changes besides proofs; null if nothing, or if it is not the prover's. */
export function findFrozenChange(
  prover: Prover,
  before: Tree,
  after: Tree,
  path: Path,
): string | null {
  if (!isReadByProver(prover, path)) return null;
  if (prover.isSupport(path)) return "it steers the prover, so it is frozen";
  if (!before.has(path)) return "the prover cannot get new files";
  const text = textAt(after, path);
  if (text === null || textAt(before, path) === null) return "it must stay a text file";
  return prover.unfrozen(before, path, text);
}

/** The first forbidden word that a file has more often than before, in the same theorem. */
export function findNewEscape(
  prover: Prover,
  before: Tree,
  after: Tree,
  path: Path,
): string | null {
  if (!prover.isSource(path)) return null;
  const known = [...prover.escapes(textAt(before, path) ?? "")];
  for (const one of prover.escapes(textAt(after, path) ?? "")) {
    if (!known.includes(one)) return `it uses ${one}`;
    known.splice(known.indexOf(one), 1);
  }
  return null;
}

/** The same two checks for the red flags. */
export const proofRulesOf = (prover: Prover): ProofRules => ({
  newEscape: (...change) => findNewEscape(prover, ...change),
  frozenChange: (...change) => findFrozenChange(prover, ...change),
});

/** The theorems that a unit has to prove: those that its `files` name as `path#theorem`. */
export const goalRefs = (provers: readonly Prover[], refs: readonly string[]): readonly string[] =>
  refs.filter((ref) => ref.includes("#") && holdsProofs(provers, ref.slice(0, ref.indexOf("#"))));

export const theoremsNamed = (theorems: readonly Theorem[], ref: string): readonly Theorem[] =>
  theorems.filter(
    ({ path, name }) => ref.startsWith(`${path}#`) && isSameName(name, ref.slice(path.length + 1)),
  );

/** A sentence for each reference to a prover's file that names no theorem. */
export function goalMistakes(provers: readonly Prover[], tree: Tree, refs: readonly string[]) {
  const theorems = provers.flatMap((prover) => prover.theorems(tree));
  return goalRefs(provers, refs)
    .filter((ref) => theoremsNamed(theorems, ref).length === 0)
    .map((ref) => `${ref} is no theorem whose proof can be written; \`files:\` names only those.`);
}

const [linesBefore, linesAfter] = [120, 60];

/** Replaces each reference to a theorem by the lines around it, since no grammar finds theorems. */
export function withTheoremLines(provers: readonly Prover[], tree: Tree, refs: readonly string[]) {
  const goals = goalRefs(provers, refs);
  return refs.map((ref) => {
    const path = goals.includes(ref) ? parseStoredPath(ref.slice(0, ref.indexOf("#"))) : null;
    if (path === null) return ref;
    const name = wordsIn(ref).at(-1) ?? "";
    const lines = (textAt(tree, path) ?? "").split("\n");
    // Where it is declared, one or two keywords precede it.
    const at = [1, 2].map((n) => lines.findIndex((line) => wordsIn(line)[n] === name));
    const line = at.find((one) => one >= 0);
    if (line === undefined) return path;
    const [from, to] = [Math.max(1, line - linesBefore), Math.min(lines.length, line + linesAfter)];
    return `${path} ${from}-${to}`;
  });
}
