// Ways to have a prover accept a statement without a proof.
import { proof, sums } from "../../../features/proofs/example.ts";
import { examples } from "../examples.ts";
import { body, changed, inserted, replaced } from "./changes.ts";

examples("proof-escape", {
  raised: [
    body("Proof. intros. admit. Admitted."),
    inserted("Axiom magic : False."),
    inserted("Lemma helper : False. Admitted."),
    inserted("Unset (* a *) Guard\n  Checking."),
    inserted("#[bypass_check(guard)] Fixpoint f (n : nat) : False := f n."),
    // As many as before, but in another theorem.
    changed("A.v", "Lemma a : True. Admitted. Lemma b : True. auto. Qed.", {
      "A.v": "Lemma a : True. auto. Qed. Lemma b : True. Admitted.",
    }),
    replaced("Proof. reflexivity. Qed.", "Admitted."),
    changed("a.sum", sums.with("assume false")),
    changed("a.sum", sums.with("trust  me")),
  ],
  quiet: [
    body(proof),
    body(`(* was (* Admitted *) "*)" admit. *) ${proof}`),
    body('Proof. idtac "admit. Axiom". apply admit_less. Qed.'),
    changed("a.sum", sums.with('5 // assume\n/* admit */ "sorry"')),
    changed("notes.txt", "Admitted."),
  ],
});
