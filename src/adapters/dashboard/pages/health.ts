// Whether webhooks, models and limits let the runs proceed. Whatever adds up the repositories of
// others is shown to the operator only.
import { capitalize, dollars, duration, many } from "../../../core/report/numbers.ts";
import type { Health, LimitUse } from "../../../engine/dashboard-ports.ts";
import { dayOf } from "../../../engine/stores.ts";
import { repositoryOf, yesterdayOf, type CatalogView, type RunSummary } from "../catalog.ts";
import { addUsage, noUsage, tokensOf, type Usage } from "../fold.ts";
import type { Page } from "../frame.ts";
import { markup, type Html, type HtmlValue } from "../html.ts";
import {
  bar,
  count,
  facts,
  issueLink,
  line,
  list,
  pill,
  prose,
  runLink,
  section,
  table,
  timeAgo,
} from "../parts.ts";
import { maySee, type PageContext } from "../viewer.ts";

const rowsMax = 20;
const lateMs = 60_000;

/** @param health null where there is only a journal. */
export function healthPage(context: PageContext, view: CatalogView, health: Health | null): Page {
  const isOperator = context.viewer.repositories === null;
  const failing = view.open.filter(({ failure, isOverBudget }) => failure && !isOverBudget);
  const latest = failing.toSorted((a, b) => (b.failure?.at ?? 0) - (a.failure?.at ?? 0));
  const shared = isOperator
    ? (health?.limits ?? []).map((use) => limitRow(line(use.name), use))
    : [];
  const limits = [
    ...shared.slice(0, 2 * rowsMax),
    ...dayLimitRows(context, view),
    ...runLimitRows(context, view),
  ];
  const failures = latest.slice(0, rowsMax).map((run) => failureRow(context, run));
  const scope = isOperator ? "all repositories" : "the repositories that you can read";
  const near = "A run is listed from 80% of its budget.";
  const body = [
    markup`<div class="top"><h1>Health</h1><p class="muted">For ${scope}.</p></div>`,
    health && section("webhooks", "Webhooks", webhookList(context, view, health)),
    section("models", "Models", modelList(context, view), "Today and yesterday, in UTC."),
    section("limits", "Limits", list(limits, "No limit is in use."), near),
    section("failures", "Failing actions", [
      list(failures, "No action is failing."),
      latest.length > rowsMax && facts(`And ${many(latest.length - rowsMax, "more run")}`),
    ]),
    isOperator && health?.workers && section("workers", "Workers", workerTable(health)),
  ];
  return { tab: "Health", title: "Health", body };
}

const row = (name: HtmlValue, status: HtmlValue, ...more: readonly HtmlValue[]): Html =>
  markup`<li><div class="spread"><h3>${name}</h3>${status}</div>${more}</li>`;

