// What agents are asked when the whole program is verified.
import { measureLine, type Measure } from "../../core/brief/brief.ts";
import { openPrompts } from "../../core/text/templates.ts";

const prompts = openPrompts("src/features/whole-program/prompts.yaml");

export const wholeNote = prompts("wholeNote");

/** @param cites whether the tests cite a specification; otherwise the issue is all there is. */
export const writeTask = (group: string, cites: boolean): string =>
  [
    prompts("writeTests", {
      source: cites ? "the sections shown; others test the rest" : "the issue",
    }),
    ...(cites ? [prompts("citeSections")] : []),
    prompts("groupTests", { group }),
  ].join(" ");

/** What the first of several authors writes besides. */
export const leadTask = (authors: number): string =>
  prompts("writeHelpers", { others: authors - 1 });

export const correctionTask = prompts("correctTests");

export const ballotTask = prompts("ballotTask");

export const ballotForm = prompts("ballotForm");

export const measureTask = (measure: Measure): string =>
  prompts("measureTask", { measure: measureLine(measure), metric: measure.metric });

export const refactoringLimits = { unitsMax: 8, filesMax: 12 };

export const structureTask = prompts("structureTask");

export const structureForm = prompts("structureForm", {
  unitsMax: refactoringLimits.unitsMax,
  filesMax: refactoringLimits.filesMax,
});
