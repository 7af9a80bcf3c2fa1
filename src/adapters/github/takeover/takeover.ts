// Takes one repository over from the Action: claim, wait for the last job, import, catch up.
// Every step can be repeated, so the next call continues where a process died.
import type { Instant, Sha } from "../../../core/kernel.ts";
import { neutral } from "../../../core/report/markdown.ts";
import { issueOf, shortName } from "../../../core/run/names.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { lastingError } from "../../../engine/ports.ts";
import { wait } from "../../../engine/wait.ts";
import { openRequests } from "../action/carry-out-commands.ts";
import {
  readStoredJournal,
  stateFile,
  type JournalState,
  type StoredJournal,
} from "../action/journal-files.ts";
import { journalRef, startOverText } from "../action/journal-ref.ts";
import type { RefSnapshot } from "../repository/git-push.ts";
import { makeFeed, type Feed, type FeedItem } from "../action/read-commands-and-labels.ts";
import { jobTimes, leaseMs } from "../action/retry.ts";
import { retryError } from "../api/errors.ts";
import type { BotIdentity } from "../repository/comments.ts";
import { gitUrl } from "../repository/git-protocol.ts";
import { makeGraphqlClient } from "../repository/pull-record.ts";
import { graphqlUrl } from "../repository/repository.ts";
import { postReply } from "../trigger/reply.ts";
import { ageMsMax, type TriggerContext } from "../trigger/start.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import {
  importRuns,
  importSpending,
  makeBoundedJournalRef,
  mebibyte,
  type ImportTarget,
  type RefusedRun,
} from "./import.ts";
import { readTakeoverRecord, writeTakeoverRecord, type TakeoverRecord } from "./record.ts";

export interface TakeoverParts {
  readonly home: ImportTarget;
  readonly context: TriggerContext;
  readonly log: Log;
  readonly apiUrl: string;
  identity(): Promise<BotIdentity>;
}

/** What this process knows of one repository. */
export interface TakeoverMemory {
  /** Where the ref stood when nothing was left to do about it. */
  settled?: Sha | undefined;
  /** When this process first saw its claim. No job has renewed the lease since. */
  claimedAt?: Instant | undefined;
  isCatchingUp?: boolean;
}

export interface TakeoverContext extends TakeoverParts {
  readonly place: RepositoryPlace;
  readonly known: TakeoverMemory;
  readonly isOver: () => boolean;
  /** Runs one import at a time in the process, which bounds their memory. */
  readonly inTurn: <T>(job: () => Promise<T>) => Promise<T>;
}

const [stateBytesMax, runsBytesMax] = [4 * mebibyte, 128 * mebibyte];
const loginsMax = 20;
const noticesMax = 10;

/**
 * Throws OutsideError, lasting for a journal that cannot be taken over.
 * @param isWanted whether to claim the repository if no job has begun a journal.
 * @returns when to call it again; null when the App may act.
 */
export async function takeOver(steps: TakeoverContext, isWanted: () => Promise<boolean>) {
  const { home, place, known, context } = steps;
  const { id: repository } = place.repository;
  const [{ login }, now] = [await steps.identity(), () => context.clock.now()];
  const { snapshot, state } = await claimJournal(steps, login, isWanted);
  const record = readTakeoverRecord(home.store, repository);
  if (record?.step === "claiming") {
    if (snapshot && state?.app?.login === login && state.createdAt === record.createdAt) {
      const freeAt = Math.min(state.lease.until, (known.claimedAt ??= now()) + leaseMs(jobTimes));
      if (freeAt > now()) return freeAt;
      await importAll(steps, record, state, snapshot);
    } else writeTakeoverRecord(home.store, repository, { ...record, step: "done" });
  }
  if (state?.app) known.settled = snapshot?.commit;
  return null;
}

const emptyRecord = {
  logins: [],
  ownIssues: [],
  at: 0,
  since: 0,
  handled: {},
  unsent: [],
  owed: {},
};

export const openRef = ({ context, place, apiUrl }: TakeoverContext, bytesMax: number) =>
  makeBoundedJournalRef(context.api(place.repository), gitUrl(apiUrl), bytesMax);

