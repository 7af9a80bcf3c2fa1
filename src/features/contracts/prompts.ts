// What agents are told about contracts: how to propose one, and that their code breaks one.
import { openPrompts } from "../../core/text/templates.ts";
import type { Contract, ContractNotRun, CounterExample } from "./model/contract.ts";
import { contractText } from "./model/parse-and-write.ts";

const prompts = openPrompts("src/features/contracts/prompts.yaml");

/** Its example is a contract that `readContract` accepts. */
export const contractInstructions = prompts("contractInstructions");

/** Ends the form of a brief whose issue may state a rule for all inputs. */
export const contractRule = prompts("contractRule", { contractInstructions });

/** The problem of an answer that a contract refuses. */
export function breachText(
  id: string,
  contract: Contract,
  result: CounterExample | ContractNotRun,
): string {
  const found =
    result.kind === "not run"
      ? `The contract of ${id} could not be run on your code. ${result.because}`
      : prompts("counterExample", {
          id,
          call: result.call,
          gave: result.gave,
          failed: result.failed,
        });
  return `${found}\nThe contract:\n${contractText(contract)}`;
}

/** Comes before "reply `ANSWER as it is`". */
export const breachOffer = prompts("breachOffer");
