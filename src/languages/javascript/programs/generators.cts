// Generates and shrinks inputs with fast-check, for contracts.
import type { Arbitrary, Random } from "fast-check";

type Range = { min: number; max: number };
type Numbers = Range & { edges: readonly number[] };
export type Input = { name: string; domain: Domain };
export type Domain =
  | ({ kind: "integer" } & Numbers)
  | ({ kind: "number" } & Numbers)
  | ({ kind: "string"; alphabet: Range[] } & Range)
  | ({ kind: "list"; of: Domain } & Range)
  | { kind: "boolean" }
  | { kind: "choice"; of: unknown[] }
  | { kind: "optional"; of: Domain }
  | { kind: "record"; fields: Input[] };

// This file is required before the loader, with which Yarn's Plug'n'Play would refuse the path.
const fc: typeof import("fast-check") = require("../../.quorum-library/node_modules/fast-check/lib/fast-check.js");

// Half are short: what goes wrong with few items is seldom hit by many.
const sized = <T,>(item: Arbitrary<T>, { min, max }: Range) =>
  fc.oneof(
    fc.array(item, { minLength: min, maxLength: Math.min(max, min + 3) }),
    fc.array(item, { minLength: min, maxLength: max, size: "max" }),
  );

// Half come from the edges, all of them before one repeats. They shrink as any other number does.
function withEdges(any: Arbitrary<number>, edges: readonly number[]): Arbitrary<number> {
  const left: number[] = [];
  const generate = (random: Random, bias?: number) => {
    if (random.nextInt(0, 1) === 0) return any.generate(random, bias);
    if (left.length === 0) left.push(...edges);
    return new fc.Value(left.splice(random.nextInt(0, left.length - 1), 1)[0], undefined);
  };
  return Object.assign(Object.create(any), { generate });
}

function numbers({ min, max, edges }: Numbers) {
  const steps = (scale: number) => {
    const range = { min: Math.ceil(min * scale) + 0, max: Math.floor(max * scale) + 0 };
    if (range.min > range.max || ![range.min, range.max].every(Number.isSafeInteger)) return [];
    return fc.integer(range).map((n) => Math.min(max, Math.max(min, n / scale)));
  };
  // Doubles alone are nearly all close to zero, or huge.
  const doubles = withEdges(fc.double({ min, max, noNaN: true }), edges);
  return fc.oneof(...[1, 100, 1e6].flatMap(steps), { arbitrary: doubles, weight: 3 });
}

function generator(domain: Domain): Arbitrary<unknown> {
  if (domain.kind === "integer") return withEdges(fc.integer(domain), domain.edges);
  if (domain.kind === "number") return numbers(domain);
  if (domain.kind === "boolean") return fc.boolean();
  if (domain.kind === "choice") return fc.constantFrom(...domain.of);
  if (domain.kind === "list") return sized(generator(domain.of), domain);
  if (domain.kind === "optional") return fc.option(generator(domain.of), { nil: undefined });
  if (domain.kind === "record") {
    const entry = (value: unknown, at: number) =>
      value === undefined ? [] : [[domain.fields[at]?.name, value]];
    return fc
      .tuple(...domain.fields.map((one) => generator(one.domain)))
      .map((values) => Object.fromEntries(values.flatMap(entry)));
  }
  // Each part of the alphabet is as likely as another, so the "/" of "a-z/" is frequent.
  const character = fc
    .oneof(...domain.alphabet.map((range) => fc.integer(range)))
    .filter((code) => code < 0xd800 || code > 0xdfff);
  return sized(character, domain).map((codes) => String.fromCodePoint(...codes));
}

/** Tries inputs until one does not pass, and shrinks that one. Throws if there is one. */
async function findFailure<T>(
  inputs: Arbitrary<T>,
  passes: (input: T) => Promise<boolean>,
  { seed, inputsMax }: { seed: number; inputsMax: number },
) {
  await fc.assert(fc.property(inputs, passes), {
    seed,
    numRuns: inputsMax,
    maxSkipsPerRun: 30,
    // The default report would also throw when too many inputs are skipped.
    noDefaultPlugins: true,
    plugins: [
      () => ({
        onAllRunsComplete({ counterexample, errorInstance }) {
          if (counterexample) throw errorInstance;
        },
      }),
    ],
  });
}

const api = { fc, findFailure, generator };
export type Generators = typeof api;
module.exports = api;
