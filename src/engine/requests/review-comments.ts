// Reads what reviewers ask of a pull request, adds it to agents' assignments, and posts the
// replies.
import { applyEdits } from "../../core/patch/apply.ts";
import { extendQuestion, type Section } from "../../core/prompts/question.ts";
import { keyOf } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import type { GitHubContext, Performer } from "../actions/context.ts";
import type { AgentAssignment, UnitContext } from "../agents/assignment.ts";
import { OutsideError, passingError, type PullState, type SubmittedReview } from "../ports.ts";
import type { ListedDecision } from "../../core/decisions/model.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import {
  decisionsForm,
  decisionsText,
  flagsText,
  notesForm,
  rulesFor,
  quotationsText,
  readDecisionNotes,
  readNotes,
  remarksRule,
  remarksText,
  type Remark,
} from "../../core/review-comments/prompts.ts";
import {
  receiptText,
  remarkReply,
  replyMarker,
  requestedWording,
  reviewAgainText,
} from "../../core/review-comments/report.ts";
import {
  isRoundOpen,
  isUnmet,
  isUnread,
  openRounds,
  receiptOf,
  receiptsDue,
  unmetRounds,
} from "../../core/review-comments/run/remarks.ts";

export const readRemarks: Performer<"readRemarks", GitHubContext> = async (
  { pull },
  { run, github, now },
) => {
  const { gathering = [], rounds = [], screening = [] } = run.remarks ?? {};
  const waiting = gathering.find((one) => one.pull === pull)?.reviews ?? [];
  const { reviews: all = [], state } = await github.pull(pull);
  const wanted = all.filter((one) => waiting.includes(one.id) || isUnread(run, one));
  const known = [...rounds, ...screening].flatMap((one) => one.remarks);
  const found = state === "closed" ? undefined : await github.remarks?.read(pull, wanted, known);
  const remarks = found?.remarks ?? [];
  const reviews = [...new Set([...waiting, ...wanted.map(({ id }) => id)])];
  const read = { reviews, ...versionsOf(wanted), remarks, ...receiptsFor(remarks) };
  return [{ kind: "remarksRead", at: now(), pull, ...read }];
};

function versionsOf(reviews: readonly SubmittedReview[]) {
  const entries = reviews.flatMap(({ id, version }) => (version ? [[id, version] as const] : []));
  return entries.length > 0 && { versions: Object.fromEntries(entries) };
}

/** What may be talk among people gets its receipt once the reader has found a request in it. */
function receiptsFor(remarks: readonly Remark[]) {
  const receipts = remarks.filter(({ mayBeTalk }) => !mayBeTalk).map(receiptOf);
  return receipts.length > 0 && { receipts };
}

const reactionsMax = 5;

/** Comments on lines get a reaction. A summary takes none, so it gets a comment. */
export const acknowledgeRemarks: Performer<"acknowledgeRemarks", GitHubContext> = async (
  action,
  { run, github, now },
) => {
  const due = receiptsDue(run).filter(({ pull }) => pull === action.pull);
  const summaries = due.filter(({ comment }) => comment === undefined);
  const comments = due.flatMap(({ comment }) => comment ?? []);
  try {
    for (const one of summaries)
      await github.comment(one.pull, `<!-- quorum:heard ${one.key} -->`, receiptText(one));
    for (const id of comments.slice(0, github.isShortOfWrites?.() ? 1 : reactionsMax))
      await github.remarks?.acknowledge?.(id);
  } catch (error) {
    retryBriefly(error, run.retries.get(keyOf(action))?.times);
  }
  return [{ kind: "remarksAcknowledged", at: now(), keys: due.map(({ key }) => key) }];
};

/** A mere notice must not block the run, as a locked conversation would. It gets three tries. */
export function retryBriefly(error: unknown, failures = 0): void {
  if (!(error instanceof OutsideError)) throw error;
  if (failures >= 2) return;
  throw error.lasting ? passingError(error.message) : error;
}

