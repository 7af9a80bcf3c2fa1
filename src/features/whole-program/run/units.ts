// The units that Quorum adds to a plan to verify and finish the whole program.
import { emptyLists, lastNumber, type Unit } from "../../../core/brief/plan.ts";
import { clipped } from "../../../core/text/clip.ts";
import type { Leftover } from "../../../core/election/election.ts";
import { languageOf } from "../../../languages/table.ts";
import { isRemovable, leftoverText } from "../model/leftovers.ts";
import { refactoringLimits } from "../prompts.ts";
import { readmePath } from "../model/readme.ts";
import type { JudgedCase, Round } from "../model/round.ts";
import type { Run } from "../../../core/run/state.ts";
import {
  dutyOf,
  entryOf,
  isAboutReadme,
  measurements,
  testBatches,
  verifiesWhole,
} from "./scope.ts";

type Draft = Pick<Unit, "title" | "does"> & Partial<Unit>;

const blank = { ...emptyLists, lines: 60 };

function numbered({ plan }: Run, drafts: readonly Draft[]): readonly Unit[] {
  const last = lastNumber(plan.units);
  return drafts.map((draft, n) => ({ ...blank, ...draft, id: `u${last + n + 1}` }));
}

/** What follows the last unit of the brief; nothing the second time. */
export function closingUnits(run: Run): readonly Unit[] {
  if (!verifiesWhole(run)) return [];
  const duties = run.plan.units.map((unit) => dutyOf(run, unit)?.kind);
  if (duties.includes("conformance")) return [];
  const tests: Draft = {
    duty: { kind: "conformance" },
    title: "Add conformance tests",
    does: "Test the public interface, without having seen the implementation.",
  };
  // After a review of the structure, the README waits for the refactorings that it has to describe.
  const isWrittenElsewhere = duties.includes("readme") || run.started.reviewsStructure;
  return numbered(run, isWrittenElsewhere ? [tests] : [tests, readme(run, [])]);
}

const readme = (run: Run, problems: readonly string[]): Draft => ({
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
export function followUps(run: Run, round: Round): readonly Unit[] {
  const repairs = numbered(run, repairsFor(run, round));
  const refactorings = refactoringUnits(run, round.refactorings, repairs);
  const added = [...repairs, ...refactorings];
  const hasReadme = run.plan.units.some((unit) => dutyOf(run, unit)?.kind === "readme");
  if (hasReadme || !run.started.reviewsStructure) return added;
  const id = `u${lastNumber([...run.plan.units, ...added]) + 1}`;
  return [...added, { ...blank, ...readme(run, []), id, needs: added.map((unit) => unit.id) }];
}

/** They follow the repairs, whose authors were told where the code is now. */
function refactoringUnits(run: Run, planned: readonly Unit[], repairs: readonly Unit[]) {
  const last = lastNumber([...run.plan.units, ...repairs]);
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
    // Imports and tests follow in files that the reviewer may not have listed.
    mechanical: refactoringLimits.filesMax,
    needs: [...repairs.map((unit) => unit.id), ...needs.map(renumber)],
  }));
}

function repairsFor(run: Run, { upheld, survey, refactorings }: Round): readonly Draft[] {
  const fileOf = ({ why }: JudgedCase) =>
    why.match(/[\w./@-]+\.\w+/gu)?.find((one) => languageOf(one));
  const missed = measurements(run).filter(({ holds, script }) => !holds && script !== "");
  const tried = run.plan.units.flatMap(({ duty }) => (duty?.kind === "cleanup" ? duty.refs : []));
  const fresh = survey.leftovers.filter(
    (one) => isRemovable(one) && one.refs.some((ref) => !tried.includes(ref)),
  );
  return [
    ...[...Map.groupBy(upheld, fileOf)].map(([file, cases]) => fix(run, file, cases)),
    ...missed.map(({ id, text }): Draft => {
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
    ...(fresh.length > 0 && refactorings.length === 0 ? [cleanup(run, fresh)] : []),
    ...(survey.readme.length > 0 ? [readme(run, survey.readme)] : []),
  ];
}

function fix(run: Run, file: string | undefined, cases: readonly JudgedCase[]): Draft {
  const batches = testBatches(run);
  const sections = cases.flatMap(({ batch, name }) => {
    const ids = (batches[batch] ?? []).map(({ id }) => id);
    const cited = /\(spec (\S*\d)[a-z]*\b/u.exec(name)?.[1] ?? "";
    return ids.includes(cited) ? [cited] : ids;
  });
  const causes = [...Map.groupBy(cases, ({ why }) => why)].map(
    ([why, same]) => `- ${why} (${clipped(same.map(({ name }) => name).join("; "), 300)})`,
  );
  const musts = run.requirements.filter((one) => one.kind === "must" && !one.read && !one.measure);
  const general = musts.find(({ example }) => !example) ?? musts[0];
  return {
    duty: { kind: "fix", cases: cases.map(({ name }) => name) },
    title: `Fix conformance failures${file ? ` in ${file}` : ""}`,
    does:
      "Conformance tests, which are merged later, fail for these causes. Fix each in general, " +
      `wherever it lies, and nothing else.\n${clipped(causes.join("\n"), 6000)}`,
    requirements: general ? [general.id] : [],
    files: file ? [file] : entryOf(run),
    context: entryOf(run),
    ...(sections.length > 0 && { sections: [...new Set(sections)] }),
  };
}

/** As many findings as fit into one unit; the rest wait for the next round. */
function cleanup(run: Run, all: readonly Leftover[]): Draft {
  const filesOf = (some: readonly Leftover[]) => [
    ...new Set(some.flatMap(({ refs }) => refs.map((ref) => ref.replace(/#[^#]*$/u, "")))),
  ];
  const { filesPerUnitMax } = run.started.config.limits;
  const taken = all
    .slice(0, 20)
    .filter((_, n) => n === 0 || filesOf(all.slice(0, n + 1)).length <= filesPerUnitMax);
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
