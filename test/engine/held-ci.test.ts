// Whose CI a person is asked to approve when every unit needs its own.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { sha } from "../../src/core/kernel.ts";
import { conclusionOf } from "../../src/core/pull-request/gate.ts";
import { verdictOf } from "../../src/core/pull-request/record.ts";
import { asksOf } from "../../src/core/report/headline.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import { unitTable } from "../../src/core/report/unit-table.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { dueActionsIn } from "../../src/core/run/next.ts";
import { OutsideError, type CheckDraft, type PullDraft } from "../../src/engine/ports.ts";
import { maintainer, planOf } from "../core/run/facts.ts";
import { heldCi } from "./held-ci.ts";
import { minute, stage } from "./stage.ts";

async function waiting() {
  const ci = heldCi(false);
  const one = stage({ ...ci.play, plan: planOf(unit("u1"), unit("u2"), unit("u3")) });
  await one.play(24 * 60 * minute);
  const pushed = () => one.run().active.filter((i) => one.run().units[i]?.pull);
  return { ci, one, pushed };
}

it("asks once for each unit, one after the other, however long a person takes", async () => {
  const { ci, one, pushed } = await waiting();
  for (const merged of [0, 1, 2]) {
    const [i = -1, ...others] = pushed();
    expect([one.run().merged, others, asksOf(one.run()).length]).toEqual([merged, [], 1]);
    ci.approve(one.run().units[i]?.branch ?? null);
    await one.play(24 * 60 * minute);
  }
  expect([one.run().phase.kind, one.violations()]).toEqual(["done", []]);
});

it("rebuilds a unit whose target has moved, and asks nothing for its old commit", async () => {
  const { one, pushed } = await waiting();
  const [i = -1] = pushed();
  const moved = evolve(one.run(), {
    kind: "branchMoved",
    at: one.time.now(),
    head: sha("b".repeat(40)),
  });
  expect([asksOf(moved), conclusionOf(verdictOf(moved, i))]).toEqual([[], "pending"]);
  expect(dueActionsIn(moved, i).map(({ action }) => action.kind)).toEqual(["verify"]);
});

it("merges nothing into the base branch when an App's run continues with the token", async () => {
  const one = stage({
    config: { merge: { into: "base" } },
    repository: (inner) => ({ ...inner, usesWorkflowToken: true }),
  });
  await one.play(60 * minute);
  const phase = { kind: "blocked", cause: expect.stringContaining("began with an App's token") };
  expect(one.run()).toMatchObject({ merged: 0, phase });
});

it("asks instead of giving up when the first job to see the wait comes hours later", async () => {
  const { one, pushed } = await waiting();
  const [i = -1] = pushed();
  const phase = one.run().units[i]?.phase;
  if (phase?.kind !== "elected" || !phase.status || !phase.push) throw new Error("not polled");
  const again = evolve(one.run(), { kind: "pushed", unit: i, attempt: 1, ...phase.push });
  const seen = evolve(again, { kind: "pullPolled", unit: i, failed: [], ...phase.status });
  expect(asksOf(seen)).toMatchObject([{ ask: expect.stringContaining("Approve workflows") }]);
});

it.each([1, 2])("asks in a sentence on the pull request, for a plan of %i", async (length) => {
  const { play } = heldCi();
  const plan = planOf(...[unit("u1"), unit("u2")].slice(0, length));
  const one = stage({ ...play, plan, terms: { ...play.terms, notifies: true } });
  await one.play(60 * minute);
  const asks = one.github.comments.filter(({ body }) => body.includes("quorum:ask"));
  expect(asks.map(({ issue }) => issue)).toEqual([one.github.pulls.at(-1)?.number]);
  expect(asks[0]?.body).toContain(
    " To start CI, select **Approve workflows to run** below.\n\n<details>",
  );
});

it("calls no later commit ready or green while its CI waits", async () => {
  const ci = heldCi();
  const one = stage({
    ...ci.play,
    plan: planOf(unit("u1")),
    terms: { ...ci.play.terms, follows: true },
  });
  await one.play(10 * minute);
  ci.approve(one.run().units[0]?.branch ?? null);
  await one.play(60 * minute);
  expect(unitTable(one.run(), 1000)).toMatch(/ready to merge.*green/u);
  const moved = { ...one.run(), branch: { ...one.run().branch, head: sha("b".repeat(40)) } };
  expect(unitTable(moved, 1000)).not.toMatch(/ready to merge|green/u);
});

async function withHeldDraft(isPullUnreadable = () => false) {
  const ci = heldCi();
  const gates: CheckDraft[] = [];
  const descriptions: PullDraft[] = [];
  const one = stage({
    terms: { ...ci.play.terms, follows: true },
    repository: (inner) => ({
      ...(ci.play.repository?.(inner) ?? inner),
      describe(pull, draft) {
        descriptions.push(draft);
        return inner.describe(pull, draft);
      },
      async pull(number) {
        if (isPullUnreadable()) throw new OutsideError("502", { outcome: "none" });
        return await inner.pull(number);
      },
      check(draft) {
        gates.push(draft);
        return inner.check(draft);
      },
    }),
  });
  await one.play(60 * minute);
  async function approve() {
    ci.approve(one.run().branch.head);
    await one.play(60 * minute);
  }
  async function requestChange() {
    const sent = { at: one.time.now(), by: maintainer, key: "fix" } as const;
    void one.engine().tell(one.started.run, { kind: "fixRequested", ...sent, text: "Rename it." });
    await one.play(60 * minute);
  }
  return { one, gates, descriptions, approve, requestChange };
}

it("describes the whole change before a person lets its CI start", async () => {
  const { one, gates, approve } = await withHeldDraft();
  const early = finalPull(one.run());
  expect([one.run().final.stage, gates.at(-1)?.conclusion]).toEqual(["draft", "action_required"]);
  expect(gates.at(-1)?.text).toContain("How it was checked");
  await approve();
  expect([one.run().final.stage, finalPull(one.run())]).toEqual(["proposed", early]);
});

it("carries out and describes a change that is requested on the draft", async () => {
  const { one, descriptions, requestChange } = await withHeldDraft();
  await requestChange();
  expect(descriptions.at(-1)).toMatchObject({ ...finalPull(one.run()), draft: true });
  expect(descriptions.at(-1)?.body).toContain("Changes since it was opened");
  expect(one.run().remarks?.rounds).toMatchObject([{ outcome: { kind: "pushed" } }]);
});

it("writes one gate to hold the merge for a change, and one for the new commit", async () => {
  const { one, gates, approve, requestChange } = await withHeldDraft();
  await approve();
  const [{ length }, { head }] = [gates, one.run().branch];
  await requestChange();
  const conclusion = "action_required";
  expect(gates.slice(length)).toMatchObject([
    { head, conclusion },
    { head: one.run().branch.head, conclusion, summary: expect.stringContaining("Approve work") },
  ]);
});

it("gives the new commit a gate although its first poll fails", async () => {
  let isUnreadable: (() => boolean) | null = null;
  const { one, gates, approve, requestChange } = await withHeldDraft(() => !!isUnreadable?.());
  await approve();
  const { head } = one.run().branch;
  isUnreadable = () => one.run().branch.head !== head;
  await requestChange();
  expect(one.run().retries.has("pollFinal")).toBe(true);
  expect(gates.at(-1)?.head).toBe(one.run().branch.head);
  expect(gates.at(-1)?.conclusion).not.toBe("success");
});
