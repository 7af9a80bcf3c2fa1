// The published schema: it is current, and an editor accepts with it what Quorum accepts.
import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { schemaPath, schemaText } from "../../../scripts/settings-schema.ts";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { severities } from "../../../src/core/red-flags/flag.ts";
import { redFlags } from "../../../src/core/red-flags/table.ts";

const published = readFileSync(schemaPath, "utf8");
const validate = new Ajv({ strict: false }).compile(JSON.parse(published));

it("is what `npm run schema` writes", () => {
  expect(published).toBe(schemaText());
});

it.each([
  ["test: npm test\nbudget: {runUsd: 2}", true],
  ["format: false\nlint: ruff check", true],
  ["checks: {required: [test, {name: build, app: ci}]}", true],
  ["measures: {p99_ms: node bench.js}\nextends: strict", true],
  ["vote: {runoff: 2}", false],
  ["tset: npm test", false],
  ["budget: {runUsd: -1}", false],
  ["merge: {into: trunk}", false],
  ["redFlags: {unknown: warn}", false],
  ["extends: other/repository", false],
])("agrees with Quorum on %j", (text, isValid) => {
  expect([validate(parse(text)), parseConfig(text).ok]).toEqual([isValid, isValid]);
});

it("offers for each red flag the severities that Quorum accepts", () => {
  const texts = redFlags.flatMap(({ id }) =>
    ["off", ...severities].map((to) => `redFlags: {${id}: ${to}}`),
  );
  expect(texts.filter((text) => validate(parse(text)) !== parseConfig(text).ok)).toEqual([]);
});

it("explains a key", () => {
  expect(JSON.parse(published)).toMatchObject({
    properties: {
      budget: { properties: { runUsd: { description: "dollars that one run may spend" } } },
    },
  });
});
