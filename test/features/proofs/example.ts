// A small Coq project of two files, with answers that prove its theorem and some that must not.
import { existsSync } from "node:fs";
import { isolates } from "../../adapters/sandbox/opened.ts";

export const hasCoq = isolates && ["/usr/bin/coqc", "/usr/local/bin/coqc"].some(existsSync);
export const needsCoq = hasCoq ? "" : " (skipped: Coq or bubblewrap is not installed here)";

export const statement = "Theorem double_add : forall n, double n = n + n.";
export const unproved = `${statement}\nAdmitted.`;
export const proof = "Proof. induction n; simpl; [reflexivity|]. rewrite IHn. auto. Qed.";

export const facts = `From Demo Require Import Double.

Theorem double_zero : double 0 = 0.
Proof. reflexivity. Qed.

${unproved}

Theorem double_same : forall n, double n = n.
Admitted.
`;

export const files = {
  _CoqProject: "-Q theories Demo\n-arg -w -arg -all\ntheories/Facts.v\ntheories/Double.v\n",
  "theories/Double.v":
    "Fixpoint double (n : nat) : nat := match n with 0 => 0 | S m => S (S (double m)) end.\n",
  "theories/Facts.v": facts,
};

export const request = "Please prove the admitted theorem.";

const entry = (...texts: readonly string[]) => ({
  odds: { wrong: 0 },
  right: texts.map((text) => ({ text })),
});

/** Replaces the `Admitted` of a theorem. */
export const proving = (theorem: string, text: string): string =>
  `@@ theories/Facts.v\n<<<<<<< old\n${theorem}\nAdmitted.\n` +
  `=======\n${theorem}\n${text}\n>>>>>>> new\n`;

export interface Proving {
  readonly ref: string;
  readonly answers: readonly string[];
  /** What agents write until they are told of a problem. */
  readonly first?: string;
}

/** An answer book with a unit for each. */
export function book(...all: readonly Proving[]): string {
  const lines = all.map(
    ({ ref }, n) =>
      `unit: Prove ${n}\ndoes: Prove it.\nfiles: theories/${ref}\ntests: none\n` +
      `must: Theorem ${n} is proved.\nquote: ${request}\n`,
  );
  const units = all.map(({ answers, first }, n) => {
    const wrong = [{ why: "no proof", text: first }];
    const errs = first && { odds: { right: 0, wrong: 1 }, retry: { right: 1, wrong: 0 }, wrong };
    return { unit: `Prove ${n}`, code: { ...entry(...answers), ...errs } };
  });
  return JSON.stringify({
    book: 3,
    choice: { right: 1, other: 0, none: 0 },
    odds: { truncated: 0, overlong: 0, misformatted: 0, refusing: 0 },
    brief: entry(`kind: change\n${lines.join("")}`),
    units,
  });
}

/** A stand-in for a prover without a preset: a proof is a sum that equals the number claimed. */
export const sums = {
  settings: {
    command: "sh check.sh",
    files: ["*.sum"],
    support: ["check.sh"],
    report: "out/report.txt",
    canary: "false.sum",
    forbid: ["trust me"],
  },
  files: {
    "check.sh": `awk '/^claim/ { name = $2; left = $3; uses = "" } /^[0-9]/ { left -= $1 }
/^say/ { print substr($0, 5) } /^use/ { uses = uses " " $2 }
/END PROOF/ { print (left ? "failed " name : "proved " name uses) > "out/report.txt" }' "$@"\n`,
    "false.sum": "claim one 1\n// BEGIN PROOF one\n2\n// END PROOF\n",
    "a.sum": "claim five 5\n// BEGIN PROOF five\n// END PROOF\n",
  },
  with: (body: string) => `claim five 5\n// BEGIN PROOF five\n${body}\n// END PROOF\n`,
};
