// What the base branch's commits tell of a unit: when it was merged, and whether it stayed.
import type { Instant } from "../../../core/kernel.ts";
import { isFix } from "../../risk/model/fixes.ts";
import { replaces, shareOf, touches, type Diff } from "./lines.ts";
import type { RunRecord, UnitRecord } from "./record.ts";

/** Fixes count for this long after a merge, and a younger merge is not judged. */
export const windowDays = 30;
export const windowMs = windowDays * 86_400_000;

export interface Commit {
  readonly sha: string;
  readonly at: Instant;
  readonly message: string;
  readonly isMerge: boolean;
}

/** A unit with its run, and the run that a person started, which may be the same. */
export interface Subject {
  readonly unit: UnitRecord;
  readonly run: RunRecord;
  readonly root: RunRecord;
}

export interface Fate {
  /** Null if it is not known to be merged. */
  readonly mergedAt: Instant | null;
  /** The history was read, and has its merge if there is one, and so also what followed. */
  readonly isSeen: boolean;
  readonly later: { readonly kind: "reverted" | "fixed"; readonly by: Commit } | null;
}

/** The share of a unit's lines that makes a commit the same change, whatever its message. */
const sameShare = 0.9;

/** How far the clocks of Quorum and of a committer may differ. */
const skewMs = 300_000;

/** A merge on GitHub has the pull request's title in its body. Other merges have no title. */
export function titleOf({ message, isMerge }: Commit): string {
  const [subject = "", , body = ""] = message.split("\n", 3);
  return isMerge ? (subject.startsWith("Merge pull request #") ? body : "") : subject;
}

const saysRevert = (commit: Commit): boolean =>
  /\b(?:revert(?:s|ed|ing)?|roll(?:ed)? ?back|back(?:ed)? out|undo)\b/iu.test(titleOf(commit));

/** A revert of somebody else's commit may well restore the unit's lines. */
const saysFix = (commit: Commit): boolean =>
  isFix(titleOf(commit)) && !/^revert\b/iu.test(titleOf(commit));

/** Trailers survive a merge, a rebase and most squashes. The others name the pull request. */
function brings({ message }: Commit, { unit, run, root }: Subject): boolean {
  if (`${message}\n`.includes(`Quorum-Run: ${run.run}\nQuorum-Unit: ${unit.id}\n`)) {
    return unit.vote !== null;
  }
  if (root.pull === null || unit.vote === null) return false;
  const [subject = ""] = message.split("\n", 1);
  return (
    subject.endsWith(` (#${root.pull})`) || subject.startsWith(`Merge pull request #${root.pull} `)
  );
}

const journalsMerge = ({ unit, root }: Subject): Instant | null =>
  unit.vote && (unit.mergedAt ?? root.mergedAt);

/** The commits whose changes `fateOf` needs, if they touch the unit's files. */
export function worthReading<C extends Commit>(subject: Subject, commits: readonly C[]): C[] {
  const since = commits.filter(({ at }) => at >= subject.run.startedAt - skewMs);
  const named = since.find((one) => brings(one, subject));
  const until = (journalsMerge(subject) ?? named?.at ?? subject.root.lastAt + windowMs) + windowMs;
  return since.filter(
    (one) => one.at <= until || saysRevert(one) || one.message.startsWith("Reapply "),
  );
}

/**
 * @param commits of the base branch, parents first; null if they could not be read.
 * @param diffs by commit, of those read.
 */
export function fateOf(
  subject: Subject,
  commits: readonly Commit[] | null,
  diffs: ReadonlyMap<string, Diff>,
): Fate {
  const recorded = journalsMerge(subject);
  if (commits === null) return { mergedAt: recorded, isSeen: false, later: null };
  const { diff } = subject.unit;
  const share = ({ sha }: Commit, how: "made" | "undone"): number => {
    const other = diffs.get(sha);
    return other ? shareOf(diff, other, how) : 0;
  };
  const isSame = (one: Commit) =>
    one.at >= subject.run.startedAt - skewMs && share(one, "made") >= sameShare;
  const own = commits.filter((one) => brings(one, subject));
  const landing = own[0] ?? commits.find(isSame);
  if (!landing) return { mergedAt: recorded, isSeen: recorded === null, later: null };
  const mergedAt = recorded ?? landing.at;
  const after = commits
    .slice(commits.indexOf(landing) + 1)
    .filter((one) => !own.includes(one) && !one.message.includes(`Quorum-Run: ${subject.run.run}`));
  const isRecent = ({ at }: Commit): boolean => at <= mergedAt + windowMs;
  const names = ({ message }: Commit, { sha }: Commit) => message.includes(`reverts commit ${sha}`);
  // Code that was only added may have moved to another file, so its removal must say `revert`.
  const undoes = (one: Commit): boolean =>
    [landing, ...own].some((reverted) => names(one, reverted)) ||
    (saysRevert(one) && share(one, "undone") >= 0.5) ||
    (isRecent(one) && replaces(diff) && share(one, "undone") >= sameShare);
  const restored = after.findLastIndex(isSame);
  const revert = after.slice(restored + 1).find(undoes);
  if (revert) return { mergedAt, isSeen: true, later: { kind: "reverted", by: revert } };
  const by = after.find((one) => {
    const other = diffs.get(one.sha);
    return other && isRecent(one) && saysFix(one) && !isSame(one) && touches(diff, other);
  });
  return { mergedAt, isSeen: true, later: by ? { kind: "fixed", by } : null };
}
