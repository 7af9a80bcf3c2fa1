// A brief that is divided into modules: what Quorum adds to it, and what it must keep to.
import {
  codePathsOf,
  isChild,
  ownsPath,
  type Brief,
  type Plan,
  type Unit,
} from "../../../core/brief/brief.ts";
import { interfaceText, modulesIn, type Module } from "./interface.ts";

/** Present where the work may be large enough for modules. */
export interface ModuleBounds {
  /** What the part or unit that the brief divides has to export. */
  readonly promised: readonly Module[];
  /** Whether the run has a plan of modules already. */
  readonly continues: boolean;
  /** Whether the whole program will be tested through the entry that this brief names. */
  readonly needsEntry?: boolean;
  readonly tokensMax: number;
  /** Whether a path did not exist before the run. */
  isNew(path: string): boolean;
}

/** Whether all of a unit's code is new in this run, so that nobody outside calls it yet. */
export const isNewCode = (unit: Unit): boolean =>
  unit.creates !== undefined && codePathsOf(unit).every((path) => unit.creates?.includes(path));

/** A file's name without its folder and extension. */
export const stemOf = (path: string): string => path.replace(/^.*\/|\.[^./]*$/gu, "");

/** Adds promised interfaces, new files, implied dependencies and a missing public entry. */
export function withModules(brief: Brief, bounds: ModuleBounds | undefined, issue: string): Brief {
  if (brief.kind !== "change" || !bounds) return brief;
  if (!bounds.continues && !brief.units.some((unit) => unit.interface)) return brief;
  const units = brief.units.map((unit, i): Unit => {
    const creates = codePathsOf(unit).filter((path) => bounds.isNew(path));
    const own = modulesIn(unit.interface);
    const inherited = bounds.promised.filter(
      ({ path, code }) =>
        unit === brief.units.findLast((one) => ownsPath(codePathsOf(one), path)) &&
        !brief.units.some((one) => one.revises?.includes(path)) &&
        !own.some((one) => one.path === path && one.code.includes(code)),
    );
    const used = brief.units.slice(0, i).filter((other) => refersTo(unit, other));
    return {
      ...unit,
      needs: [...new Set([...unit.needs, ...used.map(({ id }) => id)])],
      ...(unit.follows && { follows: unit.follows.filter((id) => !used.some((u) => u.id === id)) }),
      ...(inherited.length > 0 && { interface: interfaceText([...inherited, ...own]) }),
      ...(creates.length > 0 && { creates }),
    };
  });
  // An example cannot run before its module exists, and one that never ran must not bind.
  const unrun = new Set(units.filter(isNewCode).flatMap((unit) => unit.requirements));
  const requirements = brief.requirements.map((r) =>
    unrun.has(r.id) ? { ...r, example: null } : r,
  );
  const declared = units.flatMap((unit) => modulesIn(unit.interface)).map(({ path }) => path);
  const named = declared.filter((path) => issue.includes(path));
  const entry = brief.entry ?? (named.length > 0 ? named : declared.slice(-1));
  return { ...brief, units, requirements, entry };
}

function refersTo(unit: Unit, other: Unit): boolean {
  const imported = unit.interface?.match(/(?<=["'])\.\.?\/[\w./-]+/gu)?.map(stemOf) ?? [];
  const shown = codePathsOf({ ...unit, files: unit.context });
  return modulesIn(other.interface).some(
    ({ path }) => shown.includes(path) || imported.includes(stemOf(path)),
  );
}

/** One sentence for each mistake. */
export function moduleMistakes(units: readonly Unit[], bounds: ModuleBounds, linesMax: number) {
  const written = units.flatMap(codePathsOf);
  return [
    ...bounds.promised
      .filter(({ path }) => !ownsPath(written, path))
      .map(({ path }) => `No unit has ${path} in \`files:\`, and others rely on its interface.`),
    ...units.flatMap((unit, i) =>
      units.length > 1 && unit.interface && !isChild(unit) && unit.lines > linesMax
        ? [`Unit ${i + 1}: divide it into modules of at most ${linesMax} lines.`]
        : [],
    ),
  ];
}

/** Otherwise a missing entry would show only after the last unit, when no test can import it. */
export function entryMistakes({ units, entry = [] }: Plan, bounds: ModuleBounds): string[] {
  if (!bounds.needsEntry) return [];
  if (entry.length === 0 && units.some(isChild))
    return ["Name the files that the program's users import, in `public:`."];
  return entry
    .filter((path) => bounds.isNew(path) && !ownsPath(units.flatMap(codePathsOf), path))
    .map((path) => `${path} is public, but no unit has it in \`files:\`.`);
}
