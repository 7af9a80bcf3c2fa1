// One call of a model: wait for a slot and the day's budget, send the request, wait while the
// answer arrives, and read what came.
import { APIError } from "openai";
import { assert, type Instant } from "../../core/kernel.ts";
import type { Draw, Prompt, Sample, Usage } from "../../core/prompts/prompt.ts";
import type { AnsweredSample } from "../../core/prompts/tools.ts";
import type { WaitListener } from "../../core/prompts/call-waits.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import type { DayLedger, Reservation } from "../../engine/budget/daily-limits.ts";
import { addSums, type Headroom } from "../../engine/budget/reasoning-headroom.ts";
import { sumOf } from "../../engine/budget/tokens.ts";
import { refillAllowances, type Slot } from "../../engine/limits/rates-and-pauses.ts";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import { wait } from "../../engine/wait.ts";
import { recoverFromFailure } from "./adapt-after-failure.ts";
import { readAllowances } from "./announced-limits.ts";
import {
  allowancesNeeded,
  guessTokensIn,
  inputGuess,
  recordUsage,
  thinkingTokensOf,
  tokensGuess,
  usageGuess,
  usageMax,
  usageOf,
  usageUnread,
} from "./call-cost.ts";
import {
  callFailure,
  errorIn,
  failureIn,
  failureOf,
  type CallRetry,
  type ModelFailure,
} from "./failure-causes.ts";
import {
  addToBill,
  billInHeaders,
  followBill,
  noBill,
  withStatedCost,
  type Bill,
} from "./reported-cost.ts";
import {
  apiOf,
  blockedSampleOf,
  leaveFieldOut,
  requestOf,
  sampleOf,
  usesFlex,
  type CallOutcome,
  type ModelServer,
} from "./server-state.ts";
import { flexRefusalOf, type FlexRefusal } from "./service-tiers.ts";
import type { ModelSettings } from "./settings.ts";
import {
  isStream,
  readAnswer,
  readEvents,
  type TokenCounts,
  type Wire,
  type WireReply,
  type WireRequest,
} from "./wire.ts";

type Patience = Pick<ModelSettings, "deadlineMs" | "silenceMs">;

/** What a response with a successful status held. */
interface Received {
  /** Null for a stream that broke off. */
  readonly body: unknown;
  readonly headers: Headers;
  readonly isStreamed: boolean;
  /** The server marked the end of its stream, so the connection did not break. */
  readonly isDone: boolean;
  /** The stream showed that the model had read the prompt. */
  readonly hasBegun: boolean;
}

/**
 * Makes one call. If the cheaper Flex tier refuses it, for whatever reason, it goes to the standard
 * tier. It is reserved at the standard price either way.
 */
export async function callModelServer(
  asked: PendingCall,
  wire: Wire,
  patience: Patience,
  clock: Clock,
): Promise<CallOutcome> {
  const { server, prompt, draw, ended, onWait } = asked;
  const request = requestOf(server, prompt, draw);
  const truncated = server.truncation.predict(prompt);
  if (truncated) return recoverFromFailure(truncated, server, request, clock.now());
  const isCached = apiOf(server) !== "chat";
  const releaseOthers = isCached ? await server.awaitCache(request, ended, onWait) : () => {};
  const sending = { ...asked, wire, patience, clock, releaseOthers };
  const pauseFlex = (ms: number) => void (server.flexAgainAt = clock.now() + ms);
  try {
    const triesFlex = usesFlex(server) && !draw.isAwaited && clock.now() >= server.flexAgainAt;
    const cheap = triesFlex ? await sendToFlex(request, sending) : null;
    if (cheap?.sample.kind === "failed" && !ended?.aborted) pauseFlex(flexWaits.afterFailureMs);
    if (cheap) return cheap;
    const outcome = await sendRequest(request, sending);
    assert(typeof outcome !== "string", "only a request to the Flex tier can be left unsettled");
    if (triesFlex && outcome.sample.kind !== "failed") pauseFlex(flexWaits.afterRefusalMs);
    return outcome;
  } finally {
    releaseOthers();
  }
}

