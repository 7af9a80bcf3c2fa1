// The editor in a run: a large patch arrives as tested commits, or else as one.
import { expect, it } from "vitest";
import { backlogOf, fileParts } from "../../../lab/simulate/backlog.ts";
import { hub } from "../../../lab/simulate/hub.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import { minute, type Play } from "../../engine/stage.ts";
import { planOf } from "../run/facts.ts";
import { answerWith, editing, enlarged, files, filesByCommit, outage } from "./editing.ts";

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

it("orders the commits beside the verification", async () => {
  const steps: string[] = [];
  await played([inOrder], {
    async around(_, { kind }, perform) {
      steps.push(`${kind} begins`);
      return await perform().finally(() => steps.push(`${kind} ends`));
    },
  });
  expect(steps).toContain("edit begins");
  expect(steps.indexOf("edit begins")).toBeLessThan(steps.indexOf("verify ends"));
});

it("orders the commits of a unit that waits for its turn, and does not ask again", async () => {
  const { promise: examined, resolve } = Promise.withResolvers<void>();
  const one = editing([inOrder], {
    plan: planOf(unit("u1"), { ...unit("u2", ["u1"]), files }),
    agents: (usual) => ({
      ...enlarged(usual),
      async sample(action, ...rest) {
        if (action.unit === 0 && action.task.role === "examine") await examined;
        return (action.unit === 1 ? enlarged(usual) : usual).sample(action, ...rest);
      },
    }),
  });
  await one.play(5 * minute);
  expect([one.run().merged, one.prompts.length]).toEqual([0, 1]);
  resolve();
  await one.play(120 * minute);
  expect(one.prompts).toHaveLength(1);
  expect(filesByCommit(one, one.run().units[1]?.branch).slice(-3)).toEqual(["a", "a b", "a b c"]);
});

it("gives an issue of a backlog more money for its editor, if the parent has some", async () => {
  const listed = hub(0);
  const plan = planOf(unit("u1"), unit("u2"), unit("u3"));
  fileParts(listed, 7, plan);
  // Only an issue with pictures gets a description of its own.
  const agents = (usual: Agents): Agents => ({
    ...enlarged(usual),
    async sample(...given) {
      const answer = await usual.sample(...given);
      if (answer.kind !== "code" || !answer.examination) return answer;
      return { ...answer, examination: { ...answer.examination, pictured: "await look('It');" } };
    },
  });
  const one = editing(
    ["It is new."],
    { plan, agents, terms: backlogOf(listed, 7) },
    "describe",
    8e6,
  );
  one.github.issues.push(...listed.issues);
  await one.play(120 * minute);
  expect(one.prompts[0]?.about.unit?.title).toBe("Unit u1");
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
