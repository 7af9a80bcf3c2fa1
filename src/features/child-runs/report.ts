// What is written about child runs: a child's issue, the view that its parent gets of it, and the
// tree of parts in the status comment.
import { isTurnUntold } from "../backlog/run/parts.ts";
import { awaitsTurn, isRunParked, parkedBehind } from "../../core/assembly-line/waiting.ts";
import { isChild } from "../../core/brief/brief.ts";
import { requirementsText, unitText } from "../../core/brief/text.ts";
import { describeChange } from "../../core/conventions/run.ts";
import { assert } from "../../core/kernel.ts";
import { gatheredDoubts } from "../../core/pull-request/doubts.ts";
import { finalNumberOf, isFinalProposed, isSingle } from "../../core/pull-request/state.ts";
import { blockingBudget } from "../../core/report/budget.ts";
import { canRetry } from "../../core/report/command-replies.ts";
import { headlineOf, waitsBelow } from "../../core/report/headline.ts";
import { fenced, fitLines, flat, neutral, plainIn, sentence } from "../../core/report/markdown.ts";
import { dollars, many, tokensText } from "../../core/report/numbers.ts";
import { examinedIn, findingsIn } from "../../core/report/review-notes.ts";
import { unitWait } from "../../core/report/waits.ts";
import { childIssues, isFundable } from "../../core/run/child-runs.ts";
import { holdOf } from "../../core/run/failed-action-retries.ts";
import type { RunId } from "../../core/run/names.ts";
import { allQuestions } from "../../core/run/question.ts";
import { allInterrupted, totalSpendOf } from "../../core/run/spend.ts";
import { liveChildren, type Run } from "../../core/run/state.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import { backlogProgress, backlogStatus } from "../backlog/report.ts";
import { changedContracts } from "../contracts/run/edits.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import { manualCommits } from "../manual-commits/run.ts";
import { memoryOfChild } from "../memory/run.ts";
import { awaitedPushNames } from "../../core/held-pushes/report.ts";
import { changedWorkflowsOf } from "../../core/held-pushes/run.ts";
import { hasManualCommits } from "../../core/run/unit/state.ts";
import { awaitedPackages } from "../new-packages/run.ts";
import { coverageOf } from "../specification/run.ts";
import { limitationsIn } from "../../core/summary/report.ts";
import { specOf } from "../specification/state.ts";
import { withheldIn } from "../withheld-patches/run.ts";
import { shortfallOf } from "./run/budget.ts";
import type { ChildView, DroppedPull, PartRow } from "./run/event.ts";
import { hasChildNews, partScopeOf } from "./run/parallel-parts.ts";
import { progressOf, topOf } from "./run/parent.ts";

/** Below the length at which a run refuses its issue. */
const textMax = 31_000;
const bodyMax = 60_000;
const neighboursMax = 8;
/**
 * GitHub takes 65,536 characters, and an invisible one grows to as many as eight when it is shown.
 * The second limit is for a text that grows too much under the first.
 */
const shownMax = [40_000, 7000] as const;

/** @param i index of a part of the plan that is left to a child run. */
export function childIssue(run: Run, i: number) {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const { issue, run: id } = run.started;
  // It is made from the parent and the unit, so that the issue is found again.
  const marker = `<!-- quorum:child ${id} ${unit.id} -->`;
  // What the child run works from: frozen by its parent, whatever people make of the issue.
  const text = childIssueText(run, i).slice(0, textMax);
  // What GitHub shows; the text stands in it as it is.
  const body = [
    marker,
    `Part of #${issue.number}: ${neutral(unit.id, 12)} of its plan is too large for one pull ` +
      "request, so a child run handles it. Its pull request is merged into the run branch of " +
      `#${issue.number}. Comment \`/quorum status\` here to see its progress. ` +
      "Editing this issue does not affect the run.",
    fenceWithinLimit(text),
    `Child run of ${id}.`,
  ];
  const title =
    plainIn(run, unit.title, 120) || `${plainIn(run, unit.id, 12)} of issue ${issue.number}`;
  return { title, body: body.join("\n\n"), text, marker };
}