async function importAll(
  steps: TakeoverContext,
  before: TakeoverRecord,
  state: JournalState,
  snapshot: RefSnapshot,
) {
  const { home, place, context, log } = steps;
  const { repository } = place;
  const live = home.engine.snapshots(repository.id);
  const logins = [...before.logins, ...state.identities.map(({ login }) => login)];
  const record = {
    ...before,
    logins: [...new Set(logins.map((login) => login.slice(0, 120)))].slice(-loginsMax),
    ownIssues: live.flatMap(({ isImported, issue }) => (isImported ? [] : issue)),
  };
  // A restart resumes the imported runs at once, and they must know their comments by then.
  writeTakeoverRecord(home.store, repository.id, record);
  const url = `${gitUrl(steps.apiUrl)}/${repository.owner}/${repository.name}`;
  const { pushUnverified, pace } = home;
  const terms = { repository, url, pushUnverified, pace, now: context.clock.now() };
  await importSpending(home.days, state, terms);
  // Otherwise one repository could add journal after journal to the App's memory.
  const isFull = before.at > 0 && live.some(({ isImported }) => isImported);
  const barred = isFull ? "runs from an earlier journal are still open" : null;
  const source = { ref: openRef(steps, runsBytesMax), snapshot };
  const refused = await steps.inTurn(() => importRuns(home, source, terms, barred));
  home.engine.resume();
  const { since, handled, unsent } = state;
  const imported = { ...record, since, handled, unsent, at: context.clock.now() };
  const items = await readMissed(steps, imported);
  const owed = Object.fromEntries(items.map(({ key, at }) => [key, at]));
  writeTakeoverRecord(home.store, repository.id, { ...imported, owed, step: "imported" });
  log.info({ repository: repository.id, refused: refused.length }, "taken over from the Action");
  await startCatchUp(steps, items);
  void explainRefusedRuns(steps, refused);
}

/**
 * Starts on the labels and commands that no job handled, unless that has begun. Throws
 * OutsideError.
 */
export async function startCatchUp(steps: TakeoverContext, read?: readonly FeedItem[]) {
  const { home, place, known, log } = steps;
  const { id: repository } = place.repository;
  const record = readTakeoverRecord(home.store, repository);
  if (record?.step !== "imported" || known.isCatchingUp) return;
  const listed = read ?? (await readMissed(steps, record));
  const items = listed.filter(({ key }) => Object.hasOwn(record.owed, key));
  known.isCatchingUp = true;
  void catchUp(steps, record, items)
    .catch((error: unknown) => log.warn({ because: causeOf(error) }, "takeover interrupted"))
    .finally(() => (known.isCatchingUp = false));
}

/** Tells the issues of open runs that were not imported. Never rejects. */
async function explainRefusedRuns(
  { context, place, log }: TakeoverContext,
  refused: readonly RefusedRun[],
) {
  const first = refused.toSorted((a, b) => Number(b.isOpen) - Number(a.isOpen));
  for (const { run, isOpen, because } of first.slice(0, noticesMax)) {
    log.warn({ run, because }, "a run of the Action was not imported");
    if (!isOpen) continue;
    const words =
      `The App took this repository over from the workflow, but not the run ${shortName(run)} ` +
      `in \`${journalRef}\`: ${neutral(because)}. Its branches and pull requests are unchanged. ` +
      "`/quorum run` starts a new run.";
    const where = { place, issue: { number: issueOf(run) } };
    await postReply(context, where, `<!-- quorum:takeover ${run} -->`, words).catch(
      (error: unknown) => log.warn({ run, because: causeOf(error) }, "the issue was not told"),
    );
  }
}

// Marks a repository's journal as the App's by compare-and-swap, so that no job can save again.

const triesMax = 5;
const journalPaths = [
  /^state\.json$/,
  /^runs\/\d{1,15}\/[\w.-]{1,40}\/(?:ended|\d{1,10}\.jsonl)$/,
  /^conversations\/\d{1,15}\/[\w.-]{1,40}\/\w[\w.%-]{0,199}\/\d{1,10}\.json$/,
];
const isJournalPath = (path: string): boolean => journalPaths.some((one) => one.test(path));

