// The lines that a terminal shows while a run works: one for each event, and what is in progress
// between them. Control characters are removed from untrusted text.
import { seriesLine } from "../../editor/report.ts";
import { finalEventLine } from "../../final-pull-request/report.ts";
import { remarkLine } from "../../review-comments/report.ts";
import type { RemarkEvent } from "../../review-comments/run/remarks.ts";
import { isRemarkEvent } from "../../review-comments/run/rounds.ts";
import { todayKey, type Answer, type AnswerOf } from "../../election/election.ts";
import type { Examination } from "../../election/examination.ts";
import { blockingIn, correctedIn } from "../../election/findings.ts";
import { hasLostVote, type Winner } from "../../election/outcome.ts";
import { leftOutFlag } from "../../election/solutions.ts";
import { shortSha } from "../../kernel.ts";
import { callWaits } from "../../prompts/call-waits.ts";
import type { FinalPullEvent } from "../../pull-request/events.ts";
import { isFinalPullEvent } from "../../pull-request/final-transitions.ts";
import { isSingle } from "../../pull-request/state.ts";
import { actions, type Action, type ActionKind } from "../../run/action.ts";
import { isEarlySolutionAction } from "../../run/early-solutions.ts";
import type { CoreEvent, ElectionRef, Event, EventOf } from "../../run/event.ts";
import { totalSpendOf } from "../../run/spend.ts";
import type { Run } from "../../run/state.ts";
import { resultText } from "../../verify/usable-test-command.ts";
import { budgetText } from "../budget.ts";
import { headlineOf } from "../headline.ts";
import { flat } from "../markdown.ts";
import { dollars, electedText, many, scoreText, tokensText } from "../numbers.ts";
import { replacedModelsText, timeLimitText } from "../run-conditions.ts";
import { sampleName } from "../waits.ts";

const lineMax = 300;

/**
 * @param event the newest fact.
 * @param run the run after it.
 * @returns a line without line break, or null when there is nothing to tell.
 */
export function eventLine(event: Event, run: Run): string | null {
  const words = isRemarkEvent(event) ? remarkLine(event) : messageOf(event, run);
  return words === null ? null : flat(words, lineMax);
}

/**
 * For a run on a copy of the repository on this machine. It goes through pushes, pull requests and
 * gates as on GitHub, but those words would say that something has left the machine.
 */
export function localEventLine(event: Event, run: Run): string | null {
  switch (event.kind) {
    case "pushed":
      return `${unitIdOf(run, event.unit)} committed as ${shortSha(event.head)} in the local copy`;
    case "merged":
      return `${mergedLine(event, run)} in the local copy`;
    case "resumed":
      return "the run was resumed";
    case "childNamed":
    case "childStarted":
    case "childSeen":
    case "childTold":
      // The issues of a backlog print their own lines.
      return run.started.backlog ? null : eventLine(event, run);
    case "branchOpened":
    case "opened":
    case "pullPolled":
    case "gatePosted":
    case "branchPolled":
    case "finalOpened":
    case "resultProposed":
    case "childClosed":
      return null;
    default:
      return eventLine(event, run);
  }
}

function messageOf(event: Exclude<Event, RemarkEvent>, run: Run): string | null {
  if (isFinalPullEvent(event)) return finalEventLine(event, run);
  return (messages[event.kind] as Message<WordedKind>)?.(event, run) ?? null;
}

type WordedKind = Exclude<Event, RemarkEvent | FinalPullEvent>["kind"];

type Message<K extends WordedKind> = ((event: EventOf<K>, run: Run) => string | null) | null;

/** A message that begins with the id of the event's unit. */
const ofUnit =
  <E extends { readonly unit: number }>(words: (event: E) => string) =>
  (event: E, run: Run): string =>
    `${unitIdOf(run, event.unit)} ${words(event)}`;

type Messages = { readonly [K in WordedKind]: Message<K> };

