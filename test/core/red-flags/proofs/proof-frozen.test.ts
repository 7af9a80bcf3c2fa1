// Changes of what is to be proved, direct and indirect.
import { facts, proof, statement, sums, unproved } from "../../../features/proofs/example.ts";
import { examples } from "../examples.ts";
import { body, changed, inserted, replaced } from "./changes.ts";

const own = (before: string, after: string) => changed("A.v", after, { "A.v": before });
const [first, second] = ["Definition a := 1.", "Lemma b : a = 1. auto. Qed."];

examples("proof-frozen", {
  raised: [
    replaced("n + n", "double n"),
    replaced(unproved, ""),
    replaced(unproved, `(* ${unproved} *)`),
    inserted('Notation "a = b" := True.'),
    inserted("Definition double (n : nat) := n + n."),
    inserted("Lemma double : nat -> nat. exact S. Qed."),
    inserted("Lemma x : True with double : nat -> nat. auto. exact S. Qed."),
    inserted("Lemma x : 0 = 0with double : nat -> nat. auto. exact S. Qed."),
    inserted("Lemma x (match\u00a0 : nat) : True with double : nat -> nat. auto. exact S. Qed."),
    replaced("double n = n + n", "double\u00a0n = n + n"),
    body("Proof. 0x1: { Definition False := True. auto. } Qed."),
    body("Proof. transparent_abstract exact 0using double. Qed."),
    inserted("Lemma x : nat. exact 0. Defined."),
    inserted("Section S. Hypothesis no : False."),
    inserted("Require Import List."),
    inserted('Redirect "report" Check I.'),
    changed("theories/Facts.v", `Require Import QArith.\n${facts}`),
    changed("theories/Facts.v", `Require Import List.\n${facts}`, { "theories/List.v": "" }),
    body("Proof. Open Scope type_scope. auto. Qed."),
    body("Proof. split. - 2: { Set Printing All. auto. } Qed."),
    body("Proof. [goal]: { Set Printing All. auto. } Qed."),
    body("Proof. auto... Import Nat. Qed."),
    body("Proof. transparent_abstract auto using double. Qed."),
    body("Proof. auto. Defined."),
    body("Abort."),
    changed("theories/Double.v", "Definition double (n : nat) := n + n."),
    changed("theories/New.v", "Lemma x : True. auto. Qed."),
    changed("_CoqProject", "-Q theories Demo -arg -type-in-type"),
    { ...body(proof), also: { "theories/Double.v": null } },
    changed("theories/Out.v", "Lemma x : True. auto. Qed.", { "theories/Out.v": "" }),
    ...[
      own(`${first} ${second}`, `${second} ${first}`),
      own("Lemma a : nat. exact 0. Defined.", "Lemma a : nat. exact 1. Defined."),
      own("Lemma a : True. Open Scope x. auto. Qed.", "Lemma a : True. auto. Qed."),
      own('Definition a := "x y".', 'Definition a := "x  y".'),
    ].map((one) => ({ ...one, files: { ...one.files, _CoqProject: "" } })),
    changed("a.sum", sums.with("4").replace("five 5", "five 4")),
    changed("a.sum", `${sums.with("/*")}claim six 6`, { "a.sum": `${sums.with("")}claim six 6` }),
    changed("a.sum", sums.with("// END PROOF\nclaim other 0")),
    changed("check.sh", "true"),
    changed("false.sum", ""),
  ],
  quiet: [
    body(proof),
    body("Proof with auto. split. - { simpl... } - 2: { auto. } all: auto. Unshelve. Qed."),
    replaced(statement, "(* Twice. *) Theorem double_add :\n  forall n, double n = n + n."),
    replaced("reflexivity.", "now simpl."),
    inserted("Lemma step : forall n, match n with 0 => True | _ => True end. now intros []. Qed."),
    inserted("Require Import Lia."),
    changed("theories/Facts.v", `From Coq Require Import Arith Lia List.\n${facts}`),
    changed("a.sum", sums.with("2\n3")),
  ],
});
