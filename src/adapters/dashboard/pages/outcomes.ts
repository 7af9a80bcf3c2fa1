// What became of a repository's units: promised errors beside real ones, and what flags cost.
import { setImmediate } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import type { Instant } from "../../../core/kernel.ts";
import type { Archive, JournalHead } from "../../../engine/journal/archive.ts";
import type { Clock } from "../../../engine/ports.ts";
import { readOutcomes, type CommitLogs } from "../../../features/outcomes/engine.ts";
import {
  costlyFlagParagraphs,
  intervalText,
  mistakeText,
  outcomeCaveat,
  outcomeSummary,
  outcomeTables,
  promisedErrorsText,
  realErrorsText,
} from "../../../features/outcomes/report.ts";
import type { Outcomes } from "../../../features/outcomes/run/counts.ts";
import { repositoryOf, type CatalogView } from "../catalog.ts";
import type { Page } from "../frame.ts";
import { markup, type HtmlValue } from "../html.ts";
import { count, figures, line, list, paginate, prose, section, table, timeAgo } from "../parts.ts";
import type { PageContext } from "../viewer.ts";

/** Shows the chosen repository, or the only one; otherwise a list to choose from. */
export async function outcomesPage(
  context: PageContext,
  view: CatalogView,
  outcomesOf: ReturnType<typeof makeOutcomes>,
): Promise<Page> {
  const { query, base, now } = context;
  const only = query.get("repository");
  const all = [...Map.groupBy(view.heads, ({ run }) => repositoryOf(run))];
  const matching = all.filter(([id]) => !only || `${id}` === only);
  const [chosen] = matching.length === 1 ? matching : [];
  const page = (...body: readonly HtmlValue[]): Page => ({
    tab: "Outcomes",
    title: "Outcomes",
    body,
  });
  if (!chosen) {
    const { items, pager } = paginate(matching, query);
    const rows = items.map(([id, heads]) => [
      markup`<a href="?repository=${id}">${line(view.nameOf(id))}</a>`,
      count(heads.length),
    ]);
    return page(
      markup`<div class="top"><h1>Outcomes</h1></div>`,
      rows.length > 0 ? [table(["Repository", "Runs"], rows), pager] : list([], "No runs yet."),
    );
  }
  const reading = await outcomesOf(...chosen);
  const age =
    reading &&
    markup`Read ${timeAgo(reading.at, now)}; renewed after ${outcomesKeptMinutes} minutes.`;
  return page(
    markup`<div class="top"><h1>Outcomes in ${line(view.nameOf(chosen[0]))}</h1>
<p class="muted">${age}
${all.length > 1 && markup`<a href="${base}/outcomes">All repositories</a>`}</p></div>`,
    reading
      ? outcomesReport(context, reading.outcomes)
      : markup`<p id="unread" class="callout busy">Reading the runs and the history.</p>`,
  );
}

function outcomesReport({ base, query }: PageContext, outcomes: Outcomes): HtmlValue {
  const { all, gaps } = outcomes;
  const { items, pager } = paginate(outcomes.mistakes, query);
  const mistakes = items.map(
    (one) => markup`<li id="${one.run}-${one.unit}"><div>
<h3><a href="${base}/runs/${one.run}">${line(one.title)}</a></h3>
<p class="muted">${line(mistakeText(one))}</p></div></li>`,
  );
  return [
    [...gaps, ...costlyFlagParagraphs(outcomes)].map(
      (text) => markup`<p class="callout warn">${prose(text)}</p>`,
    ),
    figures(
      ["Merged", count(all.merged), `of ${count(all.units)} units`],
      ["Promised wrong", promisedErrorsText(all), "by the vote formula"],
      [
        "Really wrong",
        realErrorsText(all),
        all.judged > 0 ? intervalText(all) : "none is judged yet",
      ],
    ),
    markup`<p>${outcomeSummary(outcomes).join(" ")}</p>`,
    markup`<p class="muted">${outcomeCaveat}</p>`,
    outcomeTables(outcomes).map(({ title, columns, rows, notes }) => {
      const cells = rows.map((row) => row.map((cell) => line(cell)));
      const body = markup`<div class="wide">${table(columns, cells)}</div>`;
      const note = notes.length > 0 && prose(notes.join(" "));
      return section(`by-${columns[0]}-${columns[1]}`, title, body, note);
    }),
    mistakes.length > 0 && section("wrong", "Wrong units", [list(mistakes, ""), pager]),
  ];
}

// Outcomes are read one repository at a time, only when somebody looks, and kept for a while.

interface Reading {
  readonly outcomes: Outcomes;
  readonly at: Instant;
}

interface CachedReading {
  last: Reading | null;
  failure: { readonly error: unknown } | null;
  dueAt: Instant;
  work: Promise<void>;
}

const outcomesKeptMinutes = 10;
const retryMs = 60_000;
const patienceMs = 1000;
const repositoriesMax = 100;

/**
 * @returns a function from one repository's runs to the latest reading, which is null while the
 * first is in progress. It rejects with OutsideError.
 */
export function makeOutcomes(archive: Archive, logs: CommitLogs, clock: Clock, stop: AbortSignal) {
  const all = new LRUCache<number, CachedReading>({ max: repositoriesMax });
  let queue = Promise.resolve();
  const pause = () => setImmediate(undefined, { signal: stop });
  const renew = async (
    kept: CachedReading,
    id: number,
    heads: readonly JournalHead[],
  ): Promise<void> => {
    // Access is by the id, so a journal must not lead to the history of another repository.
    const own: CommitLogs = (ref) => (ref.id === id ? logs(ref) : null);
    try {
      const readers = heads.map(
        ({ run }) =>
          () =>
            archive.events(run, 0),
      );
      const outcomes = await readOutcomes(readers, own, clock.now(), pause);
      kept.last = { outcomes, at: clock.now() };
      kept.failure = null;
      kept.dueAt = clock.now() + outcomesKeptMinutes * 60_000;
    } catch (error) {
      kept.failure = { error };
      kept.dueAt = clock.now() + retryMs;
    }
  };
  return async (repository: number, heads: readonly JournalHead[]): Promise<Reading | null> => {
    const kept = all.peek(repository) ?? { last: null, failure: null, dueAt: 0, work: queue };
    all.set(repository, kept);
    if (kept.dueAt <= clock.now()) {
      kept.dueAt = Infinity;
      kept.work = queue = queue.then(() => renew(kept, repository, heads));
    }
    const late = Promise.withResolvers<void>();
    const cancel = clock.at(clock.now() + patienceMs, late.resolve);
    await Promise.race([kept.work, late.promise]).finally(cancel);
    if (kept.failure) throw kept.failure.error;
    return kept.last;
  };
}
