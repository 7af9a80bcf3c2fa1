// Which theorems the preset finds, under which names; and the settings of provers.
import { expect, it } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { isTestPath } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { definitionsIn } from "../../../src/features/proofs/model/coq-allowed-changes.ts";
import { coqProjectOf, coqProver } from "../../../src/features/proofs/model/coq.ts";
import { goalMistakes, withTheoremLines } from "../../../src/features/proofs/model/verdict.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { files } from "./example.ts";

const prover = coqProver("coq", {});
const lemma = (name: string): string => `Lemma ${name} : True. auto. Qed.\n`;
const namesIn = (given: Record<string, string>) =>
  prover.theorems(treeOf(given)).map(({ name }) => name);

it("names theorems by their library and modules, without sections", () => {
  const text = `Module M. Section S. ${lemma("a")} End S. Module N := Nat. ${lemma("b")} End M.
    Example e : 1 = 1 := eq_refl. Lemma d : nat. exact 0. Defined. ${lemma("c")}`;
  expect(namesIn({ "proofs/A.v": text, "proofs/sub/B.v": lemma("f") })).toEqual([
    "A.M.a",
    "A.M.b",
    "A.c",
    "sub.B.f",
  ]);
});

it("finds the definitions whose meaning is compared", () => {
  const text = `\ufeffDefinition a := 1. Module M. ${lemma("b")} Lemma c : nat. exact 0. Defined.
    Instance d : D. auto. Qed. End M. Program Definition e : E := 0. Next Obligation. Qed.`;
  expect(definitionsIn(text)).toEqual(["a", "M.c", "e"]);
});

it("reads a _CoqProject in a folder, and leaves out files that it does not list", () => {
  const given = {
    "coq/_CoqProject": '# x.v\n-R ./src/ Lib\n-arg "-w all"\nCOQFLAGS = y\n-I ml\nsrc/A.v\n',
    "coq/src/A.v": lemma("a"),
    "coq/src/B.v": lemma("b"),
  };
  expect(namesIn(given)).toEqual(["Lib.A.a"]);
  expect(coqProjectOf(treeOf(given), () => true)).toMatchObject({
    folder: "coq/",
    loadPath: ["-R", "src", "Lib"],
    options: ["-w", "all"],
  });
});

it("refuses a brief that names a definition as a theorem to prove", () => {
  const refs = ["theories/Facts.v#double_add", "theories/Double.v#double", "src/a.js#f"];
  expect(goalMistakes([prover], treeOf(files), refs)).toEqual([
    expect.stringContaining("theories/Double.v#double is no theorem"),
  ]);
});

it("shows authors the lines around a theorem", () => {
  const tree = treeOf({ "A.v": `${"\n".repeat(300)}${lemma("a")}` });
  expect(withTheoremLines([prover], tree, ["A.v#a", "a.js#a"])).toEqual(["A.v 180-302", "a.js#a"]);
});

it("does not take a specification in Coq for a test", () => {
  const tree = treeOf({ "sort_spec.v": lemma("a"), "tests/a.v": lemma("a"), "alu_spec.v": "wire" });
  expect([...tree.keys()].map((path) => isTestPath(path, tree))).toEqual([false, true, true]);
});

it("needs one line for the preset, and says what another prover lacks", () => {
  expect(parseConfig("provers: {coq: {}}").ok).toBe(true);
  expect(parseConfig("provers:\n  coq:\n").ok).toBe(true);
  expect(parseConfig("provers: {lean: {command: a, files: [b], report: c}}")).toEqual({
    ok: false,
    error: ["provers.lean.canary: is missing; only the preset coq works without it"],
  });
  expect(parseConfig("provers: {coq: {canary: a.v}}")).toEqual({
    ok: false,
    error: ["provers.coq.canary: applies only together with `command`"],
  });
});
