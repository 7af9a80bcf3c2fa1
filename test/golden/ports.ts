// Plays in which a port fails.
import { unit } from "../../lab/simulate/plans.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import type { Play } from "../engine/stage.ts";

export function githubIsDown(): Play {
  let left = 12;
  return {
    repository: (inner) => ({
      ...inner,
      async comment(...what) {
        left -= 1;
        if (left > 0) throw new OutsideError("simulated: 503", { outcome: "none" });
        return inner.comment(...what);
      },
    }),
  };
}

export const bug: Play = {
  model: (inner) => ({
    ...inner,
    costMax: () => {
      throw new Error("planted");
    },
  }),
};

/** Authors give a summary and a choice, and ballots mark what they accept as a side effect. */
export const summarized: Play = {
  plan: { units: [unit("u1")] },
  agents: (usual) => ({
    ...usual,
    async sample(...given) {
      const answer = await usual.sample(...given);
      if (answer.kind === "code") {
        return { ...answer, summary: "It was wrong, and is right now.", choices: ["0 stays"] };
      }
      if (answer.kind !== "review") return answer;
      const marks = answer.marks.map((mark) =>
        mark.verdict === "fine" ? ({ ...mark, isSideEffect: true } as const) : mark,
      );
      return { ...answer, marks };
    },
  }),
};

/** The whole suite runs into its limit, so the unit is verified by a part of it. */
export function longSuite(): Play {
  const files = Array.from({ length: 12 }, (_, i) => [`test/t${i}.test.js`, "right"]);
  return {
    plan: { units: [unit("u1")] },
    base: treeOf(Object.fromEntries(files)),
    sandbox: (inner) => ({
      run: async (job) =>
        job.tree.size < files.length
          ? inner.run(job)
          : { kind: "limit", which: "wall", output: "", ms: job.limitMs },
    }),
  };
}

/** The detected command is a build, so the unit waits for a review. */
export const withoutTests: Play = {
  plan: { units: [{ ...unit("u1"), tests: [] }] },
  base: treeOf({ "a.sh": "right", Makefile: "build:\n\tsh a.sh\n" }),
  config: { test: null },
  terms: { detectsTests: true },
};

const far = "test/far.test.js";

/** Every winner fails a test that it seems not to touch. */
export function missedByTries(): Play {
  return {
    plan: { units: [unit("u1")] },
    base: treeOf({ [far]: "right", "test/near.test.js": "right" }),
    agents: (usual) => ({ ...usual, affected: async () => [pathAt("test/near.test.js")] }),
    sandbox: (inner) => ({
      run(job) {
        const fails = job.tree.size > 2 && job.tree.has(pathAt(far));
        const tree = fails ? new Map([...job.tree, ...treeOf({ [far]: "wrong" })]) : job.tree;
        return inner.run({ ...job, tree });
      },
    }),
  };
}

/** Authors and voters state limitations. */
export const limited: Play = {
  plan: { units: [unit("u1")] },
  agents: (usual) => ({
    ...usual,
    async sample(...given) {
      const answer = await usual.sample(...given);
      const mayState = answer.kind === "code" || answer.kind === "vote";
      return mayState ? { ...answer, limitations: ["Weeks are still refused."] } : answer;
    },
  }),
};
