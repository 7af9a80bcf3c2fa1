// The preset `coq`.
import { textAt, type Tree } from "../../../core/tree.ts";
import { phrasesIn } from "./mask.ts";
import { matching, type Prover, type ProverSettings } from "./prover.ts";
import { standardLibraries, surroundingsOf, tacticLibraries, unfrozenIn } from "./frozen.ts";
import { definitionsIn, itemsOf, theoremsIn } from "./coq-syntax.ts";
import { coqJob, readCoq } from "./job.ts";
import { isProjectFile, projectOf } from "./project.ts";

const forbidden = [
  ..."Admitted Admit admit give_up Axiom Axioms Parameter Parameters Conjecture".split(" "),
  "bypass_check",
  ...["Guard", "Positivity", "Universe"].map((check) => `Unset ${check} Checking`),
];

const rules =
  "In Coq files, write only the tactics of proofs, and end each proof that you touch with `Qed.` " +
  "Statements, definitions, notations and their order are frozen. You may add a `Lemma` with a " +
  `new name before a theorem, \`Require Import\` of ${tacticLibraries.join(" or ")}, and as the ` +
  `file's first line \`Require Import\` of ${standardLibraries.join(", ")}. No Admitted, admit ` +
  "or axioms, and no commands such as Search inside a proof.";

export function coq(name: string, settings: ProverSettings): Prover {
  const isListed = matching(settings.files ?? ["*.v"]);
  const isSource = (path: string): boolean => path.endsWith(".v") && isListed(path);
  const isSupport = matching(settings.support ?? []);
  const sourcesIn = (tree: Tree) =>
    [...tree.keys()].filter(isSource).map((path) => [path, textAt(tree, path) ?? ""] as const);
  const phrases = [...forbidden, ...(settings.forbid ?? [])];
  return {
    name,
    settings,
    rules,
    isSource,
    isSupport: (path) => isProjectFile(path) || isSupport(path),
    theorems: (tree) =>
      projectOf(tree, isSource).libraries.flatMap(({ path, name: library }) =>
        theoremsIn(textAt(tree, path) ?? "").map((one) => {
          return { ...one, path, name: `${library}.${one.name}` };
        }),
      ),
    unfrozen: (before, path, text) =>
      projectOf(before, isSource).libraries.some((one) => one.path === path)
        ? unfrozenIn(textAt(before, path) ?? "", text, surroundingsOf(sourcesIn(before)))
        : "it is not part of the _CoqProject, so Coq would not check it",
    escapes: (text) =>
      itemsOf(text).flatMap(({ bare, proof }) => {
        const whole = [bare, ...(proof?.steps ?? []).map((step) => step.bare)].join(" ");
        return phrasesIn(whole, phrases).map((one) => (proof ? `${one} in ${proof.name}` : one));
      }),
    job(tree, theorems) {
      const project = projectOf(tree, isSource);
      const defined = project.libraries.flatMap(({ path, name: library }) =>
        definitionsIn(textAt(tree, path) ?? "").map((one) => `${library}.${one}`),
      );
      return coqJob(project, theorems, defined);
    },
    read: readCoq,
  };
}