/** How long the Flex tier is waited for, and how long it is avoided after that. */
const flexWaits = {
  beginMs: 900_000,
  whileBusyMs: [2000, 4000, 8000],
  afterRefusalMs: 300_000,
  afterFailureMs: 1_800_000,
} as const;

interface Sending extends PendingCall {
  readonly wire: Wire;
  readonly patience: Patience;
  readonly clock: Clock;
  readonly releaseOthers: () => void;
}

/** A busy tier is asked again, because a change of tier also loses the cached conversation. */
async function sendToFlex(request: WireRequest, sending: Sending): Promise<CallOutcome | null> {
  for (const waitMs of [...flexWaits.whileBusyMs, null]) {
    const sent = await sendRequest({ ...request, isFlex: true }, sending);
    if (typeof sent !== "string") return sent;
    if (sent === "lacking") leaveFieldOut(sending.server, "flex");
    if (waitMs === null || sent !== "busy") break;
    await wait(sending.clock, waitMs, sending.ended);
  }
  return null;
}

/**
 * Answers are streamed, because proxies and gateways close silent connections.
 * @returns why the Flex tier has refused it, which costs nothing.
 */
async function sendRequest(
  request: WireRequest,
  sending: Sending,
): Promise<CallOutcome | FlexRefusal> {
  const { server, wire, patience, clock, ended } = sending;
  if (ended?.aborted)
    return recoverFromFailure(callFailure(stoppedText), server, request, clock.now());
  const mayStall = request.isFlex === true && !request.without.has("stream");
  const seen: Seen = { counts: null, bill: noBill, hasBegun: false, lacksOutput: false };
  const watch = watchCall(patience, clock, ended, () => mayStall && !seen.hasBegun);
  const sentAt = clock.now();
  try {
    const response = await wire.send(request, watch.signal);
    const { headers } = response;
    const isStreamed = isStream(response);
    followAnnouncedLimits(server, headers, isStreamed ? 0 : clock.now() - sentAt);
    seen.bill = billInHeaders(headers);
    seen.lacksOutput = isStreamed && wire.beginsOutput !== undefined;
    const onEvent = (event: unknown): void => {
      watch.heard();
      seen.bill = addToBill(seen.bill, event);
      seen.counts ??= wire.countEarly?.(event) ?? null;
      seen.hasBegun ||= wire.showsPromptRead(event);
      seen.lacksOutput &&= !wire.beginsOutput?.(event);
      if (seen.hasBegun) sending.releaseOthers();
    };
    const events = isStreamed ? await readEvents(response, onEvent) : [];
    const body = isStreamed ? wire.assemble(events) : await readAnswer(response);
    seen.bill = addToBill(seen.bill, body);
    followBill(server, seen.bill, clock.now());
    const { hasBegun } = seen;
    const refusal = request.isFlex && !hasBegun && errorIn(body);
    const counts = wire.count(body);
    if (refusal && !counts?.input) return flexRefusalOf(undefined, refusal);
    seen.counts = counts ?? seen.counts;
    seen.lacksOutput &&= !counts?.output;
    const received = { body, headers, isStreamed, isDone: events.at(-1) === "[DONE]", hasBegun };
    const outcome = outcomeOf(received, wire, server, request, clock.now());
    return withBill(withBrokenCharge(outcome, seen, sending), seen.bill, server);
  } catch (error) {
    followBill(server, seen.bill, clock.now());
    if (error instanceof APIError && error.headers) followAnnouncedLimits(server, error.headers, 0);
    if (request.isFlex && error instanceof APIError && error.status !== undefined)
      return flexRefusalOf(error.status, error.error);
    const failure = watch.signal.aborted
      ? callFailure(String(watch.signal.reason), { billed: "unknown" })
      : failureOf(error, clock.now());
    const outcome = recoverFromFailure(failure, server, request, clock.now());
    return withBrokenCharge(outcome, seen, sending);
  } finally {
    watch.close();
  }
}

