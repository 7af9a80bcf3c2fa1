// The theorems that a unit has to prove: those that its `files` name as `path#theorem`.
import { parseStoredPath, textAt, type Tree } from "../../../core/tree.ts";
import { wordsIn } from "./mask.ts";
import { isSameName, type Prover, type Theorem } from "./prover.ts";
import { holdsProofs } from "./provers.ts";

export const goalRefs = (provers: readonly Prover[], refs: readonly string[]): readonly string[] =>
  refs.filter((ref) => ref.includes("#") && holdsProofs(provers, ref.slice(0, ref.indexOf("#"))));

export const theoremsNamed = (theorems: readonly Theorem[], ref: string): readonly Theorem[] =>
  theorems.filter(
    ({ path, name }) => ref.startsWith(`${path}#`) && isSameName(name, ref.slice(path.length + 1)),
  );

/** A sentence for each reference to a prover's file that names no theorem. */
export function goalMistakes(provers: readonly Prover[], tree: Tree, refs: readonly string[]) {
  const theorems = provers.flatMap((prover) => prover.theorems(tree));
  return goalRefs(provers, refs)
    .filter((ref) => theoremsNamed(theorems, ref).length === 0)
    .map((ref) => `${ref} is no theorem whose proof can be written; \`files:\` names only those.`);
}

const [linesBefore, linesAfter] = [120, 60];

/** The references with each theorem as the lines around it, because no grammar finds it. */
export function withLines(provers: readonly Prover[], tree: Tree, refs: readonly string[]) {
  const goals = goalRefs(provers, refs);
  return refs.map((ref) => {
    const path = goals.includes(ref) ? parseStoredPath(ref.slice(0, ref.indexOf("#"))) : null;
    if (path === null) return ref;
    const name = wordsIn(ref).at(-1) ?? "";
    const lines = (textAt(tree, path) ?? "").split("\n");
    // Where it is declared, one or two keywords precede it.
    const at = [1, 2].map((n) => lines.findIndex((line) => wordsIn(line)[n] === name));
    const line = at.find((one) => one >= 0);
    if (line === undefined) return path;
    const [from, to] = [Math.max(1, line - linesBefore), Math.min(lines.length, line + linesAfter)];
    return `${path} ${from}-${to}`;
  });
}
