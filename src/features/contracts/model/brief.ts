// Contracts in a brief: when its authors are offered one, and what its run on today's code means.
import { ownsPath, pathsOf, type Requirement, type Unit } from "../../../core/brief/brief.ts";
import { unitText } from "../../../core/brief/text.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Contract, ContractNotRun, ContractResult, CounterExample } from "./contract.ts";
import { resultText } from "./parse-and-write.ts";

const universalWords = new RegExp(
  String.raw`(?<![\p{L}\d_-])(?:never|always|for (?:any|all|every)|(?:any|all|every) (?:\w+ )?` +
    "(?:inputs?|values?)|whatever|no matter|regardless of|invariants?|idempotent|" +
    "round[- ]?trips?|contracts?|property[- ](?:based|tests?)|" +
    String.raw`nie|niemals|immer|jamais|toujours|nunca|siempre|sempre)(?![\p{L}\d_-])`,
  "iu",
);

/** Whether the words of an issue, apart from its code blocks, may state a rule for all inputs. */
export const statesRule = (issue: string): boolean =>
  issue.split("```").some((part, i) => i % 2 === 0 && universalWords.test(part));

/** The requirement with another contract, or with none. @param note see `contractNote`. */
export function withContract(
  { contract: _old, ...rest }: Requirement,
  contract: Contract | null,
  note: string,
): Requirement {
  return { ...rest, ...(contract && { contract }), contractNote: clipText(note, 600) };
}

/** One sentence of at most 500 characters, with its code between backticks. */
export const counterExampleText = ({ call, gave, failed }: CounterExample): string =>
  `\`${clipText(call, 200)}\` gives \`${clipText(gave, 120)}\`, which breaks ` +
  `\`${clipText(failed, 140)}\`.`;

/**
 * Decides by a contract's result on today's code. It is kept if it ran as its requirement says, or
 * is about a function that the units add.
 * @param files the paths of today's code.
 * @returns the requirement after that, and what its author should look at again.
 */
export function assessContractToday(
  requirement: Requirement & { readonly contract: Contract },
  result: ContractResult,
  units: readonly Unit[],
  files: ReadonlySet<string>,
): { readonly requirement: Requirement; readonly doubts: readonly string[] } {
  const { contract, kind } = requirement;
  const said = result.kind === "counter-example" ? counterExampleText(result) : resultText(result);
  const kept = (note: string) => withContract(requirement, contract, note);
  const about = (problem: string) => [`The contract of "${requirement.says}" ${problem}`];
  const leftOut = (why: string) =>
    withContract(requirement, null, `A contract was left out: ${why}`);
  if (result.kind === "holds") {
    const doubt =
      "holds on today's code already, so it does not show the change. Choose inputs and " +
      "conditions that today's code fails; a few characters or a narrow range find more.";
    return { requirement: kept(`Today: ${said}`), doubts: kind === "must" ? about(doubt) : [] };
  }
  if (result.kind === "counter-example") {
    if (kind === "must") return { requirement: kept(`Fails today: ${said}`), doubts: [] };
    const doubts = about(`belongs to a stays, and does not hold on today's code: ${said}`);
    return { requirement: leftOut(`it does not hold today. ${said}`), doubts };
  }
  if (result.cause === "missing" && kind === "must" && isPlanned(contract, units, files)) {
    return { requirement: kept("Not run yet: the function is new."), doubts: [] };
  }
  // A missing library is not the author's mistake, so it raises no doubt.
  const lacksLibrary = result.cause === "library" || result.cause === "registry";
  const doubts = lacksLibrary ? [] : about(`could not run. ${result.because}`);
  return { requirement: leftOut(`it could not run. ${result.because}`), doubts };
}

/** Whether a result on today's code shows a mistake in the contract, whatever the units write. */
export const isMistyped = (
  contract: Contract,
  { cause }: ContractNotRun,
  units: readonly Unit[],
  files: ReadonlySet<string>,
): boolean => cause === "contract" || (cause === "missing" && !isPlanned(contract, units, files));

/** Tells a function that is still to be written from a mistyped one. */
function isPlanned({ path, name }: Contract, units: readonly Unit[], files: ReadonlySet<string>) {
  const word = name.slice(name.lastIndexOf(".") + 1);
  const names = (unit: Unit) => `${unitText(unit)} ${unit.files.join()}`;
  const hasFile = files.has(path) || ownsPath(units.flatMap(pathsOf), path);
  return hasFile && units.some((unit) => names(unit).includes(word));
}
