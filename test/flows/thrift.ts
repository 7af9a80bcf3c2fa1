// Ways for flow tests to leave out work that is not their subject.
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import type { Scene } from "./stage.ts";

/** The first test that asks plays the run, and later ones read what it returned. */
export function playedOnce<T>(play: () => Promise<T>): () => Promise<T> {
  let played: Promise<T> | undefined;
  return () => (played ??= play());
}

const pacing = { ...defaultPacing, spacingMs: 0, writesPerMinuteMax: 10_000 };
const edge = { pacing, sweepMs: 3_600_000 };

/** For long waits in which no webhook is lost: their cost is the sweep every five minutes. */
export const hourlySweeps: Scene = { edge };

/** Node's test runner without a process for each file. */
export const nodeTest = "node --test --experimental-test-isolation=none";
