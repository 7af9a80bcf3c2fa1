// The short new comments that tell a person what waits for them: an edit notifies nobody.
import type { OpenQuestion } from "../brief/brief.ts";
import { voidedApprovalNotice } from "../final-pull-request/report.ts";
import { heldPushOfUnit } from "../held-pushes/run.ts";
import { unansweredPoints } from "../open-points/report.ts";
import { digest } from "../kernel.ts";
import { conclusionOf } from "../pull-request/gate.ts";
import { verdictOf } from "../pull-request/record.ts";
import { finalNumberOf, isSingle, voidedApprovalsOf } from "../pull-request/state.ts";
import { allQuestions } from "../run/question.ts";
import type { Run } from "../run/state.ts";
import type { UnitState } from "../run/unit/state.ts";
import { chooseAsk, questionBlock } from "./blocked.ts";
import { draftLink } from "./delivery.ts";
import { asksOf, headlineOf, headlineSentence, waitsBelow } from "./headline.ts";
import { mentionOf, sentence } from "./markdown.ts";
import { many } from "./numbers.ts";
import { unitName, unitWait } from "./waits.ts";
import { approvalNotice } from "./workflow-token-notes.ts";

interface Need {
  /** The same for as long as the run waits for this, however the words change. */
  readonly key: string;
  readonly words: string;
  /** Where it is said, if not on the issue. */
  readonly pull?: number;
}

interface Notices {
  /** For the `published` event: the keys of all that people have been asked and not answered. */
  readonly asked: readonly string[];
  /** The comments that are not written yet. */
  readonly comments: readonly {
    readonly marker: string;
    readonly body: string;
    readonly pull?: number;
  }[];
}

/** @param link the address of the status comment. Null for a run that notifies nobody. */
export function noticesOf(run: Run, link: string): Notices | null {
  const { notifies, parent, run: id, by } = run.started;
  // The top run asks for its descendants.
  if (!notifies || parent) return null;
  const { open = [], count = 0 } = run.status.asked ?? {};
  const needs = new Map(needsOf(run).map((one) => [digest(one.key).slice(0, 12), one]));
  const comments = [...needs]
    .filter(([key]) => !open.includes(key))
    .map(([key, { words, pull }]) => {
      const marker = `<!-- quorum:ask ${id} ${count} ${key} -->`;
      const parts = [
        `${mentionOf(by.login)} ${words}`,
        ...draftLink(run),
        `[Status and details](${link})`,
      ];
      return { marker, body: `${marker}\n${parts.join("\n\n")}`, ...(pull && { pull }) };
    });
  // What was asked before a stop or a block is still open when the run resumes.
  const { phase } = run;
  const isPaused = phase.kind === "stopped" || phase.kind === "blocked";
  // A unit stops asking while its CI runs again, and then asks for the same.
  const isProposed = run.active.some((i) => run.units[i]?.phase.kind === "elected");
  const kept = open.filter(
    (key) =>
      key === readyKey ||
      key === digest(voidedKeyOf(run)).slice(0, 12) ||
      (phase.kind === "briefing" && key === digest(planKeyOf(run)).slice(0, 12)) ||
      (isPaused ? !isOfBlock(run, key) : isProposed && !blockKeys.includes(key)),
  );
  return { asked: [...new Set([...kept, ...needs.keys()])], comments };
}

/** Somebody who was asked to approve is not asked again for each of their own edits. */
const planKeyOf = ({ briefing, planning }: Run): string =>
  `brief ${briefing.attempt - (planning?.starterEdits ?? 0)}`;

/** Further updates void nothing until somebody has approved again. */
const voidedKeyOf = (run: Run): string => `voided ${voidedApprovalsOf(run)?.head ?? ""}`;

/** It is said once, although the pull request is ready again after each update. */
const readyKey = digest("ready").slice(0, 12);
const blockKeys = ["blocked", "budget"].map((key) => digest(key).slice(0, 12));

const isOfBlock = ({ phase }: Run, key: string): boolean =>
  phase.kind === "blocked" && blockKeys.includes(key);

