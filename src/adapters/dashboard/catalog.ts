// What is known of all runs: a summary of each open one, and the daily sums of every one. Runs are
// read only when somebody who may see them is looking, one at a time and in the background.
import { LRUCache } from "lru-cache";
import type { OpenQuestion } from "../../core/brief/brief.ts";
import type { Instant } from "../../core/kernel.ts";
import { asksOf, headlineOf } from "../../core/report/headline.ts";
import { flat } from "../../core/report/markdown.ts";
import type { RepositoryRef, RunId } from "../../core/run/names.ts";
import { ownQuestions } from "../../core/run/question.ts";
import { totalSpendOf } from "../../core/run/spend.ts";
import { budgetOf, isOver, type Retry, type Run } from "../../core/run/state.ts";
import type { Archive, JournalHead } from "../../engine/journal/archive.ts";
import type { Clock, Version } from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import { dayOf } from "../../engine/stores.ts";
import { runPercentile } from "../../features/risk/report.ts";
import { makeFold, type Fold, type FoldedRun, type ModelDay, type Usage } from "./fold.ts";
import { maySee, shareQuery, type Viewer } from "./viewer.ts";

interface CatalogEntry {
  readonly version: Version;
  readonly readAt: Instant;
  readonly repository: number;
  readonly days: readonly (readonly [day: string, usage: Usage])[];
  /** From yesterday on. */
  readonly models: readonly ModelDay[];
  /** Null once the run has ended. */
  readonly summary: RunSummary | null;
}

/** What one viewer sees of all runs. It holds nothing of a repository that they may not see. */
export interface CatalogView {
  /** Newest first. */
  readonly heads: readonly JournalHead[];
  readonly entries: readonly CatalogEntry[];
  /** The open runs that have been read. */
  readonly open: readonly RunSummary[];
  /** How many runs have not been read yet. */
  readonly unread: number;
  nameOf(repository: number): string;
  summary(head: JournalHead): Promise<RunSummary>;
  readonly fold: Fold;
}

/** How long a page waits for runs that have changed. */
const patienceMs = 1000;
/** A run that has to be folded from its start is read again no sooner than this. */
const refoldMs = 15_000;
const kept = { folds: 100, pages: 20, ended: 1000 };

export const yesterdayOf = (now: Instant): string => dayOf(now - 86_400_000);

/** @returns what a viewer sees. It rejects with OutsideError. */
export function makeCatalog(
  archive: Archive,
  clock: Clock,
  stopped: AbortSignal,
): (viewer: Viewer) => Promise<CatalogView> {
  const entries = new Map<RunId, CatalogEntry>();
  const names = new Map<number, { name: string; at: Instant }>();
  const ended = new LRUCache<RunId, { version: Version; summary: RunSummary }>({ max: kept.ended });
  const lists = makeFold(archive, kept.folds, (head) => !head.ended);
  const pages = makeFold(archive, kept.pages, () => true);
  const listHeads = shareQuery(clock, async () => {
    const heads = await archive.heads();
    const present = new Set(heads.map(({ run }) => run));
    for (const id of entries.keys()) if (!present.has(id)) entries.delete(id);
    return heads;
  });

  const read = async (head: JournalHead): Promise<RunSummary> => {
    const folded = await lists.fold(head);
    const [summary, repository] = [summaryOf(head.run, folded), repositoryOf(head.run)];
    const at = folded.run?.started.at ?? -1;
    if (at > (names.get(repository)?.at ?? -1)) {
      names.set(repository, { name: repositoryNameOf(summary.repository), at });
    }
    const [version, readAt] = [Math.max(head.version, folded.version), clock.now()];
    const models = [...folded.models.values()].filter(({ day }) => day >= yesterdayOf(readAt));
    const sums = { version, readAt, repository, days: [...folded.days], models };
    entries.set(head.run, { ...sums, summary: head.ended ? null : summary });
    if (head.ended) ended.set(head.run, { version, summary });
    return summary;
  };

  const isDue = ({ run, version, ended: isEnded }: JournalHead): boolean => {
    const entry = entries.get(run);
    if (!entry || isEnded !== (entry.summary === null)) return true;
    return entry.version < version && (lists.holds(run) || entry.readAt + refoldMs <= clock.now());
  };

  const catchUp = makeReader(
    clock,
    async (head) => !stopped.aborted && isDue(head) && (await read(head)),
  );
  return async (viewer) => {
    const heads = (await listHeads()).filter(({ run }) => maySee(viewer, repositoryOf(run)));
    await catchUp(heads.filter(isDue));
    const own = heads.flatMap(({ run }) => entries.get(run) ?? []);
    return {
      heads,
      entries: own,
      open: own.flatMap(({ summary }) => summary ?? []),
      unread: heads.length - own.length,
      nameOf: (repository) => names.get(repository)?.name ?? `repository ${repository}`,
      async summary(head) {
        const last = ended.peek(head.run);
        if (head.ended)
          return last && last.version >= head.version ? last.summary : await read(head);
        return entries.get(head.run)?.summary ?? (await read(head));
      },
      fold: pages.fold,
    };
  };
}