/**
 * What is said on the pull request of a child run that failed, before it is closed.
 * @returns the hidden marker, and the comment that begins with it.
 */
export function childClosing(run: Run, i: number, { attempt, because }: DroppedPull) {
  const { issue, run: id } = run.started;
  const unit = neutral(run.plan.units[i]?.id ?? "", 12);
  const marker = `<!-- quorum:dropped ${id} ${unit} ${attempt} -->`;
  const { repairs, phase } = run.units[i] ?? {};
  const retry =
    repairs && phase?.kind !== "blocked"
      ? " A new run corrects this work, or redoes it if it set up the project."
      : ` \`/quorum retry\` on #${issue.number} starts another child run, which opens a pull ` +
        "request of its own.";
  const body =
    `${marker}\n\nQuorum closed this pull request: ${unit} of #${issue.number} cannot use it. ` +
    `${sentence(because, 600)} Its branch is kept.${run.units[i]?.skipped ? "" : retry}`;
  return { marker, body };
}

export const droppedGate = {
  status: "completed",
  conclusion: "failure",
  title: "This work was given up",
  summary: "Quorum closed this pull request, and its comment there says why.",
} as const;

function fenceWithinLimit(text: string): string {
  const whole = fenced(text, shownMax[0]);
  return whole.length <= bodyMax ? whole : fenced(text, shownMax[1]);
}

/** The goal comes first, then its limits, then the context, because a long text loses its end. */
function childIssueText(run: Run, i: number): string {
  const { plan } = run;
  const unit = plan.units[i];
  const { owns, taken } = partScopeOf(run, i);
  const top = topOf(run);
  const others = fitLines(taken, 1000, (left) => `and ${left} more`).join(", ");
  const from = Math.max(0, i - neighboursMax / 2);
  const neighbours = plan.units.filter((_, j) => j !== i).slice(from, from + neighboursMax);
  const lines = [
    unit ? unitText(unit) : "",
    "",
    "Requirements:",
    requirementsText(requirementsOf(run, i)),
    ...top.decided,
    ...(owns
      ? ["", `Code and tests may be written only in these files and folders: ${owns.join(", ")}`]
      : []),
    ...(taken.length === 0 ? [] : ["", `Others write these files: ${others}`]),
    "",
    "Other parts of the plan, which others make:",
    ...neighbours.map(({ title }) => `- ${title}`),
    "",
    `The issue that all of it is for: ${top.issue}`,
  ];
  return lines.join("\n");
}

// A child run as its parent and the parent's readers see it.

const partsMax = 12;
const needsMax = 5;

