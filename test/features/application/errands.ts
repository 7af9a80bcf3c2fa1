// The sample application, its recipe, and a change of it with two faults that pass all tests.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { packageFile } from "../../../src/core/package-files.ts";
import type { Application } from "../../../src/features/application/settings.ts";

const folder = packageFile("sample/application");

export const errands: Readonly<Record<string, string>> = Object.fromEntries(
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => [relative(folder, path), readFileSync(path, "utf8")]),
);

export const recipe: Application = {
  start: "node server.js",
  port: 3000,
  seed: "node seed.js",
  data: ["data.json"],
  login: `await page.getByLabel("Name").fill("ann");
await page.getByLabel("Password").fill("garden");
await page.getByRole("button", { name: "Log in" }).click();`,
};

type Replacement = readonly [path: string, old: string, text: string];

export const withReplaced = (...all: readonly Replacement[]): Record<string, string> =>
  all.reduce(
    (files, [path, old, text]) => ({ ...files, [path]: files[path]?.replace(old, text) ?? "" }),
    { ...errands },
  );

const lastMigration = '({ note: "", ...one })) }),\n';

/** It rebuilds each errand without its note. */
export const lossyMigration: Replacement = [
  "store.js",
  lastMigration,
  `${lastMigration}  (data) => ({ ...data, errands: data.errands.map((one) =>
    ({ ...one, note: "", due: "" })) }),\n`,
];

export const dueDates: readonly Replacement[] = [
  lossyMigration,
  ["store.js", '{ title, note = "" }', '{ title, note = "", due = "" }'],
  ["store.js", "note, isDone: false", "note, due, isDone: false"],
  ["public/list.js", "note, isDone })", "note, due, isDone })"],
  ["public/list.js", 'make("small", {}, note)', 'make("small", {}, note), make("time", {}, due)'],
  [
    "public/list.html",
    "      <button>",
    '<label style="min-width: 30rem">Due <input name="due" type="date" /></label><button>',
  ],
];