/** Null for the kinds of which there is nothing to tell. An event of a feature needs no row. */
const messages: Partial<Messages> & Pick<Messages, WordedKind & CoreEvent["kind"]> = {
  started: ({ run, issue, base }) =>
    `run ${run}: “${issue.title}” on ${base.branch} at ${shortSha(base.head)}`,
  answered: answeredLine,
  decided: decidedLine,
  earlySolutionWritten: earlySolutionLine,
  observed: observedLine,
  specLoaded: ({ spec }) => spec && `specification: ${spec.paths.join(", ")}`,
  baseTrialStarted: ({ trial }) =>
    trial ? "agents begin while the base is tested" : "agents wait for a setup agent",
  baseTested: baseTestedLine,
  actionFailed: actionFailedLine,
  failed: ({ because }) => `failed: ${because}`,
  issueEdited: () => "the issue was edited",
  restored: ({ says }) => says ?? null,
  callWaited: ({ cause }) => `note: model calls have had to wait for ${callWaits[cause]}`,
  timeLimitMet: ({ limitMs }) => `note: ${timeLimitText(limitMs)}`,
  modelsReplaced: (_, run) => replacedModelsText(run, (name) => name),
  resumed: (_, run) => `the run was resumed: ${headlineOf(run).doing}`,

  begunAhead: ({ unit, on }, run) =>
    `${unitIdOf(run, unit)} begins on the work of ${unitIdOf(run, on.units[0] ?? 0)}`,
  mergedForward: null,
  turnCame: ({ head }) => `the work before it has ended; it goes on from ${shortSha(head)}`,
  filesPrepared: ofUnit(preparedText),
  verified: ofUnit(({ verdict, because }) => `verification ${verdict}: ${because}`),
  commitsOrdered: ({ unit, series }, run) => seriesLine(unitIdOf(run, unit), series),
  measured: measuredLine,
  pushed: ofUnit(({ head, onto }) => `pushed ${shortSha(head)} onto ${shortSha(onto)}`),
  displaced: ofUnit(({ because, detail }) => `cannot continue (${because}): ${detail}`),
  manualCommitsRead: ofUnit(({ head }) => `resumes from ${head ? shortSha(head) : "scratch"}`),
  opened: ofUnit(({ pull }) => `pull request #${pull} opened`),
  pullPolled: ofUnit(pullPolledText),
  gatePosted: ofUnit(({ head, conclusion }) => `gate on ${shortSha(head)}: ${conclusion}`),
  merged: mergedLine,
  mergeDeferred: ofUnit(({ because }) => `is not merged yet: ${because}`),

  needsChanged: () => "the dependencies of the issues have changed",
  partOmitted: ofUnit(({ omission }) => `is left out: ${omission.because}`),
  childNamed: ofUnit(({ issue }) => `is delegated to a child run on issue #${issue}`),
  childStarted: ofUnit(({ run, base }) => `child run ${run} started at ${shortSha(base)}`),
  childSeen: ofUnit(({ view }) => `child run ${view.standing}: ${view.because}`),
  childTold: ofUnit(({ order }) => `forwarded to the child run: ${order}`),
  childClosed: ofUnit(
    ({ pull }) => `pull request #${pull} of its child run was closed without merging`,
  ),

  baseRenamed: ({ to }) => `the base branch was renamed to ${to}`,
  branchOpened: ({ head }, { branch }) => `branch ${branch.name} is at ${shortSha(head)}`,
  branchMoved: ({ head }, { branch }) =>
    `branch ${branch.name} ${head === null ? "is gone" : `has moved to ${shortSha(head)}`}`,
  branchPolled: ({ head, ci, because }) =>
    `CI on the run branch at ${shortSha(head)}: ${ci} (${because})`,
  branchMeasured: measuredLine,
  finalOpened: ({ draft, pull }) => `${draft ? "draft" : "final"} pull request #${pull} opened`,
  resultProposed: ({ pull }) => `the best result so far is in draft pull request #${pull}`,

  planEdited: ({ by, verb, units }) => `${by.login} edited the plan: ${verb} ${units.join(" ")}`,
  contractEdited: ({ by, requirement }) => `${by.login} edited the contract of ${requirement}`,
  budgetRaised: (event) => `the budget is now ${budgetText(event)}`,
  messageHeard: ({ by, words }) => `${by.login} wrote: ${words.text}`,
  fixRequested: ({ by, text }) => `${by.login} asked for a change: ${text}`,
  chosen: ({ by, text }) => `${by.login} chose: ${text}`,
  approved: ({ by, packages }) =>
    packages
      ? `${by.login} approved ${packages.join(", ")}`
      : `the brief was approved by ${by.login}`,
  rejected: ({ by, because }, { phase }) =>
    phase.kind === "units"
      ? `${by.login} rejected ${because}`
      : `the brief was rejected by ${by.login}: ${because}`,
  stopped: ({ by, because }) => `stopped by ${by.login}${because ? `: ${because}` : ""}`,
  retried: ({ by }) => `${by.login} requested a retry`,

  commandRefused: null,
  called: null,
  testRunStarted: null,
  reserved: null,
  messageRead: null,
  messageAnswered: null,
  published: null,
  mergeResumed: null,
  pullsClosed: null,
  resultPushed: null,
  resultWithdrawn: null,
  branchesDeleted: null,
  applicationSought: ({ search: { because } }) =>
    because ? `agents do not see the page: ${because}` : "the application starts",
  described: null,
  formatRaised: null,
};