/** @param run the child, as it stands. */
export function childView(run: Run): ChildView {
  const { state, doing, merged, units } = headlineOf(run);
  const { spend, branch, phase } = run;
  const budget = blockingBudget(run);
  const manual = run.units.filter(hasManualCommits);
  // A single unit is proposed straight to the parent's run branch, which others move too.
  const only = isSingle(run) ? run.units[0]?.phase : undefined;
  const touched = !only && branch.foreign.length > 0;
  const [packages, pushes] = [awaitedPackages(run), awaitedPushNames(run)];
  const interrupted = allInterrupted(spend);
  const [shortfall, hold] = [shortfallOf(run), state === "working" && holdOf(run)];
  // The next issue of a backlog may be examined before this one is done.
  const isElected = !!run.started.parent?.isBacklog && only?.kind === "elected";
  const isDecided = state === "done" || isElected;
  const decisions = isDecided ? listedDecisions(run) : [];
  const limitations = isDecided ? limitationsIn(run) : [];
  const breaks = state === "done" && describeChange(run).breaks;
  return {
    standing: standings[state],
    because: flat(doing, 300),
    ...(hold && { hold }),
    ...(phase.kind === "stopped" && phase.isWithParent && { isStoppedWithParent: true }),
    ...(awaitsTurn(run) && { ahead: { isParked: isRunParked(run) } }),
    ...(run.units.some(({ rebriefed }) => rebriefed) && { isRebriefed: true }),
    ...(budget && { budget }),
    merged,
    units,
    pull: (isFinalProposed(run) && finalNumberOf(run)) || null,
    head: only?.kind === "merged" ? only.head : branch.head,
    ...(specOf(run) && state === "done" && { coverage: coverageOf(run) }),
    ...(state === "done" && knownOf(run)),
    ...(breaks && { breaks }),
    ...(decisions.length > 0 && { decisions }),
    ...(limitations.length > 0 && { limitations }),
    ...(isDecided && memoryOfChild(run)),
    ...changedContracts(run),
    touched,
    ...(run.units.some(({ isMissing }) => isMissing) && { isIncomplete: true }),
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
      ...(packages.length > 0 && { packages }),
      ...(pushes.length > 0 && { pushes }),
    },
    ...(shortfall && { shortfall }),
  };
}

/** What a finished child run hands over for the description and the gate of the whole work. */
function knownOf(run: Run) {
  const [{ surprises, tasks }, workflows] = [examinedIn(run), changedWorkflowsOf(run)];
  const [findings, doubts, withheld] = [findingsIn(run), gatheredDoubts(run), withheldIn(run)];
  return {
    ...(surprises[0] && { surprises }),
    ...(findings[0] && { findings }),
    ...(tasks[0] && { task: tasks[0].says }),
    ...(doubts[0] && { doubts }),
    ...(withheld.length > 0 && { withheld }),
    ...(workflows[0] && { workflows }),
  };
}

/** What the run and its descendants wait for besides answers, for readers of the top issue. */
function waitsOf(run: Run) {
  const { phase, started, active, units, plan } = run;
  const wait = (cause: string, ask: string) => [
    { because: `in issue ${started.issue.number}: ${flat(cause, 400)}`, ask },
  ];
  if (phase.kind === "approval") {
    return wait("the plan is ready", `Follow the instructions in #${started.issue.number}.`);
  }
  if (phase.kind === "stopped") {
    const waits = wait(headlineOf(run).doing, "Comment `/quorum retry`.");
    return phase.by === "" ? waits : waits.map((one) => ({ ...one, isStopped: true as const }));
  }
  if (phase.kind === "blocked" && !phase.question && !phase.budget) {
    return wait(phase.cause, "Fix the cause, then comment `/quorum retry`.");
  }
  if (phase.kind !== "units") return [];
  return active.flatMap((i) => {
    const own = units[i]?.phase;
    if (own?.kind === "blocked" && own.question) return [];
    const { words, ask } = unitWait(run, i);
    return (
      waitsBelow(run, i) ??
      (ask === null
        ? []
        : wait(`${isSingle(run) ? "the change" : plan.units[i]?.id} ${words}`, ask))
    );
  });
}

/** Whether no descendant can move before a person acts, and the run knows their present state. */
export function areChildrenIdle(run: Run, read: (id: RunId) => Run | null): boolean {
  if (run.phase.kind !== "units" && run.phase.kind !== "blocked") return true;
  return liveChildren(run).every(([i, known]) => {
    if (run.units[i]?.omission) return false;
    const child = known.run && read(known.run);
    if (!child) return true;
    if (known.view?.standing !== "waiting" || known.outbox?.length) return false;
    if (isTurnUntold(run, i)) return false;
    if (isFundable(run, known) || hasChildNews(known.view, childView(child))) return false;
    return areChildrenIdle(child, read);
  });
}

const standings = {
  working: "working",
  "waiting for approval": "waiting",
  "waiting for another issue": "waiting",
  "needs a person": "waiting",
  "ready for review": "done",
  stopped: "waiting",
  done: "done",
  failed: "failed",
} as const;

