// The verdict on a change, from a prover's reports on the base and on the change.
import { isSameName, type Prover, type Report, type Theorem } from "./prover.ts";

export interface Proved {
  readonly name: string;
  readonly path: string;
  readonly statement: string;
  /** Allowed axioms that it rests on. */
  readonly axioms: readonly string[];
}

/** What one prover has shown of a change. The journal keeps it. */
export interface Checked {
  readonly prover: string;
  readonly tool: string;
  /** Theorems that were not proved on the base, or have another proof now. */
  readonly proved: readonly Proved[];
  /** How many others are proved, as on the base. */
  readonly kept: number;
  /** The first theorems that are not proved, and how many there are. */
  readonly open: readonly string[];
  readonly openCount: number;
}

export interface Refused {
  readonly kind: "failed" | "inconclusive";
  readonly because: string;
  /** The prover's errors. */
  readonly log?: string;
  /** The red flag that it amounts to. */
  readonly flag?: "proof-frozen" | "proof-escape";
}

interface Side {
  readonly theorems: readonly Theorem[];
  readonly report: Report;
}

const openMax = 20;

/** What a theorem rests on that the settings do not allow; null if it was not accepted at all. */
function gapsOf({ settings }: Prover, { accepted }: Report, name: string) {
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
): Refused | ({ readonly kind: "passed" } & Checked) {
  const { tool, log } = report;
  const doubt = report.doubt ?? base.report.doubt;
  if (doubt !== null) return { kind: "inconclusive", because: doubt };
  if (report.errors !== null) return { kind: "failed", because: `${tool} rejects the files`, log };
  const [redefined] =
    [...(base.report.defined ?? [])].find(([name, was]) => report.defined?.get(name) !== was) ?? [];
  if (redefined !== undefined && base.report.errors === null)
    return changed(`the definition of ${redefined}`);
  const bodies = new Map(theorems.map(({ name, body }) => [name, body]));
  const frozen = new Map(base.theorems.map((one) => [one.name, one]));
  const [proved, open]: [Proved[], string[]] = [[], []];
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
      return unproved(name, gaps ?? [], log);
    const meant = base.report.accepted.get(name)?.meaning;
    // Closing a section adds those of its hypotheses to a statement that the proof uses.
    if (meant !== undefined && !theorem?.inSection && now?.meaning !== meant)
      return changed(`the statement of ${name}`);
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

function changed(what: string): Refused {
  const because = `${what} means something else than on the base`;
  return { kind: "failed", because, flag: "proof-frozen" };
}

function unproved(name: string, gaps: readonly string[], log: string): Refused {
  if (gaps.length === 0 || gaps.some((gap) => isSameName(gap, name)))
    return { kind: "failed", because: `${name} is not proved`, log };
  const because = `${name} rests on unproved theorems or unlisted axioms: ${gaps.join(", ")}`;
  return { kind: "failed", because, flag: "proof-escape" };
}
