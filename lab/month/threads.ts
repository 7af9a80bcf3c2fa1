// Issues and pull requests as a person sees them on the forge: all that people and the audit know.
import { z } from "zod";
import { findRepository } from "../forge/admin.ts";
import type { Forge } from "../forge/forge.ts";
import { reactionsTo } from "../forge/reactions.ts";
import type { Issue, Pull, Repository } from "../forge/store.ts";

export const bot = "quorum[bot]";

interface Revision {
  readonly at: number;
  readonly body: string;
}

export interface Post extends Revision {
  readonly id: number;
  readonly by: string;
  /** For a review and its comments: its verdict, or the line that it is about. */
  readonly review?: string;
  /** The first comment of its review thread. */
  readonly replyTo?: number;
  /** Its edit history, oldest first; the last one is `body`. */
  readonly revisions: readonly Revision[];
  readonly reactions: readonly string[];
}

interface PullView {
  readonly head: string;
  readonly sha: string;
  readonly base: string;
  readonly isDraft: boolean;
  readonly isMerged: boolean;
  /** The newest check of each name on its head. */
  readonly checks: readonly { name: string; result: string; title: string }[];
}

export interface Thread {
  readonly repository: string;
  readonly number: number;
  readonly title: string;
  readonly body: string;
  readonly by: string;
  readonly at: number;
  readonly closedAt: number | null;
  readonly posts: readonly Post[];
  /** Such as `labeled quorum` and `merged`. */
  readonly events: readonly { readonly at: number; readonly by: string; readonly what: string }[];
  readonly pull: PullView | null;
}

export type PullThread = Thread & { readonly pull: PullView };

const written = z.object({ comment: z.object({ id: z.number(), body: z.string() }) });
const edited = z.object({
  issue: z.object({ id: z.number() }),
  sender: z.object({ login: z.string() }),
});

/** Starts to keep the edit history of comments. @returns what reads a repository's threads. */
export function watchThreads(forge: Forge): (repository: string) => readonly Thread[] {
  const history = new Map<number, readonly Revision[]>();
  const edits: { readonly issue: number; readonly at: number; readonly by: string }[] = [];
  forge.subscribe(({ name, payload }) => {
    if (name === "issues" && payload["action"] === "edited") {
      const { issue, sender } = edited.parse(payload);
      edits.push({ issue: issue.id, at: forge.world.now(), by: sender.login });
    }
    if (name !== "issue_comment") return;
    const { id, body } = written.parse(payload).comment;
    history.set(id, [...(history.get(id) ?? []), { at: forge.world.now(), body }]);
  });
  return (name) => {
    const repository = findRepository(forge.world, name);
    if (repository === null) return [];
    return [...repository.issues.values()].map((issue) => ({
      repository: name,
      number: issue.number,
      title: issue.title,
      body: issue.body ?? "",
      by: issue.author.user.login,
      at: issue.createdAt,
      closedAt: issue.state === "open" ? null : issue.closedAt,
      posts: postsOf(repository, issue, history),
      events: [
        ...edits
          .filter((one) => one.issue === issue.id)
          .map(({ at, by }) => ({ at, by, what: "edited" })),
        ...issue.events.map(({ at, actor, event, label }) => ({
          at,
          by: actor.user.login,
          what: label ? `${event} ${label.name}` : event,
        })),
      ].toSorted((a, b) => a.at - b.at),
      pull: issue.pull && pullOf(repository, issue.pull),
    }));
  };
}

function postsOf(
  repository: Repository,
  issue: Issue,
  history: ReadonlyMap<number, readonly Revision[]>,
): readonly Post[] {
  const own = [...repository.comments.values()]
    .filter((one) => one.issue === issue)
    .map(({ id, author, body, createdAt: at }) => ({
      id,
      by: author.user.login,
      at,
      body,
      revisions: history.get(id) ?? [],
      reactions: reactionsTo(repository, id).map(({ content }) => content),
    }));
  const reviews = (issue.pull?.reviews ?? []).flatMap((one): Post[] => {
    const shared = { by: one.author.user.login, at: one.submittedAt, revisions: [], reactions: [] };
    const lines = (one.comments ?? []).map(({ id, body, path, line, replyTo }) => ({
      ...shared,
      id,
      body,
      review: `on ${path}:${line}`,
      ...(replyTo !== null && { replyTo }),
    }));
    const review = one.state.toLowerCase().replace("_", " ");
    const isEmpty = one.body === "" && one.state === "COMMENTED";
    return isEmpty ? lines : [{ ...shared, id: one.id, body: one.body, review }, ...lines];
  });
  return [...own, ...reviews].toSorted((a, b) => a.id - b.id);
}

function pullOf({ runs }: Repository, pull: Pull): PullView {
  const onHead = [...runs.values()].filter(({ suite }) => suite.headSha === pull.headSha);
  const checks = [...new Map(onHead.map((one) => [one.name, one])).values()];
  return {
    head: pull.headRef,
    sha: pull.headSha,
    base: pull.baseRef,
    isDraft: pull.draft,
    isMerged: pull.mergedAt !== null,
    checks: checks.map(({ name, conclusion, status, output }) => ({
      name,
      result: conclusion ?? status,
      title: output.title ?? "",
    })),
  };
}

/** The pull requests from the branches of an issue's runs, oldest first. */
export const pullsFor = (all: readonly Thread[], issue: Thread): readonly PullThread[] =>
  all.filter(
    (one): one is PullThread =>
      one.repository === issue.repository &&
      one.pull?.head.startsWith(`quorum/${issue.number}-`) === true,
  );

export const isStatus = ({ by, body }: Post): boolean =>
  by === bot && body.includes("<!-- quorum:status ");

/** The first words of a status, such as `working` or `done`. */
export const stateIn = (status: string): string =>
  /\*\*Quorum:\*\* (.+?) ·/u.exec(status)?.[1] ?? "";

/** What a status asks of people; empty for nothing. */
export const needsIn = (status: string): string =>
  /\*\*(?:Needs you|To continue):\*\*\n((?:.+\n?)+)/u.exec(status)?.[1]?.trim() ??
  /^Comment `\/quorum approve.*/mu.exec(status)?.[0] ??
  "";

/** The numbers that a text refers to. */
export const numbersIn = (text: string): readonly number[] =>
  [...text.matchAll(/#\W?(\d+)\b/gu)].map(([, number]) => Number(number));
