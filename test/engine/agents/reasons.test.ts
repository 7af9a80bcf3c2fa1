// Why a brief was rejected holds for the whole run, not only for the next brief.
import { describe, expect, it } from "vitest";
import { briefMarkdown } from "../../../src/core/report/brief.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { childIssue } from "../../../src/features/child-runs/report.ts";
import { rejectBrief } from "../../../src/core/plan-edits/run/rejections-and-edits.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { opened, planOf, requirement, unit } from "../../core/run/facts.ts";
import { childPart } from "../../features/child-runs/parted.ts";
import { codeTask, sampled } from "../real.ts";

const reason = "Call it omit, not filter.";
const issue = { number: 7, title: "Filter", body: "Add filter for queries." };
const asked = [
  { ...requirement("R1"), quote: "Add filter for queries" },
  { ...requirement("R2"), quote: "Call it omit" },
];

/** A run at work on the brief that followed a rejection. */
function afterRejection(because: string): Run {
  const run = opened(planOf(unit("u1"), childPart("u2")), { issue }, asked);
  const by = { login: "ann", id: 1 };
  const { briefing } = rejectBrief(run, { kind: "rejected", at: 0, by, because });
  return { ...run, briefing };
}

const codePrompt = async (run: Run) => (await sampled(run, codeTask, treeOf({}), "")).prompt?.user;

describe("the reason for a rejection", () => {
  it("is part of the issue for a unit's agents, whose ballots let the issue decide", async () => {
    expect(await codePrompt(afterRejection(reason))).toMatch(
      /<issue [^<]*overrides the issue: Call it omit, not filter\./u,
    );
    expect(await codePrompt(afterRejection(""))).not.toContain("rejected");
  });

  it("reaches child runs", () => {
    expect(childIssue(afterRejection(reason), 1).text).toContain(reason);
  });

  it("is named as the source of what a requirement quotes from it", () => {
    expect(briefMarkdown(afterRejection(reason), 9000)).toMatch(
      /From the issue: “Add filter[^]*From a rejection: “Call it omit”/u,
    );
  });
});
