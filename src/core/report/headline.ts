// The run in one line: its state, what it is doing, and what a person is asked to do.
import { waitHeadline } from "../../features/blockers/report.ts";
import { finalAsks, finalHeadline, haltAsk } from "../final-pull-request/report.ts";
import { withPlanForBrief } from "../plan-edits/report.ts";
import { activities, featureAsks, progressCounts } from "../../features/tables/headline.ts";
import { shortSha, unreachable } from "../kernel.ts";
import {
  finalCiOf,
  finalNumberOf,
  isFinalMerged,
  isSingle,
  plannedUnitCount,
} from "../pull-request/state.ts";
import { stoppedByCommand } from "../run/approve-stop-retry.ts";
import { totalSpendOf } from "../run/spend.ts";
import { budgetOf, type Run } from "../run/state.ts";
import { isRunParked, parkedBehind } from "../assembly-line/waiting.ts";
import { ciRouteOf } from "../run/unit/terms.ts";
import { briefingActivity, startingActivity, unitsActivity } from "./activity.ts";
import { chooseAsk } from "./blocked.ts";
import { budgetAsk } from "./budget.ts";
import { noteMarkdown, sentence } from "./markdown.ts";
import { capitalize, dollars, duration, many } from "./numbers.ts";
import { firstAnswer, type Ask } from "./parts.ts";
import { unitName, unitWait } from "./waits.ts";
import { approvalRequest, settingAsk } from "./workflow-token-notes.ts";

interface Headline {
  readonly state:
    | "working"
    | "waiting for approval"
    | "waiting for another issue"
    | "needs a person"
    | "ready for review"
    | "stopped"
    | "done"
    | "failed";
  /** What it is doing or why it is blocked; not escaped. */
  readonly doing: string;
  /** Paragraphs of Markdown that explain it. */
  readonly details?: readonly string[];
  readonly merged: number;
  readonly units: number;
}

/** The run's state in the words that people and the dashboard read. */
export function headlineOf(run: Run): Headline {
  const units = plannedUnitCount(run);
  return { ...stateOf(run), merged: Math.min(run.merged, units), units };
}

/** What the run is doing, or why it cannot continue, as one sentence of Markdown. */
export function headlineSentence(run: Run, charsMax: number): string {
  const { kind } = run.phase;
  const lead =
    kind === "blocked" ? "The run is blocked: " : kind === "failed" ? "The run failed: " : "";
  return sentence(capitalize(lead + headlineOf(run).doing), charsMax);
}

function stateOf(run: Run): Omit<Headline, "merged" | "units"> {
  const { phase } = run;
  if (isRunParked(run)) {
    const pull = run.started.milestone?.follows;
    const doing = pull
      ? `the next issues have won their votes, and go on when #${pull} is merged`
      : "it builds on earlier issues, and goes on when they are merged or left out";
    return { state: "waiting for another issue", doing };
  }
  switch (phase.kind) {
    case "waiting":
      return waitHeadline(run);
    case "briefing":
      return { state: "working", doing: featureActivity(run) ?? briefingActivity(run) };
    case "checking":
      return {
        state: "working",
        doing: run.started.check?.pulls
          ? "holding a vote among pull requests"
          : "comparing the pull request with its merge base",
      };
    case "approval":
      return { state: "waiting for approval", doing: "the plan is ready" };
    case "units": {
      const underWay = run.active.filter((i) => parkedBehind(run, i) === null);
      const waits = underWay.map((i) => unitWait(run, i));
      const held = waits.length > 0 && waits.every((w) => w.on === "person");
      if (held) return { state: "needs a person", doing: "the work is waiting for you" };
      if (waits.length === 0) return { state: "working", doing: startingActivity(run) };
      const moving = underWay.filter((_, n) => waits[n]?.on !== "person");
      return { state: "working", doing: unitsActivity(run, moving) };
    }
    case "closing":
      return {
        state: asksOf(run).length > 0 ? "needs a person" : "working",
        doing: closingText(run),
      };
    case "review":
      return finalHeadline(run);
    case "done":
      return { state: "done", doing: doneText(run) };
    case "blocked":
      return { state: "needs a person", doing: phase.cause };
    case "stopped": {
      if (phase.by === "") return { state: "stopped", doing: phase.cause };
      const cause = phase.cause === stoppedByCommand ? "" : `: ${withPlanForBrief(phase.cause)}`;
      return { state: "stopped", doing: `stopped by ${phase.by}${cause}` };
    }
    case "failed":
      return { state: "failed", doing: phase.because };
    default:
      return unreachable(phase);
  }
}

const featureActivity = (run: Run) => firstAnswer(activities, (row) => row(run));

function closingText(run: Run): string {
  const [{ branch }, ci] = [run, finalCiOf(run)];
  if (branch.head === null || ciRouteOf(run) !== "final" || ci?.ci === "green")
    return featureActivity(run) ?? "opening the final pull request";
  const seen = ci ? `: ${ci.because}` : "";
  return `waiting for CI on the run branch at ${shortSha(branch.head)}${seen}`;
}

