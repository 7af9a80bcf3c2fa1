// What people read in situations that no recorded run ends in. `vitest -u` records the files again.
import { expect, it } from "vitest";
import { ciSummary, confirmGreen, readCi } from "../../src/core/ci/ci-passed-or-failed.ts";
import { assert } from "../../src/core/kernel.ts";
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { withFinal } from "../../src/core/pull-request/state.ts";
import { contradictionText, suggestionText } from "../../src/core/report/choices.ts";
import { commandRefusalOf } from "../../src/core/report/command-replies.ts";
import { noticesOf } from "../../src/core/report/comments-that-notify.ts";
import { findingsMarkdown, testedSentences } from "../../src/core/report/evidence.ts";
import { fullEvidence } from "../../src/core/report/full-evidence.ts";
import { asksOf, headlineSentence, statusLine } from "../../src/core/report/headline.ts";
import { onGitHub } from "../../src/core/report/medium.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import { modelNotes, rulesMarkdown, targetMarkdown } from "../../src/core/report/run-conditions.ts";
import { statusComment } from "../../src/core/report/status-comment.ts";
import { unitTable } from "../../src/core/report/unit-table.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { Started } from "../../src/core/run/started.ts";
import { withBriefing, withFeatureState, type Run } from "../../src/core/run/state.ts";
import { backlogPlan, deliveredBlocks } from "../../src/features/backlog/report.ts";
import type { Blocker } from "../../src/features/blockers/model.ts";
import { childIssue } from "../../src/features/child-runs/report.ts";
import { documentationLines } from "../../src/core/conventions/report.ts";
import { linesToAccept } from "../../src/features/measurements/run.ts";
import { heldReply } from "../../src/core/messages/report.ts";
import { advisoryList, packageList } from "../../src/features/new-packages/report.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { withRedCi } from "../../src/features/red-ci/run.ts";
import { noModelText } from "../../src/features/risk/report.ts";
import {
  elect,
  fold,
  maintainer,
  opened,
  planOf,
  plus,
  startedWith,
  unit,
  withoutNotices,
  type Settings,
} from "../core/run/facts.ts";
import { minute, single } from "../core/decisions/facts.ts";
import { eventsOf } from "../golden/golden.ts";

type Change = (event: Event) => Event;

/** A recorded run at its end, or as soon as something is so. */
function recorded(
  name: string,
  so: (run: Run) => boolean = () => false,
  change: Change = (one) => one,
): Run {
  let run: Run | null = null;
  for (const event of eventsOf(name)) if (so((run = evolve(run, change(event))))) break;
  if (run === null) throw new Error(`${name} has no events`);
  return run;
}

const begun = (settings: Settings): Run => fold(startedWith(settings));
const startedAs = (run: Run, more: Partial<Started>): Run => ({
  ...run,
  started: { ...run.started, ...more },
});
const awaitsApproval = ({ phase }: Run): boolean => phase.kind === "approval";
const standingOf = (run: Run): readonly string[] => [
  statusLine(run),
  headlineSentence(run, 1200),
  ...asksOf(run).map(({ ask }) => ask),
];
const noticeOf = (run: Run): string | undefined =>
  noticesOf(startedAs(withoutNotices(run), { notifies: true }), "LINK")?.comments[0]?.body;
const sent = { at: 0, by: maintainer };

function blockers() {
  const waiting = (...all: Blocker[]): Run =>
    begun({ wait: { blockers: all, author: null, labels: [], parts: [] } });
  const open = waiting({ issue: 1, standing: "open" }, { issue: 2, standing: "unmerged" });
  const stuck = waiting(
    { issue: 1, standing: "unsolved" },
    { issue: 2, standing: "abandoned" },
    { issue: 3, standing: "cycle", through: [4] },
    { issue: "octo/lib#1", standing: "elsewhere" },
  );
  return [statusComment(open), statusComment(stuck), noticeOf(stuck), heldReply(stuck)];
}

function backlog() {
  const first = recorded("backlog", awaitsApproval);
  const { issues = [] } = first.started.backlog ?? {};
  const outsider = { id: 2, login: "eve", updatedAt: 0, editedAt: 0 };
  const list = {
    issues: issues.map((one, i) => (i === 1 ? { ...one, outsider } : one)),
    leftOut: [],
  };
  const lateChanges = { added: ["#99"], edited: [2] };
  return [
    ...backlogPlan(startedAs(first, { backlog: list })),
    ...planningNotes(plus(begun({}), { kind: "backlogReplaced", at: 0, backlog: list })),
    ...deliveredBlocks(withFeatureState(recorded("backlog"), "backlog", { lateChanges })),
  ];
}

