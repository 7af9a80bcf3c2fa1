// The checks fail where they must. `quorum protocol` itself, which needs SPIN, is a step of CI.
import { expect, it } from "vitest";
import { checkProperty, checkProtection, checkTrails } from "../../../lab/protocol/check.ts";
import { openProduct } from "../../../lab/protocol/product.ts";
import type { Search, Spin } from "../../../lab/protocol/spin.ts";
import type { Step } from "../../../lab/protocol/trail.ts";
import { viewOf } from "../../../lab/protocol/view.ts";

const { loaded, github } = await openProduct();
const after = viewOf(loaded, github);
const start: Step = { name: "start", unit: 0, action: "0", detail: "0", fault: "0", after };
const early: Step = { ...start, name: "begin", action: "openBranch", fault: "unapproved" };
const approval = { name: "approval", fault: "unapproved", refusedAt: "begin openBranch" };

const finding = (search: Search): Spin => ({
  model: "run",
  search: () => search,
  witnesses: () => [],
  random: () => [],
  close: () => {},
});
const violated = (step: Step): Spin => finding({ kind: "violated", trail: [start, step] });

it("a protection passes when the real code refuses the step that the model took", async () => {
  expect(await checkProtection(violated(early), approval)).toMatchObject({
    passed: true,
    real: "1, begin openBranch: openBranch is not due",
  });
});

it.each<[string, Spin]>([
  ["no counter-example", finding({ kind: "holds", states: 1 })],
  ["an incomplete search", finding({ kind: "incomplete", because: "no result" })],
  ["another fault", violated({ ...early, fault: "secondPull" })],
  ["a refusal at another step", violated({ ...early, action: "merge" })],
  ["a trail that the real code takes", violated({ ...start, name: "idle", fault: "unapproved" })],
])("a protection fails with %s", async (_, spin) => {
  expect((await checkProtection(spin, approval)).passed).toBe(false);
});

it("a counter-example of the intact model fails, and is replayed and printed", async () => {
  const row = await checkProperty(violated(early), "safety");
  expect(row.passed).toBe(false);
  expect(row.trail).toEqual([
    "   1  begin openBranch",
    "      ^ not in the real code: openBranch is not due",
    "      ^ violates safety: unapproved",
  ]);
});

it("a replay names what differs after a step", async () => {
  const row = await checkTrails("trails", [[start, { ...start, name: "stop" }]]);
  expect(row).toMatchObject({ passed: false, real: "1, stop: run.stopped is 1, not 0" });
});

it("trails of which none ends the run show too little", async () => {
  expect(await checkTrails("trails", [[start]])).toMatchObject({
    passed: false,
    real: "none has ended",
  });
});
