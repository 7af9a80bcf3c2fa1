// Titles and descriptions of simulated pull requests: their history, a check of their wording, and
// the records from which the real handler of ticks reads them.
import {
  hasOwnTitle,
  mergeDescriptions,
} from "../../src/adapters/github/repository/pull-description-edits.ts";
import type { Check, Wording } from "../../src/core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../src/core/kernel.ts";
import { standsAt, type Hub, type Pull, type Version } from "./hub.ts";

export const wordsOf = (pull: Pull | undefined): Version =>
  pull?.versions?.at(-1) ?? { title: "", body: "", by: null, at: 0 };

export function edit(pull: Pull | undefined, at: number, change: Partial<Version>): void {
  const last = wordsOf(pull);
  const next = { ...last, by: null, ...change, at: at - (at % 1000) };
  if (pull && (next.title !== last.title || next.body !== last.body))
    (pull.versions ??= []).push(next);
}

export const rewrite = (
  pull: Pull | undefined,
  at: number,
  draft: Pick<Version, "title" | "body">,
) => edit(pull, at, mergeDescriptions(wordsOf(pull), draft));

export const readWording = (pull: Pull | undefined) => ({
  ...wordsOf(pull),
  isOwnTitle: hasOwnTitle(wordsOf(pull)),
});

export function reword(
  pull: Pull | undefined,
  at: number,
  { title, addition = "" }: Wording,
): void {
  const { body } = wordsOf(pull);
  edit(pull, at, {
    ...(title && { title }),
    body: body.includes(addition) ? body : `${body}\n\n${addition}`,
  });
}

export const wordingRules = [
  {
    name: "PR title",
    summary: "The title must follow Conventional Commits",
    isMet: ({ title }: Version) => /^\w+(?:\(.+\))?: /u.test(title),
  },
  {
    name: "PR description",
    summary: 'The description is missing the section "## Testing"',
    isMet: ({ body }: Version) => body.split("## Testing").length === 2,
  },
  { name: "none", summary: "", isMet: () => true },
] as const;

export type WordingRule = (typeof wordingRules)[number];

/** Like an App's check, it follows each edit. */
export function failedWording(hub: Hub, head: Sha, { isMet, ...rule }: WordingRule): Check[] {
  const fails = hub.pulls.some(
    (one) => one.state === "open" && standsAt(hub, one.branch) === head && !isMet(wordsOf(one)),
  );
  return fails
    ? [{ ...rule, app: "policy", status: "completed", conclusion: "failure", url: null }]
    : [];
}

/** As in GitHub's answers and webhooks. */
export function pullRecord(hub: Hub, pull: Pull) {
  const { title, body, at } = wordsOf(pull);
  const [side, time] = [
    (ref: string) => ({ ref, sha: standsAt(hub, ref), repo: { id: 1 } }),
    new Date(at).toISOString(),
  ];
  const state = {
    state: pull.state === "open" ? "open" : "closed",
    merged_at: pull.state === "merged" ? time : null,
  };
  const about = { number: pull.number, node_id: "", title, body, user: null, labels: [] };
  return { ...about, ...state, updated_at: time, head: side(pull.branch), base: side(pull.base) };
}

export const versionsOf = (hub: Hub, number: number, now: number) =>
  (hub.pulls.find((one) => one.number === number)?.versions ?? [])
    .filter(({ at }) => at + hub.lagMs <= now)
    .map((one) => ({ ...one, isDeleted: false }));
