// Provers at work: what agents are told about them, and how they check tries, changes and the base.
import { codePathsOf, type Brief, type Unit } from "../../core/brief/brief.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { Section } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { isProse } from "../../core/red-flags/test-and-protected-paths.ts";
import { many } from "../../core/report/numbers.ts";
import { hasProvers } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { onlyProves } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { parseStoredPath, type Tree } from "../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import type { AgentContext, UnitContext } from "../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../engine/agents/conversation.ts";
import { failTry } from "../../engine/agents/patching.ts";
import { OutsideError } from "../../engine/ports.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { requireRan, type RunSandbox } from "../../engine/verification/sandbox.ts";
import { testVerdict } from "../../engine/verification/suite-run.ts";
import type { Judgement } from "../../engine/verification/verify-winner.ts";
import {
  holdsProofs,
  isReadByProver,
  proverJob,
  proverSecondsOf,
  type Prover,
  type Theorem,
} from "./model/prover.ts";
import { proversOf } from "./model/provers.ts";
import {
  findFrozenChange,
  findNewEscape,
  goalMistakes,
  proofVerdict,
  theoremsNamed,
  withTheoremLines,
  type ProofRefusal,
  type ProverResult,
} from "./model/verdict.ts";
import { isProofUnit, provedBy } from "./run.ts";

const prompts = openPrompts("src/features/proofs/engine.yaml");

