// What happened anywhere in a repository: the comments and events of all its issues and pulls.
import { reads } from "../access.ts";
import { presentComment, presentIssue, presentIssueEvent } from "../present/issue.ts";
import { unprocessable } from "../refusal.ts";
import { page, reading, type Route } from "../route.ts";
import type { Comment } from "../store.ts";
import { visible } from "../world.ts";

/** GitHub keeps these times to the second. */
const secondOf = (at: number): number => Math.floor(at / 1000);

/** Source: GitHub docs, "List issue comments for a repository": no direction without a sort. */
function sorted(comments: readonly Comment[], query: URLSearchParams): readonly Comment[] {
  const sort = query.get("sort");
  if (sort === null) return comments;
  const timeOf = (one: Comment) => secondOf(sort === "updated" ? one.updatedAt : one.createdAt);
  const rising = comments.toSorted((a, b) => timeOf(a) - timeOf(b));
  return query.get("direction") === "asc" ? rising : rising.reverse();
}

export const activityRoutes: readonly Route[] = [
  reading("/repos/{owner}/{repo}/issues/comments", reads("issues", "pull_requests"), (request) => {
    const { world, repository, query } = request;
    const since = Date.parse(query.get("since") ?? "1970-01-01T00:00:00Z");
    if (Number.isNaN(since)) throw unprocessable("The since parameter must be in ISO 8601 format.");
    const all = [...repository.comments.values()].filter(
      (one) => visible(world, one.createdAt) && secondOf(one.updatedAt) >= secondOf(since),
    );
    const { items, headers } = page(request, sorted(all, query));
    const body = items.map((one) => presentComment(world, repository, one));
    return { status: 200, body, headers };
  }),
  reading("/repos/{owner}/{repo}/issues/events", reads("issues"), (request) => {
    const { world, repository } = request;
    const all = [...repository.issues.values()]
      .flatMap((issue) => issue.events.map((event) => ({ issue, event })))
      .filter(({ event }) => visible(world, event.at))
      .sort((a, b) => b.event.id - a.event.id);
    const { items, headers } = page(request, all);
    const body = items.map(({ issue, event }) => ({
      ...presentIssueEvent(world, repository, event),
      issue: presentIssue(world, repository, issue),
    }));
    return { status: 200, body, headers };
  }),
];
