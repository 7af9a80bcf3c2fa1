// Limits replies to labels and commands, so that a loop or flood leaves writes for the runs.
import type { Instant } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { localLimits } from "../../../engine/limits/local.ts";
import type { Clock } from "../../../engine/ports.ts";
import { allowance, hourWindow, spend } from "../api/rate-limit.ts";

/**
 * In an hour. Each kind has limits of its own, so that reactions and the notices that anybody can
 * cause leave the replies to maintainers. Quorum allows itself 400 writes in all.
 */
const limits = {
  reply: { issueMax: 20, installationMax: 100 },
  reaction: { issueMax: 40, installationMax: 100 },
  notice: { issueMax: 20, installationMax: 30 },
  /** Of the settings, on a pull request from a fork. */
  check: { issueMax: 10, installationMax: 30 },
};

export type Write = keyof typeof limits;

const hourMs = 3_600_000;

/**
 * Counts a reply once per marker, however often it is retried. Throws OutsideError.
 * @returns the text to post, with a notice if it is the last for now; null beyond the limit.
 */
export type ReplyLimit = (
  repository: RepositoryRef,
  issue: number,
  marker: string,
  words: string,
  kind?: Write,
) => Promise<string | null>;

interface Counted {
  readonly at: Instant;
  readonly issue: string;
  readonly marker: string;
  /** Null if the installation has no reply left. */
  readonly notice: Promise<string | null>;
}

/** An installation's count is kept in `shared`; an issue's in memory, so a restart resets it. */
export function makeReplyLimit(clock: Clock, shared = localLimits(clock)): ReplyLimit {
  const counted = new Map<string, Set<Counted>>();

  async function count({ installation, id }: RepositoryRef, kind: Write, onIssue: number) {
    const rule = allowance(hourWindow(limits[kind].installationMax));
    const limit = shared.open(`installation ${installation} ${kind}`, rule);
    if (!(await spend(limit, id))) return null;
    return kind === "reply" ? noticeAt(onIssue, limit.view().starts) : "";
  }

  return async (repository, number, marker, words, kind = "reply") => {
    const [at, key] = [clock.now(), `${repository.installation} ${kind}`];
    const all = counted.get(key) ?? new Set<Counted>();
    counted.set(key, all);
    for (const old of all) if (old.at <= at - hourMs) all.delete(old);
    const issue = `${repository.id}/${number}`;
    const here = [...all].filter((one) => one.issue === issue);
    const before = here.find((one) => one.marker === marker);
    if (!before && here.length >= limits[kind].issueMax) return null;
    const own = before ?? { at, issue, marker, notice: count(repository, kind, here.length + 1) };
    all.add(own);
    let notice: string | null = null;
    try {
      notice = await own.notice;
      return notice === null ? null : words + notice;
    } finally {
      if (notice === null) all.delete(own);
    }
  };
}

function noticeAt(onIssue: number, inInstallation: number): string {
  const { issueMax: issueRepliesMax, installationMax: installationRepliesMax } = limits.reply;
  if (onIssue < issueRepliesMax && inInstallation !== installationRepliesMax) return "";
  const limit =
    onIssue < issueRepliesMax
      ? `${installationRepliesMax} replies an hour in this installation`
      : `${issueRepliesMax} replies an hour on this issue`;
  return (
    `\n\nQuorum has reached its limit of ${limit}. Labels and commands still take effect, ` +
    "without a reply. See the status comment for progress."
  );
}