export const answerRemark: Performer<"answerRemark", GitHubContext> = async (
  action,
  { run, github, now },
) => {
  const { round, nth } = action;
  const { pull = 0, remarks = [], outcome } = run.remarks?.rounds[round] ?? {};
  const remark = remarks[nth];
  if (!remark || !outcome) return [];
  const wording = requestedWording(run, remark, outcome);
  if (wording) await github.wording?.change(pull, wording);
  const [marker, reply] = [replyMarker(remark), remarkReply(run, remark, outcome)];
  if (reply !== null) {
    const isLast = remarks.findLastIndex(({ by }) => by === remark.by) === nth;
    const endsReview = isLast && outcome.kind === "pushed" && remark.commandOn === undefined;
    const shown = endsReview ? await github.pull(pull) : null;
    const isOpposed = shown?.state === "open" && shown.changesRequestedBy.includes(remark.by);
    const body = isOpposed ? `${reply}\n\n${reviewAgainText(remark)}` : reply;
    await (remark.thread
      ? github.remarks?.reply(pull, remark.thread.id, marker, body)
      : github.comment(remark.commandOn ?? pull, marker, body).catch((error: unknown) => {
          if (!remark.answers || outcome.kind !== "pushed") throw error;
          retryBriefly(error, run.retries.get(keyOf(action))?.times);
        }));
  }
  return [{ kind: "remarkAnswered", at: now(), round, nth, outcome: outcome.kind }];
};

/**
 * The part of a poll that notices reviews. It asks who may write only for a new or edited one.
 * Throws OutsideError when GitHub cannot be read.
 */
