# What authors are told about the form of Coq files.

rules: >-
  In Coq files, write only the tactics of proofs, and end each proof that you touch with `Qed.`
  Statements, definitions, notations and their order are frozen. You may add a `Lemma` with a new
  name before a theorem, `Require Import` of {{tacticLibraries}}, and as the file's first line
  `Require Import` of {{standardLibraries}}. No Admitted, admit or axioms, and no commands such as
  Search inside a proof.
