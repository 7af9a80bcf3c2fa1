// Limits replies to labels and commands, so that a loop or flood leaves writes for the runs.
import type { Instant } from "../../core/kernel.ts";
import type { RepositoryRef } from "../../core/run/names.ts";
import type { Clock } from "../../engine/ports.ts";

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
 * Counts a reply once per marker, however often it is retried.
 * @returns the text to post, with a notice if it is the last for now; null beyond the limit.
 */
export type ReplyLimit = (
  repository: RepositoryRef,
  issue: number,
  marker: string,
  words: string,
  kind?: Write,
) => string | null;

interface Counted {
  readonly at: Instant;
  readonly issue: string;
  readonly marker: string;
  readonly notice: string;
}

/** Counts the replies of the last hour in memory, so a restart resets it. */
export function makeReplyLimit(clock: Clock): ReplyLimit {
  const counted = new Map<string, readonly Counted[]>();
  return ({ installation, id }, number, marker, words, kind = "reply") => {
    const [at, issue, key] = [clock.now(), `${id}/${number}`, `${installation} ${kind}`];
    const all = (counted.get(key) ?? []).filter((one) => one.at > at - hourMs);
    const here = all.filter((one) => one.issue === issue);
    const before = here.find((one) => one.marker === marker);
    if (before) return words + before.notice;
    const { issueMax, installationMax } = limits[kind];
    if (here.length >= issueMax || all.length >= installationMax) return null;
    const notice = kind === "reply" ? noticeAt(here.length + 1, all.length + 1) : "";
    counted.set(key, [...all, { at, issue, marker, notice }]);
    return words + notice;
  };
}

function noticeAt(onIssue: number, inInstallation: number): string {
  const { issueMax: issueRepliesMax, installationMax: installationRepliesMax } = limits.reply;
  if (onIssue < issueRepliesMax && inInstallation < installationRepliesMax) return "";
  const limit =
    onIssue < issueRepliesMax
      ? `${installationRepliesMax} replies an hour in this installation`
      : `${issueRepliesMax} replies an hour on this issue`;
  return (
    `\n\nQuorum has reached its limit of ${limit}. Labels and commands still take effect, ` +
    "without a reply. See the status comment for progress."
  );
}
