// Finds the stored runs that a command is about: a journal file, or the App's own store.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { parseRunId, type RunId } from "../core/run/names.ts";
import type { StoredRuns } from "../engine/journal/stored.ts";
import { readProcess, type ProcessSettings } from "../service/settings.ts";
import { openReader } from "../adapters/sqlite/reader.ts";
import { textOf } from "./numbers.ts";
import { loadServiceEnvironment } from "./app-setup/variables.ts";
import { Misuse, Refusal, type Values } from "./verb.ts";

export const journalOption = {
  type: "string",
  value: "FILE",
  help: "a `journal.db`; by default the app's data, in QUORUM_DATABASE_URL or QUORUM_DATA",
} as const;

/** As `start` reads them, with `.env`. Throws Refusal. */
export function appSettings(): ProcessSettings {
  const own = readProcess(loadServiceEnvironment().env);
  if (!own.ok) throw new Refusal(own.error.join("\n"));
  return own.value;
}

/** Loads the driver only now. Rejects with OutsideError. */
export async function connectTo(url: string) {
  const { openDatabase } = await import("../adapters/postgres/database.ts");
  return await openDatabase(url, { isPatient: true, isGuest: true });
}

/** Only reads, so the App can keep running. Rejects with Refusal or OutsideError. */
export async function reading<T>(
  values: Values,
  work: (runs: StoredRuns, name: string) => Promise<T>,
): Promise<T> {
  const given = textOf(values, "journal");
  const own = given === null ? appSettings() : null;
  if (own?.databaseUrl !== undefined) {
    const { storedRunsOf } = await import("../adapters/postgres/stored.ts");
    const db = await connectTo(own.databaseUrl);
    return await work(storedRunsOf(db), `the database ${db.name}`).finally(() => db.close());
  }
  const file = given ?? join(own?.data ?? "", "journal.db");
  if (!existsSync(file)) {
    if (given !== null) throw new Refusal(`There is no file ${file}. Nothing was read.`);
    throw new Misuse(
      `Which journal? There is no ${file}. Give --journal FILE, or set QUORUM_DATA or ` +
        "QUORUM_DATABASE_URL as for the app.",
    );
  }
  const reader = openReader(file);
  return await work(reader, file).finally(() => reader.close());
}

/** @returns null without `--run`. Throws Misuse. */
export function runOption(values: Values): RunId | null {
  const text = textOf(values, "run");
  if (text === null) return null;
  const id = parseRunId(text);
  if (id === null) throw new Misuse(`--run is an id such as 1007/1-k3fa, not "${text}".`);
  return id;
}