function needsOf(run: Run): readonly Need[] {
  const { phase } = run;
  const questions = allQuestions(run).map((one) => questionNeed(run, one));
  const { ask: next = "", heldPull } = asksOf(run)[0] ?? {};
  const said = `${headlineSentence(run, 600)} ${next}`;
  switch (phase.kind) {
    case "waiting": {
      const { state, details = [] } = headlineOf(run);
      const words = ["This issue cannot start yet.", ...details].join("\n\n");
      return state === "needs a person" ? [{ key: "blockers", words }] : [];
    }
    case "approval": {
      const brief = run.planning?.note ? "A new plan" : "The plan";
      const areIssues = run.started.backlog || run.plan.units.some(({ newIssue }) => newIssue);
      const { length } = unansweredPoints(run);
      const { units } = run.plan;
      const counts = [
        ...(units.length > 1 ? [many(units.length, areIssues ? "issue" : "unit")] : []),
        ...(length > 0 ? [many(length, "open point")] : []),
      ].join(" and ");
      const words = `${brief} is ready${counts && `, with ${counts}`}. ${next}`;
      return [{ key: planKeyOf(run), words }];
    }
    case "blocked":
      if (phase.question) return questions;
      return [{ key: phase.budget ? "budget" : "blocked", words: said }, ...questions];
    case "failed":
      return phase.isReplaced ? [] : [{ key: "failed", words: said }];
    case "done":
      // The answer is an edit of the status comment, of which nobody would hear.
      return run.noChange || (run.started.backlog && !finalNumberOf(run))
        ? [{ key: "answered", words: headlineSentence(run, 600) }]
        : [];
    case "units":
      return [...questions, ...run.active.flatMap((i) => unitNeeds(run, i))];
    case "closing":
    case "review": {
      const { state } = headlineOf(run);
      if (heldPull) return [{ key: next, words: approvalNotice, pull: heldPull }];
      if (state === "needs a person") return [{ key: next, words: said }];
      if (state !== "ready for review") return [];
      const [pull, voided] = [finalNumberOf(run), voidedApprovalNotice(run)];
      return [
        { key: "ready", words: `Pull request #${pull ?? ""} is ready for your review.` },
        ...(pull && voided ? [{ key: voidedKeyOf(run), words: voided, pull }] : []),
      ];
    }
    default:
      return [];
  }
}

function questionNeed(run: Run, open: OpenQuestion): Need {
  const { id, unit, issue, question } = open;
  const isOnly = issue === run.started.issue.number && allQuestions(run).length === 1;
  const block = questionBlock(run, open, !isOnly);
  const attempt = unit === null && issue === run.started.issue.number ? run.briefing.attempt : 0;
  const words = isOnly ? `${block}\n\n${chooseAsk(question)}` : block;
  return { key: `${id} ${attempt} ${question.text}`, words };
}

/** Units that a budget holds up share one comment, as one command frees them all. */
function unitNeeds(run: Run, i: number): readonly Need[] {
  const [state, id] = [run.units[i], run.plan.units[i]?.id ?? ""];
  const need = (key: string, because: string, ask: string): Need => ({
    key: ask.includes("`/quorum budget ") ? "budget" : key,
    words: `${sentence(because, 600)} ${ask}`,
  });
  const below = waitsBelow(run, i);
  if (below) {
    // A person stopped that child run, or it is about to hear of a retry.
    const waits = below.filter(({ isStopped }) => !isStopped);
    return waits.map(({ because, ask }) => need(`${because.slice(0, 40)} ${ask}`, because, ask));
  }
  if (!state || (state.phase.kind === "blocked" && state.phase.question)) return [];
  const { on, words, ask, heldPull } = unitWait(run, i);
  if (on !== "person" || ask === null || mayPass(run, i, state)) return [];
  const key = `${id} ${state.attempt} ${ask}`;
  if (heldPull) return [{ key, words: approvalNotice, pull: heldPull }];
  return [need(key, `${isSingle(run) ? "The change" : unitName(run, i)} ${words}`, ask)];
}

/** Whether a pull request is held by something that may pass, such as a rule about checks. */
const mayPass = (run: Run, i: number, { phase, deferred }: UnitState): boolean =>
  phase.kind === "elected" &&
  !heldPushOfUnit(run, i) &&
  !phase.status?.excused &&
  !deferred?.isStacked &&
  conclusionOf(verdictOf(run, i)) !== "action_required" &&
  !/review|approv/iu.test(deferred?.because ?? "");
