// The units that earlier releases added to the plan of a whole program. Later events name them by
// their place, so their number and order must stay as they were.
import type { Measure, Requirement, Unit } from "../../core/brief/brief.ts";
import { ownUnitFilesMax } from "../../core/config/settings.ts";
import { clipText } from "../../core/text/clip.ts";
import type { ProgramFacts } from "../facts.ts";
import type { Duty, Round, Survey } from "./stored.ts";

export interface Added {
  readonly unit: Unit;
  readonly duty: Duty;
}

type Draft = Pick<Unit, "title" | "does"> & Partial<Omit<Unit, "duty">> & Pick<Added, "duty">;

const blank = { requirements: [], needs: [], files: [], context: [], tests: [], outdated: [] };

const lastNumberIn = (units: readonly Unit[]): number =>
  Math.max(0, ...units.map(({ id }) => Number(id.slice(1))));

/** A fix was an ordinary unit in all that the fold depends on. */
function numbered(before: readonly Unit[], drafts: readonly Draft[]): readonly Added[] {
  return drafts.map(({ duty, ...draft }, n) => {
    const kind = duty.kind === "refactoring" ? duty.kind : "closing";
    const id = `u${lastNumberIn(before) + n + 1}`;
    const marked = duty.kind !== "fix" && ({ duty: { kind } } as const);
    return { duty, unit: { ...blank, lines: 60, ...draft, id, ...marked } };
  });
}

const asksForReadme = ({ read, says }: Requirement): boolean =>
  read && /(?:^(?:the )?|\ba (?:\w+ )?)`?readme\b/iu.test(says);

const readmeUnit = ({ requirements }: ProgramFacts, problems: readonly string[] = []): Draft => ({
  duty: { kind: "readme" },
  title: problems.length > 0 ? "Correct the README's examples" : "Write the README",
  does:
    problems.join("\n") ||
    "In README.md alone, say what the program is for, how to use it, and how to run its tests.",
  requirements: requirements.filter(asksForReadme).map(({ id }) => id),
  files: ["README.md"],
});

/** The units that followed the last one of the brief. */
export function closingUnits(program: ProgramFacts, withReadme: boolean): readonly Added[] {
  const sections = program.sections().map(({ id }) => id);
  const tests: Draft = {
    duty: { kind: "conformance" },
    title: "Add conformance tests",
    does: "Test the public interface against the issue, and correct the code where a test fails.",
    onlyTests: true,
    mayFixCode: true,
    ...(sections[0] && { sections }),
  };
  return numbered(program.plan.units, withReadme ? [tests, readmeUnit(program)] : [tests]);
}

/** The units for the findings of a round. @param duties those of the units so far. */
export function followUpUnits(program: ProgramFacts, round: Round, duties: readonly Duty[]) {
  const { units } = program.plan;
  const repairs = numbered(units, repairsFor(program, round, duties));
  const repaired = [...units, ...repairs.map(({ unit }) => unit)];
  const renumber = (id: string): string => `u${lastNumberIn(repaired) + Number(id.slice(1))}`;
  const refactorings = round.refactorings.map(({ id, title, does, files, lines, needs }): Added => {
    const duty = { kind: "refactoring" } as const;
    const after = [...repairs.map(({ unit }) => unit.id), ...needs.map(renumber)];
    const unit = { ...blank, id: renumber(id), duty, title, does, files, lines, needs: after };
    return { duty, unit };
  });
  const added = [...repairs, ...refactorings];
  if (duties.some(({ kind }) => kind === "readme") || !program.started.sandboxed) return added;
  const earlier = added.map(({ unit }) => unit);
  const readme = { ...readmeUnit(program), needs: earlier.map(({ id }) => id) };
  return [...added, ...numbered([...units, ...earlier], [readme])];
}

/** Requirements with a threshold that no command of the settings measures. */
export const scriptedRequirements = ({ requirements, started }: ProgramFacts) =>
  requirements.flatMap(({ id, measure }) =>
    measure && !Object.hasOwn(started.config.measures, measure.metric) ? { id, measure } : [],
  );

const reaches = (value: number, { op, value: bar }: Measure): boolean =>
  (op.includes("=") && value === bar) ||
  (op.includes("<") && value < bar) ||
  (op.includes(">") && value > bar);

/** Those that the round did not show to hold, each with whether it had a script. */
export const missedThresholds = (program: ProgramFacts, { survey, scripts }: Round) =>
  scriptedRequirements(program).flatMap((one, n) => {
    const { value = null } = survey.readings[n] ?? {};
    const holds = value !== null && reaches(value, one.measure);
    return holds ? [] : { ...one, hasScript: Boolean(scripts[n]) };
  });

function repairsFor(program: ProgramFacts, round: Round, duties: readonly Duty[]): Draft[] {
  const { upheld, survey, refactorings } = round;
  const byFile = Map.groupBy(upheld, ({ why }) =>
    why.match(/[\w./@-]+\.\w+/gu)?.find(program.isSource),
  );
  const missed = missedThresholds(program, round).filter(({ hasScript }) => hasScript);
  const tried = duties.flatMap((duty) => (duty.kind === "cleanup" ? duty.refs : []));
  const fresh = survey.leftovers.filter(
    ({ kind, refs }) => kind !== "tested" && refs.some((ref) => !tried.includes(ref)),
  );
  return [
    ...[...byFile].map(([file, cases]) => fixUnit(program, file, cases)),
    ...missed.map(({ id, measure: { metric, op, value } }): Draft => ({
      duty: { kind: "threshold" },
      title: `Meet the threshold of ${id}`,
      does: `The program misses ${metric} ${op} ${value}. Reach that without changing any result.`,
      requirements: [id],
    })),
    ...(fresh.length > 0 && refactorings.length === 0 ? [cleanupUnit(program, fresh)] : []),
    ...(survey.readme.length > 0 ? [readmeUnit(program, survey.readme)] : []),
  ];
}

function fixUnit(program: ProgramFacts, file: string | undefined, cases: Round["upheld"]): Draft {
  const musts = program.requirements.filter((r) => r.kind === "must" && !r.read && !r.measure);
  const general = musts.find(({ example }) => !example) ?? musts[0];
  const causes = cases.map(({ name, why }) => `- ${name}: ${why}`).join("\n");
  return {
    duty: { kind: "fix", cases: cases.map(({ name }) => name) },
    title: `Fix conformance failures${file ? ` in ${file}` : ""}`,
    does: `Fix each of these causes in general, and nothing else.\n${clipText(causes, 6000)}`,
    requirements: general ? [general.id] : [],
    files: file ? [file] : [],
  };
}

function cleanupUnit({ started }: ProgramFacts, all: Survey["leftovers"]): Draft {
  const filesOf = (some: Survey["leftovers"]) => [
    ...new Set(some.flatMap(({ refs }) => refs.map((ref) => ref.replace(/#[^#]*$/u, "")))),
  ];
  const filesMax = ownUnitFilesMax(started.config);
  const taken = all
    .slice(0, 20)
    .filter((_, n) => n === 0 || filesOf(all.slice(0, n + 1)).length <= filesMax);
  const list = taken.map(({ kind, refs }) => `${kind}: ${refs.join(", ")}`).join("\n");
  return {
    duty: { kind: "cleanup", refs: taken.flatMap(({ refs }) => refs) },
    title: "Remove repeated helpers and dead code",
    does: `Keep one copy of what is repeated, and remove what is unused.\n${list}`,
    files: filesOf(taken),
  };
}
