// Drafts are used only where the workflows were read for conditions on them.
import { expect, it } from "vitest";
import { isDraft } from "../../../../src/core/pull-request/merge-order-and-drafts.ts";
import { opened, planOf, unit } from "../facts.ts";

it.each([
  ["no workflow skips drafts", { ciSkipsDrafts: false }, true],
  ["a workflow skips drafts", { ciSkipsDrafts: true }, false],
  ["the run was started by a version that did not look", {}, false],
])("%s", (_, settings, wanted) => {
  expect(isDraft(opened(planOf(unit("u1"), unit("u2")), settings), 0)).toBe(wanted);
});
