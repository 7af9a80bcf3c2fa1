// Finds the runs that belong to a checkout, wherever they are stored, and reads their outcomes.
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { machineClock } from "../../src/adapters/clock.ts";
import { listCommitFiles } from "../../src/adapters/git/git.ts";
import { readTexts } from "../../src/adapters/git/history.ts";
import { openRunFiles } from "../../src/adapters/github/action/journal-files.ts";
import { journalRef } from "../../src/adapters/github/action/journal-ref.ts";
import { openReader } from "../../src/adapters/sqlite/reader.ts";
import { git } from "../../src/cli/checkout/git.ts";
import { parseSha } from "../../src/core/kernel.ts";
import type { Archive, JournalHead } from "../../src/engine/journal/archive.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { readOutcomes, type RunReader } from "../../src/features/outcomes/engine.ts";
import type { Outcomes } from "../../src/features/outcomes/run/counts.ts";
import type { Checkout } from "../../src/cli/checkout/checkout.ts";
import { commitLogsOf, gitFolder, isLocal } from "../../src/cli/checkout/commit-logs.ts";
import { remoteOf } from "../../src/cli/init/remote.ts";
import { appSettings, connectTo } from "../../src/cli/stored-runs.ts";
import { Refusal } from "../../src/cli/verb.ts";

interface Source {
  readonly name: string;
  readonly archive: Archive;
  close(): unknown;
}

export interface CheckoutOutcomes {
  /** Where runs of the repository were found; empty if nowhere. */
  readonly sources: readonly string[];
  readonly outcomes: Outcomes;
}

/**
 * Only reads. Rejects with Refusal.
 * @param journal a journal, a run's folder, or a folder of those; null for the App's and Action's.
 */
export async function outcomesIn(
  checkout: Checkout,
  journal: string | null,
): Promise<CheckoutOutcomes> {
  const open: Source[] = [];
  try {
    if (journal === null) open.push(...(await appSources()), ...(await actionSources(checkout)));
    else for (const file of filesIn(journal)) open.push({ name: file, ...openReader(file) });
    const [sources, readers] = [new Set<string>(), new Map<string, RunReader>()];
    for (const { name, archive } of open) {
      for (const { heads, started } of await repositoriesOf(archive, checkout)) {
        sources.add(journal ?? name);
        for (const { run } of heads) {
          // The App's copy of a run that it took over from the Action is the longer one.
          const key = `${run} ${isLocal(started.repository) ? started.at : ""}`;
          if (!readers.has(key)) readers.set(key, () => archive.events(run, 0));
        }
      }
    }
    const outcomes = await readOutcomes(
      [...readers.values()],
      commitLogsOf(checkout),
      machineClock.now(),
    );
    return { sources: [...sources], outcomes };
  } catch (error) {
    throw error instanceof OutsideError ? new Refusal(error.message) : error;
  } finally {
    for (const source of open) await source.close();
  }
}

/** The repositories named like the checkout's remote; else those whose newest run began in it. */
async function repositoriesOf(archive: Archive, { path }: Checkout) {
  const all = [];
  const grouped = Map.groupBy(await archive.heads(), ({ run }) => Number.parseInt(run, 10));
  for (const heads of grouped.values()) {
    for (const { run } of heads) {
      const [started] = await archive.events(run, 0).catch(unlessDamaged);
      // A child run starts from a commit of Quorum's, which the checkout may lack.
      if (started?.kind !== "started" || started.parent) continue;
      all.push({ heads, started });
      break;
    }
  }
  const remote = remoteOf(path)?.repository.toLowerCase();
  const named = all.filter(
    ({ started: { repository: ref } }) => `${ref?.owner}/${ref?.name}`.toLowerCase() === remote,
  );
  const has = (commit: string) => git(path, "cat-file", "-e", "--end-of-options", commit).ok;
  return named.length > 0 ? named : all.filter(({ started }) => has(started.base.head));
}

function unlessDamaged(error: unknown): readonly never[] {
  if (error instanceof OutsideError && !error.lasting && !(error.cause instanceof SyntaxError)) {
    throw error;
  }
  return [];
}

function filesIn(given: string): readonly string[] {
  const found = statSync(given, { throwIfNoEntry: false });
  if (!found) throw new Refusal(`There is no file ${given}. Nothing was read.`);
  if (!found.isDirectory()) return [given];
  return ["", ...readdirSync(given)]
    .map((name) => join(given, name, "journal.db"))
    .filter((file) => existsSync(file));
}

async function appSources(): Promise<readonly Source[]> {
  const { databaseUrl, data } = appSettings();
  if (databaseUrl !== undefined) {
    const { openArchive } = await import("../../src/adapters/postgres/archive.ts");
    const db = await connectTo(databaseUrl);
    return [{ name: `the database ${db.name}`, archive: openArchive(db), close: () => db.close() }];
  }
  const file = join(data, "journal.db");
  return existsSync(file) ? [{ name: file, ...openReader(file) }] : [];
}

async function actionSources({ path }: Checkout): Promise<readonly Source[]> {
  const tip = git(path, "rev-parse", "--verify", `${journalRef}^{commit}`);
  const commit = tip.ok ? parseSha(tip.value.trim()) : null;
  if (commit === null) return [];
  const dir = gitFolder(path);
  const files = new Map((await listCommitFiles(dir, commit)).map((one) => [one.path, one.id]));
  const ids = new Set([...files.keys()].flatMap((one) => /^runs\/(\d+)\//.exec(one)?.[1] ?? []));
  return await Promise.all(
    [...ids].map(async (id) => {
      const ref = { read: (blobs: readonly string[]) => readTexts(dir, blobs) };
      const runs = openRunFiles(ref, { commit, files }, Number(id));
      const heads: JournalHead[] = [];
      await runs.load((run, { ended }) => {
        if (!heads.some((one) => one.run === run)) heads.unshift({ run, ended, version: 0 });
        return true;
      });
      const archive: Archive = {
        heads: async () => heads,
        events: async (run) => [...runs.journal.read(run)].flat(),
      };
      return { name: journalRef, archive, close: () => undefined };
    }),
  );
}
