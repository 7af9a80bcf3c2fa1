// Routes of the reactions to issues, to their comments and to comments in review threads.
import { z } from "zod";
import { reads, writes } from "../access.ts";
import { presentUser } from "../present/account.ts";
import { addReaction, contents, reactionsTo, type Reaction } from "../reactions.ts";
import { notFound } from "../refusal.ts";
import { reviewCommentIn } from "../review-threads.ts";
import { answer, issueIn, numberIn, reading, writing, type Route } from "../route.ts";
import type { Issue, Repository } from "../store.ts";
import { iso, nodeId, type World } from "../world.ts";

/** The id of what is reacted to, and the issue or pull request that it is on. */
type Find = (
  repository: Repository,
  params: Readonly<Record<string, string>>,
) => { readonly id: number; readonly issue: Issue };

const subjects: Readonly<Record<string, Find>> = {
  "issues/{issue_number}"(repository, params) {
    const issue = issueIn(repository, params);
    return { id: issue.id, issue };
  },
  "issues/comments/{comment_id}"(repository, params) {
    const comment = repository.comments.get(numberIn(params, "comment_id"));
    if (comment === undefined) throw notFound();
    return comment;
  },
  "pulls/comments/{comment_id}"(repository, params) {
    const { comment, pull } = reviewCommentIn(repository, numberIn(params, "comment_id"));
    return { id: comment.id, issue: pull.issue };
  },
};

const present = (world: World, one: Reaction) => ({
  id: one.id,
  node_id: nodeId("Reaction", one.id),
  user: presentUser(world, one.user),
  content: one.content,
  created_at: iso(one.createdAt),
});

export const reactionRoutes: readonly Route[] = Object.entries(subjects).flatMap(([at, find]) => {
  const path = `/repos/{owner}/{repo}/${at}/reactions`;
  const kind = (...all: Parameters<Find>) => (find(...all).issue.pull ? "pull_requests" : "issues");
  return [
    reading(
      path,
      (...all) => reads(kind(...all)),
      ({ world, repository, params }) => {
        const all = reactionsTo(repository, find(repository, params).id);
        return answer(all.map((one) => present(world, one)));
      },
    ),
    writing(
      `POST ${path}`,
      (...all) => writes(kind(...all), "read"),
      z.object({ content: z.enum(contents) }),
      (doing) => {
        const { id } = find(doing.repository, doing.params);
        const { reaction, isNew } = addReaction(doing, id, doing.input.content);
        return answer(present(doing.world, reaction), isNew ? 201 : 200);
      },
    ),
  ];
});
