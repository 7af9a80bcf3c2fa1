// The job of the agent who reads the finished program as its future maintainer, and plans the
// refactorings that its authors could not make because they worked apart.
import { spoiled } from "../../../core/prompts/reply.ts";
import { codePathsOf, type Unit } from "../../../core/brief/plan.ts";
import { readBrief } from "../../../core/brief/read.ts";
import { clipped } from "../../../core/text/clip.ts";
import type { TaskOf } from "../../../core/election/task.ts";
import { isOffLimits, isTestPath } from "../../../core/red-flags/paths.ts";
import { designSection } from "../../modules/run/design.ts";
import { findPath, textAt } from "../../../core/tree.ts";
import { sourcePaths } from "../model/code.ts";
import { refactoringLimits, structureForm, structureTask } from "../prompts.ts";
import {
  issueSections,
  malformed,
  type Job,
  type UnitContext,
} from "../../../engine/agents/assignment.ts";

export function structureJob(task: TaskOf<"brief">, context: UnitContext): Job {
  const { run, tree, base = tree } = context;
  const written = sourcePaths(tree)
    .filter((path) => !base.has(path))
    .map((path) => `${path} (${textAt(tree, path)?.split("\n").length} lines)`);
  return {
    task,
    asked: {
      task: structureTask,
      form: structureForm,
      sections: [
        ...issueSections(run),
        designSection(run),
        ["the source files that they wrote", clipped(written.join("\n"), 12_000)],
      ],
    },
    effort: 1,
    check({ body }) {
      const brief = readBrief(body, []);
      if (!brief.ok) return malformed(brief.error);
      const units = brief.value.kind === "change" ? brief.value.units : [];
      const problem = mistakesIn(units, context).join("\n");
      if (problem === "") return { answer: { kind: "brief", brief: brief.value } };
      const next = "Send the corrected plan, whole.";
      return { answer: spoiled("format", problem), feedback: { problem, next } };
    },
  };
}

function mistakesIn(units: readonly Unit[], { tree, base = tree }: UnitContext): readonly string[] {
  const { unitsMax, filesMax } = refactoringLimits;
  const own = units.flatMap((unit, i) => {
    const paths = codePathsOf(unit).filter((path) => !isTestPath(path));
    const isOld = (path: string): boolean => [findPath(base, path)].some((p) => p && base.has(p));
    const foreign = paths.filter((path) => isOld(path) || isOffLimits(path));
    const earlier = units.slice(0, i).map(({ id }) => id);
    return [
      paths.length === 0 && "it needs source files in `files:`",
      paths.length > filesMax && `divide it into units of at most ${filesMax} source files`,
      foreign.length > 0 && `leave ${foreign.join(", ")} alone, which these authors did not write`,
      !unit.needs.every((id) => earlier.includes(id)) && "`after:` names only earlier units",
    ].flatMap((mistake) => (mistake ? [`Unit ${i + 1}: ${mistake}.`] : []));
  });
  return units.length > unitsMax ? [`Plan at most ${unitsMax} units.`, ...own] : own;
}
