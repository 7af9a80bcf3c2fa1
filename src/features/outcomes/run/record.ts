// The outcome of each unit: what its run's journal tells of its vote, its flags and who had to step
// in, and what the base branch's commits tell of it afterwards.
import { isChild, type Unit } from "../../../core/brief/brief.ts";
import type { Winner } from "../../../core/election/winner.ts";
import type { Instant } from "../../../core/kernel.ts";
import { compareLines, type DiffRow } from "../../../core/patch/diff.ts";
import { evolve } from "../../../core/run/evolve.ts";
import type { StoredEvent } from "../../../core/run/format1/event.ts";
import type { RepositoryRef, RunId } from "../../../core/run/names.ts";
import { actualSpend, type SpendSum } from "../../../core/run/spend.ts";
import type { Run } from "../../../core/run/state.ts";
import { isAmendment } from "../../final-pull-request/run/begin.ts";
import type { ManualCommit } from "../../manual-commits/model.ts";
import { isFixMessage } from "../../risk/model.ts";

/** Why a winner that was pushed had to change before the merge. */
export type Correction = "review" | "red CI" | "a person's commit";

export interface UnitRecord {
  readonly id: string;
  readonly title: string;
  readonly kinds: readonly string[];
  /** Of the winner that people got to see; null without one. Models are named once a vote. */
  readonly vote: {
    readonly lead: number;
    readonly agreed: readonly string[];
    readonly disagreed: readonly string[];
  } | null;
  /** The code of its last winner; without one, of the draft that a flag spoiled. */
  readonly diff: Diff;
  readonly flags: readonly string[];
  /** The flags that made it wait for a person. */
  readonly stoppedBy: readonly string[];
  readonly asked: boolean;
  readonly correction: Correction | null;
  /** When the journal saw it reach the base branch. */
  readonly mergedAt: Instant | null;
}

export interface RunRecord {
  readonly run: RunId;
  readonly repository: RepositoryRef | null;
  readonly parent: RunId | null;
  /** Its child runs, without those that a later attempt replaced. */
  readonly parts: readonly RunId[];
  readonly branch: string;
  /** Of a local run, or of one from before runs followed their pull requests: null. */
  readonly pull: number | null;
  readonly startedAt: Instant;
  readonly lastAt: Instant;
  /** When the journal saw its final pull request merged. */
  readonly mergedAt: Instant | null;
  readonly units: readonly UnitRecord[];
  /** By flag. Calls are not recorded by sample, so the cost is that of as many mean samples. */
  readonly spoiled: readonly (SpendSum & { readonly flag: string; readonly samples: number })[];
}

/** What the state of a run forgets about a unit. */
interface Trail {
  pushed: Winner[];
  /** The winner on which CI was red first. */
  red: Winner | null;
  asked: boolean;
  mergedAt: Instant | null;
  /** The flag that spoiled each draft. */
  drafts: Map<string, string>;
  isUpdate: boolean;
}

const emptyTrail = (): Trail => ({
  pushed: [],
  red: null,
  asked: false,
  mergedAt: null,
  drafts: new Map(),
  isUpdate: false,
});

/** Null without events. Throws for a journal that cannot be folded. */
export function runRecordOf(events: readonly StoredEvent[]): RunRecord | null {
  const trails = new Map<string, Trail>();
  let [run, mergedAt, asked]: [Run | null, Instant | null, boolean] = [null, null, false];
  for (const event of events) {
    const before: Run | null = run;
    run = evolve(before, event);
    if (before) extendTrail(trails, before, event, run);
    if (run.final?.merged) mergedAt ??= event.at;
    asked ||= run.phase.kind === "blocked" && run.phase.question !== null;
  }
  if (run === null) return null;
  const { started, final, spend } = run;
  const { spent, tokens } = actualSpend(spend);
  return {
    run: started.run,
    repository: started.repository,
    parent: started.parent?.run ?? null,
    parts: run.units.flatMap(({ child }) => child?.run ?? []),
    branch: started.base.branch,
    pull: started.follows ? (final?.pull ?? null) : null,
    startedAt: started.at,
    lastAt: run.at,
    mergedAt,
    units: unitsOf(run, trails, asked),
    spoiled: Object.entries(spend.spoiled).map(([flag, samples]) => {
      const share = samples / Math.max(1, spend.samples);
      return { flag, samples, microUsd: share * spent, tokens: share * tokens };
    }),
  };
}

