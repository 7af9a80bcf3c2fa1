// Reads a contract from the text that a person or a model wrote.
import { clipped } from "../../../core/text/clip.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { parseStoredPath } from "../../../core/tree.ts";
import type { Contract, Input } from "./contract.ts";
import { readInputs } from "./domain.ts";
import { type Line, readLines } from "./lines.ts";

const charsMax = 4000;

/**
 * Expressions are not checked here: only a run shows whether they compile.
 * @returns the contract, or sentences on the first mistake, which may quote the text.
 */
export function readContract(text: string): Result<Contract, string> {
  if (text.length > charsMax) return no(`A contract may have at most ${charsMax} characters.`);
  const lines = readLines(text);
  if (!lines.ok) return lines;
  const at = (key: Line["key"]) => lines.value.filter((line) => line.key === key);
  const values = (key: Line["key"]) => at(key).flatMap(({ value }) => value || []);
  const twice = at("function")[1] ?? at("call")[1];
  if (twice) return no(`Line ${twice.number}: a contract has only one \`${twice.key}:\`.`);
  const target = readTarget(at("function")[0]);
  if (!target.ok) return target;
  const inputs = allInputs(at("input"));
  if (!inputs.ok) return inputs;
  const contract = {
    ...target.value,
    setup: values("setup").join("\n"),
    inputs: inputs.value,
    call: values("call").join(""),
    requires: values("requires"),
    ensures: values("ensures"),
    throws: values("throws"),
    mayThrow: values("may throw"),
  };
  const mistake = mistakeIn(contract);
  return mistake === null ? ok(contract) : no(mistake);
}

function readTarget(line: Line | undefined): Result<Pick<Contract, "path" | "name">, string> {
  const form = "`function: PATH#NAME`, as in `function: src/math.ts#clamp`";
  if (line === undefined) return no(`The contract names no function. Add ${form}.`);
  const value = line.value.replace(/\(\)$/u, "").replace("::", "#");
  const cut = Math.max(value.lastIndexOf("#"), value.lastIndexOf(":"));
  const path = parseStoredPath(value.slice(0, Math.max(cut, 0)).trim().replace(/^\.\//u, ""));
  const name = value.slice(cut + 1).trim();
  if (path !== null && /^[\p{L}_$][\p{L}\d_$]*(?:\.[\p{L}\d_$]+)?$/u.test(name)) {
    return ok({ path, name });
  }
  const shown = clipped(line.value, 80);
  return no(`Line ${line.number}: \`${shown}\` is not a file and a function. Write ${form}.`);
}

function allInputs(lines: readonly Line[]): Result<readonly Input[], string> {
  const inputs: Input[] = [];
  for (const { value, number } of lines) {
    const read = readInputs(value);
    if (!read.ok) return no(`Line ${number}: ${read.error}.`);
    for (const input of read.value) {
      if (["result", "error", ...inputs.map(({ name }) => name)].includes(input.name)) {
        return no(`Line ${number}: the name \`${input.name}\` is taken. Choose another.`);
      }
      inputs.push(input);
    }
  }
  return ok(inputs);
}

function mistakeIn({ name, inputs, ensures, throws, mayThrow }: Contract): string | null {
  if (inputs.length === 0)
    return "The contract has no input. Add one, as in `input n: integer 0..9`.";
  if (inputs.some((input) => input.name === name.split(".")[0])) {
    return `An input has the name of \`${name}\`. Choose another.`;
  }
  if (ensures.length + throws.length + mayThrow.length === 0) {
    return (
      "The contract demands nothing. Add `ensures: CONDITION`, " +
      "or `ensures: true` if the function only must not throw."
    );
  }
  const type = [...throws, ...mayThrow].find((one) => /^\w*(?:Error|Exception)$/u.test(one));
  return type === undefined
    ? null
    : `\`${type}\` is not a condition. ` +
        "Say for which inputs the call throws, as in `throws: n < 0`.";
}
