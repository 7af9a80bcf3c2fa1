// Compares two commits: their merge base, the changed paths, and the commits of others.
import { z } from "zod";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Repository } from "../../../engine/ports.ts";
import * as answers from "../api/responses.ts";
import type { Api } from "../api/request.ts";
import { earlierBots, type Identity } from "./comments.ts";

const account = z.object({ login: z.string().optional() }).nullable();
const signature = z.object({ name: z.string().optional() }).nullable();
const comparison = z.object({
  merge_base_commit: answers.object,
  commits: z.array(
    answers.object.extend({
      author: account,
      committer: account,
      commit: z.object({ message: z.string(), author: signature, committer: signature }),
    }),
  ),
  files: z
    .array(z.object({ filename: z.string(), previous_filename: z.string().optional() }))
    .default([]),
});

/**
 * Reads the first 100 commits and 300 files. The function throws OutsideError when GitHub fails.
 */
export function makeCompare(api: Api, identity: () => Promise<Identity>): Repository["compare"] {
  return async (target, head) => {
    const found = await api.want({
      route: "GET /repos/{owner}/{repo}/compare/{basehead}",
      phase: "read",
      doing: `comparing ${head.slice(0, 12)} with ${target.slice(0, 12)}`,
      parameters: { basehead: `${target}...${head}`, per_page: 100 },
      shape: comparison,
    });
    // GitHub itself is the committer of what an app commits through the API.
    const self = await identity();
    const commits = found.commits.flatMap(({ sha, author, committer, commit }) => {
      // Every workflow commits as the same account, so only the trailer tells Quorum's apart.
      const hasTrailer = /^Quorum-Run: /m.test(commit.message);
      const own = [self.login, "web-flow", "GitHub"].filter((name) => name !== actionsApp.login);
      if (hasTrailer) own.push(actionsApp.login, ...earlierBots(self));
      const by = [
        author?.login ?? commit.author?.name,
        committer?.login ?? commit.committer?.name,
      ].find((name) => name !== undefined && !own.includes(name));
      const subject = commit.message.split("\n", 1).join("").slice(0, 100);
      return by === undefined ? [] : [{ sha, by: by.slice(0, 60), subject }];
    });
    const paths = found.files.flatMap((one) => [one.filename].concat(one.previous_filename ?? []));
    return { base: found.merge_base_commit.sha, commits, paths };
  };
}
