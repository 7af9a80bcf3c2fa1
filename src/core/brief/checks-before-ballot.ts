// What is wrong with a proposed change before anything is run, in sentences for its author.
import type { Package } from "../../languages/packages.ts";
import { toolchainsMax } from "../recipe/toolchains.ts";
import { parseStoredPath } from "../tree.ts";
import {
  codePathsOf,
  exemptFiles,
  filesMaxOf,
  isChild,
  pathsOf,
  type Brief,
  type Requirement,
  type Unit,
} from "./brief.ts";
import { isQuoted } from "./issue.ts";

export type ChangeBrief = Extract<Brief, { readonly kind: "change" }>;

/** What a brief has to keep to. Its form must tell every limit by which it can be refused. */
export interface BriefBounds {
  /** The issue as the agents see it. */
  readonly issue: string;
  /** How a unit says that it changes a page; empty or absent where agents can see none. */
  readonly pageRule?: string;
  /** Requirements that are settled; empty where the brief states its own. */
  readonly given: readonly Requirement[];
  readonly unitsMax: number;
  /** The language in which texts for people are written. */
  readonly language?: string | undefined;
  /** A person asked for several units. */
  readonly splits?: boolean;
  /** Solvers are at work on the whole issue. */
  readonly hasEarlySolutions?: boolean;
  /** A person reads the plan, and can answer its open points, before the work starts. */
  readonly awaitsApproval?: boolean;
  /** Authors take the names of what they add from the brief. */
  readonly isFollowed?: boolean;
  /** How its first unit may rearrange the code; empty or absent where it may not. */
  readonly rearrangeRule?: string;
  /** Of one unit; absent unless the repository has set a limit. */
  readonly filesMax?: number | undefined;
  /** Whether a file only tells of the code; a few such may come on top of `filesMax`. */
  readonly isDocumentation?: (path: string) => boolean;
  readonly linesMax: number;
  /** Whether a unit may be a part for a child run. */
  readonly parts: boolean;
  /** Names of the measures in the settings. */
  readonly metrics: readonly string[];
  /** Absent where no package can be added. */
  readonly packages?: {
    readonly manifests: readonly string[];
    mistake(wanted: Package): string | null;
  };
  /** How to write a contract; empty or absent where none is offered. */
  readonly contractRule?: string;
  /** A sandbox can run the generator of a unit. */
  readonly runsCommands?: boolean;
  mayWrite(path: string): boolean;
  /** Its change is handed over as a patch. */
  readonly isLeftToPerson?: (path: string) => boolean;
  isTest(path: string): boolean;
}

/** One sentence for each mistake; none for a brief that can be put to ballots. */
export function briefMistakes(brief: Brief, bounds: BriefBounds): readonly string[] {
  const { given, issue, unitsMax } = bounds;
  if (brief.kind === "question") return [];
  if (brief.kind !== "change") {
    return given.length > 0 ? ["The requirements are settled: name units, or ask a question."] : [];
  }
  const { units, requirements } = brief;
  const musts = requirements.filter(({ kind }) => kind === "must");
  const uncovered = given.filter(({ id }) => !units.some((u) => u.requirements.includes(id)));
  return [
    ...(units.length > unitsMax ? [`There may be at most ${unitsMax} units.`] : []),
    ...(bounds.splits && units.length < 2 ? ["There must be at least two units."] : []),
    ...(musts.length + given.length === 0 ? ["There is no line `must:`."] : []),
    ...musts
      .filter((one) => !isQuoted(one.quote, issue))
      .map(({ says }) => `The \`quote:\` for "${says}" is missing, or not copied from the issue.`),
    ...uncovered.map(({ id }) => `No unit covers ${id}.`),
    ...units.flatMap((unit, i) =>
      unitMistakes(unit, units.slice(0, i), bounds).map((one) => `Unit ${i + 1}: ${one}.`),
    ),
  ];
}

/** People must be able to read the whole command in the plan. */
export const commandCharsMax = 300;

function unitMistakes(
  unit: Unit,
  earlier: readonly Unit[],
  bounds: BriefBounds,
): readonly string[] {
  const { parts, mayWrite, isTest, isDocumentation = () => false } = bounds;
  const filesMax = filesMaxOf(unit, bounds.filesMax ?? Infinity);
  const paths = codePathsOf(unit).filter((path) => !isTest(path));
  const files = paths.length - exemptFiles(paths.length, paths.filter(isDocumentation).length);
  const mixed = pathsOf({ ...unit, files: [] }).filter(
    (path) => parseStoredPath(path) !== null && !isTest(path),
  );
  const rules: readonly (readonly [broken: boolean, mistake: string])[] = [
    [unit.title === "" || unit.does === "", "it needs a title and `does:`"],
    [
      unit.needs.some((id) => !earlier.some((u) => u.id === id)),
      "`after:` may name only earlier units",
    ],
    [unit.duty !== undefined && !bounds.rearrangeRule, "no `rearrange:` is allowed here"],
    [
      unit.duty !== undefined && earlier.length + unit.requirements.length > 0,
      "`rearrange:` comes first, and has no `must:` or `stays:`",
    ],
    [isChild(unit) && !parts, "it cannot be a `part:` here; split it into units"],
    [isChild(unit) && unit.requirements.length === 0, "a part needs a requirement"],
    [!isChild(unit) && files === 0 && !unit.onlyTests, "it needs `files:`"],
    [
      earlier.length > 0 &&
        paths.length > 0 &&
        paths.every((path) => bounds.isLeftToPerson?.(path)),
      "it has nothing that Quorum may push, so name its files in another unit",
    ],
    [unit.generate !== undefined && !bounds.runsCommands, "no `generate:` can be run here"],
    [
      [unit.generate, unit.test].some((one = "") => one.length > commandCharsMax),
      `\`generate:\` and \`test:\` may have ${commandCharsMax} characters`,
    ],
    [
      (unit.start?.length ?? 0) > commandCharsMax,
      `\`start:\` may have ${commandCharsMax} characters`,
    ],
    [unit.toolchains !== undefined && !bounds.runsCommands, "no `toolchain:` can be run here"],
    [(unit.toolchains?.length ?? 0) > toolchainsMax, `it may name ${toolchainsMax} toolchains`],
    [
      !isChild(unit) && mixed.length > 0,
      `\`tests:\` may name only files that hold tests alone, not ${mixed.join(", ")}`,
    ],
    [
      !isChild(unit) && files > filesMax,
      `it may change at most ${filesMax} files besides tests, unless it is \`mechanical:\``,
    ],
    ...pathsOf(unit).map((path) => {
      const cause =
        !isChild(unit) && path.endsWith("/") ? "is a folder; name its files" : "cannot be changed";
      return [parseStoredPath(path) === null || !mayWrite(path), `${path} ${cause}`] as const;
    }),
  ];
  const mistakes = rules.flatMap(([broken, mistake]) => (broken ? [mistake] : []));
  return [...mistakes, ...packageMistakes(unit, bounds)];
}

export const packagesMax = 50;

function packageMistakes(unit: Unit, { packages }: BriefBounds): readonly string[] {
  if (!unit.packages) return [];
  if (!packages) return ["no package can be added in this run; do without, or ask a question"];
  if (isChild(unit)) return ["a part cannot add packages; add them in a unit before it"];
  if (unit.packages.length > packagesMax) return [`it may add at most ${packagesMax} packages`];
  return unit.packages.flatMap((one) => packages.mistake(one) ?? []);
}
