// One terminal line per event, with control characters removed from untrusted text.
import { replacementText } from "../../../features/plan-edits/report.ts";
import { unreachable } from "../../kernel.ts";
import type { ChildEvent } from "../../../features/child-runs/model.ts";
import { isAboutChild } from "../../../features/child-runs/run/parent.ts";
import type { CommandEvent, Event, EventOf } from "../../run/event.ts";
import type { RemarkEvent } from "../../../features/review-comments/run/remarks.ts";
import { isAboutRemarks } from "../../../features/review-comments/run/rounds.ts";
import { remarkLine } from "../../../features/review-comments/report.ts";
import { isAboutReview } from "../../../features/final-pull-request/run/transitions.ts";
import { reviewLine } from "../../../features/final-pull-request/report.ts";
import type { Run } from "../../run/state.ts";
import { noCodeText } from "../../../features/new-project/report.ts";
import { headline } from "../headline.ts";
import { flat } from "../markdown.ts";
import { many, short } from "../numbers.ts";
import { answeredLine, observedLine } from "./live-election.ts";
import { isCommand } from "../../run/commands.ts";
import { budgetText } from "../budget.ts";
import { resultText } from "../../verify/trial.ts";

const lineMax = 300;

/**
 * @param event the newest fact.
 * @param run the run after it.
 * @returns a line without line break, or null when there is nothing to tell.
 */
export function oneLine(event: Event, run: Run): string | null {
  const words = isAboutRemarks(event) ? remarkLine(event) : messageOf(event, run);
  return words === null ? null : flat(words, lineMax);
}

/**
 * For a run on a copy of the repository on this machine. It goes through pushes, pull requests and
 * gates as on GitHub, but those words would say that something has left the machine.
 */
export function localLine(event: Event, run: Run): string | null {
  switch (event.kind) {
    case "pushed":
      return `${idOf(run, event.unit)} committed as ${short(event.head)} in the local copy`;
    case "merged":
      return `${merged(event, run)} in the local copy`;
    case "resumed":
      return "the run was resumed";
    case "lineOpened":
    case "opened":
    case "looked":
    case "gatePosted":
    case "lineLooked":
    case "finalOpened":
    case "childClosed":
      return null;
    default:
      return oneLine(event, run);
  }
}

const silent = [
  "called",
  "tested",
  "reserved",
  "published",
  "mergeResumed",
  "jobsRerun",
  "pullsClosed",
  "branchesDeleted",
  "riskLearned",
  "checked",
] as const;

const isSilent = (event: Event): event is EventOf<(typeof silent)[number]> =>
  silent.some((kind) => kind === event.kind);

function messageOf(event: Exclude<Event, RemarkEvent>, run: Run): string | null {
  if (isSilent(event)) return null;
  if (isCommand(event)) return commanded(event, run);
  if (isAboutReview(event)) return reviewLine(event, run);
  if (isAboutChild(event)) return `${idOf(run, event.unit)} ${ofChild(event)}`;
  switch (event.kind) {
    case "started":
      return started(event);
    case "answered":
      return answeredLine(event, run);
    case "specLoaded":
      return event.spec && `specification: ${event.spec.paths.join(", ")}`;
    case "rehearsed":
      return baseTested(event, run);
    case "filesPrepared":
      return `${idOf(run, event.unit)} ${prepared(event)}`;
    case "verified":
      return `${idOf(run, event.unit)} verification ${event.verdict}: ${event.because}`;
    case "measured":
    case "lineMeasured":
      return measured(event, run);
    case "observed":
      return observedLine(event, run);
    case "baseRenamed":
    case "lineOpened":
    case "lineMoved":
    case "lineLooked":
      return ofBranch(event, run);
    case "pushed":
      return `${idOf(run, event.unit)} pushed ${short(event.head)} onto ${short(event.onto)}`;
    case "displaced":
      return `${idOf(run, event.unit)} cannot continue (${event.because}): ${event.detail}`;
    case "takenOver":
      return `${idOf(run, event.unit)} resumes from ${event.head ? short(event.head) : "scratch"}`;
    case "opened":
      return `${idOf(run, event.unit)} pull request #${event.pull} opened`;
    case "looked":
      return pullPolled(event, run);
    case "gatePosted":
      return `${idOf(run, event.unit)} gate on ${short(event.head)}: ${event.conclusion}`;
    case "merged":
      return merged(event, run);
    case "mergeDeferred":
      return `${idOf(run, event.unit)} is not merged yet: ${event.because}`;
    case "finalOpened":
      return `${event.draft ? "draft" : "final"} pull request #${event.pull} opened`;
    case "faltered":
      return actionFailed(event, run);
    case "failed":
      return `failed: ${event.because}`;
    default:
      return changedCircumstances(event, run);
  }
}

function changedCircumstances(
  event: EventOf<"issueEdited" | "upgraded" | "modelsReplaced" | "resumed">,
  run: Run,
): string | null {
  switch (event.kind) {
    case "issueEdited":
      return "the issue was edited";
    case "upgraded":
      return "Quorum was updated: merged units stay, and a new brief covers what is left";
    case "modelsReplaced":
      return replacementText(run, (name) => name);
    case "resumed":
      return `the run was resumed: ${headline(run).doing}`;
    default:
      return unreachable(event);
  }
}

