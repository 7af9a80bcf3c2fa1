// The Model port over the openai package: one call per sample, never retried here, never rejecting.
import OpenAI from "openai";
import type { Draw, Prompt, Sample } from "../core/agent/prompt.ts";
import { assert, type Instant } from "../core/kernel.ts";
import type { Sum } from "../core/run/budget/spend.ts";
import { Headroom, plus } from "../engine/budget/headroom.ts";
import type { DayLedger, Reservation } from "../engine/budget/ledger.ts";
import { OutsideError, type Clock, type Model } from "../engine/ports.ts";
import { sumOf } from "../engine/budget/tokens.ts";
import { readCompletion } from "./answer.ts";
import { recordUsage, tokensGuess, usageGuess, usageMax } from "./cost.ts";
import { disguise } from "./disguise.ts";
import { failureIn, failureOf, callFailure, type Field, type Retry } from "./failure.ts";
import { cappedFetch } from "./fetch.ts";
import { learned } from "./learned.ts";
import { blockOf, failed, requestOf, sampleOf, serverOf } from "./server.ts";
import type { Outcome, Server } from "./server.ts";
import type { OpenaiSettings } from "./settings.ts";

const answerBytesMax = 1_048_576;
/** The client's own limit is only a fallback for ours. */
const clientTimeoutMs = 86_400_000;

interface Asked {
  readonly server: Server;
  readonly prompt: Prompt;
  readonly draw: Draw;
  readonly ended: AbortSignal | undefined;
}
type Call = (asked: Asked) => Promise<Outcome>;

/**
 * Every outcome is a Sample: timeouts, resets, limits, refusals, cut, empty, huge and unreadable
 * answers. A request field that a server refuses is left out from the next call on.
 * @param ledger holds the day's money and tokens; null where only the run's own caps count.
 */
export function openModel(settings: OpenaiSettings, clock: Clock, ledger: DayLedger | null): Model {
  const { apiKey, baseUrl, deadlineMs } = settings;
  const client = clientOf(settings);
  const servers = settings.models.map((setting) => serverOf(setting, apiKey, clock));
  const day = { ledger, headroom: new Headroom() };
  const serverFor = (draw: Draw): Server => {
    const server = servers[draw.model % servers.length];
    assert(server !== undefined, `no model ${draw.model}`);
    return server;
  };
  const call: Call = async ({ server, prompt, draw, ended }) => {
    const without = server.unsupported;
    const truncated = server.truncation.predict(prompt);
    if (truncated) return failed(truncated, server, prompt, without, clock.now());
    const given = new AbortController();
    const giveUp = (): void => given.abort();
    const cancel = clock.at(clock.now() + deadlineMs, giveUp);
    ended?.addEventListener("abort", giveUp);
    try {
      const body = requestOf(prompt, draw, server.setting.name, without, baseUrl);
      const { signal } = given;
      const asked = client.chat.completions.create(body, { signal });
      const { data, response } = await asked.withResponse();
      return outcomeOf(data, response.headers, server, prompt, without, clock.now());
    } catch (error) {
      const late = `no answer within ${deadlineMs / 1000} s (QUORUM_MODEL_TIMEOUT_SECONDS)`;
      const failure = given.signal.aborted
        ? callFailure(ended?.aborted ? stopped : late, { billed: "unknown" })
        : failureOf(error, clock.now());
      return failed(failure, server, prompt, without, clock.now());
    } finally {
      cancel();
      ended?.removeEventListener("abort", giveUp);
    }
  };
  return {
    costMax: (prompt, draw) => usageMax(capped(prompt, serverFor(draw)), serverFor(draw)).microUsd,
    thinking: (draw) => serverFor(draw).thinking.estimate(),
    learned: (draw, other) => learned(serverFor(draw), other),
    async sample(given, draw, ended) {
      const server = serverFor(draw);
      const { prompt, restore } = disguise(capped(given, server));
      const sample = await drawOne({ server, prompt, draw, ended }, clock, day, call);
      return sample.kind === "faltered" ? sample : { ...sample, text: restore(sample.text) };
    },
  };
}

