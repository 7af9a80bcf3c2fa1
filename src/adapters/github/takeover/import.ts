// Copies the runs and the day's spending from a claimed journal into the App's own stores.
// Repeating it changes nothing: a run that the App has already is never touched.
import { no, type Result } from "../../../core/kernel.ts";
import { issueOf, type RunId } from "../../../core/run/names.ts";
import type { Pace } from "../../../core/run/started.ts";
import type { Engine } from "../../../engine/interface.ts";
import { lastingError, OutsideError, type Journal } from "../../../engine/ports.ts";
import { dayOf, type DayStore, type TakeoverStore } from "../../../engine/stores.ts";
import { appTreeLimits } from "../../../engine/tree/size-limits.ts";
import { openRunFiles, type JournalState, type RunFiles } from "../action/journal-files.ts";
import {
  journalRef,
  makeJournalRef,
  startOverText,
  type JournalRef,
} from "../action/journal-ref.ts";
import type { RefSnapshot } from "../repository/git-push.ts";
import type { Api } from "../api/request.ts";
import type { TryOut } from "./try-out.ts";
import { endUnlessPermitted, vetRun, type ImportTerms, type RunEvents } from "./validate-runs.ts";

/** Where imported runs go, and the operator's terms for them. */
export interface ImportTarget {
  readonly store: TakeoverStore;
  readonly journal: Journal;
  readonly days: DayStore;
  readonly engine: Pick<Engine, "resume" | "snapshots">;
  readonly pushUnverified: boolean;
  readonly pace: Pace;
  readonly tryOut: TryOut;
}

export interface RefusedRun {
  readonly run: RunId;
  readonly isOpen: boolean;
  readonly because: string;
}

/** This many runs fit in one transaction of the journal, so a parent never lacks its children. */
const runsMax = 1000;

/**
 * Throws OutsideError when it has to be tried again.
 * @param barred why no run may be imported; null if they may.
 * @returns the runs that were left out.
 */
export async function importRuns(
  { journal, tryOut }: ImportTarget,
  source: { readonly ref: Pick<JournalRef, "read">; readonly snapshot: RefSnapshot },
  terms: ImportTerms,
  barred: string | null,
): Promise<readonly RefusedRun[]> {
  const { id: repository } = terms.repository;
  const files = openRunFiles(source.ref, source.snapshot, repository);
  const open = new Set(files.journal.live());
  const missing = (await listRuns(files)).filter(
    (id) => !journal.ofIssue(repository, issueOf(id)).some(({ run }) => run === id),
  );
  // Open runs first, then the newest, so that the limits leave out the oldest ended runs.
  const byNeed = missing.toReversed().toSorted((a, b) => Number(open.has(b)) - Number(open.has(a)));
  const [fit, refused]: [Map<RunId, RunEvents>, RefusedRun[]] = [new Map(), []];
  const refuse = (run: RunId, because: string): void => {
    fit.delete(run);
    refused.push({ run, isOpen: open.has(run), because });
  };
  for (const [n, id] of byNeed.entries()) {
    const cause = barred ?? (n < runsMax ? null : `the App imports at most ${runsMax} runs`);
    const read = cause === null ? await readRun(files, id, terms) : no(cause);
    if (read.ok) fit.set(id, read.value);
    else refuse(id, read.error);
  }
  const verdicts = await tryOut([...fit.values()]);
  [...fit.keys()].forEach((id, i) => verdicts[i] && refuse(id, verdicts[i]));

  const runs = missing.flatMap((id) => {
    const events = fit.get(id);
    return events ? [{ id, ...endUnlessPermitted(events, terms) }] : [];
  });
  await journal.flush();
  const added = runs.filter(({ id, events }) => journal.append(id, 0, events).ok);
  for (const { id, isOver } of added) if (isOver && !open.has(id)) journal.end(id);
  await journal.flush();
  return refused;
}

/** Oldest first. */
async function listRuns(files: RunFiles): Promise<RunId[]> {
  const all: RunId[] = [];
  await files.load((id) => {
    all.push(id);
    return false;
  });
  return all;
}

async function readRun(
  files: RunFiles,
  id: RunId,
  terms: ImportTerms,
): Promise<Result<RunEvents, string>> {
  try {
    await files.load((one) => one === id);
    return vetRun(id, [...files.journal.read(id)].flat(), terms);
  } catch (error) {
    if (!(error instanceof OutsideError)) return no("its events are not valid");
    if (!error.lasting) throw error;
    return no(error.message.replace(/\. To start with.*/, ""));
  }
}

/**
 * Raises the repository's own spending of today, and lowers nothing. The operator's total stays as
 * it is, because the operator did not pay for the workflow jobs.
 */
export async function importSpending(
  days: DayStore,
  state: JournalState,
  { repository, now }: ImportTerms,
) {
  const account = `${dayOf(now)} repository ${repository.id}`;
  for (const key of [account, `${account} tokens`]) {
    const spent = Math.min(state.days[key] ?? 0, 1e15);
    if (spent > 0) await days.raise(key, spent);
  }
}

export const mebibyte = 1024 * 1024;

const limits = { ...appTreeLimits, bytesMax: 16 * mebibyte };
const blobsAtOnce = 100;
/** What an object or a list takes once it is parsed, however short its text is. */
const objectBytes = 64;

/**
 * The journal's ref as the App reads it: within a limit on the memory that its contents take.
 * @param bytesMax for all reads together; a file counts each time that it is named. Beyond it,
 * `read` throws a lasting OutsideError.
 */
export function makeBoundedJournalRef(api: Api, url: string, bytesMax: number): JournalRef {
  const ref = makeJournalRef(api, url, limits);
  let left = bytesMax;
  return {
    ...ref,
    async read(ids) {
      const texts = new Map<string, string>();
      for (let from = 0; from < ids.length; from += blobsAtOnce) {
        const some = ids.slice(from, from + blobsAtOnce);
        const read = await ref.read(some);
        for (const id of some) {
          const text = read.get(id) ?? "";
          if (left < 0 || (left -= bytesOf(text)) < 0) throw tooLargeError(bytesMax);
          texts.set(id, text);
        }
      }
      return texts;
    },
  };
}

function bytesOf(json: string): number {
  let objects = 0;
  for (const opening of ["{", "["]) {
    for (let at = json.indexOf(opening); at >= 0; at = json.indexOf(opening, at + 1)) objects += 1;
  }
  return json.length + objects * objectBytes;
}

const tooLargeError = (bytesMax: number): OutsideError =>
  lastingError(
    `The journal in ${journalRef} is too large to load: it takes more than ` +
      `${bytesMax / mebibyte} MiB. ${startOverText}`,
  );
