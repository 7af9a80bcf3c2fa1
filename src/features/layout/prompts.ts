// What solvers, the examiner and the author of a brief are told about the design of the code.
import type { Instruction } from "../../core/prompts/code.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import { crowdedFiles, piledFiles, sizesText } from "./model.ts";

const prompts = openPrompts("src/features/layout/prompts.yaml");

export const designRule = (role: "solver" | "examiner"): Instruction => ({
  rule: role === "solver" ? prompts("solver") : prompts("examiner"),
});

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
