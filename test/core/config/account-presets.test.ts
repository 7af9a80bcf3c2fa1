// The account's settings as a fallback, and presets that files extend.
import { expect, it } from "vitest";
import { resolveSettings } from "../../../src/core/config/account-presets.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";

type Files = Readonly<Record<string, string>>;
const treeOf = (files: Files) =>
  new Map(
    Object.entries(files).map(
      ([path, text]) =>
        [`.github/${path}`, { mode: "100644", content: Buffer.from(text) }] as const,
    ),
  );
const resolved = (own: Files, shared: Files) =>
  resolveSettings(treeOf(own), async () => treeOf(shared));

it("uses the defaults where nobody has a file", async () => {
  expect(await resolved({}, {})).toEqual({
    ok: true,
    value: { config: defaultConfig, sources: [] },
  });
});

it("takes nothing from the account where the repository has a file of its own", async () => {
  const read = await resolved({ "quorum.yml": "" }, { "quorum.yml": "test: theirs" });
  expect(read).toMatchObject({ value: { config: { test: null } } });
});

it.each(["extends", "_extends"])("%s merges mappings by key and replaces lists", async (key) => {
  const read = await resolved(
    { "quorum.yml": `${key}: strict\nvote: {unanimous: 7}\nmodels: [a]\nbudget: {unitUsd: null}` },
    {
      "quorum/strict.yaml": "extends: .github\nvote: {lead: '9'}\nmodels: [b, c]",
      "quorum.yml": "budget: {runUsd: 1, unitUsd: 1}",
    },
  );
  expect(read).toMatchObject({
    value: {
      config: {
        vote: { unanimous: 7, lead: 9, votesMax: 13 },
        models: ["a"],
        budget: { runUsd: 1, unitUsd: null },
      },
      sources: [
        ".github/quorum.yml",
        ".github:.github/quorum/strict.yaml",
        ".github:.github/quorum.yml",
      ],
    },
  });
  expect(read).not.toHaveProperty("value.config.extends");
});

it.each([
  ["a missing preset", {}, ".github/quorum.yml", "has no .github/quorum/a.yml"],
  ["a circle", { "quorum/a.yml": "extends: a" }, ".github:.github/quorum/a.yml", "extends itself"],
  ["a typo", { "quorum/a.yml": "tset: x" }, ".github:.github/quorum/a.yml", 'mean "test"'],
  [
    "a contradiction",
    { "quorum/a.yml": "vote: {unanimous: 3, lead: 1}" },
    ".github/quorum.yml",
    "vote.lead",
  ],
])("names the file with %s", async (_what, shared, path, words) => {
  expect(await resolved({ "quorum.yml": "extends: a" }, shared)).toEqual({
    ok: false,
    error: { path, mistakes: [expect.stringContaining(words)] },
  });
});

it("keeps `extends` where nothing can be read, so that a local run can say so", async () => {
  const read = await resolveSettings(treeOf({ "quorum.yml": "_extends: a" }), undefined);
  expect(read).toMatchObject({ value: { config: { extends: "a" } } });
});
