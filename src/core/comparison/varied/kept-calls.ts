// The varied calls that differed, as a script that a pull request keeps for its next commit. A new
// search might not try them again, and a finding would then vanish by chance.
import { z } from "zod";
import { orElse } from "../../kernel.ts";
import type { Probe } from "../changed-and-slow-calls.ts";
import { argumentsShape } from "./results.ts";
import { codeOf, type RewrittenTests, type Variant } from "./suite.ts";

type Script = Pick<Probe, "script">;

const start = "varied calls: ";
const keptShape = z.array(
  z.object({ code: z.string(), given: argumentsShape, isUnusual: z.boolean().optional() }),
);

/** A call is found again by its code, because the places of tests change. */
export type KeptCall = z.infer<typeof keptShape>[number];

export const holdsKeptCalls = ({ script }: Script): boolean => script.startsWith(start);

export function writeKeptCalls(variants: readonly Variant[], { places }: RewrittenTests): string {
  const calls = variants.flatMap(({ input }) => {
    const place = input && places.get(input.place);
    return place ? { code: codeOf(place), given: input.given, isUnusual: input.isUnusual } : [];
  });
  return start + JSON.stringify(calls.filter((one) => JSON.stringify(one).length < 2000));
}

function parseKeptCalls({ script }: Script): readonly KeptCall[] {
  // An agent may start its script with the same words.
  return orElse(() => keptShape.parse(JSON.parse(script.slice(start.length))), []);
}

export const readKeptCalls = (probes: readonly Script[]): readonly KeptCall[] =>
  probes.filter(holdsKeptCalls).flatMap(parseKeptCalls);
