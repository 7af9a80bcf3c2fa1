// The sandbox job that runs contracts, the inputs that it gets, and its results.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { packageText } from "../../../core/package-files.ts";
import { jsonIn } from "../../../core/text/json.ts";
import { fillTemplate } from "../../../core/text/templates.ts";
import { findPath, textAt, type Tree } from "../../../core/tree.ts";
import { timedOutText, type ProbeJob } from "../../../languages/scripts.ts";
import { helperNode, processWatch, withFiles } from "../../../languages/supervisor.ts";
import { supportAt } from "../../../languages/table.ts";
import {
  callOf,
  rangesOf,
  resultSchema,
  type Contract,
  type ContractInput,
  type ContractNotRun,
  type ContractResult,
  type InputDomain,
  type Range,
} from "./contract.ts";

/** Every result records the seed that it was run with. */
const seed = 1;

/** Inputs that meet `requires`, unless the library runs out of them. */
const inputsMax = 500;

/** Time spent waiting for a processor does not count. */
const limits = { loadMs: 20_000, callMs: 3000, runMs: 30_000 };

/** Starts the line of the result, which is JSON. */
export const contractResultMark = "@@quorum-contract ";

const supervisor = fillTemplate(
  packageText("src/features/contracts/model/templates/supervisor.cjs")
    // The place for code is a comment there, so that the file is valid JavaScript.
    .replace("// {{processWatch}}", "{{processWatch}}"),
  { processWatch, timedOut: timedOutText, mark: contractResultMark },
);

/** Why no contract about this file can run, as a sentence; null where one can. */
export const whyUnsupported = (path: string): string | null =>
  supportAt(path)?.properties && !/\.d\.\w+$|\.pyi$/u.test(path)
    ? null
    : `Contracts are not supported for ${path}: ` +
      "they run on JavaScript, TypeScript and Python source files.";

/** Contracts reach the job only in a file, so none of their text gets into the command. */
export function contractJob(tree: Tree, contract: Contract): Result<ProbeJob, ContractNotRun> {
  const [because, runner] = [whyUnsupported(contract.path), supportAt(contract.path)?.properties];
  if (because !== null || !runner) {
    return no({ kind: "not run", cause: "unsupported", because: because ?? "" });
  }
  const path = findPath(tree, contract.path);
  const text = path && textAt(tree, path);
  if (path === null || text === null) {
    return no({ kind: "not run", cause: "missing", because: `There is no file ${contract.path}.` });
  }
  const run = {
    ...contract,
    path,
    inputs: withEdges(contract.inputs, [conditionsOf(contract), text]),
    call: callOf(contract),
    isPlainCall: contract.call === "",
    module: runner.module(path, tree),
    seed,
    inputsMax,
  };
  const files = {
    ".quorum-contracts.cjs": supervisor,
    ".quorum-contracts.json": JSON.stringify({ run, limits }),
  };
  const command = `${helperNode} .quorum-contracts.cjs ${runner.program}`;
  const { library, programs = [] } = runner;
  return ok({ tree: withFiles(tree, files), command, library, programs });
}

const conditionsOf = ({ requires, throws, mayThrow, ensures }: Contract): string =>
  [...requires, ...throws, ...mayThrow, ...ensures].join("\n");

/** The result in a job's output; null unless there is exactly one. */
export function readContractResult(output: string): ContractResult | null {
  const [line, other] = output.split("\n").filter((one) => one.startsWith(contractResultMark));
  if (line === undefined || other !== undefined) return null;
  return resultSchema.safeParse(jsonIn(line.slice(contractResultMark.length))).data ?? null;
}

// Preparing inputs for a generator. Chance seldom hits the one number at which code goes wrong, so
// numbers are also drawn from around the likely ones.

const perTextMax = 30;

const roundNumbers = Array.from({ length: 15 }, (_, i) => [
  10 ** (i + 1),
  2 ** (i + 2),
  1024 ** i,
]).flat();

const numbersIn = (text: string): readonly number[] =>
  [
    ...new Set(
      (text.match(/(?<![\w.])\d[\d_]*(?:\.\d+)?/gu) ?? []).map((one) =>
        Number(one.replaceAll("_", "")),
      ),
    ),
  ].slice(0, perTextMax);

/** The numbers, their negatives and their neighbours that are in range, the smallest first. */
function numbersAround(
  numbers: readonly number[],
  { min, max }: Range,
  isWhole: boolean,
): number[] {
  const all = numbers.flatMap((n) => [n, -n]).flatMap((n) => [n - 1, n, n + 1]);
  return [...new Set(all)]
    .filter((n) => min <= n && n <= max && (!isWhole || Number.isInteger(n)))
    .toSorted((a, b) => Math.abs(a) - Math.abs(b));
}

/**
 * @param texts code whose numbers matter: the conditions, and the function's file.
 * @returns the inputs with each alphabet as ranges, and each number with its `edges`.
 */
function withEdges(inputs: readonly ContractInput[], texts: readonly string[]): readonly object[] {
  const named = texts.flatMap(numbersIn);
  const all = (fields: readonly ContractInput[]) =>
    fields.map(({ name, domain }) => ({ name, domain: prepared(domain) }));
  function prepared(domain: InputDomain): object {
    if (domain.kind === "string") return { ...domain, alphabet: rangesOf(domain.alphabet) };
    if (domain.kind === "record") return { ...domain, fields: all(domain.fields) };
    if (domain.kind === "boolean" || domain.kind === "choice") return domain;
    if ("of" in domain) return { ...domain, of: prepared(domain.of) };
    const numbers = [0, domain.min, domain.max, ...named, ...roundNumbers];
    return { ...domain, edges: numbersAround(numbers, domain, domain.kind === "integer") };
  }
  return all(inputs);
}
