// Carries out the commands and labels that no job handled, in order, and sends the jobs' unsent
// replies. Those from before the App was installed have no delivery that could bring them.
import type { Log } from "../../../engine/log.ts";
import type { Api } from "../api/request.ts";
import { makeFeed, type Feed, type Item } from "../action/feed.ts";
import { openRequests } from "../action/requests.ts";
import type { Identity } from "../repository/comments.ts";
import { makeGraph } from "../repository/graph.ts";
import { graphqlUrl } from "../repository/repository.ts";
import { ageMsMax, type TriggerContext } from "../trigger/start.ts";
import { wait } from "../waiting.ts";
import type { Place } from "../webhook/outcome.ts";
import type { Takeover } from "./record.ts";

export interface CatchUpParts {
  readonly context: TriggerContext;
  readonly log: Log;
  readonly apiUrl: string;
  api(ref: Place["repository"]): Api;
  identity(): Promise<Identity>;
}

const checkMs = 500;

/** What the repository's lists hold and no job has handled. Throws OutsideError. */
export async function readMissed(parts: CatchUpParts, place: Place, record: Takeover) {
  const { labels, clock } = parts.context;
  const [api, own] = [parts.api(place.repository), await parts.identity()];
  const graph = makeGraph(api, graphqlUrl(parts.apiUrl));
  const feed = makeFeed({ api, graph, place, own, labels, event: { name: "", payload: {} } });
  const since = Math.max(record.since, clock.now() - ageMsMax);
  const { items } = await feed({ since, createdAt: record.createdAt, withEvents: true });
  return items.filter(
    ({ key, issue }) => !Object.hasOwn(record.handled, key) && !record.ownIssues.includes(issue),
  );
}

interface Progress {
  /** Stores the record; called whenever an item is finished. */
  save(record: Takeover): void;
  readonly isOver: () => boolean;
}

/** Retries each item as the inbox would. Rejects only if `save` throws. */
export async function catchUp(
  { context, log }: CatchUpParts,
  record: Takeover,
  items: readonly Item[],
  progress: Progress,
): Promise<void> {
  const { isOver } = progress;
  const { since, createdAt } = record;
  const done: Record<string, number> = {};
  const cursor = { since, createdAt, handled: done, unsent: new Map(record.unsent) };
  const feed: Feed = () => Promise.resolve({ items, isBehind: false });
  const load = () => Promise.resolve();
  const requests = openRequests({ feed, cursor, context, log, load, isOver });
  await requests.read(false);
  let saved = 0;
  for (; !isOver(); await wait(context.clock, checkMs)) {
    const handled = { ...record.handled, ...done };
    if (requests.status() === "done") {
      return progress.save({ ...record, step: "done", handled, owed: {}, unsent: [] });
    }
    if (saved < Object.keys(done).length) progress.save({ ...record, handled });
    saved = Object.keys(done).length;
  }
}
