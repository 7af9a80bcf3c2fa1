// What a change does to a prover's files that it may not do, as far as their text shows it.
import { textAt, type Path, type Tree } from "../../../core/tree.ts";
import { reads, type Prover } from "./prover.ts";

/** What a changed file changes besides proofs; null if nothing, or if it is not the prover's. */
export function unfrozen(prover: Prover, before: Tree, after: Tree, path: Path): string | null {
  if (!reads(prover, path)) return null;
  if (prover.isSupport(path)) return "it steers the prover, so it is frozen";
  if (!before.has(path)) return "the prover cannot get new files";
  const text = textAt(after, path);
  if (text === null || textAt(before, path) === null) return "it must stay a text file";
  return prover.unfrozen(before, path, text);
}

/** The first forbidden word that a file has more often than before, in the same theorem. */
export function newEscape(prover: Prover, before: Tree, after: Tree, path: Path): string | null {
  if (!prover.isSource(path)) return null;
  const known = [...prover.escapes(textAt(before, path) ?? "")];
  for (const one of prover.escapes(textAt(after, path) ?? "")) {
    if (!known.includes(one)) return `it uses ${one}`;
    known.splice(known.indexOf(one), 1);
  }
  return null;
}
