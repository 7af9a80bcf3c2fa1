// Measures how many mutants of its function a contract kills.
import type { Contract } from "../model/contract.ts";
import { contractJob, defaultSeed, placeOf, readResult } from "../model/job.ts";
import { mutantsFor, strengthOf } from "../model/mutants.ts";
import type { Strength } from "../model/result.ts";
import { resultText } from "../model/contract-text.ts";
import type { Syntax } from "../../../core/patch/syntax.ts";
import { textAt, type Tree } from "../../../core/tree.ts";
import { ran, type RunSandbox } from "../../../engine/verification/sandbox.ts";
import { stopped } from "../engine.ts";

/**
 * One job runs the contract on the tree and, if it holds there, on at most 24 mutants. Those that
 * do not fit into the time limit are left out. Throws OutsideError where the sandbox cannot run it.
 */
export async function measureStrength(
  sandbox: Pick<RunSandbox, "command">,
  syntax: Syntax,
  tree: Tree,
  contract: Contract,
  seed = defaultSeed,
): Promise<Strength> {
  const place = placeOf(tree, contract);
  if (!place.ok) return { kind: "not measured", because: place.error.because };
  const { runner, path } = place.value;
  const text = textAt(tree, path) ?? "";
  const mutants = mutantsFor(syntax, path, text, contract.name);
  if (!mutants.ok) return { kind: "not measured", because: mutants.error };
  const trials = [
    { contract, path },
    ...mutants.value.map((mutant) => ({ contract, path, mutant })),
  ];
  const outcome = ran(await sandbox.command(contractJob(tree, runner, trials, seed), 1));
  const own = readResult(outcome.output, 0) ?? stopped(outcome);
  if (own.kind !== "holds") {
    const because = `The contract does not hold on the code itself. ${resultText(own)}`;
    return { kind: "not measured", because };
  }
  const results = mutants.value.map((mutant, index) => ({
    mutant,
    result: readResult(outcome.output, index + 1),
  }));
  return strengthOf(path, text, results);
}
