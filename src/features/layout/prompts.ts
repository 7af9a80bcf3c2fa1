// What solvers, the examiner and the author of a brief are told about the design of the code.
import type { Comparison } from "../../core/election/examination.ts";
import type { Instruction } from "../../core/prompts/code.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import { crowdedFiles, findComparisonGap, piledFiles, sizesText } from "./model.ts";

const prompts = openPrompts("src/features/layout/prompts.yaml");

export const designRule = (role: "solver" | "examiner"): Instruction => ({
  rule: role === "solver" ? prompts("solver") : prompts("examiner"),
});

export const comparisonRule: Instruction = { rule: prompts("rearrangementExaminer") };

/** How a brief plans a rearrangement. Empty where no file calls for one. */
export function rearrangeRule(tree: Tree): string {
  const files = sizesText(tree, crowdedFiles(tree));
  return files && prompts("rearrange", { files });
}

/** Null unless the change piles code into one file. */
export function pilingFeedback(before: Tree, after: Tree) {
  const files = sizesText(after, piledFiles(before, after));
  return files ? { problem: prompts("piled", { files }), next: prompts("piledNext") } : null;
}

/**
 * Null if the comparison shows that a rearrangement changes nothing.
 * @param rows its changed rows, as agents read them.
 */
export function comparisonFeedback(comparison: Comparison, rows: string) {
  const unchanged = comparison.unchanged + comparison.changed.length;
  const gap = findComparisonGap({ ...comparison, unchanged });
  const unreached = clipText(comparison.unreached.join("\n"), 3000) || "none";
  const problems = [
    ...(rows ? [prompts("changesResults", { rows: clipText(rows, 4000) })] : []),
    ...(gap ? [prompts("thinlyCompared", { gap, unreached })] : []),
  ];
  return problems[0] ? { problem: problems.join("\n"), next: prompts("comparedNext") } : null;
}
