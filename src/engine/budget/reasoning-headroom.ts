// Budget that calls in flight may need beyond their reservations. It delays calls, never refuses.
import type { SpendSum } from "../../core/run/spend.ts";

export class Headroom {
  readonly #calls = new Set<{ readonly extra: SpendSum; readonly unit: number | null }>();
  readonly #waiting = new Set<() => void>();

  /**
   * Whether a call that may take `need` fits into `free` beside the calls in flight: all of them,
   * or those of one unit. A call that would be alone always does; only its reservation decides.
   */
  allows(need: SpendSum, free: SpendSum, unit?: number): boolean {
    const calls = [...this.#calls].filter((one) => unit === undefined || one.unit === unit);
    const fits = (key: keyof SpendSum): boolean =>
      calls.reduce((sum, one) => sum + one.extra[key], need[key]) <= free[key];
    return calls.length === 0 || (fits("microUsd") && fits("tokens"));
  }

  /** Counts a call as in flight. @returns what to call once it has ended. */
  hold(extra: SpendSum, unit: number | null = null): () => void {
    const call = { extra, unit };
    this.#calls.add(call);
    return () => {
      this.#calls.delete(call);
      for (const wake of this.#waiting) wake();
    };
  }

  /** Resolves when the next call ends or the signal is aborted. */
  released(signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        signal?.removeEventListener("abort", wake);
        resolve();
      };
      this.#waiting.add(wake);
      signal?.addEventListener("abort", wake);
    });
  }
}

/** Adds money to money and tokens to tokens. */
export const addSums = (a: SpendSum, b: SpendSum): SpendSum => ({
  microUsd: a.microUsd + b.microUsd,
  tokens: a.tokens + b.tokens,
});