function extendTrail(
  trails: Map<string, Trail>,
  before: Run,
  event: StoredEvent,
  after: Run,
): void {
  const i = "unit" in event ? (event.unit ?? -1) : -1;
  const [id, was, state] = [after.plan.units[i]?.id, before.units[i]?.phase, after.units[i]];
  if (id === undefined || state === undefined) return;
  const trail = trails.get(id) ?? emptyTrail();
  trails.set(id, trail);
  const { phase, pushedWon } = state;
  if (pushedWon && pushedWon !== trail.pushed.at(-1)) trail.pushed.push(pushedWon);
  trail.asked ||= phase.kind === "blocked" && !phase.paused;
  trail.isUpdate ||= isAmendment(before, i) && before.amendments?.merges !== undefined;
  if (event.kind === "looked" && event.ci === "red" && was?.kind === "elected") {
    trail.red ??= was.push?.head === event.head ? was.won : null;
  }
  const { follows, parent, config } = after.started;
  if (event.kind === "merged" && follows && !parent && config.merge.into === "base") {
    trail.mergedAt ??= event.at;
  }
  const answer = event.kind === "answered" ? event.sample.answer : null;
  if (answer?.kind === "spoiled" && answer.draft) trail.drafts.set(answer.draft, answer.flag);
}

function unitsOf(run: Run, trails: ReadonlyMap<string, Trail>, asked: boolean): UnitRecord[] {
  const all = run.plan.units.map((unit, i) => ({
    unit,
    i,
    trail: trails.get(unit.id) ?? emptyTrail(),
  }));
  const own = all.filter(({ i }) => !isAmendment(run, i));
  const amendments = all.flatMap(({ i, trail }) => {
    const phase = run.units[i]?.phase;
    if (!isAmendment(run, i) || trail.isUpdate || phase?.kind !== "merged" || !phase.won) return [];
    const isReview = run.remarks?.rounds.some(({ unit }) => unit === i);
    return { diff: parseDiff(phase.won.diff), why: isReview ? "review" : "red CI" } as const;
  });
  return own.flatMap(({ unit, i, trail }) => {
    if (isChild(unit) || unit.starter) return [];
    const record = unitOf(run, i, unit, trail);
    if (record === null) return [];
    const isOnly = own.length === 1;
    const amended = amendments.find(({ diff }) => isOnly || touchesUnit(record.diff, diff))?.why;
    const byHand = isOnly && hasEdits(run.review?.base?.commits) ? "a person's commit" : null;
    const correction = record.correction ?? amended ?? byHand;
    return { ...record, correction, asked: asked || trail.asked };
  });
}

/** Merge commits do not count, because bringing a branch up to date corrects nothing. */
const hasEdits = (commits: readonly ManualCommit[] = []): boolean =>
  commits.some(({ subject }) => !subject.startsWith("Merge "));