function ofBranch(
  event: EventOf<"baseRenamed" | "lineOpened" | "lineMoved" | "lineLooked">,
  run: Run,
): string {
  switch (event.kind) {
    case "baseRenamed":
      return `the base branch was renamed to ${event.to}`;
    case "lineOpened":
      return `branch ${run.branch.name} is at ${short(event.head)}`;
    case "lineMoved":
      return branchMoved(event, run);
    case "lineLooked":
      return `CI on the run branch at ${short(event.head)}: ${event.ci} (${event.because})`;
  }
}

function commanded(event: CommandEvent, run: Run): string | null {
  switch (event.kind) {
    case "commandRefused":
      return null;
    case "planEdited":
      return `${event.by.login} edited the plan: ${event.verb} ${event.units.join(" ")}`;
    case "contractEdited":
      return `${event.by.login} edited the contract of ${event.requirement}`;
    case "budgetRaised":
      return `the budget was raised to ${budgetText(event)}`;
    case "fixRequested":
      return `${event.by.login} asked for a change: ${event.text}`;
    case "chosen":
      return `${event.by.login} chose: ${event.text}`;
    case "approved":
      if (event.packages) return `${event.by.login} approved ${event.packages.join(", ")}`;
      return `the brief was approved by ${event.by.login}`;
    case "rejected":
      if (run.phase.kind === "units") return `${event.by.login} rejected ${event.because}`;
      return `the brief was rejected by ${event.by.login}: ${event.because}`;
    case "stopped":
      return `stopped by ${event.by.login}${event.because ? `: ${event.because}` : ""}`;
    case "retried":
      return `${event.by.login} requested a retry`;
  }
}

const started = ({ run, issue, base }: EventOf<"started">): string =>
  `run ${run}: “${issue.title}” on ${base.branch} at ${short(base.head)}`;

const prepared = ({ because, files }: EventOf<"filesPrepared">): string =>
  because ?? `has its packages; changed: ${files.map(({ path }) => path).join(", ") || "nothing"}`;

function ofChild(event: ChildEvent): string {
  switch (event.kind) {
    case "childNamed":
      return `is delegated to a child run on issue #${event.issue}`;
    case "childStarted":
      return `child run ${event.run} started at ${short(event.base)}`;
    case "childSeen":
      return `child run ${event.view.standing}: ${event.view.because}`;
    case "childTold":
      return `forwarded to the child run: ${event.order}`;
    case "childClosed":
      return `pull request #${event.pull} of its child run was closed without merging`;
    default:
      return unreachable(event);
  }
}

function baseTested({ because, tests, findings }: EventOf<"rehearsed">, run: Run): string {
  if (findings) return `tests on the base: ${resultText(findings)}`;
  if (run.proverLines) return run.proverLines.join("; ");
  if (run.withoutCode !== undefined) return noCodeText;
  if (run.answersOnly !== undefined) return `only a question can be answered: ${run.answersOnly}`;
  if (run.ciOnly !== undefined) return `CI alone verifies this run: ${run.ciOnly}`;
  if (because !== null && run.setupSpend) return `the tests cannot be run: ${because}`;
  if (because !== null) return `failed before the first model call: ${because}`;
  return `the test command reports ${many(tests, "test")} on the base`;
}

function actionFailed({ key, because, retryAfterMs }: EventOf<"faltered">, run: Run): string {
  const retry = run.retries.get(key);
  if (retry?.lasting) return `error: ${because}`;
  // Each process finds out anew what a server refuses, and then asks without it at once.
  if (retryAfterMs === 0) return `note: ${because}; asking again`;
  const times = retry && retry.times > 1 ? ` (${retry.times} times)` : "";
  return `error${times}, retrying: ${because}`;
}

function merged({ unit, commit }: EventOf<"merged">, run: Run): string {
  const progress = `${run.merged} of ${run.plan.units.length}`;
  return `${idOf(run, unit)} merged as ${short(commit)} (${progress})`;
}

const branchMoved = ({ head }: EventOf<"lineMoved">, { branch }: Run): string =>
  head === null
    ? `branch ${branch.name} is gone`
    : `branch ${branch.name} was moved to ${short(head)} by somebody else`;

const idOf = (run: Run, i: number): string => run.plan.units[i]?.id ?? `unit ${i}`;

function measured(event: EventOf<"measured" | "lineMeasured">, run: Run): string {
  const list = event.found.map(({ requirement, value, because }) => {
    const metric = run.requirements.find((r) => r.id === requirement)?.measure?.metric ?? "";
    return `${requirement} ${metric} ${value ?? because}`;
  });
  const where =
    event.kind === "measured" ? idOf(run, event.unit) : `the run branch at ${short(event.head)}`;
  return `${where} measured: ${list.join(", ") || "nothing"}`;
}

function pullPolled(event: EventOf<"looked">, run: Run): string {
  const people = [
    ...event.changesRequestedBy.map((login) => `${login} requested changes`),
    ...event.approvedBy.map((login) => `${login} approved`),
  ];
  const reviews = people.length > 0 ? `; ${people.join(", ")}` : "";
  const ci = `${event.ci} (${event.because})`;
  return `${idOf(run, event.unit)} CI on ${short(event.head)}: ${ci}${reviews}`;
}