/** What a stream has shown so far. */
interface Seen {
  counts: TokenCounts | null;
  bill: Bill;
  hasBegun: boolean;
  /** It would have announced any output, also reasoning that is not shown. */
  lacksOutput: boolean;
}

/**
 * A stream that broke is charged the input that it has counted, and no output if it had none. A
 * count far below what was sent may be a gateway's placeholder.
 */
function withBrokenCharge(outcome: CallOutcome, seen: Seen, { prompt, server }: PendingCall) {
  const { sample } = outcome;
  if (sample.kind !== "failed" || !sample.usage || sample.completed) return outcome;
  const inputMin = prompt.counted?.tokens ?? guessTokensIn(prompt) / 3;
  const counts = seen.counts && seen.counts.input >= inputMin ? seen.counts : null;
  const input = counts ?? inputGuess(prompt, server);
  const output = seen.lacksOutput ? 0 : sample.usage.outputTokens;
  const { cachedInputTokens: _reported, ...usage } = usageOf(input, output, server.setting);
  const isLower = sumOf(usage).tokens < outcome.tokens || usage.microUsd < outcome.microUsd;
  return counts || isLower ? { sample: { ...sample, usage }, ...sumOf(usage) } : outcome;
}

function withBill(outcome: CallOutcome, bill: Bill, { setting }: ModelServer): CallOutcome {
  const sample = withStatedCost(outcome.sample, bill, setting);
  return { ...outcome, sample, ...(sample.usage && sumOf(sample.usage)) };
}

/** A server counts when a request arrives, which is long before the headers of a plain answer. */
function followAnnouncedLimits({ limit }: ModelServer, headers: Headers, ageMs: number): void {
  const allowances = readAllowances(headers);
  if (allowances.length > 0) limit.announce(refillAllowances(allowances, ageMs));
}

/** Aborts, with the reason, a call that is silent or takes too long, or that nobody waits for. */
function watchCall(
  { deadlineMs, silenceMs }: Patience,
  clock: Clock,
  ended: AbortSignal | undefined,
  isQueued: () => boolean,
) {
  const controller = new AbortController();
  const startedAt = clock.now();
  let heardAt = startedAt;
  const check = (): void => {
    const [since, limitMs] = isQueued() ? [startedAt, flexWaits.beginMs] : [heardAt, silenceMs];
    const due = Math.min(startedAt + deadlineMs, since + limitMs);
    const waitedMs = due === startedAt + deadlineMs ? deadlineMs : limitMs;
    if (clock.now() < due) cancel = clock.at(Math.min(due, clock.now() + silenceMs), check);
    else if (isQueued())
      controller.abort("the Flex tier has stalled, so the standard tier is next");
    else controller.abort(`no answer within ${waitedMs / 1000} s (QUORUM_MODEL_TIMEOUT_SECONDS)`);
  };
  let cancel = clock.at(startedAt + silenceMs, check);
  const stop = (): void => controller.abort(stoppedText);
  ended?.addEventListener("abort", stop);
  return {
    signal: controller.signal,
    heard: (): void => void (heardAt = clock.now()),
    close(): void {
      cancel();
      ended?.removeEventListener("abort", stop);
    },
  };
}

