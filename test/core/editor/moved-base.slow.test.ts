// The base branch moves after the editor has answered, and before the push is recorded.
import { expect, it } from "vitest";
import { standsAt } from "../../../lab/simulate/hub.ts";
import type { Sha } from "../../../src/core/kernel.ts";
import { linesOf } from "../../../src/core/patch/diff.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import { pathAt, treeOf } from "../patch/trees.ts";
import { pushOnto } from "../../engine/pushing.ts";
import { minute, type Play, type Stage } from "../../engine/stage.ts";
import { answerWith, editing, enlarged, files } from "./editing.ts";

const inOrder = answerWith("1-250", "251-500", "501-751");

/** Reads of a branch do not lag, so the next push notices a move. */
const withoutLag = (usual: Repository, stage: () => Stage): Repository => ({
  ...usual,
  head: async (branch) => standsAt(stage().github, branch),
});

/** The lines of the three files after each commit on the unit's branch that `main` lacks. */
function linesByCommit(
  one: Stage,
  head: Sha | null = one.run().units[0]?.branch ?? null,
): string[] {
  const commit = head && !one.run().branch.heads.includes(head) && one.github.commits.get(head);
  if (!commit) return [];
  const counts = files.map((file) => linesOf(textAt(commit.tree, pathAt(file)) ?? "").length);
  return [...linesByCommit(one, commit.parents[0] ?? null), counts.join(" ")];
}

async function finish(one: ReturnType<typeof editing>) {
  await one.play(120 * minute);
  expect([one.run().merged, one.run().branch.heads.length]).toEqual([1, 2]);
  expect(one.violations()).toEqual([]);
  const orders = one.prompts.filter(({ system, user }) => (system + user).includes("Order it"));
  return {
    commits: linesByCommit(one),
    asked: orders.length,
    listed: one.run().units[0]?.subjects,
  };
}

/**
 * A person pushes these files as soon as the first series is recorded.
 * @param later what the editor answers from then on.
 */
function overtaken(theirs: Record<string, string>, play: Play = {}, later = inOrder) {
  const answers = [inOrder];
  const one = editing(answers, {
    watch({ kind }) {
      if (kind !== "commitsOrdered" || standsAt(one.github, "main") !== one.started.base.head)
        return;
      pushOnto(one, "main", theirs);
      answers[0] = later;
    },
    repository: (usual): Repository => withoutLag(usual, () => one),
    ...play,
  });
  return finish(one);
}

it("pushes the same series onto the new base, without asking the editor again", async () => {
  expect(await overtaken({ "person.md": "mine" })).toEqual({
    commits: ["250 0 0", "250 250 0", "250 250 250"],
    asked: 1,
    listed: ["Add part 1", "Add part 2", "Add part 3"],
  });
});

it("tests each commit again, and joins one that fails on the new base", async () => {
  const sandbox: Play["sandbox"] = (usual) => ({
    run(job) {
      const has = (file: string) => job.tree.has(pathAt(file));
      const fails = has("person.md") && has("src/a") && !has("src/b");
      const broken = fails ? treeOf({ "src/a": "wrong" }) : [];
      return usual.run({ ...job, tree: new Map([...job.tree, ...broken]) });
    },
  });
  expect(await overtaken({ "person.md": "mine" }, { sandbox })).toEqual({
    commits: ["250 250 0", "250 250 250"],
    asked: 1,
    listed: ["Add part 1", "Add part 3"],
  });
});

/** The patch copies `src/a` from a template, so its lines follow those of the base. */
function copying(usual: Agents): Agents {
  const large = enlarged(usual);
  const copy = { kind: "copy", path: pathAt("src/a"), from: pathAt("template") } as const;
  return {
    ...large,
    async sample(...asked) {
      const answer = await large.sample(...asked);
      if (answer.kind !== "code") return answer;
      return { ...answer, edits: answer.edits.map((one) => (one.path === copy.path ? copy : one)) };
    },
  };
}

it("asks the editor again if the numbers now mean other lines", async () => {
  const play = { agents: copying, base: treeOf({ template: "right\n".repeat(250) }) };
  const later = answerWith("1-300", "301-550", "551-801");
  expect(await overtaken({ template: "right\n".repeat(300) }, play, later)).toMatchObject({
    commits: ["300 0 0", "300 250 0", "300 250 250"],
    asked: 2,
  });
});

it("recognizes a series that was pushed just before a crash and a move", async () => {
  const one = editing([inOrder], {
    repository: (usual): Repository => ({
      ...withoutLag(usual, () => one),
      async commit(draft) {
        const pushed = await usual.commit(draft);
        if (one.deaths() > 0) return pushed;
        pushOnto(one, "main");
        one.die();
        return await new Promise(() => {});
      },
    }),
  });
  const { commits, asked, listed } = await finish(one);
  expect([commits, asked]).toEqual([["250 0 0", "250 250 0", "250 250 250", "250 250 250"], 1]);
  expect(listed).toHaveLength(3);
});