export async function pollNewReviews(
  pull: number,
  { reviews = [] }: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"reviewsSeen">[]> {
  const { versions = {}, rounds = [], screening = [] } = run.remarks ?? {};
  const unread = reviews.filter((one) => isUnread(run, one));
  // A review that was seen without its version gets one, so that its edits are noticed.
  const fresh = reviews.filter((one) => unread.includes(one) || one.version !== versions[one.id]);
  if (fresh.length === 0 || !github.remarks) return [];
  const known = [...rounds, ...screening].flatMap((one) => one.remarks);
  const { remarks, mayLag } = await github.remarks.read(pull, unread, known);
  const seen = {
    reviews: fresh.map(({ id }) => id),
    ...versionsOf(fresh),
    ...receiptsFor(remarks),
  };
  return [{ kind: "reviewsSeen", at: now(), pull, ...seen, asks: remarks.length > 0 || mayLag }];
}

/** The part of a poll that notices when people waive or withdraw what is unmet. */
export async function pollUnmetRequests(
  pull: number,
  { approvedAt = -1, approvedBy, state }: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"requestsEnded">[]> {
  const rounds = state === "open" ? unmetRounds(run, pull) : [];
  const remarksOf = (some: typeof rounds) => some.flatMap(({ remarks }) => remarks);
  function end(remarks: readonly Remark[], because: string): EventOf<"requestsEnded">[] {
    const keys = remarks.map(({ key }) => key);
    return keys.length > 0 ? [{ kind: "requestsEnded", at: now(), keys, because }] : [];
  }
  const stoppedAt = run.phase.kind === "stopped" ? run.final.polled?.since : undefined;
  // Only who could see the failure can waive it. GitHub's times are whole seconds, and an approval
  // from the second of the failure may be the one that came with the request.
  const { waived = [], held = [] } = Object.groupBy(rounds, (one) =>
    approvedAt > Math.max(isUnmet(one) ? one.since : (stoppedAt ?? 0), one.queuedAt ?? 0) &&
    approvedBy[0]
      ? "waived"
      : "held",
  );
  const withdrawn = held[0] && (await github.remarks?.withdrawn?.(pull, remarksOf(held)));
  return [
    ...end(remarksOf(waived), "the pull request was approved without it"),
    ...end(withdrawn ?? [], "the request was withdrawn"),
  ];
}

// The assignments of a unit whose pull request reviewers have commented on.

/** Solvers who answer a review, after a new brief, build on the edits that were reviewed. */
export function reviewedEdits({ run, index, tree }: UnitContext, role: "code" | "tests") {
  const edits = openRounds(run, index)[0]?.before.won?.[role] ?? [];
  return applyEdits(tree, edits).ok ? edits : [];
}

/**
 * Adds the remarks and asks the corrector for notes on them. Changes nothing in a unit without any.
 */
export function withRemarks(job: AgentAssignment, context: UnitContext): AgentAssignment {
  const { run, index } = context;
  const open = openRounds(run, index);
  const rounds = (run.remarks?.rounds ?? []).filter(
    ({ unit, outcome }) => unit === index || (isFollowUp(run, index) && outcome?.kind === "pushed"),
  );
  if (rounds.length === 0) return job;
  const remarks = open.flatMap((one) => one.remarks);
  const earlier = rounds.filter((one) => !isRoundOpen(one)).flatMap((one) => one.remarks);
  const { role, round } = job.task;
  const answers = remarks.length > 0 && role === "examine" && round === 0;
  const quotations = quotationsText(remarks);
  // Only a person's own words can point at what the pull request shows.
  const hasOwnWords = remarks.some((one) => !one.answers?.every(({ decision }) => decision));
  const { decisions = [], winners = [] } = hasOwnWords ? shownOnPull(context) : {};
  const mayDecide = decisions.length > 0 && remarks.some((one) => !one.answers);
  const forms = [notesForm, ...(mayDecide ? [decisionsForm] : []), job.asked.form];
  const sections: readonly Section[] = [
    ["decisions by number", decisionsText(decisions)],
    ["red flags that the pull request shows", flagsText(winners)],
    ["review comments", remarksText(remarks, true)],
    ...(quotations ? [["what the comments point at", quotations] as const] : []),
    ["earlier review comments, which are settled", remarksText(earlier, false)],
  ];
  const form = answers ? forms.join("\n") : job.asked.form;
  const rules = [remarksRule, ...rulesFor(remarks)];
  const asked = extendQuestion({ ...job.asked, form }, rules, sections);
  return { ...job, asked, ...(answers && collectNotes(job, remarks, decisions)) };
}

function shownOnPull({ run, index }: UnitContext) {
  const unit = isFollowUp(run, index) ? undefined : index;
  const states = run.units.slice(unit, index + 1);
  const winners = states.flatMap((state) => state.pushedWon ?? winnerOf(state) ?? []);
  return { decisions: listedDecisions(run, unit), winners };
}

/** A corrector who leaves a comment without a note is asked for it once. */
export function collectNotes(
  job: AgentAssignment,
  remarks: readonly Remark[],
  decisions: readonly ListedDecision[],
): Pick<AgentAssignment, "check" | "memory"> {
  const noted = {
    notes: {} as Readonly<Record<string, string>>,
    mayAsk: job.task.role === "examine" && ["review", "inspect"].includes(job.task.purpose),
  };
  const check: AgentAssignment["check"] = async (reply) => {
    noted.notes = {
      ...noted.notes,
      ...readNotes(reply.body, remarks),
      ...readDecisionNotes(reply.body, remarks, decisions),
    };
    const { notes, mayAsk } = noted;
    const checked = await job.check(reply);
    if (checked.answer.kind !== "code") return checked;
    const answer = { ...checked.answer, notes: { ...checked.answer.notes, ...notes } };
    const missing = remarks.flatMap(({ key }, i) => (key in notes ? [] : `COMMENT ${i + 1}`));
    if (checked.feedback || missing.length === 0 || !mayAsk) return { ...checked, answer };
    noted.mayAsk = false;
    const problem = `Your answer has no line for ${missing.join(", ")}.`;
    return { answer, feedback: { problem, next: "Write `ANSWER as it is`, then those lines." } };
  };
  return { check, memory: { ...job.memory, noted } };
}
