// Finds the issue that Quorum opened with a marker, or opens it.
import { z } from "zod";
import { OutsideError, type IssueDraft, type Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { isWrittenBy, type Identity } from "./comments.ts";

const named = z.object({ id: z.number().int(), number: z.number().int() });
type Named = z.output<typeof named>;

const issue = named.extend({
  body: z.string().nullish(),
  user: z.object({ login: z.string() }).nullable(),
  performed_via_github_app: z.object({ id: z.number() }).nullish(),
  pull_request: z.unknown().optional(),
});

/** GitHub's clock and ours differ by less: further apart, it takes no token of ours. */
const skewMs = 24 * 3_600_000;

/**
 * Only issues of our own are looked at: the marker in anybody else's means nothing. Of several the
 * oldest is taken.
 */
export function makeIssues(
  api: Api,
  identity: () => Promise<Identity>,
): Pick<Repository, "openIssue"> {
  return {
    async openIssue(draft) {
      const ours = await ownSince(api, await identity(), draft.since);
      const there = ours.find(({ body }) => body?.includes(draft.marker));
      const one = there ?? (await open(api, draft));
      if (draft.parent !== undefined) await place(api, one, draft.parent);
      for (const other of ours.filter(({ number }) => draft.blockedBy?.includes(number))) {
        await link(api, one, other);
      }
      return one.number;
    },
  };
}

/** Oldest first. */
async function ownSince(api: Api, identity: Identity, since: number) {
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/issues",
    phase: "read",
    doing: "looking for the issue of a run",
    parameters: { state: "all", since: new Date(since - skewMs).toISOString() },
    shape: z.array(issue),
  });
  return all
    .filter((one) => (one.pull_request ?? null) === null)
    .filter((one) => isWrittenBy(identity, one))
    .toSorted((a, b) => a.number - b.number);
}

async function open(api: Api, { title, body }: IssueDraft): Promise<Named> {
  const made = await api.call({
    route: "POST /repos/{owner}/{repo}/issues",
    phase: "talk",
    doing: "opening the issue of a run",
    parameters: { title, body },
    shape: named,
    expected: [403, 410],
  });
  if (made.ok) return made.value;
  throw new OutsideError(
    "While opening the issue of a run, GitHub refused " +
      `(${made.error.message.slice(0, 300)}). ` +
      "Enable issues and give Quorum write access to them, then comment `/quorum retry`.",
    { outcome: "none", lasting: true },
  );
}

/**
 * Makes it a sub-issue, so that GitHub shows the tree. Its text names the parent as well: where
 * GitHub refuses, because it has a parent already or knows no sub-issues, nothing is missing.
 */
async function place(api: Api, { id }: Named, parent: number): Promise<void> {
  await api.call({
    route: "POST /repos/{owner}/{repo}/issues/{issue_number}/sub_issues",
    phase: "talk",
    doing: `making the issue of a child run a sub-issue of #${parent}`,
    parameters: { issue_number: parent, sub_issue_id: id },
    shape: z.unknown(),
    expected: [403, 404, 410, 422],
  });
}

/**
 * Nothing is missing where GitHub refuses, because the link exists or the server has no such API.
 * Source: GitHub docs, "REST API endpoints for issue dependencies".
 */
async function link(api: Api, { number }: Named, blocker: Named): Promise<void> {
  await api.call({
    route: "POST /repos/{owner}/{repo}/issues/{issue_number}/dependencies/blocked_by",
    phase: "talk",
    doing: `marking #${number} as blocked by #${blocker.number}`,
    parameters: { issue_number: number, issue_id: blocker.id },
    shape: z.unknown(),
    expected: [403, 404, 410, 422],
  });
}