// The tree of a run's parts, with progress and cost. Its size is bounded however large the tree.

const hasParts = (run: Run): boolean => run.plan.units.some(isChild);

/** Each part, and below one in progress its own active parts. Active parts come first. */
function partRows(run: Run, which: "active" | "all"): readonly PartRow[] {
  const begun = run.active.filter((i) => run.units[i]?.child);
  const order = new Set([...begun, ...(which === "all" ? run.plan.units.keys() : [])]);
  return [...order].flatMap((i) => {
    const [unit, state] = [run.plan.units[i], run.units[i]];
    if (!unit || !state || !isChild(unit)) return [];
    const { child, phase } = state;
    const view = child?.view;
    const { merged = 0, units = 0 } = view?.progress ?? {};
    const behind = parkedBehind(run, i);
    const waiting = behind ? `goes on when ${behind} is merged` : "needs you";
    // Its turn has come, and it has not reported since.
    const resumes = !behind && view?.ahead?.isParked;
    const live = view?.standing === "waiting" && !resumes ? waiting : "working";
    const stage = phase.kind === "child" ? live : phase.kind === "elected" ? "merging" : phase.kind;
    const facts = [
      state.skipped ?? (child ? stage : "not started"),
      ...(units > 0 ? [`${merged} of ${many(units, "unit")}`] : []),
      ...(view?.microUsd ? [dollars(view.microUsd - (view.interrupted?.microUsd ?? 0))] : []),
    ].join(", ");
    const own = {
      depth: 0,
      issue: child?.issue ?? unit.issue ?? null,
      title: flat(unit.title, 60),
      facts,
    };
    const below = phase.kind === "child" ? (view?.parts ?? []) : [];
    return [own, ...below.map((row) => ({ ...row, depth: row.depth + 1 }))];
  });
}

function totalsText(run: Run): string {
  const { merged, units, unsplit, ...done } = progressOf(run);
  const used = totalSpendOf(run.spend);
  const measure = used.microUsd > 0 ? "microUsd" : "tokens";
  const shown = (sum: number): string =>
    measure === "microUsd" ? dollars(sum) : tokensText(Math.round(sum));
  const briefs = run.forecast?.before[measure] ?? 0;
  const expected = Math.max(used[measure], briefs + (done[measure] / merged) * units);
  // The setup of a new project costs nothing, so it gives no rate.
  const hasRate = merged > 0 && done[measure] > 0;
  return [
    `${merged} of ${unsplit > 0 ? "about " : ""}${many(units, "unit")} merged`,
    ...(unsplit > 0 ? [`${many(unsplit, "part")} not split yet`] : []),
    `${shown(used[measure])} so far`,
    ...(hasRate && merged < units ? [`about ${shown(expected)} in all at this rate`] : []),
  ].join(" · ");
}

function partLines(run: Run, charsMax: number, escaped: typeof flat): string {
  const lines = partRows(run, "all").map(
    ({ depth, issue, title, facts }) =>
      `${"  ".repeat(depth)}- ${issue === null ? "" : `#${issue} `}${escaped(title, 60)}: ${facts}`,
  );
  return fitLines(lines, charsMax, (left) => `- … and ${many(left, "more part")}`).join("\n");
}

/** One block of about 6,000 characters at most; none for a run without parts. */
export function partsMarkdown(run: Run): readonly string[] {
  if (run.phase.kind === "approval") return [];
  if (run.started.backlog) return backlogStatus(run);
  return hasParts(run) ? [`**Parts:** ${totalsText(run)}\n${partLines(run, 6000, neutral)}`] : [];
}

/** The same for a terminal. */
export function partsText(run: Run): readonly string[] {
  if (!hasParts(run)) return [];
  return [`Parts: ${backlogProgress(run) ?? totalsText(run)}\n${partLines(run, 2000, flat)}`];
}