function outcomeOf(
  received: Received,
  wire: Wire,
  server: ModelServer,
  request: WireRequest,
  now: Instant,
): CallOutcome {
  const { body, headers, isStreamed, hasBegun } = received;
  const { prompt } = request;
  const failure = failureIn(body, headers, now);
  const counts = wire.count(body);
  const counted = recordUsage(counts, prompt, server);
  const reply = wire.read(body);
  if (reply && !failure) {
    // A call without counts is charged its maximum, so later calls ask for plain answers.
    const mayNeverCount = !server.hasAnswered || request.without.has("stream_options");
    if (isStreamed && counted === null && mayNeverCount) leaveFieldOut(server, "stream");
    server.hasAnswered = true;
    const written = reply.thought + reply.text + reply.calls.map((one) => one.arguments).join("");
    const usage = counted ?? usageGuess(prompt, written, server);
    const truncated = server.truncation.check(prompt, counts?.input ?? 0);
    if (!truncated) {
      const sample = sampleOfReply(reply, request, usage, counts?.reasoning ?? 0);
      return { sample, ...sumOf(usage), ...(counts && { countedInput: counts.input }) };
    }
    const because = `${server.setting.name}: ${truncated.because}`;
    return { sample: { ...sampleOf(truncated), because, usage, completed: true }, ...sumOf(usage) };
  }
  const cause = failure ?? explainUnread(received, server, request);
  const outcome = recoverFromFailure(cause, server, request, now);
  // A model that had begun may be billed, whatever ended its answer. The counts of a broken answer
  // may be incomplete, so they can only raise the charge.
  const isOpen = hasBegun && (counted === null || outcome.sample.kind === "failed");
  const most = isOpen ? usageUnread(prompt, server) : null;
  const [usage] = [outcome.sample.usage ?? null, most, counted]
    .filter((one) => one !== null)
    .toSorted((a, b) => b.outputTokens - a.outputTokens);
  return usage ? { sample: { ...outcome.sample, usage }, ...sumOf(usage) } : outcome;
}

