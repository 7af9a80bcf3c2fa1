// A run in virtual time whose patch is large, with the real editor and a scripted model for it.
import { unit } from "../../../lab/simulate/plans.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { Tree } from "../../../src/core/tree.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { openAgents } from "../../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../../src/engine/tree/indexes.ts";
import { syntax } from "../context/repository.ts";
import { planOf } from "../run/facts.ts";
import { stage, type Play, type Stage } from "../../engine/stage.ts";

/** Their lines have the numbers 1-250, 251-500 and 501-750. The test file has 751. */
export const files = ["src/a", "src/b", "src/c"];

export const answerWith = (...lines: readonly string[]): string =>
  lines
    .map((one, n) => `commit: Add part ${n + 1}\nwhy: It was missing.\nlines: ${one}`)
    .join("\n");

/** In place of an answer, the call fails for good. */
export const outage = "outage";

export const enlarged = (usual: Agents): Agents => ({
  ...openAgents(syntax, withoutPauses, usual.models),
  ...usual,
  async sample(...asked) {
    const answer = await usual.sample(...asked);
    if (answer.kind !== "code" || asked[0].task.role !== "code") return answer;
    const edits = answer.edits.map((edit) =>
      edit.kind === "create" && files.includes(edit.path)
        ? { ...edit, text: "right\n".repeat(250) }
        : edit,
    );
    return { ...answer, edits, lines: 750 };
  },
});

/** The test of `src/b` fails unless `src/a` is there. */
const needingA = (usual: Sandbox): Sandbox => ({
  run(job) {
    const hasA = [...job.tree.keys()].some((path) => path === "src/a");
    const isBroken = (path: string) => path === "src/b" && !hasA;
    const tree: Tree = new Map(
      [...job.tree].map(([path, one]) => [
        path,
        isBroken(path) ? { ...one, content: "wrong" } : one,
      ]),
    );
    return usual.run({ ...job, tree });
  },
});

/**
 * @param answers the editor's to the question of this role, in order. The last is repeated.
 * @param costMax what each of these calls reserves, in millionths of a dollar.
 */
export function editing(answers: readonly string[], play: Play = {}, role = "edit", costMax = 10) {
  const prompts: Prompt[] = [];
  const one = stage({
    plan: planOf({ ...unit("u1"), files }),
    agents: enlarged,
    sandbox: needingA,
    model: (usual) => ({
      ...usual,
      costMax: (prompt, draw) =>
        prompt.about.task.role === role ? costMax : usual.costMax(prompt, draw),
      async sample(prompt, ...rest) {
        const sample = await usual.sample(prompt, ...rest);
        if (prompt.about.task.role !== role || sample.kind !== "answered") return sample;
        prompts.push(prompt);
        if (answers[prompt.turns?.length ?? 0] === outage)
          return { kind: "failed", because: outage, retryAfterMs: null, lasting: true };
        return {
          ...sample,
          text: `ANSWER\n${answers[prompt.turns?.length ?? 0] ?? answers.at(-1)}`,
        };
      },
    }),
    ...play,
  });
  return { ...one, prompts };
}

export const limit = "Days are not supported.";

/** A run with a small patch that has one limit, and an editor that gives these descriptions. */
export const describing = (answers: readonly string[], play: Play = {}) => {
  const agents = (usual: Agents): Agents => ({
    ...openAgents(syntax, withoutPauses, usual.models),
    ...usual,
    async sample(...asked) {
      const answer = await usual.sample(...asked);
      return answer.kind === "code" ? { ...answer, limitations: [limit] } : answer;
    },
  });
  const terms = { follows: true, ...play.terms } as const;
  return editing(answers, { agents, ...play, terms }, "describe");
};

/** The files under `src/` after each commit of a unit's branch, oldest first. */
export function filesByCommit(one: Stage, head = one.run().units[0]?.branch): readonly string[] {
  const commit = head && head !== one.started.base.head && one.github.commits.get(head);
  if (!commit) return [];
  const names = [...commit.tree.keys()].filter((path) => files.includes(path));
  return [
    ...filesByCommit(one, commit.parents[0] ?? null),
    names.sort().join(" ").replaceAll("src/", ""),
  ];
}
