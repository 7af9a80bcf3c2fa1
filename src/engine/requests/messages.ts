// Reads a message, carries out what it may order, and posts the reply.
import { mayNamePerson } from "../../core/command/addressee.ts";
import { ok, type Result } from "../../core/kernel.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import { commandRefusalOf, routeChoice } from "../../core/report/command-replies.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { evolve } from "../../core/run/evolve.ts";
import { allQuestions } from "../../core/run/question.ts";
import type { Run } from "../../core/run/state.ts";
import type { ActionContext, GitHubContext, Performer } from "../actions/context.ts";
import { replaceMissingModels } from "../actions/election.ts";
import { askWithoutBlocking } from "../actions/reading.ts";
import { liveStatusOf } from "../loop/live-status.ts";
import { OutsideError, passingError } from "../ports.ts";
import { redact } from "../secrets.ts";
import { changesNothing } from "../../core/decisions/model.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import { readOverruling } from "../../core/decisions/run/overrule.ts";
import { keepsPointNumbers, readReply } from "../../core/open-points/run.ts";
import { readPullPage } from "../../features/pull-page/engine.ts";
import { fixablePulls } from "../../core/review-comments/run/rounds.ts";
import { fallbackReadingOf, fixedReadingOf } from "../../core/messages/model/fixed-rules.ts";
import type { Reading } from "../../core/messages/model/message.ts";
import { demandText } from "../../core/messages/prompts.ts";
import { messageReply, resultTexts } from "../../core/messages/report.ts";
import type { Message } from "../../core/messages/run/state.ts";
import { isBeforeSolving } from "../../core/messages/run/transitions.ts";

/** All that interpreted words can order. No approval, merge or budget is among them. */
type Order = EventOf<"chosen" | "rejected" | "stopped" | "retried">;

export const readMessage: Performer<"readMessage"> = async (action, context) => {
  const { nth } = action;
  const message = context.run.messages?.[nth];
  if (!message || replaceMissingModels(context)) return [];
  const fixed = fixedReadingOf(message, context.run.phase.kind === "approval");
  return recordReading(nth, fixed ? ok(fixed) : await askModel(action, message, context), context);
};

/** The orders that a message gives, and the event that records how it was read. */
export function recordReading(
  nth: number,
  read: Result<Reading, string>,
  context: ActionContext,
): readonly (Order | EventOf<"messageRead">)[] {
  // The run has gone on meanwhile.
  let { run } = context.loaded;
  const message = context.run.messages?.[nth];
  if (!message) return [];
  const at = context.now();
  const reading = read.ok
    ? fitToPhase(run, withLatePlanAnswers(run, read.value))
    : fallbackReadingOf(
        message,
        redact(read.error),
        isBeforeSolving(run) && !mayNamePerson(message.text),
      );
  const [orders, results] = [Array<Order>(), Array<string>()];
  for (const wanted of ordersOf(run, { ...message, reading }, at)) {
    const refusal = commandRefusalOf(run, wanted);
    const order = wanted.kind === "chosen" ? routeChoice(run, wanted) : wanted;
    results.push(isConfirmation(run, wanted) ? resultTexts.kept : (refusal ?? resultOf(order)));
    if (refusal !== null) continue;
    orders.push(order);
    run = evolve(run, order);
  }
  return [...orders, { kind: "messageRead", at, nth, reading, results }];
}

function askModel(
  action: ActionOf<"readMessage">,
  message: Message,
  context: ActionContext,
): Promise<Result<Reading, string>> {
  const { run, agents, loaded, runs, now } = context;
  const open = run.active.flatMap((i) => run.units[i] ?? []);
  const pushed = open.find(({ pull }) => isSingle(run) || pull === message.on)?.branch;
  return askWithoutBlocking(
    action,
    context,
    async (place, call) =>
      agents.interpret?.(
        message,
        { ...place, ...(await readPullPage(message.on, context)) },
        call,
        liveStatusOf({ run, steps: loaded.steps }, runs.loaded, now()),
      ),
    pushed,
  );
}

/** Words beside an approval are read after it. Answers to the plan then count as a demand. */
function withLatePlanAnswers(run: Run, reading: Reading): Reading {
  const { choice, ...rest } = reading;
  // Where points keep their numbers, only a pull request can take the answer as a decision's.
  const others = keepsPointNumbers(run) ? fixablePulls(run) : listedDecisions(run);
  const isOtherAsked = others.length + allQuestions(run).length > 0;
  if (!choice || run.phase.kind === "approval" || isOtherAsked) return reading;
  const read = readReply(run, choice);
  if (!read.ok) return reading;
  const answers = read.value.map(({ topic, answer }) => (topic ? `${topic} ${answer}` : answer));
  const says = [...answers, rest.demand?.says ?? ""].join(" ").trim();
  return { ...rest, demand: { of: "code", says } };
}

/** Only a plan that waits for approval is made anew, and to "continue" with it is to approve it. */
function fitToPhase({ phase }: Run, reading: Reading): Reading {
  const { demand, wish } = reading;
  if (phase.kind === "approval")
    return wish === "retry" ? { ...reading, wish: "approve" } : reading;
  return demand?.of === "plan" ? { ...reading, demand: { ...demand, of: "code" } } : reading;
}

function ordersOf(run: Run, message: Message, at: number): readonly Order[] {
  const { by, on, key, reading: { choice, demand, wish } = {} } = message;
  const sent = (name: string) => ({ at, by, key: `${key}:${name}` });
  const where = on !== run.started.issue.number && { pull: on };
  if (message.source === "review") return [];
  const orders: Order[] = [];
  if (choice)
    orders.push({ kind: "chosen", ...sent("choose"), unit: null, text: choice, ...where });
  if (demand?.of === "plan")
    orders.push({ kind: "rejected", ...sent("plan"), because: demandText(message), replans: true });
  if (wish === "stop") orders.push({ kind: "stopped", ...sent(wish) });
  if (wish === "retry") orders.push({ kind: "retried", ...sent(wish) });
  return orders;
}

/** Whether it only agrees with what the patch has decided. */
function isConfirmation(run: Run, order: Order): boolean {
  const read = order.kind === "chosen" ? readOverruling(run, order) : null;
  return read?.ok === false && read.error === changesNothing;
}

function resultOf(order: Order): string {
  if (order.kind === "chosen") return order.understood ?? resultTexts.chosen(order.text);
  return order.kind === "rejected" ? "" : resultTexts[order.kind];
}

export const answerMessage: Performer<"answerMessage", GitHubContext> = async (
  action,
  { run, github, now },
) => {
  const { nth, cause } = action;
  const message = run.messages?.[nth];
  const body = message && messageReply(run, message, cause);
  try {
    if (body) await github.comment(message.on, `<!-- quorum:${cause} ${message.key} -->`, body);
  } catch (error) {
    if (!(error instanceof OutsideError && error.lasting)) throw error;
    // A locked conversation is no reason to block the run, but one stray refusal is not final.
    if (!run.retries.has(keyOf(action))) throw passingError(error.message);
  }
  return [{ kind: "messageAnswered", at: now(), nth, cause }];
};