/** Null for a unit that has neither a winner nor asked anybody. */
function unitOf(run: Run, i: number, unit: Unit, trail: Trail): Omit<UnitRecord, "asked"> | null {
  const { phase, manual } = run.units[i] ?? {};
  const last = (phase && "won" in phase ? phase.won : null) ?? trail.pushed.at(-1);
  const { id, title } = unit;
  const known = { id, title, mergedAt: trail.mergedAt };
  if (!last) {
    const draft = (phase?.kind === "blocked" && phase.draft) || "";
    const flag = trail.drafts.get(draft);
    const diff = parseDiff(flag ? draft : "");
    const none = { vote: null, flags: [], correction: null, kinds: kindsOf(unit, null) };
    return trail.asked ? { ...known, ...none, diff, stoppedBy: flag ? [flag] : [] } : null;
  }
  const isReviewed = run.remarks?.rounds.some((r) => r.unit === i && r.outcome?.kind === "pushed");
  const byHand = hasEdits(manual?.commits) ? "a person's commit" : null;
  const isRed = trail.red !== null && trail.red.diff !== last.diff;
  const correction = isRed ? "red CI" : isReviewed ? "review" : byHand;
  const won = correction ? (trail.pushed[0] ?? last) : last;
  // After a replacement, nobody knows which model an index stood for.
  const terms = run.formerModels ? [] : run.started.models;
  const names = (models: readonly number[]) => models.map((n) => terms[n]?.name ?? "");
  const [agreed, disagreed] = [names(won.agreed), names(won.disagreed)];
  return {
    ...known,
    kinds: kindsOf(unit, won),
    vote: { lead: won.votes - won.runnerUp, agreed, disagreed },
    diff: parseDiff(last.diff),
    flags: [...won.flags, ...won.warned],
    stoppedBy: won.flags,
    correction,
  };
}

// The kinds by which units are compared. A unit has several.

type KindFacts = Pick<Unit, "duty"> & {
  readonly isNew: boolean;
  readonly lines: number;
  readonly won: Winner | null;
};

const kindTests: Readonly<Record<string, (facts: KindFacts) => boolean>> = {
  "changes existing code": ({ duty, isNew }) => !duty && !isNew,
  "adds files": ({ duty, isNew }) => !duty && isNew,
  "finishes the program": ({ duty }) => duty !== undefined,
  "up to 20 lines": ({ lines }) => lines <= 20,
  "21 to 100 lines": ({ lines }) => lines > 20 && lines <= 100,
  "over 100 lines": ({ lines }) => lines > 100,
  unanimous: ({ won }) => won !== null && won.votes > 0 && won.disagreed.length === 0,
  contested: ({ won }) => won !== null && won.disagreed.length > 0,
  repaired: ({ won }) => won !== null && won.votes > 0 && won.repaired,
  "read, not run": ({ won }) => won?.read === true,
};

export const unitKindNames = Object.keys(kindTests);

/** Without a winner, the brief's estimates decide. */
function kindsOf(unit: Unit, won: Winner | null): readonly string[] {
  const isNew = won?.code.some(({ kind }) => kind === "create") ?? (unit.creates?.length ?? 0) > 0;
  const facts = { ...unit, isNew, lines: won?.lines ?? unit.lines, won };
  return unitKindNames.filter((name) => kindTests[name]?.(facts));
}

// What the base branch's commits tell of a unit: when it was merged, and whether it stayed.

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

// Recognizes a unit's lines in later commits by their text, so that it works after any kind of
// merge. Indentation, blank lines and lines of punctuation are ignored.

/** The rows of a diff with their context, by path. */
export type Diff = ReadonlyMap<string, readonly DiffRow[]>;

const isTelling = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

/** Changelogs and manuals change all the time, and nobody votes on them. */
const isProse = (path: string): boolean => /\.(?:md|mdx|rst|adoc)$|^changelog$/iu.test(path);

/** Reads what `diffOf` wrote. Documentation is left out, unless there is nothing else. */
export function parseDiff(text: string): Diff {
  const files = new Map<string, DiffRow[]>();
  const lines = text.split("\n");
  let rows: DiffRow[] = [];
  for (let i = 0; i < lines.length; i += 1) {
    const [line = "", next = "", third = ""] = lines.slice(i, i + 3);
    const sign = line.charAt(0);
    if (line.startsWith("--- ") && next.startsWith("+++ ") && third.startsWith("@@ ")) {
      const path = (next === "+++ /dev/null" ? line : next).slice("--- a/".length);
      rows = files.get(path) ?? [];
      files.set(path, rows);
      i += 2;
    } else if ((sign === "+" || sign === "-" || sign === " ") && line.slice(1).trim() !== "") {
      rows.push({ sign, text: line.slice(1).trim() });
    }
  }
  const code = [...files].filter(([path]) => !isProse(path));
  return code.length > 0 ? new Map(code) : files;
}

