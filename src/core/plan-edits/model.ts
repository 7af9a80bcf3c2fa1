// What people can do to the units of a plan, and what a run keeps of their edits. In each result, a
// unit comes after all that it needs.
import {
  codePathsOf,
  filesMaxOf,
  isChild,
  pathsOf,
  type Requirement,
  type Unit,
} from "../brief/brief.ts";
import { ancestorsOf, pathsOverlap, splitInPlace } from "../brief/unit-graph.ts";
import { no, ok, type Instant, type Result } from "../kernel.ts";

/** `error` says why not, as the rest of a sentence. */
export type EditedUnits = Result<readonly Unit[], string>;

const unique = <T>(list: readonly T[]): T[] => [...new Set(list)];
const idsOf = (units: readonly Unit[]): string => units.map(({ id }) => id).join(", ");

/** The units whose code it cannot do without. */
const buildsOn = ({ needs, follows = [] }: Unit): readonly string[] =>
  needs.filter((id) => !follows.includes(id));

/** @param earlier units that it comes after; those in `built` are more than a matter of order. */
function withDependencies(unit: Unit, built: readonly string[], earlier: readonly string[]): Unit {
  const { follows: _old, ...rest } = unit;
  const follows = unique(earlier).filter((id) => !built.includes(id));
  return { ...rest, needs: [...unique(built), ...follows], ...(follows.length > 0 && { follows }) };
}

/** For each unit, the ids of all that it builds on, directly or not. */
function foundationsIn(units: readonly Unit[]): (unit: Unit) => readonly string[] {
  const all = ancestorsOf({ units: units.map((one) => ({ ...one, needs: buildsOn(one) })) });
  return (unit) => [...(all?.[units.indexOf(unit)] ?? [])].flatMap((i) => units[i]?.id ?? []);
}

/**
 * Sorts the units as little as their dependencies ask for. Those that share a file come one after
 * the other, and a new project's setup comes before all.
 * @param chain ids that follow each other, unless that would be a circle.
 */
function arrangeUnits(units: readonly Unit[], chain: readonly string[] = []): readonly Unit[] {
  const before = ({ id }: Unit) => chain[chain.indexOf(id) - 1] ?? [];
  const [sorted, seen]: [Unit[], Set<string>] = [[], new Set()];
  const visit = (id: string): void => {
    const unit = units.find((one) => one.id === id);
    if (!unit || seen.has(id)) return;
    seen.add(id);
    buildsOn(unit).concat(before(unit)).forEach(visit);
    const wanted = unit.needs.concat(before(unit));
    const earlier = sorted
      .filter((one) => wanted.includes(one.id) || pathsOverlap(pathsOf(one), pathsOf(unit)))
      .map((one) => one.id);
    const setup = buildsOn(unit).length > 0 ? [] : sorted.filter((one) => one.starter);
    sorted.push(
      withDependencies(unit, [...buildsOn(unit), ...setup.map((one) => one.id)], earlier),
    );
  };
  units.forEach(({ id }) => visit(id));
  return sorted;
}

export function dropUnits(units: readonly Unit[], named: readonly Unit[]): EditedUnits {
  const left = units.filter((one) => !named.includes(one));
  if (left.every(({ starter }) => starter)) {
    return no("no unit would be left. `/quorum reject` rejects the whole brief");
  }
  const below = foundationsIn(units);
  const needing = left.filter((one) => named.some(({ id }) => below(one).includes(id)));
  if (needing.length > 0) {
    const needed = named.filter(({ id }) => needing.some((one) => below(one).includes(id)));
    const all = [...named, ...needing].map(({ id }) => id).join(" ");
    const way = needing.length < left.length ? `\`/quorum drop ${all}\`, or with ` : "";
    return no(
      `${idsOf(needing)} cannot be built without ${idsOf(needed)}. Change that with ${way}` +
        "`/quorum reject` and a reason",
    );
  }
  const past = (id: string): readonly string[] =>
    named.find((one) => one.id === id)?.needs.flatMap(past) ?? [id];
  return ok(
    arrangeUnits(left.map((one) => withDependencies(one, buildsOn(one), one.needs.flatMap(past)))),
  );
}

