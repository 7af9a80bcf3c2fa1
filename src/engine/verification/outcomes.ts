// Outcomes of recent sandbox jobs. Those of base commits are kept apart: no try pushes them out.
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";

export interface Kept {
  readonly outcome: Promise<SandboxOutcome>;
  /** The id of the repository that the job belongs to. */
  readonly owner: number | null;
}

const othersMax = 128;
const basesMax = 4096;
const baseCharsMax = 32_000_000;

/** The least recently used go first. A job that threw or had no sandbox is not kept. */
export function openOutcomes() {
  const [bases, others] = [new Map<string, Kept>(), new Map<string, Kept>()];
  const chars = new WeakMap<Kept, number>();

  function drop(key: string, kept: Kept): void {
    for (const shelf of [bases, others]) if (shelf.get(key) === kept) shelf.delete(key);
  }

  function trim(): void {
    for (const key of others.keys()) if (others.size > othersMax) others.delete(key);
    let size = [...bases.values()].reduce((sum, kept) => sum + (chars.get(kept) ?? 0), 0);
    for (const [key, kept] of bases) {
      if (bases.size <= 1 || (bases.size <= basesMax && size <= baseCharsMax)) return;
      bases.delete(key);
      size -= chars.get(kept) ?? 0;
    }
  }

  function touch(key: string, kept: Kept, isBase: boolean): void {
    const shelf = isBase || bases.has(key) ? bases : others;
    drop(key, kept);
    shelf.set(key, kept);
  }

  return {
    /** A change that was merged is asked for as a base, and is kept as one from then on. */
    find(key: string, isBase: boolean): Kept["outcome"] | undefined {
      const kept = bases.get(key) ?? others.get(key);
      if (kept) touch(key, kept, isBase);
      return kept?.outcome;
    },
    keep(key: string, kept: Kept, isBase: boolean): void {
      touch(key, kept, isBase);
      const ended = (outcome: SandboxOutcome): void => {
        if (outcome.kind === "unavailable") return drop(key, kept);
        chars.set(kept, outcome.output.length);
        trim();
      };
      kept.outcome.then(ended, () => drop(key, kept));
    },
    forget(owner: Kept["owner"]): void {
      for (const [key, kept] of [...bases, ...others]) if (kept.owner === owner) drop(key, kept);
    },
  };
}
