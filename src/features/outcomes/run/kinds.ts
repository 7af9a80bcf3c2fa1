// The kinds by which units are compared. A unit has several.
import type { Unit } from "../../../core/brief/plan.ts";
import type { Won } from "../../../core/election/winner.ts";

type Facts = Pick<Unit, "duty"> & {
  readonly isNew: boolean;
  readonly lines: number;
  readonly won: Won | null;
};

const table: Readonly<Record<string, (facts: Facts) => boolean>> = {
  "changes existing code": ({ duty, isNew }) => !duty && !isNew,
  "adds files": ({ duty, isNew }) => !duty && isNew,
  "finishes the program": ({ duty }) => duty !== undefined,
  "up to 20 lines": ({ lines }) => lines <= 20,
  "21 to 100 lines": ({ lines }) => lines > 20 && lines <= 100,
  "over 100 lines": ({ lines }) => lines > 100,
  unanimous: ({ won }) => won !== null && won.votes > 0 && won.disagreed.length === 0,
  contested: ({ won }) => won !== null && won.disagreed.length > 0,
  repaired: ({ won }) => won !== null && won.votes > 0 && won.repaired,
  "read, not run": ({ won }) => won?.read === true,
};

export const kindNames = Object.keys(table);

/** Without a winner, the brief's estimates decide. */
export function kindsOf(unit: Unit, won: Won | null): readonly string[] {
  const isNew = won?.code.some(({ kind }) => kind === "create") ?? (unit.creates?.length ?? 0) > 0;
  const facts = { ...unit, isNew, lines: won?.lines ?? unit.lines, won };
  return kindNames.filter((name) => table[name]?.(facts));
}
