// Reads what became of a repository's units, from its journals and its base branches. Nothing is
// stored, so every run counts, and costs nothing extra for it.
import type { Instant } from "../../core/kernel.ts";
import type { DiffRow } from "../../core/patch/diff.ts";
import { many } from "../../core/report/numbers.ts";
import type { Event } from "../../core/run/event.ts";
import type { RepositoryRef } from "../../core/run/names.ts";
import { stepsIn } from "../../engine/journal/edge.ts";
import { OutsideError } from "../../engine/ports.ts";
import type { ChangedFile } from "../risk/model.ts";
import { outcomesOf, subjectsOf, type Outcomes, type UnitOutcome } from "./run/counts.ts";
import { rowsBetween, type Diff } from "./run/matching-lines.ts";
import {
  commitsWorthReading,
  commitTitleOf,
  fateOf,
  type BaseCommit,
  type UnitWithRuns,
} from "./run/reverted-or-fixed.ts";
import { runRecordOf, type RunRecord } from "./run/unit-record.ts";

export type LoggedCommit = BaseCommit & { readonly files: readonly ChangedFile[] };

/** The history of a repository. Both methods reject with OutsideError. */
export interface CommitLog {
  /** At least those since the instant, parents first, with their changes to these paths. */
  commits(branch: string, since: Instant, paths: ReadonlySet<string>): Promise<LoggedCommit[]>;
  /** By the id of the blob. */
  texts(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
}

/** The history of a run's repository; null where there is none to read. */
export type CommitLogs = (repository: RepositoryRef) => CommitLog | null;

/** Reads the events of one run. Rejects with OutsideError. */
export type RunReader = () => Promise<readonly Event[]>;

/** Lets other work run. */
type Pause = () => Promise<void>;

const runsMax = 1000;
/** Clocks differ, and a commit with an older date must not end the search. */
const slackMs = 86_400_000;
/** These bound the memory of comparing one file, and of all the results. */
const fileCharsMax = 2 * 1024 * 1024;
const rowsMax = 2_000_000;

/**
 * Rejects with OutsideError when the journals cannot be read. An unreadable history is only listed
 * in `gaps`.
 * @param journals newest first.
 */
export async function readOutcomes(
  journals: readonly RunReader[],
  logs: CommitLogs,
  now: Instant,
  pause: Pause = () => Promise.resolve(),
): Promise<Outcomes> {
  const runs: RunRecord[] = [];
  let damaged = 0;
  for (const read of journals.slice(0, runsMax)) {
    await pause();
    const records = await readRecord(read);
    if (records === null) damaged += 1;
    else runs.push(...records);
  }
  const gaps = [
    ...(journals.length > runsMax ? [`Only the newest ${runsMax} runs were read.`] : []),
    ...(damaged > 0 ? [`${many(damaged, "run")} cannot be read; \`quorum replay\` says why.`] : []),
  ];
  const outcomes: UnitOutcome[] = [];
  // The newest run knows the current name and installation.
  const repository = runs[0]?.repository;
  const log = repository ? logs(repository) : null;
  for (const [branch, subjects] of Map.groupBy(subjectsOf(runs), ({ root }) => root.branch)) {
    const reading = readHistory(log, branch, subjects, pause);
    const { commits, diffs } = await reading.catch((error: unknown) => {
      if (!(error instanceof OutsideError)) throw error;
      gaps.push(`Reverts and fixes on ${branch} are not known. ${error.message}`);
      return { commits: null, diffs: new Map<string, Diff>() };
    });
    for (const one of subjects) {
      await pause();
      outcomes.push({ ...one, ...fateOf(one, commits, diffs) });
    }
  }
  return { ...outcomesOf(runs, outcomes, now), gaps };
}

/**
 * Null for a damaged run. Any run may be, since anybody who can push can write the Action's
 * journal.
 */
async function readRecord(read: RunReader): Promise<readonly RunRecord[] | null> {
  try {
    const events = await read();
    // The check of a pull request has no unit, and its cost is no unit's.
    if (events[0]?.kind === "started" && events[0].check) return [];
    const record = runRecordOf(stepsIn(events));
    return record && [record];
  } catch (error) {
    const isStore = error instanceof OutsideError && !(error.cause instanceof SyntaxError);
    if (isStore && !error.lasting) throw error;
    return null;
  }
}

async function readHistory(
  log: CommitLog | null,
  branch: string,
  all: UnitWithRuns[],
  pause: Pause,
) {
  if (log === null) throw new OutsideError("Give a checkout with --repo.", { outcome: "none" });
  const since = all.reduce((first, { run }) => Math.min(first, run.startedAt), Infinity);
  const paths = new Set(all.flatMap(({ unit }) => [...unit.diff.keys()]));
  const commits = await log.commits(branch, since - slackMs, paths);
  const titled = commits.filter((one) => one.files.length > 0 && commitTitleOf(one) !== "");
  const wanted = new Set<ChangedFile>();
  for (const subject of all) {
    await pause();
    const files = commitsWorthReading(subject, titled).flatMap((one) => one.files);
    for (const file of files) if (subject.unit.diff.has(file.path)) wanted.add(file);
  }
  const ids = [...wanted].flatMap(({ before, after }) => [before ?? [], after ?? []].flat());
  const texts = await log.texts([...new Set(ids)]);
  const diffs = new Map<string, Map<string, readonly DiffRow[]>>();
  let rowsLeft = rowsMax;
  for (const { sha, files } of titled) {
    for (const { path, before, after } of files.filter((one) => wanted.has(one))) {
      await pause();
      const [old = "", now = ""] = [before, after].map((id) => texts.get(id ?? ""));
      if (Math.max(old.length, now.length) > fileCharsMax) continue;
      const rows = rowsBetween(old, now);
      if ((rowsLeft -= rows.length) < 0) {
        throw new OutsideError("Its commits change too many lines.", { outcome: "none" });
      }
      diffs.set(sha, (diffs.get(sha) ?? new Map<string, readonly DiffRow[]>()).set(path, rows));
    }
  }
  return { commits, diffs };
}
