// Files that are meant as settings and are not read: each is named, and none changes a run.
import { expect, it } from "vitest";
import { resolveSettings } from "../../../src/core/config/account-presets.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";

const settings = "test: make check\n";
const resolved = (files: Readonly<Record<string, string>>) =>
  resolveSettings(
    new Map(Object.entries(files).map(([path, content]) => [path, { mode: "100644", content }])),
    undefined,
  );

it.each([
  ".github/quorum.YML",
  ".github/Quorum.yaml",
  ".GitHub/quorum.yml",
  ".github/.quorum.yml",
  ".github/quorum.yml.txt",
  ".github/quorum.json",
  ".github/workflows/quorum.yml",
  "github/quorum.yml",
  "quorum.yml",
  ".quorum.yaml",
  "apps/shop/.github/quorum.yml",
])("names %s, and where it belongs", async (path) => {
  const note = `\`${path}\` is not read: settings belong in \`.github/quorum.yml\`, spelled exactly so.`;
  expect(await resolved({ [path]: settings })).toEqual({
    ok: true,
    value: { config: defaultConfig, sources: [], notes: [`${note} Move it there.`] },
  });
});

it.each([".github/quorum.yml", ".github/quorum.yaml"])("uses %s beside another", async (path) => {
  expect(await resolved({ [path]: settings, ".github/QUORUM.yml": "not: [valid" })).toMatchObject({
    value: {
      config: { test: "make check" },
      notes: [expect.stringContaining(`is not read: the settings are those of \`${path}\``)],
    },
  });
});

it.each([
  { ".github/workflows/quorum.yml": "on: issues\njobs:\n  test:\n    steps: []\n" },
  { "deploy/quorum.yml": "services:\n  node: {}\n" },
  { ".github/quorum.yml": settings, "fixtures/.github/quorum.yml": settings },
  { ".github/quorum.md": settings, "src/quorum.ts": settings },
])("says nothing about files with another purpose: %j", async (files) => {
  const read = await resolved(files);
  expect(read.ok && read.value.notes).toBeUndefined();
});
