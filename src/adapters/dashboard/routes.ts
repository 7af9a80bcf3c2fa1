// Which page a path shows. Pages get only the viewer's view of the runs, so none can show more.
import type { Health } from "../../engine/dashboard-ports.ts";
import type { Archive } from "../../engine/journal/archive.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import type { CommitLogs } from "../../features/outcomes/engine.ts";
import { isWaiting, makeCatalog, summaryOf, type CatalogView } from "./catalog.ts";
import { noticeReply, pageReply, type Page } from "./frame.ts";
import { markup } from "./html.ts";
import type { Site } from "./http.ts";
import { electionPage } from "./pages/election.ts";
import { healthPage } from "./pages/health.ts";
import { makeOutcomes, outcomesPage } from "./pages/outcomes.ts";
import { runPage } from "./pages/run.ts";
import { runsPage, waitingPage } from "./pages/runs.ts";
import { spendingPage } from "./pages/spending.ts";
import { activityText, count, statePill } from "./parts.ts";
import { shareQuery, type PageContext, type Pages } from "./viewer.ts";

interface Sources {
  readonly archive: Archive;
  /** Null where there is only a journal. */
  readonly health: (() => Promise<Health>) | null;
  readonly github: PageContext["github"];
  readonly commitLogs: CommitLogs;
  readonly clock: Clock;
  /** Ends the reading in the background. */
  readonly stopped: AbortSignal;
}

export function makePages(sources: Sources): Pages {
  const { archive, health, github, commitLogs, clock, stopped } = sources;
  const outcomesOf = makeOutcomes(archive, commitLogs, clock, stopped);
  const viewOf = makeCatalog(archive, clock, stopped);
  const healthNow = health && shareQuery(clock, health);
  const pageAt = async (context: PageContext, view: CatalogView): Promise<Page | null> => {
    switch (context.path.replace(/\/$/, "")) {
      case "":
        return await runsPage(context, view);
      case "/waiting":
        return waitingPage(context, view);
      case "/outcomes":
        return await outcomesPage(context, view, outcomesOf);
      case "/spending":
        return spendingPage(context, view);
      case "/health":
        return healthPage(context, view, (await healthNow?.()) ?? null);
      default:
        return await runOrElectionPage(context, view);
    }
  };
  return async (request) => {
    const view = await viewOf(request.viewer);
    const page = await pageAt({ ...request, github, now: clock.now() }, view);
    if (page === null) {
      const body = markup`<p>It does not exist, or you may not see it.</p>
<a class="button" href="${request.base}">All runs</a>`;
      return noticeReply(404, "Page not found", body);
    }
    const reading = markup`<p id="unread" class="callout busy">Still reading ${count(view.unread)}
of ${count(view.heads.length)} runs. Totals are incomplete until then.</p>`;
    return pageReply(request, page, view.open.filter(isWaiting).length, view.unread > 0 && reading);
  };
}

async function runOrElectionPage(context: PageContext, view: CatalogView): Promise<Page | null> {
  const [, id, focus] = /^\/runs\/(\d+\/[\w-]+)(?:\/([\w-]{1,40}))?$/.exec(context.path) ?? [];
  const head = view.heads.find(({ run }) => run === id);
  if (head === undefined) return null;
  const folded = await view.fold(head, focus);
  const [{ run, polls }, summary] = [folded, summaryOf(head.run, folded)];
  if (run === null || summary.state === "unreadable") {
    const body = markup`<div class="top"><div class="spread"><h1>${summary.title}</h1>
${statePill(summary)}</div><p>${activityText(summary)}</p></div>`;
    return { tab: "Runs", title: summary.title, body };
  }
  const subject = { context, summary, run, polls };
  if (focus === undefined) return runPage(subject);
  const poll = polls.get(focus);
  return poll ? electionPage(subject, poll) : null;
}

/** The site, with a page in place of each error. Only the log gets the cause. */
export const withErrorPage =
  (site: Site, log: Pick<Log, "warn" | "error">): Site =>
  (visit) =>
    site(visit).catch((error: unknown) => {
      const isOutside = error instanceof OutsideError;
      log[isOutside ? "warn" : "error"]({ because: causeOf(error) }, "dashboard page failed");
      const body = markup`<p>Try again in a minute. Quorum's log has the cause.</p>`;
      return noticeReply(isOutside ? 503 : 500, "This page is unavailable", body);
    });
