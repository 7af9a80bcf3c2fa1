// A child run as its parent and the parent's readers see it.
import { liveChildren } from "../run/commands.ts";
import { progressOf } from "../run/progress.ts";
import { isFundable, shortfallOf } from "../run/budget.ts";
import { isNews } from "../run/unit.ts";
import { allQuestions } from "../../../core/run/question.ts";
import type { RunId } from "../../../core/run/names.ts";
import { canRetry } from "../../../core/report/command-replies.ts";
import { partRows } from "./parts.ts";
import { unitWait } from "../../../core/report/waits.ts";
import { allInterrupted } from "../../../core/run/spend.ts";
import type { ChildView } from "../model.ts";
import { childIssues } from "../run/parent.ts";
import type { Run } from "../../../core/run/state.ts";
import { replacedDesign } from "../../modules/run/design.ts";
import { revisionsFor } from "../../modules/run.ts";
import { blockingBudget } from "../../../core/report/budget.ts";
import { hasManual, manualCommits } from "../../manual-commits/run.ts";
import { waitsBelow, headline } from "../../../core/report/headline.ts";
import { flat } from "../../../core/report/markdown.ts";
import { coverageOf } from "../../specification/run/coverage.ts";
import { changedContracts } from "../../contracts/run/edits.ts";

const partsMax = 12;
const needsMax = 5;

/** @param run the child, as it stands. */
export function childView(run: Run): ChildView {
  const { state, doing, merged, units } = headline(run);
  const { spend, final, branch } = run;
  const budget = blockingBudget(run);
  const manual = run.units.filter(hasManual);
  const touched = branch.foreign.length > 0;
  const interrupted = allInterrupted(spend);
  const shortfall = shortfallOf(run);
  return {
    standing: standings[state],
    because: flat(doing, 300),
    ...(budget && { budget }),
    merged,
    units,
    pull: final === null || final.draft ? null : final.pull,
    head: branch.head,
    ...(run.spec && state === "done" && { coverage: coverageOf(run) }),
    ...(state === "done" && { ...revisionsFor(run), ...replacedDesign(run) }),
    ...changedContracts(run),
    touched,
    ...((touched || manual.length > 0) && { manual: manual.flatMap(manualCommits) }),
    microUsd: spend.spent + spend.children.microUsd,
    tokens: spend.tokens + spend.children.tokens,
    ...(interrupted.calls > 0 && { interrupted }),
    issues: childIssues(run),
    progress: progressOf(run),
    parts: partRows(run, "active").slice(0, partsMax),
    needs: {
      questions: allQuestions(run).slice(0, needsMax),
      waits: waitsOf(run).slice(0, needsMax),
      retry: canRetry(run),
    },
    ...(shortfall && { shortfall }),
  };
}

/** What the run and its descendants wait for besides answers, for readers of the top issue. */
function waitsOf(run: Run) {
  const { phase, started, active, units, plan } = run;
  const wait = (cause: string, ask: string) => [
    { because: `in issue ${started.issue.number}: ${flat(cause, 400)}`, ask },
  ];
  if (phase.kind === "approval") {
    return wait("the brief is ready", `Follow the instructions in #${started.issue.number}.`);
  }
  if (phase.kind === "stopped") return wait(headline(run).doing, "Comment `/quorum retry`.");
  if (phase.kind === "blocked" && !phase.question && !phase.budget) {
    return wait(phase.cause, "Fix the cause, then comment `/quorum retry`.");
  }
  if (phase.kind !== "units") return [];
  return active.flatMap((i) => {
    const own = units[i]?.phase;
    if (own?.kind === "blocked" && own.question) return [];
    const { words, ask } = unitWait(run, i);
    return waitsBelow(run, i) ?? (ask === null ? [] : wait(`${plan.units[i]?.id} ${words}`, ask));
  });
}

/** Whether no descendant can move before a person acts, and the run knows their present state. */
export function areChildrenIdle(run: Run, read: (id: RunId) => Run | null): boolean {
  if (run.phase.kind !== "units" && run.phase.kind !== "blocked") return true;
  return liveChildren(run).every(([, known]) => {
    const child = known.run && read(known.run);
    if (!child) return true;
    if (known.view?.standing !== "waiting" || known.outbox?.length) return false;
    if (isFundable(run, known) || isNews(known.view, childView(child))) return false;
    return areChildrenIdle(child, read);
  });
}

const standings = {
  working: "working",
  "waiting for approval": "waiting",
  "needs a person": "waiting",
  "ready for review": "done",
  stopped: "waiting",
  done: "done",
  failed: "failed",
} as const;
