// What agents are told about provers, and the provers' part of their tries.
import type { Section } from "../../core/prompts/question.ts";
import { spoiled } from "../../core/prompts/reply.ts";
import type { Brief } from "../../core/brief/brief.ts";
import { codePathsOf, type Unit } from "../../core/brief/plan.ts";
import { clipped } from "../../core/text/clip.ts";
import { goalMistakes, withLines } from "./model/goals.ts";
import { reads } from "./model/prover.ts";
import { holdsProofs, proversOf } from "./model/provers.ts";
import { isProse } from "../../core/red-flags/paths.ts";
import { hasProvers, isProofUnit, onlyProves } from "./run.ts";
import type { Run } from "../../core/run/state.ts";
import { parseStoredPath } from "../../core/tree.ts";
import { OutsideError } from "../../engine/ports.ts";
import { checkProofs } from "./engine/proofs.ts";
import type { Checked, Context, UnitContext } from "../../engine/agents/assignment.ts";
import { failed } from "../../engine/agents/patching.ts";
import { edited } from "../../engine/agents/suites.ts";

const forBriefs =
  "Statements and definitions in the prover's files are frozen: only proofs can be written. A " +
  "unit of proofs names each theorem that it proves in `files:` as path#theorem, with the " +
  "unproved theorems that it needs, and has `tests: none`. The prover checks its musts, so they " +
  "need neither `call:` nor `check: read`. If the issue needs another statement or definition, " +
  "write `kind: answer` and say that a maintainer has to commit it first.";

const untested = " There is no test command: only proofs and documentation can change.";

/** For those who write and approve briefs. */
export function briefProofSection({ run, tree }: Context): Section {
  if (!hasProvers(run.started)) return ["proofs", ""];
  const unfinished = proversOf(run.started.config).flatMap((prover) =>
    prover
      .theorems(tree)
      .filter(({ body }) => body.trim() === "" || prover.escapes(body).length > 0)
      .map(({ path, name }) => `${path}#${name.slice(name.lastIndexOf(".") + 1)}`),
  );
  const list = unfinished.length > 0 ? `\nUnfinished: ${clipped(unfinished.join(", "), 2000)}` : "";
  return ["proofs", forBriefs + (onlyProves(run) ? untested : "") + list];
}

/** Takes tests out of the units that can have none. */
export function withProofs(brief: Brief, run: Run): Brief {
  if (brief.kind !== "change" || !hasProvers(run.started)) return brief;
  const units = brief.units.map((unit) =>
    onlyProves(run) || isProofUnit(run.started, unit) ? { ...unit, tests: [], outdated: [] } : unit,
  );
  return { ...brief, units };
}

/** One sentence for each file or theorem of a brief that no agent could write. */
export function proofMistakes(
  brief: Brief,
  { run, tree }: Pick<Context, "run" | "tree">,
): readonly string[] {
  if (brief.kind !== "change" || !hasProvers(run.started)) return [];
  const provers = proversOf(run.started.config);
  const mayWrite = (text: string): boolean => {
    const path = parseStoredPath(text);
    if (holdsProofs(provers, text)) return path !== null && tree.has(path);
    return !provers.some((one) => reads(one, text)) && (!onlyProves(run) || isProse(text));
  };
  const units = brief.units.filter(({ child }) => !child);
  const frozen = units.flatMap(codePathsOf).filter((path) => !mayWrite(path));
  const refs = units.flatMap(({ files }) => files);
  return [
    ...frozen.map((path) => `${path} cannot be changed or created: see "proofs".`),
    ...goalMistakes(provers, tree, refs),
  ];
}

/** References to code in a form that also shows the theorems among them. */
export function shownRefs(refs: Pick<Unit, "files" | "context">, { run, tree }: Context) {
  const located = (list: readonly string[]) => withLines(proversOf(run.started.config), tree, list);
  return { files: located(refs.files), context: located(refs.context) };
}

/** For the authors of a unit that touches a prover's files. */
export function proofSection({ run, unit }: UnitContext): Section {
  const provers = proversOf(run.started.config).filter((prover) =>
    codePathsOf(unit).some((path) => prover.isSource(path)),
  );
  const lines = provers.map(({ rules, settings: { axioms = [] } }) =>
    axioms.length > 0 ? `${rules} Allowed axioms: ${axioms.join(", ")}.` : rules,
  );
  return ["rules for proofs", lines.join("\n")];
}

/** For ballots, who cannot run a proof in their heads. */
export const provedSection = ({ run, unit }: UnitContext): Section => [
  "proofs",
  isProofUnit(run.started, unit)
    ? "The prover has accepted the proofs of every version, and their statements are unchanged. " +
      "Judge only whether a version proves the theorems that are asked for."
    : "",
];

/** Runs the provers on an answer that passed so far. Throws OutsideError if they cannot judge. */
export async function tryProofs(tried: Checked, context: UnitContext): Promise<Checked> {
  const { run, tree: base, unit, sandbox } = context;
  const { answer } = tried;
  if (answer.kind !== "code" || sandbox === null || !hasProvers(run.started)) return tried;
  const change = { base, tree: edited(base, answer.edits), refs: unit.files };
  const result = await checkProofs(run, change, sandbox);
  if (result.kind === "inconclusive") {
    sandbox.forget();
    throw new OutsideError(`proofs are inconclusive: ${result.because}`, { outcome: "none" });
  }
  if (result.kind !== "passed") {
    const { because, log = "", flag = "check" } = result;
    // Answers that fail in different ways must not end the election as one common cause.
    const error = log.slice(Math.max(0, log.lastIndexOf("Error"))).replace(/\s+/gu, " ");
    const cause = clipped(error === "" ? because : `${because}: ${error}`, 300);
    const out = { ...spoiled(flag, cause), draft: answer.diff };
    return failed(out, `${because}\n${log.slice(-4000)}`.trim());
  }
  const provers = proversOf(run.started.config);
  const proves = result.checked.flatMap(({ proved }) => proved.map(({ name }) => name));
  const isAllProof = answer.edits.every(({ path }) => holdsProofs(provers, path) || isProse(path));
  return isAllProof && proves.length > 0 ? { ...tried, answer: { ...answer, proves } } : tried;
}
