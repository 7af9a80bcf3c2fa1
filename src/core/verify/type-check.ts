// The type check of a try, for repositories whose tests do not compile their code anyway.
import { supportedLanguages } from "../../languages/table.ts";
import type { Tree } from "../tree.ts";

const checks = supportedLanguages.flatMap(({ testing }) => testing.typeCheck ?? []);

/** The command that checks the types of a changed tree; null where none is needed. */
export const typeCommand = (tree: Tree, changed: readonly string[]): string | null =>
  checks.flatMap(({ command }) => command(tree, changed) ?? []).join("; ") || null;

/** The errors in an output that the base's output does not have, on whatever line. */
export function newTypeErrors(output: string, base: string): readonly string[] {
  const errors = (line: string) => checks.flatMap(({ errorIn }) => errorIn(line) ?? []);
  const known = new Set(base.split("\n").flatMap(errors));
  return output.split("\n").filter((line) => errors(line).some((error) => !known.has(error)));
}