/** The merged unit has the id and the place of the first of them in the plan. */
export function mergeUnits(
  units: readonly Unit[],
  named: readonly Unit[],
  filesMax: number,
): EditedUnits {
  const parts = units.filter((one) => named.includes(one));
  const [first] = parts;
  if (!first || parts.length < 2) return no("it takes at least two units to merge");
  if (parts.some(({ newIssue }) => newIssue !== first.newIssue))
    return no("Quorum's own issues at the end cannot be merged with those of another kind");
  const child = parts.find((one) => isChild(one) && !one.newIssue);
  if (child) return no(`${child.id} is too large for one unit; a child run splits it`);
  const below = foundationsIn(units);
  const between = units.filter(
    (one) =>
      !parts.includes(one) &&
      parts.some(({ id }) => below(one).includes(id)) &&
      parts.some((part) => below(part).includes(one.id)),
  );
  if (between.length > 0) {
    const all = units.filter((one) => parts.includes(one) || between.includes(one));
    const command = `/quorum merge ${all.map(({ id }) => id).join(" ")}`;
    return no(`${idsOf(between)} must be built between them. \`${command}\` merges all of them`);
  }
  const whole = joinUnits(first, parts);
  const files = codePathsOf(whole).length;
  if (files > filesMaxOf(whole, filesMax)) {
    return no(
      `the unit would change ${files} files, and \`limits.filesPerUnitMax\` is ${filesMax}`,
    );
  }
  const renamed = (id: string): string => (parts.some((one) => one.id === id) ? first.id : id);
  const rest = units.flatMap((one) => {
    if (one !== first && parts.includes(one)) return [];
    const from = one === first ? parts : [one];
    const others = (ids: readonly string[]) => ids.map(renamed).filter((id) => id !== one.id);
    const [built, earlier] = [from.flatMap(buildsOn), from.flatMap(({ needs }) => needs)];
    return [withDependencies(one === first ? whole : one, others(built), others(earlier))];
  });
  return ok(arrangeUnits(rest));
}

function joinUnits(first: Unit, parts: readonly Unit[]): Unit {
  const all = <T>(of: (unit: Unit) => readonly T[] | undefined): T[] =>
    unique(parts.flatMap((one) => of(one) ?? []));
  const [sections, packages] = [all((one) => one.sections), all((one) => one.packages)];
  const [open, readings] = [all((one) => one.open), all((one) => one.readings)];
  const choices = all((one) => one.choices);
  const [toolchains, missing] = [all((one) => one.toolchains), all((one) => one.missingToolchains)];
  const start = parts.findLast((one) => one.start)?.start;
  const test = parts.findLast((one) => one.test)?.test;
  const generate = all((one) => (one.generate ? [one.generate] : [])).join(" && ");
  const mechanical = parts.reduce((sum, one) => sum + (one.mechanical ?? 0), 0);
  const { onlyTests: _, ...common } = first;
  const onlyTests = parts.every((one) => one.onlyTests);
  // Beside code, the files of a unit of tests are tests again.
  const isAbsorbed = (one: Unit) => one.onlyTests && !onlyTests;
  return {
    ...common,
    ...(onlyTests && { onlyTests }),
    ...(parts.some((one) => one.changesPage) && { changesPage: true }),
    ...(start && { start }),
    ...(test && { test }),
    ...(toolchains.length > 0 && { toolchains }),
    ...(missing.length > 0 && { missingToolchains: missing }),
    ...(generate !== "" && { generate }),
    ...(mechanical > 0 && { mechanical }),
    title: parts.map(({ title }) => title).join("; "),
    does: parts.map(({ does }) => does).join("\n"),
    requirements: all((one) => one.requirements),
    files: all((one) => (isAbsorbed(one) ? [] : one.files)),
    context: all((one) => one.context),
    tests: all((one) => (isAbsorbed(one) ? one.files : one.tests)),
    outdated: all((one) => one.outdated),
    lines: parts.reduce((sum, { lines }) => sum + lines, 0),
    ...(open.length > 0 && { open }),
    ...(readings.length > 0 && { readings }),
    ...(choices.length > 0 && { choices }),
    ...(sections.length > 0 && { sections }),
    ...(packages.length > 0 && {
      packages: [...new Map(packages.map((one) => [JSON.stringify(one), one])).values()],
    }),
  };
}

