// The editor in a run: a large patch arrives as tested commits, or else as one.
import { expect, it } from "vitest";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { minute, type Play } from "../../engine/stage.ts";
import { answerWith, editing, filesByCommit, outage } from "./editing.ts";

const inOrder = answerWith("1-250", "251-500", "501-751");
const bFirst = answerWith("251-500", "1-250", "501-751");

async function played(answers: readonly string[], play: Play = {}) {
  const events: Event[] = [];
  const one = editing(answers, { watch: (event) => void events.push(event), ...play });
  await one.play(120 * minute);
  expect(one.run().merged).toBe(1);
  return { ...one, series: events.findLast((event) => event.kind === "commitsOrdered")?.series };
}

it("pushes the editor's commits, and lists them in the description", async () => {
  const one = await played([inOrder]);
  expect(filesByCommit(one)).toEqual(["a", "a b", "a b c"]);
  expect(one.prompts).toHaveLength(1);
  expect(unitPull(one.run(), 0).body).toContain("1. Add part 1\n2. Add part 2\n3. Add part 3\n");
  const step = { subject: "Add part 1, fixes #3", body: "Ask @octo.", paths: [] };
  expect(commitMessage(one.run(), 0, step)).toMatch(
    /^Add part 1, fixes # 3\n\nAsk @ octo\.\n\nQuorum-Run: \S+\nQuorum-Unit: u1$/u,
  );
});

it("tells the editor once which commit fails", async () => {
  const one = await played([bFirst, inOrder]);
  expect(one.prompts[1]?.turns?.[0]?.feedback).toMatch(/After "Add part 1", [^]*src\/b/u);
  expect(filesByCommit(one)).toEqual(["a", "a b", "a b c"]);
});

it("joins a commit that still fails with the next one", async () => {
  const one = await played([bFirst]);
  expect([filesByCommit(one), one.prompts.length]).toEqual([["a b", "a b c"], 2]);
});

it("keeps the first series if the second is worse", async () => {
  const one = await played([bFirst, answerWith("251-751", "1-250")]);
  expect(filesByCommit(one)).toEqual(["a b", "a b c"]);
});

it("keeps the first series if the second call fails", async () => {
  const one = await played([bFirst, outage]);
  expect(filesByCommit(one)).toEqual(["a b", "a b c"]);
});

it.each([
  ["is not in the form", "as it is"],
  ["has no commit that passes", answerWith("251-751", "1-250")],
])("delivers one commit if the answer %s", async (_, answer) => {
  const one = await played([answer]);
  expect(filesByCommit(one)).toEqual(["a b c"]);
  expect(one.series?.because).toBeDefined();
  expect(unitPull(one.run(), 0).body).not.toContain("Commits");
});

it("delivers one commit if the budget does not cover the editor", async () => {
  const one = await played([], {
    model: (usual) => ({
      ...usual,
      costMax: (prompt, ...rest) =>
        prompt.about.task.role === "edit" ? 1e12 : usual.costMax(prompt, ...rest),
    }),
  });
  expect(filesByCommit(one)).toEqual(["a b c"]);
  expect(one.series?.because).toContain("budget");
});

it.each([true, false])("delivers one commit if the model fails; lasting: %j", async (lasting) => {
  const failure = { kind: "failed", because: "it is down", retryAfterMs: null, lasting } as const;
  const one = await played([], {
    model: (usual) => ({
      ...usual,
      sample: async (prompt, ...rest) =>
        prompt.about.task.role === "edit" ? failure : usual.sample(prompt, ...rest),
    }),
  });
  expect(filesByCommit(one)).toEqual(["a b c"]);
});

it("joins a commit whose tests do not end in time", async () => {
  const one = await played([inOrder], {
    sandbox: (usual) => ({
      run(job) {
        const paths = [...job.tree.keys()].join();
        if (!paths.includes("src/a") || paths.includes("src/b")) return usual.run(job);
        return new Promise((resolve) =>
          job.signal?.addEventListener("abort", () =>
            resolve({ kind: "unavailable", because: "it was stopped" }),
          ),
        );
      },
    }),
  });
  expect([filesByCommit(one), one.prompts.length]).toEqual([["a b", "a b c"], 2]);
});

it("asks no editor if the repository wants one commit, or the patch is small", async () => {
  const single = await played([inOrder], { config: { pulls: { commits: "one" } } });
  const small = await played([inOrder], { agents: (usual) => usual });
  expect([single.series, small.series]).toEqual([undefined, undefined]);
  expect(filesByCommit(single)).toEqual(["a b c"]);
});

it("pushes the same series, wherever the process dies", async () => {
  const { calls } = await played([inOrder]);
  for (const when of ["before", "after"] as const) {
    for (let at = 1; at <= calls.length; at += 1) {
      const one = await played([inOrder], { dies: (call) => (call === at ? when : null) });
      expect(filesByCommit(one), `${when} ${calls[at - 1]}`).toEqual(["a", "a b", "a b c"]);
      expect(one.run().units[0]?.subjects).toHaveLength(3);
    }
  }
});
