// A play in which generators write a binary file and a link, and a second unit is only tests.
import { unit } from "../../lab/simulate/plans.ts";
import { editsBetween } from "../../src/core/patch/between.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import type { Play } from "../engine/stage.ts";

const made = treeOf({
  "logo.png": { mode: "100644", content: Uint8Array.from([0x89, 0x50]) },
  current: { mode: "120000", content: "logo.png" },
  "run.sh": { mode: "100755", content: "#!/bin/sh\n" },
});
const generation = {
  regenerated: [{ command: "make assets", paths: [...made.keys()] }],
  stale: [],
  drifting: [pathAt("bundle.js")],
};
const testFile = pathAt("test/more.test.js");

export const commands: Play = {
  plan: {
    units: [
      { ...unit("u1"), generate: "make assets", mechanical: 30 },
      { ...unit("u2"), needs: ["u1"], files: [testFile], tests: [], onlyTests: true },
    ],
  },
  agents: (usual) => ({
    ...usual,
    async sample(action, place, call) {
      const answer = await usual.sample(action, place, call);
      if (answer.kind !== "code" || action.task.role !== "code") return answer;
      if (action.unit === 1) {
        return { ...answer, edits: [{ kind: "create", path: testFile, text: "" }], newCases: [] };
      }
      return { ...answer, edits: [...answer.edits, ...editsBetween(new Map(), made)], generation };
    },
  }),
};