/** For those who write and approve briefs. */
export function briefProofSection({ run, tree }: AgentContext): Section {
  if (!hasProvers(run.started)) return ["proofs", ""];
  const unfinished = proversOf(run.started.config).flatMap((prover) =>
    prover
      .theorems(tree)
      .filter(({ body }) => body.trim() === "" || prover.escapes(body).length > 0)
      .map(({ path, name }) => `${path}#${name.slice(name.lastIndexOf(".") + 1)}`),
  );
  const list =
    unfinished.length > 0 ? `\nUnfinished: ${clipText(unfinished.join(", "), 2000)}` : "";
  const untested = onlyProves(run) ? ` ${prompts("briefWithoutTests")}` : "";
  return ["proofs", prompts("brief") + untested + list];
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
  { run, tree }: Pick<AgentContext, "run" | "tree">,
): readonly string[] {
  if (brief.kind !== "change" || !hasProvers(run.started)) return [];
  const provers = proversOf(run.started.config);
  const mayWrite = (text: string): boolean => {
    const path = parseStoredPath(text);
    if (holdsProofs(provers, text)) return path !== null && tree.has(path);
    return !provers.some((one) => isReadByProver(one, text)) && (!onlyProves(run) || isProse(text));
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
export function refsWithTheorems(
  refs: Pick<Unit, "files" | "context">,
  { run, tree }: AgentContext,
) {
  const located = (list: readonly string[]) =>
    withTheoremLines(proversOf(run.started.config), tree, list);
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

/** For the authors of a unit of proofs, whom the notes on builds and tests would mislead. */
export const withProverChecks = ([name, usual]: Section, { run, unit }: UnitContext): Section => [
  name,
  isProofUnit(run.started, unit) ? prompts("checks") : usual,
];

/** For the agents on a ballot, who cannot check a proof by reading it. */
export const provedSection = ({ run, unit }: UnitContext): Section => [
  "proofs",
  isProofUnit(run.started, unit) ? prompts("ballot") : "",
];

/** Runs the provers on an answer that passed so far. Throws OutsideError if they cannot judge. */
export async function tryProofs(
  tried: CheckedAnswer,
  context: UnitContext,
): Promise<CheckedAnswer> {
  const { run, tree: base, unit, sandbox } = context;
  const { answer } = tried;
  if (answer.kind !== "code" || sandbox === null || !hasProvers(run.started)) return tried;
  const change = { base, tree: treeAfterEdits(base, answer.edits), refs: unit.files };
  const result = await checkProofs(run, change, sandbox);
  if (result.kind === "inconclusive") {
    sandbox.forget();
    throw new OutsideError(`proofs are inconclusive: ${result.because}`, { outcome: "none" });
  }
  if (result.kind !== "passed") {
    const { because, log = "", flag = "check" } = result;
    // Answers that fail in different ways must not end the election as one common cause.
    const error = log.slice(Math.max(0, log.lastIndexOf("Error"))).replace(/\s+/gu, " ");
    const cause = clipText(error === "" ? because : `${because}: ${error}`, 300);
    const out = { ...spoilSample(flag, cause), draft: answer.diff };
    return failTry(out, `${because}\n${log.slice(-4000)}`.trim());
  }
  const provers = proversOf(run.started.config);
  const proves = result.checked.flatMap(({ proved }) => proved.map(({ name }) => name));
  const isAllProof = answer.edits.every(({ path }) => holdsProofs(provers, path) || isProse(path));
  return isAllProof && proves.length > 0 ? { ...tried, answer: { ...answer, proves } } : tried;
}

// Runs the provers on a base and on a change of it. No exit code counts, only their reports.

type Execute = (job: SandboxJob) => Promise<SandboxOutcome>;

interface ProofChange {
  readonly base: Tree;
  readonly tree: Tree;
  /** The unit's `files`, which may name theorems to prove. */
  readonly refs: readonly string[];
}

/** The report, or which limit stopped the prover. Throws OutsideError if the job cannot run. */
async function reportOn(prover: Prover, tree: Tree, asked: readonly Theorem[], execute: Execute) {
  const outcome = requireRan(await execute(proverJob(prover, tree, asked)));
  if (outcome.kind === "finished") return prover.read(outcome.output, asked);
  return outcome.which === "wall"
    ? `the job took longer than provers.${prover.name}.seconds (${proverSecondsOf(prover)})`
    : `${prover.name} was stopped at the sandbox's ${outcome.which} limit`;
}

/** Refuses a change by its text. Agents' answers were checked for this, manual commits not. */
function textRefusal(
  run: Run,
  provers: readonly Prover[],
  { base, tree }: ProofChange,
): string | null {
  for (const { path } of changesBetween(base, tree)) {
    const [problem] = provers.flatMap(
      (one) =>
        findNewEscape(one, base, tree, path) ?? findFrozenChange(one, base, tree, path) ?? [],
    );
    if (problem) return `only proofs may change, but in ${path}, ${problem}`;
    if (onlyProves(run) && !holdsProofs(provers, path) && !isProse(path))
      return `${path} holds no proofs, and there is no test command to verify it`;
  }
  return null;
}

/** What the run has proved so far must stay proved. Throws OutsideError without a sandbox. */
async function checkProofs(
  run: Run,
  change: ProofChange,
  sandbox: RunSandbox,
): Promise<ProofRefusal | { readonly kind: "passed"; readonly checked: readonly ProverResult[] }> {
  const { base, tree, refs } = change;
  const provers = proversOf(run.started.config);
  const because = textRefusal(run, provers, change);
  if (because !== null) return { kind: "failed", because };
  const execute: Execute = (job) => sandbox.prove(job);
  const checked: ProverResult[] = [];
  for (const prover of provers) {
    const theorems = prover.theorems(base);
    const before = await reportOn(prover, base, theorems, execute);
    if (typeof before === "string")
      return { kind: "inconclusive", because: `on the base, ${before}` };
    const report = await reportOn(prover, tree, theorems, execute);
    if (typeof report === "string") return { kind: "failed", because: report };
    const named = refs.flatMap((ref) => theoremsNamed(theorems, ref)).map(({ name }) => name);
    const after = { theorems: prover.theorems(tree), report };
    const goals = [...named, ...provedBy(run)];
    const verdict = proofVerdict(prover, { theorems, report: before }, after, goals);
    if (verdict.kind !== "passed") return verdict;
    const { kind: _passed, ...facts } = verdict;
    checked.push(facts);
  }
  return { kind: "passed", checked };
}

/** Proofs first, then the tests if there are any. A pass without `provers` has no report. */
export async function judgeWithProofs(
  run: Run,
  change: ProofChange,
  sandbox: RunSandbox,
  judgeTests: () => Promise<Judgement>,
): Promise<Judgement> {
  if (!hasProvers(run.started)) return judgeTests();
  const result = await checkProofs(run, change, sandbox);
  if (result.kind !== "passed")
    return testVerdict(
      result.kind,
      `${result.because}\n${result.log?.slice(-1200) ?? ""}`.trim(),
      0,
    );
  const judged = onlyProves(run) ? testVerdict("passed", "proofs checked", 0) : await judgeTests();
  return { ...judged, provers: result.checked };
}

/**
 * Tries each prover and its canary on the base.
 * @returns a line for each that works, and why the first other one does not.
 */
export async function inspectProvers(provers: readonly Prover[], tree: Tree, execute: Execute) {
  const lines: string[] = [];
  const refused = ({ name }: Prover, why: string) => ({
    lines,
    because: `the prover ${name} cannot verify changes: ${clipText(why, 900)}`,
  });
  for (const prover of provers) {
    const { canary } = prover.settings;
    if (![...tree.keys()].some((path) => prover.isSource(path)))
      return refused(prover, `no committed file matches provers.${prover.name}.files`);
    const path = canary === undefined ? null : parseStoredPath(canary);
    if (path !== null && !tree.has(path)) return refused(prover, `${path} is not committed`);
    const theorems = prover.theorems(tree);
    const report = await reportOn(prover, tree, theorems, execute);
    if (typeof report === "string") return refused(prover, report);
    const verdict = proofVerdict(prover, { theorems, report }, { theorems, report }, []);
    if (verdict.kind !== "passed")
      return refused(prover, [verdict.because, verdict.log?.slice(-700) ?? []].flat().join(": "));
    const { tool, kept, open, openCount } = verdict;
    const rest =
      openCount > 0 ? `, ${openCount} not proved (${clipText(open.join(", "), 200)})` : "";
    lines.push(`prover: ${tool} rejects the canary; ${many(kept, "theorem")} proved${rest}`);
  }
  return { lines, because: null };
}
