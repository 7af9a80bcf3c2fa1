// Which runs verify their whole program, and the units that Quorum adds to their plan to verify
// and finish it.
import {
  codePathsOf,
  emptyLists,
  highestIdNumber,
  measureLine,
  type Requirement,
  type Unit,
} from "../../../core/brief/brief.ts";
import { ownUnitFilesMax } from "../../../core/config/settings.ts";
import type { Leftover, Patch } from "../../../core/election/election.ts";
import type { JudgedCase, Round } from "../../../core/election/outcome.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { Run } from "../../../core/run/state.ts";
import { dutyOf, verifiesWhole } from "../../../core/run/unit/terms.ts";
import { clipText } from "../../../core/text/clip.ts";
import { languageOf, supportAt } from "../../../languages/table.ts";
import { reachesBar, readingText } from "../../measurements/model.ts";
import { documentsOf, topicOf } from "../../specification/model/outline.ts";
import {
  batchesOf,
  isNormative,
  sectionsNamed,
  specLimits,
  type SpecSection,
} from "../../specification/model/section.ts";
import { authorOf } from "../model/conformance-round.ts";
import { specOf } from "../../specification/state.ts";
import { isRemovable, leftoverText, readmePath } from "../model/dead-code-and-exports.ts";
import { refactoringLimits } from "../prompts.ts";

/** The files that users import; all planned source files where the brief names none. */
export function entryOf({ plan }: Run): readonly string[] {
  if (plan.entry?.length) return plan.entry;
  const paths = plan.units.flatMap((unit) => (unit.duty ? [] : codePathsOf(unit)));
  return [...new Set(paths)].filter((path) => languageOf(path) !== null);
}

/** Whether the program's language has a script harness. */
export const runsScripts = (run: Run): boolean =>
  entryOf(run).some((path) => supportAt(path)?.harness !== undefined);

/** The sections of each test author; one empty batch where the issue is all there is. */
export function testBatches(run: Run): readonly (readonly SpecSection[])[] {
  const [spec, { started }] = [specOf(run), run];
  const all = spec?.sections ?? [];
  const left = new Set(sectionsNamed(all, spec?.unassigned?.flatMap((one) => one.sections) ?? []));
  const tested = all.filter((one) => isNormative(one) && !left.has(one));
  if (tested.length === 0) return [[]];
  // Thorough tests are longer than their text, and have to fit into one reply.
  const charsMax = specLimits(started.config).batch * 0.6;
  const topics = started.sandboxed ? documentsOf(tested, charsMax) : [tested];
  return topics.flatMap((sections) => batchesOf(sections, charsMax));
}

/** Whether the first test author writes helpers for the others. */
export const hasLeadAuthor = (run: Run): boolean =>
  run.started.sandboxed && testBatches(run).length > 1;

/** Its topic and number. The number is last, since Go skips files that end in a platform's name. */
export function batchName(run: Run, batch: number): string {
  const sections = run.started.sandboxed ? (testBatches(run)[batch] ?? []) : [];
  return [...topicOf(sections, specOf(run)?.sections ?? []), batch + 1].join("_");
}

/** Requirements with a threshold that no command of the settings measures. */
export const scriptedRequirements = ({ requirements, started }: Run) =>
  requirements.flatMap(({ measure, ...rest }) =>
    measure && !Object.hasOwn(started.config.measures, measure.metric)
      ? [{ ...rest, measure }]
      : [],
  );

