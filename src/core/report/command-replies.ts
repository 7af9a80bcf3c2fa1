// Replies to commands that do not apply to the run's current state.
import { withUnderstood } from "../decisions/report/understood.ts";
import { readOverruling } from "../decisions/run/overrule.ts";
import { awaitedPushNames, pushApprovalProblem } from "../held-pushes/report.ts";
import { isPushName } from "../held-pushes/run.ts";
import { messageProblem, startAnywayText } from "../messages/report.ts";
import { answerProblems, commandRulings, orderRulings } from "../../features/tables/replies.ts";
import { readPlanApproval } from "../open-points/report.ts";
import { unseenProblem } from "../plan-edits/report.ts";
import { applyPlanEdit } from "../plan-edits/run/rejections-and-edits.ts";
import { fixProblem } from "../review-comments/report.ts";
import { answerTo } from "../brief/brief.ts";
import { shortSha, unreachable, type Result, type Sha } from "../kernel.ts";
import { unitAt } from "../pull-request/approve-button.ts";
import { needsApproval } from "../pull-request/gate.ts";
import { verdictOf } from "../pull-request/record.ts";
import { finalNumberOf } from "../pull-request/state.ts";
import { isOrder, type RunOrder } from "../run/approve-stop-retry.ts";
import type { CommandEvent, EventOf } from "../run/event.ts";
import { shortName } from "../run/names.ts";
import { allQuestions, parseAddressedAnswer, routeAnswer } from "../run/question.ts";
import { isOver, liveChildren, type Run } from "../run/state.ts";
import { hasStoodInRedCi } from "../run/unit/state.ts";
import { noSuchOptionText, questionMarkdown } from "./blocked.ts";
import { raiseProblem } from "./budget.ts";
import { prose } from "./markdown.ts";
import { firstAnswer } from "./parts.ts";

/** The commands that apply to a check or a vote. */
export const checkCommands: readonly string[] = ["stopped", "retried", "budgetRaised"];

/** The reply to a command that does not apply to the run; null if it applies. */
export function commandRefusalOf(run: Run, event: CommandEvent): string | null {
  if (event.kind === "commandRefused") return event.reply;
  if (run.started.check && (isOver(run) || !checkCommands.includes(event.kind)))
    return onlyCheckedReply;
  const unseen = unseenProblem(run, event);
  if (unseen !== null) return unseen;
  if (event.kind === "approved" && event.text !== undefined) {
    const read = readPlanApproval(run, event);
    return read.ok ? commandRefusalOf(run, read.value) : `Nothing was done: ${read.error}.`;
  }
  if (event.kind === "planEdited") return editProblem(run, event);
  if (event.kind === "stopped" && event.closesPulls && !isOver(run)) return null;
  if (event.kind === "messageHeard")
    return isOver(run) ? whyInapplicable(run, "retried") : messageProblem(run, event.words);
  if (event.kind === "fixRequested") return fixProblem(run, event.pull);
  if (event.kind === "chosen") {
    const overruling = readOverruling(run, event);
    return overruling ? refusalOf(overruling) : choiceProblem(run, event.text);
  }
  if (event.kind === "approved" && event.head && !isOver(run)) return headProblem(run, event.head);
  if (event.kind === "approved" && isAboutPush(run, event.packages)) {
    const problem = pushApprovalProblem(run, event.packages ?? []);
    return problem && `Nothing was done: ${problem}`;
  }
  if (event.kind === "budgetRaised") {
    const problem = isOver(run) ? "the run is over" : raiseProblem(run, event);
    return problem === null ? null : `Nothing was done: ${problem}.`;
  }
  if (isOver(run)) return whyInapplicable(run, "retried");
  const ruling = firstAnswer(commandRulings, (row) => row(run, event));
  if (ruling) return ruling.ok ? null : `Nothing was done: ${ruling.error}`;
  return isOrder(event) ? whyInapplicable(run, event.kind) : null;
}

/** An approval without a name is about a push only if it has no other use. */
const isAboutPush = (run: Run, names?: readonly string[]): boolean =>
  !isOver(run) &&
  (names?.some(isPushName) ??
    (awaitedPushNames(run).length > 0 && whyInapplicable(run, "approved") !== null));

const refusalOf = (result: Result<unknown, string>): string | null =>
  result.ok ? null : `Nothing was done: ${result.error}.`;

/** An answer as it is recorded: with what it answers, and what is said back. */
export function routeChoice(run: Run, event: EventOf<"chosen">): EventOf<"chosen"> {
  const overruling = readOverruling(run, event);
  return overruling?.ok ? withUnderstood(run, overruling.value) : routeAnswer(run, event);
}

const onlyCheckedReply =
  "Nothing was done: Quorum only checks this pull request. `/quorum check` checks it again, and " +
  "`/quorum fix`, alone or with a number, fixes what was found.";

