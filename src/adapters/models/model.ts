// The Model port over a server's API: one call per sample, never retried here, never rejecting.
import { hash } from "node:crypto";
import { assert } from "../../core/kernel.ts";
import type { Draw, Prompt } from "../../core/prompts/prompt.ts";
import type { AnsweredSample } from "../../core/prompts/tools.ts";
import type { DayLedger } from "../../engine/budget/daily-limits.ts";
import { Headroom } from "../../engine/budget/reasoning-headroom.ts";
import { countImages, imageTokensMax, messagesOf } from "../../engine/budget/tokens.ts";
import { localLimits } from "../../engine/limits/local.ts";
import type { Clock, Model } from "../../engine/ports.ts";
import { anthropicWire } from "./anthropic.ts";
import { reasoningFactorOf, usageMax } from "./call-cost.ts";
import { callModelServer, withinDayBudget, withSlot } from "./call.ts";
import { chatWire } from "./chat-completions.ts";
import { responsesWire } from "./openai-responses.ts";
import type { Api } from "./providers.ts";
import { disguiseSecrets } from "./secret-stand-ins.ts";
import {
  apiOf,
  effortOf,
  exchangeLearned,
  serverOf,
  usesFlex,
  type CallOutcome,
  type ModelServer,
} from "./server-state.ts";
import { flexFactor } from "./service-tiers.ts";
import type { ModelSettings } from "./settings.ts";
import { withExchangedKey } from "./token-exchange.ts";
import type { ServerAccess, Wire } from "./wire.ts";

const wires: Readonly<Record<Api, (access: ServerAccess) => Wire>> = {
  responses: responsesWire,
  anthropic: anthropicWire,
  chat: chatWire,
};

const listingMsMax = 10_000;

interface LimitedModel extends Model {
  /**
   * The same model, whose calls `remote` has other workers make. A call is sent only once it has
   * a slot, which the worker that makes it takes over, so that no job waits for the limit.
   */
  sentTo(remote: Model): Model;
  /** The day on which the server says that this model ends; null if it says none, or nothing. */
  shutdownDate(index: number): Promise<string | null>;
}

/**
 * Every outcome is a Sample: timeouts, resets, limits, refusals, cut, empty, huge and unreadable
 * answers. A request field that a server refuses is left out from the next call on.
 * @param ledger holds the day's money and tokens; null where only the run's own caps count.
 */
export function openModel(
  settings: ModelSettings,
  clock: Clock,
  ledger: DayLedger | null,
  limits = localLimits(clock),
  fetcher?: typeof fetch,
): LimitedModel {
  const servers = settings.models.map((setting) => serverOf(setting, clock, limits));
  const day = { ledger, headroom: new Headroom(), clock };
  const serverFor = (draw: Pick<Draw, "model">): ModelServer => {
    const server = servers[draw.model % servers.length];
    assert(server !== undefined, `no model ${draw.model}`);
    return server;
  };
  const mostOf = (prompt: Prompt, draw: Draw) =>
    usageMax(fitToServer(prompt, serverFor(draw), draw), serverFor(draw));
  return {
    costMax: (prompt, draw) => mostOf(prompt, draw).microUsd,
    usageMax: mostOf,
    thinking(draw) {
      const own = serverFor(draw).thinking.estimate();
      const factor = own.isOptional ? reasoningFactorOf(reasoningOf(serverFor(draw), draw)) : 1;
      return { ...own, reservedTokens: own.reservedTokens * factor };
    },
    prices: (model) => usualPricesOf(serverFor({ model })),
    windowTokens: (draw) => serverFor(draw).setting.windowTokens,
    learned: (draw, other) => exchangeLearned(serverFor(draw), clock.now(), other),
    async sample(given, draw, ended, onWait) {
      const server = serverFor(draw);
      const { prompt, restore } = disguiseSecrets(fitToServer(given, server, draw));
      const asked = { server, prompt, draw, ended, onWait };
      const sample = await withSlot(asked, (slot) =>
        withinDayBudget(asked, slot, day, async () => {
          const outcome = await callModelServer(asked, wireOf(server, fetcher), settings, clock);
          return attachCount(outcome, given, server);
        }),
      );
      if (sample.kind !== "failed") return withSecretsRestored(sample, restore);
      const because = sample.because.replace(
        /\b[A-Z][A-Z_]+\b/g,
        (name) => server.setting.calledAs[name] ?? name,
      );
      return { ...sample, because };
    },
    shutdownDate(model) {
      const server = serverFor({ model });
      const signal = AbortSignal.timeout(listingMsMax);
      return wireOf(server, fetcher)
        .shutdownDate(server.setting.name, signal)
        .catch(() => null);
    },
    sentTo: (remote) => ({
      ...remote,
      sample(prompt, draw, ended, onWait) {
        const server = serverFor(draw);
        const asked = { server, prompt: fitToServer(prompt, server, draw), draw, ended, onWait };
        return withSlot(asked, ({ id }) =>
          remote.sample(prompt, { ...draw, slot: id }, ended, onWait),
        );
      },
    }),
  };
}