function preparedText({ because, files }: EventOf<"filesPrepared">): string {
  const changed = files.map(({ path }) => path).join(", ") || "nothing";
  return because ?? `has its packages; changed: ${changed}`;
}

export const noCodeText =
  "the repository has no code; a plan can propose a new project for your approval";

function baseTestedLine({ because, tests, findings }: EventOf<"baseTested">, run: Run): string {
  if (findings) return `tests on the base: ${resultText(findings)}`;
  const base = run.baseTests;
  if (base.kind === "proversOnly") return base.lines.join("; ");
  if (base.withoutCode !== undefined) return noCodeText;
  if (base.kind === "answersOnly") return `only a question can be answered: ${base.cause}`;
  if (base.kind === "ciOnly") return `CI alone verifies this run: ${base.cause}`;
  if (because !== null && run.spend.calls > 0) return `the tests cannot be run: ${because}`;
  if (because !== null) return `failed before the first model call: ${because}`;
  return `the test command reports ${many(tests, "test")} on the base`;
}

function actionFailedLine(
  { key, because, retryAfterMs }: EventOf<"actionFailed">,
  run: Run,
): string {
  const retry = run.retries.get(key);
  if (retry?.lasting) return `error: ${because}`;
  // Each process finds out anew what a server refuses, and then asks without it at once.
  if (retryAfterMs === 0) return `note: ${because}; asking again`;
  const times = retry && retry.times > 1 ? ` (${retry.times} times)` : "";
  return `error${times}, retrying: ${because}`;
}

function mergedLine({ unit, commit }: EventOf<"merged">, run: Run): string {
  const progress = `${run.merged} of ${run.plan.units.length}`;
  return `${unitIdOf(run, unit)} merged as ${shortSha(commit)} (${progress})`;
}

const unitIdOf = (run: Run, i: number): string => run.plan.units[i]?.id ?? `unit ${i}`;

function measuredLine(event: EventOf<"measured" | "branchMeasured">, run: Run): string {
  const list = event.found.map(({ requirement, value, because }) => {
    const metric = run.requirements.find((r) => r.id === requirement)?.measure?.metric ?? "";
    return `${requirement} ${metric} ${value ?? because}`;
  });
  const where =
    event.kind === "measured"
      ? unitIdOf(run, event.unit)
      : `the run branch at ${shortSha(event.head)}`;
  return `${where} measured: ${list.join(", ") || "nothing"}`;
}

function pullPolledText(event: EventOf<"pullPolled">): string {
  const people = [
    ...event.changesRequestedBy.map((login) => `${login} requested changes`),
    ...event.approvedBy.map((login) => `${login} approved`),
  ];
  const reviews = people.length > 0 ? `; ${people.join(", ")}` : "";
  const ci = `${event.ci} (${event.because})`;
  return `CI on ${shortSha(event.head)}: ${ci}${reviews}`;
}

// The events of an election.

/** `u1 solution 2: 14 changed lines`. @param run the run after the event. */
function answeredLine(event: EventOf<"answered">, run: Run): string {
  const { role, round, answer } = event.sample;
  if (role === "reading") return `specification, batch ${round + 1}: ${answerSummary(answer)}`;
  const later = round > 0 && role !== "vote" && role !== "examine" ? ` of round ${round + 1}` : "";
  const name = sampleName(event.sample) + later;
  return electionLine(event, run, `${name}: ${flat(answerSummary(answer), 160)}`);
}