function doneText(run: Run): string {
  if (run.started.check?.pulls)
    return `the vote has ended: ${run.features.vote?.result.verdict ?? "cancelled"}`;
  if (run.started.check)
    return `the check has ended: ${run.features.check?.result?.verdict ?? "cancelled"}`;
  if (run.noChange?.kind === "answer") return "the issue is answered; it asks for no change";
  if (run.noChange) return "the code already does what the issue asks, so nothing was changed";
  const pull = finalNumberOf(run);
  if (isFinalMerged(run)) return `pull request #${pull} is merged`;
  if (!pull && run.started.backlog) return "no issue led to a change";
  if (!pull || isMergedByPerson(run)) return "every unit is merged";
  const { parent } = run.started;
  if (parent?.isBacklog) {
    return `the work is in #${pull}, and reaches you with the rest of #${parent.issue}`;
  }
  if (isSingle(run)) return `pull request #${pull} passed the gate and is ready to merge`;
  const whose = parent ? `the gate of #${parent.issue}` : "review";
  return `every unit is merged; pull request #${pull} is waiting for ${whose}`;
}

/** Somebody merged the pull request of a single unit before its gate opened. */
function isMergedByPerson(run: Run): boolean {
  const phase = isSingle(run) ? run.units[0]?.phase : undefined;
  return phase?.kind === "merged" && phase.commit !== phase.head;
}

function doneAsks(run: Run): readonly Ask[] {
  const pull = finalNumberOf(run);
  if (!pull || isFinalMerged(run) || run.started.parent || isMergedByPerson(run)) return [];
  const because = `The change is not in ${run.started.base.branch} yet.`;
  return [{ because, ask: `Review and merge #${pull}.` }];
}

const bugAsk =
  "All work so far is kept. Please report the bug. `/quorum retry` goes on from this step, also " +
  "after an upgrade of Quorum.";

/** What only people can do, the run's own need first. */
export function asksOf(run: Run): readonly Ask[] {
  const { phase } = run;
  const { check } = run.started;
  const start = `\`/quorum ${check?.pulls ? "vote" : check ? "check" : "run"}\``;
  const forPull = haltAsk(run);
  if (forPull !== null) return [{ ask: forPull }];
  const forFeature = firstAnswer(featureAsks, (row) => row(run));
  if (forFeature) return [forFeature];
  switch (phase.kind) {
    case "review":
      return finalAsks(run);
    case "approval":
      return [{ ask: "Comment `/quorum approve` to start, or `/quorum reject` and the reason." }];
    case "blocked": {
      if (phase.question) return [{ ask: chooseAsk(phase.question) }];
      if (phase.isBug) return [{ ask: bugAsk }];
      const ask = phase.budget
        ? budgetAsk(run, phase.budget)
        : "Fix the cause, then comment `/quorum retry`. To start over, comment " +
          "`/quorum stop`, then `/quorum run`.";
      return [{ ask: settingAsk(run, phase.cause) ?? ask }];
    }
    case "stopped":
      return [{ ask: `Comment \`/quorum retry\` to resume, or ${start} to start a new run.` }];
    case "failed":
      return [{ ask: `Comment ${start} to start a new run.` }];
    case "done":
      return doneAsks(run);
    case "waiting":
    case "checking":
    case "briefing":
      return [];
    case "closing": {
      const unapproved = finalCiOf(run)?.unapproved;
      return unapproved ? [approvalRequest(run, finalNumberOf(run) ?? null, unapproved)] : [];
    }
    case "units":
      return run.active.flatMap((i) => {
        const below = waitsBelow(run, i);
        if (below) return below;
        const { words, ask, heldPull } = unitWait(run, i);
        const because = `${unitName(run, i)} ${words}`;
        return ask === null ? [] : { because, ask, ...(heldPull && { heldPull }) };
      });
    default:
      return unreachable(phase);
  }
}

/** What a child run waits for besides answers; null where the part's own wait says it. */
export function waitsBelow(run: Run, i: number) {
  const state = run.units[i];
  if (state?.omission) return [];
  const view = state?.phase.kind === "child" ? state.child?.view : null;
  return view?.needs && !(view.budget && view.standing === "waiting") ? view.needs.waits : null;
}

/** `working · 2 of 5 units merged · $0.12 of $5.00 · 3 min 12 s`; money only if any is spent. */
export function statusLine(run: Run, state = headlineOf(run).state): string {
  const { merged, units } = headlineOf(run);
  const cap = budgetOf(run).runUsd * 1e6;
  const none = run.noChange ? noChangeLabels[run.noChange.kind] : "no plan yet";
  const counted =
    firstAnswer(progressCounts, (row) => row(run)) ?? `${merged} of ${many(units, "unit")} merged`;
  const progress = units === 0 ? none : counted;
  const total = totalSpendOf(run.spend).microUsd;
  const spend = total > 0 ? [`${dollars(total)} of ${dollars(cap)}`] : [];
  if (run.started.wait) return state;
  if (run.phase.kind === "approval") return [state, ...spend].join(" · ");
  return [state, progress, ...spend, duration(run.at - run.started.at)].join(" · ");
}

const noChangeLabels = { answer: "answered", holds: "holds already" } as const;

export const extendsNote = ({ started }: Run): readonly string[] =>
  started.config.extends && !started.parent
    ? ["A local run does not read the settings that `extends` names."]
    : [];

/** Says which of the repository's files have no effect on the run. */
export const fileNotes = ({ started }: Run): readonly string[] =>
  started.parent ? [] : (started.notes ?? []).map(noteMarkdown);
