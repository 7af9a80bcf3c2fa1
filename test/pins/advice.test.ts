// What people are told about red CI, a pull request that waits, and a late edit of the issue.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { assert } from "../../src/core/kernel.ts";
import { withFinal, withReadyFinal, type FinalPull } from "../../src/core/pull-request/state.ts";
import { ciBlockOf } from "../../src/core/report/blocked.ts";
import { whyInapplicable } from "../../src/core/report/command-replies.ts";
import { headlineOf, headlineSentence } from "../../src/core/report/headline.ts";
import {
  approvalAsk,
  settingAsk,
  unstartedNote,
} from "../../src/core/report/workflow-token-notes.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { withBriefing, type Run } from "../../src/core/run/state.ts";
import { blockedPhase } from "../../src/core/run/unit/state.ts";
import { pullsSetting } from "../../src/core/run/workflow-token.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { withRedCi } from "../../src/features/red-ci/run.ts";
import { commit, fold, opened, planOf, plus, readyUnit, startedWith } from "../core/run/facts.ts";
import { firstAskOf } from "../flows/status.ts";
import { eventsOf } from "../golden/golden.ts";
import { titled } from "./titled.ts";

const plan = planOf({ ...unit("u1"), tests: [] }, unit("u2", ["u1"]));
const head = commit("a");
const proposed = plus(opened(plan), readyUnit(0, head));

function firstReady(): Run {
  let run: Run | null = null;
  for (const event of eventsOf("followed")) {
    run = evolve(run, event);
    if (headlineOf(run).state === "ready for review") return run;
  }
  throw new Error("the recorded run is never ready");
}

function askWith(more: Parameters<typeof withReadyFinal>[1]) {
  const run = firstReady();
  assert(run.final.ready !== undefined, "it is in review");
  return firstAskOf(withReadyFinal(run, more));
}

function blockOf(more: Partial<FinalPull>) {
  const phase = { ...blockedPhase("CAUSE"), failedInCi: true } as const;
  const units = proposed.units.map((one) => ({ ...one, phase }));
  const block = ciBlockOf(withFinal({ ...proposed, units }, more), 0, "CAUSE");
  return [block?.words, block?.ask];
}

it("keeps the advice to people", async () => {
  const workflowToken = { url: "https://github.com/o/r", unstarted: ["ci.yml"], ciAtEnd: false };
  const byToken = fold(startedWith({ workflowToken }));
  const base = { base: head, common: head, head, commits: [], movedAt: 0, since: 0 };
  const upper = { ...base, overlaps: false, blocksMerge: false, stack: "upper" } as const;
  const problem = { head, kind: "ci", because: "PROBLEM" } as const;
  const done = { ...proposed, phase: { kind: "done" } } as const;
  const rewordings = [{ pull: 2, of: "", dropsBoxes: true, doneAt: 0 }] as const;
  const texts = titled({
    "CI is red on every attempt": blockOf({}),
    "no fix for red CI": blockOf({ problem, amendments: { from: 0, attempts: 1 } }),
    "CI was interrupted": excuseAsk(proposed, { kind: "interrupted", of: "" }, 2),
    "a corrected description": ciNotes(withRedCi(proposed, { rewordings })),
    "CI waits for approval": approvalAsk(byToken, 2, [{ name: "CI", url: null }]),
    "a workflow that does not start": unstartedNote(byToken),
    "no pull request may be opened": settingAsk(byToken, pullsSetting),
    "changes are requested": askWith({ changesRequestedBy: ["ann"] }),
    "above others in a stack": askWith({ base: upper }),
    "approval by command": whyInapplicable(firstReady(), "approved"),
    "a late edit": planningNotes(withBriefing(proposed, { unreadEdit: "late" })),
    "a late edit, after the merge": planningNotes(withBriefing(done, { unreadEdit: "late" })),
    "an answered issue": headlineSentence(
      { ...done, noChange: { kind: "answer", reply: "" } },
      600,
    ),
  });
  await expect(texts).toMatchFileSnapshot("advice.txt");
});
