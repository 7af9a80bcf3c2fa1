// Which slow files a change gets within a fixed time: a core, those nearest to the change, and a
// share of the rest.
import { hash } from "node:crypto";
import type { Changes } from "./changes.ts";

/** A fault here would merge wrong code, let code out of the sandbox, or lose what users stored. */
export const core = [
  "test/flows/checks.slow.test.ts",
  "test/flows/merge-approvals.slow.test.ts",
  "test/flows/neutral-gate.slow.test.ts",
  "test/flows/path.slow.test.ts",
  "test/adapters/github/repository/merge.slow.test.ts",
  "test/adapters/sandbox/hostile.slow.test.ts",
  "test/adapters/sandbox/supervisor.slow.test.ts",
  "test/adapters/sandbox/unavailable-reasons.slow.test.ts",
  "test/cli/verbs/stored-runs.slow.test.ts",
  "test/golden/other-rules.slow.test.ts",
  // It reads every source file, so no file is nearer to it than another.
  "test/security/patterns.slow.test.ts",
];

/** Recorded seconds for all chosen files, which three workers share. */
export const budgetSeconds = 1100;
const rotatingSecondsMin = 150;

export interface Project {
  /** The recorded seconds of every slow file. */
  readonly durations: ReadonlyMap<string, number>;
  /** The text of every file of code, tests included. */
  readonly texts: ReadonlyMap<string, string>;
}

export type Choice = Readonly<Record<"core" | "near" | "rotating" | "leftOut", readonly string[]>>;

export function chooseFiles({ durations, texts }: Project, { weights, turn }: Changes): Choice {
  const left = new Map(durations);
  let spentSeconds = 0;
  function take(files: readonly string[], untilSeconds: number): readonly string[] {
    return files.filter((file) => {
      const seconds = left.get(file);
      if (seconds === undefined || spentSeconds + seconds > untilSeconds) return false;
      spentSeconds += seconds;
      return left.delete(file);
    });
  }
  const files = [...durations.keys()];
  const placeOf = (file: string): string => hash("sha256", turn + file);
  const shuffled = files.toSorted((a, b) => placeOf(a).localeCompare(placeOf(b)));
  return {
    core: take(core, Infinity),
    near: take(nearestFirst(files, weights, texts), budgetSeconds - rotatingSecondsMin),
    rotating: take(shuffled, budgetSeconds),
    leftOut: [...left.keys()],
  };
}

/**
 * A test that can notice a change uses the same rare words as the changed file: its names, events
 * and messages. Imports tell less, because most slow tests load the whole program.
 */
function nearestFirst(
  tests: readonly string[],
  weights: Changes["weights"],
  texts: Project["texts"],
): readonly string[] {
  const vectorOf = openVectors(texts);
  const scored = tests.map((file) => ({ file, vector: vectorOf(file), score: 0 }));
  for (const [changed, weight] of weights) {
    const words = [...vectorOf(changed)];
    const similarities = scored.map(({ vector }) =>
      words.reduce((sum, [word, value]) => sum + value * (vector.get(word) ?? 0), 0),
    );
    const best = Math.max(...similarities);
    if (best === 0) continue;
    // The power keeps a test that is a little like many files behind the best test of one.
    for (const [i, test] of scored.entries()) {
      test.score += weight * ((similarities[i] ?? 0) / best) ** 4;
    }
  }
  // A test that was edited itself goes before all that are only like a file of the same change.
  for (const test of scored) test.score += weights.size * (weights.get(test.file) ?? 0);
  const near = scored.filter(({ score }) => score > 0).toSorted((a, b) => b.score - a.score);
  return near.map(({ file }) => file);
}

/** A word of a file's path counts as much as one that its text has very often. */
const pathWeight = 6;

const wordsIn = (text: string): readonly string[] =>
  (text.match(/[A-Z]?[a-z]{3,}/gu) ?? []).map((word) => word.toLowerCase().replace(/s+$/u, ""));

/** @returns a file's words by TF-IDF, as a vector of length 1. A deleted file has its path's. */
function openVectors(texts: Project["texts"]) {
  const filesWith = new Map<string, number>();
  for (const text of texts.values()) {
    for (const word of new Set(wordsIn(text))) filesWith.set(word, (filesWith.get(word) ?? 0) + 1);
  }
  return (file: string): ReadonlyMap<string, number> => {
    const inText = Map.groupBy(wordsIn(texts.get(file) ?? ""), (word) => word);
    const inPath = wordsIn(file);
    const values = [...new Set([...inText.keys(), ...inPath])].map((word) => {
      const count = inText.get(word)?.length;
      const frequency =
        (count ? 1 + Math.log(count) : 0) + (inPath.includes(word) ? pathWeight : 0);
      return [word, frequency * Math.log(texts.size / (filesWith.get(word) ?? 1))] as const;
    });
    const length = Math.hypot(...values.map(([, value]) => value)) || 1;
    return new Map(values.map(([word, value]) => [word, value / length]));
  };
}
