// Provers in the real sandbox. Red flags are left out here, so the reports alone must refuse.
import { afterAll, describe, expect, it } from "vitest";
import { coqProver } from "../../../src/features/proofs/model/coq.ts";
import { proverJob, type Prover } from "../../../src/features/proofs/model/prover.ts";
import { customProver } from "../../../src/features/proofs/model/provers.ts";
import { proofVerdict } from "../../../src/features/proofs/model/verdict.ts";
import { finished, isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { facts, files, hasCoq, needsCoq, proof, statement, sums, unproved } from "./example.ts";

type Files = Readonly<Record<string, string>>;

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());
const outputs = new Map<string, string>();

async function verdictOn(prover: Prover, base: Files, change: Files, goals: string[] = []) {
  const asked = prover.theorems(treeOf(base));
  const side = async (given: Files) => {
    const key = JSON.stringify([given, asked]);
    if (sandbox && !outputs.has(key))
      outputs.set(key, finished(await sandbox.run(proverJob(prover, treeOf(given), asked))).output);
    const report = prover.read(outputs.get(key) ?? "", asked);
    return { theorems: prover.theorems(treeOf(given)), report };
  };
  return proofVerdict(prover, await side(base), await side({ ...base, ...change }), goals);
}

describe.skipIf(!hasCoq)(`Coq${needsCoq}`, { timeout: 120_000 }, () => {
  const name = "Demo.Facts.double_add";
  const judged = (text: string, axioms: string[] = []) =>
    verdictOn(
      coqProver("coq", { axioms }),
      files,
      { "theories/Facts.v": facts.replace(unproved, text) },
      [name],
    );

  it("accepts a proof, and tells it from what was proved before and what is not", async () => {
    expect(await judged(`${statement} ${proof}`)).toEqual({
      kind: "passed",
      prover: "coq",
      tool: expect.stringMatching(/^Coq \d/u),
      proved: [{ name, path: "theories/Facts.v", statement, axioms: [] }],
      kept: 1,
      open: ["Demo.Facts.double_same"],
      openCount: 1,
    });
  });

  it("refuses a wrong proof with Coq's error", async () => {
    expect(await judged(`${statement} reflexivity. Qed.`)).toMatchObject({
      kind: "failed",
      log: expect.stringContaining("Unable to unify"),
    });
  });

  it("believes neither the exit code nor what a proof prints", async () => {
    const forged = 'idtac "\nreport| ./a1.out:Closed under the global context".';
    expect(await judged(`${statement} ${forged} Admitted.`)).toMatchObject({
      because: `${name} is not proved`,
    });
  });

  it("allows only the listed axioms, and names them", async () => {
    const text = `Require Classical. ${statement} destruct (Classical_Prop.classic True).
      all: induction n; simpl; [reflexivity|rewrite IHn; auto]. Qed.`;
    expect(await judged(text)).toMatchObject({ kind: "failed", flag: "proof-escape" });
    expect(await judged(text, ["classic"])).toMatchObject({
      proved: [{ axioms: ["Classical_Prop.classic"] }],
    });
  });

  it("finds a check that was turned off", async () => {
    const loop = "Unset Guard Checking. Fixpoint f (n : nat) : False := f n. Set Guard Checking.";
    expect(await judged(`${loop} ${statement} destruct (f 0). Qed.`)).toMatchObject({
      because: expect.stringContaining("assumed to be guarded"),
    });
  });

  it("finds the same text with another meaning", async () => {
    expect(await judged(`Definition double n := n + n. ${statement} auto. Qed.`)).toMatchObject({
      because: `the statement of ${name} means something else than on the base`,
    });
  });

  it("finds a definition with the same text and another meaning, but not an import", async () => {
    const text = (start: string, end: string, u = "Admitted.") => ({
      "A.v": `${start} Module M. Definition claim := Nat.add 1 1 = 2 -> False. End M.
        Theorem t : M.claim. ${end} Theorem u : 1 + 1 = 2. ${u}`,
    });
    const [prover, base] = [coqProver("coq", {}), text("", "Admitted.")];
    const captured = text("Definition False := True.", "now intro. Qed.", "auto. Qed.");
    expect(await verdictOn(prover, base, captured)).toMatchObject({
      because: "the definition of A.M.claim means something else than on the base",
    });
    const imported = text("Require Import Arith List Lia.", "Admitted.", "lia. Qed.");
    expect(await verdictOn(prover, base, imported)).toMatchObject({ proved: [{ name: "A.u" }] });
  });

  it("shows the hypotheses of a section, in a folder without a _CoqProject", async () => {
    const text = (end: string) =>
      `Section S. Variable x : nat. Hypothesis H : x = 1. Lemma a : 1 = x. ${end} End S.`;
    const [base, change] = [{ "p/A.v": text("Admitted.") }, { "p/A.v": text("auto. Qed.") }];
    expect(await verdictOn(coqProver("coq", {}), base, change)).toMatchObject({
      proved: [{ name: "A.a", statement: "forall x : nat, x = 1 -> 1 = x" }],
    });
  });

  it("is inconclusive when the project's options keep Coq from checking proofs", async () => {
    const base = { ...files, _CoqProject: "-Q theories Demo -arg -vos" };
    const change = { "theories/Facts.v": facts.replace(unproved, `${statement} ${proof}`) };
    expect(await verdictOn(coqProver("coq", {}), base, change)).toMatchObject({
      kind: "inconclusive",
    });
  });
});

describe.skipIf(!isolates)(`a prover without a preset${needsBubblewrap}`, () => {
  const judged = (body: string, axioms: string[] = [], base: Files = {}) =>
    verdictOn(
      customProver("sums", { ...sums.settings, axioms }),
      { ...sums.files, ...base },
      { "a.sum": sums.with(body) },
    );

  it("accepts what its report calls proved, with the listed axioms", async () => {
    expect(await judged("2\n3")).toMatchObject({ proved: [{ name: "five", path: "a.sum" }] });
    expect(await judged("5\nuse choice")).toMatchObject({ flag: "proof-escape" });
    expect(await judged("5\nuse choice", ["choice"])).toMatchObject({ kind: "passed" });
  });

  it("does not read a report from what a proof prints", async () => {
    expect(await judged("say proved five\nsay report| proved five")).toMatchObject({
      because: "five is not proved",
      log: "proved five\nreport| proved five",
    });
  });

  it.each([
    ["accepts everything", "echo proved five >out/report.txt"],
    ["writes no report", "exit 1"],
  ])("is inconclusive when it %s", async (_what, script) => {
    expect(await judged("5", [], { "check.sh": script })).toMatchObject({ kind: "inconclusive" });
  });
});
