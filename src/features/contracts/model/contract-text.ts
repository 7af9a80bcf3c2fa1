// Contracts and their results as plain text, and how a prompt explains the form.
import { unreachable } from "../../../core/kernel.ts";
import type { Contract, Domain, Range } from "./contract.ts";
import { defaultAlphabet } from "./domain.ts";
import type { ContractResult } from "./result.ts";

/** For prompts. Its example is a contract that `readContract` accepts. */
export const contractInstructions = `\
A contract says what holds for all inputs of one JavaScript, TypeScript or Python function. It \
is run on generated inputs. Example:
function: src/text.ts#truncate
input text: string 0..30 of "a-z ."
input max: integer -2..40
requires: text.trim() === text
throws: max < 0
ensures: result.length <= max
ensures: text.length > max || result === text
The function is called with the inputs in order. For any other call, add a line like "call: new \
Box(a).fit({ max })".
Types: integer 0..9, number 0..1, string 0..9 of "a-z/", boolean, one of "a" | 2 | null, list \
0..5 of TYPE, optional TYPE, { name: TYPE, other: TYPE }.
Conditions are one-line expressions in the file's language. They may call what the file exports; \
import anything else with "setup: IMPORT". In JavaScript, equal(a, b) compares deeply.
"requires" (optional) skips inputs. A call that throws breaks the contract, unless "throws" says \
that it must or "may throw" that it may.`;

/** The text that `readContract` reads back as the same contract; every range is written out. */
export function contractText(contract: Contract): string {
  const { path, name, setup, inputs, call } = contract;
  const lines = (key: string, values: readonly string[]) =>
    values.filter((value) => value !== "").map((value) => `${key}: ${value}`);
  return [
    `function: ${path}#${name}`,
    ...(setup.includes("\n")
      ? [`setup:\n${setup.replace(/^/gmu, "  ")}`]
      : lines("setup", [setup])),
    ...inputs.map((input) => `input ${input.name}: ${domainText(input.domain)}`),
    ...lines("call", [call]),
    ...lines("requires", contract.requires),
    ...lines("throws", contract.throws),
    ...lines("may throw", contract.mayThrow),
    ...lines("ensures", contract.ensures),
  ].join("\n");
}

const rangeText = ({ min, max }: Range): string => `${min}..${max}`;

/** JSON leaves the separators of lines and paragraphs as they are. */
const quoted = (value: unknown): string =>
  JSON.stringify(value).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");

function domainText(domain: Domain): string {
  switch (domain.kind) {
    case "integer":
    case "number":
      return `${domain.kind} ${rangeText(domain)}`;
    case "string": {
      const of = domain.alphabet === defaultAlphabet ? "" : ` of ${quoted(domain.alphabet)}`;
      return `string ${rangeText(domain)}${of}`;
    }
    case "boolean":
      return "boolean";
    case "choice":
      return `one of ${domain.of.map(quoted).join(" | ")}`;
    case "list":
      return `list ${rangeText(domain)} of ${domainText(domain.of)}`;
    case "optional":
      return `optional ${domainText(domain.of)}`;
    case "record": {
      const fields = domain.fields.map(
        ({ name, domain: of }) =>
          `${/^[a-zA-Z_$][\w$]*$/u.test(name) ? name : quoted(name)}: ${domainText(of)}`,
      );
      return `{ ${fields.join(", ")} }`;
    }
    default:
      return unreachable(domain);
  }
}

/** One line of plain text, which is not escaped for Markdown. */
export function resultText(result: ContractResult): string {
  switch (result.kind) {
    case "holds": {
      const inputs = result.tried === 1 ? "1 input" : `${result.tried} inputs`;
      return `Held for ${inputs} (${result.library}, seed ${result.seed}).`;
    }
    case "counter-example":
      return `${result.call} → ${result.gave}. Broken: ${result.failed}`;
    case "not run":
      return `Could not run. ${result.because}`;
    default:
      return unreachable(result);
  }
}
