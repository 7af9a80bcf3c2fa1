// The list of runs, open ones first, and the list of those that wait for a person.
import { many } from "../../../core/report/numbers.ts";
import { percentileText } from "../../../features/risk/report.ts";
import { isWaiting, repositoryOf, type CatalogView, type RunSummary } from "../catalog.ts";
import type { Page } from "../frame.ts";
import { markup, type Html } from "../html.ts";
import {
  activityText,
  bar,
  cost,
  count,
  facts,
  issueLink,
  line,
  list,
  needsCallout,
  paginate,
  runHeading,
  timeAgo,
} from "../parts.ts";
import type { PageContext } from "../viewer.ts";

export async function runsPage(context: PageContext, view: CatalogView): Promise<Page> {
  const { query, base } = context;
  const repository = query.get("repository");
  const heads = view.heads.filter(
    ({ run }) => !repository || `${repositoryOf(run)}` === repository,
  );
  const [open, ended] = [heads.filter((one) => !one.ended), heads.filter((one) => one.ended)];
  const groups = { all: [...open, ...ended], open, ended };
  const chosen = (["open", "ended"] as const).find((one) => one === query.get("state")) ?? "all";
  const { items, pager } = paginate(groups[chosen], query);
  const rows: Html[] = [];
  for (const head of items) rows.push(row(context, await view.summary(head)));
  const filter = (state: keyof typeof groups, name: string): Html => {
    const other = new URLSearchParams({ state, ...(repository && { repository }) });
    return markup`<a class="button" href="?${other.toString()}"
${state === chosen && markup` aria-current="true"`}>${name} ${count(groups[state].length)}</a>`;
  };
  // The name comes from a visible run, never from the query.
  const only = repository && heads[0] && line(view.nameOf(repositoryOf(heads[0].run)));
  const none = heads.length > 0 ? "No such runs." : "No runs yet. Label an issue to start one.";
  return {
    tab: "Runs",
    title: "Runs",
    body: markup`<div class="top"><h1>Runs${only && markup` in ${only}`}</h1>
<nav class="wrap" aria-label="Filter">${filter("all", "All")} ${filter("open", "Open")}
${filter("ended", "Ended")}
${repository && markup`<a href="${base}">All repositories</a>`}</nav></div>
${list(rows, none)}${pager}`,
  };
}

function row(context: PageContext, run: RunSummary): Html {
  const { merged, units } = run;
  const progress = markup`${bar(merged, units, "good")}${merged} of ${many(units, "unit")} merged`;
  return markup`<li id="run-${run.id}">${runHeading(context, run)}<p>${activityText(run)}</p>
${facts(
  issueLink(context, run),
  units > 0 && progress,
  cost(run.microUsd, run.tokens),
  timeAgo(run.revisedAt, context.now),
)}</li>`;
}

/** A run without a percentile is neither more nor less urgent than a usual change. */
const rank = ({ risk }: RunSummary): number => risk ?? 50;

export function waitingPage(context: PageContext, view: CatalogView): Page {
  const waiting = view.open
    .filter(isWaiting)
    .toSorted((a, b) => rank(b) - rank(a) || a.revisedAt - b.revisedAt);
  const { items, pager } = paginate(waiting, context.query);
  const rows = items.map(
    (run) => markup`<li id="run-${run.id}">${runHeading(context, run)}
${facts(
  issueLink(context, run),
  run.risk !== null && `review risk: ${percentileText(run.risk)}`,
  timeAgo(run.revisedAt, context.now),
)}
<p>${activityText(run)}</p>${needsCallout(context, run)}</li>`,
  );
  return {
    tab: "Waiting",
    title: "Waiting for a person",
    body: markup`<div class="top"><h1>Waiting for a person</h1>
<p class="muted">Highest review risk first, then longest.
Write the command as a comment on the issue.</p></div>
${list(rows, "Nothing is waiting for you.")}${pager}`,
  };
}
