// The order in which waiting deliveries are handled: repositories in turn, each by due time.
import type { Instant } from "../core/kernel.ts";

export interface Queued {
  /** 0 for a delivery about the app or an installation. */
  readonly repository: number;
  readonly due: Instant;
}

export class InboxQueue<T extends Queued> {
  /** In the order of their turns. */
  readonly #lines = new Map<number, T[]>();

  add(one: T): void {
    const line = this.#lines.get(one.repository) ?? [];
    line.splice(line.findLastIndex(({ due }) => due <= one.due) + 1, 0, one);
    this.#lines.set(one.repository, line);
  }

  /** Removes the next one that is due; its repository's next turn comes after all others'. */
  take(now: Instant): T | null {
    for (const [repository, line] of this.#lines) {
      const [first] = line;
      if (!first || first.due > now) continue;
      line.shift();
      this.#lines.delete(repository);
      if (line.length > 0) this.#lines.set(repository, line);
      return first;
    }
    return null;
  }

  dueAt(): Instant | null {
    let soonest = Infinity;
    for (const [first] of this.#lines.values()) soonest = Math.min(soonest, first?.due ?? Infinity);
    return soonest === Infinity ? null : soonest;
  }

  /** @returns what waited for the repositories. */
  remove(wanted: (repository: number) => boolean): T[] {
    const lines = [...this.#lines].filter(([repository]) => wanted(repository));
    for (const [repository] of lines) this.#lines.delete(repository);
    return lines.flatMap(([, line]) => line);
  }
}
