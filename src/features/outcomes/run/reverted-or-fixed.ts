// What the base branch's commits tell of a unit: when it was merged, and whether it was later
// reverted or fixed.
import type { Instant } from "../../../core/kernel.ts";
import { isFixMessage } from "../../risk/model.ts";
import { replacesLines, shareOf, touchesUnit, type Diff } from "./matching-lines.ts";
import type { RunRecord, UnitRecord } from "./unit-record.ts";

/** Fixes count for this long after a merge, and a younger merge is not judged. */
export const outcomeWindowDays = 30;
export const outcomeWindowMs = outcomeWindowDays * 86_400_000;

export interface BaseCommit {
  readonly sha: string;
  readonly at: Instant;
  readonly message: string;
  readonly isMerge: boolean;
}

/** A unit with its run, and the run that a person started, which may be the same. */
export interface UnitWithRuns {
  readonly unit: UnitRecord;
  readonly run: RunRecord;
  readonly root: RunRecord;
}

export interface Fate {
  /** Null if it is not known to be merged. */
  readonly mergedAt: Instant | null;
  /** The history was read, and has its merge if there is one, and so also what followed. */
  readonly isSeen: boolean;
  readonly later: { readonly kind: "reverted" | "fixed"; readonly by: BaseCommit } | null;
}

/** The share of a unit's lines that makes a commit the same change, whatever its message. */
const sameShare = 0.9;

/** How far the clocks of Quorum and of a committer may differ. */
const skewMs = 300_000;

/** A merge on GitHub has the pull request's title in its body. Other merges have no title. */
export function commitTitleOf({ message, isMerge }: BaseCommit): string {
  const [subject = "", , body = ""] = message.split("\n", 3);
  return isMerge ? (subject.startsWith("Merge pull request #") ? body : "") : subject;
}

const saysRevert = (commit: BaseCommit): boolean =>
  /\b(?:revert(?:s|ed|ing)?|roll(?:ed)? ?back|back(?:ed)? out|undo)\b/iu.test(
    commitTitleOf(commit),
  );

/** A revert of somebody else's commit may well restore the unit's lines. */
const saysFix = (commit: BaseCommit): boolean =>
  isFixMessage(commitTitleOf(commit)) && !/^revert\b/iu.test(commitTitleOf(commit));

/**
 * Whether a commit brings the unit to the base branch. Trailers survive a merge, a rebase and most
 * squashes; other commits are recognized by the number of the pull request.
 */
function bringsUnit({ message }: BaseCommit, { unit, run, root }: UnitWithRuns): boolean {
  if (`${message}\n`.includes(`Quorum-Run: ${run.run}\nQuorum-Unit: ${unit.id}\n`)) {
    return unit.vote !== null;
  }
  if (root.pull === null || unit.vote === null) return false;
  const [subject = ""] = message.split("\n", 1);
  return (
    subject.endsWith(` (#${root.pull})`) || subject.startsWith(`Merge pull request #${root.pull} `)
  );
}

const recordedMergeAt = ({ unit, root }: UnitWithRuns): Instant | null =>
  unit.vote && (unit.mergedAt ?? root.mergedAt);

/** The commits whose changes `fateOf` needs, if they touch the unit's files. */
export function commitsWorthReading<C extends BaseCommit>(
  subject: UnitWithRuns,
  commits: readonly C[],
): C[] {
  const since = commits.filter(({ at }) => at >= subject.run.startedAt - skewMs);
  const named = since.find((one) => bringsUnit(one, subject));
  const until =
    (recordedMergeAt(subject) ?? named?.at ?? subject.root.lastAt + outcomeWindowMs) +
    outcomeWindowMs;
  return since.filter(
    (one) => one.at <= until || saysRevert(one) || one.message.startsWith("Reapply "),
  );
}

/**
 * @param commits of the base branch, parents first; null if they could not be read.
 * @param diffs by commit, of those read.
 */
export function fateOf(
  subject: UnitWithRuns,
  commits: readonly BaseCommit[] | null,
  diffs: ReadonlyMap<string, Diff>,
): Fate {
  const recorded = recordedMergeAt(subject);
  if (commits === null) return { mergedAt: recorded, isSeen: false, later: null };
  const { diff } = subject.unit;
  const share = ({ sha }: BaseCommit, how: "made" | "undone"): number => {
    const other = diffs.get(sha);
    return other ? shareOf(diff, other, how) : 0;
  };
  const isSame = (one: BaseCommit) =>
    one.at >= subject.run.startedAt - skewMs && share(one, "made") >= sameShare;
  const own = commits.filter((one) => bringsUnit(one, subject));
  const landing = own[0] ?? commits.find(isSame);
  if (!landing) return { mergedAt: recorded, isSeen: recorded === null, later: null };
  const mergedAt = recorded ?? landing.at;
  const after = commits
    .slice(commits.indexOf(landing) + 1)
    .filter((one) => !own.includes(one) && !one.message.includes(`Quorum-Run: ${subject.run.run}`));
  const isRecent = ({ at }: BaseCommit): boolean => at <= mergedAt + outcomeWindowMs;
  const names = ({ message }: BaseCommit, { sha }: BaseCommit) =>
    message.includes(`reverts commit ${sha}`);
  // Code that was only added may have moved to another file, so its removal must say `revert`.
  const undoes = (one: BaseCommit): boolean =>
    [landing, ...own].some((reverted) => names(one, reverted)) ||
    (saysRevert(one) && share(one, "undone") >= 0.5) ||
    (isRecent(one) && replacesLines(diff) && share(one, "undone") >= sameShare);
  const restored = after.findLastIndex(isSame);
  const revert = after.slice(restored + 1).find(undoes);
  if (revert) return { mergedAt, isSeen: true, later: { kind: "reverted", by: revert } };
  const by = after.find((one) => {
    const other = diffs.get(one.sha);
    return other && isRecent(one) && saysFix(one) && !isSame(one) && touchesUnit(diff, other);
  });
  return { mergedAt, isSeen: true, later: by ? { kind: "fixed", by } : null };
}
