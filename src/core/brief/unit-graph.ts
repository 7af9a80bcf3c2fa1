// How the units of a plan relate: who needs whom, which files they share, which requirements they
// serve, and how one is replaced by several.
import { memoizeWeakly } from "../kernel.ts";
import { highestIdNumber, isChild, ownsPath, pathsOf, type Plan, type Unit } from "./brief.ts";

/**
 * For each unit, by index, the units that it needs directly or through others.
 * @returns null when the needs run in a circle.
 */
export function ancestorsOf(plan: Plan): readonly ReadonlySet<number>[] | null {
  const order = dependencyOrderOf(plan);
  if (order === null) return null;
  const needs = needsOf(plan);
  const all = needs.map(() => new Set<number>());
  for (const i of order) all[i] = new Set(needs[i]?.flatMap((j) => [j, ...(all[j] ?? [])]));
  return all;
}

/** Indices of units so that each follows its dependencies; null if they form a cycle. */
export function dependencyOrderOf(plan: Plan): readonly number[] | null {
  const dependents = dependentsOf(plan);
  const missing = plan.units.map((u) => u.needs.length);
  const order = missing.flatMap((count, i) => (count === 0 ? [i] : []));
  // An array's iterator also visits what is added meanwhile.
  for (const i of order) {
    for (const j of dependents[i] ?? []) {
      missing[j] = (missing[j] ?? 0) - 1;
      if (missing[j] === 0) order.push(j);
    }
  }
  return order.length === plan.units.length ? order : null;
}

/** For each unit, by index, the indices of the units that need it directly. */
export const dependentsOf = ({ units }: Plan) => dependentsAmong(units);

/** Each merge asks, and a plan may have thousands of units. */
const dependentsAmong = memoizeWeakly((units: readonly Unit[]): readonly (readonly number[])[] => {
  const dependents: number[][] = units.map(() => []);
  for (const [i, needs] of needsOf({ units }).entries())
    for (const j of needs) dependents[j]?.push(i);
  return dependents;
});

/** For each unit, the indices of the units that it needs directly. */
function needsOf({ units }: Plan): readonly (readonly number[])[] {
  const indexOf = new Map(units.map(({ id }, i) => [id, i]));
  return units.map(({ needs }) => needs.flatMap((id) => indexOf.get(id) ?? []));
}

// The files and folders that a unit or a part names as its own.

export const pathsOverlap = (a: readonly string[], b: readonly string[]): boolean =>
  a.some((path) => ownsPath(b, path)) || b.some((path) => ownsPath(a, path));

/** A part that says where both its code and its tests go can work beside other parts. */
export const isDeclared = (unit: Unit): boolean =>
  isChild(unit) && unit.files.length > 0 && unit.tests.length > 0;

export const areIndependent = (a: Unit, b: Unit): boolean =>
  isDeclared(a) && isDeclared(b) && !pathsOverlap(pathsOf(a), pathsOf(b));

/** `src/a/` and `src/a/**` name the folder `src/a`. */
export const claimOf = (ref: string): string => ref.replace(/\/\*{0,2}$/u, "");

/**
 * Replaces an active unit with several. The first of them takes the old one's index and id, the
 * others go to the end of the plan, and whoever needed the old one needs them all.
 * @param inner at least one unit; each needs only earlier ones of this list.
 */
export function splitInPlace(plan: Plan, i: number, inner: readonly Unit[]): Plan {
  const old = plan.units[i];
  if (!old) return plan;
  const last = highestIdNumber(plan.units);
  const ids = new Map(inner.map(({ id }, j) => [id, j === 0 ? old.id : `u${last + j}`]));
  const [first = old, ...more] = inner.map((unit): Unit => {
    const needs = unit.needs.flatMap((id) => ids.get(id) ?? []);
    const id = ids.get(unit.id) ?? unit.id;
    return { ...unit, id, needs: needs.length > 0 ? needs : old.needs };
  });
  const others = plan.units.map((unit): Unit => ({
    ...unit,
    needs: unit.needs.flatMap((id) => (id === old.id ? [...ids.values()] : [id])),
  }));
  return { ...plan, units: [...others.with(i, first), ...more] };
}
