// What agents are told about contracts: how to propose one, and that their code breaks one.
import type { Contract, CounterExample, NotRun } from "./model/contract.ts";
import { contractInstructions, contractText } from "./model/text.ts";

/** Ends the form of a brief whose issue may state a rule for all inputs. */
export const contractRule = `
If the issue states a rule for all inputs of a function (never, always, for any), give that must \
or stays a contract; otherwise write none. Code that breaks it is refused, so state only what \
the issue demands, for inputs that callers may pass. It is run on today's code first: that of a \
must should fail there, unless the function is new, and that of a stays must hold. It follows the \
other lines of its must or stays, in a fenced block:
contract:
\`\`\`
(the lines of the contract)
\`\`\`
${contractInstructions}`;

/** The problem of an answer that a contract refuses. */
export function breachText(
  id: string,
  contract: Contract,
  result: CounterExample | NotRun,
): string {
  const found =
    result.kind === "not run"
      ? `The contract of ${id} could not be run on your code. ${result.because}`
      : `Your code breaks the contract of ${id}.\nFailing input: ${result.call}\n` +
        `Result: ${result.gave}\nBroken: ${result.failed}\nFix the cause, for all such inputs.`;
  return `${found}\nThe contract:\n${contractText(contract)}`;
}

/** Comes before "reply `ANSWER as it is`". */
export const breachOffer =
  "If the contract itself is wrong, do not bend the code to it. Your answer then does not count, " +
  "and a maintainer decides if others fail alike. For that";
