// The few worlds whose runs follow the rules of an earlier release.
import { currentRules, type Rule } from "../../src/core/run/rules.ts";
import type { Started } from "../../src/core/run/started.ts";

/** The rules that each release brought, oldest first. */
const releases: readonly (readonly Rule[])[] = [["reviewsStructure"], ["solvesIndependently"]];

const oldWorldEvery = 13;

/** The rules that a world's runs lack: none, or those from some release on. */
export const missingRulesOf = (seed: number): readonly Rule[] =>
  seed % oldWorldEvery === 0 ? releases.slice((seed / oldWorldEvery) % releases.length).flat() : [];

export const hasCurrentRules = (started: Started): boolean =>
  Object.keys(currentRules).every((rule) => rule in started);
