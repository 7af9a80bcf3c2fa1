// The least permissions that the app's requests to the forge needed.
import { expect } from "vitest";
import type { Forge } from "../../lab/forge/forge.ts";
import { phasePermissions, type TokenPhase } from "../../src/adapters/github/api/tokens.ts";

type Levels = Record<string, string>;

/** Every request with an installation token that succeeded, and what it needed. */
export function needs(forge: Pick<Forge, "admin">) {
  return forge.admin.requests().flatMap(({ by, granted: had, accepts, status }) => {
    if (by !== "quorum" || had === null || accepts === null || status >= 400) return [];
    return [{ had, sets: accepts.split("; ").map((set) => set.split(",")) }];
  });
}

function raise(levels: Levels, set: readonly string[]): void {
  for (const one of set) {
    const [permission = "", level = ""] = one.split("=");
    if (levels[permission] !== "write") levels[permission] = level;
  }
}

/** The least levels that cover every request; one that may choose takes what is there already. */
export function least(all: readonly (readonly (readonly string[])[])[]): Levels {
  const levels: Levels = { metadata: "read" };
  for (const [set, ...others] of all) if (set && others.length === 0) raise(levels, set);
  for (const sets of all) {
    const covered = sets.some((set) => set.every((one) => (one.split("=")[0] ?? "") in levels));
    if (!covered && sets[0]) raise(levels, sets[0]);
  }
  return levels;
}

/** The tokens of a phase were used, and had no permission that no request needed. */
export function expectLeast(forge: Pick<Forge, "admin">, phase: TokenPhase): void {
  const levels = phasePermissions[phase];
  const mine = needs(forge).filter((one) => JSON.stringify(one.had) === JSON.stringify(levels));
  expect([phase, least(mine.map((one) => one.sets))]).toEqual([phase, levels]);
}
