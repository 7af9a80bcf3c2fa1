// Contracts in a verification: code passes only if each of them ran and held.
import { resultText } from "../model/contract-text.ts";
import { applyEdits } from "../../../core/patch/apply.ts";
import { contractKey, contractsOf, type Contracted } from "../run/binding.ts";
import type { ContractsChecked } from "../model/event.ts";
import { caughtIn } from "../run/record.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import { failuresIn, tryTests } from "../../../engine/agents/suites.ts";
import { checkContracts, isOutage } from "../engine.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { said, type Judged } from "../../../engine/verification/judge.ts";
import type { RunSandbox } from "../../../engine/verification/sandbox.ts";

type Context = Pick<ActionContext, "run" | "sandbox" | "agents">;

/** Refused answers of one unit on which its new tests are run; each takes a job. */
const retestedMax = 6;

/** Counter-examples come first in `broken`. Throws OutsideError if sandbox or registry fail. */
export async function checkAll(sandbox: RunSandbox, tree: Tree, all: readonly Contracted[]) {
  const results = await checkContracts(
    sandbox,
    tree,
    all.map(({ contract }) => contract),
  );
  const outage = results.find(isOutage);
  if (outage) {
    sandbox.forget();
    throw new OutsideError(outage.because, { outcome: "none" });
  }
  const pairs = all.flatMap((of, i) => results.slice(i, i + 1).map((result) => ({ of, result })));
  const broken = pairs.flatMap(({ of, result }) => (result.kind === "holds" ? [] : { of, result }));
  return {
    held: pairs.flatMap(({ of, result }) => (result.kind === "holds" ? { of, result } : [])),
    broken: broken.toSorted((a, b) => a.result.kind.localeCompare(b.result.kind)),
  };
}

/** The verdict of the tests, or a failure if they passed and a contract does not hold. */
export async function withContracts(
  judged: Judged,
  sandbox: RunSandbox,
  tree: Tree,
  all: readonly Contracted[],
): Promise<Judged> {
  if (judged.verdict !== "passed" || all.length === 0) return judged;
  const { held, broken } = await checkAll(sandbox, tree, all);
  const lines = broken.map(({ of, result }) => `the contract of ${of.id}: ${resultText(result)}`);
  if (lines.length > 0) return said("failed", lines.join("\n"), judged.tests);
  const results = held.map(({ of, result }) => ({ contract: contractKey(of), result }));
  return { ...judged, contracts: { held: results, retested: [] } };
}

/** The same for a unit. What only informs people is measured when its code first passes. */
export async function withUnitContracts(
  tested: Judged,
  unit: number,
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  context: Context,
): Promise<Judged> {
  const { run, sandbox, agents } = context;
  const [all, phase] = [contractsOf(run, unit), run.units[unit]?.phase];
  const judged = await withContracts(tested, sandbox, tree, all);
  if (!judged.contracts) return judged;
  const isFirst = phase?.kind === "elected" && phase.proof === null;
  const known = isFirst ? [] : (run.units[unit]?.contracts?.held ?? []);
  const own = all.filter(({ id }) => run.plan.units[unit]?.requirements.includes(id));
  const held = judged.contracts.held.map(async (one) => {
    const isMeasured = known.some(({ contract }) => contract === one.contract);
    const of = isMeasured ? undefined : own.find((mine) => contractKey(mine) === one.contract);
    const strength = of && (await agents.strength?.(sandbox, tree, of.contract));
    return { ...one, ...(strength && { strength }) };
  });
  const contracts = {
    held: await Promise.all(held),
    retested: isFirst ? await retested(unit, base, context) : [],
  };
  return { ...judged, contracts };
}

/** Tries see only the existing tests, so they cannot tell what the new ones would have caught. */
async function retested(
  i: number,
  tree: Tree,
  { run, sandbox }: Context,
): Promise<ContractsChecked["retested"]> {
  const [unit, phase] = [run.plan.units[i], run.units[i]?.phase];
  const tests = phase?.kind === "elected" ? (phase.won?.tests ?? []) : [];
  if (!unit || tests.length === 0) return [];
  const drafts = [...new Map(caughtIn(run, i).map((one) => [one.key, one])).values()]
    .filter(({ edits }) => applyEdits(tree, [...edits, ...tests]).ok)
    .slice(0, retestedMax);
  return await Promise.all(
    drafts.map(async ({ key, edits }) => {
      const tried = await tryTests({ run, tree, sandbox }, unit, edits, tests);
      return { key, passed: failuresIn(tried).length === 0 };
    }),
  );
}
