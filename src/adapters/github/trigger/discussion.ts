// The comments that belong to an issue: its author's and those of people with write access.
import { z } from "zod";
import type { Instant } from "../../../core/kernel.ts";
import type { Actor, IssueSnapshot } from "../../../core/run/started.ts";
import type { Api } from "../api/request.ts";
import type { IssueSeen } from "../webhook/outcome.ts";
import { atLeast, permissionOf } from "../api/permission.ts";

export type Discussion = NonNullable<IssueSnapshot["comments"]>;

const comment = z.object({
  body: z.string().nullish(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  created_at: z.string(),
  updated_at: z.string(),
});

/** A verb with at most one argument says nothing about the issue. */
export const isBareCommand = (body: string): boolean =>
  /^[/@]quorum(?:[^\S\n]+[\w-]+){0,2}(?: anyway)?[.!]?$/i.test(body.trim());

/** GitHub's times are whole seconds, so an edit in the trigger's second may have followed it. */
export const wasSeen = (created: string, updated: string, until: Instant): boolean =>
  updated === created ? Date.parse(updated) <= until : Date.parse(updated) < until;

/**
 * Oldest first, without bots and bare commands. Permission is asked live, once for each person.
 * Throws OutsideError when GitHub cannot say.
 * @param until the trigger: who set it off has not seen what was written or edited later.
 */
export async function discussionOf(
  api: Api,
  issue: Pick<IssueSeen, "number" | "author">,
  until: Instant,
): Promise<Discussion> {
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}/comments",
    phase: "read",
    doing: `reading the comments on #${issue.number}`,
    parameters: { issue_number: issue.number },
    shape: z.array(comment),
  });
  const known = new Map(issue.author ? [[issue.author.id, true]] : []);
  const counts = async (user: Actor): Promise<boolean> => {
    const does = known.get(user.id) ?? atLeast(await permissionOf(api, user), "write");
    known.set(user.id, does);
    return does;
  };
  const kept: Discussion[number][] = [];
  for (const { user, body, created_at: created, updated_at: updated } of all) {
    if (user === null || user.type === "Bot" || !body || isBareCommand(body)) continue;
    if (wasSeen(created, updated, until) && (await counts(user)))
      kept.push({ by: user.login, body });
  }
  return kept;
}