/**
 * Throws OutsideError, lasting for a journal that cannot be read or written.
 * @param login the App's bot account.
 * @returns what the ref holds afterwards, which may be another App's claim.
 */
async function claimJournal(
  steps: TakeoverContext,
  login: string,
  isWanted: () => Promise<boolean>,
): Promise<StoredJournal> {
  const { home, place, known, context } = steps;
  const [{ id: repository }, { clock }] = [place.repository, context];
  for (let tries = 0; tries < triesMax; tries += 1) {
    const ref = openRef(steps, stateBytesMax);
    const { snapshot, state } = await readStoredJournal(ref, repository);
    if (state ? state.app : !(await isWanted())) return { snapshot, state };
    if ([...(snapshot?.files.keys() ?? [])].some((path) => !isJournalPath(path))) {
      const because = `The journal in ${journalRef} holds files that Quorum did not write.`;
      throw lastingError(`${because} ${startOverText}`);
    }
    if (state) {
      const before = readTakeoverRecord(home.store, repository) ?? emptyRecord;
      const { createdAt } = state;
      writeTakeoverRecord(home.store, repository, { ...before, createdAt, step: "claiming" });
      known.claimedAt = undefined;
    }
    const unclaimed = state ?? emptyState(repository, clock.now());
    const claimed = { ...unclaimed, app: { login, told: false } };
    const changed = new Map([stateFile(claimed)]);
    const written = await ref.write({ parent: snapshot, changed, at: clock.now() });
    if (written.ok) return { snapshot: written.value, state: claimed };
  }
  throw retryError(`A job keeps saving ${journalRef}.`);
}

const emptyState = (repository: number, now: Instant): JournalState => ({
  repository,
  createdAt: now,
  lease: { job: "", until: 0 },
  identities: [],
  since: now,
  handled: {},
  unsent: [],
  days: {},
});

// Carries out the commands and labels that no job handled, in order, and sends the jobs' unsent
// replies. Those from before the App was installed have no delivery that could bring them.

const checkMs = 500;

/** What the repository's lists hold and no job has handled. Throws OutsideError. */
async function readMissed(steps: TakeoverContext, record: TakeoverRecord) {
  const { context, place, apiUrl } = steps;
  const { labels, clock } = context;
  const [api, own] = [context.api(place.repository), await steps.identity()];
  const graph = makeGraphqlClient(api, graphqlUrl(apiUrl));
  const feed = makeFeed({ api, graph, place, own, labels, event: { name: "", payload: {} } });
  const now = clock.now();
  const since = Math.max(record.since, now - ageMsMax);
  const { items } = await feed({ since, now, createdAt: record.createdAt, withEvents: true });
  return items.filter(
    ({ key, issue }) => !Object.hasOwn(record.handled, key) && !record.ownIssues.includes(issue),
  );
}

/** Retries each item as the inbox would. Rejects only if the record cannot be stored. */
async function catchUp(steps: TakeoverContext, record: TakeoverRecord, items: readonly FeedItem[]) {
  const { home, place, context, log, isOver } = steps;
  const save = (next: TakeoverRecord): void => {
    const isCurrent = readTakeoverRecord(home.store, place.repository.id)?.step === "imported";
    if (isCurrent) writeTakeoverRecord(home.store, place.repository.id, next);
  };
  const { since, createdAt } = record;
  const done: Record<string, number> = {};
  const cursor = { since, createdAt, handled: done, unsent: new Map(record.unsent) };
  const feed: Feed = () => Promise.resolve({ items, isBehind: false });
  const requests = openRequests({ feed, cursor, context, log, isOver });
  await requests.read(false);
  let saved = 0;
  for (; !isOver(); await wait(context.clock, checkMs)) {
    const handled = { ...record.handled, ...done };
    if (requests.status() === "done") {
      return save({ ...record, step: "done", handled, owed: {}, unsent: [] });
    }
    if (saved < Object.keys(done).length) save({ ...record, handled });
    saved = Object.keys(done).length;
  }
}