function editProblem(run: Run, event: EventOf<"planEdited">): string | null {
  const dropsPart = run.started.backlog && event.verb === "drop" && !isOver(run);
  if (run.phase.kind !== "approval" && !dropsPart) {
    const why = whyInapplicable(run, "rejected");
    return `${why} A plan can be edited only while it waits for approval.`;
  }
  return refusalOf(applyPlanEdit(run, event));
}

function headProblem(run: Run, head: Sha): string | null {
  const [unit, commit] = [unitAt(run, head), shortSha(head)];
  if (unit === undefined) {
    return `Nothing was done: ${commit} is no longer the head of an open unit.`;
  }
  const isAwaited = verdictOf(run, unit).conditions.some(needsApproval);
  return isAwaited ? null : `Nothing was done: ${commit} needs no approval.`;
}

/** @returns null when the command applies, and so changes the run. */
export function whyInapplicable(run: Run, order: RunOrder): string | null {
  const { phase } = run;
  const name = `run \`${shortName(run.started.run)}\``;
  const { parent } = run.started;
  if (phase.kind === "done" && parent?.isBacklog) {
    return `Nothing was done: the work on this part has ended. Write it on #${parent.issue}.`;
  }
  if (isOver(run)) {
    return `Nothing was done: ${name} is over (${phase.kind}). \`/quorum run\` starts a new one.`;
  }
  const because = objectionTo(run, order);
  return because === null ? null : `Nothing was done: ${name} ${because}`;
}

/** Why the text of `/quorum choose` answers nothing; null where it answers the open question. */
export function choiceProblem(run: Run, reply: string): string | null {
  if (isOver(run)) return whyInapplicable(run, "retried");
  const open = allQuestions(run);
  if (open.length === 0) {
    const next =
      run.phase.kind === "approval"
        ? "`/quorum approve` accepts its plan."
        : "`/quorum why` shows what it is waiting for.";
    return `Nothing was done: run \`${shortName(run.started.run)}\` has no open question. ${next}`;
  }
  const { id, asked, text } = parseAddressedAnswer(open, reply);
  const refused = (problem: string): string =>
    [`Nothing was done: ${problem}.`, ...questionMarkdown(run)].join("\n\n");
  if (!asked) return refused(`${id} is not an open question`);
  // Parts ask at any time, so the first question may not be the one that the person read.
  if (!id && open.length > 1 && open.some(({ issue }) => issue !== run.started.issue.number)) {
    return refused(`several questions are open; name one, as in \`/quorum choose ${asked.id} A\``);
  }
  if (id && text === "") return refused(`the answer to ${id} is missing`);
  const mistake = firstAnswer(answerProblems, (row) => row(asked.question, text));
  if (mistake !== null) return refused(prose(mistake, 600));
  return answerTo(asked.question, text) === null ? refused(noSuchOptionText(asked.question)) : null;
}

function objectionTo(run: Run, order: RunOrder): string | null {
  const ruling = firstAnswer(orderRulings, (row) => row(run, order));
  if (ruling) return ruling.ok ? null : ruling.error;
  switch (order) {
    case "approved":
    case "rejected":
      return whyNoBriefWaits(run);
    case "stopped":
      return run.phase.kind === "stopped"
        ? "is already stopped. `/quorum retry` resumes it."
        : null;
    case "retried":
      return canRetry(run) || run.planning?.takesRetry || run.phase.kind === "waiting"
        ? null
        : "is neither blocked nor stopped. `/quorum status` says what it is doing.";
    default:
      return unreachable(order);
  }
}

/** Why no plan waits for a person; null when one does. */
function whyNoBriefWaits(run: Run): string | null {
  switch (run.phase.kind) {
    case "approval":
      return null;
    case "waiting":
      return `waits for another issue, and has no plan yet. ${startAnywayText(run)}`;
    case "briefing":
      return "has no plan yet. The status comment shows it as soon as the agents agree on one.";
    case "blocked":
      return "is blocked, and no plan waits for approval. `/quorum why` shows the cause.";
    case "stopped":
      return "is stopped. `/quorum retry` resumes it.";
    case "review":
      return (
        "has no plan that waits. To approve the change or ask for another, submit a review on " +
        `#${finalNumberOf(run) ?? ""}.`
      );
    default:
      return "is already implementing its plan. `/quorum stop` stops it.";
  }
}

/** A retry would resume the run, one of its units or descendants, or a failed action. */
export function canRetry(run: Run): boolean {
  if (liveChildren(run).some(([, { view }]) => view?.needs?.retry)) return true;
  const { kind } = run.phase;
  const stands = kind === "blocked" || kind === "stopped" || run.retries.size > 0;
  return (
    stands || run.units.some((state) => state.phase.kind === "blocked" || hasStoodInRedCi(state))
  );
}
