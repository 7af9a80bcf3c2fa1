// A requested change that comes before the final pull request is ready, after its numbers were
// measured, or at its merge.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { finalStandingOf, pullRequestOf } from "../../../src/core/pull-request/record.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { maintainer, planOf } from "../run/facts.ts";
import { minute, stage } from "../../engine/stage.ts";
import { backlogStage, firstIsUnclear } from "../../features/backlog/backlog.ts";
import { measuring } from "../../features/measurements/measuring.ts";

const request = { kind: "fixRequested", text: "Reword it." } as const;

it("waits for CI on a change to a backlog's offer, which no unit's CI has seen", async () => {
  const early: string[] = [];
  const one = backlogStage({
    agents: firstIsUnclear,
    terms: { follows: true },
    repository: (usual) => ({
      ...usual,
      check(draft) {
        const isEarly = draft.conclusion === "success" && !one.github.ci.has(draft.head);
        if (isEarly) early.push(draft.externalId);
        return usual.check(draft);
      },
    }),
  });
  await one.play(30 * minute);
  await one.tell({ kind: "stopped", ...one.said() });
  await one.tell({ kind: "retried", ...one.said() });
  await one.tell({ ...request, ...one.said() });
  await one.tell({ kind: "chosen", ...one.said(), issue: one.a, unit: null, text: "A" });
  const { remarks, final, branch } = one.run();
  expect(remarks?.rounds).toMatchObject([
    { outcome: { kind: "pushed", head: final.ready?.first } },
  ]);
  expect(early).toEqual([]);
  expect(final.ready?.gate).toEqual({ head: branch.head, standing: "passed" });
});

it("pushes no change to a pull request that was merged while its corrector worked", async () => {
  const one = stage({
    plan: planOf(unit("u1")),
    terms: { follows: true },
    watch({ kind }, { units }) {
      const [pull] = one.github.pulls;
      if (pull && kind === "verified" && units.length > 1) pull.state = "merged";
    },
  });
  await one.play(30 * minute);
  const branches = one.github.branches();
  void one.engine().tell(one.started.run, { ...request, at: one.time.now(), by: maintainer });
  await one.play(30 * minute);
  expect(one.run().phase.kind).toBe("done");
  expect(one.run().remarks?.rounds).toMatchObject([{ outcome: { kind: "declined" }, replied: 1 }]);
  expect(one.github.branches()).toEqual(branches);
});

it("adopts its own push that was merged before the retry", async () => {
  const one = stage({
    plan: planOf(unit("u1")),
    terms: { follows: true },
    repository: (usual) => ({
      ...usual,
      async commit(draft) {
        const [pushed, [pull]] = [await usual.commit(draft), one.github.pulls];
        if (pull?.state !== "open") return pushed;
        // The poll that the push wakes still finds it open, and the retry does not.
        one.time.at(one.time.now() + 400, () => void (pull.state = "merged"));
        throw new OutsideError("the push is repeated at once", { outcome: "none" });
      },
    }),
  });
  await one.play(30 * minute);
  void one.engine().tell(one.started.run, { ...request, at: one.time.now(), by: maintainer });
  await one.play(30 * minute);
  expect(one.run().phase.kind).toBe("done");
  expect(one.run().remarks?.rounds).toMatchObject([{ outcome: { kind: "pushed" }, replied: 1 }]);
});

it("asks a person to accept a change after which a number was not measured", async () => {
  const one = stage({
    ...measuring(() => "p99_ms: 12\n"),
    terms: { follows: true },
  });
  await one.play(30 * minute);
  expect(finalStandingOf(one.run())).toBe("passed");
  void one.engine().tell(one.started.run, { ...request, at: one.time.now(), by: maintainer });
  await one.play(30 * minute);
  expect(finalStandingOf(one.run())).toBe("unreviewed");
  expect(pullRequestOf(one.run(), "final").flags).toEqual([expect.stringMatching(/^R1 /u)]);
});
