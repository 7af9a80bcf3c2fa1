// `quorum run` and `doctor --repo` with the real Coq, in a repository that has only proofs.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import * as example from "../features/proofs/example.ts";
import { repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";

const { proving, statement, proof } = example;

function prepared(more: Readonly<Record<string, string>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-proofs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const repo = join(folder, "repo");
  repository(repo, { ...example.files, ".github/quorum.yml": "provers: {coq: {}}\n", ...more });
  return {
    doctor: () => inProcess(["doctor", "--repo", repo], { XDG_STATE_HOME: folder }),
    run(unit: example.Proving) {
      write(folder, { "issue.md": `# Prove\n\n${example.request}\n`, book: example.book(unit) });
      const inputs = ["--issue", join(folder, "issue.md"), "--answers", join(folder, "book")];
      return inProcess(["run", "--repo", repo, ...inputs], { XDG_STATE_HOME: folder });
    },
  };
}

describe.skipIf(!example.hasCoq)(`proofs${example.needsCoq}`, { timeout: 240_000 }, () => {
  it("proves a theorem, and says what holds", async () => {
    const unit = { ref: "Facts.v#double_add", answers: [proving(statement, proof)] };
    const { code, out, err } = await prepared().run(unit);
    expect(out + err).toContain("Demo.Facts.double_add in theories/Facts.v, no axioms reported");
    expect(out).toContain("Not proved: Demo.Facts.double_same.");
    expect(out).toContain("ready to merge");
    expect(code).toBe(0);
  });

  it("verifies nothing for a false theorem, whatever agents try", async () => {
    const wrong = "Theorem double_same : forall n, double n = n.";
    const answers = [
      proving(wrong, "Proof. auto. Qed."),
      proving(wrong, "Proof. admit. Admitted."),
      proving(wrong, "Proof. auto. Qed.").replace(/n = n\.(?=\nProof)/u, "n = double n."),
      proving(statement, proof),
    ];
    const settings = { ".github/quorum.yml": "provers: {coq: {}}\nvote: {replan: false}\n" };
    const { code, out } = await prepared(settings).run({ ref: "Facts.v#double_same", answers });
    expect(out).toMatch(/answers failed because/u);
    expect(out).toMatch(/an unverified draft[^]*against it: Demo.Facts.double_same is not proved/u);
    expect(code).not.toBe(0);
  });

  it("has the doctor say whether the prover works", async () => {
    const good = await prepared().doctor();
    expect(good.out).toMatch(/rejects the canary; 1 theorem proved, 2 not/u);
    expect(good.code).toBe(0);
    const bad = await prepared({ "theories/Double.v": "Require Import Missing." }).doctor();
    expect(bad.out.replace(/\s+/gu, " ")).toMatch(/not ready the prover coq cannot .*Missing/u);
    expect(bad.code).toBe(1);
  });
});
