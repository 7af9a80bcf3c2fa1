// What a run's journal tells of each unit: its vote, its flags, and whether it was corrected before
// the merge.
import { isChild, type Unit } from "../../../core/brief/brief.ts";
import type { Winner } from "../../../core/election/outcome.ts";
import type { Instant } from "../../../core/kernel.ts";
import type { ManualCommit } from "../../../core/patch/manual-commit.ts";
import {
  amendedMergeOf,
  baseReadingOf,
  finalNumberOf,
  isAmendment,
  isFinalMerged,
} from "../../../core/pull-request/state.ts";
import type { Event } from "../../../core/run/event.ts";
import { actualSpend } from "../../../core/run/spend.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { parseDiff, touchesUnit, type Diff } from "./matching-lines.ts";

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

export type RunRecord = Readonly<NonNullable<ReturnType<typeof runRecordOf>>>;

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

/** Null without events. @param steps each event with the run after it. */
export function runRecordOf(steps: Iterable<{ readonly event: Event; readonly run: Run }>) {
  const trails = new Map<string, Trail>();
  let [run, mergedAt, asked]: [Run | null, Instant | null, boolean] = [null, null, false];
  for (const { event, run: after } of steps) {
    if (run) extendTrail(trails, run, event, after);
    run = after;
    if (isFinalMerged(run)) mergedAt ??= event.at;
    asked ||= run.phase.kind === "blocked" && run.phase.question !== null;
  }
  if (run === null) return null;
  const { started, spend } = run;
  const { spent, tokens } = actualSpend(spend);
  return {
    run: started.run,
    repository: started.repository,
    parent: started.parent?.run ?? null,
    /** Its child runs, without those that a later attempt replaced. */
    parts: run.units.flatMap(({ child }) => child?.run ?? []),
    branch: started.base.branch,
    /** Of a local run, or of one from before runs followed their pull requests: null. */
    pull: started.follows ? (finalNumberOf(run) ?? null) : null,
    startedAt: started.at,
    lastAt: run.at,
    /** When the journal saw its final pull request merged. */
    mergedAt,
    units: unitsOf(run, trails, asked),
    /** By flag. Calls are not recorded by sample, so the cost is that of as many mean samples. */
    spoiled: Object.entries(spend.spoiled).map(([flag, samples]) => {
      const share = samples / Math.max(1, spend.samples);
      return { flag, samples, microUsd: share * spent, tokens: share * tokens };
    }),
  };
}

function extendTrail(trails: Map<string, Trail>, before: Run, event: Event, after: Run): void {
  const i = "unit" in event ? (event.unit ?? -1) : -1;
  const [id, was, state] = [after.plan.units[i]?.id, before.units[i]?.phase, after.units[i]];
  if (id === undefined || state === undefined) return;
  const trail = trails.get(id) ?? emptyTrail();
  trails.set(id, trail);
  const { phase, pushedWon } = state;
  if (pushedWon && pushedWon !== trail.pushed.at(-1)) trail.pushed.push(pushedWon);
  trail.asked ||= phase.kind === "blocked" && !phase.paused;
  trail.isUpdate ||= isAmendment(before, i) && amendedMergeOf(before) !== undefined;
  if (event.kind === "pullPolled" && event.ci === "red" && was?.kind === "elected") {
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
    const byHand = isOnly && hasEdits(baseReadingOf(run)?.commits) ? "a person's commit" : null;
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
  const last = winnerOf(run.units[i]) ?? trail.pushed.at(-1);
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
  const terms = run.models.replaced ? [] : run.started.models;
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
  const isNew = won?.code.some(({ kind }) => kind === "create") ?? false;
  const facts = { ...unit, isNew, lines: won?.lines ?? unit.lines, won };
  return unitKindNames.filter((name) => kindTests[name]?.(facts));
}