function conditions() {
  const choices = [
    { by: "line", isDefault: false },
    { by: "label", isDefault: true, needsApproval: true },
    { by: "settings", isDefault: true },
    { by: "default", isDefault: true, ignored: "alpine" },
  ] as const;
  const plan = recorded("approved", awaitsApproval);
  return [
    ...choices.flatMap((baseChoice) => targetMarkdown(startedAs(plan, { baseChoice }))),
    contradictionText("base", [
      { by: "line", value: "main" },
      { by: "label", value: "next", label: "base:next" },
    ]),
    suggestionText("next").trim(),
    ...rulesMarkdown(begun({ ciSkipsDrafts: true })),
    ...modelNotes(begun({ config: { roles: { tests: "huge" } } })),
    ...standingOf(begun({ ciRoute: "none" })),
    ...standingOf(plus(single(), { kind: "branchMoved", at: 0, head: null })),
    commandRefusalOf(plan, { ...sent, kind: "budgetRaised", limit: "runUsd", amount: 0 }),
  ];
}

function edits() {
  const plan = recorded("approved", awaitsApproval);
  return (["late", "held", "unreadable", "frozen"] as const).flatMap((unreadEdit) => [
    ...planningNotes(withBriefing(plan, { unreadEdit })),
    commandRefusalOf(withBriefing(plan, { unreadEdit }), { ...sent, kind: "approved" }),
  ]);
}

function children() {
  const parent = recorded("child-run", ({ units }) => units.some(({ child }) => child?.run));
  const part = parent.units.findIndex(({ child }) => child);
  const own = recorded("part-of-a-backlog");
  assert(own.started.parent !== undefined, "the run has a parent");
  const { isBacklog: _, ...ofPlan } = own.started.parent;
  const child = withFinal(startedAs(own, { parent: ofPlan }), { isOfOnlyUnit: false });
  return [
    childIssue(parent, part).body,
    unitTable(parent, 8000),
    headlineSentence(child, 1200),
    gateCheck(child, "final").title,
    finalPull(child).body.match(/^.*#7.*/mu)?.[0],
  ];
}

function checks() {
  const check = (name: string, conclusion: string) =>
    ({ name, conclusion, status: "completed", app: "ci", url: null, summary: "" }) as const;
  const passed = [check("test", "success"), check("ship", "skipped"), check("lint", "neutral")];
  const steps = [["Add a label"], []] as const;
  const rewordings = [{ pull: 2, of: "", title: "fix: it", doneAt: 0 }];
  return [
    confirmGreen(ciSummary(readCi(passed, [])), null, 0, 1).because,
    ciSummary(readCi(passed, [], ["workflow CI"])),
    ...steps.map((one) => excuseAsk(single(), { kind: "formality", of: "", steps: one }, 2)),
    ...ciNotes(withRedCi(single(), { rewordings })),
  ];
}

function evidence() {
  const red = ["text is refused"];
  const failing = recorded("setup-agent", undefined, (event) => {
    if (event.kind === "verified") return { ...event, red };
    if (event.kind !== "baseTested" || !event.findings) return event;
    const counts = { passed: 1, failed: 1, skipped: 0 };
    return { ...event, findings: { ...event.findings, counts, red } };
  });
  const found = [{ id: "GHSA-1", severity: "high", url: "URL" }];
  const advisories = [{ package: "b 2 in requirements.txt", versions: ["2"], found }];
  const checked = (...all: typeof advisories): Run =>
    recorded("new-package", undefined, (event) =>
      event.kind === "filesPrepared" ? { ...event, advisories: all } : event,
    );
  const clean = checked(...advisories.map((one) => ({ ...one, found: [] })));
  const brought = ["changelog", "comments", "readme"] as const;
  const docs = { adds: true, brought, lacks: [], ran: 1, unrun: 0 };
  const disputed = single({ decisions: [{ ...minute, isDisputed: true }] });
  const { config } = disputed.started;
  const merge = { ...config.merge, into: "base" } as const;
  return [
    ...findingsMarkdown(failing),
    ...testedSentences(failing, undefined, onGitHub),
    ...advisoryList(checked(...advisories), 0),
    ...packageList(clean),
    ...documentationLines(plus(opened(planOf(unit("u1"))), elect(0, 1, { docs }))),
    ...linesToAccept(
      withFinal(startedAs(disputed, { config: { ...config, merge } }), { isOfOnlyUnit: false }),
      0,
    ),
    noModelText({ kind: "none", cause: "short" }),
    fullEvidence(recorded("corrected-pull"), 0),
  ];
}

function endings() {
  const ready = recorded("followed", ({ phase }) => phase.kind === "review");
  return [
    noticeOf(ready),
    gateCheck(ready, "final").title,
    ...standingOf(
      recorded(
        "closed-with-issue",
        (run) => "closing" in run.phase && !!run.phase.closing?.closed[0],
      ),
    ),
  ];
}

const topics = { backlog, blockers, checks, children, conditions, edits, endings, evidence };

it.each(Object.entries(topics))("keeps the texts about %s", async (topic, render) => {
  const texts = render();
  expect(texts.filter((text) => !text)).toEqual([]);
  await expect(`${texts.join("\n\n")}\n`).toMatchFileSnapshot(`situations/${topic}.txt`);
});