function earlySolutionLine({
  n,
  diff,
  solution,
  isLeftOut,
}: EventOf<"earlySolutionWritten">): string {
  if (isLeftOut) return `solution ${n + 1}: set aside, because the budget is short`;
  const size = solution ? `, ${many(solution.lines, "changed line")}` : "";
  return `solution ${n + 1}: ${diff === "" ? "nothing written yet" : `written${size}`}`;
}

/** `u1 ran version 3fa2c1d: 24 calls, 6 of 6 new tests pass`. */
function observedLine(event: EventOf<"observed">, run: Run): string {
  const { of, cells, suites } = event.observation;
  const passed = suites.reduce((sum, suite) => sum + suite.passed.length, 0);
  const all = passed + suites.flatMap(({ failed }) => failed).length;
  const tests = all === 0 ? "" : `, ${passed} of ${many(all, "new test")} passed`;
  const what = of === todayKey ? "today's code" : versionName(of);
  if (cells.length === 0) return electionLine(event, run, `checked ${what}${tests}`);
  return electionLine(event, run, `ran ${what}: ${many(cells.length, "call")}${tests}`);
}

const versionName = (key: string): string => `version ${key.slice(-7)}`;

function electionLine({ unit, attempt }: ElectionRef, run: Run, words: string): string {
  const who = unit === null ? "brief" : unitIdOf(run, unit);
  return `${who}${attempt > 1 ? ` (attempt ${attempt})` : ""} ${words}`;
}

/** `u1 elected 2–0, changes 1 call`. */
function decidedLine(event: EventOf<"decided">, run: Run): string | null {
  const { outcome } = event;
  const words = outcome.kind === "skipped" ? `skipped: ${outcome.cause}` : outcomeText(event, run);
  if (words === "") return null;
  return event.unit === null ? words : electionLine(event, run, words);
}

/** Where an election has left the run or its unit; empty while it is open. */
const outcomeText = ({ unit, attempt }: ElectionRef, run: Run): string =>
  unit === null ? briefOutcome(run) : unitOutcome(run, unit, attempt);

const noUnits = { answer: "an answer", holds: "holds already", question: "a question" } as const;

/** The other new tests keep what works today. */
function redPart({ red, redCases, cases }: AnswerOf<"tests">): string {
  if (!red) return "";
  if (redCases === 0) return "; a changed test is red on today's code";
  const some = redCases === cases.length ? "" : `${redCases ?? "some"} of them `;
  return `, ${some}red on today's code`;
}

/** Null unless the patch is only the best result of its election. */
export function lostVoteText(won: Winner): string | null {
  if (!hasLostVote(won) || !won.examined) return null;
  return won.objections[0] ? "has a known fault" : `did not win its vote (${scoreText(won)})`;
}

function examinationSummary(examination: Examination): string {
  const { taken, isCorrected, decisions } = examination;
  const faults = correctedIn(examination);
  const { length: blocking } = blockingIn(examination);
  const edited = isCorrected ? "changed" : "left as it is";
  const work = faults.length > 0 ? `${many(faults.length, "fault")} corrected` : edited;
  const left = blocking > 0 ? `, ${many(blocking, "fault")} not corrected` : "";
  const open = decisions[0] ? `, ${many(decisions.length, "decision")}` : "";
  return `${taken === "" ? "the patch" : versionName(taken)}, ${work}${left}${open}`;
}