/** Whether it asks for a README. One that only refers to the README is about the code. */
export const isAboutReadme = ({ read, says }: Requirement): boolean =>
  read && /(?:^(?:the )?|\ba (?:\w+ )?)`?readme\b/iu.test(says);

/** Whether the requirement is checked by running the README's examples. */
export const runsExamplesFor = (run: Run, requirement: Requirement): boolean =>
  isAboutReadme(requirement) && verifiesWhole(run) && runsScripts(run);

/** What the last round measured for each of those requirements. */
export const measurementsOf = (run: Run) =>
  scriptedRequirements(run).map(({ id, measure }, n) => {
    const { value = null, because = "not measured yet" } =
      run.features.wholeProgram?.last.survey.readings[n] ?? {};
    const text = `${measureLine(measure)}: ${readingText({ value, because })}`;
    const script = run.features.wholeProgram?.last.scripts[n] ?? "";
    return { id, measure, script, text, holds: reachesBar(value, measure) };
  });

/** What the last round left open besides failing tests. A person has to accept each line. */
export function unverifiedLines(run: Run): readonly string[] {
  if (!run.features.wholeProgram) return [];
  const { suites, survey } = run.features.wholeProgram.last;
  const untested = testBatches(run).flatMap((batch, n) =>
    suites[n] ? [] : batch.map(({ id }) => id),
  );
  return [
    ...(untested.length > 0 ? [`no usable tests for sections ${untested.join(", ")}`] : []),
    ...measurementsOf(run).flatMap(({ id, text, holds }) => (holds ? [] : [`${id} ${text}`])),
    ...survey.readme.map((problem) => `${readmePath}: ${problem}`),
  ];
}

// The units that Quorum adds.

type UnitDraft = Pick<Unit, "title" | "does"> & Partial<Unit>;

const blank = { ...emptyLists, lines: 60 };

function numberUnits({ plan }: Run, drafts: readonly UnitDraft[]): readonly Unit[] {
  const last = highestIdNumber(plan.units);
  return drafts.map((draft, n) => ({ ...blank, ...draft, id: `u${last + n + 1}` }));
}

/** The units that follow the last one of the brief; none if the plan has them already. */
export function closingUnits(run: Run): readonly Unit[] {
  if (!verifiesWhole(run)) return [];
  const duties = run.plan.units.map((unit) => dutyOf(run, unit)?.kind);
  if (duties.includes("conformance")) return [];
  const tests: UnitDraft = {
    duty: { kind: "conformance" },
    title: "Add conformance tests",
    does: "Test the public interface, without having seen the implementation.",
  };
  // Where refactorings are planned, the README waits for them, because it has to describe them.
  const isWrittenElsewhere =
    duties.includes("readme") || (run.started.sandboxed && !run.started.writesReadmeFirst);
  return numberUnits(run, isWrittenElsewhere ? [tests] : [tests, readmeUnit(run, [])]);
}

const readmeUnit = (run: Run, problems: readonly string[]): UnitDraft => ({
  duty: { kind: "readme" },
  title: problems.length > 0 ? "Correct the README's examples" : "Write the README",
  does:
    problems.join("\n") ||
    `In ${readmePath} alone, say what the program is for, how to use its public interface, with ` +
      "a few short examples, its limits, and how to run its tests. For maintainers, say what " +
      "each source folder does, which design decisions hold across them, and what the ids in " +
      "titles of tests cite, if they have any. Add at most 130 lines. Keep existing text that " +
      "is still true. Its examples are run, and their results are checked.",
  requirements: run.requirements.filter(isAboutReadme).map(({ id }) => id),
  files: [readmePath],
  context: entryOf(run),
});

/** A unit for each finding of a round. Causes in one file share a unit, to avoid conflicts. */
export function followUpUnits(run: Run, round: Round): readonly Unit[] {
  const repairs = numberUnits(run, repairsFor(run, round));
  const refactorings = refactoringUnits(run, round.refactorings, repairs);
  const added = [...repairs, ...refactorings];
  const hasReadme = run.plan.units.some((unit) => dutyOf(run, unit)?.kind === "readme");
  if (hasReadme || !run.started.sandboxed) return added;
  const id = `u${highestIdNumber([...run.plan.units, ...added]) + 1}`;
  return [...added, { ...blank, ...readmeUnit(run, []), id, needs: added.map((unit) => unit.id) }];
}

/**
 * Refactorings come after the repairs, whose authors were told where the code is before it moves.
 */
function refactoringUnits(run: Run, planned: readonly Unit[], repairs: readonly Unit[]) {
  const last = highestIdNumber([...run.plan.units, ...repairs]);
  const renumber = (id: string): string => `u${last + Number(id.slice(1))}`;
  return planned.map(({ id, title, does, files, lines, needs }): Unit => ({
    ...blank,
    id: renumber(id),
    duty: { kind: "refactoring" },
    title,
    does: `${does}\nOnly the public interface keeps its names, so compare calls of that.`,
    files,
    context: entryOf(run),
    lines,
    // Imports and tests follow in files that their planner may not have listed.
    mechanical: refactoringLimits.filesMax,
    needs: [...repairs.map((unit) => unit.id), ...needs.map(renumber)],
  }));
}

function repairsFor(run: Run, { upheld, survey, refactorings }: Round): readonly UnitDraft[] {
  const fileOf = ({ why }: JudgedCase) =>
    why.match(/[\w./@-]+\.\w+/gu)?.find((one) => languageOf(one));
  const missed = measurementsOf(run).filter(({ holds, script }) => !holds && script !== "");
  const tried = run.plan.units.flatMap(({ duty }) => (duty?.kind === "cleanup" ? duty.refs : []));
  const fresh = survey.leftovers.filter(
    (one) => isRemovable(one) && one.refs.some((ref) => !tried.includes(ref)),
  );
  return [
    ...[...Map.groupBy(upheld, fileOf)].map(([file, cases]) => fixUnit(run, file, cases)),
    ...missed.map(({ id, text }): UnitDraft => {
      const serving = run.plan.units.filter((unit) => unit.requirements.includes(id));
      return {
        duty: { kind: "threshold", requirement: id },
        title: `Meet the threshold of ${id}`,
        does: `The program misses ${text}. Reach the threshold without changing any result.`,
        requirements: [id],
        files: [...new Set([...serving.flatMap(({ files }) => files), ...entryOf(run)])],
      };
    }),
    // The next round finds what the refactorings leave.
    ...(fresh.length > 0 && refactorings.length === 0 ? [cleanupUnit(run, fresh)] : []),
    ...(survey.readme.length > 0 ? [readmeUnit(run, survey.readme)] : []),
  ];
}

function fixUnit(run: Run, file: string | undefined, cases: readonly JudgedCase[]): UnitDraft {
  const batches = testBatches(run);
  const sections = cases.flatMap(({ batch, name }) => {
    const ids = (batches[batch] ?? []).map(({ id }) => id);
    const cited = /\(spec (\S*\d)[a-z]*\b/u.exec(name)?.[1] ?? "";
    return ids.includes(cited) ? [cited] : ids;
  });
  const causes = [...Map.groupBy(cases, ({ why }) => why)].map(
    ([why, same]) => `- ${why} (${clipText(same.map(({ name }) => name).join("; "), 300)})`,
  );
  const musts = run.requirements.filter((one) => one.kind === "must" && !one.read && !one.measure);
  const general = musts.find(({ example }) => !example) ?? musts[0];
  return {
    duty: { kind: "fix", cases: cases.map(({ name }) => name) },
    title: `Fix conformance failures${file ? ` in ${file}` : ""}`,
    does:
      "Conformance tests, which are merged later, fail for these causes. Fix each in general, " +
      `wherever it lies, and nothing else.\n${clipText(causes.join("\n"), 6000)}`,
    requirements: general ? [general.id] : [],
    files: file ? [file] : entryOf(run),
    context: entryOf(run),
    ...(sections.length > 0 && { sections: [...new Set(sections)] }),
  };
}

/** As many findings as fit into one unit; the rest wait for the next round. */
function cleanupUnit(run: Run, all: readonly Leftover[]): UnitDraft {
  const filesOf = (some: readonly Leftover[]) => [
    ...new Set(some.flatMap(({ refs }) => refs.map((ref) => ref.replace(/#[^#]*$/u, "")))),
  ];
  const filesMax = ownUnitFilesMax(run.started.config);
  const taken = all
    .slice(0, 20)
    .filter((_, n) => n === 0 || filesOf(all.slice(0, n + 1)).length <= filesMax);
  return {
    duty: { kind: "cleanup", refs: taken.flatMap(({ refs }) => refs) },
    title: "Remove repeated helpers and dead code",
    does:
      "Keep one copy of each repeated function and import it elsewhere. Remove what is never " +
      `used. Change no behaviour and no public interface.\n${taken.map(leftoverText).join("\n")}`,
    files: filesOf(taken),
    // The one copy may belong in a file that has none of them.
    mechanical: filesOf(taken).length,
  };
}

// The conformance tests.

/** The first batch's own test file, and the helpers that its author wrote for all batches. */
export function leadTests({ plan, units, features: { wholeProgram: whole } }: Run) {
  const phase = units[plan.units.findIndex(({ duty }) => duty?.kind === "conformance")]?.phase;
  const written = phase?.kind === "voting" ? authorOf(phase.election, 0).answers[0] : undefined;
  const { edits = [] } = whole?.last.suites[0] ?? written ?? {};
  const { own = [], helpers = [] } = Object.groupBy(edits, ({ path }) =>
    path === edits[0]?.path ? "own" : "helpers",
  );
  return { own, helpers };
}

/** The edits of conformance tests, with the helpers that they import. */
export function withHelpers(run: Run, suites: readonly Patch[]): readonly Edit[] {
  const edits = suites.flatMap((suite) => suite.edits);
  const { helpers } = leadTests(run);
  const isMissing = ({ path }: Edit): boolean => edits.every((one) => one.path !== path);
  return edits.length === 0 ? [] : [...edits, ...helpers.filter(isMissing)];
}

/** The conformance test files that hold any of these failing cases. */
export const suitesWith = ({ features: { wholeProgram: whole } }: Run, cases: readonly string[]) =>
  (whole?.last.suites ?? []).flatMap((suite, n) =>
    suite && whole?.last.upheld.some(({ batch, name }) => batch === n && cases.includes(name))
      ? [suite]
      : [],
  );
