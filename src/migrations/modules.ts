// Up to format 3, a brief could fix the interfaces of modules and a design. The agents of its units
// now find both among the facts.
import type { Brief, Unit } from "../core/brief/brief.ts";

export interface StoredUnit extends Unit {
  readonly interface?: string;
  /** Those of its files and folders that did not exist before the run. */
  readonly creates?: readonly string[];
}

interface StoredDesign {
  readonly design?: readonly { readonly topic: string; readonly says: string }[];
}

export function briefOf(stored: Brief & StoredDesign): Brief {
  if (stored.kind !== "change") return stored;
  const { design = [], ...brief } = stored;
  const notes = design.map(({ topic, says }) => `All units keep to this: ${topic} => ${says}`);
  const units = brief.units.map(({ interface: exported, ...unit }: StoredUnit) => {
    const added = [...notes, ...(exported ? [`Other units rely on:\n${exported}`] : [])];
    return added[0] ? { ...unit, facts: [unit.facts ?? [], added].flat().join("\n") } : unit;
  });
  return { ...brief, units };
}
