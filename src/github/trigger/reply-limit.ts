// Limits replies to labels and commands, so that a loop or flood leaves writes for the runs.
import type { Instant } from "../../core/kernel.ts";
import type { RepositoryRef } from "../../core/run/names.ts";
import type { Clock } from "../../engine/ports.ts";

const issueRepliesMax = 20;
/** A quarter of the writes that Quorum allows itself in an hour. */
const installationRepliesMax = 100;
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
) => string | null;

interface Counted {
  readonly at: Instant;
  readonly issue: string;
  readonly marker: string;
  readonly notice: string;
}

/** Counts the replies of the last hour in memory, so a restart resets it. */
export function makeReplyLimit(clock: Clock): ReplyLimit {
  const byInstallation = new Map<number, readonly Counted[]>();
  return ({ installation, id }, number, marker, words) => {
    const [at, issue] = [clock.now(), `${id}/${number}`];
    const all = (byInstallation.get(installation) ?? []).filter((one) => one.at > at - hourMs);
    const here = all.filter((one) => one.issue === issue);
    const before = here.find((one) => one.marker === marker);
    if (before) return words + before.notice;
    if (here.length >= issueRepliesMax || all.length >= installationRepliesMax) return null;
    const notice = noticeAt(here.length + 1, all.length + 1);
    byInstallation.set(installation, [...all, { at, issue, marker, notice }]);
    return words + notice;
  };
}

function noticeAt(onIssue: number, inInstallation: number): string {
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
