// A follow-up is a run that carries out answers to the decisions of merged work. The answers say
// what is to be done, so it has only a corrector and a vote, and neither a brief nor solvers.
import type { Brief } from "../../brief/brief.ts";
import { no, ok, type Result } from "../../kernel.ts";
import { finalNumberOf, isFinalMerged } from "../../pull-request/state.ts";
import type { EventOf } from "../../run/event.ts";
import type { RunId } from "../../run/names.ts";
import type { FollowUp } from "../../run/started.ts";
import { isOver, type Run } from "../../run/state.ts";
import { clipText } from "../../text/clip.ts";
import { amendmentUnitOf, requestForAnswers } from "../../final-pull-request/run/amendments.ts";
import { earlierIssuesOf } from "../../../features/memory/run.ts";
import { queueRounds } from "../../review-comments/run/rounds.ts";
import { standingAnswer, type DecisionAnswer } from "../model.ts";
import { carriedAnswers, decisionsOnPull } from "./listed.ts";
import { readChoice, readOverruling, remarkOf } from "./overrule.ts";

/** The pull requests of a run that list decisions, and are merged into its base branch. */
export function mergedPulls(run: Run): readonly number[] {
  const { started, units } = run;
  const ofUnits = units.flatMap(({ phase, pull }) => (phase.kind === "merged" && pull) || []);
  const ofRun = isFinalMerged(run) ? [finalNumberOf(run) ?? []].flat() : [];
  const all = started.config.merge.into === "base" ? ofUnits : ofRun;
  return started.parent ? [] : all.filter((pull) => decisionsOnPull(run, pull).length > 0);
}

/**
 * The run with the newest state of the decisions that an answer is about, and the pull request by
 * which it knows them. A follow-up that was given up is passed over.
 * @param all the runs of the issue, newest first.
 * @param pull where the answer was given; absent for the issue.
 */
export function runForAnswers(all: readonly Run[], id: RunId, pull: number | undefined) {
  const find = (wanted: RunId) => all.find(({ started }) => started.run === wanted);
  const own = find(id);
  if (!own) return null;
  const isAtWork = (run: Run) => !isOver(run) && run.phase.kind !== "stopped";
  const isOpen = pull === undefined ? isAtWork(own) : !mergedPulls(own).includes(pull);
  if (isOpen) return { run: own, pull };
  const origin = own.started.followsUp ?? { run: id, pull };
  const first = find(origin.run) ?? own;
  // On the issue, a number could be that of any pull request.
  if (pull === undefined && mergedPulls(first).length > 1) return { run: first, pull };
  const newest = all
    .filter(({ started: { followsUp } }) => followsUp?.run === origin.run)
    .filter(({ started }) => origin.pull === undefined || started.followsUp?.pull === origin.pull)
    .find((run) => isAtWork(run) || mergedPulls(run).length > 0);
  return newest ? { run: newest, pull: mergedPulls(newest)[0] } : { run: first, pull: origin.pull };
}

/** @param pulls the merged ones that the answer could be about; none in a local run. */
export function followUpOf(
  run: Run,
  pulls: readonly number[],
  event: EventOf<"chosen">,
): Result<FollowUp, string> {
  if (pulls.length > 1) {
    const listed = pulls.map((pull) => `#${pull}`).join(" or ");
    return no(`write the command on the pull request that lists the decision, ${listed}`);
  }
  const [decisions, earlier] = [decisionsOnPull(run, pulls[0]), run.started.followsUp];
  const choice = readChoice(event, decisions);
  if (!choice.ok) return choice;
  const request = requestForAnswers(run);
  const files = [...(request.files ?? []), ...(earlier?.unit.tests ?? [])];
  const unit = amendmentUnitOf(run, { ...request, files });
  // The decisions hold the calls already, whose scripts are long.
  const issues = earlierIssuesOf(run).map(({ faults: _unwatched, ...one }) => ({
    ...one,
    points: one.points.map((point) => ({ ...point, call: null })),
  }));
  return ok({
    pull: earlier?.pull ?? pulls[0] ?? 0,
    run: earlier?.run ?? run.started.run,
    decisions,
    answers: [...(earlier?.answers ?? []), ...carriedAnswers(run)],
    settled: run.answeredQuestions,
    ...(issues[0] && { earlier: issues }),
    choice: choice.value,
    unit: {
      ...unit,
      id: "u1",
      title: titleOf(choice.value.answers ?? []) ?? unit.title,
      requirements: ["R1"],
      // Merged tests must pass unless the corrector names them.
      outdated: [],
    },
  });
}

/** An answer alone often lacks its subject, so the title quotes the decision. */
function titleOf([first, ...more]: readonly DecisionAnswer[]): string | null {
  if (!first?.decision || more.some(({ isKept }) => !isKept)) return null;
  const verb = first.answer === first.decision ? "Restore" : "Overrule";
  return `${verb} "${clipText(first.decision.replace(/\.$/u, ""), 85)}"`;
}

/** Whether an answer takes back all that an open follow-up was to change. */
export function cancelsFollowUp(run: Run, event: EventOf<"chosen">): boolean {
  const [merged, read] = [run.started.followsUp?.decisions, readOverruling(run, event)];
  if (!merged || !read?.ok) return false;
  const remarks = [...(run.remarks?.rounds ?? []).flatMap((one) => one.remarks), read.value];
  const answers = remarks.flatMap((one) => one.answers ?? []);
  const latest = [...new Map(answers.map(({ decision, answer }) => [decision, answer]))];
  return (
    remarks.every((one) => one.answers) &&
    latest.every(([says, answer]) =>
      merged.some((one) => one.says === says && standingAnswer(one) === answer),
    )
  );
}

/** The answers are the first round of remarks of its only unit. */
export function beginFollowUp(run: Run, { pull, choice, settled }: FollowUp): Run {
  const { key = "", understood = "" } = choice;
  const begun = {
    ...run,
    answeredQuestions: settled,
    commands: [{ key, refusal: null, understood }],
  };
  const before = { won: null, phase: null };
  return queueRounds(begun, pull, [remarkOf(run, choice)], {}, { unit: 0, before });
}

/** Null for any other run. */
export function briefToFollowUp({ started }: Run): Brief | null {
  if (!started.followsUp) return null;
  const { unit, choice } = started.followsUp;
  const says = "The change for the issue is merged. Only what the latest answers ask for changes.";
  const quote = choice.answers?.[0]?.answer ?? "";
  const plain = { example: null, read: false, measure: null };
  const requirements = [{ id: "R1", kind: "must", says, quote, ...plain }] as const;
  return { kind: "change", units: [unit], requirements };
}