/** Each of the named units starts when the one before it is merged. */
export function reorderUnits(units: readonly Unit[], named: readonly Unit[]): EditedUnits {
  if (named.length < 2) return no("it takes at least two units to reorder");
  const below = foundationsIn(units);
  for (const [i, unit] of named.entries()) {
    const later = named.slice(i + 1).find(({ id }) => below(unit).includes(id));
    if (later) return no(`${unit.id} builds on ${later.id}, so it cannot come first`);
  }
  const queue = [...named];
  const moved = units.map((one) => (named.includes(one) ? (queue.shift() ?? one) : one));
  const chain = named.map(({ id }) => id);
  return ok(arrangeUnits(moved, chain));
}

/** @param inner the agents' units for unit `i`, each of which needs only earlier ones. */
export function divideUnit(units: readonly Unit[], i: number, inner: readonly Unit[]) {
  const old = units[i];
  const after = splitInPlace({ units }, i, inner).units;
  const pieces = [...after.slice(i, i + 1), ...after.slice(units.length)];
  const ids = pieces.map(({ id }) => id);
  const own = pieces.map((piece, j) => {
    const built = (inner[j] ? buildsOn(inner[j]) : []).flatMap(
      (id) => ids[inner.findIndex((one) => one.id === id)] ?? [],
    );
    const earlier = [...piece.needs, ...(old?.needs ?? [])];
    return withDependencies(piece, [...(old ? buildsOn(old) : []), ...built], earlier);
  });
  const spread = (list: readonly string[]) => list.flatMap((id) => (id === old?.id ? ids : id));
  return arrangeUnits(
    units.flatMap((one) =>
      one === old ? own : withDependencies(one, spread(buildsOn(one)), spread(one.needs)),
    ),
  );
}

// The events by which a brief changes before it is approved, and what a run keeps of them.

export interface PlanEdit {
  readonly kind: "planEdited";
  readonly verb: "drop" | "merge" | "split" | "reorder";
  /** Ids, in the order in which they were named. */
  readonly units: readonly string[];
  /** How to split, in the person's words. */
  readonly how?: string;
}

/** A change to the brief that an approval must come after. */
interface Replacement {
  /** The first revision of the run that has it. */
  readonly revision: number;
  /** The id of the person whose command says exactly what changed; null for agents' work. */
  readonly by: number | null;
  /** When the status comment showed it. */
  readonly shownAt?: Instant;
}

/** Present once a brief was rejected or edited, or its issue was edited before the approval. */
export interface Planning {
  readonly replacements: readonly Replacement[];
  /** What the latest change was, as a sentence that is not escaped. */
  readonly note: string;
  /** The brief that was rejected last, as agents read it. */
  readonly rejected?: string;
  /** A rejection used to need a retry, so one retry is accepted after it. */
  readonly takesRetry?: boolean;
  /** The next brief waits for approval, whatever the run was started with. */
  readonly isGated?: boolean;
  /** Agents are splitting this unit. */
  readonly split?: { readonly unit: number; readonly how: string } | null;
  /** The open points as they were before an edit of the plan, so that each keeps its number. */
  readonly topics?: readonly string[] | null;
  readonly dropped?: readonly DroppedUnit[];
  /** New briefs for edits by people without write access. */
  readonly untrustedEdits?: number;
  /** New briefs for edits by the person who started the run. */
  readonly starterEdits?: number;
  /** `updatedAt` of the version of the issue that the run works from. */
  readonly issueAt?: Instant;
}

interface DroppedUnit {
  readonly title: string;
  readonly by: string;
  /** What the issue asks for and no other unit does. */
  readonly requirements: readonly Requirement[];
  readonly sections: readonly string[];
}