/** Not every model has the Flex tier, so its discount counts only after a reply has shown it. */
function usualPricesOf(server: ModelServer) {
  const { cacheRead, cacheWrite, output } = server.setting.tiers[0];
  const share = usesFlex(server) && server.hasServedFlex ? flexFactor : server.surcharge;
  return { cacheRead: cacheRead * share, cacheWrite: cacheWrite * share, output: output * share };
}

function wireOf(server: ModelServer, fetcher: ServerAccess["fetcher"]): Wire {
  const { access, unsupported } = server;
  const baseUrl = unsupported.has("root") ? `${access.baseUrl}/v1` : access.baseUrl;
  const [open, now] = [wires[apiOf(server)], { ...access, baseUrl, fetcher }];
  return access.exchange ? withExchangedKey(open, now, access.exchange) : open(now);
}

function withSecretsRestored(
  sample: AnsweredSample,
  restore: (text: string) => string,
): AnsweredSample {
  const text = restore(sample.text);
  if (sample.kind === "refused" || !sample.calls) return { ...sample, text };
  const calls = sample.calls.map((one) => ({ ...one, arguments: restore(one.arguments) }));
  return { ...sample, text, calls };
}

const reasoningOf = (server: ModelServer, draw: Draw) =>
  ["xhigh", "max"].includes(effortOf(server, draw) ?? "")
    ? ({ reasonsAtLength: true } as const)
    : {};

const fitToServer = (prompt: Prompt, server: ModelServer, draw: Draw): Prompt => ({
  ...dropForeignCount(prompt, server),
  ...reasoningOf(server, draw),
  outputTokensMax: Math.min(prompt.outputTokensMax, server.outputTokensMax),
});

// Carries a server's count of input tokens from one call of a conversation to the next, whose
// reservation starts from it.

/** A count below either bound may be a gateway's placeholder. */
const tokensMin = 1000;
const charsPerTokenMax = 12;

const digestOf = ({ system, user, tools, images = [] }: Prompt, server: ModelServer): string =>
  hash(
    "sha256",
    JSON.stringify([server.setting.name, apiOf(server), system, user, tools, images.length]),
  );

/** Adds the count to an answer, if it is plausible. */
function attachCount(outcome: CallOutcome, prompt: Prompt, server: ModelServer): CallOutcome {
  const { sample, countedInput: tokens = 0 } = outcome;
  if (sample.kind !== "answered") return outcome;
  const chars = messagesOf(prompt).reduce((sum, { content }) => sum + content.length, 0);
  if (tokens < Math.max(tokensMin, chars / charsPerTokenMax)) return outcome;
  const lacksImages = sample.imagesLeftOut ?? sample.turnImagesLeftOut;
  const unseen = lacksImages ? countImages(prompt) * imageTokensMax : 0;
  const counted = { tokens: tokens + unseen, of: digestOf(prompt, server) };
  return { ...outcome, sample: { ...sample, counted } };
}

/** A count says nothing about another model's tokenizer, or about other first messages. */
function dropForeignCount(prompt: Prompt, server: ModelServer): Prompt {
  const { counted, ...uncounted } = prompt;
  return counted && counted.of === digestOf(prompt, server) ? prompt : uncounted;
}