function webhookList(
  { viewer, now }: PageContext,
  view: CatalogView,
  { backlog, deliveredAt }: Health,
): Html {
  const own = backlog.filter(({ repository }) => maySee(viewer, repository));
  const [waiting, dead] = [sum(own.map((one) => one.waiting)), sum(own.map((one) => one.dead))];
  const isLate = ({ since }: (typeof own)[number]): boolean =>
    since !== null && now - since > lateMs;
  const troubled = own.filter((one) => one.dead > 0 || isLate(one));
  const status =
    dead > 0
      ? pill("bad", "Failing")
      : troubled.length > 0
        ? pill("warn", "Delayed")
        : pill("good", "Up to date");
  const last =
    deliveredAt === null ? "None has arrived" : markup`Latest ${timeAgo(deliveredAt, now)}`;
  const total = facts(
    `${count(waiting)} waiting`,
    `${count(dead)} given up`,
    viewer.repositories === null && last,
  );
  const rows = troubled
    .slice(0, rowsMax)
    .map((one) =>
      row(
        one.repository === 0 ? "No repository" : line(view.nameOf(one.repository)),
        null,
        facts(
          `${count(one.waiting)} waiting`,
          `${count(one.dead)} given up`,
          one.since !== null && markup`Oldest ${timeAgo(one.since, now)}`,
        ),
        one.because && markup`<p>${prose(one.because, 400)}</p>`,
      ),
    );
  return list([row("Deliveries", status, total), ...rows], "");
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

function modelList({ now }: PageContext, view: CatalogView): Html {
  const recent = view.entries
    .flatMap((entry) => entry.models)
    .filter(({ day }) => day >= yesterdayOf(now));
  const rows = [...Map.groupBy(recent, ({ name }) => name)].map(([name, days]) => {
    const total = (key: "samples" | "spoiled" | "failures") =>
      count(sum(days.map((one) => one[key])));
    const last = days.reduce((latest, { answeredAt }) => Math.max(latest, answeredAt), 0);
    const down = view.open.filter(({ modelsDown }) => modelsDown.includes(name)).length;
    const failedAt = days.reduce((latest, one) => Math.max(latest, one.failedAt), 0);
    const working = failedAt > last ? pill("warn", "Last call failed") : pill("good", "Answering");
    return row(
      line(name),
      down > 0 ? pill("bad", `Unusable in ${many(down, "run")}`) : working,
      facts(
        `${total("samples")} samples`,
        `${total("spoiled")} spoiled`,
        `${total("failures")} failed calls`,
        last > 0 && markup`Last answer ${timeAgo(last, now)}`,
      ),
    );
  });
  return list(rows.slice(0, rowsMax), "No model was asked.");
}

function limitRow(
  name: HtmlValue,
  { used, limit, unit, waiting = 0, pausedMs = 0 }: Omit<LimitUse, "name">,
  isReached = false,
): Html {
  const format = (n: number): string => (unit === "microUsd" ? dollars(n) : count(n));
  const noun = { microUsd: "", tokens: " tokens", slots: " in use" }[unit];
  const paused = pausedMs > 0 && pill("warn", `Paused for ${duration(pausedMs)}`);
  const queue = waiting > 0 && `${count(waiting)} waiting`;
  if (limit === null) return row(name, paused, facts(format(used) + noun, queue));
  const isFull = isReached || used >= limit;
  const tone = isFull && unit !== "slots" ? "bad" : used >= 0.8 * limit ? "warn" : "good";
  const share = isFull ? "Reached" : `${Math.floor((100 * used) / limit)}%`;
  const amount = markup`${bar(used, limit, tone)}${format(used)} of ${format(limit)}${noun}`;
  return row(name, paused || pill(tone, share), facts(amount, queue));
}

/** Of a limit in dollars and one in tokens, the one that is closer. */
function closestLimit(
  usd: number | null,
  tokens: number | null,
  used: Pick<RunSummary, "microUsd" | "tokens">,
) {
  const uses = [
    ...(usd === null ? [] : [{ unit: "microUsd", used: used.microUsd, limit: usd * 1e6 } as const]),
    ...(tokens === null ? [] : [{ unit: "tokens", used: used.tokens, limit: tokens } as const]),
  ];
  return uses
    .map((use) => ({ ...use, share: use.used / use.limit }))
    .sort(byShare)
    .slice(0, 1);
}

const byShare = (a: { share: number }, b: { share: number }): number => b.share - a.share;

/** Each repository's daily budget, as its newest open run has it. */
function dayLimitRows({ now }: PageContext, view: CatalogView): readonly Html[] {
  const [today, spent] = [dayOf(now), new Map<number, Usage>()];
  for (const { repository, days } of view.entries) {
    const usage = days.find(([day]) => day === today)?.[1];
    if (usage) spent.set(repository, addUsage(spent.get(repository) ?? noUsage, usage));
  }
  const budgets = new Map(
    view.open
      .toReversed()
      .flatMap(({ id, budget }) => (budget ? [[repositoryOf(id), budget] as const] : [])),
  );
  const uses = [...budgets].flatMap(([id, { repositoryDayUsd, repositoryDayTokens }]) => {
    const usage = spent.get(id) ?? noUsage;
    const used = { microUsd: usage.microUsd, tokens: tokensOf(usage) };
    return closestLimit(repositoryDayUsd, repositoryDayTokens, used).map((use) => ({ ...use, id }));
  });
  const top = uses.sort(byShare).slice(0, rowsMax);
  return top.map((use) => limitRow(markup`Today in ${line(view.nameOf(use.id))}`, use));
}

function runLimitRows(context: PageContext, view: CatalogView): readonly Html[] {
  const uses = view.open.flatMap((run) =>
    run.budget
      ? closestLimit(run.budget.runUsd, run.budget.runTokens, run).map((use) => ({ ...use, run }))
      : [],
  );
  const near = uses.filter(({ share, run }) => share >= 0.8 || run.isOverBudget).sort(byShare);
  return near
    .slice(0, rowsMax)
    .map((use) => limitRow(runLink(context, use.run), use, use.run.isOverBudget));
}

function failureRow(context: PageContext, run: RunSummary): Html {
  const { times = 0, because = "", at = 0, lasting, retryAfterMs } = run.failure ?? {};
  const next = lasting
    ? pill("bad", "Blocked")
    : pill("warn", retryAfterMs ? "Waiting for a limit" : "Retrying");
  return row(
    runLink(context, run),
    next,
    markup`<p>${prose(capitalize(because), 400)}</p>`,
    facts(issueLink(context, run), `Failed ${many(times, "time")}`, timeAgo(at, context.now)),
  );
}

function workerTable({ workers: all = [], orphans = 0 }: Health): HtmlValue {
  const rows = all.map(({ id, host, role, shards, isAlive }) => [
    markup`${line(host)}<small>${line(id)}</small>`,
    role,
    shards,
    isAlive ? pill("good", "Alive") : pill("bad", "Lease expired"),
  ]);
  const warning = `${many(orphans, "shard")} without a worker: their repositories wait.`;
  return [
    orphans > 0 && markup`<p class="callout bad">${warning}</p>`,
    rows.length > 0
      ? table(["Host", "Role", "Shards", "State"], rows)
      : list([], "No worker is running."),
  ];
}
