// A play in which a repository without tests gets a proof.
import { unit } from "../../lab/simulate/plans.ts";
import { textAt } from "../../src/core/tree.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import type { Play } from "../engine/stage.ts";
import { sums } from "../features/proofs/example.ts";

const [path, proved] = [pathAt("a.sum"), sums.with("5")];

export const proofs: Play = {
  plan: { units: [{ ...unit("u1"), files: [`${path}#five`], tests: [] }] },
  base: treeOf(sums.files),
  config: { test: null, provers: { sums: sums.settings } },
  terms: { detectsTests: true },
  agents: (usual) => ({
    ...usual,
    async sample(action, place, call) {
      const answer = await usual.sample(action, place, call);
      if (answer.kind !== "code") return answer;
      const edits = [{ kind: "replace", path, old: "// END", new: "5\n// END" }] as const;
      return { ...answer, edits, proves: ["five"] };
    },
  }),
  sandbox: () => ({
    async run({ tree }) {
      const result = textAt(tree, path) === proved ? "proved" : "failed";
      const output = `canary| failed one\nreport| ${result} five\n`;
      return { kind: "finished", code: 0, output, ms: 1 };
    },
  }),
};
