// The scripted provider's prompt cache, by the rules that OpenAI and Anthropic have in common.
import { hash } from "node:crypto";
import { assert } from "../../src/core/kernel.ts";
import type { Clock } from "../../src/engine/ports.ts";
import type { Request } from "./protocols.ts";
import { charsPerToken } from "./script.ts";

const entryTokensMin = 1024;
/** The end of a request takes the fourth. */
const marksMax = 3;

function prefixesOf({ blocks, cacheKey }: Request) {
  let [key, tokens] = [cacheKey, 0];
  return blocks.map(({ text, isMarked }) => ({
    key: (key = hash("sha1", key + text)),
    tokens: (tokens += Math.ceil(text.length / charsPerToken)),
    isMarked,
  }));
}

/** An entry is written only at a mark and at the end of a request. Each read renews it. */
export function openCache(lifeMs: number, clock: Clock) {
  const keptUntil = new Map<string, number>();
  return {
    lookUp(request: Request) {
      const prefixes = prefixesOf(request);
      const marked = prefixes.filter(({ isMarked }) => isMarked);
      assert(marked.length <= marksMax, "a request has no more cache marks than providers allow");
      const found = prefixes.findLast(({ key }) => (keptUntil.get(key) ?? 0) > clock.now());
      const entries = [...marked, found, prefixes.at(-1)];
      return {
        input: prefixes.at(-1)?.tokens ?? 0,
        cached: found?.tokens ?? 0,
        /** Called once the prompt has been read. */
        keep(): void {
          for (const one of entries)
            if (one && one.tokens >= entryTokensMin) keptUntil.set(one.key, clock.now() + lifeMs);
        },
      };
    },
  };
}