/** Reads runs one at a time, open ones first. The caller waits only briefly for its own. */
function makeReader(clock: Clock, read: (head: JournalHead) => Promise<unknown>) {
  const [open, ended] = [new Map<RunId, JournalHead>(), new Map<RunId, JournalHead>()];
  let working: Promise<void> | null = null;
  const work = async (): Promise<void> => {
    try {
      for (;;) {
        const queue = open.size > 0 ? open : ended;
        const head = queue.values().next().value;
        if (head === undefined) return;
        queue.delete(head.run);
        await read(head);
      }
    } finally {
      for (const queue of [open, ended]) queue.clear();
      working = null;
    }
  };
  return async (heads: readonly JournalHead[]): Promise<void> => {
    if (heads.length === 0) return;
    for (const head of heads) (head.ended ? ended : open).set(head.run, head);
    const late = Promise.withResolvers<void>();
    const cancel = clock.at(clock.now() + patienceMs, late.resolve);
    await Promise.race([(working ??= work()), late.promise]).finally(cancel);
  };
}

/** The little that lists need to know of a run. Its texts are cut short, and still untrusted. */
export interface RunSummary {
  readonly id: RunId;
  readonly repository: RepositoryRef | null;
  readonly title: string;
  readonly state: ReturnType<typeof headlineOf>["state"] | "unreadable";
  readonly doing: string;
  readonly merged: number;
  readonly units: number;
  /** With its child runs. */
  readonly microUsd: number;
  readonly tokens: number;
  readonly revisedAt: Instant;
  readonly asks: ReturnType<typeof asksOf>;
  readonly questions: readonly OpenQuestion[];
  /** The latest action that failed and has not succeeded since. */
  readonly failure: Retry | null;
  readonly modelsDown: readonly string[];
  readonly budget: ReturnType<typeof budgetOf> | null;
  readonly isOverBudget: boolean;
  /** The percentile of its review risk; null for none. */
  readonly risk: number | null;
}

const asksMax = 5;

export const repositoryOf = (id: RunId): number => Number.parseInt(id, 10);

export const repositoryNameOf = (repository: RepositoryRef | null): string =>
  repository ? `${repository.owner}/${repository.name}` : "local";

export function summaryOf(id: RunId, { run, isDamaged, revisedAt }: FoldedRun): RunSummary {
  const known = { id, revisedAt, repository: run?.started.repository ?? null };
  try {
    if (run !== null && !isDamaged) return { ...known, ...stateOf(run) };
  } catch {
    // An imported journal was written by whoever could push to the repository.
  }
  return {
    ...known,
    title: `Run ${id}`,
    state: "unreadable",
    doing: "this journal cannot be read to its end; `quorum replay` says why",
    merged: 0,
    units: 0,
    microUsd: 0,
    tokens: 0,
    isOverBudget: false,
    asks: [],
    questions: [],
    failure: null,
    modelsDown: [],
    budget: null,
    risk: null,
  };
}

function stateOf(run: Run) {
  const { started, phase } = run;
  const { state, doing, merged, units } = headlineOf(run);
  const isLive = !isOver(run) && phase.kind !== "stopped";
  const isPaused = (i: number): boolean => "paused" in (run.units[i]?.phase ?? {});
  const failures = isLive ? [...run.retries.values()] : [];
  return {
    title: flat(redact(started.issue.title), 200),
    doing: flat(redact(doing), 400),
    state,
    merged,
    units,
    ...totalSpendOf(run.spend),
    asks: asksOf(run).slice(0, asksMax),
    questions: ownQuestions(run).slice(0, asksMax),
    failure: failures.toSorted((a, b) => b.at - a.at)[0] ?? null,
    modelsDown: isLive ? run.models.down.flatMap((i) => started.models[i]?.name ?? []) : [],
    risk: isLive ? runPercentile(run) : null,
    budget: isLive ? budgetOf(run) : null,
    isOverBudget: isLive && ("budget" in phase || run.active.some(isPaused)),
  };
}

/** Whoever stops a run is not asked to undo that, and a run that is over waits for nothing. */
export const isWaiting = ({ asks: open, state }: RunSummary): boolean =>
  open.length > 0 && !["stopped", "failed", "done"].includes(state);
