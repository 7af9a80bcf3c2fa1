// Runs the provers on a base and on a change of it. No exit code counts, only their reports.
import { clipped } from "../../../core/text/clip.ts";
import { newEscape, unfrozen } from "../model/change.ts";
import { theoremsNamed } from "../model/goals.ts";
import { proverJob, secondsOf, type Prover, type Theorem } from "../model/prover.ts";
import { holdsProofs, proversOf } from "../model/provers.ts";
import { proofVerdict, type Checked, type Refused } from "../model/verdict.ts";
import { isProse } from "../../../core/red-flags/paths.ts";
import { many } from "../../../core/report/numbers.ts";
import { hasProvers, onlyProves, provedBy } from "../run.ts";
import type { Run } from "../../../core/run/state.ts";
import { parseStoredPath, type Tree } from "../../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { changesBetween } from "../../../engine/tree/trees.ts";
import { said, type Judged } from "../../../engine/verification/judge.ts";
import { ran, type RunSandbox } from "../../../engine/verification/sandbox.ts";

type Execute = (job: SandboxJob) => Promise<SandboxOutcome>;

interface Change {
  readonly base: Tree;
  readonly tree: Tree;
  /** The unit's `files`, which may name theorems to prove. */
  readonly refs: readonly string[];
}

/** The report, or which limit stopped the prover. Throws OutsideError if the job cannot run. */
async function reportOn(prover: Prover, tree: Tree, asked: readonly Theorem[], execute: Execute) {
  const outcome = ran(await execute(proverJob(prover, tree, asked)));
  if (outcome.kind === "finished") return prover.read(outcome.output, asked);
  return outcome.which === "wall"
    ? `the job took longer than provers.${prover.name}.seconds (${secondsOf(prover)})`
    : `${prover.name} was stopped at the sandbox's ${outcome.which} limit`;
}

/** What the text alone shows. Agents' answers were checked for it, people's commits not. */
function textRefusal(run: Run, provers: readonly Prover[], { base, tree }: Change): string | null {
  for (const { path } of changesBetween(base, tree)) {
    const [problem] = provers.flatMap(
      (one) => newEscape(one, base, tree, path) ?? unfrozen(one, base, tree, path) ?? [],
    );
    if (problem) return `only proofs may change, but in ${path}, ${problem}`;
    if (onlyProves(run) && !holdsProofs(provers, path) && !isProse(path))
      return `${path} holds no proofs, and there is no test command to verify it`;
  }
  return null;
}

/** What the run has proved so far must stay proved. Throws OutsideError without a sandbox. */
export async function checkProofs(
  run: Run,
  change: Change,
  sandbox: RunSandbox,
): Promise<Refused | { readonly kind: "passed"; readonly checked: readonly Checked[] }> {
  const { base, tree, refs } = change;
  const provers = proversOf(run.started.config);
  const because = textRefusal(run, provers, change);
  if (because !== null) return { kind: "failed", because };
  const execute: Execute = (job) => sandbox.prove(job);
  const checked: Checked[] = [];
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
  change: Change,
  sandbox: RunSandbox,
  judgeTests: () => Promise<Judged>,
): Promise<Judged> {
  if (!hasProvers(run.started)) return judgeTests();
  const result = await checkProofs(run, change, sandbox);
  if (result.kind !== "passed")
    return said(result.kind, `${result.because}\n${result.log?.slice(-1200) ?? ""}`.trim(), 0);
  const judged = onlyProves(run) ? said("passed", "proofs checked", 0) : await judgeTests();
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
    because: `the prover ${name} cannot verify changes: ${clipped(why, 900)}`,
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
      openCount > 0 ? `, ${openCount} not proved (${clipped(open.join(", "), 200)})` : "";
    lines.push(`prover: ${tool} rejects the canary; ${many(kept, "theorem")} proved${rest}`);
  }
  return { lines, because: null };
}