/**
 * The rows of a file that `shareOf` and `touchesUnit` look at: the changed ones, their neighbours,
 * and others with the same text. Blank lines tell a new function from a new line.
 */
export function rowsBetween(before: string, after: string): readonly DiffRow[] {
  const trimmed = (text: string) => (text === "" ? [] : text.split("\n").map((one) => one.trim()));
  const rows = compareLines(trimmed(before), trimmed(after));
  const filled = rows.filter(({ sign, text }) => sign !== " " || text !== "");
  const isChanged = (i: number): boolean => (filled[i]?.sign ?? " ") !== " ";
  const near = new Set(
    filled.filter(
      (_, i) => isChanged(i - 2) || isChanged(i - 1) || isChanged(i) || isChanged(i + 1),
    ),
  );
  const texts = new Set([...near].flatMap(({ text }) => (isTelling(text) ? text : [])));
  return rows.filter(
    (row, i) => near.has(row) || texts.has(row.text) || (rows[i - 1]?.sign ?? " ") !== " ",
  );
}

const textsOf = (rows: readonly DiffRow[] | undefined, sign: DiffRow["sign"]): Set<string> =>
  new Set(rows?.flatMap((row) => (row.sign === sign && isTelling(row.text) ? row.text : [])));

/** Without lines that only moved. */
function netChangesOf(rows: readonly DiffRow[] | undefined) {
  const [added, removed] = [textsOf(rows, "+"), textsOf(rows, "-")];
  return {
    added: [...added].filter((text) => !removed.has(text)),
    removed: [...removed].filter((text) => !added.has(text)),
  };
}

/** The share of the unit's changed lines that a commit makes, or undoes; 0 where it has none. */
function shareOf(unit: Diff, commit: Diff, how: "made" | "undone"): number {
  let [all, found] = [0, 0];
  for (const [path, rows] of unit) {
    const { added, removed } = netChangesOf(rows);
    const [plus, minus] = [textsOf(commit.get(path), "+"), textsOf(commit.get(path), "-")];
    const [same, other] = how === "made" ? [plus, minus] : [minus, plus];
    all += added.length + removed.length;
    found += added.filter((text) => same.has(text)).length;
    found += removed.filter((text) => other.has(text)).length;
  }
  return found / Math.max(1, all);
}

/** Whether the unit removed or replaced a line. */
const replacesLines = (unit: Diff): boolean =>
  [...unit.values()].some((rows) => netChangesOf(rows).removed.length > 0);

/** Whether a commit changes or removes one of the unit's lines, or inserts right above one. */
export const touchesUnit = (unit: Diff, commit: Diff): boolean =>
  [...unit].some(([path, rows]) => touchesFile(rows, commit.get(path) ?? []));

function touchesFile(unit: readonly DiffRow[], commit: readonly DiffRow[]): boolean {
  const written = unit.filter(({ sign }) => sign !== "-");
  const added = new Set(netChangesOf(unit).added);
  const places = new Set(
    written.flatMap(({ sign }, i) => (sign === "+" ? placeOf(written, i) : [])),
  );
  const before = commit.flatMap((row, i) => {
    if (row.sign === "+" || row.text === "") return [];
    const [above, second] = [commit[i - 1], commit[i - 2]];
    const isInserted = above?.sign === "+" && above.text !== "" && second?.sign !== "-";
    return { ...row, isHit: row.sign === "-" || isInserted };
  });
  const same = Map.groupBy(before, ({ text }) => text);
  // A line such as `return null;` is the unit's only between the same neighbours.
  return before.some(
    ({ text, isHit }, i) =>
      isHit && added.has(text) && (same.get(text)?.length === 1 || places.has(placeOf(before, i))),
  );
}

const placeOf = (rows: readonly DiffRow[], i: number): string =>
  [i - 1, i, i + 1].map((n) => rows[n]?.text ?? "").join("\n");
