// How a message is recorded, read and answered, and how its demand reaches solvers or a corrector.
import { hasBecomeReady, isSingle } from "../../pull-request/state.ts";
import type { TimedAction } from "../../run/action.ts";
import type { Event, EventOf } from "../../run/event.ts";
import { isOver, type Run } from "../../run/state.ts";
import { markStatusStale } from "../../run/unit/plan.ts";
import { queuedBy } from "../../review-comments/run/remarks.ts";
import {
  fixablePulls,
  queueRounds,
  queueScreenedRemarks,
} from "../../review-comments/run/rounds.ts";
import { fixedReadingOf } from "../model/fixed-rules.ts";
import type { MessageWords, Reading } from "../model/message.ts";
import { demandText } from "../prompts.ts";
import type { Message, MessageEvent, ReplyCause } from "./state.ts";

export function recordMessage(run: Run, event: EventOf<"messageHeard">): Run {
  const { words, by, at, key = String(at) } = event;
  return { ...run, messages: [...(run.messages ?? []), { ...words, by, key }] };
}

export const isMessageEvent = (event: Event): event is MessageEvent =>
  event.kind === "messageRead" || event.kind === "messageAnswered";

export function applyMessageEvent(run: Run, event: MessageEvent): Run {
  if (event.kind === "messageAnswered")
    return updateMessage(run, event.nth, { answered: event.cause });
  const { nth, reading, results } = event;
  if (run.messages?.[nth]?.reading || isOver(run)) return run;
  const isRemark = run.messages?.[nth]?.source === "review";
  const route = !isRemark &&
    reading.demand && { route: routeOf(run, reading.demand), ...queuedBy(event) };
  return markStatusStale(updateMessage(run, nth, { reading, results, ...route }));
}

const updateMessage = (run: Run, nth: number, change: Partial<Message>): Run => ({
  ...run,
  messages: (run.messages ?? []).map((one, i) => (i === nth ? { ...one, ...change } : one)),
});

export const isBeforeSolving = ({ units }: Run): boolean =>
  units.every(({ phase }) => phase.kind === "waiting");

function routeOf(run: Run, { of }: NonNullable<Reading["demand"]>): NonNullable<Message["route"]> {
  if (of === "plan") return "plan";
  return of === "code" && isBeforeSolving(run) ? "solvers" : "waiting";
}

/** Gives the corrector each demand for which there is a pull request. Runs after each event. */
export function queueDemands(run: Run): Run {
  return (run.messages ?? []).reduce((after, message, nth) => {
    const { route, key, by, quoted, queuedAt } = message;
    // No unit of several answers for a demand that the plan lacks, so it is checked at the end.
    const isUnowned = route === "solvers" && !isSingle(run) && !isBeforeSolving(run);
    if (isUnowned) return updateMessage(after, nth, { route: "waiting" });
    const pull = route === "waiting" ? pullFor(after, message) : undefined;
    if (pull === undefined) return after;
    const own = message.source === "issueEdit" ? "Follow the edited issue." : message.text;
    const summary = message.reading?.demand?.says || own;
    const remark = {
      key,
      by: by.login,
      text: demandText(message),
      summary,
      ...(quoted && { quoted }),
    };
    const fields = queuedAt === undefined ? {} : { queuedAt };
    return queueRounds(updateMessage(after, nth, { route: "round" }), pull, [remark], fields);
  }, queueScreenedRemarks(run));
}

/** The pull request on which it was written, or else the one that completes the work. */
function pullFor(run: Run, { on }: Message): number | undefined {
  const open = fixablePulls(run);
  if (open.includes(on)) return on;
  const { follows, config } = run.started;
  const hasFinal = follows && config.merge.into === "line" && !isSingle(run);
  const unitsLeft = run.units.length - run.merged;
  return hasBecomeReady(run) || unitsLeft <= (hasFinal ? 0 : 1) ? open[0] : undefined;
}

/** Whether the words need a model, and the run may call none for now. */
export function isHeld({ phase, started }: Run, words: MessageWords): boolean {
  const isHalted = phase.kind === "stopped" || (phase.kind === "blocked" && !!phase.budget);
  return (isHalted || !!started.wait) && fixedReadingOf(words, false) === null;
}

/** Messages are read one after the other, because a later one may refer to an earlier one. */
export function messageActions(run: Run): TimedAction[] {
  const { messages = [] } = run;
  const list = messages.flatMap((message, nth): TimedAction[] => {
    const cause = replyCauseOf(run, message);
    const isDue = cause !== null && cause !== message.answered;
    return isDue ? [[{ kind: "answerMessage", nth, cause }, 0]] : [];
  });
  const nth = isOver(run) ? -1 : messages.findIndex((one) => !one.reading && !isHeld(run, one));
  return nth < 0 ? list : [...list, [{ kind: "readMessage", nth }, 0]];
}

function replyCauseOf(
  run: Run,
  { reading, route, isAddressed, source }: Message,
): ReplyCause | null {
  if (source === "review") return null;
  if (!reading) return isOver(run) && isAddressed ? "ended" : null;
  const isUndone = route === "waiting" || (route === "solvers" && run.merged === 0);
  return isOver(run) && isUndone ? "ended" : "read";
}