/** `14 changed lines`; may quote outside text. */
export function answerSummary(answer: Answer): string {
  switch (answer.kind) {
    case "reading":
      return `${many(answer.sections.length, "section")} read`;
    case "brief": {
      const { brief } = answer;
      return brief.kind === "change" ? many(brief.units.length, "unit") : noUnits[brief.kind];
    }
    case "approval": {
      const approved = answer.briefs.filter((one) => one.approved);
      return `approves ${approved.length} of ${answer.briefs.length}`;
    }
    case "code": {
      if (answer.examination) return examinationSummary(answer.examination);
      const code = `${versionName(answer.key)}, ${many(answer.lines, "changed line")}`;
      const { suite } = answer;
      if (!suite) return code;
      return `${code}; ${suite.cases.length === 0 ? "tests " : ""}${answerSummary(suite)}`;
    }
    case "tests":
      if (answer.cases.length === 0) return answer.red ? "red on today's code" : "written";
      return `${many(answer.cases.length, "new test")}${redPart(answer)}`;
    case "vote":
      return answer.objections[0] ? `objects: ${answer.objections[0].says}` : "approves";
    case "script":
      return answer.text === "" ? "nothing to call" : "written";
    case "review": {
      const against = answer.marks.filter(
        ({ verdict }) => verdict !== "asked" && verdict !== "fine",
      );
      return against.length === 0 ? "no objection" : many(against.length, "objection");
    }
    case "spoiled":
      if (answer.flag === leftOutFlag) return `left out, because ${answer.cause}`;
      return `spoiled (${answer.flag}): ${answer.cause}`;
  }
}

function briefOutcome(run: Run): string {
  const { kind } = run.phase;
  if (kind === "blocked" || kind === "done") return headlineOf(run).doing;
  if (kind !== "approval" && kind !== "units") return "";
  if (run.started.backlog) return `${many(run.plan.units.length, "issue")}, one after another`;
  const units = run.plan.units.map(({ id, needs, title }) => {
    if (isSingle(run)) return title;
    return needs.length > 0 ? `${id} ← ${needs.join("+")}` : id;
  });
  return `brief elected, ${many(units.length, "unit")}: ${units.join(", ")}`;
}

function unitOutcome(run: Run, i: number, attempt: number): string {
  const state = run.units[i];
  if (!state) return "";
  if (state.attempt !== attempt) return `now at attempt ${state.attempt}`;
  const { phase } = state;
  if (phase.kind === "blocked") return `blocked: ${phase.cause}`;
  if (phase.kind === "briefing" && phase.election.samples.length === 0) {
    return `needs a new brief: ${phase.cause}`;
  }
  if (phase.kind !== "elected" || phase.won === null) return "";
  const defeat = lostVoteText(phase.won);
  if (defeat !== null) return defeat;
  const { length } = phase.won.changed;
  return `${electedText(phase.won)}${length > 0 ? `, changes ${many(length, "call")}` : ""}`;
}

// What a run is doing right now, between its events.

const stepCharsMax = 100;

const activityNames: Readonly<Partial<Record<ActionKind, string>>> = {
  testBase: "installing any dependencies and testing the base",
  findApplication: "starting the application",
  loadSpec: "reading the specification",
  learnRisk: "reading the history",
  prepareFiles: "installing packages",
  verify: "verifying",
  verifyFinal: "verifying with the newest base",
  measure: "measuring",
  measureBranch: "measuring the run branch",
  push: "committing",
  pushFinal: "committing",
  merge: "merging",
};

/**
 * `u1 solution 2: runs npm test`.
 * @param step may quote a model. The line has no control characters and no line break.
 */
export function activityLine(run: Run, action: Action, step: string | null): string {
  if ((action.kind === "testBase" || action.kind === "findApplication") && step !== null)
    return `setup agent: ${flat(step, stepCharsMax)}`;
  const unit = "unit" in action ? action.unit : undefined;
  const id = typeof unit === "number" ? unitIdOf(run, unit) : null;
  const subject =
    unit === null && action.kind === "sample" && !isEarlySolutionAction(action) ? "brief" : id;
  const what = subject === null ? nameOf(action) : `${subject} ${nameOf(action)}`;
  return step === null ? what : `${what}: ${flat(step, stepCharsMax)}`;
}

function nameOf(action: Action): string {
  if (action.kind === "sample") return sampleName(action.task);
  if (action.kind === "observe") {
    const key = action.observing.version?.key ?? todayKey;
    return key === todayKey ? "running today's code" : `comparing ${versionName(key)}`;
  }
  const other = actions[action.kind].access === "compute" ? "checking" : "updating the repository";
  return activityNames[action.kind] ?? other;
}

/** `$0.12 spent`, with child runs; tokens where calls have no price. */
export function spentText({ spend }: Run): string {
  const { microUsd, tokens } = totalSpendOf(spend);
  return microUsd > 0 || tokens === 0 ? `${dollars(microUsd)} spent` : `${tokensText(tokens)} used`;
}
