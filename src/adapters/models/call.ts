// One call of a model: send the request, wait while the answer arrives, and read what came.
import type { Instant } from "../../core/kernel.ts";
import { sumOf } from "../../engine/budget/tokens.ts";
import type { Clock } from "../../engine/ports.ts";
import { stopped, type Asked } from "./admission.ts";
import { sampleOfReply } from "./answer.ts";
import { recordUsage, usageGuess, usageMax } from "./cost.ts";
import { callFailure, failureIn, failureOf, type Failure } from "./failure.ts";
import { isStream, readAnswer, readEvents } from "./fetch.ts";
import { failed } from "./recovery.ts";
import { apiOf, leaveOut, requestOf, sampleOf } from "./server.ts";
import type { Outcome, Server } from "./server.ts";
import type { ModelSettings } from "./settings.ts";
import type { Request, Wire } from "./wire.ts";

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

/** Answers are streamed, because proxies and gateways close a connection that stays silent. */
export async function call(
  asked: Asked,
  wire: Wire,
  patience: Patience,
  clock: Clock,
): Promise<Outcome> {
  const { server, prompt, draw, ended } = asked;
  const request = requestOf(server, prompt, draw);
  const truncated = server.truncation.predict(prompt);
  if (truncated) return failed(truncated, server, request, clock.now());
  const isCached = apiOf(server) !== "chat";
  const releaseOthers = isCached ? await server.warming.enter(request, ended) : () => {};
  const watch = watchCall(patience, clock, ended);
  try {
    if (ended?.aborted) return failed(callFailure(stopped), server, request, clock.now());
    const response = await wire.send(request, watch.signal);
    const isStreamed = isStream(response);
    let hasBegun = false;
    const onEvent = (event: unknown): void => {
      watch.heard();
      hasBegun ||= wire.showsPromptRead(event);
      if (hasBegun) releaseOthers();
    };
    const events = isStreamed ? await readEvents(response, onEvent) : [];
    const body = isStreamed ? wire.assemble(events) : await readAnswer(response);
    const isDone = events.at(-1) === "[DONE]";
    const received = { body, headers: response.headers, isStreamed, isDone, hasBegun };
    return outcomeOf(received, wire, server, request, clock.now());
  } catch (error) {
    const failure = watch.signal.aborted
      ? callFailure(String(watch.signal.reason), { billed: "unknown" })
      : failureOf(error, clock.now());
    return failed(failure, server, request, clock.now());
  } finally {
    watch.close();
    releaseOthers();
  }
}

/** Aborts, with the reason, a call that is silent or takes too long, or that nobody waits for. */
function watchCall({ deadlineMs, silenceMs }: Patience, clock: Clock, ended?: AbortSignal) {
  const controller = new AbortController();
  const startedAt = clock.now();
  let heardAt = startedAt;
  const check = (): void => {
    const due = Math.min(startedAt + deadlineMs, heardAt + silenceMs);
    const waitedMs = due === startedAt + deadlineMs ? deadlineMs : silenceMs;
    if (clock.now() < due) cancel = clock.at(due, check);
    else controller.abort(`no answer within ${waitedMs / 1000} s (QUORUM_MODEL_TIMEOUT_SECONDS)`);
  };
  let cancel = clock.at(startedAt + silenceMs, check);
  const stop = (): void => controller.abort(stopped);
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
  server: Server,
  request: Request,
  now: Instant,
): Outcome {
  const { body, headers, isStreamed, hasBegun } = received;
  const { prompt } = request;
  const failure = failureIn(body, headers, now);
  const counts = wire.count(body);
  const counted = recordUsage(counts, prompt, server);
  const reply = wire.read(body);
  if (reply && !failure) {
    // Without counts every call would be charged its most, so a plain answer is worth more.
    const mayNeverCount = !server.hasAnswered || request.without.has("stream_options");
    if (isStreamed && counted === null && mayNeverCount) leaveOut(server, "stream");
    server.hasAnswered = true;
    const written = reply.thought + reply.text + reply.calls.map((one) => one.arguments).join("");
    const usage = counted ?? usageGuess(prompt, written, server);
    const truncated = server.truncation.check(prompt, counts?.input ?? 0);
    if (!truncated) {
      const sample = sampleOfReply(reply, request, usage, counts?.reasoning ?? 0);
      return { sample, ...sumOf(usage) };
    }
    const because = `${server.setting.name}: ${truncated.because}`;
    return { sample: { ...sampleOf(truncated), because, usage, completed: true }, ...sumOf(usage) };
  }
  const outcome = failed(failure ?? explainUnread(received, server, request), server, request, now);
  // A model that had begun may be billed, whatever ended its answer. The counts of a broken answer
  // may be incomplete, so they can only raise the charge.
  const isOpen = hasBegun && (counted === null || outcome.sample.kind === "faltered");
  const most = isOpen ? usageMax(prompt, server) : null;
  const [usage] = [outcome.sample.usage ?? null, most, counted]
    .filter((one) => one !== null)
    .toSorted((a, b) => b.outputTokens - a.outputTokens);
  return usage ? { sample: { ...outcome.sample, usage }, ...sumOf(usage) } : outcome;
}

/** Why a successful response held no reply. Until one has, the request's form is suspected. */
function explainUnread(received: Received, server: Server, { without }: Request): Failure {
  const { body, isStreamed, isDone } = received;
  const isMislabelled = typeof body === "string" && /^data: ?\{/m.test(body);
  if (!server.hasAnswered && !without.has("stream") && (isDone || isMislabelled)) {
    leaveOut(server, "stream");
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
