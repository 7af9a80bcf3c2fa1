// A fixed number of slots for concurrent jobs. Waiting jobs are served by project in turn.
import { Turns } from "../../engine/limits/turns.ts";

interface Slots {
  /** Resolves with the number of a free place, from 0. */
  take(project?: string): Promise<number>;
  give(slot: number): void;
  readonly taken: number;
}

/** @param count places, at least 1. */
export function openSlots(count: number): Slots {
  const free = Array.from({ length: count }, (_, i) => i).reverse();
  const waiting = new Turns<(slot: number) => void>();
  return {
    take: (project) => {
      const slot = free.pop();
      if (slot !== undefined) return Promise.resolve(slot);
      return new Promise((resolve) => waiting.add(project, resolve));
    },
    give: (slot) => {
      const [next] = waiting.inTurn();
      if (next && waiting.serve(next.item)) next.item(slot);
      else free.push(slot);
    },
    get taken() {
      return count - free.length;
    },
  };
}
