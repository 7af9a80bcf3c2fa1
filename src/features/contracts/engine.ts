// Runs contracts on a tree in the sandbox.
import type { Contract } from "./model/contract.ts";
import { contractJob, defaultSeed, placeOf, readResult } from "./model/job.ts";
import type { ContractResult, NotRun } from "./model/result.ts";
import type { Tree } from "../../core/tree.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { ran, type RunSandbox } from "../../engine/verification/sandbox.ts";

/**
 * One job for each contract, so each has the whole time limit and is not run twice on a tree.
 * @returns a result for each, in order. Throws OutsideError where the sandbox cannot run a job.
 */
export const checkContracts = (
  sandbox: Pick<RunSandbox, "command">,
  tree: Tree,
  contracts: readonly Contract[],
  seed = defaultSeed,
): Promise<readonly ContractResult[]> =>
  Promise.all(
    contracts.map(async (contract) => {
      const place = placeOf(tree, contract);
      if (!place.ok) return place.error;
      const { runner, path } = place.value;
      const job = contractJob(tree, runner, [{ contract, path }], seed);
      const resultOf = async (time: number) => {
        const outcome = ran(await sandbox.command(job, time));
        const isWhole = outcome.kind === "finished" && outcome.code === 0;
        return (isWhole ? readResult(outcome.output, 0) : null) ?? stopped(outcome);
      };
      const first = await resultOf(1);
      return isOutage(first) ? await resultOf(2) : first;
    }),
  );

/** Whether a result says nothing about the contract or the code, and may differ later. */
export const isOutage = (result: ContractResult): result is NotRun & { cause: "registry" } =>
  result.kind === "not run" && result.cause === "registry";

/** Why a job has no result. */
export function stopped(outcome: Exclude<SandboxOutcome, { kind: "unavailable" }>): NotRun {
  const limits = { wall: "time (`limits.scriptSeconds`)", memory: "memory", output: "output" };
  const last = outcome.output.trim().slice(-400).toWellFormed().replace(/\s+/gu, " ");
  const because =
    outcome.kind === "limit"
      ? `The job exceeded its limit of ${limits[outcome.which]}.`
      : `The job ended with code ${outcome.code} and no result.${last && ` It printed: ${last}`}`;
  return { kind: "not run", cause: "stopped", because };
}
