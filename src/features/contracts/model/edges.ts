// Prepares a contract's inputs for a generator. Chance alone seldom hits the one number at which
// code goes wrong, so numbers are also drawn from around those where that is likely.
import { type Input, type Domain, type Range, rangesOf } from "./contract.ts";

const perTextMax = 30;

const round = Array.from({ length: 15 }, (_, i) => [10 ** (i + 1), 2 ** (i + 2), 1024 ** i]).flat();

const numbersIn = (text: string): readonly number[] =>
  [
    ...new Set(
      (text.match(/(?<![\w.])\d[\d_]*(?:\.\d+)?/gu) ?? []).map((one) =>
        Number(one.replaceAll("_", "")),
      ),
    ),
  ].slice(0, perTextMax);

/** The numbers, their negatives and their neighbours that are in range, the smallest first. */
function around(numbers: readonly number[], { min, max }: Range, isWhole: boolean): number[] {
  const all = numbers.flatMap((n) => [n, -n]).flatMap((n) => [n - 1, n, n + 1]);
  return [...new Set(all)]
    .filter((n) => min <= n && n <= max && (!isWhole || Number.isInteger(n)))
    .toSorted((a, b) => Math.abs(a) - Math.abs(b));
}

/**
 * @param texts code whose numbers matter: the conditions, and the function's file.
 * @returns the inputs with each alphabet as ranges, and each number with its `edges`.
 */
export function withEdges(inputs: readonly Input[], texts: readonly string[]): readonly object[] {
  const named = texts.flatMap(numbersIn);
  const all = (fields: readonly Input[]) =>
    fields.map(({ name, domain }) => ({ name, domain: prepared(domain) }));
  function prepared(domain: Domain): object {
    if (domain.kind === "string") return { ...domain, alphabet: rangesOf(domain.alphabet) };
    if (domain.kind === "record") return { ...domain, fields: all(domain.fields) };
    if (domain.kind === "boolean" || domain.kind === "choice") return domain;
    if ("of" in domain) return { ...domain, of: prepared(domain.of) };
    const numbers = [0, domain.min, domain.max, ...named, ...round];
    return { ...domain, edges: around(numbers, domain, domain.kind === "integer") };
  }
  return all(inputs);
}
