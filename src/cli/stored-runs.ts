// Finds the stored runs that a command is about, in a journal file or the App's own store, and
// checks them against their hash chains.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openReader } from "../adapters/sqlite/reader.ts";
import { many } from "../core/report/numbers.ts";
import { parseRunId, type RunId } from "../core/run/names.ts";
import { isOver } from "../core/run/state.ts";
import { parseRecord } from "../engine/journal/archive.ts";
import {
  chainChangedAt,
  verifyChain,
  type ChainVerdict,
  type ChangedChain,
  type StoredRun,
  type StoredRuns,
} from "../engine/journal/chain.ts";
import { foldJournal, type EventVisitor } from "../engine/journal/fold.ts";
import { readProcess, type ProcessSettings } from "../service/settings.ts";
import { loadServiceEnvironment } from "./app-setup/variables.ts";
import { Misuse, option, Refusal, textOf, type OptionValues } from "./verb.ts";

export const journalOption = option(
  "FILE",
  "a `journal.db`; by default the app's data, in QUORUM_DATABASE_URL or QUORUM_DATA",
);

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
export async function withStoredRuns<T>(
  values: OptionValues,
  work: (runs: StoredRuns, name: string) => Promise<T>,
): Promise<T> {
  const given = textOf(values, "journal");
  const own = given === null ? appSettings() : null;
  if (own?.databaseUrl !== undefined) {
    const { storedRunsOf } = await import("../adapters/postgres/archive.ts");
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
export function runOption(values: OptionValues): RunId | null {
  const text = textOf(values, "run");
  if (text === null) return null;
  const id = parseRunId(text);
  if (id === null) throw new Misuse(`--run is an id such as 1007/1-k3fa, not "${text}".`);
  return id;
}

export const hashOption = option(
  "HASH",
  "fail unless this is the run's last hash, as in the log's line `run is over`",
);

/** @returns null without `--hash`. Throws Misuse. */
export function expectedHash(values: OptionValues): string | null {
  const hash = textOf(values, "hash")?.toLowerCase() ?? null;
  if (hash !== null && !/^[0-9a-f]{64}$/.test(hash)) {
    throw new Misuse("--hash is a SHA-256 hash of 64 hexadecimal digits.");
  }
  return hash;
}

/** Verifies a run's hash chain, and folds its records up to the first one that was changed. */
export function examineStoredRun(stored: StoredRun, visit?: EventVisitor) {
  const found = verifyChain(stored);
  const firstBad = found.kind === "changed" ? found.event : Infinity;
  function* read() {
    for (const { version, body } of stored.records) {
      if (version >= firstBad) return;
      yield parseRecord(body);
    }
  }
  const { run, unreadable } = foldJournal({ read }, stored.run, visit);
  // Older versions ended runs by other rules.
  const isOwn =
    found.kind === "intact" && found.late.length === 0 && found.chainedTo === stored.version;
  const isCutShort = isOwn && stored.ended && run !== null && unreadable === null && !isOver(run);
  const verdict = isCutShort
    ? chainChangedAt(stored.version + 1, "it is marked as ended, but its events do not end it")
    : found;
  return { verdict, run, unreadable };
}

export const changedJournalText = (run: RunId, { event, because }: ChangedChain): string =>
  `The journal of run ${run} was changed at event ${event}: ${because}. ` +
  "Compare it with a backup.";

type Unchanged = Exclude<ChainVerdict, ChangedChain>;

export const lastHashOf = (verdict: Unchanged): string =>
  verdict.kind === "forgotten" ? verdict.hash : (verdict.hashes.at(-1)?.hash ?? "");

/** @returns why the run does not end with the hash, or null. */
export function hashProblem(run: RunId, verdict: Unchanged, expected: string | null) {
  if (expected === null || expected === lastHashOf(verdict)) return null;
  const hashes = verdict.kind === "intact" ? verdict.hashes : [];
  const earlier = hashes.find(({ hash }) => hash === expected);
  return earlier
    ? `The given hash proves run ${run} up to event ${earlier.version}, but more events follow.`
    : `Run ${run} does not have the given hash; its last hash is ${lastHashOf(verdict)}. ` +
        "Its journal was rewritten or cut off, or the hash is that of another run.";
}

export const isoTime = (at: number): string => new Date(at).toISOString();
const eventRangeText = (from: number, to: number): string =>
  from === to ? `Event ${to}` : `Events ${from} to ${to}`;

export function chainLines(run: RunId, verdict: Unchanged): readonly string[] {
  const hash = lastHashOf(verdict);
  if (verdict.kind === "forgotten") {
    const had = `It had ${many(verdict.version, "event")}, and its last hash was ${hash}.`;
    return [`Run ${run} was forgotten on ${isoTime(verdict.at)}. ${had}`];
  }
  const { chainedTo, late } = verdict;
  const version = verdict.hashes.at(-1)?.version ?? 0;
  const intact = `The hash chain of run ${run} is intact: ${many(chainedTo, "event")}`;
  const chainedHash = verdict.hashes.find((one) => one.version === chainedTo)?.hash;
  const unchained =
    `${eventRangeText(chainedTo + 1, version)} of run ${run} cannot be checked: an older ` +
    "version of Quorum wrote no hashes, or they were removed. " +
    "The app adds them when it opens the journal.";
  return [
    ...(chainedTo > 0 ? [`${intact}, last hash ${chainedHash}.`] : []),
    ...late.map(
      ({ from, to, at }) =>
        `${eventRangeText(from, to)} had no hashes until ${isoTime(at)}. ` +
        "An earlier change would not show.",
    ),
    ...(chainedTo < version ? [unchained] : []),
  ];
}
