// The DAG of a plan: who needs whom, directly or through others.
import type { Plan } from "./plan.ts";

/**
 * For each unit, by index, the units that it needs directly or through others.
 * @returns null when the needs run in a circle.
 */
export function ancestorsOf(plan: Plan): readonly ReadonlySet<number>[] | null {
  const order = orderOf(plan);
  if (order === null) return null;
  const indexOf = new Map(plan.units.map((u, i) => [u.id, i]));
  const all: Set<number>[] = plan.units.map(() => new Set());
  for (const i of order) {
    for (const id of plan.units[i]?.needs ?? []) {
      const need = indexOf.get(id);
      if (need === undefined) continue;
      all[i]?.add(need);
      for (const further of all[need] ?? []) all[i]?.add(further);
    }
  }
  return all;
}

/** Indices of units so that each follows its dependencies; null if they form a cycle. */
export function orderOf(plan: Plan): readonly number[] | null {
  const dependents = dependentsOf(plan);
  const missing = plan.units.map((u) => u.needs.length);
  const ready = missing.flatMap((count, i) => (count === 0 ? [i] : []));
  const order: number[] = [];
  for (let at = 0; at < ready.length; at += 1) {
    const i = ready[at] ?? 0;
    order.push(i);
    for (const j of dependents[i] ?? []) {
      const left = (missing[j] ?? 0) - 1;
      missing[j] = left;
      if (left === 0) ready.push(j);
    }
  }
  return order.length === plan.units.length ? order : null;
}

/** For each unit, by index, the indices of the units that need it directly. */
export function dependentsOf(plan: Plan): readonly (readonly number[])[] {
  const indexOf = new Map(plan.units.map((u, i) => [u.id, i]));
  const dependents: number[][] = plan.units.map(() => []);
  plan.units.forEach((unit, i) => {
    for (const need of unit.needs) {
      const j = indexOf.get(need);
      if (j !== undefined) dependents[j]?.push(i);
    }
  });
  return dependents;
}
