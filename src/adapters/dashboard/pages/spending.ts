// What model calls cost in 30 days, by day and by repository.
import { dollars } from "../../../core/report/numbers.ts";
import { dayOf } from "../../../engine/stores.ts";
import type { CatalogView } from "../catalog.ts";
import { addUsage, noUsage, tokensOf, type Usage } from "../fold.ts";
import type { Page } from "../frame.ts";
import { markup, type Html, type HtmlValue } from "../html.ts";
import {
  bar,
  cachedShare,
  cost,
  count,
  figures,
  line,
  list,
  paginate,
  section,
  table,
  usageFigures,
} from "../parts.ts";
import type { PageContext } from "../viewer.ts";

const dayMs = 86_400_000;
const daysShown = 30;
const columns = ["Cost", "Calls", "Input tokens", "Cached", "Output tokens"];

export function spendingPage({ query, now, base }: PageContext, view: CatalogView): Page {
  const back = Math.min(500, Math.max(0, Number.parseInt(query.get("back") ?? "", 10) || 0));
  const days = Array.from({ length: daysShown }, (_, i) =>
    dayOf(Math.max(0, now - (back * daysShown + i) * dayMs)),
  );
  const only = query.get("repository");
  const entries = view.entries.filter(({ repository }) => !only || `${repository}` === only);
  const { byDay, byRepository, hasEarlier } = sumUsage(entries, days);
  const total = [...byDay.values()].reduce((a, b) => addUsage(a, b), noUsage);
  const size = (usage: Usage): number => (total.microUsd > 0 ? usage.microUsd : tokensOf(usage));
  const cells = (usage: Usage): readonly HtmlValue[] => [
    markup`${bar(size(usage), size(total))}${dollars(usage.microUsd)}`,
    count(usage.calls),
    count(usage.inputTokens),
    `${count(usage.cachedTokens)} (${cachedShare(usage)})`,
    count(usage.outputTokens),
  ];
  const here = { back: `${back}`, ...(only && { repository: only }) };
  const to = (other: object): string => `?${new URLSearchParams({ ...here, ...other }).toString()}`;
  const ranked = paginate(
    [...byRepository].sort(([, a], [, b]) => size(b) - size(a)),
    query,
  );
  const repositories = ranked.items.map(([id, usage]) => [
    markup`<a href="${to({ repository: `${id}` })}">${line(view.nameOf(id))}</a>`,
    ...cells(usage),
  ]);
  const daily = [...byDay]
    .sort(([a], [b]) => (a < b ? 1 : -1))
    .map(([day, usage]) => [day, ...cells(usage)]);
  const step = (by: number, text: string): Html =>
    markup`<a class="button" href="${to({ back: `${back + by}` })}">${text}</a>`;
  const named = only && entries[0] && markup` in ${line(view.nameOf(entries[0].repository))}`;
  const last = byDay.get(days[0] ?? "") ?? noUsage;
  const unsure = total.interruptedMicroUsd;
  const series = days.toReversed().map((day) => [day, byDay.get(day) ?? noUsage] as const);
  const ofRepositories = [table(["Repository", ...columns], repositories), ranked.pager];
  const body = [
    markup`<div class="top"><h1>Spending${named}</h1>
<p class="muted">Model calls from ${days.at(-1)} to ${days[0]}, in UTC.
${unsure > 0 && `Interrupted calls may have cost up to ${dollars(unsure)} more.`}
${only && markup`<a href="${base}/spending">All repositories</a>`}</p></div>`,
    figures(...usageFigures(total), [
      back === 0 ? "Today" : "Last day",
      dollars(last.microUsd),
      `${count(tokensOf(last))} tokens`,
    ]),
    daily.length === 0 && list([], "No model was called on these days."),
    daily.length > 0 && [
      chart(series, size),
      !only && section("repositories", "By repository", ofRepositories),
      section("days", "By day", table(["Day", ...columns], daily)),
    ],
    markup`<div class="pager">${hasEarlier && step(1, "Earlier")}
${back > 0 && step(-1, "Later")}</div>`,
  ];
  return { tab: "Spending", title: "Spending", body };
}

/** @param days newest first. */
function sumUsage(entries: CatalogView["entries"], days: readonly string[]) {
  const [byDay, byRepository] = [new Map<string, Usage>(), new Map<number, Usage>()];
  const [from = "", to = ""] = [days.at(-1), days[0]];
  let hasEarlier = false;
  for (const { repository, days: own } of entries) {
    for (const [day, usage] of own) {
      hasEarlier ||= day < from;
      if (day < from || day > to) continue;
      byDay.set(day, addUsage(byDay.get(day) ?? noUsage, usage));
      byRepository.set(repository, addUsage(byRepository.get(repository) ?? noUsage, usage));
    }
  }
  return { byDay, byRepository, hasEarlier };
}

/** The table below it has the same figures. */
function chart(days: readonly (readonly [string, Usage])[], size: (usage: Usage) => number): Html {
  const top = days.map(([, usage]) => usage).reduce((a, b) => (size(b) > size(a) ? b : a));
  const amount = (usage: Usage): string => cost(usage.microUsd, tokensOf(usage));
  const bars = days.map(([day, usage], i) => {
    const height = Math.ceil((100 * size(usage)) / Math.max(1, size(top)));
    return markup`<rect x="${i * 10 + 1}" y="${100 - height}" width="8" height="${height}"
 ><title>${day}: ${amount(usage)}</title></rect>`;
  });
  return markup`<div class="card chart" id="chart"><small>Highest day: ${amount(top)}</small>
<svg viewBox="0 0 ${days.length * 10} 100" preserveAspectRatio="none" aria-hidden="true">
${bars}</svg>
<div class="spread"><small>${days[0]?.[0]}</small><small>${days.at(-1)?.[0]}</small></div></div>`;
}
