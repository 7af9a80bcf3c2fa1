// A model that only answers short prompts gets no other work than code.
import { describe, expect, it } from "vitest";
import { requireCapableModels } from "../../src/cli/model.ts";
import { parseConfig } from "../../src/core/config/parse.ts";

function fit(settings: string): void {
  const config = parseConfig(settings);
  if (!config.ok) throw new Error(config.error.join());
  requireCapableModels({ models: ["large", "small"], small: ["small"] }, config.value);
}

const roles = "roles: { brief: large, tests: large, review: large, code: small }";

describe("requireFit", () => {
  it.each([`shortPrompts: true\n${roles}`, "models: [large]"])("accepts %s", (settings) => {
    expect(() => fit(settings)).not.toThrow();
  });

  it.each([
    "",
    roles,
    "shortPrompts: true\nroles: { code: small }",
    `shortPrompts: true\n${roles.replace("review: large", "review: small")}`,
    `shortPrompts: true\n${roles.replace("review: large", "review: typo")}`,
  ])("refuses %j, and says what to set", (settings) => {
    expect(() => fit(settings)).toThrow(/^small does not follow .* `shortPrompts: true`/u);
  });
});