const capped = (prompt: Prompt, server: Server): Prompt => ({
  ...prompt,
  outputTokensMax: Math.min(prompt.outputTokensMax, server.outputTokensMax),
});

/** Reads a response with a successful status. */
function outcomeOf(
  data: unknown,
  headers: Headers,
  server: Server,
  prompt: Prompt,
  without: ReadonlySet<Field>,
  now: Instant,
): Outcome {
  const failure = failureIn(data, headers, now);
  const usage = recordUsage(data, prompt, server);
  const usageFor = (text: string) => usage ?? usageGuess(prompt, text, server);
  const sample = readCompletion(data, prompt.outputTokensMax, usageFor);
  if (sample && !failure) {
    const truncated = server.truncation.check(prompt, data);
    if (!truncated) return { sample, ...sumOf(sample.usage) };
    const because = `${server.setting.name}: ${truncated.because}`;
    const paid = { usage: sample.usage, completed: true } as const;
    return { sample: { ...sampleOf(truncated), because, ...paid }, ...sumOf(sample.usage) };
  }
  const outcome = failed(failure ?? noCompletion, server, prompt, without, now);
  // The counts of a broken answer may be incomplete, so they can only raise the charge.
  if (!usage || usage.outputTokens <= (outcome.sample.usage?.outputTokens ?? 0)) return outcome;
  return { sample: { ...outcome.sample, usage }, ...sumOf(usage) };
}

const clientOf = ({ apiKey, baseUrl }: OpenaiSettings): OpenAI =>
  new OpenAI({
    apiKey,
    baseURL: baseUrl,
    maxRetries: 0,
    timeout: clientTimeoutMs,
    logLevel: "off",
    organization: null,
    project: null,
    fetch: cappedFetch(answerBytesMax),
  });

const stopped = "Quorum was stopped before an answer came";

const noCompletion = callFailure(
  "the model server sent a response that is not a chat completion; check OPENAI_BASE_URL",
  { billed: "unknown" },
);

/** The day's ledger first, then a place in the queue, then the call; settled whatever happens. */
async function drawOne(
  asked: Asked,
  clock: Clock,
  { ledger, headroom }: { readonly ledger: DayLedger | null; readonly headroom: Headroom },
  call: Call,
): Promise<Sample> {
  const { server, prompt, ended } = asked;
  const need = () => plus(sumOf(usageMax(prompt, server)), server.thinking.estimate().headroom);
  while (!headroom.allows(need(), leftOn(ledger))) {
    if (ended?.aborted) return sampleOf(callFailure(stopped));
    await headroom.released(ended);
  }
  const thinking = server.thinking.estimate();
  const most = sumOf(usageMax(prompt, server));
  const release = headroom.hold(thinking.headroom);
  const reserved = ledger && (await reserveOn(ledger, most));
  if (reserved?.kind === "faltered") {
    release();
    return sampleOf(reserved);
  }
  const leave = await server.lane.enter(tokensGuess(prompt) + thinking.reservedTokens, ended);
  let taken = most;
  try {
    const none = ended?.aborted ? sampleOf(callFailure(stopped)) : blockOf(server, clock.now());
    if (none) taken = { microUsd: 0, tokens: 0 };
    if (none) return none;
    const { sample, microUsd, tokens } = await call(asked);
    taken = { microUsd, tokens };
    return sample;
  } finally {
    leave(taken.tokens);
    release();
    reserved?.settle(taken);
  }
}

/** Nothing is left while the ledger cannot be read. */
function leftOn(ledger: DayLedger | null): Sum {
  try {
    return ledger?.left() ?? { microUsd: Infinity, tokens: Infinity };
  } catch (error) {
    if (error instanceof OutsideError) return { microUsd: 0, tokens: 0 };
    throw error;
  }
}

async function reserveOn(ledger: DayLedger, most: Sum): Promise<Reservation | Retry> {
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
