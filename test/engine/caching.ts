// A model whose server takes 600 of each call's 1,000 input tokens from its cache.
import type { Model } from "../../src/engine/ports.ts";

export const caching = (model: Model): Model => ({
  ...model,
  async sample(...call) {
    const sample = await model.sample(...call);
    if (sample.kind !== "answered") return sample;
    return { ...sample, usage: { ...sample.usage, inputTokens: 1000, cachedInputTokens: 600 } };
  },
});