/** Why a successful response held no reply. Until one has, the request's form is suspected. */
function explainUnread(
  received: Received,
  server: ModelServer,
  { without }: WireRequest,
): ModelFailure {
  const { body, isStreamed, isDone } = received;
  const isMislabelled = typeof body === "string" && /^data: ?\{/m.test(body);
  if (!server.hasAnswered && !without.has("stream") && (isDone || isMislabelled)) {
    leaveFieldOut(server, "stream");
    const because = "its stream could not be read; later requests ask for plain answers";
    return callFailure(because, { billed: "unknown", retryAfterMs: 0 });
  }
  if (isStreamed && body === null) return brokenOff;
  // A gateway serves its own web page at every path that it does not know.
  const isPage = typeof body === "string" && body.trimStart().startsWith("<");
  const mayBeElsewhere = isPage && !server.hasAnswered && server.access.mayLackVersion;
  return mayBeElsewhere ? { kind: "not found", because: "it sent a web page" } : noReply;
}

const brokenOff = callFailure("the model server's answer broke off", { billed: "unknown" });

const noReply = callFailure(
  "the model server sent a response that is no model's reply; check OPENAI_BASE_URL",
  { billed: "unknown" },
);

/**
 * Turns a reply of any API into a sample. An unknown ending counts as cut off, because a part must
 * never be taken for the whole.
 * @param reasoningTokens as the server counted them; 0 where it did not.
 */
function sampleOfReply(
  reply: WireReply,
  { api, prompt, model, images, history, outputTokensMax: limit }: WireRequest,
  usage: Usage,
  reasoningTokens: number,
): AnsweredSample {
  const { text, thought, ending, native } = reply;
  if (reply.refusal !== null) return { kind: "refused", text: reply.refusal, usage };
  // Many servers hide thinking. At a generous 2 characters a token, the answer is under half.
  const isShort = text.length < limit && (text === "" || usage.outputTokens >= 0.9 * limit);
  const thinks = isShort || thought.length > text.length || reasoningTokens > limit / 2;
  // A call that was cut off is incomplete, and one that nobody offered cannot be answered.
  const calls = ending === "stop" && prompt.tools?.length ? reply.calls : [];
  const hasCalls = calls.length > 0;
  // Where tools are offered, DeepSeek also wants the reasoning of a reply without calls back.
  const isWanted = hasCalls || (api === "chat" && Boolean(prompt.tools?.length));
  const json = isWanted && native !== undefined ? JSON.stringify(native) : null;
  const imagesLeftOut = (prompt.images?.length ?? 0) > images.length;
  return {
    kind: "answered",
    text,
    finish: ending === "stop" || ending === "filter" ? ending : "length",
    usage,
    ...(ending === "limit" && thinks && { thinkingCutAt: prompt.outputTokensMax }),
    ...(hasCalls && { calls }),
    ...(json !== null && { native: { model, json, after: history.digest } }),
    ...(imagesLeftOut && { imagesLeftOut }),
    ...(history.lacksImages && { turnImagesLeftOut: true }),
  };
}

// What a call needs before it is sent: a slot of its model's limit, then the day's budget.

interface PendingCall {
  readonly server: ModelServer;
  readonly prompt: Prompt;
  readonly draw: Draw;
  readonly ended: AbortSignal | undefined;
  readonly onWait: WaitListener | undefined;
}

interface DayBudget {
  readonly ledger: DayLedger | null;
  readonly headroom: Headroom;
  readonly clock: Clock;
}

const stoppedText = "Quorum was stopped before an answer came";

/** Waits for a slot and holds it during `work`. Its tokens return unless `work` leaves it first. */
export async function withSlot(
  { server, prompt, draw: { repository, slot }, ended: signal, onWait }: PendingCall,
  work: (slot: Slot) => Promise<Sample>,
): Promise<Sample> {
  const tokens = tokensGuess(prompt) + thinkingTokensOf(prompt, server);
  const needs = allowancesNeeded(prompt);
  const entry = await server.limit.enter({ repository, tokens, needs, slot, signal, onWait });
  onWait?.(null);
  if (entry.kind !== "slot") {
    const because = entry.kind === "ended" && !signal?.aborted ? entry.because : stoppedText;
    return sampleOf(callFailure(because));
  }
  try {
    return await work(entry);
  } finally {
    entry.leave(0);
  }
}

/**
 * Makes the call and settles whatever happens. Only a call with a slot reserves, so that the
 * waiting calls of one repository cannot take the day's budget from the others.
 */
export async function withinDayBudget(
  { server, prompt, ended, onWait }: PendingCall,
  slot: Slot,
  { ledger, headroom, clock }: DayBudget,
  call: () => Promise<CallOutcome>,
): Promise<Sample> {
  const need = () => addSums(sumOf(usageMax(prompt, server)), server.thinking.estimate().headroom);
  while (!headroom.allows(need(), leftOn(ledger))) {
    if (ended?.aborted) return sampleOf(callFailure(stoppedText));
    onWait?.("dayBudget");
    await headroom.released(ended);
  }
  onWait?.(null);
  const most = sumOf(usageMax(prompt, server));
  const release = headroom.hold(server.thinking.estimate().headroom);
  const reserved = ledger && (await reserveOn(ledger, most));
  if (reserved?.kind === "failed") {
    release();
    return sampleOf(reserved);
  }
  let taken: SpendSum = { microUsd: 0, tokens: 0 };
  try {
    if (ended?.aborted) return sampleOf(callFailure(stoppedText));
    const blocked = blockedSampleOf(server, clock.now());
    if (blocked) return blocked;
    // A call that throws is charged the most that it can cost.
    taken = most;
    const { sample, microUsd, tokens } = await call();
    taken = { microUsd, tokens };
    return sample;
  } finally {
    reserved?.settle(taken);
    release();
    slot.leave(taken.tokens);
  }
}

/** Nothing is left while the ledger cannot be read. */
function leftOn(ledger: DayLedger | null): SpendSum {
  try {
    return ledger?.left() ?? { microUsd: Infinity, tokens: Infinity };
  } catch (error) {
    if (error instanceof OutsideError) return { microUsd: 0, tokens: 0 };
    throw error;
  }
}

async function reserveOn(ledger: DayLedger, most: SpendSum): Promise<Reservation | CallRetry> {
  try {
    const result = await ledger.reserve(most);
    if (result.kind === "reserved") return result;
    const name = result.measure === "tokens" ? "QUORUM_DAY_TOKENS" : "QUORUM_DAY_USD";
    const because = `today's budget for models is used up (${name}); it resets at 00:00 UTC`;
    return callFailure(because, { retryAfterMs: result.retryAfterMs });
  } catch (error) {
    if (error instanceof OutsideError) return callFailure(error.message);
    throw error;
  }
}
