// The sandbox job that runs contracts, and its results.
import { z } from "zod";
import { clipped } from "../../../core/text/clip.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Mutant } from "../../../languages/mutants.ts";
import type { PropertyRunner } from "../../../languages/properties.ts";
import { helperNode, withFiles } from "../../../languages/supervisor.ts";
import { supportAt } from "../../../languages/table.ts";
import type { ProbeJob } from "../../../languages/variation.ts";
import { escaped } from "../../../core/comparison/escape.ts";
import { findPath, type Path, textAt, type Tree } from "../../../core/tree.ts";
import { callOf, type Contract } from "./contract.ts";
import { withEdges } from "./edges.ts";
import { causes, type ContractResult, type NotRun } from "./result.ts";
import { mark, supervisor } from "./supervisor.ts";

/** Every result records the seed that it was run with. */
export const defaultSeed = 1;

/** Inputs that meet `requires`, unless the library runs out of them. */
const inputsMax = 500;

/** Time spent waiting for a processor counts only towards `mutantsMs`. */
const limits = { loadMs: 20_000, callMs: 3000, mutantMs: 1000, runMs: 30_000, mutantsMs: 90_000 };

/** One run of a contract, on the tree or on a mutant of its file. */
interface Trial {
  readonly contract: Contract;
  readonly path: Path;
  readonly mutant?: Mutant;
}

/** Why no contract about this file can run, as a sentence; null where one can. */
export const whyUnsupported = (path: string): string | null =>
  supportAt(path)?.properties && !/\.d\.\w+$|\.pyi$/u.test(path)
    ? null
    : `Contracts are not supported for ${path}: ` +
      "they run on JavaScript, TypeScript and Python source files.";

/** The runner and the file of a contract in a tree. */
export function placeOf(
  tree: Tree,
  contract: Contract,
): Result<{ readonly runner: PropertyRunner; readonly path: Path }, NotRun> {
  const [because, runner] = [whyUnsupported(contract.path), supportAt(contract.path)?.properties];
  if (because !== null || !runner) {
    return no({ kind: "not run", cause: "unsupported", because: because ?? "" });
  }
  const path = findPath(tree, contract.path);
  if (path !== null && textAt(tree, path) !== null) return ok({ runner, path });
  return no({ kind: "not run", cause: "missing", because: `There is no file ${contract.path}.` });
}

/** The contracts are only ever a file: the command is a constant. */
export function contractJob(
  tree: Tree,
  runner: PropertyRunner,
  trials: readonly Trial[],
  seed: number,
): ProbeJob {
  const runs = trials.map(({ contract, path, mutant }) => ({
    ...contract,
    path,
    inputs: withEdges(contract.inputs, [conditionsOf(contract), textAt(tree, path) ?? ""]),
    call: callOf(contract),
    isPlainCall: contract.call === "",
    module: runner.module(path, tree),
    shrinks: mutant === undefined,
    mutant,
    seed,
    inputsMax,
  }));
  // A mutant's offsets are those of the stored text, whose line endings a checkout may change.
  const mutated = trials.find(({ mutant }) => mutant !== undefined);
  const original = mutated && textAt(tree, mutated.path);
  const files = {
    ...runner.files,
    ".quorum-contracts.cjs": supervisor,
    ".quorum-contracts.json": JSON.stringify({ runs, limits, original }),
  };
  const command = `${helperNode} .quorum-contracts.cjs ${runner.program}`;
  const { library, programs = [] } = runner;
  return { tree: withFiles(tree, files), command, library, programs };
}

const conditionsOf = ({ requires, throws, mayThrow, ensures }: Contract): string =>
  [...requires, ...throws, ...mayThrow, ...ensures].join("\n");

const shown = z
  .string()
  .transform((text) => escaped(clipped(text.toWellFormed(), 1200)).replaceAll("\n", "\\n"));
const repeatable = { library: shown, seed: z.number(), tried: z.int().min(1) };
const resultSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("holds"), ...repeatable }),
  z.object({
    kind: z.literal("counter-example"),
    ...repeatable,
    call: shown,
    gave: shown,
    failed: shown,
  }),
  z.object({ kind: z.literal("not run"), cause: z.enum(causes), because: shown }),
]);

/** The result of one trial in a job's output; null unless there is exactly one. */
export function readResult(output: string, index: number): ContractResult | null {
  const start = `${mark}${index} `;
  const [line, other] = output.split("\n").filter((one) => one.startsWith(start));
  if (line === undefined || other !== undefined) return null;
  try {
    return resultSchema.parse(JSON.parse(line.slice(start.length)));
  } catch {
    return null;
  }
}
